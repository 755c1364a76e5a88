"""Where a table stands among the rows of a file: titles above the header, headers of several rows, totals, footers.

The rules, and why. They look at what is filled and at the kind of what is written, never at the file's name.

1. *A title is narrow, a header is wide.* The header begins at the first row that fills at least 60 % of the columns
   that the table's rows fill; what stands above it is a title. A wide row is never passed over, except one that begins
   with a label (“Dependencia:”), so that no row of data can be taken for a title.
2. *Group headings need what is below them.* A row joins the header if it names the gaps or tells apart the repeated
   names of its neighbour, or if its cells are merged over several columns. A row above a header that is whole without
   it is a title; a row below it that could be data is data.
3. *A header names.* If the first wide row has a number, a date, a key or a person like those of the column below, and
   no word above a column of numbers, it is data and the file has no header. Years and 1, 2, 3… are names
   (“Municipio, 2019, 2020”).

The national transparency formats are known by sipot.py, before any of these rules.
What stands at the end is told by ending.py, what stands among the rows by body.py.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import islice, pairwise, takewhile

from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Example, Finding, Severity, note, warning
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled
from tequio.tables.reading.comments import is_comment, is_remark, is_sentence, uncomment_name
from tequio.tables.reading.ending import TAIL, TOTAL, Tail, in_tens, tail, tail_findings, without_tail
from tequio.tables.reading.likeness import (
    NEAR,
    TYPED,
    column_of,
    could_name,
    counts_up,
    find_figures,
    is_data,
    is_usual_name,
    named_columns,
    names_nothing,
    recurring_columns,
    row_text,
)
from tequio.tables.reading.sipot import find_header_row

__all__ = [
    "SAMPLE",
    "TAIL",
    "Layout",
    "Span",
    "Tail",
    "find_header",
    "header_findings",
    "names",
    "tail",
    "tail_findings",
    "without_tail",
]

SAMPLE = 60  # rows at the top that find_header wants to see
_DEEPEST = 4  # rows of a header
_TALLEST = 10  # rows of a header whose cells are merged, with the blank ones
_WIDE, _NEARLY_ALL = 0.6, 0.9


@dataclass(frozen=True)
class Span:
    """Merged cells: their first and last row and column, counted from 0, all inclusive."""

    top: int
    left: int
    bottom: int
    right: int


@dataclass(frozen=True)
class Layout:
    """Where the header is: indices into the rows that were seen, counted from 0.

    `header_rows` is empty if the file has no header: the caller names the columns. `title_rows` are all above it, blank
    ones too.
    """

    header_rows: tuple[int, ...]
    first_data: int
    title_rows: tuple[int, ...]


# ---------------------------------------------------------------- the header


def find_header(rows: Sequence[Cells], merged: Iterable[Span] = ()) -> Layout:
    """Find the header among the first rows of a file; give it at least SAMPLE rows where the file has them."""
    seen = rows[:SAMPLE]
    if (known := find_header_row(seen)) is not None:
        return Layout((known,), known + 1, tuple(range(known)))
    spans = tuple(merged)
    is_titled = len(seen) > 2 and names_nothing(seen[0]) and len(where_filled(seen[1])) < 2
    start = _first_wide([[], *seen[1:]] if is_titled else seen)
    if start is None:
        return Layout((), 0, ())
    above = seen[start - 1] if start else []
    is_one_record = len(seen) == 2 and start == 1 and not text_of(above[0] if above else "") and could_name(above)
    if is_data(seen[start], seen[start + 1 :]) or (is_one_record and kind_of(seen[start][0]) == "number"):
        if stepped := _find_stepped(seen, start, spans):
            return Layout(stepped, stepped[-1] + 1, tuple(range(stepped[0])))
        filled = where_filled(above)
        # Programs leave the columns that number the rows without a name.
        if could_name(above) and (len(filled) >= 2 or 0 < filled[0] == len(seen[start]) - 1 < 3):
            return Layout((start - 1,), start, tuple(range(start - 1)))
        return Layout((), start, tuple(range(start)))
    if _is_first_total(seen[start], above):
        return Layout((start - 1,), start, tuple(range(start - 1)))
    if start == 1 and _is_short_header(above, seen[start], seen[start + 1 :]):
        return Layout((0,), 1, ())
    top, bottom = start, start
    while top > 0 and bottom - top < _DEEPEST - 1 and _heads(seen[top - 1], seen[top], _spans_over(spans, top - 1)):
        top -= 1
    while _goes_on(seen, top, bottom, spans) and bottom - top < _DEEPEST - 1:
        bottom += 1
    # A name that is merged down into the header belongs to it, and so does the rest of its row.
    reaching = (span.top for span in spans if top - _DEEPEST <= span.top < top <= span.bottom and _text_at(seen, span))
    top = min((at for at in reaching if could_name(seen[at]) and len(where_filled(seen[at])) > 2), default=top)
    return Layout(tuple(range(top, bottom + 1)), bottom + 1, tuple(range(top)))


def _find_stepped(rows: Sequence[Cells], start: int, spans: Sequence[Span]) -> tuple[int, ...]:
    """Return the rows of a header of merged cells of which none is wide, though together they name the columns."""
    above = (at for at in reversed(range(max(0, start - _TALLEST), start)) if where_filled(rows[at]))
    found = list(takewhile(lambda at: could_name(rows[at]) and not _is_label(rows[at]), above))
    top = min((span.top for span in spans if span.top in found and span.bottom > span.top), default=0)
    while top - 1 in found and len(where_filled(rows[top - 1])) > 1:
        top -= 1
    found = [at for at in found if at >= top]
    while found and len(where_filled(rows[found[-1]])) == 1:  # titles
        found.pop()
    named = {column for at in found for column in where_filled(rows[at])}
    used = set(where_filled(rows[start]))
    is_merged = any(span.top in found and span.bottom > span.top for span in spans)
    return tuple(reversed(found)) if is_merged and len(found) > 1 and len(used & named) >= 0.8 * len(used) else ()


def names(rows: Sequence[Cells], layout: Layout, merged: Iterable[Span] = ()) -> list[str]:
    """Return the names of the columns as they are written; the rows of a header are joined “Group / Subgroup”."""
    spans = tuple(merged)
    header = [list(rows[index]) for index in layout.header_rows]
    width = max((len(row) for row in header), default=0)
    for row in header:
        row.extend([None] * (width - len(row)))
    if len(header) > 1:
        for index, (upper, lower) in zip(layout.header_rows, pairwise([*header, []]), strict=True):
            _spread(upper, lower, _spans_over(spans, index))
    found = [_join_names([row[column] for row in header]) for column in range(width)]
    # “#clave” is a header written as a comment; “# de casos” is a number of cases.
    if len(found) > 1 and not any(name.startswith("#") for name in found[1:]):
        has_comments = any(is_comment(row) for index, row in enumerate(rows) if index not in layout.header_rows)
        found[0] = uncomment_name(found[0], column_of(rows[layout.first_data :], 0), has_comments=has_comments)
    return found


def _spread(upper: list[str | None], lower: Cells, spans: Sequence[Span]) -> None:
    """Repeat a group's name over its columns: as far as it is merged or, without merged cells, to the next name."""
    for span in spans:
        name = upper[span.left] if span.left < len(upper) else None
        for column in range(span.left + 1, min(span.right + 1, len(upper))):
            upper[column] = upper[column] or name
    if spans:
        return
    for column in range(1, len(upper)):
        if not upper[column] and column < len(lower) and text_of(lower[column]) and text_of(lower[column - 1]):
            upper[column] = upper[column - 1]


