"""Which rows at the end of a table are no data: totals, footers, and what a spreadsheet left behind.

From the last row upwards, until a row of data:

- A *footer* says so itself (“Fuente: INEGI”, “Elaboración propia”). A word is not enough: “Fuentes Brotantes” is a
  place and “Elaboración del manual” a task. Any other lone text is a footer only below a total, a footer or a blank
  row, or in a column of numbers or dates; so is a lone number far from the first column. Below a table of numbers, a
  long text that cites something (a link, or names and a year) is one too.
- A row of numbers without a first cell is a footer too, if it is the last and stands below one.
- A *total* begins with a total's word and has only numbers besides. If the same word stands in that column among the
  data too, it is a category and no total.
- A *stray* row has nothing but a zero, where the rows above are filled.
"""

from __future__ import annotations

import re
from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from tequio.kit.tongue import Says, ngettext
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, Severity
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled
from tequio.tables.reading.likeness import TYPED, is_filler, row_text, usual_kinds
from tequio.tables.reading.sheet import Row

TAIL = 200  # rows at the end that tail wants to see
_NOTES = 20  # more lone texts than these, far from the first column, are sparse data
_COUNTED = 5  # rows, of which a number below them may be the count
_LONG = 12  # letters of a text that neighbours seldom share

TOTAL = re.compile(
    r"(?:(?:gran|grand)\s+)?(?:sub\s?-?)?(?:total(?:es)?|t o t a l(?: e s)?|sumas?|sum)"
    r"(?:\s+(?:general(?:es)?|global|nacional|estatal|municipal|anual|final|acumulado|total))?(?:\s*(?:\*+|\d/))?\s*[:.=]?",
    re.IGNORECASE,
)
_FOOTER = compile_lazily(
    r"(?:fuentes?|notas?|sources?|notes?|elaboraci[oó]n|responsable|observaci[oó]n(?:es)?|actualizaci[oó]n|corte|"
    r"actualizad[oa]s?|consultad[oa]s?|incluye|excluye)(?:\s+(?:de\s+(?:los\s+)?(?:datos|informaci[oó]n)|\d+))?"
    r"\s*(?::|\.-|\.\s)|(?:fuentes?|notas?)(?:\s+\d{1,2})?$"
    r"|(?:elabor[oó]|revis[oó]|autoriz[oó])\s*(?::|$)|(?:elaboró|revisó|autorizó|vo\.?\s*bo|elaborad[oa]s?\s+(?:por|con)|"
    r"elaboraci[oó]n\s+propia|cifras\s+(?:preliminares|provisionales|revisadas|estimadas|al|en|a)|con\s+corte|"
    r"fecha\s+de\s+(?:corte|consulta|actualizaci[oó]n|elaboraci[oó]n|publicaci[oó]n)|[uú]ltima\s+actualizaci[oó]n|"
    r"(?:corte|actualizad[oa]s?|consultad[oa]s?)\s+(?:al?|el)\s+\d+|p[aá]gina\s+\d+|"
    r"bajo\s+protesta\s+de\s+decir\s+verdad|fin\s+del?\s+(?:archivo|documento|reporte))\b",
    re.IGNORECASE,
)
# These say it only where they stand alone in their row.
_FOOTNOTE = compile_lazily(
    r"\*|\d{1,2}/\s|\([\da-z]{1,2}\)\s|[a-z]/\s|[¹²³⁴⁵⁶⁷⁸⁹©]|Fuentes?\s+[A-Z]{3,}\b|\(?\d+ (?:rows?|filas?)\b"
)
_LEGEND = compile_lazily(r"(?:[^\W\d_]\.?){1,4}: [^\W\d_]")  # “Ha: Hectárea”, above another footer
# The call of a note, in a cell of its own.
_CALL = compile_lazily(r"(?:[a-zA-Z]|\d{1,2})/|/(?:[a-z]|\d{1,2})|\*{1,3}|[¹²³⁴⁵⁶⁷⁸⁹]/?")
_SUMMARY = compile_lazily(r"promedios?|medias?|medianas?|m[aá]ximos?|m[ií]nimos?|porcentajes?|%", re.IGNORECASE)
_CITATION = compile_lazily(r", .*\b(?:19|20)\d\d\W*$|https?://|www\.")
_NOTHING = compile_lazily(r"\$?\s*0+(?:[.,]0+)?\s*%?|\x1a")  # the second ends a file of DOS


@dataclass(frozen=True)
class Tail:
    """Which rows at the end are no data, by their numbers in the file."""

    totals: tuple[int, ...] = ()
    footers: tuple[int, ...] = ()
    strays: tuple[int, ...] = ()

    @property
    def numbers(self) -> set[int]:
        """All of them."""
        return {*self.totals, *self.footers, *self.strays}


