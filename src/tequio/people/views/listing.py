"""What only drafts name enters the public directory by hand; what nothing uses leaves it, after asking."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people import actions, policies, queries
from tequio.people.forms import MergeIntoForm, SlipForm
from tequio.people.lists import INSTITUTIONS, POPULATIONS
from tequio.people.models import Institution, Post
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def list_institution(request: Request, public_id: str) -> HttpResponse:
    """Put an institution into the public directory, after asking."""
    found = _find_institution(request, public_id)
    back = Link(found.name, found.get_absolute_url())
    seen = _("Everybody will see its name, and the public record keeps it. Its contacts stay private.")
    return _ask_to_list(request, found.name, seen, partial(actions.list_institution, institution=found), back)


def list_post(request: Request, public_id: str) -> HttpResponse:
    """Put a post into the public directory, after asking."""
    found = _find_post(request, public_id)
    seen = _(
        "Everybody will see the post, not who holds it, and the public record keeps it. Its contacts stay private."
    )
    return _ask_to_list(request, found.label, seen, partial(actions.list_post, post=found), _posts_link(found))


def remove_institution(request: Request, public_id: str) -> HttpResponse:
    """Remove an institution that nothing uses, after asking; else say what uses it."""
    found = _find_institution(request, public_id)
    back, remove = Link(found.name, found.get_absolute_url()), partial(actions.remove_institution, institution=found)
    return _ask_to_remove(request, found, remove, back=back, then=INSTITUTIONS.link(request))


def remove_post(request: Request, public_id: str) -> HttpResponse:
    """Remove a post that nothing uses, after asking; else say what uses it."""
    found = _find_post(request, public_id)
    back = _posts_link(found)
    return _ask_to_remove(request, found, partial(actions.remove_post, post=found), back=back, then=back)


def remove_network(request: Request, public_id: str) -> HttpResponse:
    """Remove a network that was published by mistake."""
    place = request.jurisdiction
    require(policies.can_keep_networks(request.actor, place))
    found = get_object_or_404(place.networks, public_id=public_id)
    remove, back = partial(actions.remove_network, network=found), Link(found, found.get_absolute_url())
    return _ask_for_slip(request, found, remove, back, then=lambda _made: redirect("people:networks", place.slug))


def remove_approach(request: Request, public_id: str, approach: str) -> HttpResponse:
    """Remove an approach that was noted by mistake."""
    require(policies.can_keep_networks(request.actor, request.jurisdiction))
    network = get_object_or_404(request.jurisdiction.networks, public_id=public_id)
    found = get_object_or_404(network.approaches, public_id=approach)
    remove = partial(actions.remove_approach, approach=found)
    return _ask_for_slip(request, found, remove, Link(network, network.get_absolute_url()))


def remove_population(request: Request, public_id: str) -> HttpResponse:
    """Remove figures that were published by mistake, saying what takes their place."""
    place = request.jurisdiction
    require(policies.can_keep_populations(request.actor, place))
    found = get_object_or_404(place.populations, public_id=public_id)
    first, *others = place.populations.all()[:2]
    follows = _("Events and consultations that name no population will have nothing to be compared with.")
    if others:
        follows = _(
            "Events and consultations that name no population, past ones too, will be compared with “%(name)s”."
        ) % {"name": others[0]}
    remove, warnings = partial(actions.remove_population, population=found), [Link(follows, "")] * (found == first)
    return _ask_for_slip(request, found, remove, POPULATIONS.link(request), warnings=warnings)


def _ask_for_slip(request: Request, thing: Any, remove: Callable[..., Any], back: Link, **more: Any) -> HttpResponse:
    return answer_form(
        request,
        SlipForm(posted(request)),
        remove,
        title=_("Remove “%(name)s”?") % {"name": thing},
        lede=_("What it says is erased and no longer counts. The public record keeps that it was removed, and why."),
        obstacle=policies.is_unused(thing).reason,
        button=_("Remove"),
        is_danger=True,
        back=back,
        done=_("Removed."),
        **more,
    )


def _ask_to_list(request: Request, name: str, seen: str, publish: Callable[..., Any], back: Link) -> HttpResponse:
    return answer_form(
        request,
        RefusableForm(posted(request)),
        publish,
        title=_("Publish “%(name)s” in the directory?") % {"name": name},
        lede=seen,
        button=_("Publish"),
        back=back,
        done=_("It is in the public directory."),
    )


def _ask_to_remove(
    request: Request, thing: Institution | Post, remove: Callable[..., Any], *, back: Link, then: Link
) -> HttpResponse:
    form = RefusableForm(posted(request))
    if form.is_valid():
        with form.showing_refusals():
            remove(actor=request.actor, at=now())
            return redirect(then.url)
    name = thing.label if isinstance(thing, Post) else thing.name
    others = queries.merge_choices_of(thing)
    return page(
        request,
        "people/remove.html",
        title=_("Remove “%(name)s”?") % {"name": name},
        lede=_describe_removal(thing),
        uses=queries.uses_of(thing),
        merging=MergeIntoForm(thing, others) if others else None,
        has_offices=isinstance(thing, Institution) and thing.offices.exists(),
        form=form,
        back=back,
    )


def _describe_removal(thing: Institution | Post) -> str:
    """Say who will know of it."""
    body = thing.institution if isinstance(thing, Post) else thing
    if thing.is_listed and body.is_listed:
        return _("It is public now: the public record will say that it was removed.")
    return _("It is not public yet: nobody outside will know of it.")


def _find_institution(request: Request, public_id: str) -> Institution:
    require(policies.can_manage_institutions(request.actor, request.jurisdiction))
    rows = Institution.objects.with_unlisted().select_related("jurisdiction")
    return get_object_or_404(rows, public_id=public_id, jurisdiction=request.jurisdiction, merged_into=None)


def _find_post(request: Request, public_id: str) -> Post:
    require(policies.can_manage_institutions(request.actor, request.jurisdiction))
    rows = Post.objects.with_unlisted().select_related("institution__jurisdiction")
    here = {"institution__jurisdiction": request.jurisdiction, "merged_into": None}
    return get_object_or_404(rows, public_id=public_id, **here)


def _posts_link(post: Post) -> Link:
    args = [post.institution.jurisdiction.slug, post.institution.public_id]
    return Link(_("Posts and contacts"), reverse("people:posts", args=args))
