"""In which seat somebody sat, by what an act calls her."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from tequio.forum.models import Body, Seat
from tequio.forum.queries.procedure import count_needed
from tequio.forum.vocab import SEATED, Capacity
from tequio.people.queries import InstitutionNames
from tequio.planreader.acts.draft import Person
from tequio.planreader.acts.paragraphs import list_words

_BY_NAME, _BY_TITLE, _BY_INSTITUTION = 300, 200, 100  # more than any count of words


def is_same_name(one: str, other: str) -> bool:
    """Tell whether two names may be one person's: an act may leave out a surname."""
    fewer, more = sorted((set(list_words(one)), set(list_words(other))), key=len)
    return len(fewer) > 1 and fewer <= more


class Seating:
    """The seats of a body with all their holders, read once. A place is "<seat>:<capacity>"."""

    def __init__(self, body: Body) -> None:
        self.body = body
        self.seats = list(body.seats.select_related("institution").prefetch_related("holders"))
        self.institutions = InstitutionNames(body.jurisdiction)

    @property
    def places(self) -> list[tuple[str, str]]:
        """Each place with its words."""
        return [(f"{seat.public_id}:{one}", f"{seat.label} · {one.label}") for seat in self.seats for one in SEATED]

    def find_place(self, person: Person, day: date | None) -> str:
        """Return the place that fits somebody best; nothing where none does, or two seats fit alike."""
        meant = {one.pk for _words, one in self.institutions.split_name(person.title)}
        meant |= {one.pk for one in [self.institutions.find(person.title)] if one}
        fits = [(*self._weigh_seat(seat, person, meant), seat.public_id) for seat in self._seats_on(day)]
        fits.sort(reverse=True)
        if not fits or not fits[0][0] or (fits[1:] and fits[1][0] == fits[0][0]):
            return ""
        return f"{fits[0][2]}:{fits[0][1]}"

    def count_quorum(self, places: Iterable[str], day: date | None) -> dict[str, int]:
        """Return how many seats some places fill, and how many the body's rule needs on a day."""
        counting = {seat.public_id for seat in self._seats_on(day) if seat.counts}
        present = counting & {place.partition(":")[0] for place in places}
        return {
            "present": len(present),
            "seats": len(counting),
            "needed": count_needed(self.body.quorum, len(counting)),
        }

    def _seats_on(self, day: date | None) -> list[Seat]:
        return [one for one in self.seats if not day or (one.starts_on or day) <= day <= (one.ends_on or day)]

    def _weigh_seat(self, seat: Seat, person: Person, institutions: set[int]) -> tuple[int, str]:
        words, holders = list_words(person.title), seat.holders.all()
        if named := next((one for one in holders if is_same_name(one.name, person.name)), None):
            return _BY_NAME, named.capacity
        if titled := next((one for one in holders if list_words(one.title) == words), None):
            return _BY_TITLE, titled.capacity
        capacity = Capacity.SUBSTITUTE if {"suplente", "suplencia"} & set(words) else Capacity.TITULAR
        if seat.institution_id in institutions or (seat.facilitates and person.title.lower().startswith("facilita")):
            return _BY_INSTITUTION, capacity
        names = [seat.label, *(seat.institution.names if seat.institution else ())]
        return max(_count_within(list_words(name), words) for name in names), capacity


def _count_within(part: Sequence[str], whole: Sequence[str]) -> int:
    return len(part) if f" {' '.join(part)} " in f" {' '.join(whole)} " else 0
