"""The attendance of a body, its absences, and the body as Popolo."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import urlencode

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum.ledger import actions, exports, forms, queries
from tequio.forum.ledger.lists import ATTENDANCE
from tequio.forum.ledger.models import Justification
from tequio.forum.ledger.vocab import SIGNS, SeatPresence
from tequio.forum.models import Body
from tequio.forum.policies import can_keep_body
from tequio.forum.queries import find_body, find_seat
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_attendance(request: Request, public_id: str) -> HttpResponse:
    """Show how each seat of a body attended its sessions."""
    body = find_body(request, public_id)
    listed, asked = ATTENDANCE.link(request).url, urlencode({"body": body.name})
    return page(
        request,
        "forum/ledger/attendance.html",
        body=body,
        rolls=queries.read_rolls(Body.objects.filter(pk=body.pk)),
        legend=[(one.value, SIGNS[one], one.label) for one in SeatPresence],
        list_url=f"{listed}?{asked}",
        csv_url=f"{listed.rstrip('/')}.csv",
        asked=asked,
        may_justify=can_keep_body(request.actor, body),
    )


@login_required
def justify_absence(request: Request, public_id: str, session_id: str) -> HttpResponse:
    """Say why a seat missed a session, or take that back."""
    seat = find_seat(request, public_id)
    require(can_keep_body(request.actor, seat.body))
    session = get_object_or_404(seat.body.sessions, public_id=session_id, state__in=queries.COUNTED)
    said = {"reason": Justification.objects.filter(session=session, seat=seat).values_list("reason", flat=True).first()}

    def save(*, reason: str, **who: Any) -> None:
        """Do the one or the other."""
        if reason:
            actions.justify_absence(session=session, seat=seat, reason=reason, **who)
        else:
            actions.withdraw_justification(session=session, seat=seat, **who)

    form, back = (
        forms.JustificationForm(posted(request), initial=said),
        Link(ATTENDANCE.title, seat.body.address("attendance")),
    )
    return answer_form(request, form, save, title=_("Justify the absence"), lede=f"{seat} · {session}", back=back)


@require_safe
def download_popolo(request: Request, public_id: str) -> HttpResponse:
    """Hand over a public body with all that it did, as Popolo."""
    body = find_body(request, public_id)
    if not body.is_public:
        raise Http404
    told = exports.write_popolo(body, request.build_absolute_uri)
    return answer_file("json", f"{body.slug}-popolo", json.dumps(told, ensure_ascii=False) + "\n")
