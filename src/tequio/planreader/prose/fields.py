"""The rows below the title of a commitment, cut into fields."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Sequence
from dataclasses import dataclass, field

from tequio.paper.text import Line, Passage
from tequio.planreader.columns import name_column
from tequio.planreader.dates import is_date, says_month
from tequio.planreader.items import has_marks, name_label
from tequio.planreader.prose.labels import classify_label, split_label, trim_heading
from tequio.planreader.rows import Row

# Fields that one line answers.
_SHORT = ("title", "party", "start", "end", "period", "status")
_STEP = re.compile(r"\W{0,9}(?:hito|actividad|paso|tarea|etapa|accion) \d")
_SENTENCE = re.compile(r"\s*(?:el|la|los|las|se|est[aeo]s?|hay|para ello) ")
_LONGEST_HEADING = 100


@dataclass
class Field:
    """A label with what stands beside and below it. Kind: one of labels.py; prose without a label is "text"."""

    kind: str
    label: Passage | None = None
    rows: list[Row] = field(default_factory=list)

    @property
    def value(self) -> Passage | None:
        """Its words; the cells of a row stand in one line."""
        lines: list[Line] = []
        for row in self.rows:
            cells = row.filled_cells
            joined = " · ".join(" ".join(cell.text.split()) for cell in cells)
            lines += cells[0].lines if len(cells) == 1 else [Line(row.first, joined)]
        return Passage(tuple(lines)).strip() if any(line.text for line in lines) else None


def is_heading(row: Row, stressed: Container[int]) -> bool:
    """Say whether a row is a few words alone in bold, in capitals, or in the style of a title."""
    text = row.text.strip()
    if len(row.filled_cells) != 1 or len(text) > _LONGEST_HEADING or re.search(r":\W*\w", text):
        return False
    return row.first in stressed or text.startswith(("#", "**")) or (text.isupper() and " " in text)


def split_fields(rows: Sequence[Row], stressed: Container[int]) -> list[Field]:
    """Return the fields of one commitment, in order."""
    splitter = _Splitter(stressed, Counter(name_label(row.text) for row in rows))
    for row in rows:
        if len(row.filled_cells) > 1 or (row.is_table and splitter.width and len(row.pieces) == splitter.width):
            splitter.add_cells(row)
        elif not row.is_blank:
            splitter.add_line(row)
        elif splitter.last.rows:
            splitter.last.rows.append(row)
    return [one for one in splitter.fields if one.label or one.rows]


@dataclass
class _Splitter:
    """`details` counts the labels that may be a milestone's own; `width` is that of the table that is being read."""

    stressed: Container[int]
    details: Counter[str]
    fields: list[Field] = field(default_factory=lambda: [Field("text")])
    width: int = 0

    @property
    def last(self) -> Field:
        return self.fields[-1]

    def add_cells(self, row: Row) -> None:
        cells = row.filled_cells
        columns = [name_column(cell.text) for cell in cells]
        kinds = [classify_label(cell.text) for cell in cells]
        is_header = 2 * sum(bool(a or b) for a, b in zip(columns, kinds, strict=True)) > len(cells) > 1
        is_pair = len(cells) == 2 and len(cells[0].text) <= _LONGEST_HEADING
        if self.width and not (is_pair and len(row.pieces) != self.width and kinds[0]) and not is_header:
            self.last.rows.append(row)
        elif is_header or (self.last.label and not self.last.rows and not kinds[0]):
            self._open_table(row, set(columns))
        elif is_pair or (len(cells) % 2 == 0 and all(kinds[::2])):
            for label, value in zip(cells[::2], cells[1::2], strict=True):
                self._open(label, value)
        else:
            self._open_table(row, set(columns))

    def add_line(self, row: Row) -> None:
        [cell] = row.filled_cells
        labelled = split_label(cell)
        if self._is_detail(row):
            self.last.rows.append(row)
        elif _STEP.match(row.flat):
            self._add_to("milestones", row)
        elif labelled and self._is_label(*labelled):
            self._open(*labelled)
        elif self._is_bare_label(row):
            self._open(cell, cell.cut(0, 0))
        elif has_marks(cell.lines):
            is_step = says_month(cell) and self.last.kind in ("text", *_SHORT) and not is_date(cell)
            self._add_to("milestones" if is_step else self.last.kind, row)
        else:
            is_closed = bool(self.width) or (self.last.kind in _SHORT and bool(self.last.rows))
            # What follows who answers may be her name: it waits beside the draft, unless it is a sentence.
            after = "text" if cell.text.rstrip().endswith(".") and not self.width else "private"
            self._add_to(after if is_closed else self.last.kind, row)

    def _is_detail(self, row: Row) -> bool:
        """Tell "Responsable: …" of the milestone above from that of the commitment."""
        name, above = name_label(row.text), self.last.rows
        if self.last.kind != "milestones" or self.width or not above or name in ("", "text") or above[-1].is_blank:
            return False
        is_undated = name in ("start", "end", "when") and len(above) <= 3 and not says_month(above[0].passage)
        return row.text[0].isspace() or self.details[name] > 1 or is_undated or name == "means"

    def _is_label(self, label: Passage, value: Passage) -> bool:
        if classify_label(label.text) not in ("", "milestones"):
            return True
        if is_date(trim_heading(label)):
            return False
        is_listed = has_marks(label.lines) and not re.match(r"\*\S", label.text)
        if not value.is_blank and (is_listed or (self.last.kind == "milestones" and is_date(value))):
            return False
        return not _SENTENCE.match(label.flat) and trim_heading(label).text.lstrip("¿")[:1].isupper()

    def _is_bare_label(self, row: Row) -> bool:
        kind = classify_label(row.text)
        if self.last.kind == "milestones" and not self.width and has_marks(row.passage.lines):  # "1. Diagnóstico"
            return is_heading(row, self.stressed) and not says_month(row.passage)
        if kind and kind != "private" and (kind != "milestones" or self.last.kind != kind):
            return not says_month(row.passage)
        is_answer = self.last.kind in (*_SHORT, "private") and not self.last.rows
        is_item = self.last.kind == "milestones" and says_month(row.passage)
        is_short = bool(kind) and len(row.text.split()) <= 3
        return is_short or (is_heading(row, self.stressed) and not is_answer and not is_item)

    def _open(self, label: Passage, value: Passage) -> None:
        self.width = 0
        rows = [] if value.is_blank else [Row((value,))]
        self.fields.append(Field(classify_label(label.text) or "section", label, rows))

    def _open_table(self, row: Row, columns: set[str]) -> None:
        is_dated = bool(columns & {"start", "end", "when"})
        is_announced = self.last.label is not None and not self.last.rows
        is_section = is_announced and self.last.kind == "section" and not is_dated
        if ("text" in columns and not is_section) or (is_dated and columns & {"means", "target", "responsible"}):
            self._add_to("milestones", row)
        elif columns & {"person", "email", "phone", "post"}:
            self._add_to("party" if is_announced and self.last.kind == "party" else "private", row)
        elif is_announced or (self.last.kind == "section" and not self.width):
            self.last.rows.append(row)
        else:
            self._add_to("milestones" if is_dated or any(map(is_date, row.filled_cells)) else "private", row)
        self.width = len(row.pieces)

    def _add_to(self, kind: str, row: Row) -> None:
        self.width = 0
        if self.last.kind != kind:
            self.fields.append(Field(kind))
        self.last.rows.append(row)
