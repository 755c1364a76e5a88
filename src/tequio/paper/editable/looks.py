"""The styles of a file to edit, said once for Word and for OpenDocument: the look of the PDF, in usual fonts."""

from __future__ import annotations

from dataclasses import dataclass, replace

from tequio.paper.editable.marks import OWN_WORDS, name_own_style
from tequio.paper.manuscripts.placing import ACCENT, FAINT, INK
from tequio.paper.writing import Paper

SANS, SERIF = "Calibri", "Cambria"
FRET = "A83245"
DEEPEST = 9  # heading
# By the names that Word knows, or by ours.
NORMAL, DATA, LEDE, NOTE, ASIDE = "Normal", "Texto de datos", "Entrada", "Nota", "Aparte"
VALUE, LABEL, PICTURE, CAPTION, CREDIT = "Cifra", "Nombre de la cifra", "Imagen", "caption", "Fuente de la imagen"
CELL, HEAD, GAP, NEW_PAGE = "Table Contents", "Table Heading", "Separador", "Nueva hoja"
BULLET, NUMBER, INDEX, FOOTNOTE = "List Bullet", "List Number", "TOC Heading", "footnote text"


@dataclass(frozen=True)
class Look:
    """A style of paragraphs; its measures are points, and one without a `size` has the letters of its base."""

    size: float = 0
    before: float = 0
    after: float = 4
    colour: str = INK
    font: str = SANS
    is_bold: bool = False
    is_kept: bool = False  # with the next
    is_centred: bool = False
    indent: float = 0
    rule: tuple[str, str] | None = None  # its side and its colour
    level: int = 0
    based: str = NORMAL
    is_single: bool = False  # what is typed after it is plain


def _shape_heading(size: float, level: int = 0) -> Look:
    colour = ACCENT if level == 1 else INK
    return Look(size, size, 4, colour, SERIF, is_bold=True, is_kept=True, level=level, is_single=True)


_SIZES = {1: 13, 2: 11.5, 3: 10.5}
LOOKS = {
    NORMAL: Look(10, based=""),
    "Title": _shape_heading(20),
    "Subtitle": Look(14, after=12, colour=FAINT, is_single=True),
    **{f"heading {level}": _shape_heading(_SIZES.get(level, 10), level) for level in range(1, DEEPEST + 1)},
    "header": Look(8.5, after=0, colour=FAINT),
    "footer": Look(8.5, after=0, colour=FAINT),
    FOOTNOTE: Look(8.5, after=2),
    DATA: Look(after=7, is_single=True),
    OWN_WORDS: Look(after=7),
    LEDE: Look(12, after=7, is_single=True),
    NOTE: Look(8.5, colour=FAINT, is_single=True),
    ASIDE: Look(before=6, after=8, indent=10, rule=("left", ACCENT), is_single=True),
    BULLET: Look(),
    NUMBER: Look(),
    CELL: Look(8.5, 2, 2),
    HEAD: Look(8.5, 2, 2, is_bold=True, is_kept=True),
    VALUE: Look(20, 6, 0, ACCENT, SERIF, is_bold=True),
    LABEL: Look(9, 0, 8),
    PICTURE: Look(before=8, after=4, is_centred=True, is_single=True),
    CAPTION: Look(9, after=0, is_centred=True, is_single=True),
    CREDIT: Look(8.5, after=10, colour=FAINT, is_centred=True, is_single=True),
    GAP: Look(6, after=0, is_single=True),
    NEW_PAGE: Look(2, after=0, is_single=True),
    INDEX: replace(_shape_heading(14), colour=ACCENT, before=28, after=8),
    "toc 1": Look(10.5, 4, 1, is_bold=True),
    "toc 2": Look(after=1, indent=14),
}
_OF_REPORTS = {
    NORMAL: Look(10.5, after=7, based=""),
    "heading 1": replace(_shape_heading(17, 1), before=24, after=9),
    "heading 2": replace(_shape_heading(13, 2), after=6),
    "heading 3": _shape_heading(11.5, 3),
    CELL: Look(9, 3, 3),
    HEAD: Look(9, 3, 3, is_bold=True, is_kept=True),
}
_TITLE_PAGE = replace(_shape_heading(28), before=80, after=14, colour=ACCENT, rule=("bottom", FRET))


def choose_looks(paper: Paper) -> dict[str, Look]:
    """Return the styles of a paper by their names; each of its passages has one of its own."""
    own = {name_own_style(n): Look(after=7, based=OWN_WORDS) for n, _passage in enumerate(paper.passages, 1)}
    title = {"Title": replace(_TITLE_PAGE, before=18) if paper.cover else _TITLE_PAGE} if paper.has_contents else {}
    return LOOKS | (_OF_REPORTS if paper.is_report else {}) | title | own
