"""How the cells of a delimited file are told apart: by what its first rows, parsed in each way, look like.

The right delimiter gives many rows of the same width. The header decides between two that do: in “1,5;2,5” the comma
would be as regular as the semicolon, but the header has none.
"""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice

from tequio.tables.patterns import compile_lazily

DELIMITERS = (",", ";", "\t", "|")
TOLD = re.compile(r'"?sep=([,;\t|:^~ ])"?[,;\t]*(?:[\r\n]|$)', re.IGNORECASE)  # a first line that Excel obeys
_ROWS = 1_000  # parsed to choose
_LETTERS = 200_000
_LEAST = 0.5
_MOST = 0.9
_SEVERAL = 4
_UNUSUAL = "^~¬§¦"
_JOINING = frozenset({"de", "del", "y", "o", "en", "of"})  # “Número de teléfono” is one name
_PIECE = compile_lazily(r'"[^"]*"|\S+')
_QUOTED = compile_lazily(r'(?<![^,;|\t\r\n])"[^"]*(?:""[^"]*)*"(?![^,;|\t\r\n])')
_AMOUNT = compile_lazily(r"[-+$]?\d[\d.,]*%?")
_NONE = "\x1f"  # ASCII's own separator, which no file has


@dataclass(frozen=True, slots=True)
class Dialect:
    """How a delimited file is written (RFC 4180, and its usual neighbours). `escape` is "" where a quote is doubled."""

    delimiter: str = ","
    quote: str = '"'
    escape: str = ""
    skips_spaces: bool = False

    @property
    def is_plain(self) -> bool:
        """Tell whether it is that of RFC 4180, but for the delimiter."""
        return self.quote == '"' and not self.escape and not self.skips_spaces

    @property
    def is_one_column(self) -> bool:
        """Tell whether nothing parts the cells of a line."""
        return self.delimiter == _NONE

    def keep_backslashes(self, line: str) -> str:
        """Return a line in which a backslash that escapes nothing (C:\\datos) is itself escaped."""
        escaped = f"\\\r\n{self.quote}{self.delimiter}"
        return re.sub(r"(?s)\\(.)", lambda found: found[0] if found[1] in escaped else f"\\{found[0]}", line)

    def options(self) -> dict[str, object]:
        """Return it as the csv module takes it."""
        return {
            "delimiter": self.delimiter,
            "quotechar": self.quote,
            "doublequote": not self.escape,
            "escapechar": self.escape or None,
            "skipinitialspace": self.skips_spaces,
        }


def detect(sample: str) -> Dialect:
    """Return the dialect of a file from its beginning, cut at the end of a line."""
    sample = sample[:_LETTERS]
    if "\\" not in sample and "'" not in sample:
        return _choose_delimiter(sample, '"', "")
    outside = _QUOTED.sub('""', sample)  # what a well-quoted cell holds says nothing of how the file is written
    usual = _choose_delimiter(sample, '"', _escape(sample, outside, '"'))
    if not _has_single_quotes(outside):
        return usual
    single = _choose_delimiter(sample, "'", _escape(sample, outside, "'"))
    # An apostrophe that only begins a cell, as Excel's before a code, would join that cell to the next.
    joins_cells = _count_uneven(sample, replace(single, delimiter=usual.delimiter)) > _count_uneven(sample, usual)
    return usual if joins_cells else single


def _choose_delimiter(sample: str, quote: str, escape: str) -> Dialect:
    if told := TOLD.match(sample):
        return Dialect(told[1], quote, escape, _skips(sample, told[1], quote))
    found = [Dialect(one, quote, escape, _skips(sample, one, quote)) for one in DELIMITERS]
    regularity = {one: _regularity(rows_of(sample, one)) if one.delimiter in sample else 0.0 for one in found}
    best = max(found, key=regularity.__getitem__)
    # A column of sentences, some of which hold a comma, is one column.
    return best if regularity[best] >= _LEAST else Dialect(_NONE, quote, escape)


