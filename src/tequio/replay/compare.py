"""Each list of the interface beside what the record says of it: what differs, what is missing, what nobody stated."""

from __future__ import annotations

import json
import random
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from hashlib import sha256
from typing import Any

from tequio.kit import text as letters
from tequio.kit.canonical import canonical
from tequio.kit.shown import NOWHERE, Shown, Text
from tequio.kit.tongue import Phrase
from tequio.kit.tongue import gettext_noop as _
from tequio.replay.amendments import compare_shape
from tequio.replay.fold import DISCLOSED, Book, Fold, Thing, Way, Word, key_of, number_key
from tequio.replay.papers import shows_words
from tequio.replay.promises import UNREPORTED
from tequio.replay.site import API, Site
from tequio.replay.values import canonical_text, cited_hash, dig, find_difference, list_days, value_text
from tequio.replay.words import name_row
from tequio.tlog.entry import Disclosure, digest_of
from tequio.tlog.note import Malformed
from tequio.tlog.remote import Unreachable

_CHANCE = random.SystemRandom()
_UNKNOWN = Phrase(_("the site does not publish it in machine-readable form"))
_Object = Mapping[str, Any]


@dataclass(frozen=True)
class Difference:
    """Where a site and its record part; what each code means, findings.py says.

    `is_ahead`: the site points at an entry that is not in the log yet, so what it shows may be newer.
    """

    code: str
    place: str
    thing: str
    field: str = ""
    recorded: str = ""
    shown: str = ""
    index: int = -1
    url: str = ""
    is_ahead: bool = False


@dataclass(frozen=True)
class Download:
    """A file that stands behind a field of a row, or a paper that is made of its text.

    `sha256` is what the record cites of a file; `words`, by field, what must stand in a paper; `rows_of` as in
    kit.shown.File.
    """

    url: str
    thing: Thing
    name: str = ""
    sha256: str = ""
    words: Mapping[str, str] = field(default_factory=dict)
    index: int = -1
    rows_of: str = ""


@dataclass(frozen=True)
class Place:
    """A list of the interface: the fields that name its rows, and how facts tell it.

    `is_part`: its rows stand in the texts behind the rows of another list, which their field `of` names. `others`,
    `within`: as in kit.shown.
    """

    name: str
    key: tuple[str, ...] = ("urn",)
    is_each: bool = False
    has_others: bool = False
    has_page: bool = False
    text: Text | None = None
    is_part: bool = False
    of: str = ""
    others: Mapping[str, Any] = field(default_factory=dict)
    within: Mapping[str, str] = field(default_factory=dict)


@dataclass
class Compared:
    """What came of a comparison. `pages` has the list, urn and address of what has one; `silent`, why a list failed.

    `others` counts by list what no fact tells, as the site itself says. `names` has the list and the name of each urn.
    """

    differences: list[Difference] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)
    pages: list[tuple[str, str, str]] = field(default_factory=list)
    silent: dict[str, str] = field(default_factory=dict)
    ahead: set[str] = field(default_factory=set)  # what points at entries that the log does not hold yet
    texts: int = 0
    files: list[Download] = field(default_factory=list)
    papers: list[Download] = field(default_factory=list)
    others: Counter[str] = field(default_factory=Counter)
    names: dict[str, tuple[str, str]] = field(default_factory=dict)
    # What rows say and no fact states, each as the difference that it would be: figures.py judges them.
    derived: list[Difference] = field(default_factory=list)


def places_in(book: Book) -> list[Place]:
    """Return the lists in which facts are shown; those with texts first, which say what stands in others."""
    found: dict[str, Place] = {}
    for one in (one for many in book.values() for one in many if one.where != NOWHERE):
        found[one.where] = _join_place(found.get(one.where, Place(one.where, tuple(one.key))), one)
    parts = [part for place in found.values() if place.text for part in place.text.parts]
    for part in parts:
        known = found.pop(part.where, Place(part.where))
        found[part.where] = replace(known, has_page=part.has_page or known.has_page, is_part=True, of=part.of)
    return sorted(found.values(), key=lambda place: (place.text is None, place.is_part))


