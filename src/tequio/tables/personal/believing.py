"""Which of the names, addresses and telephones of a table are a person's, by the company that they keep.

One “Pedro Escobedo” among a hundred towns is a town. Keys of persons are not weighed here: they count anywhere.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from tequio.tables.mexico import names
from tequio.tables.personal import kinds
from tequio.tables.personal.setting import PLACES, Noun, Setting, is_own, read_noun
from tequio.tables.personal.sifting import TRIAL, Candidate, Candidates, Sought
from tequio.tables.personal.tally import Tally, judge_candidates

CONTACTS = (kinds.EMAIL, kinds.TELEPHONE, kinds.ADDRESS)
# How much of a column's different cells are full names, at least, for these to be people.
_LEAST = {Noun.AREA: 0.5, Noun.PREMISES: 0.5, Noun.THING: 0.5, Noun.NAME: 0.15, Noun.UNKNOWN: 0.15}
_CLASSES, _REPEATS = 5, 20  # so many names, each in so many rows, and few of them a person's: they are classes
_THINGS = 0.2  # of a column of names: so many that cannot be a person's show that it names things


def believe(
    found: Sequence[tuple[Sought, Candidates]], plains: Mapping[str, str], setting: Setting
) -> list[tuple[str, Tally]]:
    """Judge the candidates of a table's columns: first who is in it, then whose the contact data are."""
    tallies: list[tuple[str, Tally]] = []
    has_somebody, has_places = setting.persons, setting.places or setting.parties
    for column, some in found:
        if some.kind in CONTACTS:
            continue
        place, noun, kept = column.places[some.kind.code], read_noun(plains[column.name]), some
        if some.kind is kinds.NAME and not place.name_part:
            kept, names_things = _choose_names(some, noun, setting, is_named=place.named)
            has_places |= names_things
        tally = judge_candidates(kept, place)
        tallies.append((column.name, tally))
        is_listed = some.kind is not kinds.NAME or any(one.is_bare for one in kept.taken)
        has_somebody |= tally.is_believed and is_listed and not (noun is Noun.HOLDER and setting.places)
    is_public = has_places and not has_somebody and not setting.callers
    for column, some in sorted(found, key=lambda one: one[1].kind is kinds.ADDRESS):
        if some.kind in CONTACTS:
            place, plain = column.places[some.kind.code], plains[column.name]
            if some.kind is kinds.ADDRESS:
                is_home = has_somebody or setting.cases or "domicilio" in plain or read_noun(plain) not in PLACES
                is_official = (is_public and (place.named or not setting.cases)) or not is_home
            else:
                is_official = is_public and place.named
            tally = judge_candidates(
                some, replace(place, official=True) if is_official and not is_own(plain) else place
            )
            tallies.append((column.name, tally))
            has_somebody |= tally.is_believed and place.named and not is_public
    return tallies


def _choose_names(found: Candidates, noun: Noun, setting: Setting, *, is_named: bool) -> tuple[Candidates, bool]:
    """Return the names of a column that may be people's, and whether it is the names of things that a table lists."""
    told = [one for one in found.taken if not one.is_bare]
    bare = found.taken[len(told) :]
    if not bare or noun is Noun.PRIVATE:
        return found, False
    odds = [names.likelihood(one.texts[0]) for one in bare[:: len(bare) // TRIAL + 1]]
    full, some, none = (_share(odds, names.ENOUGH), _share(odds, names.SOME), 1 - _share(odds, 0.01))
    is_repeated = _REPEATS * len(bare) <= sum(one.cells for one in bare)
    if noun is Noun.NAME and is_repeated and len(bare) >= _CLASSES and not full and some < 0.5:
        return Candidates(found.kind, told, 0), False
    if noun is Noun.NAME and setting.persons and none < 0.5:
        return found, False
    is_mixed = noun is Noun.NAME and none >= _THINGS and odds.count(0) > 1 and full < 0.6 and not setting.parties
    if is_mixed and (setting.places or setting.maps or full < _LEAST[noun]):
        return Candidates(found.kind, told, 0), True
    if is_named and noun not in (*PLACES, Noun.THING) and some >= (0.3 if full else 0.5):
        return found, False
    if full < (0 if noun is Noun.NAME and setting.parties else _LEAST.get(noun, 0)):
        return Candidates(found.kind, told, 0), False
    return Candidates(found.kind, told + list(filter(_is_full, bare)), found.left if full else 0), False


def _share(odds: Sequence[float], least: float) -> float:
    return sum(one >= least for one in odds) / len(odds)


def _is_full(one: Candidate) -> bool:
    return names.is_name(one.texts[0])
