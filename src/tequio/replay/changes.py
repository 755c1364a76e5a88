"""What changed on a site since the last look, though the log got no entry about it.

No fact states much of what is public, so the record cannot show it to be false, and an honest site may correct it. A
monitor that remembers can still say that it changed: it accuses nobody, and says it once.
"""

from __future__ import annotations

import json
import re
import sqlite3
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urldefrag, urljoin

from protego import Protego

from tequio.kit.tongue import gettext_noop as _
from tequio.replay.readings import Mark, compare_lines, is_same, mark_text, read_page, read_row
from tequio.replay.site import API, Site
from tequio.replay.words import name_field, name_place, name_row
from tequio.tlog.finding import Finding, Word
from tequio.tlog.remote import Unreachable

_SAYS = {
    "changed": _("%(name)s (%(things)s), %(what)s: it is now “%(now)s”: %(url)s"),
    "changed-figure": _("%(name)s (%(things)s), %(what)s: it was “%(was)s” and is now “%(now)s”: %(url)s"),
    "changed-added": _("%(name)s (%(things)s): it is new in its list: %(url)s"),
    "changed-removed": _("%(name)s (%(things)s): it is no longer in its list: %(url)s"),
    "changed-page": _("a page now says “%(now)s”: %(url)s"),
    "changed-cut": _("a page no longer says what stood before “%(now)s”: %(url)s"),
    "changed-closed": _("a page no longer opens: %(url)s"),
}
_TABLES = """
CREATE TABLE IF NOT EXISTS seen (place TEXT, key TEXT, size INTEGER, day TEXT, turn INTEGER, ids TEXT, marks TEXT,
    PRIMARY KEY (place, key));
CREATE INDEX IF NOT EXISTS waiting ON seen (place, turn, length(key));
CREATE TABLE IF NOT EXISTS told (id TEXT PRIMARY KEY, idx INTEGER);
"""
_PAGES, _ANYTHING = "", ""  # the list in which pages are kept; the id of whatever happens
_ID = re.compile(r"(?<=[:/])[0-9a-hjkmnp-tv-z]{10}(?=[-/\"]|$)")
_WHO = re.compile(r'urn:tequio:[^:"]+:(?:jurisdiction|institution|office):\w+')  # nearly every entry names them
_OF_THE_LOG = re.compile(r"/(registro|historial|bitacora|api|([\w-]+/)?que-cambio)/")
_OF_VISITS = "/uso/"  # the monitor's own would change them at each look
_MOST_LISTS, _MOST_LINES, _MOST_TOLD = 500, 5000, 5  # of a site; read of a page; told of a page
_SHORT, _LONGEST = 25, 200  # letters: a short line is quoted with the one before it


@dataclass(frozen=True)
class _Change:
    """A change, and what would tell of it: an entry from `since` on, about one of `ids`."""

    finding: Finding
    since: int
    ids: frozenset[str]


