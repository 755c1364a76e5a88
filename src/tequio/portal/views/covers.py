"""Putting a picture on the page of an event, a consultation or a call, and taking it off."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.portal import actions, policies
from tequio.portal.forms import CoverForm
from tequio.portal.queries.covers import find_cover, find_covered
from tequio.record import queries as record
from tequio.web.forms import RefusableForm, posted
from tequio.web.navigation import MenuEntry
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def set_cover(request: Request, kind: str, public_id: str) -> HttpResponse:
    """Put a picture, in place of the one that is there."""
    subject, back = _find_subject(request, kind, public_id)
    return answer_form(
        request,
        CoverForm(posted(request), request.FILES or None),
        partial(actions.set_cover, place=request.jurisdiction, subject=subject),
        title=_("The picture of its page"),
        back=back,
        obstacle=policies.takes_pictures(request.jurisdiction, now()).reason,
        done=_("Its page shows the picture now."),
        links=[Link(_("Erase the present picture"), f"{request.path}quitar/")] if find_cover(subject) else [],
    )


@login_required
def remove_cover(request: Request, kind: str, public_id: str) -> HttpResponse:
    """Erase it, after asking."""
    subject, back = _find_subject(request, kind, public_id)
    erase, title = (
        partial(actions.remove_cover, place=request.jurisdiction, subject=subject),
        _("Erase the present picture"),
    )
    form, done = RefusableForm(posted(request)), _("The picture was erased.")
    lede = _("Its file is erased. To show it again, you have to upload it again.")
    return answer_form(request, form, erase, title=title, lede=lede, button=title, is_danger=True, back=back, done=done)


def _find_subject(request: Request, kind: str, public_id: str) -> tuple[str, Link]:
    subject = record.urn(kind, public_id)
    if not (found := find_covered(request.jurisdiction, subject)):
        raise Http404
    require(policies.can_change_cover(request.actor, request.jurisdiction))
    return subject, Link(found.title, found.url or MenuEntry.PARTICIPATION.locate(request.jurisdiction.slug))
