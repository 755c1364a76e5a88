"""The table of a sheet: its headings, on one row or on several, the titles above it, and the rows that hold data."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from itertools import islice

from tequio.paper.text import flat
from tequio.planreader.matrix.headings import M, count_meanings, find_meanings
from tequio.planreader.matrix.sheets import HEADER_ROWS, MOST_COLUMNS, Cells, Sheet
from tequio.planreader.matrix.values import has_words, is_blank, is_date

_TOTAL = re.compile(r"(?:(?:sub|gran |grand )?total(?:es|s)?|suma|promedio|average|avance (?:global|general|total))\b")
_NOTE = re.compile(
    r"(?:notas?|notes?|fuentes?|fonte|source)(?: \d)? ?:|\*|# "
    r"|(?:fecha de (?:corte|elaboracion)|ultima actualizacion)\b"
)
_SIGNATURE = re.compile(
    r"(?:elaboro|reviso|autorizo|aprobo|valido|vo\.? ?bo\.?|visto bueno|atentamente|(?:nombre y )?firmas?|signature"
    r"|assinatura|(?:elabor|revis|apro[bv]|autoriz)ado por|(?:prepared|approved|reviewed) by) ?(?:[:\n,]|$)|_{5}"
)


@dataclass
class Table:
    """Rows by their number."""

    headings: dict[int, tuple[str, ...]]
    above: dict[int, Cells]
    rows: dict[int, Cells] = field(default_factory=dict)
    aside: dict[int, Cells] = field(default_factory=dict)  # totals, notes and signatures
    below: dict[int, Cells] = field(default_factory=dict)  # another table, with other headings
    bands: set[int] = field(default_factory=set)  # rows that begin with a cell merged across

    def heading(self, column: int) -> str:
        """Return a heading as people would write it: "Valores_OGP" is "Valores OGP"."""
        words = " ".join(" / ".join(self.headings[column]).replace("_", " ").split())
        return words[:1].upper() + words[1:]

    def values(self, column: int) -> list[str]:
        """Return the filled cells of a column, without those that stand alone in their row, if it has others."""
        rows = [cells for cells in self.rows.values() if column in cells]
        return [cells[column] for cells in [cells for cells in rows if len(cells) > 1] or rows]


def find_header(sheet: Sheet) -> int:
    """Return the row at which the headings begin: the first that names much, or else the first full one."""
    top = {number: list(cells.values())[:MOST_COLUMNS] for number, cells in islice(sheet.rows.items(), HEADER_ROWS)}
    known = {number: count_meanings(cells) for number, cells in top.items()}
    widest, most = max(map(len, top.values())), max(known.values())
    full = next(number for number, cells in top.items() if len(cells) > 0.6 * widest)
    best = next(number for number in top if known[number] == most)
    if most < 2 or (most == 2 and best > full + 1 and len(top[full]) >= len(top[best]) > 3):
        best = full
    return best - 1 if len(top.get(best - 1, ())) > 1 and _is_subheader(sheet, best) else best


def _is_subheader(sheet: Sheet, number: int) -> bool:
    """Say whether a row divides headings of the row above: "Inicio" and "Fin" below "Fechas"."""
    upper, lower = sheet.rows.get(number - 1, {}), sheet.rows.get(number, {})
    own = {at: said for at, said in lower.items() if upper.get(at) != said}
    if len(own) < 2 or not own.keys() - upper.keys() or len(own) > MOST_COLUMNS:
        return False
    if any(_holds_data(said) for said in own.values()):
        return False
    if any(said.endswith(":") for said in upper.values()) and count_meanings(upper.values()) < 3:
        return False
    named = sum(bool(find_meanings(said)) or is_date(said) for said in own.values())
    main = [at for at, said in upper.items() if {M.TITLE, M.ACTIVITY} & dict(find_meanings(said)).keys()]
    if any(at in own and not find_meanings(own[at]) and not is_date(own[at]) for at in main):
        return False
    return bool(main) or len(own) < len(lower) or 2 * named > len(own) or count_meanings(own.values()) > 2


def _holds_data(said: str) -> bool:
    """Say whether a cell is an address, or a date with its day."""
    return "@" in said or (
        len(re.findall(r"\d+", said)) > 2 - has_words(said) and is_date(said) and not re.search("(?i)trim|semes", said)
    )


def read_table(sheet: Sheet, header: int) -> Table:
    """Return the table whose headings begin at a row; 0 for one without headings."""
    last = header
    while header and last < header + 2 and _is_subheader(sheet, last + 1):
        last += 1
    table = Table({}, {number: cells for number, cells in sheet.rows.items() if number < header})
    heads = [sheet.rows.get(number, {}) for number in range(header, last + 1)]
    is_signed = False
    for number, whole in sheet.rows.items():
        if number <= last or any(_is_repeated(whole, head) for head in heads):
            continue
        if table.below or (table.rows and number - 1 not in sheet.rows and _is_header(whole)):
            table.below[number] = whole
            continue
        cells = {at: said for at, said in whole.items() if not is_blank(said)}
        words = [flat(said) for said in cells.values() if has_words(said)]
        if is_signed or any(_SIGNATURE.match(flat(said)) for said in islice(whole.values(), 2)):
            is_signed = not any(map(is_date, cells.values())) or len(cells) < 3
        if cells:
            (table.aside if is_signed or _is_remark(words, cells) else table.rows)[number] = cells
        if any(sheet.wide.get((number, at), at) > at + 1 for at in islice(cells, 2)):
            table.bands.add(number)
    for column in sorted({at for cells in (*heads, *table.rows.values()) for at in cells})[: MOST_COLUMNS + 1]:
        groups = [_find_group(sheet, number, column) for number in range(header, last)]
        table.headings[column] = tuple(dict.fromkeys(filter(None, [*groups, heads[-1].get(column)])))
    return table


def _is_repeated(cells: Cells, head: Cells) -> bool:
    return cells.keys() == head.keys() and all(flat(cells[at]) == flat(head[at]) for at in cells)


def _is_header(cells: Cells) -> bool:
    is_short = all(said.count(" ") < 3 and not re.search(r"\d", said) for said in cells.values())
    return len(cells) > 1 and is_short and all(map(find_meanings, cells.values()))


def _is_remark(words: list[str], cells: Cells) -> bool:
    """Tell a total or a note from an activity that begins alike, which has a date or somebody who answers."""
    if len(cells) == 1 and words and _NOTE.match(words[0]):
        return True
    if any(_TOTAL.fullmatch(said.rstrip(": ")) for said in words[: 1 if len(words) > 2 else 2]):
        return True
    return (
        len(words) == 1
        and (len(cells) > 1 or words[0][-1] in "0123456789%")
        and bool(_TOTAL.match(words[0]))
        and not any(map(is_date, cells.values()))
    )


def _find_group(sheet: Sheet, number: int, column: int) -> str:
    """Return the heading above a column; where nothing is merged, it stands over the first column of its group."""
    upper, lower = sheet.rows.get(number, {}), sheet.rows.get(number + 1, {})
    first = max((at for at in upper if at <= column), default=column)
    reaches = sheet.wide.get((number, first), first) >= column if sheet.wide else first in lower and column in lower
    return upper.get(first, "") if first == column or reaches else ""