def _join_names(parts: Sequence[str | None]) -> str:
    named = [" ".join(part.split()) if len(parts) > 1 else part for part in parts if part and part.strip()]
    distinct = [part for index, part in enumerate(named) if index == 0 or part != named[index - 1]]
    whole = " / ".join(distinct)
    return re.sub(r"(?<=[^\W\d])- / (?=[a-záéíóúñ])", "", whole) if len(distinct) > 1 else whole  # a word cut in two


def _first_wide(rows: Sequence[Cells]) -> int | None:
    counts = [len(where_filled(row)) for row in rows]
    often = Counter(count for count in counts if count)
    if not often:
        return None
    # One ragged row must not make all others look narrow: the widest count that is seen twice.
    width = max((count for count, times in often.items() if times > 1), default=max(often))
    # Where rows are sparse, only the header tells the width: it names columns that the rows below fill by turns.
    widest = counts.index(max(counts))
    used = {column for row in rows[widest + 1 :] for column in where_filled(row)}
    if could_name(rows[widest]) and widest < _DEEPEST * 2 and max(counts[:widest], default=0) < max(2, width):
        width = max(width, len(used & set(where_filled(rows[widest]))))
    # A form with nothing to report has more titles than rows: its header is known by its names.
    if width == 1 and widest < _TALLEST * 2 and _is_usual_header(rows[widest]):
        width = counts[widest]
    least = max(1, min(2, width), width * _WIDE)
    wide = [index for index, count in enumerate(counts) if count >= least]
    unlabelled = (index for index in wide if not _is_label(rows[index]) and not is_remark(rows, index, width))
    return _skip_numbers(rows, list(islice(unlabelled, 3)) or wide)


