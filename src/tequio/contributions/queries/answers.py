"""The answers that the entries of the record cite."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from tequio.contributions.events import PointAnswered
from tequio.contributions.models import Answer, Contribution
from tequio.contributions.queries.speaking import find_thing
from tequio.kit.canonical import hash_text
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.record.queries.beside import Kept

_SECOND = timedelta(seconds=1)  # an entry rounds its instant


def find_cited_answer(entry: Any) -> Answer | None:
    """Return the answer that an entry cites, while it has its words."""
    stated = entry.stated if entry.type == PointAnswered.name else None
    if not stated:
        return None
    given = Answer.objects.filter(
        point__contribution__public_id=parse(stated.data["contribution"]).id,
        point__number=stated.data["point"],
        at__lt=entry.at + _SECOND,
    ).select_related("point__contribution__thread__jurisdiction")
    return next((one for one in given if hash_text(one.text) == stated.data["answer"]), None)


def list_cited_answers(entry: Any) -> list[Kept]:
    """Return the answer of an entry, while it can be erased."""
    if (answer := find_cited_answer(entry)) is None:
        return []
    return [Kept("answer", value=answer.text if find_thing(answer.point.contribution.thread.thing) else "")]


def list_answer_entries(contribution: Contribution) -> list[Any]:
    """Return the entries of the answers to a contribution that have their words, newest first."""
    given = [one for point in contribution.points.all() for one in point.answers.all() if one.text]
    if not given:
        return []
    hashes, instants = {hash_text(one.text) for one in given}, [one.at for one in given]
    entries = record.entries_of(contribution.thread.subject).filter(
        type=PointAnswered.name, at__range=(min(instants) - _SECOND, max(instants) + _SECOND)
    )
    return [
        one
        for one in entries
        if (said := one.stated) and said.data["contribution"] == contribution.urn and said.data["answer"] in hashes
    ]