def _count_uneven(sample: str, dialect: Dialect) -> int:
    widths = Counter(len(row) for row in rows_of(sample, dialect) if row)
    return widths.total() - max(widths.values(), default=0)


def find_unusual(sample: str) -> str:
    """Return what seems to part the cells of a text that was read as one column, a space too; "" if nothing does."""
    lines = [line for line in islice(io.StringIO(sample[:_LETTERS], newline=""), _ROWS) if line.strip()]
    if len(lines) < 3:
        return ""
    for mark in DELIMITERS[1:]:  # a report: some tables among lines of text
        if sum(line.strip().count(mark) >= _SEVERAL for line in lines) * _SEVERAL >= len(lines):
            return mark.replace("\t", "Tab")
    for mark in _UNUSUAL:
        if (count := lines[0].count(mark)) and sum(line.count(mark) == count for line in lines) >= _MOST * len(lines):
            return mark
    names, *rows = (_PIECE.findall(line[:2_000]) for line in lines)
    if len(names) < 2 or any(_AMOUNT.fullmatch(name) or name.casefold() in _JOINING for name in names[:2]):
        return ""
    # A name may have spaces, so the places are counted from either end.
    rows = [row for row in rows if len(row) >= len(names)]
    is_even = sum(len(row) == len(names) for row in rows) >= _MOST * (len(lines) - 1)
    places = range(len(names)) if is_even else (0, -2, -1)
    amounts = sum(sum(bool(_AMOUNT.fullmatch(row[at])) for row in rows) >= _MOST * (len(lines) - 1) for at in places)
    return " " if amounts > 1 or (amounts and is_even and len({row[0] for row in rows}) > 1) else ""


def rows_of(sample: str, dialect: Dialect, most: int = _ROWS) -> list[list[str]]:
    """Parse the first rows of a text, as far as they go."""
    rows: list[list[str]] = []
    reader = csv.reader(io.StringIO(sample, newline=""), **dialect.options())  # type: ignore[arg-type]
    with suppress(csv.Error):  # what was parsed so far is enough to choose
        rows.extend(islice(reader, most))
    return rows


def _regularity(rows: Sequence[Sequence[str]]) -> float:
    """Tell how much like a table the rows are: the share of the commonest width, and whether the rows begin with it."""
    rows = [row for row in rows if row and not row[0].startswith("#")] or rows  # comments are of any width
    widths = Counter(len(row) for row in rows if any(cell.strip() for cell in row))
    wide = {width: count for width, count in widths.items() if width > 1}
    if not wide:
        return 0.0
    width, count = max(wide.items(), key=lambda one: (one[1], one[0]))
    share = count / widths.total()
    first = next((len(row) for row in rows if sum(bool(cell.strip()) for cell in row) > 1), 0)
    # A header as wide as its rows outweighs any number of cells that happen to hold a comma.
    return share * (1.5 if first == width else 1.0) + min(width, 100) / 1_000


def _has_single_quotes(sample: str) -> bool:
    """Tell whether apostrophes enclose far more cells than quotes do. Around no word, they are often a ditto."""
    whole = r"(?:^|[,;|\t]) ?{0}[^{0}\n]*{0}(?=$|[,;|\t\r])"
    double, single = (re.findall(whole.format(mark), sample, re.MULTILINE) for mark in "\"'")
    return len(single) > max(1, 3 * len(double)) and any(map(str.isalnum, "".join(single)))


def _escape(sample: str, outside: str, quote: str) -> str:
    """Return the backslash if quotes are escaped by it: before a quote that closes nothing, and none is doubled."""
    escaped = len(re.findall(rf"\\{quote}(?![,;|\t\r\n]|$)", outside))
    doubled = len(re.findall(rf"[^{quote},;|\t\n]{quote}{quote}[^{quote}]", sample))
    return "\\" if escaped > doubled else ""


def _skips(sample: str, delimiter: str, quote: str) -> bool:
    mark = re.escape(delimiter)
    return len(re.findall(f"{mark} +{quote}", sample)) > len(re.findall(f"{mark}{quote}", sample))