def _join_place(known: Place, one: Shown) -> Place:
    """Add to a list what one more kind of fact tells of it."""
    return replace(
        known,
        is_each=one.is_each,
        has_others=one.has_others or known.has_others,
        has_page=one.has_page or known.has_page,
        text=one.text or known.text,
        others={**known.others, **one.others},
        within={**known.within, **one.within},
    )


class Comparison:
    """One look at some lists of a site.

    At most so many `texts` are read again whose words are known already, and surely those of the things in `doubtful`.
    """

    def __init__(self, site: Site, fold: Fold, *, texts: int, doubtful: Collection[str] = ()) -> None:
        self.site, self.fold, self.most, self.doubtful = site, fold, texts, doubtful
        self.told = Compared()
        self._unread: set[str] = set()  # things whose text could not be read: what stands in it is not known
        self._urls: dict[str, str] = {}  # the pages of what was seen, by its urn

    def run(self, places: Iterable[Place]) -> Compared:
        """Compare lists, and return what was found."""
        self.fold.unsee()
        for place in places:
            try:
                self._walk(place)
            except FileNotFoundError as error:
                self.told.silent[place.name] = Phrase(_("%(url)s is not there"), url=str(error))
            except (Unreachable, RecursionError) as error:
                self.told.silent[place.name] = str(error)
        return self.told

    def _walk(self, place: Place) -> None:
        named: Counter[str] = Counter()
        texts: list[tuple[Thing, _Object]] = []
        later: list[tuple[_Object, Thing]] = []  # rows of which a text that was never read says more
        for item in self.site.list_items(place.name):
            key = key_of([item.get(name) for name in place.key])
            if place.is_each:
                named[key] += 1
                key = number_key(key, named[key] - 1)
            self.fold.see(place.name, key)
            self.told.counts[place.name] += 1
            url = self._urls[key] = str(item.get("url") or "")
            if place.key == ("urn",):
                self.told.names[key] = (place.name, name_row(item))
            thing = self.fold.thing(place.name, key)
            if thing and thing.is_listed and place.has_page:
                self.told.pages.append((place.name, key, url))
            if thing and thing.is_listed and thing.cited and place.text:
                texts.append((thing, item))
                if thing.learned != thing.cited:
                    later.append((item, thing))
                    continue
            self._compare_row(place, key, item, thing)
        for one in self.fold.missing(place.name):
            url = self._urls.get(one.under) or self._urls.get(one.subject) or f"{self.site.url}{API}/{place.name}"
            self._add_difference("missing", one, index=one.index, url=url)
        if place.text:
            self._read_all(place.text, texts)
        for item, told in later:
            self._compare_row(place, told.key, item, told)

    def _read_all(self, text: Text, found: list[tuple[Thing, _Object]]) -> None:
        """Read every text whose words are not known yet or were doubted, and some of the others."""
        asked = [one for one in found if one[0].learned != one[0].cited or one[0].key in self.doubtful]
        known = [one for one in found if one not in asked]
        for thing, item in asked + _CHANCE.sample(known, min(len(known), self.most)):
            self._read_text(text, thing, item)

    def _compare_row(self, place: Place, key: str, item: _Object, thing: Thing | None) -> None:
        """Hold one row against what the record says of it."""
        where: dict[str, Any] = {"url": str(item.get("url") or ""), "is_ahead": self._is_ahead(item, thing)}
        if where["is_ahead"]:
            self.told.ahead.add(key)
        if thing is None:
            if place.others and place.others.items() <= item.items():
                self.told.others[place.name] += 1
            elif not (place.has_others or self.fold.is_sequel or self._may_be_part(place, item)):
                self.told.differences.append(Difference("unsaid", place.name, key, **where))
        elif thing.is_listed is False or not self.fold.is_public(thing.under):
            self._add_difference("gone", thing, index=thing.index, **where)
        else:
            self._compare_words(place, item, thing, where)
            self._compare_entry(thing, item, where["url"])
            if UNREPORTED in item:
                shown = json.dumps(item[UNREPORTED])
                self.told.derived.append(Difference("figure", place.name, key, UNREPORTED, shown=shown, **where))

    def _may_be_part(self, place: Place, item: _Object) -> bool:
        """Tell whether a row may stand in a text that could not be read."""
        return place.is_part and (item.get(place.of) in self._unread if place.of else bool(self._unread))

    def _compare_words(self, place: Place, item: _Object, thing: Thing, where: dict[str, Any]) -> None:
        """Hold each field of a row against what the record says of it."""
        words = self.fold.words(place.name, thing.key)
        plain = {word.field for word in words}
        for word in words:
            if word.field.partition(".")[0] not in item:
                self.told.silent[f"{place.name} {word.field}"] = _UNKNOWN
            elif word.way == Way.FILE:
                if item.get("is_shown") is False:  # somebody's data is in it
                    continue
                url = str(dig(item, word.field))
                self.told.files.append(Download(url, thing, word.field, str(word.value), index=word.index))
            elif word.field.removeprefix(f"{DISCLOSED}.") not in plain or word.way != Way.WITHHELD:
                self._compare_word(thing, item, word, where)
        for name, whole in place.within.items():
            parts, said = dig(item, name), letters.fold(str(dig(item, whole)))
            for part in parts if isinstance(parts, list) else ():
                if letters.fold(str(part)) not in said:
                    told = {"recorded": value_text(dig(item, whole)), "shown": value_text(part), "index": thing.index}
                    self._add_difference("says", thing, field=name, **told, **where)

    def _compare_word(self, thing: Thing, item: _Object, word: Word, where: dict[str, Any]) -> None:
        name = word.field
        code, recorded, value = "says", format_word(word), dig(item, name)
        if word.way == Way.WITHHELD:
            name = name.removeprefix(f"{DISCLOSED}.")
            code, recorded, value = "undisclosed", "", dig(item, name)
            if is_disclosed(word, name, value, item[DISCLOSED]):
                return
        elif holds(word, value):
            if word.is_hash and word.value:
                self.fold.keep_cited(word.value, value)
            return
        elif not word.is_hash or self.fold.recall_cited(word.value):
            known = self.fold.recall_cited(word.value) if word.is_hash else word.value
            name, was, value = find_difference(name, known, value)
            recorded = value_text(was)
        said = {"recorded": recorded, "shown": value_text(value), "index": word.index}
        self._add_difference(code, thing, field=name, **said, **where)

    def _compare_entry(self, thing: Thing, item: _Object, url: str) -> None:
        """Hold the entry that a row points at against the log."""
        newest, (index, name) = self.fold.newest_entry(thing.subject), _entry_of(item)
        if "entry" not in item or newest is None or self._is_ahead(item, thing) or (index, name) == newest:
            return
        known = self.fold.entry(index) if index is not None else None
        is_lost = index is not None and (known is None or known[0] != name)
        said = {"recorded": f"#{newest[0]}", "shown": "—" if index is None else f"#{index}", "index": newest[0]}
        self._add_difference("entry-lost" if is_lost else "entry-hidden", thing, field=name, **said, url=url)

    def _is_ahead(self, item: _Object, thing: Thing | None) -> bool:
        """Tell whether a row points at an entry that the log did not hold yet when it was heard."""
        if self.fold.is_sequel and not (thing and self.fold.newest_entry(thing.subject)):
            return False  # of an earlier log, with numbers of its own
        index, name = _entry_of(item)
        return bool(name) and (index is None or index >= self.fold.size)

    def _read_text(self, text: Text, thing: Thing, item: _Object) -> None:
        """Hold the published text behind a thing against its hash, learn it, and hold the thing's pages against it."""
        url = self._address(text.at, item)
        try:
            data = self.site.get(url)
        except FileNotFoundError:
            data = b""
        except Unreachable as error:
            self.told.silent[url] = str(error)
            self._unread |= {thing.key} if thing.learned != thing.cited else set()
            return
        body = _read_body(data, thing.cited)
        if body is None:
            found = sha256(data).hexdigest() if data else ""
            self._add_difference(
                "text", thing, recorded=thing.cited, shown=value_text(found), index=thing.since, url=url
            )
            self._unread |= {thing.key} if thing.learned != thing.cited else set()
            return
        self.told.texts += 1
        if thing.learned != thing.cited:
            self.fold.learn(thing, text, body)
        self._compare_shape(thing, body, url)
        if text.now:
            self._compare_now(text, thing, item, body)
        for paper in text.papers:
            address = self._address(paper.at, item)
            self.told.papers.append(Download(address, thing, words=paper.holds(body), index=thing.since))
        for file in text.files if item.get("is_shown", True) else ():
            if cited := file.sha256(body):
                at, table = self._address(file.at, item), self._address(file.rows_of, item)
                self.told.files.append(Download(at, thing, sha256=cited, index=thing.since, rows_of=table))

    def _compare_shape(self, thing: Thing, body: _Object, url: str) -> None:
        try:
            for name, was, now in compare_shape(self.site, self.fold, thing, body):
                self._add_difference("shape", thing, field=name, recorded=was, shown=now, index=thing.since, url=url)
        except Unreachable as error:
            self.told.silent[url] = str(error)

    def _compare_now(self, text: Text, thing: Thing, item: _Object, body: _Object) -> None:
        """Hold what the pages of a thing show now against its text, field by field."""
        address = f"{self.site.url}{API}/{thing.place}/{item.get('id')}"
        try:
            now = self.site.thing(address).get(text.now)
        except (FileNotFoundError, Unreachable) as error:
            self.told.silent[address] = str(error)
            return
        if not isinstance(now, dict):
            self.told.silent[f"{address} {text.now}"] = _UNKNOWN
            return
        recorded, shown = text.held(body), text.held(now)
        for name in {**recorded, **shown}:
            if canonical_text(recorded.get(name)) != canonical_text(shown.get(name)):
                path, was, found = find_difference(name, recorded.get(name), shown.get(name))
                said = {"recorded": value_text(was), "shown": value_text(found), "index": thing.since}
                url = self._find_page(str(item.get("url") or ""), found) or address
                self._add_difference("says", thing, field=path, url=url, is_ahead=self._is_ahead(item, thing), **said)

    def _find_page(self, url: str, value: Any) -> str:
        """Return the address of a page if people see a value there, or may miss it there."""
        try:
            return url if shows_words(self.site.get(url), value) else ""
        except FileNotFoundError, Unreachable:
            return ""

    def _address(self, pattern: str, item: _Object) -> str:
        """Return an address that is made from the fields of a row (kit.shown.Text, Paper)."""
        given = {name: value.rstrip("/") for name, value in item.items() if isinstance(value, str)}
        given |= {f"{name}_url": self._urls[one].rstrip("/") for name, one in given.items() if one in self._urls}
        try:
            return pattern.format_map(given)
        except LookupError:
            return ""

    def _add_difference(self, code: str, thing: Thing, **said: Any) -> None:
        self.told.differences.append(Difference(code, thing.place, thing.key, **said))


