"""What a letter says: to the record, to the search, and on paper."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.utils.translation import gettext, gettext_lazy

from tequio.formalities.correspondence.models import Letter, Routing, Stamp
from tequio.formalities.correspondence.vocab import WORDS
from tequio.formalities.correspondence.words import cut_private
from tequio.kit.canonical import encode_document
from tequio.kit.days import spell_day
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.record.queries import Resolved


def read_words(letter: Letter, *, is_whole: bool = False) -> dict[str, str]:
    """Return what a letter says, whole or in its public version. Its number is never cut."""
    said = {name: getattr(letter, name) for name in (*WORDS, "reason")}
    return said if is_whole else {name: cut_private(text) for name, text in said.items()} | {"number": letter.number}


def list_notes[N: (Stamp, Routing)](notes: Iterable[N]) -> list[tuple[N, bool]]:
    """Return the stamps or the routings of a letter, each with whether it was corrected or struck out."""
    found = list(notes)
    wrong = {one.corrects_id for one in found}
    return [(one, one.pk in wrong or bool(one.struck_on)) for one in found]


def list_standing[N: (Stamp, Routing)](notes: Iterable[N]) -> list[N]:
    """Return those that were neither corrected nor struck out."""
    return [one for one, is_wrong in list_notes(notes) if not is_wrong]


def describe_notes(letter: Letter) -> list[tuple[list[str], Stamp | Routing, bool]]:
    """Return the lines of each stamp and then of each routing, with the row and whether it no longer stands."""
    found: list[tuple[list[str], Stamp | Routing, bool]] = []
    for stamp, is_wrong in list_notes(letter.stamps.all()):
        annexes = gettext("With these annexes: %(annexes)s") % {"annexes": stamp.annexes} if stamp.annexes else ""
        found.append(([gettext("Received at"), stamp.office, str(stamp), annexes], stamp, is_wrong))
    for routing, is_wrong in list_notes(letter.routings.all()):
        found.append(([gettext("Referred to"), routing.post, str(routing)], routing, is_wrong))
    for lines, note, is_wrong in found:
        lines.append(gettext("It corrects an earlier one: %(reason)s") % {"reason": note.reason} if note.reason else "")
        if note.struck_on:
            told = {"day": spell_day(note.struck_on), "reason": note.struck_why}
            lines.append(gettext("No longer valid: it was struck out on %(day)s. Reason: %(reason)s") % told)
        elif is_wrong:
            lines.append(gettext("No longer valid: a later one corrects it."))
        lines[:] = filter(None, lines)
    return found


def _tell_notes[N: (Stamp, Routing)](notes: Iterable[N], *names: str) -> list[dict[str, str]]:
    return [
        {name: cut_private(getattr(one, name)) for name in (*names, "reason")}
        | {"on": one.on.isoformat(), "time": one.hour, "state": "corrected" if is_wrong else "standing"}
        | ({"struck_on": one.struck_on.isoformat(), "struck_why": cut_private(one.struck_why)} if one.struck_on else {})
        for one, is_wrong in list_notes(notes)
    ]


def tell_letter(letter: Letter) -> dict[str, Any]:
    """Return the public version of a letter as JSON values."""
    files = [("scan", letter.scan)] if letter.scan else []
    files += [("annex", one.file) for one in letter.annexes.all()]
    return read_words(letter) | {
        "type": "letter",
        "id": letter.urn,
        "jurisdiction": letter.jurisdiction.urn,
        "direction": str(letter.direction),
        "state": str(letter.state),
        "dated_on": json_value(letter.dated_on),
        "answers": letter.answers.urn if letter.answers else None,
        "stamps": _tell_notes(letter.stamps.all(), "office", "annexes"),
        "routings": _tell_notes(letter.routings.all(), "post"),
        "annexes": [{"kind": kind, "title": cut_private(one.title), "sha256": one.original_id} for kind, one in files],
    }


def write_text(letter: Letter) -> tuple[str, str]:
    """Return the public version as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    return encode_document(tell_letter(letter))


def write_dateline(letter: Letter, place: str) -> str:
    """Say where and when a letter was written, as its head does."""
    if letter.dated_on is None:
        return place
    day = spell_day(letter.dated_on)
    return gettext("%(place)s, on %(day)s") % {"place": place, "day": day} if place else day


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what letters some urns name: the public ones."""
    return {
        one.urn: Resolved(title_letter(one), one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _letters_by_urn(urns)
    }


def findable_letters() -> Source:
    """Return how letters are found by the site search."""
    kinds = {"letter": (gettext_lazy("Official letters"), 9)}
    return Source(kinds=kinds, read=_read_documents, under=_urns_under, every=_all_urns)


def title_letter(letter: Letter) -> str:
    """Name a letter by its number and its subject, as everybody may read it."""
    return ": ".join(filter(None, (letter.number, cut_private(letter.subject))))


def _letters_by_urn(urns: Iterable[str]) -> Iterable[Letter]:
    prefix = record.urn("letter", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return Letter.objects.filter(public_id__in=ids, is_public=True).select_related("jurisdiction") if ids else ()


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _letters_by_urn(urns):
        text, place = cut_private(f"{one.sender}\n{one.text}"), one.jurisdiction
        yield Document(
            one.urn, "letter", one.urn, title_letter(one), text, one.get_absolute_url(), place.pk, place.name
        )


def _urns_under(subject: str) -> Iterator[str]:
    return iter([subject] if parse(subject).kind == "letter" else [])


def _all_urns() -> Iterator[str]:
    return (one.urn for one in Letter.objects.filter(is_public=True).order_by("pk").iterator())