def tail(rows: Sequence[Row], width: int) -> Tail:
    """Find totals and footers among the last rows; `width` is the number of columns. Give it TAIL rows and the end."""
    data = _Data(rows, width)
    totals: list[int] = []
    footers: list[int] = []
    strays: list[int] = []
    loose: list[Row] = []  # below a total or a footer they are footers, below data they are ragged data
    for index in range(len(rows) - 1, -1, -1):
        number, cells = rows[index][0], _unmerge(rows[index][1])
        filled = where_filled(cells)
        if not filled:
            is_column = len(loose) > _NOTES and all(where_filled(one)[0] > 1 for _number, one in loose)
            if not is_column and all(data.is_parted(one) for _number, one in loose):
                footers += dict(loose)
                loose = []
        elif (is_total := _is_total(cells, filled) or _is_count(rows, index)) or data.is_footer(cells, filled, footers):
            if is_total and any(_is_nameless(one) for _number, one in loose):  # its name may stand for them too
                break
            (totals if is_total else footers).append(number)
            footers += dict(loose)
            loose = []
        elif not loose and data.is_stray(cells, filled):
            strays.append(number)
        elif _is_loose(cells, filled, width) or (_is_nameless(cells) and not loose):
            loose.append((number, cells))
        else:
            break
    gone = {*totals, *footers, *strays}
    categories = {_first_label(cells) for number, cells in rows if number not in gone and where_filled(cells)}
    if not categories:  # everything would go: then nothing here is sure
        return Tail()
    cells_of = dict(rows)
    if any(_first_label(cells_of[number]) in categories for number in totals):
        totals, footers = [], [number for number in footers if number > max(totals)]
    return Tail(tuple(sorted(totals)), tuple(sorted(footers)), tuple(sorted(strays)))


def _unmerge(cells: Cells) -> list[str | None]:
    """Return a row with a long text only once, where merged cells repeat it."""
    return [
        None if cell == before and len(cell or "") > _LONG and kind_of(cell) == "text" else cell
        for before, cell in pairwise([None, *cells])
    ]


class _Data:
    """What the rows of data near the end are like, to tell others from them."""

    def __init__(self, rows: Sequence[Row], width: int) -> None:
        counts = [len(where_filled(cells)) for _number, cells in rows]
        wide = [index for index, count in enumerate(counts) if count > 1]
        counts = counts[: wide[-1] + 1] if wide else []
        self.width = width
        self.kinds = usual_kinds([rows[index][1] for index in wide[-30:]], width)
        self.is_dense = bool(wide) and counts.count(1) * 4 <= len(wide)
        firsts = (text_of(rows[index][1][0]) for index in wide if counts[index] * 2 > width)
        self.beginnings = Counter(text.partition(" ")[0] for text in firsts)
        self.longest = max((len(text_of(rows[index][1][0])) for index in wide), default=0)
        gaps = sum(1 for before, count in pairwise(counts) if before and not count)
        self.is_spaced = gaps > 1 and gaps * 2 > len(wide)

    def is_footer(self, cells: Cells, filled: Sequence[int], below: Sequence[int]) -> bool:
        first, text = filled[0], text_of(cells[filled[0]]).lstrip("“”\"«‘'")
        if len(filled) == 2 < self.width and first <= 1 and _CALL.fullmatch(text):
            return " " in text_of(cells[filled[1]]) and self.beginnings[text] < 2
        if self.width < 2 or kind_of(text) != "text":
            return False
        if ":" not in text and self.beginnings[text.partition(" ")[0]] > 1:  # “Nota 3” below “Nota 1” and “Nota 2”
            return False
        if len(filled) == 1:
            is_strange = first == 0 and self.kinds[0] in TYPED and text[0].isalpha() and not is_filler(text)
            is_long = first == 0 and max(40, 2 * self.longest) < len(text) < 1_000 and self.is_dense
            is_strange |= is_long and self.kinds.count("number") > 2 and bool(_CITATION.search(text))
            is_strange |= bool(below and _LEGEND.match(text))
            return is_strange or bool(_FOOTER.match(text) or (first <= 1 and _FOOTNOTE.match(text)))
        is_sentence = all((cells[column] or "").startswith(" ") for column in filled[1:]) and ":" in text
        is_few = len(filled) * 2 <= self.width or (len(filled) == 2 and text.endswith(":"))
        return first <= 1 and (is_few or is_sentence) and bool(_FOOTER.match(text))

    def is_parted(self, cells: Cells) -> bool:
        """Say whether a blank row above it is enough to part a row from the table."""
        return len(where_filled(cells)) == 1 and self.is_dense and not self.is_spaced

    def is_stray(self, cells: Cells, filled: Sequence[int]) -> bool:
        is_few = len(filled) * 2 < self.width and (len(filled) == 1 or filled[0] > 0)
        is_nothing = all(_NOTHING.fullmatch(text_of(cells[column])) for column in filled)
        return is_nothing and self.is_dense and (is_few or cells[0] == "\x1a")


