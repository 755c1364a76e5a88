"""The body and the styles of a Word file, written as text: python-docx searches the whole file for each thing it adds.

ECMA-376 part 1: 17.3 (paragraphs), 17.4 (tables), 17.5.2 (placeholders), 17.7 (styles), 17.9 (lists),
17.11 (footnotes), 17.16 (fields).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import count

from tequio.kit.superscripts import LOWERED, RAISED
from tequio.paper.editable import looks
from tequio.paper.editable.layout import Cell, Contents, Grid, Laid, Line, Row, Shown
from tequio.paper.editable.looks import Look
from tequio.paper.manuscripts.placing import ACCENT, FAINT, LINE, SHADE, escape_words
from tequio.paper.richtext import Run, link_runs

_FORMATS = "http://schemas.openxmlformats.org"
NAMES = (
    f'xmlns:w="{_FORMATS}/wordprocessingml/2006/main" xmlns:r="{_FORMATS}/officeDocument/2006/relationships" '
    f'xmlns:wp="{_FORMATS}/drawingml/2006/wordprocessingDrawing"'
)
_PICTURE = f"{_FORMATS}/drawingml/2006/picture"
_EMU = 12_700  # in a point
_SIGNS = re.compile(r"\r\n|[\t\r\n]")
_RULE = '<w:{} w:val="single" w:sz="{}" w:space="{}" w:color="{}"/>'
_SHADED = f'<w:shd w:val="clear" w:color="auto" w:fill="{SHADE}"/>'
_APART = "".join(_RULE.format(side, 36, 0, "FFFFFF") for side in ("top", "left", "bottom", "right"))
_CELLS = {
    "plain": "",
    "ruled": f"<w:tcBorders>{_RULE.format('bottom', 4, 0, LINE)}</w:tcBorders>",
    "signed": f"<w:tcBorders>{_RULE.format('top', 4, 0, LINE)}</w:tcBorders>",
    "head": f"<w:tcBorders>{_RULE.format('bottom', 8, 0, ACCENT)}</w:tcBorders>{_SHADED}",
    "figure": f"<w:tcBorders>{_APART}</w:tcBorders>{_SHADED}",
}
LETTERS = {
    "Hyperlink": f'<w:color w:val="{ACCENT}"/><w:u w:val="single"/>',
    "Placeholder Text": f'<w:color w:val="{FAINT}"/>{_SHADED}',
    "footnote reference": '<w:vertAlign w:val="superscript"/>',
}
_SHIFTS = {0: "", RAISED: '<w:vertAlign w:val="superscript"/>', LOWERED: '<w:vertAlign w:val="subscript"/>'}
# Footnotes begin with the two rules that set them off (17.11.1).
NOTE_RULES = "".join(
    f'<w:footnote w:type="{kind}" w:id="{number}"><w:p><w:r><w:{kind}/></w:r></w:p></w:footnote>'
    for number, kind in enumerate(("separator", "continuationSeparator"), -1)
)
_FIELD = '<w:r><w:fldChar w:fldCharType="{}"/></w:r>'
_FIRST_ID = 10_000  # of bookmarks and pictures: above those of a letterhead


@dataclass
class Body:
    """Writes for one file. `styles` has the id of each name; its points are the list `points`, and its steps follow."""

    styles: Mapping[str, str]
    points: int
    width: float
    links: dict[str, str] = field(default_factory=dict)
    pictures: dict[str, Shown] = field(default_factory=dict)
    last_steps: int = 0
    ids: count[int] = field(default_factory=lambda: count(_FIRST_ID))
    first_note: int = 1
    notes: list[str] = field(default_factory=list)
    note_links: dict[str, str] = field(default_factory=dict)

    def write_laid(self, laid: Laid) -> str:
        """Return a paragraph, a table or the contents."""
        if isinstance(laid, Line):
            return self._write_line(laid)
        return self._write_grid(laid) if isinstance(laid, Grid) else self._write_contents(laid)

    def _write_line(self, line: Line) -> str:
        told = "<w:keepNext/>" * line.is_kept
        if line.is_point or line.steps:
            self.last_steps = max(self.last_steps, line.steps)
            told += _join_list(self.points + 1 + line.steps if line.steps else self.points)
        held = self.write_picture(line.picture) if line.picture else ""
        held += self._write_prompt(line.prompt) if line.prompt else ""
        for piece in line.cut_pieces():
            held += self.write_piece(piece, self.links) if piece else "".join(map(self._write_bookmark, line.bookmarks))
        return self._write_paragraph(line.style, held, told + '<w:jc w:val="right"/>' * line.is_right)

    def _write_paragraph(self, style: str, held: str, told: str = "") -> str:
        return f'<w:p><w:pPr><w:pStyle w:val="{self.styles[style]}"/>{told}</w:pPr>{held}</w:p>'

    def write_piece(self, run: Run, links: dict[str, str]) -> str:
        """Return some words or the call of a footnote; `links` are those of the part in which they stand."""
        if run.footnote:
            return self._write_note(run.footnote)
        shape = "<w:b/>" * run.bold + "<w:i/>" * run.italic + _SHIFTS[run.shift]
        if not run.address:
            return _write_run(run.text, shape)
        name = links.setdefault(run.address, f"link{self.first_note}_{len(links)}")  # a letterhead's notes have others
        words = _write_run(run.text, f'<w:rStyle w:val="{self.styles["Hyperlink"]}"/>{shape}')
        return f'<w:hyperlink r:id="{name}">{words}</w:hyperlink>'

    def _write_note(self, runs: Iterable[Run]) -> str:
        """Keep a footnote for their part, and return its call."""
        number = self.first_note + len(self.notes)
        raised = f'<w:rPr><w:rStyle w:val="{self.styles["footnote reference"]}"/></w:rPr>'
        words = "".join(self.write_piece(run, self.note_links) for run in (Run(" "), *link_runs(runs)))
        held = self._write_paragraph(looks.FOOTNOTE, f"<w:r>{raised}<w:footnoteRef/></w:r>{words}")
        self.notes.append(f'<w:footnote w:id="{number}">{held}</w:footnote>')
        return f'<w:r>{raised}<w:footnoteReference w:id="{number}"/></w:r>'

    def _write_bookmark(self, name: str) -> str:
        number = next(self.ids)
        return f'<w:bookmarkStart w:id="{number}" w:name="{name}"/><w:bookmarkEnd w:id="{number}"/>'

    def _write_prompt(self, prompt: str) -> str:
        """Write words that a click selects, and that leave nothing behind when they are typed over."""
        run = _write_run(f"[{prompt}]", f'<w:rStyle w:val="{self.styles["Placeholder Text"]}"/>')
        told = f'<w:id w:val="{next(self.ids)}"/><w:temporary/><w:showingPlcHdr/>'
        return f"<w:sdt><w:sdtPr>{told}</w:sdtPr><w:sdtContent>{run}</w:sdtContent></w:sdt>"

    def write_picture(self, shown: Shown) -> str:
        """Return a picture that stands in its line."""
        name = f"picture{len(self.pictures)}"
        self.pictures[name] = shown
        size = f'cx="{round(shown.width * _EMU)}" cy="{round(shown.height * _EMU)}"'
        told = f'id="{next(self.ids)}" name="{name}" descr="{escape_words(" ".join(shown.alt.split()))}"'
        return (
            '<w:r><w:drawing><wp:inline distT="0" distB="0" distL="0" distR="0">'
            f"<wp:extent {size}/><wp:docPr {told}/>"
            f'<a:graphic xmlns:a="{_FORMATS}/drawingml/2006/main"><a:graphicData uri="{_PICTURE}">'
            f'<pic:pic xmlns:pic="{_PICTURE}"><pic:nvPicPr><pic:cNvPr {told}/><pic:cNvPicPr/></pic:nvPicPr>'
            f'<pic:blipFill><a:blip r:embed="{name}"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>'
            f'<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext {size}/></a:xfrm><a:prstGeom prst="rect"/></pic:spPr>'
            "</pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r>"
        )

    def _write_grid(self, grid: Grid) -> str:
        """Give each column its width; some programs read the columns, others the cells."""
        widths = [round(one * 20) for one in grid.widths]
        margins = "".join(f'<w:{side} w:w="100" w:type="dxa"/>' for side in ("left", "right"))
        told = (
            f'<w:tblW w:w="{sum(widths)}" w:type="dxa"/><w:jc w:val="center"/><w:tblLayout w:type="fixed"/>'
            f'<w:tblCellMar>{margins}</w:tblCellMar><w:tblLook w:val="{"0620" if grid.rows[0].is_head else "0600"}"/>'
        )
        columns = "".join(f'<w:gridCol w:w="{one}"/>' for one in widths)
        rows = "".join(self._write_row(row, widths) for row in grid.rows)
        return f"<w:tbl><w:tblPr>{told}</w:tblPr><w:tblGrid>{columns}</w:tblGrid>{rows}</w:tbl>"

    def _write_row(self, row: Row, widths: Iterable[int]) -> str:
        told = "<w:cantSplit/>" * (not row.may_break) + "<w:tblHeader/>" * row.is_head
        told += f'<w:trHeight w:val="{round(row.height * 20)}"/>' if row.height else ""
        return f"<w:tr><w:trPr>{told}</w:trPr>{''.join(map(self._write_cell, row.cells, widths, strict=False))}</w:tr>"

    def _write_cell(self, cell: Cell, width: int) -> str:
        told = f'<w:tcW w:w="{width}" w:type="dxa"/>{_CELLS[cell.look]}'
        return f"<w:tc><w:tcPr>{told}</w:tcPr>{''.join(map(self._write_line, cell.lines))}</w:tc>"

    def _write_contents(self, contents: Contents) -> str:
        """Write the field with its entries; only who lays out the pages knows their numbers, and adds them."""
        links = [f'<w:hyperlink w:anchor="{to}">{_write_run(text)}</w:hyperlink>' for _, text, to in contents.entries]
        code = f'<w:r><w:instrText xml:space="preserve"> TOC \\o "1-{contents.depth}" \\h \\z </w:instrText></w:r>'
        links[0] = _FIELD.format("begin") + code + _FIELD.format("separate") + links[0]
        links[-1] += _FIELD.format("end")
        lines = (
            self._write_paragraph(f"toc {one[0]}", link) for one, link in zip(contents.entries, links, strict=True)
        )
        return (
            '<w:sdt><w:sdtPr><w:docPartObj><w:docPartGallery w:val="Table of Contents"/><w:docPartUnique/>'
            f"</w:docPartObj></w:sdtPr><w:sdtContent>{self._write_paragraph(looks.INDEX, _write_run(contents.title))}"
            f"{''.join(lines)}</w:sdtContent></w:sdt>"
        )

    def write_style(self, name: str, look: Look) -> str:
        """Return a style of paragraphs; those of single passages are not offered to whoever chooses one."""
        told = f'<w:basedOn w:val="{self.styles[look.based]}"/>' if look.based else ""
        told += f'<w:next w:val="{self.styles[looks.NORMAL]}"/>' * look.is_single
        told += "<w:qFormat/>" if look.based in ("", looks.NORMAL) else "<w:semiHidden/>"
        letters = (
            f'<w:rFonts w:ascii="{look.font}" w:hAnsi="{look.font}" w:cs="{look.font}"/>{"<w:b/>" * look.is_bold}'
            f'<w:color w:val="{look.colour}"/><w:sz w:val="{round(look.size * 2)}"/>'
        )
        return (
            f'<w:style w:type="paragraph" w:default="{int(not look.based)}" w:styleId="{self.styles[name]}">'
            f'<w:name w:val="{name}"/>{told}<w:pPr>{self._shape_paragraph(name, look)}</w:pPr>'
            f"<w:rPr>{letters if look.size else ''}</w:rPr></w:style>"
        )

    def _shape_paragraph(self, name: str, look: Look) -> str:
        told = "<w:keepNext/>" * look.is_kept + "<w:pageBreakBefore/>" * (name == looks.NEW_PAGE) + "<w:widowControl/>"
        if name in (looks.BULLET, looks.NUMBER):
            told += _join_list(self.points + (name == looks.NUMBER))
        if look.rule:
            told += f"<w:pBdr>{_RULE.format(look.rule[0], 12, 8, look.rule[1])}</w:pBdr>"
        if name.startswith("toc"):
            told += f'<w:tabs><w:tab w:val="right" w:leader="dot" w:pos="{round(self.width * 20)}"/></w:tabs>'
        room = f'w:before="{round(look.before * 20)}" w:after="{round(look.after * 20)}"'
        told += f'<w:spacing {room} w:line="252" w:lineRule="auto"/>'
        told += f'<w:ind w:left="{round(look.indent * 20)}"/>' if look.indent else ""
        told += '<w:jc w:val="center"/>' * look.is_centred
        return told + (f'<w:outlineLvl w:val="{look.level - 1}"/>' if look.level else "")

    def write_lists(self) -> tuple[str, str]:
        """Return the two kinds of lists, and then the lists: each run of steps is one, so that it begins with 1."""
        kinds = "".join(
            f'<w:abstractNum w:abstractNumId="{self.points + n}"><w:lvl w:ilvl="0"><w:start w:val="1"/>'
            f'<w:numFmt w:val="{kind}"/><w:lvlText w:val="{sign}"/><w:pPr><w:ind w:left="454" w:hanging="340"/></w:pPr>'
            "</w:lvl></w:abstractNum>"
            for n, (kind, sign) in enumerate((("bullet", "•"), ("decimal", "%1.")))
        )
        again = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>'
        return kinds, "".join(
            f'<w:num w:numId="{self.points + n}"><w:abstractNumId w:val="{self.points + min(n, 1)}"/>'
            f"{again * (n > 1)}</w:num>"
            for n in range(self.last_steps + 2)
        )


def _join_list(number: int) -> str:
    return f'<w:numPr><w:ilvl w:val="0"/><w:numId w:val="{number}"/></w:numPr>'


def _write_run(words: str, told: str = "") -> str:
    held = _SIGNS.sub(_spell_sign, escape_words(words))
    return f'<w:r>{told and f"<w:rPr>{told}</w:rPr>"}<w:t xml:space="preserve">{held}</w:t></w:r>'


def _spell_sign(found: re.Match[str]) -> str:
    sign = "tab" if found[0] == "\t" else "br"
    return f'</w:t><w:{sign}/><w:t xml:space="preserve">'
