"""Text of fixed width: no separator, and each column at the same place in every line.

Where a header stands over columns that blanks part in every line, it is read by them. Where fields touch, or nothing
names them, only the file's dictionary knows where each ends: then every line is one cell, and none is a header.
"""

from __future__ import annotations

import io
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, pairwise
from pathlib import Path

from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, note, warning
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading import layout
from tequio.tables.reading.cells import Cells, kind_of, text_of
from tequio.tables.reading.dialect import Dialect
from tequio.tables.reading.layout import Layout
from tequio.tables.reading.likeness import NEAR, named_columns
from tequio.tables.reading.sheet import Row

_LINES = 1_000  # looked at
_TITLES = 5  # lines that may stand above the header
_LONGEST = 2_000  # characters of a line that are looked at
_MOST = 0.8
_RULE = compile_lazily(r"[-=_+ ]*")  # a line drawn below the header
_PADDING = compile_lazily(r"(?<=[^\s,]) {2,}(?=[^\s,])")


@dataclass(frozen=True)
class Aligned:
    """How a file of fixed width is read; `cuts` are where its columns begin, (0,) if they cannot be told."""

    cuts: tuple[int, ...]
    layout: Layout
    header: list[str]
    findings: list[Finding]


def find(sample: str, dialect: Dialect) -> Aligned | None:
    """Return how a text is read, if it is of fixed width; its names and amounts may have commas."""
    if not dialect.is_one_column and (dialect.delimiter != "," or '"' in sample[:_LONGEST]):
        return None
    lines = [_bare(line)[:_LONGEST] for line in islice(io.StringIO(sample, newline=""), _LINES)]
    filled = [line for line in lines if line]
    with_commas = [line for line in filled if "," in line][:NEAR]
    if not dialect.is_one_column and not all(map(_PADDING.search, with_commas)):
        return None
    if len(filled) < 3 or not _is_aligned(filled):
        return None
    for titles in range(min(_TITLES, len(filled) - 2)):
        if not _PADDING.search(filled[titles]):
            continue
        cuts = _find_cuts(filled[titles:])
        start = lines.index(filled[titles])
        rows = [[line] if at < start else _split_line(line, cuts) for at, line in enumerate(lines[: layout.SAMPLE])]
        found = layout.find_header(rows)
        if len(cuts) > 1 and found.header_rows == (start,) and _is_header(rows[start], rows[start + 1 :]):
            says = _("The file has columns of fixed width. They were told apart by the blanks between them.")
            findings = [note("fixed-width", says), *layout.header_findings(rows, found)]
            return Aligned(cuts, found, layout.names(rows, found), findings)
    says = _(
        "The file has columns of fixed width, and it cannot be seen where each ends or what it is called. Each line "
        "was read as one cell, without a header. Cut it by its dictionary and save it as CSV."
    )
    return Aligned((0,), Layout((), 0, ()), [""], [warning("fixed-width-uncut", says)])


def _bare(line: str) -> str:
    line = line.rstrip("\r\n")
    return "" if _RULE.fullmatch(line) else line


def _is_aligned(lines: Sequence[str]) -> bool:
    """Say whether blanks fill most lines up to the same place, or up to a number that ends at the same."""
    places: Counter[int] = Counter()
    for line in lines:
        places.update({gap.end() for gap in _PADDING.finditer(line)})
        places.update({-number.end() for number in re.finditer(r"(?<=\S {2}) *[-$]?\d[\d.,]*", line)})
    if max(places.values(), default=0) >= max(3, _MOST * len(lines)):
        return True
    # Lines that are all as long, though their words are not.
    padded = sum("   " in line for line in lines)
    return len({len(line) for line in lines}) == 1 and padded * 2 > len(lines)


def _find_cuts(lines: Sequence[str]) -> tuple[int, ...]:
    """Return where columns begin: after a place that is blank in every line, and wider than a space in some."""
    used = {at for line in lines for at, letter in enumerate(line) if letter != " "}
    starts = sorted(at for at in used if at - 1 not in used)[1:]
    wide = [at for at in starts if any(line[at - 2 : at].isspace() or line[at : at + 1] == " " for line in lines)]
    # Below one name of the header, pieces are one column.
    pieces = list(pairwise([*wide, _LONGEST]))
    return (0, *(start for start, stop in pieces if lines[0][start:stop].strip()))


def _is_header(cells: Cells, below: Sequence[Cells]) -> bool:
    """Say whether a line surely names columns: it stands over numbers, over a drawn line, or in other letters."""
    if not all(cell and (kind_of(cell) == "year" or not re.search(r"\d{3}|  ", cell)) for cell in cells):
        return False
    names, firsts = "".join(map(text_of, cells)), ["".join(map(text_of, row)) for row in below]
    is_other = any(case(names) and not any(map(case, firsts)) for case in (str.isupper, str.islower))
    return is_other or not all(firsts[:1]) or bool(named_columns(cells, below))


def _split_line(line: str, cuts: Sequence[int]) -> list[str | None]:
    return [line[start:stop].strip() or None for start, stop in pairwise([*cuts, len(line) + cuts[-1]])]


def read_records(text: Path, skipped: int, cuts: Sequence[int], findings: list[Finding]) -> Iterator[Row]:
    """Yield each line with its number, cut in cells; one that would be cut inside a word stays whole, and is told."""
    whole: list[int] = []
    has_begun = False  # titles stand above the columns
    with text.open(encoding="utf-8", errors="replace", newline="") as file:
        file.seek(skipped)
        for number, line in enumerate(map(_bare, file), start=1):
            if len(cuts) == 1:
                yield number, [line or None]
            elif any(line[at - 1 : at].strip() for at in cuts[1:]):
                whole += [number] * has_begun
                yield number, [line.strip(), *[None] * (len(cuts) - 1)]
            else:
                has_begun |= bool(_PADDING.search(line))
                yield number, _split_line(line, cuts)
    says = ngettext(
        "1 line does not keep to the width of the columns. All of it was put in the first: mend it in the file.",
        "%(n)s lines do not keep to the width of the columns. All of each was put in the first: mend them in the file.",
    )
    if whole:
        at = map(Example, whole[:MOST_EXAMPLES])
        findings.append(warning("out-of-columns", says, count=len(whole), at=at).as_loss())