class Changes:
    """One look at a site beside what was seen of it before, which is kept in a file."""

    def __init__(self, path: Path, site: Site, at: datetime) -> None:
        self.site, self.today, self.size = site, at.date(), 0
        self._base = sqlite3.connect(path)
        self._base.executescript(_TABLES)
        self._turn = self._base.execute("SELECT coalesce(max(turn), 0) + 1 FROM seen").fetchone()[0]
        self._found: list[_Change] = []
        self._lists: set[str] = set()
        self._names: dict[str, str] = {}  # by urn, for the rows that are only about something

    def close(self) -> None:
        """Forget what was read and not judged."""
        self._base.close()

    def hear(self, index: int, raw: bytes) -> None:
        """Note what an entry is about. The log's own entries are no news."""
        with suppress(ValueError, LookupError, TypeError, RecursionError):
            body = json.loads(raw)
            ids = _ID.findall(f'{body["subject"]}"' + _WHO.sub("", json.dumps(body["data"])))
            ids += [] if ":log:" in body["subject"] else [_ANYTHING]
            self._base.executemany("INSERT OR REPLACE INTO told VALUES (?, ?)", [(one, index) for one in ids])

    def begin(self, size: int) -> None:
        """Begin to read a site whose log was heard up to a size."""
        self._base.commit()
        self.size = size

    def watch_list(self, place: str, items: Iterable[Mapping[str, Any]]) -> Iterator[Mapping[str, Any]]:
        """Pass on the rows of a whole list of the interface, comparing each with what it was."""
        if place in self._lists:
            yield from items
            return
        self._lists.add(place)
        listed = self._recall_reading(place, "")
        for item in items:
            self._compare_row(place, item, listed[0] if listed else None)
            yield item
        gone = "FROM seen WHERE place = ? AND key != '' AND turn < ?"
        for key, size, ids in self._base.execute(f"SELECT key, size, ids {gone}", [place, self._turn]).fetchall():
            about = {"thing": key, "name": key, "things": name_place(place), "url": self.site.address(place)}
            self._note_change("changed-removed", size, ids.split(), **about)
        self._base.execute(f"DELETE {gone}", [place, self._turn])
        self._keep_reading(place, "", [], {})

    def _compare_row(self, place: str, item: Mapping[str, Any], listed_at: int | None) -> None:
        values = read_row(item)
        key, url = values.get("urn") or values.get("id"), str(item.get("url") or self.site.address(place))
        self._note_page(url)
        if not key:
            return
        ids = _ID.findall(json.dumps([one for one in values.values() if one.startswith("urn:")]))
        marks = {name: mark_text(value, self.today, name) for name, value in values.items()}
        name = name_row(item)[:_LONGEST] or key
        name = self._names[key] = self._names.get(name, name)
        about = {"thing": key, "name": name, "things": name_place(place), "url": url}
        if before := self._recall_reading(place, key):
            since, days, _ids, was = before
            for field in (one for one in was | marks if not is_same(was.get(one), marks.get(one), days)):
                figure, now = Mark(*was[field]).figure if field in was else "", values.get(field, "—")[:_LONGEST]
                said = {"field": field, "what": name_field(field), "was": figure, "now": now}
                self._note_change("changed-figure" if figure else "changed", since, ids, **about, **said)
        elif listed_at is not None:
            self._note_change("changed-added", listed_at, ids, **about)
        self._keep_reading(place, key, ids, marks)

    def read_other_lists(self) -> None:
        """Read the lists of the interface that no fact is shown in."""
        with suppress(FileNotFoundError, Unreachable, TypeError):
            paths = [*self.site.thing(f"{self.site.url}{API}/openapi.json").get("paths", ())][:_MOST_LISTS]
            places = (found[1] for one in paths if (found := re.fullmatch(rf"{API}/([a-z-]+)", str(one))))
            for place in (one for one in places if one not in {*self._lists, "entries"}):
                with suppress(FileNotFoundError, Unreachable):
                    list(self.site.list_items(place))

    def read_pages(self, most: int) -> None:
        """Read so many pages: by turns one that was never read, and the one that was read longest ago."""
        try:
            robots = Protego.parse(self.site.get(f"{self.site.url}/robots.txt").decode(errors="replace"))
        except FileNotFoundError, Unreachable:
            robots = Protego.parse("")
        self._note_page(f"{self.site.url}/")
        waiting = "SELECT key FROM seen WHERE place = ? AND turn BETWEEN ? AND ? ORDER BY turn, length(key) LIMIT 1"
        while most > 0:
            spans = [(0, 0), (1, self._turn - 1)][:: 1 if most % 2 else -1]
            url = next((row[0] for span in spans for row in self._base.execute(waiting, [_PAGES, *span])), None)
            if url is None:
                return
            self._base.execute("UPDATE seen SET turn = ? WHERE place = ? AND key = ?", [self._turn, _PAGES, url])
            if robots.can_fetch(url, "*"):
                most -= 1
                with suppress(Unreachable):
                    self._compare_page(url)

    def _note_page(self, link: str) -> None:
        url = urldefrag(link).url
        path = url.removeprefix(self.site.url)
        if (
            path[:1] == path[-1:] == "/"
            and "?" not in path
            and not (_OF_THE_LOG.match(path) or path.endswith(_OF_VISITS))
        ):
            self._base.execute("INSERT OR IGNORE INTO seen (place, key, turn) VALUES (?, ?, 0)", [_PAGES, url])

    def _compare_page(self, url: str) -> None:
        before = self._recall_reading(_PAGES, url)
        try:
            lines, links = read_page(self.site.get(url).decode(errors="replace"), self.site.url)
        except FileNotFoundError:
            self._base.execute("DELETE FROM seen WHERE place = ? AND key = ?", [_PAGES, url])
            if before:
                self._note_change("changed-closed", before[0], before[2], url=url)
            return
        for link in dict.fromkeys(links):
            with suppress(ValueError):
                self._note_page(urljoin(url, link))
        # The page of one thing tells of what it links to; any other may sum up anything.
        ids = _ID.findall(json.dumps([url, *links])) if _ID.search(url) else [_ANYTHING]
        marks = [mark_text(line, self.today) for line in lines[:_MOST_LINES]]
        if before and lines:
            since, days, linked, was = before
            for place, is_new in [*compare_lines(was, marks, days)][:_MOST_TOLD]:
                start = max(place - (len(lines[place]) < _SHORT), 0)
                said = {"now": " › ".join(one[:_LONGEST] for one in lines[start : place + 1]), "url": url}
                self._note_change("changed-page" if is_new else "changed-cut", since, [*ids, *linked], **said)
        self._keep_reading(_PAGES, url, ids, marks)

    def judge(self, listen: Callable[[], None]) -> list[Finding]:
        """Return the changes that no entry tells of, after `listen` heard what the log holds by now; remember all."""
        if not all(map(self._is_told, self._found)):
            listen()
        self._base.commit()
        return [one.finding for one in self._found if not self._is_told(one)]

    def _is_told(self, change: _Change) -> bool:
        asked = "SELECT 1 FROM told WHERE id = ? AND idx >= ?"
        return any(self._base.execute(asked, [one, change.since]).fetchone() for one in change.ids)

    def _note_change(self, code: str, since: int, ids: Iterable[str], **values: Any) -> None:
        self._found.append(
            _Change(Finding(Word.CHANGED, code, _SAYS[code], values), since, frozenset(ids or [_ANYTHING]))
        )

    def _recall_reading(self, place: str, key: str) -> tuple[int, int, list[str], Any] | None:
        """Return how long the log was at the last reading, how many days ago, which ids it named, and its marks."""
        asked = "SELECT size, day, ids, marks FROM seen WHERE place = ? AND key = ? AND marks IS NOT NULL"
        row = self._base.execute(asked, [place, key]).fetchone()
        return (
            (row[0], (self.today - date.fromisoformat(row[1])).days, row[2].split(), json.loads(row[3]))
            if row
            else None
        )

    def _keep_reading(self, place: str, key: str, ids: Iterable[str], marks: object) -> None:
        row = [place, key, self.size, str(self.today), self._turn, " ".join(set(ids)), json.dumps(marks)]
        self._base.execute("INSERT OR REPLACE INTO seen VALUES (?, ?, ?, ?, ?, ?, ?)", row)
