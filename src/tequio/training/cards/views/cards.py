"""The cards of a workshop: to read and to print, to write, and to hand out."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.catalogue.queries.citing import name_version, offer_versions
from tequio.catalogue.queries.datasets import readable_versions
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.training.cards import actions, queries
from tequio.training.cards.forms import CardForm, HandoutForm
from tequio.training.models import Workshop
from tequio.training.policies import can_edit_workshop
from tequio.training.queries import find_workshop
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link


@require_safe
def show_cards(request: Request, public_id: str) -> HttpResponse:
    """Show each card once or, to whoever runs the workshop and asks, a copy for each team."""
    workshop = find_workshop(request, public_id)
    faces = {one.pk: queries.read_face(one) for one in queries.cards_of(workshop, request.actor)}
    may_edit = can_edit_workshop(request.actor, workshop)
    handouts = queries.handouts_of(workshop) if may_edit else ()
    copies = [(faces[one.card_id], one.team) for one in handouts if one.card_id in faces]
    is_by_team = bool(copies) and "equipos" in request.GET
    return page(
        request,
        "training/cards/cards.html",
        gathering=workshop.gathering,
        shown=copies if is_by_team else [(one, None) for one in faces.values()],
        is_by_team=is_by_team,
        is_dealt=bool(copies),
        has_teams=may_edit and bool(copies or workshop.teams.exists()),
        has_drafts=any(not one.card.is_public for one in faces.values()),
        may_edit=may_edit,
        versions=offer_versions(request.jurisdiction) if may_edit and not is_by_team else (),
    )


@login_required
def write_card(request: Request, public_id: str, card: str = "") -> HttpResponse:
    """Write a card of the version that was chosen, or change one."""
    workshop = _find_editable(request, public_id)
    found = get_object_or_404(queries.cards_of(workshop), public_id=card) if card else None
    offered = readable_versions().filter(dataset__jurisdiction=request.jurisdiction).select_related("dataset")
    version = found.version if found else offered.filter(public_id=request.GET.get("datos", "")).first()
    if version is None:
        messages.error(request, _("Choose a dataset that this government has published."))
        return redirect(workshop.address("cards"))
    is_public = found and found.is_public
    return answer_form(
        request,
        CardForm(posted(request), version=version, card=found),
        partial(actions.save_card, workshop=workshop, version=version, card=found),
        title=_("Data card"),
        lede=name_version(version),
        warnings=[Link(_("If you change it, it is a draft until you publish it again."), "")] if is_public else [],
        back=_lead_to_cards(workshop),
        done=_("Saved. A card that is new or changed is a draft until you publish it."),
    )


@login_required
def delete_card(request: Request, public_id: str, card: str) -> HttpResponse:
    """Delete a card, after asking."""
    workshop = _find_editable(request, public_id)
    found = get_object_or_404(queries.cards_of(workshop), public_id=card)
    lede = _("Its teams are left without a card, and its pictures without the source of their data.")
    delete, back = partial(actions.delete_card, card=found), _lead_to_cards(workshop)
    return ask_to_delete(request, delete, name=found.topic, lede=lede, back=back, then=back.url)


@login_required
def hand_out(request: Request, public_id: str) -> HttpResponse:
    """Choose the card of each team, and go on to their copies."""
    workshop = _find_editable(request, public_id)
    form = HandoutForm(posted(request), workshop=workshop)
    if not form.fields:
        messages.error(request, _("First make a card, and seat people in teams."))
        return redirect(workshop.address("cards"))
    return answer_form(
        request,
        form,
        partial(actions.hand_out_cards, workshop=workshop),
        title=_("Hand the cards to the teams"),
        lede=_("They are dealt in turn, so that neighbours get different ones. Change any before you save."),
        back=_lead_to_cards(workshop),
        then=lambda _made: redirect(workshop.address("cards") + "?equipos"),
    )


@login_required
@require_POST
def publish_cards(request: Request, public_id: str) -> HttpResponse:
    """Make the drafts public."""
    workshop = find_workshop(request, public_id)
    with showing_refusals(request):
        actions.publish_cards(workshop=workshop, actor=request.actor, at=now())
        messages.success(request, _("The cards are public."))
    return redirect(workshop.address("cards"))


def _find_editable(request: Request, public_id: str) -> Workshop:
    workshop = find_workshop(request, public_id)
    require(can_edit_workshop(request.actor, workshop))
    return workshop


def _lead_to_cards(workshop: Workshop) -> Link:
    return Link(_("Data cards"), workshop.address("cards"))
