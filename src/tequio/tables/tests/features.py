"""One invented sheet with all that a workbook can hold, written as XLSX, ODS, a web page and the XML of Excel 2003."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from xml.sax.saxutils import escape, quoteattr

from tequio.tables.reading.tests.makers import MAIN, OFFICE, PACKAGE, SPACES, package_of

LETTERS = "ABCDEFGHIJ"
# A format's code, and its parts in OpenDocument.
_NUMBER = '<number:number number:min-integer-digits="1"{}/>'
FORMATS = {
    "": ("General", _NUMBER.format("")),
    "money": ('"$"#,##0.00', "<number:text>$</number:text>" + _NUMBER.format(' number:decimal-places="2"')),
    "scaled": ("#,##0,", _NUMBER.format(' number:display-factor="1000"')),
    "hidden": (";;;", "<number:text/>"),
    "signed": ("\\-0", "<number:text>-</number:text>" + _NUMBER.format("")),
    "words": ('"Sí"', "<number:text>Sí</number:text>"),
}
_STYLES = [(name, is_struck) for name in FORMATS for is_struck in (False, True)]


@dataclass
class Cell:
    """`way` is how a text is kept: shared, inline; or what the cell is: formula, uncalculated, error, linking."""

    value: str | int | None
    shown: str = ""
    struck: str = ""  # whole, part
    link: str = ""
    way: str = "shared"
    comment: str = ""
    box: str = ""
    down: int = 1
    across: int = 1

    @property
    def style(self) -> int:
        return _STYLES.index((self.shown, self.struck == "whole"))


@dataclass
class Book:
    """Its rows and columns count from 0."""

    rows: list[list[Cell]]
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)

    def list_cells(self) -> Iterator[tuple[int, int, Cell]]:
        return ((r, c, cell) for r, row in enumerate(self.rows) for c, cell in enumerate(row))

    def list_covered(self) -> set[tuple[int, int]]:
        cells = self.list_cells()
        return {(r + y, c + x) for r, c, one in cells for y in range(one.down) for x in range(one.across) if x or y}


def _xlsx_cell(place: str, cell: Cell, texts: list[str]) -> str:
    head, text = f'<c r="{place}" s="{cell.style}"', escape(str(cell.value))
    if cell.value is None:
        return f"{head}/>"
    if cell.way == "linking":
        return f'{head} t="str"><f>HYPERLINK("{escape(cell.link)}","{text}")</f><v>{text}</v></c>'
    if isinstance(cell.value, int):
        ways = {
            "formula": f"><f>1*{text}</f><v>{text}</v>",
            "uncalculated": f"><f>1*{text}</f>",
            "error": ' t="e"><v>#N/A</v>',
        }
        return f"{head}{ways.get(cell.way, f'><v>{text}</v>')}</c>"
    runs = (
        f"<r><t>{text[0]}</t></r><r><rPr><strike/></rPr><t>{text[1:]}</t></r>"
        if cell.struck == "part"
        else f"<t>{text}</t>"
    )
    if cell.way == "inline":
        return f'{head} t="inlineStr"><is>{runs}</is></c>'
    texts.append(f"<si>{runs}</si>")
    return f'{head} t="s"><v>{len(texts) - 1}</v></c>'


def _relate(*targets: tuple[str, str]) -> str:
    each = (
        f'<Relationship Id="r{n}" Type="{OFFICE}/{kind}" Target={quoteattr(to)}'
        + (' TargetMode="External"/>' if kind == "hyperlink" else "/>")
        for n, (kind, to) in enumerate(targets)
    )
    return f'<Relationships xmlns="{PACKAGE}">{"".join(each)}</Relationships>'


def write_xlsx(path: Path, book: Book) -> Path:
    texts: list[str] = []
    rows = "".join(
        f'<row r="{r + 1}"{' hidden="1"' * (r in book.hidden_rows)}>'
        + "".join(_xlsx_cell(f"{LETTERS[c]}{r + 1}", cell, texts) for c, cell in enumerate(row))
        + "</row>"
        for r, row in enumerate(book.rows)
    )
    related = [("comments", "../comments.xml"), ("drawing", "../drawing.xml")]
    merged = links = comments = boxes = ""
    for r, c, cell in book.list_cells():
        place = f"{LETTERS[c]}{r + 1}"
        merged += f'<mergeCell ref="{place}:{LETTERS[c + cell.across - 1]}{r + cell.down}"/>' * (
            cell.down * cell.across > 1
        )
        comments += f'<comment ref="{place}"><text><t>{cell.comment}</t></text></comment>' * bool(cell.comment)
        anchor = f"<oneCellAnchor><from><col>{c}</col><row>{r}</row></from><sp><t>{cell.box}</t></sp></oneCellAnchor>"
        boxes += anchor * bool(cell.box)
        if cell.link.startswith("#") and cell.way != "linking":
            links += f'<hyperlink ref="{place}" location="{cell.link[1:]}"/>'
        elif cell.link and cell.way != "linking":
            links += f'<hyperlink ref="{place}" r:id="r{len(related)}"/>'
            related.append(("hyperlink", cell.link))
    columns = "".join(f'<col min="{c + 1}" max="{c + 1}" hidden="1"/>' for c in sorted(book.hidden_columns))
    codes = "".join(
        f'<numFmt numFmtId="{200 + n}" formatCode={quoteattr(one[0])}/>' for n, one in enumerate(FORMATS.values())
    )
    styles = "".join(f'<xf numFmtId="{200 + n // 2}" fontId="{n % 2}"/>' for n in range(len(_STYLES)))
    fonts = '<fonts><font><strike val="0"/></font><font><strike/></font></fonts>'
    spaces = f'xmlns="{MAIN}" xmlns:r="{OFFICE}"'
    return package_of(path, {
        "xl/workbook.xml": f'<workbook {spaces}><sheets><sheet name="Hoja" r:id="r0"/></sheets></workbook>',
        "xl/_rels/workbook.xml.rels": _relate(("worksheet", "s/1.xml"), ("sharedStrings", "t"), ("styles", "f")),
        "xl/s/1.xml": f"<worksheet {spaces}><cols>{columns}</cols><sheetData>{rows}</sheetData>"
        f"<mergeCells>{merged}</mergeCells><hyperlinks>{links}</hyperlinks></worksheet>",
        "xl/s/_rels/1.xml.rels": _relate(*related),
        "xl/t": f"<sst>{''.join(texts)}</sst>",
        "xl/f": f"<styleSheet><numFmts>{codes}</numFmts>{fonts}<cellXfs>{styles}</cellXfs></styleSheet>",
        "xl/comments.xml": f"<comments>{comments}</comments>",
        "xl/drawing.xml": f"<wsDr>{boxes}</wsDr>",
    })  # fmt: skip


def _ods_cell(cell: Cell, *, is_covered: bool) -> str:
    tag, text = "table:covered-table-cell" if is_covered else "table:table-cell", escape(str(cell.value or ""))
    said = f'table:style-name="c{cell.style}" table:number-rows-spanned="{cell.down}"'
    said += f' table:number-columns-spanned="{cell.across}"'
    if cell.way in {"formula", "uncalculated", "error", "linking"}:
        formula = f'HYPERLINK("{cell.link}";"{cell.value}")' if cell.way == "linking" else f"1*{text}"
        said += f" table:formula={quoteattr(f'of:={formula}')}"
    if cell.way in {"uncalculated", "error"}:
        said, text = (said + ' calcext:value-type="error"', "#N/A") if cell.way == "error" else (said, "")
    elif cell.value is not None:
        said += (
            f' office:value-type="float" office:value="{text}"'
            if isinstance(cell.value, int)
            else ' office:value-type="string"'
        )
    text = f'{text[0]}<text:span text:style-name="t">{text[1:]}</text:span>' if cell.struck == "part" else text
    text = f"<text:a xlink:href={quoteattr(cell.link)}>{text}</text:a>" if cell.link and cell.way != "linking" else text
    over = f"<office:annotation><text:p>{cell.comment}</text:p></office:annotation>" * bool(cell.comment)
    over += f"<draw:frame><draw:text-box><text:p>{cell.box}</text:p></draw:text-box></draw:frame>" * bool(cell.box)
    return f"<{tag} {said}>{over}<text:p>{text}</text:p></{tag}>"


def write_ods(path: Path, book: Book) -> Path:
    covered, struck = book.list_covered(), '<style:text-properties style:text-line-through-style="solid"/>'
    styles = "".join(
        f'<number:number-style style:name="n{name}">{one[1]}</number:number-style>' for name, one in FORMATS.items()
    )
    styles += f'<style:style style:name="t" style:family="text">{struck}</style:style>' + "".join(
        f'<style:style style:name="c{n}" style:family="table-cell" style:data-style-name="n{name}">'
        f"{struck * is_struck}</style:style>"
        for n, (name, is_struck) in enumerate(_STYLES)
    )
    rows = "".join(
        f"<table:table-column{' table:visibility="collapse"' * (c in book.hidden_columns)}/>" for c in range(9)
    )
    for r, row in enumerate(book.rows):
        rows += f"<table:table-row{' table:visibility="filter"' * (r in book.hidden_rows)}>"
        rows += (
            "".join(_ods_cell(cell, is_covered=(r, c) in covered) for c, cell in enumerate(row)) + "</table:table-row>"
        )
    spaces = SPACES + "".join(f' xmlns:{name}="urn:{name}"' for name in ("number", "draw", "xlink", "calcext"))
    content = (
        f"<office:document-content {spaces}><office:automatic-styles>{styles}</office:automatic-styles>"
        f'<table:table table:name="Hoja">{rows}</table:table></office:document-content>'
    )
    return package_of(path, {"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "content.xml": content})


def write_xml(path: Path, book: Book) -> Path:
    """Write SpreadsheetML, which has no text boxes."""
    covered, space = book.list_covered(), "urn:schemas-microsoft-com:office:spreadsheet"
    styles = "".join(
        f'<Style ss:ID="s{n}"><Font ss:StrikeThrough="{is_struck:d}"/>'
        f"<NumberFormat ss:Format={quoteattr(FORMATS[name][0])}/></Style>"
        for n, (name, is_struck) in enumerate(_STYLES)
    )
    rows = "".join(f'<Column ss:Index="{c + 1}" ss:Hidden="1"/>' for c in sorted(book.hidden_columns))
    for r, row in enumerate(book.rows):
        rows += f'<Row ss:Hidden="{r in book.hidden_rows:d}">'
        for c, cell in [(c, cell) for c, cell in enumerate(row) if (r, c) not in covered]:
            text, kind = escape(str(cell.value or "")), "Number" if isinstance(cell.value, int) else "String"
            text = f"{text[0]}<S>{text[1:]}</S>" if cell.struck == "part" else text
            data = {"uncalculated": "", "error": '<Data ss:Type="Error">#N/A</Data>'}.get(
                cell.way, f'<Data ss:Type="{kind}">{text}</Data>'
            )
            said = f'ss:Index="{c + 1}" ss:StyleID="s{cell.style}"'
            said += f' ss:MergeDown="{cell.down - 1}" ss:MergeAcross="{cell.across - 1}"'
            said += f" ss:HRef={quoteattr(cell.link)}" * bool(cell.link) + ' ss:Formula="=1"' * (
                cell.way == "uncalculated"
            )
            rows += (
                f"<Cell {said}>{data}{f'<Comment><Data>{cell.comment}</Data></Comment>' * bool(cell.comment)}</Cell>"
            )
        rows += "</Row>"
    path.write_text(
        f'\n<?xml version="1.0" encoding="ISO-8859-1"?><Workbook xmlns="{space}" xmlns:ss="{space}">'
        f"<Styles>{styles}</Styles>"
        f'<Worksheet ss:Name="Hoja"><Table>{rows}</Table></Worksheet></Workbook>',
        encoding="latin-1",
    )
    return path


def write_html(path: Path, book: Book) -> Path:
    """Write a page, which has neither formats nor formulas, comments or text boxes."""
    covered, hide = book.list_covered(), ' style="display:none"'
    rows = "".join(f"<col{hide * (c in book.hidden_columns)}>" for c in range(9))
    for r, row in enumerate(book.rows):
        rows += f"\n<tr{hide * (r in book.hidden_rows)}>"
        for cell in [cell for c, cell in enumerate(row) if (r, c) not in covered]:
            text = escape(str(cell.value or ""))
            text = f"{text[0]}<del>{text[1:]}</del>" if cell.struck == "part" else text
            text = f"<a href={quoteattr(cell.link)}>{text}</a>" if cell.link else text or "&nbsp;"
            rows += f"<td rowspan={cell.down} colspan={cell.across}{' class=x' * (cell.struck == 'whole')}>\n {text}"
    path.write_text(f"<style>.x {{text-decoration: line-through}}</style><table>{rows}</table>", encoding="cp1252")
    return path
