"""The pages of a call to civil society, and of each expression of interest."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.formalities.correspondence import queries as letters
from tequio.forum import queries as bodies
from tequio.forum.floor.models import Agreement
from tequio.forum.joining import actions, forms, policies, queries
from tequio.forum.joining.lists import mark_stage
from tequio.forum.joining.models import Appeal
from tequio.forum.joining.vocab import KEPT_DAYS, MOST_PER_HOUR, MOST_SHOWN
from tequio.forum.policies import can_keep_body
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import keep_private, page
from tequio.web.process import Process, Status, address_calendar, find_status, say_last_day
from tequio.web.views.forms import answer_form, keep_for_later
from tequio.web.views.workflow import WorkflowPages, link_to
from tequio.web.ways import Link

_EXPRESS = "forum/joining/express.html"
PAGES = WorkflowPages(actions.WORKFLOW, queries.find_appeal, "body")


def _find_kept_interest(request: Request, public_id: str) -> Any:
    interest = queries.find_interest(request, public_id)
    require(can_keep_body(request.actor, interest.appeal.body))
    return interest


@require_safe
def show_appeal(request: Request, public_id: str) -> HttpResponse:
    """Show a call and who answered it; to its keepers, first what waits for them."""
    appeal = queries.find_appeal(request, public_id)
    may_keep = can_keep_body(request.actor, appeal.body)
    found = (queries.interests() if may_keep else queries.listed_interests()).filter(appeal=appeal)
    return page(
        request,
        "forum/joining/appeal.html",
        appeal=appeal,
        lines=[(one, mark_stage(one)) for one in found.order_by("is_listed", "-pk")[:MOST_SHOWN]],
        is_open=(is_open := policies.can_express_interest(appeal, now())),
        process=_describe_process(appeal, is_open=bool(is_open)),
        may_keep=may_keep,
        buttons=PAGES.offer(request, appeal),
        mark=record.about(appeal.urn) if appeal.is_public else None,
    )


def _describe_process(appeal: Appeal, *, is_open: bool) -> Process:
    place = appeal.body.jurisdiction
    today = place.day_of(now())
    is_cut_short = appeal.is_public and not is_open and find_status(None, appeal.closes_on, today) == Status.OPEN
    shut = Status.CANCELLED if appeal.is_withdrawn else Status.CLOSED
    return Process(
        what=_("Call to civil society") + f" · {appeal.body.name}",
        title=appeal.title,
        subject=appeal.urn,
        status=Status.OPEN if is_open else shut if appeal.is_public else Status.DRAFT,
        sentence="" if is_cut_short else say_last_day(appeal.closes_on, today),
        calendar_url=address_calendar(place.slug, appeal.public_id) if appeal.closes_on else "",
    )


@require_safe
def download_appeal(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    appeal = queries.find_appeal(request, public_id)
    if not appeal.is_public:
        raise Http404
    return answer_file("json", public_id, queries.write_appeal(appeal)[0])


def express_interest(request: Request, public_id: str) -> HttpResponse:
    """Ask to take part."""
    appeal = queries.find_appeal(request, public_id)
    form, is_open = forms.InterestForm(posted(request)), policies.can_express_interest(appeal, now())
    shown = {"appeal": appeal, "is_open": is_open, "days": KEPT_DAYS}
    if form.is_bound and not is_open:
        form.add_error(None, is_open.reason)
    if form.is_valid():
        if rate.is_spent(request, "interests", most=MOST_PER_HOUR):
            return keep_for_later(request, form, _EXPRESS, seconds=rate.HOUR, **shown)
        with form.showing_refusals():
            told: dict[str, Any] = {"values": form.arguments, "language": get_language() or ""}
            sent = actions.express_interest(appeal=appeal, **told, actor=request.actor, at=now())
            done = _("It was received, with the code %(code)s. The answer will come to your e-mail.")
            messages.success(request, done % {"code": sent.public_id})
            return redirect(appeal)
    return page(request, _EXPRESS, status=200, form=form, **shown)


@login_required
def draft_appeal(request: Request, public_id: str) -> HttpResponse:
    """Write a body's call."""
    body = bodies.find_body(request, public_id)
    require(can_keep_body(request.actor, body))
    form, save = forms.AppealForm(posted(request)), partial(actions.draft_appeal, body=body)
    return answer_form(request, form, save, title=_("Call on civil society"), back=link_to(body), then=redirect)


