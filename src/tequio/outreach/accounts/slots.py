"""Official accounts on the pages of their institution and of their axes."""

from __future__ import annotations

from urllib.parse import urlencode

from django.db.models import Q

from tequio.gatherings.queries import Panel
from tequio.kit.aspect import Aspect
from tequio.outreach.accounts.lists import HANDLES
from tequio.outreach.accounts.models import Handle
from tequio.outreach.accounts.queries import list_handles
from tequio.outreach.queries import panels
from tequio.people.queries import institution_and_merged, institution_aspects
from tequio.tracking.queries import commitment_aspects


def fill() -> None:
    """Speak in the slots below."""
    panels.add(lambda place, _actor, _at: Panel(20, "outreach/_way.html", {"way": HANDLES.aspect(place)}))
    institution_aspects.add_if_used(
        lambda one: _name_handles(Handle.answered_by(institution_and_merged(one.pk)), one.name)
    )
    commitment_aspects.add_if_used(lambda one, _actor, _at: _name_handles(Q(commitment=one), one.title))


def _name_handles(which: Q, search: str) -> Aspect | None:
    if not (rows := list_handles(which)):
        return None
    url = f"{HANDLES.aspect(rows[0].jurisdiction).url}?{urlencode({'text': search[:200]})}"
    return Aspect(HANDLES.title, " · ".join(map(str, rows)), url)