def _is_usual_header(row: Cells) -> bool:
    begins = [text_of(row[column]).split()[0] for column in where_filled(row)]
    return could_name(row) and not is_sentence(row) and sum(map(is_usual_name, begins)) > 1


def _skip_numbers(rows: Sequence[Cells], wide: Sequence[int]) -> int:
    """Return the first wide row, or the header below one or two that give its columns numbers, as official forms do."""
    for place, index in enumerate(wide[:3]):
        row = rows[index]
        if not all(text_of(row[column]).isdecimal() for column in where_filled(row)):
            is_joined = all(map(where_filled, rows[wide[0] : index]))
            is_header = place and is_joined and could_name(row) and len(named_columns(row, rows[index + 1 :])) > 1
            return index if is_header and "year" not in map(kind_of, rows[wide[0]]) else wide[0]
    return wide[0]


def _is_first_total(row: Cells, above: Cells) -> bool:
    """Say whether a row is a total with its figures, each below a name: a cross table names only those columns."""
    figures = find_figures(row)
    is_called = any(TOTAL.fullmatch(text_of(cell)) for cell in row[: min(figures, default=0)])
    return is_called and could_name(above) and set(figures) <= set(where_filled(above))


def _is_short_header(row: Cells, first: Cells, below: Sequence[Cells]) -> bool:
    """Say whether a line of a few names heads rows of words alone; a title with commas has spaces after them."""
    is_names = 1 < len(row) == len(where_filled(row)) < len(first) and could_name(row) and not is_comment(row)
    return is_names and not is_sentence(row) and not named_columns(first, below)


def _is_label(row: Cells) -> bool:
    filled = where_filled(row)
    return len(filled) <= 2 and text_of(row[filled[0]]).endswith(":")


def _heads(upper: Cells, lower: Cells, spans: Sequence[Span]) -> bool:
    """Say whether a row is the upper part of the header that another row begins."""
    over, under = where_filled(upper), where_filled(lower)
    if not over or is_comment(upper) or not could_name(upper) or len(over) >= len(set(over) | set(under)):
        return False
    last = max(*over, *under)
    grouped = [span for span in spans if span.right > span.left and (span.left, span.right) != (0, last)]
    if grouped and any(text_of(lower[column]) for span in grouped for column in _span_columns(span, lower)):
        most = len(under) - 1 if grouped[0].left else _NEARLY_ALL * (len(under) - 1)  # a title may fall a little short
        return len(over) > 1 or grouped[0].right - grouped[0].left < most
    return len(over) > 1 and _needs(lower, upper)


def _needs(lower: Cells, upper: Cells) -> bool:
    """Say whether a row of names has gaps, or repeats itself, where the row above tells which is which."""
    above = list(upper) + [None] * (len(lower) - len(upper))
    inside = range(len(lower))
    gaps = [column for column in inside if not text_of(lower[column]) and text_of(above[column])]
    here = [text_of(cell) for cell in lower if text_of(cell)]
    repeats = len(set(here)) < len(here)
    if not gaps and not repeats:
        return False
    spread = list(above)
    _spread(spread, lower, ())
    whole = [(text_of(spread[column]), text_of(lower[column])) for column in inside if text_of(lower[column])]
    return len(set(whole)) == len(whole)


def _goes_on(rows: Sequence[Cells], top: int, index: int, spans: Sequence[Span]) -> bool:
    """Say whether the row below belongs to the header that reaches from one row to another."""
    if index + 1 >= len(rows):
        return False
    upper, lower = rows[index], rows[index + 1]
    is_names = could_name(lower) or counts_up(lower) or not where_filled(lower)
    if is_names and any(span.top <= index < span.bottom and _text_at(rows, span) for span in spans):
        return True
    over, under = set(where_filled(upper)), set(where_filled(lower))
    if not over or not under or not could_name(lower) or not could_name(upper):
        return False
    below = [row for row in rows[index + 2 :] if where_filled(row)]
    doubled = {at for at in over if at - 1 in over and upper[at] == upper[at - 1]}  # a group, written over each column
    if doubled and doubled <= set(named_columns(lower, below)):
        return True
    # A row of data fills what the header names; the next row of a header fills what the one above left open.
    named = {column for row in rows[top : index + 1] for column in where_filled(row)}
    gaps = {column for column in under - over if column > min(over) or column not in named}
    heads = {column for column in over if column + 1 in gaps}
    if len(under) > 1 and min(under) == max(named) + 1 and not recurring_columns(lower, below):
        return any(column_of(below[:1], column) for column in named)  # it goes on where the row above ends
    if not gaps or not heads <= under or set(range(min(named | under), max(under))) - named - under:
        return False
    if (gaps | heads) & set(named_columns(lower, below)):
        return True
    if not heads or (gaps | heads) & set(recurring_columns(lower, below)):
        return False
    parts = [text_of(lower[column]) for column in gaps | heads]
    repeats = len(heads) > 1 and 1 < len(set(parts)) < len(parts)
    is_merged = any(span.left in heads and span.right > span.left for span in _spans_over(spans, index))
    first = min(named | under)
    lacks_first = first not in under and len(column_of(below, first)) == len(below[:NEAR]) > 0
    return repeats or lacks_first or (is_merged and over & under == heads)


