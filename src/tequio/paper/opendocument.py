"""A paper as an OpenDocument text (ODF 1.3), with all that its Word file has."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby

from tequio.paper.editable import looks
from tequio.paper.editable.layout import CM, Contents, Grid, Laid, Line, Row, lay_paper
from tequio.paper.editable.looks import Look, choose_looks
from tequio.paper.editable.marks import write_properties
from tequio.paper.editable.open_runs import ALL_NAMES, RUN_STYLES, Runs, embolden, spell_text
from tequio.paper.manuscripts.placing import ACCENT, LINE, SHADE, escape_words
from tequio.paper.manuscripts.to_odt import LIST_STYLES, pack_text
from tequio.paper.notice import read_notice
from tequio.paper.typeset import split_language
from tequio.paper.writing import Paper

_LETTER, _MARGIN = (612, 792), 2 * CM
# Where Writer calls a style otherwise than Word.
_CALLED = {looks.NORMAL: "Standard", looks.INDEX: "Contents Heading", "toc 1": "Contents 1", "toc 2": "Contents 2"}
_CALLED |= {looks.FOOTNOTE: "Footnote"}
_SHADED = f'fo:background-color="#{SHADE}"'
_CELLS = {
    "plain": "",
    "ruled": f'fo:border-bottom="0.5pt solid #{LINE}"',
    "signed": f'fo:border-top="0.5pt solid #{LINE}"',
    "head": f'fo:border-bottom="1pt solid #{ACCENT}" {_SHADED}',
    "figure": f'fo:border="4.5pt solid #FFFFFF" {_SHADED}',
}


def write_odt(paper: Paper) -> bytes:
    """Return the bytes of a paper's .odt; the same paper makes the same bytes."""
    page = _LETTER[::-1] if paper.is_landscape else _LETTER
    width, body = page[0] - 2 * _MARGIN, _Body(choose_looks(paper))
    text = "".join(body.write_all(lay_paper(paper, width)))
    own = "".join(f'<style:style style:name="{name}" {told}</style:style>' for told, name in body.own.items())
    inside = {
        "content": f"<office:automatic-styles>{own}</office:automatic-styles>"
        f"<office:body><office:text>{text}</office:text></office:body>",
        "styles": f"<office:styles>{_write_styles(paper, width)}</office:styles>{_write_page(paper, *page)}",
        "meta": f"<office:meta>{_write_meta(paper)}</office:meta>",
    }
    return pack_text(inside, ALL_NAMES, body.pictures)


def _name_style(name: str) -> str:
    called = _CALLED.get(name, name)
    return (called[0].upper() + called[1:]).replace(" ", "_20_")


