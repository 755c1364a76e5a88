"""What a site counts of all its places, beside what follows from its record: the front page, and all that is late.

The site keeps these figures in tables of their own, which no fact tells. They are read before its lists are: whatever
happened meanwhile then shows in a list, as an entry that the log does not hold yet.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from tequio.kit.tongue import Phrase
from tequio.kit.tongue import gettext_noop as _
from tequio.replay import pages
from tequio.replay.compare import Compared, Difference
from tequio.replay.promises import COUNTS, LIST, Promises
from tequio.replay.site import Site
from tequio.replay.values import value_text
from tequio.tlog.remote import Unreachable

CODES = frozenset({"figure", "late-unlisted"})
_PAGES = ("/?page=1", "/atrasados/")  # asked for no page, a site of one place leads to that place
_LATE = "/atrasados.csv"
_MOST_BYTES = 200_000_000
MOST_LATE = 1000  # a file of more keeps a site busy for too long: then only how many they are is compared


@dataclass
class Figures:
    """What was read: by address, what each page says; by the id of each late commitment, the day that it missed."""

    said: dict[str, list[tuple[str, str, str]]] = field(default_factory=dict)
    late: dict[str, str] | None = None
    late_url: str = ""
    silent: dict[str, str] = field(default_factory=dict)


def read_figures(site: Site) -> Figures:
    """Read what a site counts. One of an earlier release has none of it."""
    found = Figures(late_url=site.url + _LATE)
    for url in [*(site.url + path for path in _PAGES), found.late_url]:
        if url == found.late_url and _says_too_many(found):
            break
        try:
            text = site.get(url, most_bytes=_MOST_BYTES).decode("utf-8-sig", "replace")
            if url == found.late_url:
                found.late = _read_late(url, text)
            else:
                found.said[url] = [one for one in dict.fromkeys(pages.read(text)) if one[1] in COUNTS]
        except FileNotFoundError:
            continue
        except Unreachable as error:
            found.silent[url] = str(error)
    return found


def _says_too_many(found: Figures) -> bool:
    counts = [value for said in found.said.values() for _urn, name, value in said if name == "late"]
    return any(one.isdecimal() and int(one[:12]) > MOST_LATE for one in counts)


def _read_late(url: str, text: str) -> dict[str, str]:
    try:
        return {row["commitment_id"] or "": row["due_on"] or "" for row in csv.DictReader(io.StringIO(text, ""))}
    except (KeyError, csv.Error) as error:
        raise Unreachable(Phrase(_("%(url)s is not a list"), url=url)) from error


def compare_figures(figures: Figures, promises: Promises, told: Compared) -> int:
    """Hold what was read against the record, adding to what was told; return how many figures were compared."""
    told.silent |= figures.silent
    if promises.fold.is_sequel:
        return 0
    for url, said in figures.said.items():
        for urn, name, value in said:
            allowed = promises.allow(urn, name)
            if value not in allowed:
                shown, is_ahead = value_text(value), bool(told.ahead)
                one = Difference("figure", LIST, urn, f"all_{name}", allowed[0], shown, url=url, is_ahead=is_ahead)
                told.differences.append(one)
    for urn, until in promises.stopped.items():
        told.differences.append(Difference("figure", "plans", urn, "reported_until", "", until, url=figures.late_url))
    for one in told.derived:
        if (allowed := promises.allow(one.thing, one.field)) and one.shown not in allowed:
            told.differences.append(replace(one, recorded=allowed[0], shown=value_text(one.shown)))
    if figures.late is not None:
        told.differences += _compare_late(figures.late, figures.late_url, promises, told)
    return sum(map(len, figures.said.values())) + len(figures.late or ())


def _compare_late(late: dict[str, str], url: str, promises: Promises, told: Compared) -> Iterator[Difference]:
    """Yield each commitment that the list leaves out, or tells as late since another day."""
    at = promises.now()
    for urn, promise in promises.known.items():
        shown, (surely, maybe) = late.get(urn.rpartition(":")[2]), promise.is_late(at)
        recorded, is_ahead = str(promise.due_on if maybe else ""), urn in told.ahead
        if shown is None and surely:
            yield Difference("late-unlisted", LIST, urn, "missed_on", recorded, url=url, is_ahead=is_ahead)
        elif shown is not None and shown != recorded:
            yield Difference("figure", LIST, urn, "missed_on", recorded, value_text(shown), url=url, is_ahead=is_ahead)
