"""The act that an address names."""

from __future__ import annotations

from django.http import Http404
from django.shortcuts import get_object_or_404

from tequio.forum.acts import policies, queries
from tequio.forum.acts.models import Act
from tequio.forum.sessions.models import Session
from tequio.people.queries import Request


def find_asked(request: Request, public_id: str) -> Act:
    """Return an act that was frozen, or a draft to whoever writes it; to others a draft does not exist."""
    sessions = Session.objects.filter(body__jurisdiction=request.jurisdiction).select_related("body__jurisdiction")
    act = queries.find_act(get_object_or_404(sessions, public_id=public_id))
    if not act.is_public and not policies.can_write_act(request.actor, act):
        raise Http404
    return act