def _is_total(cells: Cells, filled: Sequence[int]) -> bool:
    if not TOTAL.fullmatch(text_of(cells[filled[0]])):
        return False
    texts = [text_of(cells[column]) for column in filled]
    others = [text for text in texts if not is_filler(text) and not TOTAL.fullmatch(text)]
    return bool(others) and all(kind_of(text) in {"number", "year"} for text in others)


def _is_loose(cells: Cells, filled: Sequence[int], width: int) -> bool:
    """Say whether a row is no data if it stands below the end of its table: a few words, a lone number, an average."""
    if _SUMMARY.fullmatch(text_of(cells[filled[0]])) and all(kind_of(cells[at]) == "number" for at in filled[1:]):
        return True
    return len(filled) * 2 <= width and (_is_words(cells, filled) or (len(filled) == 1 and filled[0] > 1))


def _is_count(rows: Sequence[Row], index: int) -> bool:
    """Say whether a short row below a blank one tells how many stand above: “40 | estatales”."""
    texts = list(filter(None, map(text_of, rows[index][1])))
    is_parted = index > _COUNTED and not where_filled(rows[index - 1][1])
    return is_parted and len(texts) <= 2 and str(sum(bool(where_filled(one)) for _at, one in rows[:index])) in texts


def _is_nameless(cells: Cells) -> bool:
    """Say whether a row is several numbers without a first cell, as the checks that an accountant leaves below."""
    filled = where_filled(cells)
    return len(filled) > 1 and filled[0] > 0 and all(kind_of(cells[at]) == "number" for at in filled)


def _is_words(cells: Cells, filled: Sequence[int]) -> bool:
    """Say whether a row is one text, or several as those of signatures are."""
    if len(filled) == 1:
        return kind_of(cells[filled[0]]) == "text"
    return not any(re.search(r"[\d@]", text_of(cells[column])) for column in filled)


def _first_label(cells: Cells) -> tuple[int, str]:
    first = where_filled(cells)[0]
    return first, text_of(cells[first]).casefold().rstrip(" :.=")


def without_tail(
    rows: Iterable[Row], width: int, findings: list[Finding], aside: list[Row] | None = None
) -> Iterator[Row]:
    """Yield the rows of data; totals and footers at the end go to the findings instead, and whole to `aside`.

    It holds the last TAIL rows back, so that nothing else must be read twice.
    """
    held: deque[Row] = deque()
    for row in rows:
        held.append(row)
        if len(held) > TAIL:
            yield held.popleft()
    found = tail(list(held), width)
    gone = found.numbers
    findings += tail_findings(found, held)
    if aside is not None:
        aside += (row for row in held if row[0] in gone)
    yield from (row for row in held if row[0] not in gone)


def tail_findings(found: Tail, rows: Iterable[Row]) -> list[Finding]:
    """Say which rows at the end were set aside, with their words."""
    cells = dict(rows)
    totals = ngettext(
        "1 row at the end has totals. It was taken out of the data.",
        "%(n)s rows at the end have totals. They were taken out of the data.",
    )
    footers = ngettext(
        "1 row at the end is a footer. It was taken out of the data.",
        "%(n)s rows at the end are footers. They were taken out of the data.",
    )
    strays = ngettext(
        "1 row at the end has nothing but a zero or an end mark. It was taken out of the data: delete it in the file.",
        "%(n)s rows at the end have nothing but a zero or an end mark. They were taken out of the data: delete them "
        "in the file.",
    )
    told = (("totals-row", totals, found.totals), ("footer-row", footers, found.footers))
    return [
        one.as_loss()
        for code, says, numbers in (*told, ("stray-row", strays, found.strays))
        for one in in_tens(code, Severity.WARNING, says, [(number, cells[number]) for number in numbers])
    ]


def in_tens(
    code: str, severity: Severity, says: Says, rows: Sequence[tuple[int, Cells]], **values: int
) -> list[Finding]:
    """Keep the words of every row: a finding has room for ten."""
    found = []
    for start in range(0, len(rows), MOST_EXAMPLES):
        some = rows[start : start + MOST_EXAMPLES]
        at = tuple(Example(number, row_text(cells)) for number, cells in some)
        found.append(Finding(code, severity, says, values, count=len(some), examples=at))
    return found
