"""Coordination writes a diagnosis, opens it, groups its topics and publishes it."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from tequio.diagnostics import actions, forms, policies, queries
from tequio.diagnostics.lists import DIAGNOSES
from tequio.diagnostics.models import Area, Diagnosis, Note, Recommendation
from tequio.diagnostics.views.reading import PAGES, find_diagnosis, tell_progress
from tequio.diagnostics.vocab import WORDINGS_AT_ONCE
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted, question_long_period
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


class _Part(NamedTuple):
    """A kind of part: its table, its form, its action, what that calls it, and the title of its page."""

    model: Any
    form: type[forms.PartForm]
    save: Callable[..., Any]
    argument: str
    title: Any


_PARTS = {
    "jurisdicciones": _Part(Area, forms.AreaForm, actions.save_area, "area", gettext_lazy("Jurisdiction")),
    "notas": _Part(Note, forms.NoteForm, actions.save_note, "note", gettext_lazy("Source, finding or good practice")),
    "recomendaciones": _Part(
        Recommendation,
        forms.RecommendationForm,
        actions.save_recommendation,
        "recommendation",
        gettext_lazy("Recommendation"),
    ),
}


@login_required
def draft_diagnosis(request: Request) -> HttpResponse:
    """Begin a diagnosis."""
    require(policies.can_keep_diagnoses(request.actor, request.jurisdiction))
    form = forms.NewDiagnosisForm(posted(request), diagnosis=None)
    question_long_period(form, since=request.jurisdiction.day_of(now()))
    return answer_form(
        request,
        form,
        partial(actions.draft_diagnosis, jurisdiction=request.jurisdiction),
        title=_("Begin a diagnosis"),
        back=DIAGNOSES.link(request),
        done=_("The draft was saved."),
        then=lambda made: redirect(made.workbench_url),
    )


@login_required
@require_safe
def show_workbench(request: Request, public_id: str) -> HttpResponse:
    """Show the parts of a diagnosis, and what is to be done next."""
    diagnosis = _find_own(request, public_id)
    unread = sum(one.name is None for one in queries.list_wordings(diagnosis)) if diagnosis.is_public else 0
    if not diagnosis.is_public:
        obstacle = actions.WORKFLOW.find_obstacle(diagnosis, "publish", now())
    elif diagnosis.is_published:
        obstacle = policies.find_reopening_obstacle(diagnosis)
    else:
        obstacle = policies.find_publishing_obstacle(diagnosis, unread=unread)
    told = {"unread": unread, "obstacle": obstacle, **tell_progress(request, diagnosis)}
    return page(request, "diagnostics/workbench.html", diagnosis=diagnosis, **told)


@login_required
def change_diagnosis(request: Request, public_id: str) -> HttpResponse:
    """Change or correct what a diagnosis says of itself."""
    diagnosis = _find_own(request, public_id)
    form = forms.DiagnosisForm(posted(request), diagnosis=diagnosis, part=diagnosis)
    question_long_period(form, since=request.jurisdiction.day_of(now()))
    save, title = partial(actions.change_diagnosis, diagnosis=diagnosis), _("Scope, dates and theoretical part")
    return answer_form(request, form, save, title=title, back=_back_to(diagnosis), done=_("It was saved."))


@login_required
def open_diagnosis(request: Request, public_id: str) -> HttpResponse:
    """Make the scope, the form and the jurisdictions public, after asking; or bring back what was withdrawn."""
    bare = queries.diagnoses_for(request.actor, request.jurisdiction).prefetch_related(None)
    diagnosis, title = get_object_or_404(bare, public_id=public_id), _("Open the diagnosis")
    if diagnosis.is_public:
        return PAGES.publish(request, public_id)
    require(actions.WORKFLOW.can_publish(request.actor, diagnosis))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.WORKFLOW.publish, item=diagnosis),
        title=title,
        lede=_(
            "Its scope, its form and its jurisdictions become public. No email is sent until a comptroller activates "
            "it."
        ),
        button=title,
        back=_back_to(diagnosis),
        obstacle=actions.WORKFLOW.find_obstacle(diagnosis, "publish", now()),
        done=_("It is open: each comptroller's office can activate the form now."),
    )


@login_required
def publish_diagnosis(request: Request, public_id: str) -> HttpResponse:
    """Publish the whole, after saying what it still lacks."""
    diagnosis, title = _find_own(request, public_id), _("Publish the diagnosis")
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.publish_diagnosis, diagnosis=diagnosis),
        title=title,
        lede=_("The form closes, the figures become final, and the email addresses are erased."),
        warnings=_list_lacks(diagnosis),
        obstacle=policies.find_publishing_obstacle(diagnosis),
        button=title,
        back=_back_to(diagnosis),
        then=redirect,
    )


@login_required
def reopen_diagnosis(request: Request, public_id: str) -> HttpResponse:
    """Let a published diagnosis ask again."""
    diagnosis, title = find_diagnosis(request, public_id), _("Reopen it to take more answers")
    require(policies.can_reopen_diagnosis(request.actor, diagnosis))
    question_long_period(form := forms.ReopeningForm(posted(request)), since=request.jurisdiction.day_of(now()))
    follows = (
        _("Its figures, findings and recommendations leave its page until you publish it again."),
        _("Nobody is told by email: the addresses were erased. Paste the list again to send the links."),
    )
    return answer_form(
        request,
        form,
        partial(actions.reopen_diagnosis, diagnosis=diagnosis),
        title=title,
        lede=_("The answers are kept, and each link works again. Its page will say that it had been published."),
        warnings=[Link(said, "") for said in follows],
        obstacle=policies.find_reopening_obstacle(diagnosis),
        button=title,
        back=_back_to(diagnosis),
        done=_("It was saved."),
    )


@login_required
def name_topics(request: Request, public_id: str) -> HttpResponse:
    """Read the topics as they were written, and say under which name each is counted."""
    diagnosis = _find_own(request, public_id)
    every = queries.list_wordings(diagnosis)
    shown = Paginator(every, WORDINGS_AT_ONCE).get_page(request.GET.get("page"))
    form = forms.TopicsForm(posted(request), diagnosis=diagnosis, wordings=every if request.POST else list(shown))
    if form.is_valid():
        with form.showing_refusals():
            actions.name_topics(diagnosis=diagnosis, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("It was saved."))
            return redirect(f"{request.path}?page={shown.number + 1}" if shown.has_next() else diagnosis.workbench_url)
    names = sorted(set(diagnosis.topic_names.values()) - {""})
    return page(request, "diagnostics/topics.html", diagnosis=diagnosis, form=form, shown=shown, names=names)


@login_required
def add_part(request: Request, public_id: str, kind: str) -> HttpResponse:
    """Add a jurisdiction, a note or a recommendation."""
    return _answer_part(request, _find_own(request, public_id), kind, None)


@login_required
def change_part(request: Request, kind: str, public_id: str) -> HttpResponse:
    """Change a jurisdiction, a note or a recommendation."""
    part = _find_part(request, kind, public_id)
    way_out = Link(_("Take it out"), reverse("diagnostics:remove", args=[request.jurisdiction.slug, kind, public_id]))
    return _answer_part(request, part.diagnosis, kind, part, links=[] if _is_activated(part) else [way_out])


@login_required
def remove_part(request: Request, kind: str, public_id: str) -> HttpResponse:
    """Take a part out, after asking."""
    part = _find_part(request, kind, public_id)
    diagnosis, is_area = part.diagnosis, isinstance(part, Area)
    return answer_form(
        request,
        forms.RemovalForm(posted(request), is_public=diagnosis.is_public if is_area else diagnosis.is_published),
        partial(actions.remove_part, part=part),
        title=_("Take out “%(name)s”?") % {"name": part},
        goes=list(part.recipients.all()) if is_area and not part.activated_on else (),
        obstacle=_is_activated(part) and policies.IS_ACTIVATED,
        button=_("Take it out"),
        is_danger=True,
        back=_back_to(diagnosis),
        done=_("It was taken out."),
    )


def _list_lacks(diagnosis: Diagnosis) -> list[Link]:
    silent = (progress := queries.count_progress(diagnosis)).asked - progress.answered
    lacks = (
        (silent, _("Institutions that have not answered, and no longer can: %(n)s.") % {"n": silent}),
        (policies.takes_answers(diagnosis, now()), _("The time to answer is not over: publishing ends it.")),
        (not all(one.activated_on for one in diagnosis.areas.all()), _("A jurisdiction never activated the form.")),
        (not diagnosis.theory, _("It has no theoretical part yet.")),
        (not diagnosis.recommendations.all(), _("It recommends nothing yet.")),
    )
    return [Link(said, "") for is_so, said in lacks if is_so]


def _answer_part(request: Request, diagnosis: Diagnosis, kind: str, part: Any, **more: Any) -> HttpResponse:
    sort = _PARTS[kind]
    if sort.model is Area:
        require(policies.can_change_areas(request.actor, diagnosis))
    form = sort.form(posted(request), diagnosis=diagnosis, part=part, kind=request.GET.get("tipo"))
    save = partial(sort.save, diagnosis=diagnosis, **{sort.argument: part})
    return answer_form(request, form, save, title=sort.title, back=_back_to(diagnosis), done=_("It was saved."), **more)


def _find_part(request: Request, kind: str, public_id: str) -> Any:
    require(policies.can_keep_diagnoses(request.actor, request.jurisdiction))
    found = _PARTS[kind].model.objects.select_related("diagnosis__jurisdiction")
    part = get_object_or_404(found, diagnosis__jurisdiction=request.jurisdiction, public_id=public_id)
    require(policies.can_change_diagnosis(request.actor, part.diagnosis))
    return part


def _is_activated(part: Any) -> bool:
    return isinstance(part, Area) and part.activated_on is not None


def _find_own(request: Request, public_id: str) -> Diagnosis:
    diagnosis = find_diagnosis(request, public_id)
    require(policies.can_change_diagnosis(request.actor, diagnosis))
    return diagnosis


def _back_to(diagnosis: Diagnosis) -> Link:
    return Link(diagnosis, diagnosis.workbench_url)
