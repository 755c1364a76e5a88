"""This site as the witness of one partner (c2sp.org/tlog-witness). Nothing here waits for another site."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.observatory.witnessing import actions, queries, tasks
from tequio.observatory.witnessing.document import Card
from tequio.observatory.witnessing.models import Partnership
from tequio.observatory.witnessing.vocab import MOST_BYTES, Stage
from tequio.record import queries as record
from tequio.tlog.note import Malformed
from tequio.tlog.submission import Submission
from tequio.tlog.witness_server import Reply, answer_refusal
from tequio.web import rate

MOST_PER_MINUTE = 180  # of one visitor about one partnership; a log publishes once a second at most
MOST_LOOKS = 10  # that others may ask for in an hour
_NOTHING = Reply(404, b"there is nothing here\n")


def _door(view: Callable[..., Reply | HttpResponse]) -> Callable[..., HttpResponse]:
    @csrf_exempt  # no session counts here: only signatures, and what a site shows at its own address
    @wraps(view)
    def answer(request: HttpRequest, code: str, **more: str) -> HttpResponse:
        row, headers = Partnership.objects.filter(code=code).first(), {"Cache-Control": "no-store"}
        reply: Reply | HttpResponse
        if row and rate.is_spent(request, f"partner {code}", most=MOST_PER_MINUTE, seconds=60):
            reply, headers["Retry-After"] = Reply(429, b"wait a minute\n"), "60"
        else:
            reply = view(request, row, **more) if row else _NOTHING
        if isinstance(reply, HttpResponse):
            return reply
        return HttpResponse(reply.body, status=reply.status, content_type=reply.media_type, headers=headers)

    return answer


@require_safe
@_door
def show_card(request: HttpRequest, row: Partnership) -> Reply | HttpResponse:
    """Say how far this side has come, and its keys. A person who opens an invitation is led to accept it at home."""
    if "text/html" in request.headers.get("Accept", ""):
        form = row.address + reverse("observatory:accept_partner", query={"enlace": row.link})
        return redirect(form if row.stage == Stage.INVITED else "observatory:partners")
    log, at = record.present_log(), now()
    if log is None:
        return _NOTHING
    stage = Stage.ENDED if queries.has_expired(row, at) else row.stage
    card = Card(row.address, stage, str(row.signer.verifier), log.number, queries.own_keys())
    return Reply(200, card.sign(row.signer, int(at.timestamp())))


@require_POST
@_door
def take_call(request: HttpRequest, row: Partnership) -> Reply:
    """Have the partner read soon. Anybody may ask: nothing of the call is believed."""
    _look_soon(request, row)
    return Reply(202, b"it will be read\n")


@require_POST
@_door
def add_checkpoint(request: HttpRequest, row: Partnership) -> Reply:
    """Answer a submission. A bad one accuses nobody, since anybody can send it: the log itself is read instead."""
    body = request.read(MOST_BYTES + 1)
    if len(body) > MOST_BYTES:
        return Reply(413, b"the body is too long\n")
    try:
        submission = Submission.parse(body)
    except Malformed as no:
        return answer_refusal(no)
    reply = actions.cosign_checkpoint(partnership=row, submission=submission, actor=SYSTEM, at=now())
    if reply.status in (403, 422) and not row.proof:
        _look_soon(request, row)
    return reply


@require_safe
@_door
def show_cosigned(request: HttpRequest, row: Partnership, log: str) -> Reply:
    """Serve the newest checkpoint that was cosigned."""
    return Reply(200, row.cosigned.encode()) if row.cosigned and log == row.watched.id else _NOTHING


@require_safe
@_door
def show_proof(request: HttpRequest, row: Partnership) -> Reply:
    """Serve the two checkpoints that do not agree."""
    return Reply(200, row.proof.encode()) if row.proof else _NOTHING


def _look_soon(request: HttpRequest, row: Partnership) -> None:
    if row.stage != Stage.ENDED and not rate.is_spent(request, "looks", most=MOST_LOOKS, who=row.code):
        tasks.visit_partner.enqueue(row.code)