@login_required
def change_appeal(request: Request, public_id: str) -> HttpResponse:
    """Change a call, or its last day."""
    appeal = queries.find_appeal(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, appeal))
    form, save = forms.AppealForm(posted(request), appeal=appeal), partial(actions.WORKFLOW.change, item=appeal)
    return answer_form(request, form, save, title=_("Correct it"), back=link_to(appeal), done=_("It was saved."))


@login_required
def register_interest(request: Request, public_id: str) -> HttpResponse:
    """Enter in the register what came by a letter."""
    appeal = queries.find_appeal(request, public_id)
    require(policies.can_list_interest(request.actor, appeal))
    return answer_form(
        request,
        forms.LetterLineForm(posted(request), appeal=appeal, actor=request.actor),
        partial(actions.register_interest, appeal=appeal),
        title=_("Enter a request that came by letter"),
        lede=_("This line is published, and enters the general matters of the next agenda."),
        links=[Link(_("Register a letter"), reverse("formalities:register_letter", args=[request.jurisdiction.slug]))],
        back=link_to(appeal),
        then=redirect,
    )


@require_safe
def show_interest(request: Request, public_id: str) -> HttpResponse:
    """Show an expression of interest and what became of it; to its keepers, also whom to write to."""
    interest = queries.find_interest(request, public_id)
    may_keep = can_keep_body(request.actor, interest.appeal.body)
    keys = [interest.letter_id, interest.answered or interest.answer_id]
    seen = letters.letters_for(request.actor, request.jurisdiction).in_bulk([one for one in keys if one])
    letter, answer = map(seen.get, keys)
    shown = page(
        request,
        "forum/joining/interest.html",
        interest=interest,
        letter=letter,
        answer=answer,
        stamps=letters.list_standing(letter.stamps.all()) if letter else (),
        agreement=Agreement.objects.select_related("session__body__jurisdiction").filter(pk=interest.noticed).first(),
        may_keep=may_keep,
        mark=record.about(interest.urn) if interest.is_listed else None,
    )
    return keep_private(shown) if may_keep else shown


@require_safe
def download_interest(request: Request, public_id: str) -> HttpResponse:
    """Hand over the line that the record cites, as it was hashed."""
    interest = queries.find_interest(request, public_id)
    if not interest.is_listed:
        raise Http404
    return answer_file("json", public_id, queries.write_interest(interest)[0])


@login_required
def list_interest(request: Request, public_id: str) -> HttpResponse:
    """Enter in the register what came by the form."""
    interest = _find_kept_interest(request, public_id)
    form = forms.LineForm(
        posted(request), initial={name: getattr(interest, name) for name in forms.LineForm.base_fields}
    )
    save, title = partial(actions.list_interest, interest=interest), _("Enter it in the register")
    lede = _("This line is published, and enters the general matters of the next agenda.")
    stays = [Link(_("Check the name and the number: afterwards the line can only be erased whole."), "")]
    return answer_form(
        request, form, save, title=title, lede=lede, warnings=stays, button=title, back=link_to(interest)
    )


@login_required
def draft_answer(request: Request, public_id: str) -> HttpResponse:
    """Write the letter that answers."""
    interest = _find_kept_interest(request, public_id)
    if not letters.units_of(request.actor).exists():
        return redirect("formalities:stationery", request.jurisdiction.slug)
    start = {"subject": _("Answer to your expression of interest"), "addressee": interest.applicant}
    start |= {"place": request.jurisdiction.name, "sender": interest.appeal.body.name}
    form = forms.AnswerLetterForm(posted(request), actor=request.actor, initial=start)
    save, title = partial(actions.draft_answer, interest=interest), _("Answer by letter")
    return answer_form(
        request, form, save, title=title, button=_("See the draft"), back=link_to(interest), then=redirect
    )


@login_required
def erase_interest(request: Request, public_id: str, is_whole: bool = True) -> HttpResponse:
    """Erase an expression of interest, or only whom to write to, after asking."""
    interest = _find_kept_interest(request, public_id)
    erase = partial(actions.remove_interest if is_whole else actions.erase_contact, interest=interest)
    title = _("Erase this expression of interest") if is_whole else _("Erase its contact and its message")
    told: dict[str, Any] = {"title": title, "button": title, "lede": _("What is erased cannot be recovered.")}
    if interest.email and not interest.mailed_id:
        told["warnings"] = [Link(_("No answer was emailed to them yet. Without their address, none can be."), "")]
    back = link_to(interest.appeal)
    return answer_form(
        request, RefusableForm(posted(request)), erase, goes=[interest], is_danger=True, back=back, **told
    )