def _text_at(rows: Sequence[Cells], span: Span) -> bool:
    return span.left < len(rows[span.top]) and bool(text_of(rows[span.top][span.left]))


def _spans_over(spans: Sequence[Span], row: int) -> list[Span]:
    return [span for span in spans if span.top <= row <= span.bottom]


def _span_columns(span: Span, row: Cells) -> range:
    return range(span.left, min(span.right + 1, len(row)))


# ---------------------------------------------------------------- what is said


def header_findings(rows: Sequence[Cells], layout: Layout, numbers: Sequence[int] | None = None) -> list[Finding]:
    """Say where the header was found; `numbers` are the rows' numbers in the file, 1, 2, 3… without them."""
    at = numbers if numbers is not None else range(1, len(rows) + 1)
    found: list[Finding] = []
    titles = [(at[index], rows[index]) for index in layout.title_rows if where_filled(rows[index])]
    row = at[layout.header_rows[0] if layout.header_rows else layout.first_data] if titles else 0
    if _holds_table([cells for _number, cells in titles]) and find_header_row(rows) is None:
        says_above = _(
            "The table that was read begins in row %(row)s. The rows above it seem another table, and are not in the "
            "data. Put each table in a file or sheet of its own."
        )
        found += (one.as_loss() for one in in_tens("table-above", Severity.WARNING, says_above, titles, row=row))
    elif titles:
        says = ngettext(
            "The table begins in row %(row)s; the row above it is kept as a title.",
            "The table begins in row %(row)s; the %(n)s rows above it are kept as a title.",
        )
        found += in_tens("header-below-title", Severity.NOTE, says, titles, row=row)
    if len(layout.header_rows) > 1:
        parts = [Example(at[index], row_text(rows[index])) for index in layout.header_rows]
        says_parts = _("The header has %(n)s rows; their names are joined with “ / ”.")
        found.append(note("header-of-several-rows", says_parts, count=len(parts), at=parts))
    if len(layout.header_rows) == 1 and _is_doubtful(rows[layout.header_rows[0]], rows[layout.first_data :]):
        says_doubt = _(
            "The row that was taken for the header may be data, or a line of a form. Look at the names of the columns; "
            "if they are wrong, put the right ones in the first row."
        )
        found.append(warning("header-in-doubt", says_doubt, at=[Example(at[layout.header_rows[0]])]))
    if not layout.header_rows and layout.first_data < len(rows) and where_filled(rows[layout.first_data]):
        says_none = _(
            "The first row holds data like the rows below it: the file has no header, so the columns get numbers."
        )
        found.append(warning("no-header", says_none, at=[Example(at[layout.first_data])]))
    return found


def _is_doubtful(header: Cells, below: Sequence[Cells]) -> bool:
    """Say whether a header has figures or a label with its answer, or the next wide row is called more like one."""
    is_answered = any(text_of(one).endswith(":") and kind_of(after) in TYPED for one, after in pairwise(header))
    first = next((row for row in below if len(where_filled(row)) > 1), [])
    is_outdone = could_name(first) and sum(map(is_usual_name, first)) > 2 and not any(map(is_usual_name, header))
    return bool(find_figures(header)) or is_answered or is_outdone


def _holds_table(rows: Sequence[Cells]) -> bool:
    """Say whether rows that were taken for a title have names, and below them numbers, dates or rows of words."""
    wide = [row for row in rows if len(where_filled(row)) > 1 and not _is_label(row) and not is_comment(row)]
    if any(could_name(row) and len(named_columns(row, [below])) > 2 for row, below in pairwise(wide)):
        return True
    for index, row in enumerate(wide[:-2]):
        below = wide[index + 1 :]
        if max(where_filled(one)[-1] for one in below) > where_filled(row)[-1]:
            continue
        if any("text" not in map(kind_of, column_of(below, column)) for column in named_columns(row, below)):
            return True
        is_even = all(where_filled(one) == where_filled(row) for one in below[:2])
        if is_even and sum(map(is_usual_name, row)) > 1 and not any(is_usual_name(one[0]) for one in below[:2]):
            return True
    return False
