"""The datasets that a wish finds, their order, and their facets. Words are those of the catalogue's own search."""

from __future__ import annotations

import operator
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.problems import NotSearched
from tequio.catalogue.ckan.queries.roster import FORMAT, VALUES, name_body, provide_roster
from tequio.catalogue.ckan.queries.things import find_institutions
from tequio.catalogue.ckan.wish import TEXT, Between, Either, Every, Not, SearchReader, Term, Wish, read_instant
from tequio.catalogue.finding.queries.index import Index
from tequio.catalogue.finding.queries.searching import provide_index
from tequio.catalogue.finding.vocab import NEWEST
from tequio.kit import words
from tequio.people.models import Jurisdiction

TITLE, SCORE = "title", "score"
FACETS = (*VALUES, FORMAT)
DATES = ("metadata_created", "metadata_modified")
FIELDS = (TEXT, TITLE, *FACETS, *DATES)
# What each order compares of a dataset.
ORDERS = {
    SCORE: "",
    "id": "id",
    "name": "name",
    "title": "title",
    "title_string": "title",
    "organization": "body.name",
    **{one: one for one in DATES},
}
_LONGEST = 200  # characters that the catalogue's search reads


class Finder:
    """Searches the datasets of a place, or of the whole site. Sets hold their keys. Raises NotSearched."""

    def __init__(self, place: Jurisdiction | None, at: datetime) -> None:
        self.place, self.at, self.roster = place, at, provide_roster()
        self.keys = self.roster.choose_keys(place)
        self._bodies: dict[str, str] = {}

    @cached_property
    def _index(self) -> Index:
        return provide_index(self.at)

    def find_keys(self, wish: Wish) -> set[int]:
        """Return what a wish finds."""
        named = [names.read_name(names.INSTITUTION, one.text) for one in _walk(wish) if one.field == "organization"]
        if named:
            self._bodies = {key: name_body(one).name for key, one in find_institutions(named, self.place).items()}
        return self._match(wish, TEXT)

    def sort_keys(self, found: set[int], orders: Sequence[tuple[str, bool]], query: Wish) -> list[int]:
        """Sort by some fields, each descending or not; then by id. The better score has the words in its title."""
        keys, listed = list(found), self.roster.datasets
        for field, is_descending in reversed([*orders, *[("id", False)] * ("id" not in dict(orders))]):
            if field != SCORE:
                read = operator.attrgetter(ORDERS[field])
                keys.sort(key={key: read(listed[key]) for key in keys}.__getitem__, reverse=is_descending)
            elif any(one.field == TEXT for one in _walk(query)):
                keys.sort(key=self._match(query, TITLE).__contains__, reverse=is_descending)
        return keys

    def count_values(self, found: set[int], field: str) -> dict[str, int]:
        """Count some datasets by each value that a field has here."""
        holders = self.roster.find_holders(field).items()
        return {value: len(found.intersection(keys)) for value, keys in holders if not self.keys.isdisjoint(keys)}

    def _match(self, wish: Wish, unnamed: str) -> set[int]:
        """`unnamed` is where the words are looked for that name no field."""
        if isinstance(wish, Not):
            return self.keys - self._match(wish.part, TEXT)
        if isinstance(wish, Either):
            return set().union(*(self._match(one, unnamed) for one in wish.parts))
        if isinstance(wish, Every):
            found = self.keys
            for one in _join_words(wish.parts):
                found = found & self._match(one, unnamed)
            return found
        if wish.field in (TEXT, TITLE):
            return self._match_words(wish, unnamed if wish.field == TEXT else TITLE)
        if wish.field in DATES:
            return self._match_dates(wish)
        return self._match_values(wish)

    def _match_words(self, wish: Term | Between, field: str) -> set[int]:
        if wish in (Between(wish.field, None, None), Term(wish.field, "", is_beginning=True)):
            return self.keys
        if isinstance(wish, Between):
            raise NotSearched(_("“%(name)s” holds words, and has no ranges.") % {"name": wish.field})
        if not (asked := _ask_words(wish)):
            return set()
        found = (self._index.titles if field == TITLE else self._index.texts).match(asked)
        return self.keys.intersection(self._index.list_keys(found, NEWEST, 0, found.bit_count()))

    def _match_dates(self, wish: Term | Between) -> set[int]:
        if isinstance(wish, Term):
            end = None if wish.is_beginning and not wish.text else wish.text
            wish = Between(wish.field, end, end)
        low, high = (None if one is None else read_instant(one, self.at) for one in (wish.low, wish.high))
        listed = self.roster.datasets
        return {key for key in self.keys if _lies_between(getattr(listed[key], wish.field), low, high, wish)}

    def _match_values(self, wish: Term | Between) -> set[int]:
        field = wish.field
        if isinstance(wish, Between):
            values = [one for one in self.roster.find_holders(field) if _lies_between(one, wish.low, wish.high, wish)]
        elif wish.is_beginning:
            values = [one for one in self.roster.find_holders(field) if one.startswith(wish.text)]
        elif field == "name":  # an earlier name too
            field, values = "id", [names.make_id(names.DATASET, names.read_name(names.DATASET, wish.text))]
        elif field == "organization":
            values = [self._bodies.get(names.read_name(names.INSTITUTION, wish.text), "")]
        else:  # other CKANs write GeoJSON, or csv
            values = [wish.text.upper() if field == FORMAT else wish.text]
        holders = self.roster.find_holders(field)
        return self.keys.intersection(key for value in values for key in holders.get(value, ()))


def read_search(query: str, filters: Iterable[str]) -> tuple[Wish, Wish]:
    """Return what `q` asks for, and what it does together with each `fq`. Raises NotSearched."""
    reader = SearchReader(FIELDS)
    wishes = [reader.read_query(query), *(reader.read_filter(one) for one in filters if one.strip())]
    return wishes[0], Every(tuple(Every((one,)) for one in wishes))  # so that the words of each stay apart


def _walk(wish: Wish) -> Iterator[Term]:
    if isinstance(wish, Term):
        yield wish
    for one in [wish.part] if isinstance(wish, Not) else getattr(wish, "parts", ()):
        yield from _walk(one)


def _join_words(parts: Sequence[Wish]) -> list[Wish]:
    """Make one text of the plain words of each field: only together is it known which of them say nothing."""
    texts: dict[str, list[str]] = {}
    others: list[Wish] = []
    for one in parts:
        if isinstance(one, Term) and one.field in (TEXT, TITLE) and not (one.is_quoted or one.is_beginning):
            texts.setdefault(one.field, []).append(one.text)
        else:
            others.append(one)
    return [*(Term(field, " ".join(said)) for field, said in texts.items()), *others]


def _ask_words(term: Term) -> words.Asked:
    text, typed = term.text.replace('"', " "), words.split_words(term.text)
    if len(text) > _LONGEST or sum(one not in words.EMPTY for one in typed) > words.MOST_ASKED:
        says = _("A search has at most %(words)s plain words, of %(letters)s characters in all.")
        raise NotSearched(says % {"words": words.MOST_ASKED, "letters": _LONGEST})
    if term.is_quoted:
        return words.Asked(phrases=(tuple(typed),) if typed else ())
    if term.is_beginning:
        return words.Asked(tuple(words.roots(typed)), (*[""] * len(typed[:-1]), *typed[-1:]))
    return words.parse_search(text)


def _lies_between(value: Any, low: Any, high: Any, ends: Between) -> bool:
    is_above = low is None or value > low or (ends.has_low and value == low)
    return bool(is_above and (high is None or value < high or (ends.has_high and value == high)))
