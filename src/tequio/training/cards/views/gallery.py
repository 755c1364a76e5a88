"""The gallery of a workshop."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.gatherings.policies import can_report_gathering
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.training.cards import actions, queries
from tequio.training.cards.forms import CaptionForm, PictureForm
from tequio.training.cards.models import GalleryPicture
from tequio.training.policies import can_follow_up_workshop, can_manage_workshop
from tequio.training.queries import find_workshop
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_gallery(request: Request, public_id: str) -> HttpResponse:
    """Show what the teams built."""
    workshop = find_workshop(request, public_id)
    may_manage = can_manage_workshop(request.actor, workshop)
    may_report = may_manage and can_report_gathering(request.actor, workshop.gathering, now())
    return page(
        request,
        "training/cards/gallery.html",
        gathering=workshop.gathering,
        pictures=queries.pictures_of(workshop, with_private=bool(may_manage)),
        may_manage=may_manage,
        may_add=can_follow_up_workshop(request.actor, workshop, now()),
        report_url=workshop.gathering.address("report") if may_report else "",
    )


@login_required
def add_picture(request: Request, public_id: str) -> HttpResponse:
    """Publish a picture."""
    workshop = find_workshop(request, public_id)
    require(can_follow_up_workshop(request.actor, workshop, now()))
    return answer_form(
        request,
        PictureForm(posted(request), request.FILES or None, workshop=workshop),
        partial(actions.publish_picture, workshop=workshop),
        title=_("Add a picture"),
        lede=_(
            "Next you see it and say whether it shows personal data. The record will say that your role is "
            "responsible for the consent."
        ),
        button=_("Upload the picture"),
        back=Link(_("Gallery"), workshop.address("gallery")),
        then=lambda made: redirect(made.file.screening),
    )


@login_required
def describe_picture(request: Request, public_id: str, picture: str) -> HttpResponse:
    """Correct what is said of a picture."""
    found = _find_picture(request, public_id, picture)
    said = {"alt": found.alt, "credit": found.credit, "team": found.team_id, "card": found.card_id}
    return answer_form(
        request,
        CaptionForm(posted(request), workshop=found.workshop, initial=said),
        partial(actions.describe_picture, picture=found),
        title=_("Correct the text"),
        back=Link(_("Gallery"), found.workshop.address("gallery")),
        done=_("It was saved."),
    )


@login_required
def erase_picture(request: Request, public_id: str, picture: str) -> HttpResponse:
    """Take a picture down, after asking."""
    found = _find_picture(request, public_id, picture)
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.erase_picture, picture=found),
        title=_("Take the picture down"),
        lede=_("Do it as soon as somebody withdraws their consent. Its files are erased, and do not come back."),
        goes=[found.alt],
        button=_("Take the picture down"),
        is_danger=True,
        back=Link(_("Gallery"), found.workshop.address("gallery")),
        done=_("The picture was erased."),
    )


def _find_picture(request: Request, public_id: str, picture: str) -> GalleryPicture:
    workshop = find_workshop(request, public_id)
    require(can_manage_workshop(request.actor, workshop))
    return get_object_or_404(workshop.pictures, public_id=picture)
