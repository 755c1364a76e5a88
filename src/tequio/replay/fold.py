"""What the record says now: of everything that the API lists, the newest word of its facts, however long the log grew.

    thing   a row that a list of the API holds, or held: which entry listed or withdrew it, and with what it goes
    word    what a field of it must say, as it is or by its hash, and which entry says so; without a value, nothing
    cited   what was seen once and has the hash that a fact cites: where it changes, the report says what it was
    entry   the name and the hash of every entry         newest  the last one about each subject

One SQLite file beside the monitor's memory, written in one transaction with the number of entries heard: an entry that
is told twice is heard once, and where a crash left the file behind the memory, whoever watches reads on to it.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import IntEnum
from pathlib import Path
from types import TracebackType
from typing import Any

from tequio.kit.shown import UNCHANGED, UNSAID, Addition, Body, DayOf, First, Part, Shown, Source, Text, read_source
from tequio.replay import statements
from tequio.replay.values import canonical_text
from tequio.tlog.memory import Busy
from tequio.tlog.merkle import leaf_hash

Book = Mapping[str, Sequence[Shown]]  # by the type of a fact, where it is shown

_ERASED = "record.entry-erased"
_OPENED = "record.log-opened"
_NOTES = "notes"  # the place of words that no list shows
_FILE = "replay.sqlite3"
_ADDRESS = "text/uri-list"  # what a fact cites is the address itself
DISCLOSED = "disclosures"
# A fact of a known type may lack or mistake what it should hold: it says nothing then, and that is reported.
_UNREADABLE = (LookupError, TypeError, ValueError, AttributeError)


@dataclass(frozen=True)
class Thing:
    """A row of a list. `cited` is the text that stands behind it, `learned` the one that was read last."""

    place: str
    key: str
    is_listed: bool | None
    index: int
    under: str
    subject: str
    cited: str
    since: int
    learned: str


class Way(IntEnum):
    """How a field is held against what a fact says."""

    AS_IS = 0
    HASHED = 1  # the fact holds the SHA-256
    FILE = 2  # the field is the address of a file, of which the fact holds the SHA-256
    WITHHELD = 3  # the fact holds salted digests: [whether there always is a value, digests]
    DAY = 4  # the fact holds an instant of that day


@dataclass(frozen=True)
class Word:
    """What a field must say, and which entry says so."""

    field: str
    is_hash: bool
    value: Any
    index: int
    way: Way = Way.AS_IS


class Fold:
    """What one log says, kept in a folder."""

    def __init__(self, folder: Path, book: Book, *, edition: str = "") -> None:
        self.folder, self.book, self.edition = folder, book, edition

    def __enter__(self) -> Fold:
        self.folder.mkdir(parents=True, exist_ok=True)
        self._base = sqlite3.connect(self.folder / _FILE, isolation_level=None, timeout=0)
        try:
            self._base.executescript(statements.TABLES)
            self._base.execute(statements.SEEN)
            self._base.execute("BEGIN IMMEDIATE")
        except sqlite3.OperationalError as error:
            self._base.close()
            raise Busy(f"another monitor is at work in {self.folder}") from error
        if self.recall("edition") != self.edition:
            self.begin_anew()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        with suppress(sqlite3.Error):
            self._base.execute("ROLLBACK")
        self._base.close()

    def commit(self) -> None:
        """Keep what was heard and learned up to here."""
        self._base.execute("COMMIT")
        self._base.execute("BEGIN IMMEDIATE")

    def begin_anew(self) -> None:
        """Forget everything: it was heard of another history, or understood by another edition of this program."""
        for statement in statements.FORGET:
            self._base.execute(statement)
        self.keep("edition", self.edition)

    @property
    def size(self) -> int:
        """How many entries were heard."""
        return int(self.recall("size") or 0)

    @property
    def is_sequel(self) -> bool:
        """Whether an earlier log, which is not heard, tells what came before."""
        return bool(self.recall("sequel"))

    @property
    def unreadable(self) -> list[int]:
        """The entries of a known type that do not hold what that type does."""
        return [int(one) for one in self.recall("unreadable").split()]

    @property
    def unknown(self) -> int:
        """How many entries are of a type that this program does not know."""
        return int(self.recall("unknown") or 0)

    @property
    def keys(self) -> list[str]:
        """The keys that sign the log, as its own entries say."""
        return self.recall("keys").split("\n") if self.recall("keys") else []

    def recall(self, name: str) -> str:
        """Return what was kept by a name, or nothing."""
        found = self._base.execute("SELECT value FROM kept WHERE name = ?", [name]).fetchone()
        return str(found[0]) if found else ""

    def keep(self, name: str, value: object) -> None:
        """Keep something by a name."""
        self._base.execute("INSERT OR REPLACE INTO kept VALUES (?, ?)", [name, str(value)])

    def hear(self, index: int, raw: bytes) -> None:
        """Take in a verified entry; raise LookupError if one before it was not heard."""
        if index < self.size:
            return
        if index > self.size:
            raise LookupError(f"entry {self.size} was not heard")
        body = json.loads(raw)
        name, subject = str(body["id"]), str(body["subject"])
        self._base.execute("INSERT INTO entry VALUES (?, ?, ?)", [index, name, leaf_hash(raw)])
        self._base.execute("INSERT OR REPLACE INTO newest VALUES (?, ?)", [subject, index])
        self.keep("size", index + 1)
        try:
            self._understand(body, index)
        except _UNREADABLE:
            self.keep("unreadable", f"{self.recall('unreadable')} {index}"[-500:])

    def learn(self, thing: Thing, text: Text, body: Mapping[str, Any]) -> None:
        """Take in the published text behind a thing, whose hash was verified."""
        index = thing.since
        for place, sources in ((thing.place, text.says), (_NOTES, text.notes)):
            for name, source in sources.items():
                self._keep_word(place, thing.key, name, source(body) if callable(source) else body.get(source), index)
        for part in text.parts:
            self._learn_part(thing, part, body)
        done = [thing.cited, thing.place, thing.key]
        self._base.execute("UPDATE thing SET learned = ? WHERE place = ? AND key = ?", done)

    def thing(self, place: str, key: str) -> Thing | None:
        """Return what is known of a row of a list."""
        found = self._base.execute(statements.ONE, [place, key]).fetchone()
        return _thing(found) if found else None

    def list_things(self, place: str) -> list[Thing]:
        """Return the rows that a list holds, if what they are a part of is public."""
        return [_thing(row) for row in self._base.execute(statements.LISTED, [place])]

    def words(self, place: str, key: str) -> list[Word]:
        """Return all that a row of a list must say."""
        rows = self._base.execute(statements.WORDS, [place, key])
        return [_word(row) for row in rows]

    def knows(self, key: str) -> bool:
        """Tell whether the record ever spoke of a thing."""
        return self._base.execute("SELECT 1 FROM thing WHERE key = ?", [key]).fetchone() is not None

    def plain_word(self, key: str, field: str) -> Word | None:
        """Return what a field of a thing must say, in whatever list it stands, if the record says it as it is."""
        found = self._base.execute(statements.PLAIN, [key, field]).fetchone()
        return _word(found) if found else None

    def is_public(self, name: str) -> bool:
        """Tell whether a thing, and all that it is a part of, may be shown as far as the record tells."""
        for _above in range(10):
            rows = self._base.execute(
                "SELECT listed, under FROM thing WHERE key = ? AND listed IS NOT NULL ORDER BY listed DESC", [name]
            ).fetchall()
            if not rows:
                return True
            if not rows[0][0]:
                return False
            name = rows[0][1]
        return True

    def keep_cited(self, hash: str, value: Any) -> None:
        """Keep what a fact cites by its hash. What people can have erased is never cited so, but withheld."""
        self._base.execute("INSERT OR IGNORE INTO cited VALUES (?, ?)", [hash, json.dumps(value)])

    def recall_cited(self, hash: str) -> Any:
        """Return what has a hash, if it was ever seen."""
        found = self._base.execute("SELECT value FROM cited WHERE hash = ?", [hash]).fetchone()
        return json.loads(found[0]) if found else None

    def looks_since(self, urls: Iterable[str]) -> dict[str, int]:
        """Return how many looks ago each of some files was read; one that never was, before the first look."""
        now = int(self.recall("looks") or 0)
        read = dict(self._base.execute("SELECT url, look FROM fetched").fetchall())
        return {url: now - read.get(url, -1) for url in urls}

    def note_fetched(self, urls: Iterable[str]) -> None:
        """Note that some files are read at this look."""
        now = int(self.recall("looks") or 0) + 1
        self.keep("looks", now)
        self._base.executemany("INSERT OR REPLACE INTO fetched VALUES (?, ?)", [(url, now) for url in urls])

    def see(self, place: str, key: str) -> None:
        """Note that a list shows a row."""
        self._base.execute("INSERT OR IGNORE INTO seen VALUES (?, ?)", [place, key])

    def unsee(self) -> None:
        """Forget what the lists showed, and what no fact cites any more."""
        self._base.execute("DELETE FROM seen")
        self._base.execute(statements.UNCITED)

    def missing(self, place: str) -> Iterator[Thing]:
        """Yield what a list should have shown and did not."""
        for one in map(_thing, self._base.execute(statements.MISSING, [place]).fetchall()):
            if self.is_public(one.under):
                yield one

    def newest_entry(self, subject: str) -> tuple[int, str] | None:
        """Return the number and the name of the newest entry about a subject."""
        found = self._base.execute(
            "SELECT entry.idx, entry.id FROM newest JOIN entry USING (idx) WHERE subject = ?", [subject]
        ).fetchone()
        return (found[0], found[1]) if found else None

    def entry(self, index: int) -> tuple[str, bytes] | None:
        """Return the name and the hash of an entry."""
        found = self._base.execute("SELECT id, hash FROM entry WHERE idx = ?", [index]).fetchone()
        return (found[0], bytes(found[1])) if found else None

    def number(self, name: str) -> int:
        """Return the number of an entry by its name; -1 if it was not heard."""
        found = self._base.execute("SELECT idx FROM entry WHERE id = ?", [name]).fetchone()
        return int(found[0]) if found else -1

    def _understand(self, body: Body, index: int) -> None:
        kind = str(body["type"])
        self._note(kind, body)
        if kind == _ERASED:
            self._erase(body, index)
        if kind not in self.book:
            self.keep("unknown", self.unknown + 1)
        for shown in self.book.get(kind, ()):
            if shown.when == "" or read_source(shown.when, body):
                for key in keys_in(shown, body):
                    self._hold(shown, key, body, index)

    def _note(self, kind: str, body: Body) -> None:
        """Note what the log says of itself, and when its plans last moved."""
        data = body["data"]
        if kind.startswith(("plans.", "tracking.")):
            self.keep("moved", max(self.recall("moved"), str(body.get("at", ""))))
        if kind == _OPENED:
            self.keep("sequel", data.get("previous") or "")
        if kind in (_OPENED, "record.key-added"):
            self.keep("keys", "\n".join([*self.keys, str(data["key"])]))
        elif kind == "record.key-retired":
            self.keep("keys", "\n".join(one for one in self.keys if one != data["key"]))

    def _hold(self, shown: Shown, key: str, body: Body, index: int) -> None:
        place = shown.where
        if shown.is_each:
            key = number_key(key, self._base.execute(statements.ALIKE, [place, key]).fetchone()[0])
        under = str(read_source(shown.under, body) or "")
        row = [place, key, shown.is_listed, index, "" if under == key else under, body["subject"], body["id"]]
        self._base.execute(statements.LIST, [*row, body["type"]])
        for name, source in shown.says.items():
            self._source(place, key, name.format_map(body["data"]), source, body, index)
        for name, source in shown.cites.items():
            self._source(place, key, name.format_map(body["data"]), source, body, index, Way.HASHED)
        for name, read_file in shown.files.items():
            file = read_file(body)
            way = Way.HASHED if file["type"] == _ADDRESS else Way.FILE
            self._keep_word(place, key, name, file["sha256"], index, way)
        for name, is_always in shown.withheld.items():
            self._keep_word(place, key, f"{DISCLOSED}.{name}", [is_always, body.get("_sd", [])], index, Way.WITHHELD)
        if shown.erased and shown.is_listed is None:  # a later entry, which withholds other words of the same thing
            self.keep(f"erasable {body['id']}", json.dumps([[place, key, body["type"]]]))
        if shown.text:
            cited = [str(body["data"][shown.text.cited]), index, place, key]
            self._base.execute("UPDATE thing SET cited = ?, since = ? WHERE place = ? AND key = ?", cited)

    def _source(
        self, place: str, key: str, name: str, source: Source, body: Body, index: int, way: Way = Way.AS_IS
    ) -> None:
        value = read_source(source, body)
        if isinstance(value, Addition):
            value = self._add_to_word(place, key, name, value)
        elif isinstance(value, First):
            value = self._keep_first_word(place, key, name, value)
        if ".last." in name:  # rows are not counted where an earlier log may have begun them
            (count,) = self._base.execute(statements.VALUE, [place, key, f"{name.split('.')[0]}.#"]).fetchone()
            name, value = (name.replace(".last.", f".{int(count) - 1}."), value) if count else (name, UNCHANGED)
        if value is not UNCHANGED:
            self._keep_word(place, key, name, value, index, Way.DAY if isinstance(value, DayOf) else way)

    def _add_to_word(self, place: str, key: str, name: str, more: Addition) -> Any:
        """Return what a field says after a fact that adds to it; nothing is known where an earlier log began it."""
        before = next((one.value for one in self.words(place, key) if one.field == name), None)
        if before is None and self.is_sequel:
            return UNSAID
        return more.add_to(before)

    def _keep_first_word(self, place: str, key: str, name: str, first: First) -> Any:
        """Return what a field says after a fact that only counts where none said anything before."""
        before = self._base.execute(statements.VALUE, [place, key, name]).fetchone()
        if before is None and self.is_sequel:
            return UNSAID
        return str(first) if before in (None, ("null",)) else UNCHANGED

    def _keep_word(self, place: str, key: str, name: str, value: Any, index: int, way: Way = Way.AS_IS) -> None:
        written = None if value is UNSAID else json.dumps(value)
        self._base.execute(statements.SAY, [place, key, name, way, written, index])

    def _learn_part(self, thing: Thing, part: Part, body: Mapping[str, Any]) -> None:
        names = []
        for row in body.get(part.rows) or []:
            key = str(row["id"])
            names.append(key)
            self._base.execute(
                statements.LIST,
                [part.where, key, True, thing.since, thing.key, thing.subject, "", f"{thing.place} {part.rows}"],
            )
            for name, source in part.says.items():
                value = source(row, body) if callable(source) else row.get(source)
                self._keep_word(part.where, key, name, value, thing.since)
            for name, value in ({} if self.is_sequel else part.starts).items():
                first = [part.where, key, name, False, json.dumps(value), thing.since]
                self._base.execute("INSERT OR IGNORE INTO word VALUES (?, ?, ?, ?, ?, ?)", first)
        self._base.execute(
            "UPDATE thing SET listed = 0, idx = ? WHERE place = ? AND under = ?"
            " AND key NOT IN (SELECT value FROM json_each(?))",
            [thing.since, part.where, thing.key, json.dumps(names)],
        )

    def _erase(self, body: Body, index: int) -> None:
        """Take in that values of an earlier entry were erased, and what is so of its thing from then on."""
        erased = body["data"]["entry"]
        born = self._base.execute("SELECT place, key, kind FROM thing WHERE born = ?", [erased]).fetchall()
        for place, key, kind in born or json.loads(self.recall(f"erasable {erased}") or "[]"):
            for shown in self.book.get(kind, ()):
                for name in body["data"]["names"] if shown.where == place else ():
                    if name in shown.emptied:
                        self._base.execute(statements.EMPTY, [place, key, shown.emptied[name], body["subject"], index])
                    for field, source in shown.erased.get(name, {}).items():
                        self._source(place, key, field, source, body, index)


def _word(row: Sequence[Any]) -> Word:
    return Word(row[0], row[1] == Way.HASHED, json.loads(row[2]), row[3], Way(row[1]))


def _thing(row: Sequence[Any]) -> Thing:
    return Thing(row[0], row[1], None if row[2] is None else bool(row[2]), *row[3:])


def keys_in(shown: Shown, body: Body) -> list[str]:
    """Return how a fact names the rows that it concerns."""
    values = [read_source(source, body) for source in shown.key.values()]
    if len(values) == 1 and isinstance(values[0], list):
        return [key_of([one]) for one in values[0]]
    return [] if None in values else [key_of(values)]


def key_of(values: Sequence[Any]) -> str:
    """Write what names a row: a urn as it is."""
    return " ".join(canonical_text(value).strip('"') for value in values)


def number_key(key: str, before: int) -> str:
    """Tell a row of a history from those before it that have the same name."""
    return f"{key} #{before + 1}" if before else key
