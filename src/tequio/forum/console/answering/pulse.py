"""What followers are told: made once in a process for all of them, by one thread, while the others go on."""

from __future__ import annotations

import hashlib
import json
import time
from threading import Lock
from typing import NamedTuple

from django.core.cache import caches
from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.translation import get_language

from tequio.forum.console import queries
from tequio.forum.console.vocab import ASK_EVERY, MOST_NEWS, TELL_EVERY
from tequio.web.conditions import tag_answer

_renewing = Lock()


class Pulse(NamedTuple):
    """How a session stood, as it is sent; the instants are this process's."""

    steps: int
    body: bytes
    tag: str
    told_at: float
    asked_at: float


def answer_follower(request: HttpRequest, place: str, public_id: str) -> HttpResponse | None:
    """Say how a public session stands, or that it is as the follower knows; None if there is none."""
    name = f"pulse|{place}|{public_id}|{get_language()}"
    pulse: Pulse | None = caches["pages"].get(name)
    if not _is_fresh(pulse) and _renewing.acquire(blocking=pulse is None):
        try:
            pulse = caches["pages"].get(name)
            if not _is_fresh(pulse):
                pulse = _renew_pulse(pulse, place, public_id)
                caches["pages"].set(name, pulse, TELL_EVERY)
        finally:
            _renewing.release()
    if pulse is None:
        return None
    headers = {"Cache-Control": "no-cache", "Vary": "Accept-Language", "X-Robots-Tag": "noindex"}
    return tag_answer(request, HttpResponse(pulse.body, content_type="application/json", headers=headers), pulse.tag)


def _is_fresh(pulse: Pulse | None) -> bool:
    return pulse is not None and time.monotonic() - pulse.asked_at < ASK_EVERY


def _renew_pulse(known: Pulse | None, place: str, public_id: str) -> Pulse | None:
    began, sessions = time.monotonic(), queries.followed_at(place, public_id)
    if known and began - known.told_at < TELL_EVERY and sessions.filter(steps=known.steps).exists():
        return known._replace(asked_at=began)
    session = sessions.first()
    if session is None:
        return None
    with timezone.override(session.jurisdiction.time_zone):
        board = queries.read_board(session)
        html = render_to_string("forum/console/_moving.html", {"session": session, "board": board, "hide": board.hide})
    news = [(one.number, one.words) for one in board.notes[-MOST_NEWS:]]
    steps = board.notes[-1].number if board.notes else 0
    body = json.dumps({"state": session.state, "steps": steps, "news": news, "html": html}, ensure_ascii=False).encode()
    return Pulse(session.steps, body, f'W/"{hashlib.sha256(body).hexdigest()[:24]}"', began, time.monotonic())
