"""Rows read as a Table Dialect declares: no title, total or footer is guessed where a descriptor says what is what."""

from __future__ import annotations

import csv
import json
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, islice
from pathlib import Path
from typing import Any

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.packages.descriptor import Number, refuse_descriptor, refuse_word
from tequio.tables.reading import delimited
from tequio.tables.reading.dialect import detect
from tequio.tables.reading.encoding import detect_mark, guess_encoding
from tequio.tables.reading.sheet import Row, Sheet

_KINDS: Mapping[str, type] = {
    **dict.fromkeys(("header", "doubleQuote", "skipInitialSpace"), bool),
    **dict.fromkeys(("headerRows", "commentRows", "itemKeys"), list),
    **dict.fromkeys(("headerJoin", "commentChar", "delimiter", "lineTerminator", "quoteChar", "escapeChar"), str),
    **dict.fromkeys(("nullSequence", "property", "itemType", "sheetName", "table"), str),
    "sheetNumber": int,
}
_SAMPLE = 200_000  # letters
_MOST_ABOVE = 1_000  # the last row that a header may stand in
Dialect = Mapping[str, Any]


def read_dialect(said: Mapping[str, Any] | None) -> Dialect:
    """Return a dialect whose words are of their kinds. Some programs write them inside "csv", "excel" or "json"."""
    said = said or {}
    inner = [one for name in ("csv", "excel", "json") if isinstance(one := said.get(name), Mapping)]
    dialect = {word: value for one in (said, *inner) for word, value in one.items() if value is not None}
    if "sheet" in dialect:
        dialect["sheetName" if isinstance(dialect["sheet"], str) else "sheetNumber"] = dialect["sheet"]
    for word, kind in _KINDS.items():
        if word in dialect and not isinstance(dialect[word], kind):
            raise refuse_descriptor(f"dialect.{word}")
    for word in ("headerRows", "commentRows"):
        if not all(isinstance(one, int) and one > 0 for one in dialect.get(word, ())):
            raise refuse_descriptor(f"dialect.{word}")
    if max(dialect.get("headerRows") or [1]) > _MOST_ABOVE:
        raise refuse_word("headerRows", dialect["headerRows"])
    return dialect


def read_text(file: Path, encoding: str, dialect: Dialect, scratch: Path, limits: Limits) -> Sheet:
    """Read delimited text. What is not declared of the encoding and the delimiter is detected."""
    if dialect.get("lineTerminator", "\n") not in ("\n", "\r\n", "\r"):
        raise refuse_word("lineTerminator", dialect["lineTerminator"])
    text = scratch / "declared.csv"
    sample = _write_utf8(file, encoding or _detect_encoding(file, limits), text)
    for _block in delimited.blocks(text, limits):  # refuses a line or a file that is too long
        pass
    options = {
        "delimiter": dialect.get("delimiter") or _choose_delimiter(sample),
        "quotechar": dialect.get("quoteChar", '"') or None,
        "quoting": csv.QUOTE_MINIMAL if dialect.get("quoteChar", '"') else csv.QUOTE_NONE,
        "doublequote": dialect.get("doubleQuote", True),
        "escapechar": dialect.get("escapeChar") or None,
        "skipinitialspace": dialect.get("skipInitialSpace", False),
    }
    try:
        csv.reader([], **options)
    except (TypeError, ValueError) as problem:
        raise refuse_word("dialect", dict(dialect)) from problem
    csv.field_size_limit(limits.most_line)
    return make_sheet(_read_records(text, options, dialect), dialect, limits)


def _choose_delimiter(sample: str) -> str:
    """Return the standard's comma, unless the first line has none and does have another that parts the rows."""
    first = sample.partition("\n")[0]
    found = "," if "," in first else detect(sample).delimiter
    return found if found in first else ","


def _detect_encoding(file: Path, limits: Limits) -> str:
    with file.open("rb") as opened:
        if mark := detect_mark(opened.read(_SAMPLE)):
            return mark.name
    for block in delimited.blocks(file, limits):
        try:
            block.decode()
        except UnicodeDecodeError:
            return guess_encoding(block.splitlines()).name
    return "utf-8"


