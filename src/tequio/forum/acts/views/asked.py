"""The act that an address names, and what its draft still lacks."""

from __future__ import annotations

from django.http import Http404
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.forum.acts import policies, queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers.assembly import Draft
from tequio.forum.acts.papers.phrases import name_attendee
from tequio.forum.acts.papers.sheet import Line
from tequio.forum.sessions.models import Session
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.ways import Link


def find_asked(request: Request, public_id: str) -> Act:
    """Return an act that was frozen, or a draft to whoever writes it; to others a draft does not exist."""
    sessions = Session.objects.filter(body__jurisdiction=request.jurisdiction).select_related("body__jurisdiction")
    act = queries.find_act(get_object_or_404(sessions, public_id=public_id))
    if not act.is_public and not policies.can_write_act(request.actor, act):
        raise Http404
    return act


def find_draft(request: Request, public_id: str) -> Act:
    """Return a draft to whoever writes it. Raises Denied for an act that was frozen."""
    act = find_asked(request, public_id)
    require(policies.can_write_act(request.actor, act))
    return act


def link_draft(act: Act) -> Link:
    """Return the way back to a draft."""
    return Link(_("Draft minutes"), act.get_absolute_url())


def list_gaps(act: Act, draft: Draft) -> list[Link]:
    """Say what its signers would miss in a draft, each with the page on which it is filled in."""
    blank = _("No name on the signature sheet: %(who)s")
    gaps = [
        Link(blank % {"who": name_attendee(one.attendee) if one.attendee else one.title}, _address_name(act, one))
        for one in draft.lines
        if not one.name
    ]
    private = _("Say whether this picture may be published: %(title)s")
    gaps += [
        Link(private % {"title": one.title}, reverse("files:sharing", args=[one.public_id]))
        for one in draft.pictures.values()
        if one.is_private
    ]
    if draft.officers.secretary is None:
        gaps.insert(0, Link(_("The minutes do not say who was the secretary."), act.address("act_sheet")))
    return gaps


def _address_name(act: Act, line: Line) -> str:
    if line.holder:
        return reverse("forum:correct_holder", args=[act.jurisdiction.slug, line.holder])
    return (
        act.address("correct_guest", line.attendee.key)
        if line.attendee and line.attendee.key
        else act.address("act_sheet")
    )
