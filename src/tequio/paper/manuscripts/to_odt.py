"""A manuscript as an OpenDocument text, with all that its Word file has."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tequio.paper.editable import looks
from tequio.paper.editable.layout import lay_page_head, lay_photo
from tequio.paper.editable.open_runs import ALL_NAMES, OASIS, RUN_STYLES, Runs, spell_words
from tequio.paper.editable.open_runs import NAMES as NAMES
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.parts import Manuscript
from tequio.paper.manuscripts.placing import (
    ACCENT,
    FAINT,
    INK,
    LINE,
    SHADE,
    Edge,
    Placed,
    escape_words,
    group_parts,
    number_notes,
    write_zip,
)
from tequio.paper.richtext import Run

MEDIA_TYPE = "application/vnd.oasis.opendocument.text"
_LEGEND = parts.LEGEND_STYLE.replace(" ", "_20_")
_CREDIT = looks.CREDIT.replace(" ", "_20_")
_STYLE_OF = {
    parts.TITLE: "Title",
    parts.HEADING: "Heading_20_1",
    parts.SUBHEADING: "Heading_20_2",
    parts.MINOR: "Heading_20_3",
    parts.ITEM: "List_20_Bullet",
    parts.STEP: "List_20_Number",
    parts.EXERCISE: parts.EXERCISE_STYLE,
}
_LEVELS = {"Heading_20_1": 1, "Heading_20_2": 2, "Heading_20_3": 3}
_LISTS = {parts.ITEM: "Puntos", parts.STEP: "Pasos"}
_TITLES = 'fo:font-family="Cambria" fo:font-weight="bold" fo:color="#{}" fo:font-size="{}pt"'
_ABOVE = 'fo:keep-with-next="always" fo:margin-top="{}pt" fo:margin-bottom="5pt"'
_BOXED = (
    f'fo:border-left="3pt solid #{ACCENT}" fo:padding="6pt" fo:background-color="#{SHADE}" '
    'fo:margin-top="8pt" fo:margin-bottom="24pt"'
)
# Its name, and what it says of the paragraph and of the letters.
_STYLES = (
    ("Title", _ABOVE.format(0), _TITLES.format(INK, 22)),
    ("Heading_20_1", _ABOVE.format(18), _TITLES.format(ACCENT, 15)),
    ("Heading_20_2", _ABOVE.format(12), _TITLES.format(INK, 12.5)),
    ("Heading_20_3", _ABOVE.format(10), _TITLES.format(INK, 11)),
    ("Footnote", 'fo:margin-bottom="2pt"', 'fo:font-size="9pt"'),
    (looks.PICTURE, f'fo:text-align="center" {_ABOVE.format(8)}', ""),
    ("Caption", 'fo:text-align="center" fo:margin-bottom="4pt"', 'fo:font-size="9pt"'),
    (_CREDIT, 'fo:text-align="center"', f'fo:color="#{FAINT}" fo:font-size="9pt"'),
    ("List_20_Bullet", 'fo:margin-bottom="3pt"', ""),
    ("List_20_Number", 'fo:margin-bottom="3pt"', ""),
    (parts.EXERCISE_STYLE, _BOXED, ""),
    (_LEGEND, "", f'fo:color="#{FAINT}" fo:font-size="9pt"'),
    ("Table_20_Contents", 'fo:margin-bottom="0pt"', 'fo:font-size="10pt"'),
    ("Table_20_Heading", 'fo:margin-bottom="0pt"', 'fo:font-size="10pt" fo:font-weight="bold"'),
)
_INDENT = (
    '<style:list-level-properties text:list-level-position-and-space-mode="label-alignment">'
    '<style:list-level-label-alignment text:label-followed-by="listtab" fo:text-indent="-0.6cm" fo:margin-left="1cm"/>'
    "</style:list-level-properties>"
)
LIST_STYLES = (
    '<text:list-style style:name="Puntos"><text:list-level-style-bullet text:level="1" text:bullet-char="•">'
    f"{_INDENT}</text:list-level-style-bullet></text:list-style>"
    '<text:list-style style:name="Pasos"><text:list-level-style-number text:level="1" style:num-format="1" '
    f'style:num-suffix=".">{_INDENT}</text:list-level-style-number></text:list-style>'
)
_TABLE_STYLES = (
    '<style:style style:name="Tabla" style:family="table"><style:table-properties table:align="margins" '
    'fo:margin-bottom="8pt"/></style:style><style:style style:name="Celda" style:family="table-cell">'
    f'<style:table-cell-properties fo:border="0.5pt solid #{LINE}" fo:padding="4pt"/></style:style>'
)
_PAGE = (
    '<style:page-layout style:name="Carta"><style:page-layout-properties fo:page-width="8.5in" fo:page-height="11in" '
    'fo:margin-top="0.7in" fo:margin-bottom="0.7in" fo:margin-left="1in" fo:margin-right="1in"/></style:page-layout>'
)


def write_open_copy(manuscript: Manuscript) -> bytes:
    """Return the bytes of an .odt; the same manuscript makes the same bytes."""
    told = f"<dc:title>{escape_words(manuscript.title)}</dc:title><dc:language>{manuscript.language}</dc:language>"
    runs = Runs()
    blocks = "".join(_write_blocks(manuscript, runs))
    own = "".join(f'<style:style style:name="{name}" {said}</style:style>' for said, name in runs.own.items())
    inside = {
        "content": f"<office:automatic-styles>{_TABLE_STYLES}{own}</office:automatic-styles>"
        f"<office:body><office:text>{blocks}</office:text></office:body>",
        "styles": _write_styles(manuscript, runs),
        "meta": f"<office:meta>{told}</office:meta>",
    }
    return pack_text(inside, ALL_NAMES, runs.pictures)


def pack_text(inside: Mapping[str, str], names: str, pictures: Mapping[str, bytes] | None = None) -> bytes:
    """Return the package of what "content", "styles" and "meta" hold, in some namespaces, and of some pictures."""
    pictures = pictures or {}
    kinds = {"/": MEDIA_TYPE} | {f"{name}.xml": "text/xml" for name in inside}
    kinds |= {path: f"image/{path.rpartition('.')[2]}" for path in pictures}
    entries = "".join(
        f'<manifest:file-entry manifest:full-path="{path}" manifest:media-type="{kind}"/>'
        for path, kind in kinds.items()
    )
    return write_zip(
        {
            "mimetype": MEDIA_TYPE,
            **{
                f"{name}.xml": f"<office:document-{name} {names}>{held}</office:document-{name}>"
                for name, held in inside.items()
            },
            **pictures,
            "META-INF/manifest.xml": f'<manifest:manifest xmlns:manifest="{OASIS}:manifest:1.0" '
            f'manifest:version="1.3">{entries}</manifest:manifest>',
        }
    )


def _write_blocks(manuscript: Manuscript, runs: Runs) -> Iterator[str]:
    for style, run in group_parts(manuscript, number_notes(manuscript)):
        if style == parts.ROW:
            yield _write_table(run, runs)
            continue
        lines = (_write_part(one, runs) for one in run)
        if style in _LISTS:
            items = "".join(f"<text:list-item>{line}</text:list-item>" for line in lines)
            yield f'<text:list text:style-name="{_LISTS[style]}">{items}</text:list>'
        else:
            yield from lines
        if style == parts.TITLE and manuscript.legend:
            yield _write_line(_LEGEND, spell_words(manuscript.legend))


def _write_part(one: Placed, runs: Runs) -> str:
    words = _write_pieces(one.pieces, runs)
    if one.photo and (shown := lay_photo(one.photo)[0].picture):
        credit = one.photo.credit and _write_line(_CREDIT, spell_words(one.photo.credit))
        return (
            _write_line(looks.PICTURE, runs.write_picture(shown), one.bookmark) + _write_line("Caption", words) + credit
        )
    return _write_line(_STYLE_OF.get(one.style, "Standard"), words, one.bookmark)


def _write_table(rows: Sequence[Placed], runs: Runs) -> str:
    """Write rows; the last cell of a short one takes the columns that are left."""
    columns, made = max(len(row.cells) for row in rows), []
    for n, row in enumerate(rows):
        cells = []
        for at, cell in enumerate(row.cells):
            span = columns - at if at == len(row.cells) - 1 else 1
            style = "Table_20_Contents" if n else "Table_20_Heading"
            line = _write_line(style, _write_pieces(cell, runs), "" if at else row.bookmark)
            cells.append(
                f'<table:table-cell table:style-name="Celda" table:number-columns-spanned="{span}">{line}'
                "</table:table-cell>" + "<table:covered-table-cell/>" * (span - 1)
            )
        made.append(f"<table:table-row>{''.join(cells)}</table:table-row>")
    if len(made) > 1:
        made[0] = f"<table:table-header-rows>{made[0]}</table:table-header-rows>"
    grid = f'<table:table-column table:number-columns-repeated="{columns}"/>'
    return f'<table:table table:style-name="Tabla">{grid}{"".join(made)}</table:table>'


def _write_pieces(pieces: Sequence[str | Run | Edge], runs: Runs) -> str:
    found = (Run(one) if isinstance(one, str) else one for one in pieces)
    return "".join(runs.write_piece(one) if isinstance(one, Run) else _write_annotation(one) for one in found)


def _write_line(style: str, held: str, bookmark: str = "") -> str:
    if name := escape_words(bookmark):
        held = f'<text:bookmark-start text:name="{name}"/>{held}<text:bookmark-end text:name="{name}"/>'
    if style in _LEVELS:
        return f'<text:h text:style-name="{style}" text:outline-level="{_LEVELS[style]}">{held}</text:h>'
    return f'<text:p text:style-name="{style}">{held}</text:p>'


def _write_annotation(edge: Edge) -> str:
    """Write an edge of a comment; a reply covers no words, and stands where its comment ends."""
    note, name = edge.one.note, f'office:name="nota{edge.one.number}"'
    if edge.is_start == bool(edge.one.parent):
        return "" if edge.is_start else f"<office:annotation-end {name}/>"
    parent = f' loext:parent-name="nota{edge.one.parent}"' if edge.one.parent else ""
    lines = "".join(f"<text:p>{spell_words(line)}</text:p>" for line in note.text.split("\n"))
    return (
        f'<office:annotation {name}{parent} loext:resolved="{str(note.is_resolved).lower()}">'
        f"<dc:creator>{escape_words(note.author)}</dc:creator><dc:date>{note.dated}</dc:date>{lines}"
        "</office:annotation>"
    )


def _write_styles(manuscript: Manuscript, runs: Runs) -> str:
    language, _, country = manuscript.language.partition("-")
    styles = [
        '<style:default-style style:family="paragraph"><style:text-properties fo:font-family="Calibri" '
        f'fo:font-size="11pt" fo:language="{language}" fo:country="{country or "none"}"/></style:default-style>'
        '<style:style style:name="Standard" style:family="paragraph">'
        '<style:paragraph-properties fo:margin-bottom="7pt" fo:line-height="110%"/></style:style>'
    ]
    for name, paragraph, letters in _STYLES:
        level = f' style:default-outline-level="{_LEVELS[name]}"' if name in _LEVELS else ""
        following = name if name.startswith(("List", "Table")) else "Standard"
        styles.append(
            f'<style:style style:name="{name}" style:display-name="{name.replace("_20_", " ")}" '
            f'style:family="paragraph" style:parent-style-name="Standard" style:next-style-name="{following}"{level}>'
            f"<style:paragraph-properties {paragraph}/><style:text-properties {letters}/></style:style>"
        )
    logo, above = lay_page_head(manuscript.letterhead)
    head = (runs.write_picture(logo) if logo else "") + spell_words(above)
    foot = f"{escape_words(manuscript.title)} · <text:page-number>1</text:page-number>"
    return (
        f"<office:styles>{''.join(styles)}{LIST_STYLES}{RUN_STYLES}</office:styles>"
        f"<office:automatic-styles>{_PAGE}</office:automatic-styles>"
        '<office:master-styles><style:master-page style:name="Standard" style:page-layout-name="Carta">'
        f"<style:header>{_write_line(_LEGEND, head)}</style:header>"
        f'<style:footer><text:p text:style-name="{_LEGEND}">{foot}</text:p></style:footer>'
        "</style:master-page></office:master-styles>"
    )