@dataclass
class _Body(Runs):
    looks: Mapping[str, Look]
    tables: int = 0

    def write_all(self, laid: Sequence[Laid]) -> Iterator[str]:
        for listed, run in groupby(laid, lambda one: (one.steps or -one.is_point) if isinstance(one, Line) else 0):
            written = map(self._write_laid, run)
            if listed:
                items = "".join(f"<text:list-item>{one}</text:list-item>" for one in written)
                yield f'<text:list text:style-name="{"Pasos" if listed > 0 else "Puntos"}">{items}</text:list>'
            else:
                yield from written

    def _write_laid(self, laid: Laid) -> str:
        if isinstance(laid, Line):
            return self._write_line(laid)
        return self._write_grid(laid) if isinstance(laid, Grid) else _write_contents(laid)

    def _write_line(self, line: Line) -> str:
        style, level = _name_style(line.style), self.looks[line.style].level
        if told := 'fo:keep-with-next="always" ' * line.is_kept + 'fo:text-align="end"' * line.is_right:
            style = self.make_style("paragraph", told, style)
        held = self.write_picture(line.picture) if line.picture else ""
        if line.prompt:
            held += (
                f'<text:placeholder text:placeholder-type="text">&lt;{escape_words(line.prompt)}&gt;</text:placeholder>'
            )
        bookmarks = "".join(f'<text:bookmark text:name="{name}"/>' for name in line.bookmarks)
        held += "".join(self.write_piece(piece) if piece else bookmarks for piece in line.cut_pieces())
        if level:
            return f'<text:h text:style-name="{style}" text:outline-level="{level}">{held}</text:h>'
        return f'<text:p text:style-name="{style}">{held}</text:p>'

    def _write_grid(self, grid: Grid) -> str:
        self.tables += 1
        told = f'style:width="{sum(grid.widths):.1f}pt" table:align="center" table:border-model="collapsing"'
        widths = (self.make_style("table-column", f'style:column-width="{one:.1f}pt"') for one in grid.widths)
        columns = "".join(f'<table:table-column table:style-name="{one}"/>' for one in widths)
        return (
            f'<table:table table:name="table{self.tables}" table:style-name="{self.make_style("table", told)}">'
            f"{columns}{''.join(map(self._write_row, grid.rows))}</table:table>"
        )

    def _write_row(self, row: Row) -> str:
        told = f'fo:keep-together="{"auto" if row.may_break else "always"}" style:min-row-height="{row.height:.1f}pt"'
        made = f'<table:table-row table:style-name="{self.make_style("table-row", told)}">'
        for cell in row.cells:
            style = self.make_style("table-cell", f'fo:padding-left="5pt" fo:padding-right="5pt" {_CELLS[cell.look]}')
            lines = "".join(map(self._write_line, cell.lines))
            made += f'<table:table-cell table:style-name="{style}">{lines}</table:table-cell>'
        made += "</table:table-row>"
        return f"<table:table-header-rows>{made}</table:table-header-rows>" if row.is_head else made


def _write_contents(contents: Contents) -> str:
    """Write the index with its entries; the page of each is a reference, which whoever lays out the text fills in."""
    title, style = escape_words(contents.title), f'text:style-name="{_name_style(looks.INDEX)}"'
    templates = "".join(
        f'<text:table-of-content-entry-template text:outline-level="{level}" text:style-name="Contents_20_{level}">'
        '<text:index-entry-link-start/><text:index-entry-text/><text:index-entry-tab-stop style:type="right" '
        'style:leader-char="."/><text:index-entry-page-number/><text:index-entry-link-end/>'
        "</text:table-of-content-entry-template>"
        for level in range(1, contents.depth + 1)
    )
    entries = "".join(
        f'<text:p text:style-name="Contents_20_{level}"><text:a xlink:type="simple" xlink:href="#{to}" '
        f'text:style-name="Index_20_Link" text:visited-style-name="Index_20_Link">{spell_text(text)}<text:tab/>'
        f'<text:bookmark-ref text:reference-format="page" text:ref-name="{to}"/></text:a></text:p>'
        for level, text, to in contents.entries
    )
    return (
        '<text:table-of-content text:name="contents" text:protected="true">'
        f'<text:table-of-content-source text:outline-level="{contents.depth}">'
        f"<text:index-title-template {style}>{title}</text:index-title-template>{templates}"
        '</text:table-of-content-source><text:index-body><text:index-title text:name="contents_title">'
        f"<text:p {style}>{title}</text:p></text:index-title>{entries}</text:index-body></text:table-of-content>"
    )


def _write_styles(paper: Paper, width: float) -> str:
    language, region = map(escape_words, split_language(paper.language))
    return (
        '<style:default-style style:family="paragraph"><style:paragraph-properties fo:orphans="2" fo:widows="2"/>'
        f'<style:text-properties fo:language="{language}" fo:country="{region or "none"}"/></style:default-style>'
        + "".join(_write_style(name, look, width) for name, look in choose_looks(paper).items())
        + '<style:style style:name="Index_20_Link" style:display-name="Index Link" style:family="text"/>'
        + RUN_STYLES
        + LIST_STYLES
    )


