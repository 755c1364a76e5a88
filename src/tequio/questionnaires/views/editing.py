"""Writing a questionnaire: coordination's pages."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_POST

from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.questionnaires import actions, conditions, languages, policies, queries
from tequio.questionnaires.forms import PlaceForm, QuestionForm, QuestionnaireForm, RewordingForm, SectionForm
from tequio.questionnaires.forms.saying import quote_questions
from tequio.questionnaires.lists import QUESTIONNAIRES
from tequio.questionnaires.models import Question, Questionnaire, Section, Version
from tequio.questionnaires.policies import require_sound
from tequio.questionnaires.views.asked import (
    newest_version,
    question_of,
    questionnaire_to_edit,
    section_of,
    version_to_edit,
)
from tequio.questionnaires.vocab import MOST_LANGUAGES, Audience, State
from tequio.web.forms import posted, read_obstacle, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import COPIED, Link, link_last_copy

_TRANSLATED = gettext_lazy("This question is translated: see that its translations still say the same.")


def _find_list(request: Request, public_id: str) -> str:
    found = questionnaire_to_edit(request, public_id)
    return QUESTIONNAIRES.link(request).url if found.state == State.DRAFT else link_editor(found).url


PAGES = WorkflowPages(actions.WORKFLOW, newest_version, _find_list)


@login_required
def create(request: Request) -> HttpResponse:
    """Open the draft of a questionnaire, or of the copy of another."""
    place = request.jurisdiction
    require(policies.can_manage_questionnaires(request.actor, place))
    if copied := request.GET.get(COPIED):
        return _answer_copy(request, questionnaire_to_edit(request, copied))
    form = QuestionnaireForm(posted(request), initial={"audience": "offices"})
    return answer_form(
        request,
        form,
        partial(actions.open_questionnaire, jurisdiction=place),
        title=_("Write a questionnaire"),
        lede=_("It stays a draft until you publish its first version. The questions come next."),
        shortcut=link_last_copy(queries.find_last_questionnaire(place)),
        button=_("Go on to the questions"),
        back=QUESTIONNAIRES.link(request),
        then=_return_to_editor,
    )


def _answer_copy(request: Request, like: Questionnaire) -> HttpResponse:
    return answer_form(
        request,
        QuestionnaireForm(posted(request), initial=vars(like)),
        partial(actions.copy_questionnaire, like=like),
        title=_("Copy “%(title)s”") % {"title": like},
        lede=_("Its questions, languages and settings come along; its answers do not. The copy is a draft."),
        button=_("Go on to the questions"),
        back=Link(like, like.get_absolute_url()),
        then=_return_to_editor,
    )


@login_required
def edit(request: Request, public_id: str) -> HttpResponse:
    """Show what a questionnaire asks, to change it; and its title and audience."""
    found = questionnaire_to_edit(request, public_id)
    names = ("title", "purpose", "audience", "is_public")
    form = QuestionnaireForm(posted(request), initial={name: getattr(found, name) for name in names})
    if found.audience == Audience.ASKED:  # what asks with it says who answers
        del form.fields["audience"]
    if queries.is_begun(found):
        form.fields["is_public"].disabled = True
        form.fields["is_public"].help_text = _(
            "Somebody already began to answer: who reads the answers cannot change now."
        )
    if form.is_valid():
        with form.showing_refusals():
            actions.change_questionnaire(questionnaire=found, **form.arguments, actor=request.actor, at=clock.now())
            messages.success(request, _("Saved."))
            return _return_to_editor(found)
    version = queries.version_in_draft(found)
    return page(
        request,
        "questionnaires/edit.html",
        questionnaire=found,
        form=form,
        version=version,
        **(_describe_draft(request, version) if version else {}),
        **_describe_published(found),
    )


@login_required
def section(request: Request, public_id: str, section_id: int = 0) -> HttpResponse:
    """Add a section, or change one."""
    version = version_to_edit(request, public_id)
    old = section_of(version, section_id) if section_id else None
    form, save = SectionForm(posted(request), section=old), partial(actions.save_section, version=version, section=old)
    return answer_form(request, form, save, title=_("Section"), back=link_editor(version.questionnaire))


@login_required
def question(request: Request, public_id: str, section_id: int = 0, question_id: int = 0) -> HttpResponse:
    """Add a question to a section, or change one."""
    version = version_to_edit(request, public_id)
    old = question_of(version, question_id) if question_id else None
    into = old.section if old else section_of(version, section_id)
    form = QuestionForm(posted(request), question=old, published=queries.list_published(old) if old else ())
    if form.is_valid():
        with form.showing_refusals():
            by: dict[str, Any] = {"actor": request.actor, "at": clock.now()}
            made = actions.save_question(section=into, question=old, **form.arguments, **by)
            if old and made.translations and queries.list_words(made) != queries.list_words(old):
                messages.warning(request, _TRANSLATED)
            return _return_to_editor(version.questionnaire)
    return page(request, "questionnaires/question.html", form=form, questionnaire=version.questionnaire, question=old)


@login_required
def reword(request: Request, public_id: str, question_id: int) -> HttpResponse:
    """Correct the words of a published question, and publish them at once."""
    found = questionnaire_to_edit(request, public_id)
    require(policies.can_reword_questions(request.actor, found))
    old = get_object_or_404(Question, pk=question_id, version__questionnaire=found, version__published_at__isnull=False)
    return answer_form(
        request,
        RewordingForm(posted(request), words=queries.list_words(old)),
        partial(actions.reword_question, question=old),
        title=_("Correct a typo"),
        lede=_("It is published at once, as a new version. Each option keeps its answers: do not change its meaning."),
        warnings=[Link(_TRANSLATED, "")] if old.translations else [],
        button=_("Publish the correction"),
        back=link_editor(found),
        done=_("The correction is published, as a new version."),
    )


@login_required
def remove(request: Request, public_id: str, kind: str, key: int) -> HttpResponse:
    """Ask before a section or a question goes, and remove it."""
    version = version_to_edit(request, public_id)
    part = section_of(version, key) if kind == "seccion" else question_of(version, key)
    if request.method != "POST":
        why = read_obstacle(request, lambda: require_sound(version, without=part))
        said: dict[str, Any] = {"kind": kind, "obstacle": why}
        return page(request, "questionnaires/remove.html", questionnaire=version.questionnaire, part=part, **said)
    with showing_refusals(request):
        if isinstance(part, Section):
            actions.remove_section(section=part, actor=request.actor, at=clock.now())
        else:
            actions.remove_question(question=part, actor=request.actor, at=clock.now())
    return _return_to_editor(version.questionnaire)


@require_POST
@login_required
def move(request: Request, public_id: str, kind: str, key: int) -> HttpResponse:
    """Put a section or a question at another place."""
    version = version_to_edit(request, public_id)
    form = PlaceForm(request.POST)
    place = form.cleaned_data["place"] if form.is_valid() else 0
    with showing_refusals(request):
        if kind == "seccion":
            actions.move_section(section=section_of(version, key), place=place, actor=request.actor, at=clock.now())
        else:
            actions.move_question(question=question_of(version, key), place=place, actor=request.actor, at=clock.now())
    return _return_to_editor(version.questionnaire)


@require_POST
@login_required
def change_state(request: Request, public_id: str, to: str) -> HttpResponse:
    """Open the next version, close the questionnaire or open it again."""
    found = questionnaire_to_edit(request, public_id)
    by: dict[str, Any] = {"actor": request.actor, "at": clock.now()}
    with showing_refusals(request):
        if to == "nueva-version":
            actions.draft_version(questionnaire=found, **by)
        elif to == "cerrar":
            actions.close_questionnaire(questionnaire=found, **by)
        else:
            actions.reopen_questionnaire(questionnaire=found, **by)
    return _return_to_editor(found)


def _describe_published(questionnaire: Questionnaire) -> dict[str, Any]:
    """Return its versions and, while it is open, the questions of the one in force."""
    versions = queries.versions_of(questionnaire)
    last = next((one for one in versions if one.is_published), None)
    return {"versions": versions, "live": queries.questions_of(last) if last and questionnaire.is_open else []}


def _describe_draft(request: Request, version: Version) -> dict[str, Any]:
    """Return its sections and questions, the steps that it can take, and what each later language lacks."""
    sections, buttons = queries.sections_of(version), PAGES.offer(request, version)
    say, needed = quote_questions(sections).describe, policies.explain_needs(sections)
    buttons.urls.pop("change", None)  # this is that page
    parts = conditions.list_parts(sections)
    first = next((place for place, one in enumerate(parts) if isinstance(one, Question)), len(parts))
    return {
        "sections": [
            (part, say(part.shown_if), needed.get(part), asked)
            for part in sections
            for asked in [[(one, say(one.shown_if), needed.get(one)) for one in part.questions.all()]]
        ],
        "opening": parts[: first + 1],  # no answer comes before these
        "buttons": buttons,
        "warnings": queries.warn_of_sensitive(version, [one for one in parts if isinstance(one, Question)]),
        "most_languages": MOST_LANGUAGES,
        "later_languages": [
            (one, languages.count_lacking(version, sections, one["code"])) for one in version.languages[1:]
        ],
    }


def link_editor(questionnaire: Questionnaire) -> Link:
    """Return the way back to the page where a questionnaire is written."""
    here = [questionnaire.jurisdiction.slug, questionnaire.public_id]
    return Link(questionnaire, reverse("questionnaires:edit", args=here))


def _return_to_editor(questionnaire: Questionnaire) -> HttpResponse:
    return redirect(link_editor(questionnaire).url)
