"""The page that explains a period, what it held, and the decisions of the legal office."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.electoral import actions, forms, policies, queries
from tequio.people.electoral.lists import HELD, PERIODS
from tequio.people.electoral.models import ElectoralPeriod, HeldItem
from tequio.people.electoral.vocab import NO_SIGNER, PUBLIC_CLEARANCES, Clearance
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.forms import WithdrawalForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.lists import download_list, show_list
from tequio.web.ways import Link

_DECISIONS: Mapping[str, Any] = {
    "dar": (actions.sign_off, forms.SignOffForm, _("Give the sign-off")),
    "negar": (actions.refuse_sign_off, forms.RefusalForm, _("Refuse the sign-off")),
    "retirar": (actions.withdraw_sign_off, WithdrawalForm, _("Withdraw the sign-off")),
}


@require_safe
def show_period(request: Request, public_id: str) -> HttpResponse:
    """Explain a period to anybody."""
    period = _find_period(request, public_id)
    may_keep = policies.can_keep_periods(request.actor, request.jurisdiction)
    return page(
        request,
        "people/electoral/period.html",
        period=period,
        today=request.jurisdiction.day_of(now()),
        changes=[_read_days(one) for one in period.changes],
        may_keep=may_keep,
        no_signer=may_keep and _warn_of_no_signer(HeldItem(jurisdiction=request.jurisdiction, period=period)),
        mark=record.about(period.urn),
    )


@login_required
def enter_period(request: Request) -> HttpResponse:
    """Enter a period."""
    require(policies.can_keep_periods(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.PeriodForm(posted(request)),
        partial(actions.enter_period, jurisdiction=request.jurisdiction),
        title=_("Enter an electoral period"),
        lede=_("It is public at once, and also applies in every state or municipality within this territory."),
        back=PERIODS.link(request),
        then=redirect,
    )


@login_required
def correct_period(request: Request, public_id: str) -> HttpResponse:
    """Correct, lengthen or shorten a period."""
    period = _find_period(request, public_id)
    require(policies.can_change_period(request.actor, period))
    form, save = forms.PeriodForm(posted(request), period=period), partial(actions.correct_period, period=period)
    return answer_form(request, form, save, title=_("Correct the period"), back=Link(period, period.get_absolute_url()))


@login_required
def cancel_period(request: Request, public_id: str) -> HttpResponse:
    """Cancel a period."""
    period, title = _find_period(request, public_id), _("Cancel the period")
    require(policies.can_change_period(request.actor, period))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.cancel_period, period=period),
        title=title,
        lede=_("The emails that it held back are sent at once. Its page stays, with your reason."),
        button=title,
        is_danger=True,
        back=Link(period, period.get_absolute_url()),
    )


@login_required
def list_held(request: Request, form: str = "") -> HttpResponseBase:
    """Show what was held, or hand it over as a file."""
    require(policies.can_keep_periods(request.actor, request.jurisdiction))
    return download_list(request, HELD, form) if form else show_list(request, HELD)


@login_required
@require_safe
def show_held(request: Request, public_id: str) -> HttpResponse:
    """Show the words that were held, and who may decide."""
    held, at = _find_held(request, public_id), now()
    return page(
        request,
        "people/electoral/held.html",
        held=held,
        kind=queries.find_outlet(held.subject).name,
        earlier=_list_earlier(held, Clearance.values),
        may_decide=policies.can_decide_item(request.actor, held, at),
        may_keep=policies.can_keep_periods(request.actor, request.jurisdiction),
        no_signer=held.state != Clearance.SIGNED and _warn_of_no_signer(held),
    )


@login_required
def decide_held(request: Request, public_id: str, verb: str) -> HttpResponse:
    """Give, refuse or withdraw a sign-off."""
    held = _find_held(request, public_id)
    require(policies.can_decide_item(request.actor, held, now()))
    action, form, title = _DECISIONS[verb]
    save, back = partial(action, held=held), Link(held, held.get_absolute_url())
    leaves = Link(_("Its emails that wait are sent at once. Withdrawing the sign-off does not bring them back."), "")
    told = {"title": title, "lede": held, "button": title, "warnings": [leaves] if verb == "dar" else []}
    return answer_form(request, form(posted(request)), save, back=back, **told)


@require_safe
def show_sign_off(request: Request, public_id: str) -> HttpResponse:
    """Show a sign-off; of the thing itself, only what is public."""
    held = get_object_or_404(queries.sign_offs(), jurisdiction=request.jurisdiction, public_id=public_id)
    return page(
        request,
        "people/electoral/sign_off.html",
        held=held,
        thing=record.resolve([held.subject]).get(held.subject),
        earlier=_list_earlier(held, PUBLIC_CLEARANCES),
        mark=record.about(held.urn),
    )


def _warn_of_no_signer(held: HeldItem) -> str:
    is_over = held.period.is_cancelled or held.period.ends_on < held.jurisdiction.day_of(now())
    return "" if is_over or queries.list_signers(held, now()) else str(NO_SIGNER)


def _find_period(request: Request, public_id: str) -> ElectoralPeriod:
    return get_object_or_404(queries.periods(), jurisdiction=request.jurisdiction, public_id=public_id)


def _find_held(request: Request, public_id: str) -> HeldItem:
    held = get_object_or_404(queries.held_items(), jurisdiction=request.jurisdiction, public_id=public_id)
    if not policies.can_read_held(request.actor, held):
        raise Http404
    return held


def _read_days(said: Mapping[str, str]) -> dict[str, Any]:
    return {**said, **{name: date.fromisoformat(said[name]) for name in said.keys() & {"on", "starts_on", "ends_on"}}}


def _list_earlier(held: HeldItem, states: Any) -> list[dict[str, Any]]:
    return [
        _read_days(one) | {"state": Clearance(one["state"]).label} for one in held.earlier if one["state"] in states
    ]
