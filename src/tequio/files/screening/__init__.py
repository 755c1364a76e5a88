"""Looks for personal data in a file before anybody else reads it. Nothing that it returns, or logs, holds a value."""

from __future__ import annotations

import logging
import re
import tempfile
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from lxml import etree

from tequio.files.screening.columns import choose_private
from tequio.files.screening.finding import AT_ONCE, Depth, Found, OutOfTime, Screened
from tequio.files.screening.numbers import suspect_telephones
from tequio.files.screening.sheets import Opened, open_tables
from tequio.files.screening.texts import Look
from tequio.files.sniff import Kind
from tequio.files.vocab import Cause
from tequio.paper import pdf, reading
from tequio.paper.package import Package
from tequio.paper.package import Unreadable as UnreadablePaper
from tequio.paper.text import Line
from tequio.tables.limits import Unreadable
from tequio.tables.mexico import names
from tequio.tables.personal import kinds
from tequio.tables.personal.scan import scan
from tequio.tables.personal.suspicion import Suspicion

log = logging.getLogger("tequio.files")

RULES = 5  # raised when more is found, or less: the job then looks at stored files again
TABLES = ("csv", "xlsx", "ods", "json", "geojson")
WORKBOOKS = ("xlsx", "ods")
COPIED = ("csv", "xlsx")  # what a copy without some columns can be written as
HALF = 0.5
_NAMELESS = re.compile(r"columna_\d+")
_SLIDE = re.compile(r"ppt/slides/slide\d+\.xml|content\.xml")
_TYPED_TABLE = re.compile(rb"[^\r\n]*[\t;|]")
_TOO_MUCH = {"too-big", "too-many", "too-large", "too-deep"}


def screen(kind: Kind, path: Path, depth: Depth = AT_ONCE, *, lists_people: bool = False) -> Screened:
    """Say what personal data a file holds, and why it is not for everybody; whatever the file is, it raises nothing.

    What was announced as a list of people is private even if nothing is found.
    """
    found = Screened() if kind.family == "picture" else _search(kind, path, depth)
    return replace(found, cause=Cause.PEOPLE) if lists_people and not found.cause else found


def _search(kind: Kind, path: Path, depth: Depth) -> Screened:
    larger = Cause.WAITING if depth is AT_ONCE else Cause.TOO_LARGE
    until = time.monotonic() + depth.seconds
    try:
        if _is_table(kind, path):
            try:
                return _screen_tables(kind, path, depth, larger)
            except Unreadable as error:
                if error.code in _TOO_MUCH:
                    raise
        return _screen_text(kind, path, depth, larger)  # also what only seemed a table
    except OutOfTime:
        return Screened(cause=larger)
    except (Unreadable, UnreadablePaper) as error:
        return Screened(cause=larger if error.code in _TOO_MUCH else Cause.UNREAD)
    except Exception as error:
        if time.monotonic() >= until:  # what asks a table for too long is interrupted
            return Screened(cause=larger)
        # Parsers of hostile bytes fail in ways that no list of exceptions holds; nobody reads such a file unseen.
        log.warning("a %s could not be searched for personal data: %s", kind.extension, type(error).__name__)
        return Screened(cause=Cause.UNREAD)


def _is_table(kind: Kind, path: Path) -> bool:
    if kind.extension != "txt":
        return kind.extension in TABLES
    with path.open("rb") as file:
        return _TYPED_TABLE.match(file.read(10_000)) is not None


