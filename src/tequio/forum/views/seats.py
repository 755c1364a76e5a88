"""The page of a seat with its chain, and writing seats and holders."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.db.models import QuerySet
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.queries import offer_letters
from tequio.forum import actions, forms, policies, queries
from tequio.forum.checks import check_seat_stands
from tequio.forum.models import Holder, Seat
from tequio.forum.queries import members
from tequio.forum.views.bodies import link_body
from tequio.forum.vocab import Capacity
from tequio.kit.clock import now
from tequio.kit.part import keep_used
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.forms import RefusableForm, WithdrawalForm, posted, read_obstacle
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link


@require_safe
def show_seat(request: Request, public_id: str) -> HttpResponse:
    """Show who holds a seat, who did before, and by which letter each was named."""
    seat, at = queries.find_seat(request, public_id), now()
    may_change = policies.can_change_body(request.actor, seat.body)
    titulars, substitutes = (members.list_chain(seat, one) for one in (Capacity.TITULAR, Capacity.SUBSTITUTE))
    return page(
        request,
        "forum/seat.html",
        seat=seat,
        body=seat.body,
        today=seat.body.jurisdiction.day_of(at),
        titulars=titulars,
        substitutes=substitutes,
        unrenewable=policies.list_unrenewable([*titulars, *substitutes]),
        has_ended=read_obstacle(request, lambda: check_seat_stands(seat, at)),
        may_change=may_change,
        may_correct=may_change or policies.can_keep_body(request.actor, seat.body),
        may_name=may_change or policies.can_name_substitute(request.actor, seat, at),
        mark=record.about(seat.body.urn) if seat.body.is_public else None,
    )


@login_required
def add_seat(request: Request, public_id: str) -> HttpResponse:
    """Give a body one more seat."""
    body = queries.find_body(request, public_id)
    require(policies.can_change_body(request.actor, body))
    form = forms.SeatForm(posted(request), body=body, today=body.jurisdiction.day_of(now()))
    save, done = partial(actions.add_seat, body=body), _("The seat was added. Now say who holds it.")
    return answer_form(request, form, save, title=_("Add a seat"), back=link_body(body), done=done, then=redirect)


@login_required
def change_seat(request: Request, public_id: str) -> HttpResponse:
    """Change a seat, or give it a last day."""
    seat = queries.find_seat(request, public_id)
    require(policies.can_change_body(request.actor, seat.body))
    form = forms.SeatForm(posted(request), body=seat.body, today=seat.body.jurisdiction.day_of(now()), seat=seat)
    save = partial(actions.change_seat, seat=seat)
    return answer_form(request, form, save, title=_("Change the seat"), lede=seat, back=_link_seat(seat))


@login_required
def delete_seat(request: Request, public_id: str) -> HttpResponse:
    """Delete a seat of a draft, after asking."""
    seat = queries.find_seat(request, public_id)
    require(policies.can_delete_draft(request.actor, seat.body))
    delete, then = partial(actions.delete_seat, seat=seat), seat.body.get_absolute_url()
    return ask_to_delete(request, delete, name=seat, goes=seat.holders.all(), back=_link_seat(seat), then=then)


@login_required
def seat_holder(request: Request, public_id: str) -> HttpResponse:
    """Say who fills a seat."""
    seat = queries.find_seat(request, public_id)
    require(policies.can_change_body(request.actor, seat.body))
    return answer_form(
        request,
        forms.HolderForm(posted(request), seat=seat, letters=_offer_letters(request)),
        partial(actions.seat_holder, seat=seat),
        title=_("Say who holds the seat"),
        lede=_("Its titular member, or a substitute whom the body has already taken note of."),
        back=_link_seat(seat),
    )


@login_required
def nominate_substitute(request: Request, public_id: str) -> HttpResponse:
    """Write down the letter that names a substitute."""
    seat = queries.find_seat(request, public_id)
    require(policies.can_name_substitute(request.actor, seat, now()))
    letters = reverse("formalities:letters", args=[request.jurisdiction.slug])
    return answer_form(
        request,
        forms.NominationForm(posted(request), seat=seat, letters=_offer_letters(request)),
        partial(actions.nominate_substitute, seat=seat),
        title=_("Name a substitute"),
        obstacle=read_obstacle(request, lambda: check_seat_stands(seat, now())),
        lede=_("It takes effect when the body takes note in a session. Until then, the earlier substitute stays."),
        links=keep_used([Link(_("If the letter is not among these, register it first"), letters)]),
        back=_link_seat(seat),
        done=_("The nomination waits for the next session, and enters its agenda."),
    )


@login_required
def correct_holder(request: Request, public_id: str) -> HttpResponse:
    """Correct what is said of a holder."""
    holder = queries.find_holder(request, public_id)
    require(policies.can_keep_body(request.actor, holder.seat.body))
    form = forms.HolderForm(posted(request), seat=holder.seat, letters=_offer_letters(request), holder=holder)
    lede = _("Only to mend a mistake or erase a name. If somebody else takes the seat, say who holds it now.")
    return _answer_holder(request, holder, form, actions.correct_holder, _("Correct their details"), lede=lede)


@login_required
def vacate_seat(request: Request, public_id: str) -> HttpResponse:
    """Say that a holder left."""
    holder = queries.find_holder(request, public_id)
    require(policies.can_change_body(request.actor, holder.seat.body))
    return _answer_holder(
        request, holder, forms.EndForm(posted(request)), actions.vacate_seat, _("Record that they left")
    )


@login_required
def renew_term(request: Request, public_id: str) -> HttpResponse:
    """Renew a term."""
    holder = queries.find_holder(request, public_id)
    require(policies.can_change_body(request.actor, holder.seat.body))
    conditions = [Link(one, "") for one in [holder.seat.body.renewal_conditions] if one]
    form, told = forms.RenewalForm(posted(request)), {"obstacle": policies.is_renewable(holder).reason}
    if not holder.seat.body.term_months:
        form.fields["until"].required, form.fields["until"].help_text = True, ""
    return _answer_holder(request, holder, form, actions.renew_term, _("Renew the term"), warnings=conditions, **told)


@login_required
def withdraw_nomination(request: Request, public_id: str) -> HttpResponse:
    """Withdraw a nomination that waits."""
    holder = queries.find_holder(request, public_id)
    require(policies.can_name_substitute(request.actor, holder.seat, now()))
    form = WithdrawalForm(posted(request))
    return _answer_holder(request, holder, form, actions.withdraw_nomination, _("Withdraw the nomination"))


def _answer_holder(
    request: Request, holder: Holder, form: RefusableForm, action: Callable[..., Holder], title: str, **more: Any
) -> HttpResponse:
    words: dict[str, Any] = {"lede": holder} | more
    return answer_form(
        request, form, partial(action, holder=holder), title=title, back=_link_seat(holder.seat), **words
    )


def _offer_letters(request: Request) -> QuerySet[Letter]:
    return offer_letters(request.actor, request.jurisdiction)


def _link_seat(seat: Seat) -> Link:
    return Link(seat, seat.get_absolute_url())