def holds(word: Word, value: Any) -> bool:
    """Tell whether a value is what the record says."""
    if word.way == Way.DAY:
        return value in list_days(word.value)
    return canonical_text(cited_hash(value) if word.is_hash else value) == canonical_text(word.value)


def is_disclosed(word: Word, name: str, value: Any, disclosures: Any) -> bool:
    """Tell whether a value is what an entry holds a salted digest of, as a row of the interface discloses it."""
    is_always, digests = word.value
    if not value:
        return not is_always
    for one in disclosures if isinstance(disclosures, list) else ():
        try:
            told = Disclosure.parse(str(one))
        except Malformed:
            continue
        if (told.name, told.value) == (name, value) and digest_of(str(one)) in digests:
            return True
    return False


def format_word(word: Word) -> str:
    """Write what the record says, for a report."""
    return f"SHA-256 {word.value}" if word.is_hash and word.value else value_text(word.value)


def _entry_of(item: _Object) -> tuple[int | None, str]:
    """Return the number and the name of the entry that a row points at."""
    entry = item.get("entry")
    if not isinstance(entry, Mapping):
        return None, ""
    index = entry.get("index")
    return (index if isinstance(index, int) and not isinstance(index, bool) else None), str(entry.get("id") or "")


def _read_body(data: bytes, hash: str) -> _Object | None:
    """Read a text if its bytes, or what they say as canonical JSON, have a hash."""
    try:
        found = json.loads(data)
        is_cited = hash in (sha256(data).hexdigest(), sha256(canonical(found)).hexdigest())
    except ValueError, RecursionError:
        return None
    return found if is_cited and isinstance(found, dict) else None