def _screen_tables(kind: Kind, path: Path, depth: Depth, larger: Cause) -> Screened:
    found: list[Found] = []
    left_out: dict[str, list[str]] = {}
    around = Look()
    is_cut = is_headless = False
    with tempfile.TemporaryDirectory(prefix="tequio-screening-") as folder:
        opened = open_tables(path, is_workbook=kind.extension in WORKBOOKS, depth=depth, scratch=Path(folder))
        for one in opened:
            is_cut |= one.is_cut
            around.read(one.read_margins(), 0)
            columns = one.table.columns
            suspicions = scan(one.table.connection, number=one.table.number, is_wary=True)
            suspicions += suspect_telephones(one.table, suspicions)
            private = choose_private(columns, suspicions)
            if people := _find_people_without_header(columns, suspicions):
                is_headless = True
                private |= dict.fromkeys(people)
            if private:
                left_out[one.name] = list(private)
                found += [_describe(one, column, private[column], hides_name=bool(people)) for column in private]
    if is_cut:
        return Screened(tuple(found), larger)
    if found and (is_headless or kind.extension not in COPIED):
        return Screened(tuple(found), Cause.PERSONAL)
    if around.is_private and not found:  # a copy without some columns has nothing but its tables
        return Screened(tuple(around.findings(has_pages=False)), Cause.PERSONAL)
    return Screened(tuple(found), "", left_out)


def _describe(one: Opened, column: str, why: Suspicion | None, *, hides_name: bool) -> Found:
    kind, count = (why.kind, why.cells + why.unchecked) if why else ("name", one.table.rows)
    called = str(one.table.columns.index(column) + 1) if hides_name else column
    return Found(kind, count, sheet=one.name, column=called)


def _find_people_without_header(columns: Sequence[str], suspicions: Sequence[Suspicion]) -> list[str]:
    """Return the columns of people in a table that has no header: there, nobody can tell what the others hold."""
    named = {one.column for one in suspicions if one.kind == kinds.NAME.code and one.share > HALF}
    return [column for column in columns if _is_somebody(column) or (_NAMELESS.fullmatch(column) and column in named)]


def _is_somebody(column: str) -> bool:
    """Tell whether the name of a column is a person, or her telephone: the file has no header."""
    look = Look()
    look.read([column], 1)
    return names.is_name(column) or bool(look.counts)


def _screen_text(kind: Kind, path: Path, depth: Depth, larger: Cause) -> Screened:
    until = time.monotonic() + depth.seconds
    look, seen, blank = Look(), 0, 0
    for number, lines in enumerate(_read_parts(kind, path), start=1):
        if time.monotonic() > until or (kind.extension == "pdf" and number > depth.pages):
            return Screened(tuple(look.findings(has_pages=kind.extension == "pdf")), larger)
        look.read(lines, number)
        seen += 1
        blank += not any(line.strip() for line in lines)
    found = look.findings(has_pages=kind.extension in ("pdf", "pptx", "odp"))
    if kind.extension == "pdf" and blank * 2 > seen:
        found.append(Found("photograph", blank))
    return Screened(tuple(found), Cause.PERSONAL if look.is_private else "")


def _read_parts(kind: Kind, path: Path) -> Iterator[list[str]]:
    """Yield the lines of each page, slide or paragraph."""
    if kind.extension == "pdf":
        with path.open("rb") as file:
            for page in pdf.read_pages(file):
                yield page.split("\n")
    elif kind.extension in ("pptx", "odp"):
        yield from _read_slides(path.read_bytes())
    else:
        yield from _join_rows(reading.read(path.read_bytes()).lines)


def _join_rows(lines: Iterable[Line]) -> list[list[str]]:
    """Return the text of each line; a row of a table stands whole in its first one."""
    texts: list[list[str]] = []
    row: list[str] = []
    for line in lines:
        if row and line.is_row and not line.text.startswith("\t"):
            row[0] += f" {line.text}"
            texts.append([])
        else:
            row = [line.text]
            texts.append(row)
    return texts


def _read_slides(data: bytes) -> Iterable[list[str]]:
    package = Package(data)
    for name in package.names:
        if _SLIDE.fullmatch(name):
            root = package.xml(name)
            yield ["".join(map(str, one.itertext())) for one in root.iter("{*}p") if isinstance(one, etree._Element)]
