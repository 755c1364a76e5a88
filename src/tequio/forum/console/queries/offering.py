"""What the secretary's forms offer, and what her script is told."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.forum.approvals.queries import is_approvable
from tequio.forum.console.queries.board import Board
from tequio.forum.console.vocab import BY_WORDS, MOST_CITED
from tequio.forum.floor.models import Agreement, Step, Vote
from tequio.forum.sessions.models import Item
from tequio.kit.actor import SYSTEM
from tequio.plans.models import Commitment
from tequio.plans.queries import commitments_visible_to


def shorten_words(words: object) -> str:
    """Return as much of a text as fits into a choice."""
    return Truncator(str(words)).words(14, truncate="…")


def name_items(board: Board) -> dict[str, Item]:
    """Return the points by each name that a browser may know: a general matter also by its words."""
    items = [one.item for one in board.points]
    return {BY_WORDS + " ".join(one.text.split()): one for one in items} | {one.public_id: one for one in items}


def offer_citable(board: Board) -> list[Agreement]:
    """Return the latest agreements of the body, as they were taken."""
    found = Agreement.objects.standing().filter(session__body=board.session.body_id).select_related("session")
    return list(found.order_by("-pk")[:MOST_CITED])[::-1]


def offer_subjects(board: Board) -> list[Commitment]:
    """Return the public axes and commitments of the place."""
    return list(commitments_visible_to(SYSTEM).filter(plan__jurisdiction=board.session.body.jurisdiction_id))


def describe_for_script(board: Board) -> dict[str, Any]:
    """Return the rules, the roll, the agenda and the steps that stand, as console-drawing.js reads them."""
    rules, general = board.floor.rules, board.general
    seats = {one.id: seat.id for seat in board.seats for one in seat.people}
    holders = {one.holder.pk: one.id for one in board.people if one.holder}
    votes = {one.pk: one for one in board.floor.votes}
    return {
        "rules": asdict(rules),
        "isShut": board.session.sealed_at is not None or board.session.state == "cancelled",
        "people": [
            {
                "id": one.id,
                "label": one.label,
                "seat": seats.get(one.id),
                "capacity": one.holder and one.holder.capacity,
                "waits": bool(one.holder and one.holder.is_waiting),
            }
            for one in board.people
        ],
        "items": [
            {"id": one.public_id, "parent": one.parent and one.parent.public_id, "text": one.text, "kind": one.kind}
            | {"cite": one.cite, "nominee": (nominee := board.find_nominee(one)) and nominee.id}
            | {"isApprovable": is_approvable(one.matter)}
            for one, _is_past in board.points
        ],
        "general": general and general.public_id,
        "zone": board.session.jurisdiction.time_zone,
        "when": next((one.when.isoformat() for one in board.floor.steps[-1:]), None),
        "notBefore": board.not_before and board.not_before.isoformat(),
        "keys": [one.key for one in board.floor.log],
        "log": [
            _describe_step(one, holders, votes) | ({"adjourns": True} if one.number in board.floor.adjournments else {})
            for one in board.floor.steps
        ],
        "words": {one.key: shorten_words(one.words) for one in board.strikable},
        "decision": _("Decision, by the vote on:"),
    }


def _describe_step(step: Step, holders: dict[int, str], votes: dict[int, Vote]) -> dict[str, Any]:
    who = step.attendee
    vote = votes.get(step.vote_id or (step.agreement and step.agreement.vote_id) or 0)
    said: dict[str, Any] = {"key": step.key, "kind": step.kind, "item": step.item and step.item.public_id}
    said |= {"who": holders.get(step.holder_id or (who and who.holder_id) or 0) or (who and who.key)}
    said |= {"isRemote": step.is_remote, "sits": step.is_accredited}
    if vote:
        said |= {"vote": vote.key, "question": vote.question, "method": vote.method, "approves": vote.is_approved}
        said["purpose"] = vote.purpose
    return {name: value for name, value in said.items() if value}
