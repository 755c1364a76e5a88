"""Fields that a form lacks, guessed from its unknown labels: by a key word, or by a list of dated things to do."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence

from tequio.paper.text import Passage, flat
from tequio.planreader.dates import says_month
from tequio.planreader.headings import Heading, first_cell
from tequio.planreader.keywords import guess_field
from tequio.planreader.rows import Row
from tequio.planreader.strangers import strip_number

_LABEL = re.compile(r"[^:?\n]{3,100}(?:\?:?|:|$)[*_]*")
_DOING = re.compile(r"[A-ZÁÉÍÓÚ]\w+[aei]r\b")
_FEWEST = 2


def guess_headings(rows: Sequence[Row], named: Sequence[Heading], labels: Container[int]) -> Iterator[Heading]:
    """Yield a heading for each missing field that a label suggests; `labels` are the rows that stand as headings do."""
    known, taken = {one.field for one in named}, {one.row for one in named}
    for at, row in enumerate(rows if len(known) >= _FEWEST else ()):
        place, number = first_cell(row)
        label = _LABEL.match(row.pieces[place].text) if place >= 0 and at not in taken else None
        if label is None:
            continue
        beside = [cell for cell in row.pieces[place + 1 :] if not cell.is_blank]
        is_label = at in labels or (at < named[0].row and bool(beside))
        field = guess_field(flat(strip_number(label[0])).strip(" ¿?:*_")) if is_label else ""
        is_alone = row.pieces[place].cut(label.end()).is_blank
        below = (
            [Passage((line,)) for line in beside[0].lines] if beside else [one.passage for one in rows[at + 1 : at + 3]]
        )
        if not field and is_label and is_alone and _lists_steps(below):
            field = "milestones"
        if field and field not in known:
            known.add(field)
            shape = "beside" if beside else "cell" if row.is_table else "line"
            sign = ":" if re.search("[:?]", label[0]) and not beside else ""
            yield Heading(
                at,
                place,
                shape,
                field,
                False,
                number,
                sign,
                0,
                label.end(),
                bool(beside) or not is_alone,
                is_guessed=True,
            )


def _lists_steps(lines: Sequence[Passage]) -> bool:
    return len(lines) >= _FEWEST and all(map(says_month, lines)) and any(_DOING.search(line.text) for line in lines)
