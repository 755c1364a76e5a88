"""The page of one response: filled in page by page and saved as it goes, or read once it is sent."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.contrib import messages
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.kit import clock
from tequio.kit.policy import Decision, Denied, Refused
from tequio.people.queries import Request
from tequio.questionnaires import actions, languages, policies, queries
from tequio.questionnaires.forms import PageForm, ask_about, ask_sensitive
from tequio.questionnaires.models import Response
from tequio.questionnaires.views import guards
from tequio.questionnaires.views.paging import WHOLE, Pages, tell_values
from tequio.questionnaires.vocab import ABOUT, NAME_FIELD, fill_placeholders
from tequio.web import rate
from tequio.web.page import page
from tequio.web.views.forms import keep_for_later
from tequio.web.ways import Link

_TEMPLATE = "questionnaires/answer.html"
_MOST_LISTED = 20  # of the questions that lack an answer


@dataclass
class Sitting:
    """Somebody before a response, at one of its pages."""

    request: Request
    response: Response
    token: str
    pages: Pages
    number: int

    @cached_property
    def owner(self) -> queries.Owner | None:
        return queries.owner_of(self.response.version.questionnaire)

    @cached_property
    def may_fill(self) -> Decision:
        may = policies.can_fill(self.request.actor, self.response, self.token)
        if not may or self.response.is_on_paper:
            return may
        return policies.can_answer_now(self.response.version.questionnaire, self.owner, clock.now())

    @property
    def is_last(self) -> bool:
        return self.number in (WHOLE, self.pages.count)

    @property
    def may_send(self) -> bool:
        """Whether its page has the button that sends it all."""
        return self.is_last or "faltan" in self.request.GET or "send" in self.request.POST

    @property
    def codes(self) -> list[str]:
        """What its page shows."""
        return self.pages.list_codes(self.number) + [ABOUT] * self.is_last

    @property
    def by(self) -> dict[str, Any]:
        """What each of its actions is given."""
        return {"response": self.response, "token": self.token, "actor": self.request.actor, "at": clock.now()}

    def build_form(self, codes: list[str]) -> PageForm:
        """Return the form of some questions, with what was sent for them."""
        request, response = self.request, self.response
        typed = request.POST.copy() if request.method == "POST" else None
        if typed and response.is_on_paper:
            typed.pop("send", None)  # by which the form asks for what is required
        return PageForm(
            typed,
            request.FILES or None,
            codes=[one for one in codes if one != ABOUT],
            about=ask_about(response.version.questionnaire, response) if ABOUT in codes else None,
            sensitive=ask_sensitive(response, self.pages.sections) if self.may_send else None,
            sections=self.pages.sections,
            response=response,
            answers=self.pages.answers,
            takes_files=not self.token,
            language=response.language,
        )

    def find_address(self, number: int) -> str:
        """Return the address of one of its pages."""
        return self.request.path + self.pages.write_query(number)

    def list_lacking(self) -> list[tuple[int, Link]]:
        """Return what keeps it from being sent, each with its page and the way to its field."""
        response, pages = self.response, self.pages
        speaker = languages.speaker_of(response.version, response.language)
        found = []
        for one, why in queries.find_lacking(response, pages.sections, pages.answers):
            asked = fill_placeholders(
                response.wording.get(one.code) or speaker.say(one, "text").text, response.bindings
            )
            found.append((pages.number_of(one.code), one.code, f"{asked}: {why}"))
        if response.needs_name and not response.name:
            found.append((pages.count, NAME_FIELD, _("Write your name: this questionnaire is not anonymous.")))
        return [(number, Link(text, f"{self.find_review(number)}#id_{code}")) for number, code, text in found]

    def find_review(self, number: int) -> str:
        """Return the address of a page that lists what lacks."""
        address = self.find_address(self.number and number)
        return f"{address}{'&' if '?' in address else '?'}faltan=1"


def serve_response(request: Request, response: Response, token: str) -> HttpResponse:
    """Show a page of a response, or take what was typed in it."""
    with translation.override(_choose_language(response, token)):
        return _serve_page(request, response, token)


def _choose_language(response: Response, token: str) -> str | None:
    """Return the language of buttons and instructions: that of the questions, where the site speaks it."""
    if token and not response.is_on_paper and len(response.version.languages) > 1:
        with suppress(LookupError):
            return translation.get_supported_language_variant(response.language)
    return translation.get_language()


def _serve_page(request: Request, response: Response, token: str) -> HttpResponse:
    pages = Pages(queries.sections_of(response.version), queries.answers_of(response))
    # A form that names no page holds every question.
    is_whole = request.method == "POST" and "pagina" not in request.GET
    sitting = Sitting(
        request, response, token, pages, WHOLE if is_whole else pages.choose(request.GET.get("pagina", ""))
    )
    if request.method != "POST":
        return _show_page(sitting, sitting.build_form(sitting.codes)) if sitting.may_fill else _show_answers(sitting)
    if not sitting.may_fill:
        raise Denied(sitting.may_fill.reason)
    is_spent = guards.has_saved_enough(request, response)
    if "step.quietly" in request.POST:
        return rate.answer_too_many(request) if is_spent else _save_quietly(sitting)
    if is_spent:
        form = sitting.build_form(sitting.codes)
        return keep_for_later(request, form, _TEMPLATE, seconds=rate.HOUR, **_describe_page(sitting, form))
    return _take_page(sitting)


def _save_typed(sitting: Sitting) -> PageForm:
    """Keep what is right of the questions that the request names, and return their form."""
    sent = sitting.request.POST
    named = sent["step.only"].split() if "step.only" in sent else sitting.codes
    form = sitting.build_form([one for one in named if one == ABOUT or one in sitting.pages.looks_at])
    given, language = form.valid_answers(), sent.get("step.language")
    if given or form.about or language:
        sitting.response = actions.save_answers(given=given, language=language, **form.read_about(), **sitting.by)
        sitting.pages = Pages(sitting.pages.sections, queries.answers_of(sitting.response))
    return form


def _save_quietly(sitting: Sitting) -> HttpResponse:
    """Answer the script: what was not taken and why, and how the rest was read."""
    form = _save_typed(sitting)
    wrong = {code: " ".join(map(str, form.errors.get(code, ()))) for code in form.wrong}
    if errors := [str(one) for field in form.about_fields for one in field.errors]:
        wrong[ABOUT] = " ".join(errors)
    return JsonResponse({"wrong": wrong, "read": tell_values(sitting.pages.answers, form.codes - form.wrong)})


def _take_page(sitting: Sitting) -> HttpResponse:
    """Keep what is right of a page and go on; or show it again, with all that was typed."""
    request, form = sitting.request, sitting.build_form(sitting.codes)
    if guards.is_trapped(request):
        form.refuse(Refused(None, _("Leave the hidden field empty: your browser filled it in.")))
        return _show_page(sitting, form)
    with form.showing_refusals():
        if not _save_typed(sitting).errors and not _lacks_here(sitting, form):
            return _go_on(sitting, form.read_sensitive())
        form.error_title = _("The valid answers were saved. Correct what is marked: nothing that you wrote is lost.")
    return _show_page(sitting, form)


def _lacks_here(sitting: Sitting, form: PageForm) -> bool:
    """Tell whether it is to be sent, and something that this very page shows is wrong or missing."""
    return "send" in sitting.request.POST and bool(form.errors) and bool(sitting.list_lacking())


def _send(sitting: Sitting, sensitive: dict[str, Any]) -> HttpResponse:
    request = sitting.request
    actions.submit_response(origin=guards.name_origin(request, sitting.response), sensitive=sensitive, **sitting.by)
    said = _("Your answers were sent.")
    messages.success(request, _("Thank you. Your answers were sent, and they count.") if sitting.token else said)
    return redirect(request.path)


def _go_on(sitting: Sitting, sensitive: dict[str, Any]) -> HttpResponse:
    """Do what the button says."""
    request, number = sitting.request, sitting.number
    lacking = sitting.list_lacking() if "send" in request.POST else None
    if lacking == []:
        return _send(sitting, sensitive)
    if any(sensitive.values()):
        messages.warning(request, _("Sensitive answers are not kept in a draft: give them again when you send it."))
    if lacking:
        return redirect(sitting.find_review(lacking[0][0]))
    go = request.POST.get("step.go", "")
    if go in ("next", "back"):
        number = sitting.pages.find_neighbour(number, 1 if go == "next" else -1)
    elif go:
        number = sitting.pages.choose(go)
    elif "step.language" not in request.POST:
        said = _("Saved. You can continue later, and send it when it is complete.")
        keep = _("Keep the link to this page: it is the only way back.")
        messages.success(request, f"{said} {keep}" if sitting.token else said)
    return redirect(sitting.find_address(number))


def _describe_response(sitting: Sitting) -> dict[str, Any]:
    response, version = sitting.response, sitting.response.version
    sent = [one.file_id for one in sitting.pages.answers if one.file_id]
    return {
        "questionnaire": version.questionnaire,
        "response": response,
        "heading": languages.say_title(version, response.language),
        "purpose": languages.say_purpose(version, response.language),
        "owner": sitting.owner,
        "may_fill": sitting.may_fill,
        "token": sitting.token,
        "screenings": files.screenings_for(sitting.request.actor, sent).values(),
    }


def _describe_page(sitting: Sitting, form: PageForm) -> dict[str, Any]:
    request, pages = sitting.request, sitting.pages
    earlier, own = pages.tell_script(form.codes)
    lacking = [link for _number, link in sitting.list_lacking()] if "faltan" in request.GET else []
    return _describe_response(sitting) | {
        "sitting": sitting,
        "action": sitting.find_address(sitting.number),
        "link": request.build_absolute_uri(request.path),
        "earlier": json.dumps(earlier),
        "understood": "{}" if form.is_bound else json.dumps(own),
        "lacking": lacking[:_MOST_LISTED],
        "more_lacking": len(lacking[_MOST_LISTED:]),
        "may_send": sitting.may_send,
    }


def _show_page(sitting: Sitting, form: PageForm) -> HttpResponse:
    return page(sitting.request, _TEMPLATE, form=form, **_describe_page(sitting, form))


def _show_answers(sitting: Sitting) -> HttpResponse:
    response = sitting.response
    asked = sitting.pages.asked_codes
    shown = [one for one in sitting.pages.answers if response.is_submitted or one.question.code in asked]
    answers = [(response.question_text(one.question), one) for one in shown]
    told: dict[str, Any] = _describe_response(sitting) | {
        "may_correct": policies.can_correct_here(sitting.request.actor, response, sitting.owner, clock.now()),
        "correction": response.merged_into_id and Response.objects.filter(corrects=response).exclude(sha256="").first(),
    }
    return page(sitting.request, "questionnaires/answered.html", answers=answers, **told)
