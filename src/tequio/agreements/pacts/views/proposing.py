"""Writing a proposal."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext_lazy as _

from tequio.agreements.pacts import actions, forms, policies
from tequio.agreements.pacts.lists import PACTS
from tequio.agreements.pacts.models import Pact, PromisedDataset
from tequio.agreements.pacts.queries.reading import find_pact, find_proposed_addendum
from tequio.formalities.signing.queries import read_sheet
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted
from tequio.web.views.forms import answer_form, ask_to_delete

# By the word of their addresses: the rows, their form, their action and its title.
_PARTS: dict[str, tuple[str, Any, Any, Any]] = {
    "partes": ("parties", forms.PartyForm, actions.save_party, _("Party to it")),
    "conjuntos": ("promises", forms.PromiseForm, actions.save_promise, _("Promised dataset")),
}


@login_required
def write_pact(request: Request, public_id: str = "") -> HttpResponse:
    """Propose an agreement, or change the proposal."""
    place, pact = request.jurisdiction, _find_proposal(request, public_id) if public_id else None
    require(policies.can_keep_pacts(request.actor, place))
    if pact and pact.amends_id:
        return _write_addendum(request, pact, _("Change its object and dates"))
    return answer_form(
        request,
        forms.PactForm(posted(request), place=place, pact=pact),
        partial(actions.save_pact, jurisdiction=place, pact=pact),
        title=_("Change its object and dates") if pact else _("Propose a data agreement"),
        back=pact.link if pact else PACTS.link(request),
        done=_("The draft was saved."),
        then=redirect,
    )


@login_required
def amend_pact(request: Request, public_id: str) -> HttpResponse:
    """Begin an addendum. Whoever comes back to this form goes on with the one that was begun."""
    pact = find_pact(request, public_id)
    require(policies.can_keep_pacts(request.actor, request.jurisdiction))
    begun = find_proposed_addendum(pact)
    if begun and begun.instrument_id:
        messages.warning(request, _("An amending agreement is under way already: go on with that one."))
        return redirect(begun)
    require(policies.can_change_pact(request.actor, begun) if begun else policies.can_amend_pact(request.actor, pact))
    return _write_addendum(
        request, find_pact(request, begun.public_id) if begun else pact, _("Propose an amending agreement")
    )


def _write_addendum(request: Request, pact: Pact, title: Any) -> HttpResponse:
    return answer_form(
        request,
        forms.AddendumForm(posted(request), pact=pact),
        partial(actions.save_addendum, pact=pact),
        title=title,
        template="agreements/pacts/addendum.html",
        back=pact.link,
        then=partial(_lead_on, request),
    )


def _lead_on(request: Request, addendum: Pact) -> HttpResponse:
    """Go to one's own signature, if it was sent for that; else to its page."""
    if (paper := addendum.instrument) is None:
        messages.success(request, _("The draft was saved."))
        return redirect(addendum)
    messages.success(request, _("Those who sign with an account will get an email. Give the PDF to the other parties."))
    mine = read_sheet(paper, request.actor, is_keeper=True).mine
    return redirect(paper.address("sign", mine[0].order) if mine else addendum)


@login_required
def write_part(request: Request, public_id: str, kind: str, key: str = "") -> HttpResponse:
    """Add or change a party, or a promised dataset."""
    pact, (rows, form, save, title) = _find_proposal(request, public_id), _PARTS[kind]
    if kind == "partes" and not key:
        require(policies.can_choose_parties(request.actor, pact))
    about = {"pact": pact, "part": get_object_or_404(getattr(pact, rows), public_id=key) if key else None}
    return answer_form(
        request,
        form(posted(request), **about),
        partial(save, **about),
        title=title,
        lede=about["part"] if key and pact.amends_id else pact,
        back=pact.link,
        done=_("The draft was saved."),
    )


@login_required
def remove_part(request: Request, public_id: str, kind: str, key: str) -> HttpResponse:
    """Take a party or a promise out, after asking."""
    pact = _find_proposal(request, public_id)
    part = get_object_or_404(getattr(pact, _PARTS[kind][0]), public_id=key)
    if kind == "partes":
        require(policies.can_choose_parties(request.actor, pact))
    elif part.continues:
        return _ask_to_drop(request, pact, part)
    goes = [one for one in pact.promises.all() if one.party == part]
    return ask_to_delete(
        request, partial(actions.remove_part, part=part), name=part, goes=goes, back=pact.link, then=pact.link.url
    )


def _ask_to_drop(request: Request, pact: Pact, promise: PromisedDataset) -> HttpResponse:
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.remove_part, part=promise),
        title=_("Stop promising “%(name)s”?") % {"name": promise},
        lede=_("It is owed until the amending agreement is in force, which will say that it was taken out."),
        button=_("Remove"),
        back=pact.link,
    )


def _find_proposal(request: Request, public_id: str) -> Pact:
    pact = find_pact(request, public_id)
    require(policies.can_change_pact(request.actor, pact))
    return pact
