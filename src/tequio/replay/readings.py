"""What a monitor remembers of a row or a page: enough to tell that it changed, and none of anybody's words."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from difflib import SequenceMatcher
from functools import lru_cache
from hashlib import sha256
from html.parser import HTMLParser
from itertools import zip_longest
from typing import Any, NamedTuple

from tequio.replay.values import value_text

_FIGURE = re.compile(r"-?\d{1,9}(\.\d+)?|\d{4}-\d\d-\d\d|true|false")
_SPAN = re.compile(r"(\d[\d,]*(?:\.\d+)?) (d[ií]as?|days?|mes(?:es)?|months?|años?|years?|semanas?|weeks?)\b")
_MOMENT = re.compile(r"(hace|en|in) \d+ (hora|minuto|segundo|hour|minute|second)s?|\d+ (hour|minute|second)s? ago")
_UNREAD = frozenset({"script", "style", "footer", "head", "textarea"})
_INLINE = frozenset(
    {"a", "abbr", "b", "code", "data", "em", "i", "mark", "small", "span", "strong", "sub", "sup", "td", "th", "time"}
)


class Mark(NamedTuple):
    """What is kept of a field or a line: its digest, with and without the present day, and its counts of days."""

    digest: str
    timeless: str
    spans: list[float]
    figure: str = ""  # the value of a field, if that is all it is


class _Text(HTMLParser):
    """Collects the lines that people read, with where their links to other sites lead, and all links."""

    def __init__(self, site: str) -> None:
        super().__init__()
        self.lines, self.links, self._site, self._unread = [""], list[str](), site, 0

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        said = {name: value or "" for name, value in attrs}
        self._unread += tag in _UNREAD
        self.lines += [] if tag in _INLINE else [""]
        link = said.get("href", "") if tag == "a" else ""
        self.links.append(link)
        is_outside = link.startswith("http") and self._site.partition("//")[2] not in link.replace("%3A", ":")
        self.handle_data(" ".join(["", link if is_outside else "", said.get("alt", ""), ""]))

    def handle_endtag(self, tag: str) -> None:
        self._unread -= tag in _UNREAD and self._unread > 0
        self.lines += [] if tag in _INLINE else [""]

    def handle_data(self, data: str) -> None:
        if not self._unread:
            self.lines[-1] += data


def read_page(page: str, site: str) -> tuple[list[str], list[str]]:
    """Return the lines of a page of a site, and its links."""
    text = _Text(site)
    text.feed(page)
    return [line for one in text.lines if (line := " ".join(one.split()))], list(filter(None, text.links))


def read_row(item: Mapping[str, Any], within: str = "") -> dict[str, str]:
    """Return the values of a row by their paths. Which entry it points at is compared with the log instead."""
    found: dict[str, str] = {}
    for name, value in item.items():
        inner = dict(enumerate(value)) if isinstance(value, list) and value and isinstance(value[0], dict) else value
        if name != "entry":
            path = f"{within}{name}"
            found |= read_row(inner, f"{path}.") if isinstance(inner, dict) else {path: value_text(value)}
    return found


def mark_text(text: str, today: date, name: str = "") -> Mark:
    """Return what is kept of a line, or of the value of a field."""
    if "days" in name and re.fullmatch(r"-?\d+(\.\d+)?", text):
        return Mark("", "", [float(text)], text)
    spans = [float(one[1].replace(",", "")) for one in _SPAN.finditer(text)]
    rest = _SPAN.sub("", _MOMENT.sub("", text))
    digests = (
        sha256(one.encode(errors="replace")).hexdigest()[:12] for one in (rest, _find_today(today).sub("", rest))
    )
    return Mark(next(digests), next(digests), spans, text if name and _FIGURE.fullmatch(text) else "")


@lru_cache(maxsize=2)
def _find_today(today: date) -> re.Pattern[str]:
    days = [today + timedelta(days=step) for step in (-1, 0, 1)]  # it is one of them anywhere
    spelled = (
        rf"{one}|\b0?{one.day}/0?{one.month}/{one.year}|\b{one.day} (de )?[^\W\d]+ (de )?{one.year}" for one in days
    )
    return re.compile(rf"({'|'.join(spelled)})(T\S+|,?( a las| at)? \d\d:\d\d(:\d\d)?)?")


def is_same(kept: Sequence[Any] | None, now: Mark | None, days: int) -> bool:
    """Tell whether a mark differs from one that was kept by no more than so many days that passed."""
    if kept is None or now is None:
        return False
    was = Mark(*kept)
    if (was.digest != now.digest and was.timeless != now.timeless) or len(was.spans) != len(now.spans):
        return False
    return all(abs(one - other) <= days + 1 for one, other in zip(was.spans, now.spans, strict=True))


def compare_lines(kept: Sequence[Sequence[Any]], now: Sequence[Mark], days: int) -> Iterator[tuple[int, bool]]:
    """Yield the place of each line that is new (True), or before which some are gone (False)."""
    matcher = SequenceMatcher(None, [Mark(*one).timeless for one in kept], [one.timeless for one in now])
    for kind, start, end, first, last in matcher.get_opcodes():
        for was, place in zip_longest(kept[start:end], range(first, last)):
            if place is not None and not is_same(was, now[place], days):
                yield place, True
        if kind != "equal" and end - start > last - first:
            yield min(last, len(now) - 1), False