def _write_utf8(file: Path, encoding: str, to: Path) -> str:
    """Write a text again as UTF-8 without a mark, and return its beginning."""
    try:
        with file.open(encoding=encoding, newline="") as text, to.open("w", encoding="utf-8", newline="") as out:
            out.write(sample := text.read(_SAMPLE).lstrip("\ufeff"))
            while piece := text.read(_SAMPLE):
                out.write(piece)
    except UnicodeError as problem:
        says = _("The file is not written in %(encoding)s throughout. Mend it, or the “encoding” of its resource.")
        raise Unreadable("package-encoding", says, encoding=encoding) from problem
    except (LookupError, ValueError) as problem:
        raise refuse_word("encoding", encoding) from problem
    return sample


def _read_records(text: Path, options: Mapping[str, Any], dialect: Dialect) -> Iterator[Row]:
    """Yield each record with its number. A comment is a line of its own: a quote in it opens nothing."""
    comment, empty = dialect.get("commentChar"), {"", dialect.get("nullSequence")}
    number, is_between = 1, True

    def skip_comments(lines: Iterable[str]) -> Iterator[str]:
        nonlocal number, is_between
        for line in lines:
            if is_between and line.startswith(comment or ()):
                number += 1
            else:
                is_between = False
                yield line

    with text.open(encoding="utf-8", newline="") as file:
        try:
            for cells in csv.reader(skip_comments(file) if comment else file, strict=True, **options):
                yield number, [None if cell in empty else cell for cell in cells]
                number, is_between = number + 1, True
        except csv.Error as problem:
            says = _("Row %(row)s is not written as the dialect of its resource says: look at its quotation marks.")
            raise Unreadable("package-dialect", says, row=number) from problem


def read_items(data: Any, dialect: Dialect, limits: Limits) -> Sheet:
    """Read rows of JSON: arrays, of which the first is the header, or objects."""
    if isinstance(data, dict) and "property" in dialect:
        data = data.get(dialect["property"])
    if isinstance(data, list) and all(isinstance(one, list) for one in data):
        return make_sheet(enumerate(([*map(_cell_text, one)] for one in data), start=1), dialect, limits)
    if not isinstance(data, list) or not all(isinstance(one, dict) for one in data):
        raise refuse_descriptor("data")
    keys = [*map(str, dialect.get("itemKeys") or dict.fromkeys(key for one in data for key in one))]
    rows = chain([keys], ([one.get(key) for key in keys] for one in data))
    return make_sheet(enumerate(([*map(_cell_text, one)] for one in rows), start=1), {}, limits)


def _cell_text(value: Any) -> str | None:
    if isinstance(value, Number):
        return value.text
    if value is None or isinstance(value, str):
        return value or None
    return json.dumps(value, ensure_ascii=False)


def make_sheet(records: Iterable[Row], dialect: Dialect, limits: Limits) -> Sheet:
    """Part records into the header and the rows, by `header`, `headerRows`, `headerJoin` and `commentRows`."""
    comments = set(dialect.get("commentRows", ()))
    rows = (row for row in records if row[0] not in comments)
    wanted = dialect.get("headerRows", [1]) if dialect.get("header", True) else []
    first = list(islice(rows, max(wanted, default=1)))
    # Comments above the header: unless others are named, it is the first row that is none.
    heads = [row for row in first if row[0] in wanted or wanted == [1]]
    width = max((len(cells) for _number, cells in heads or first), default=0)
    if not width:
        raise Unreadable("empty", _("The file has no rows. Choose the file that holds the data."))
    if width > limits.most_columns:
        says = _(
            "The file has %(n)s columns; at most %(most)s are read. Is it the right file, with the right separator?"
        )
        raise Unreadable("too-many-columns", says, n=width, most=limits.most_columns)
    below = [row for row in first if not heads or row[0] > heads[-1][0]]
    return Sheet("", _join_heads(heads, width, dialect.get("headerJoin", " ")), chain(below, rows))


def _join_heads(heads: list[Row], width: int, join: str) -> list[str]:
    """Name each column by its cells in the header; in the upper rows, an empty one goes on from its left."""
    lines = []
    for number, cells in heads:
        line = [*cells, *[None] * (width - len(cells))]
        for place in range(1, width if number != heads[-1][0] else 0):
            line[place] = line[place] or line[place - 1]
        lines.append(line)
    return [join.join(word for line in lines if (word := line[place])) for place in range(width)]