def _write_style(name: str, look: Look, width: float) -> str:
    called = _name_style(name)
    told = f'style:name="{called}" style:display-name="{called.replace("_20_", " ")}" style:family="paragraph"'
    told += f' style:parent-style-name="{_name_style(look.based)}"' if look.based else ""
    told += ' style:next-style-name="Standard"' * look.is_single
    told += f' style:default-outline-level="{look.level}"' if look.level else ""
    shape = f'fo:margin-top="{look.before}pt" fo:margin-bottom="{look.after}pt" fo:line-height="105%"'
    shape += ' fo:keep-with-next="always"' * look.is_kept + ' fo:break-before="page"' * (name == looks.NEW_PAGE)
    shape += f' fo:text-align="{"center" if look.is_centred else "start"}"'
    shape += f' fo:margin-left="{look.indent}pt"' if look.indent else ""
    if look.rule:
        shape += f' fo:border-{look.rule[0]}="1.5pt solid #{look.rule[1]}" fo:padding-{look.rule[0]}="8pt"'
    stop = f'<style:tab-stop style:position="{width - look.indent:.1f}pt" style:type="right" '
    stops = f'<style:tab-stops>{stop}style:leader-style="dotted" style:leader-text="."/></style:tab-stops>'
    letters = (
        f'<style:text-properties fo:font-family="{look.font}" fo:font-size="{look.size}pt" fo:color="#{look.colour}" '
        f'fo:font-weight="{"bold" if look.is_bold else "normal"}"/>'
    )
    return (
        f"<style:style {told}><style:paragraph-properties {shape}>{stops * name.startswith('toc')}"
        f"</style:paragraph-properties>{letters if look.size else ''}</style:style>"
    )


def _write_page(paper: Paper, width: int, height: int) -> str:
    notice = read_notice()
    head = [embolden(spell_text(notice))] * bool(notice) + [spell_text(paper.header)]
    lines = "".join(f'<text:p text:style-name="Header">{one}</text:p>' for one in head)
    pages = '<text:page-number text:select-page="current">1</text:page-number> / <text:page-count>1</text:page-count>'
    foot = " · ".join(filter(None, (spell_text(paper.footer), pages)))
    return (
        '<office:automatic-styles><style:page-layout style:name="Carta"><style:page-layout-properties '
        f'fo:page-width="{width}pt" fo:page-height="{height}pt" fo:margin-top="36pt" fo:margin-bottom="36pt" '
        f'fo:margin-left="{_MARGIN:.1f}pt" fo:margin-right="{_MARGIN:.1f}pt" '
        f'style:print-orientation="{"landscape" if paper.is_landscape else "portrait"}"/>'
        '<style:header-style><style:header-footer-properties fo:min-height="36pt" fo:margin-bottom="12pt"/>'
        '</style:header-style><style:footer-style><style:header-footer-properties fo:min-height="30pt" '
        'fo:margin-top="18pt"/></style:footer-style></style:page-layout></office:automatic-styles>'
        '<office:master-styles><style:master-page style:name="Standard" style:page-layout-name="Carta">'
        f'<style:header>{lines}</style:header><style:footer><text:p text:style-name="Footer">{foot}</text:p>'
        "</style:footer></style:master-page></office:master-styles>"
    )


def _write_meta(paper: Paper) -> str:
    day = f"{paper.dated}T00:00:00"
    told = [("dc:title", paper.title), ("dc:subject", paper.subject), ("dc:language", paper.language)]
    told += [("meta:creation-date", day), ("dc:date", day), *(("meta:keyword", one) for one in paper.keywords)]
    return "".join(f"<{name}>{escape_words(value)}</{name}>" for name, value in told if value) + "".join(
        f'<meta:user-defined meta:name="{name}">{escape_words(value)}</meta:user-defined>'
        for name, value in write_properties(paper).items()
    )
