"""A manuscript as a Word file: real headings, lists and tables, a bookmark around each paragraph, and comments."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import count

from tequio.paper.editable import looks
from tequio.paper.editable.layout import lay_page_head, lay_photo
from tequio.paper.editable.word_body import LETTERS, NOTE_RULES, Body
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.parts import Manuscript
from tequio.paper.manuscripts.placing import (
    ACCENT,
    FAINT,
    INK,
    LINE,
    SHADE,
    Edge,
    Numbered,
    Placed,
    escape_words,
    group_parts,
    number_notes,
    write_zip,
)
from tequio.paper.richtext import Run

_FORMATS = "http://schemas.openxmlformats.org"
_RELATIONS = f"{_FORMATS}/officeDocument/2006/relationships"
_NAMES = (
    f'xmlns:w="{_FORMATS}/wordprocessingml/2006/main" xmlns:r="{_RELATIONS}" '
    f'xmlns:wp="{_FORMATS}/drawingml/2006/wordprocessingDrawing" '
    'xmlns:w14="http://schemas.microsoft.com/office/word/2010/wordml" '
    'xmlns:w15="http://schemas.microsoft.com/office/word/2012/wordml" '
    f'xmlns:mc="{_FORMATS}/markup-compatibility/2006" mc:Ignorable="w14 w15"'
)
_THREADS = "http://schemas.microsoft.com/office/2011/relationships/commentsExtended"
_STYLE_OF = {
    parts.TITLE: "Title",
    parts.HEADING: "Heading1",
    parts.SUBHEADING: "Heading2",
    parts.MINOR: "Heading3",
    parts.ITEM: "ListBullet",
    parts.STEP: "ListNumber",
    parts.EXERCISE: "Ejercicio",
}
_LINE_WIDTH = 9360  # of a letter page with margins of an inch, in twentieths of a point
_PAGE = (
    '<w:sectPr><w:headerReference w:type="default" r:id="header"/><w:footerReference w:type="default" r:id="footer"/>'
    '<w:pgSz w:w="12240" w:h="15840"/><w:pgMar w:top="1440" w:right="1440" w:bottom="1440" w:left="1440" '
    'w:header="720" w:footer="720" w:gutter="0"/></w:sectPr>'
)
_PAGE_NUMBER = '<w:fldSimple w:instr="PAGE"><w:r><w:t>1</w:t></w:r></w:fldSimple>'
# Without it Word opens the file as one of 2007, where nobody can reply to a comment.
_SETTINGS = (
    '<w:compat><w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" '
    'w:val="15"/></w:compat>'
)
_TITLES = '<w:rFonts w:ascii="Cambria" w:hAnsi="Cambria"/><w:b/><w:color w:val="{}"/><w:sz w:val="{}"/>'
_ABOVE = '<w:keepNext/><w:spacing w:before="{}" w:after="100"/><w:outlineLvl w:val="{}"/>'
_BOXED = (
    f'<w:pBdr><w:left w:val="single" w:sz="24" w:space="8" w:color="{ACCENT}"/></w:pBdr>'
    f'<w:shd w:val="clear" w:color="auto" w:fill="{SHADE}"/><w:spacing w:before="160" w:after="480"/>'
    '<w:ind w:left="200"/>'
)
_FIRST_COMMENT = 1_000_000  # Writer 7.4 mixes up the footnotes if one has the id of a comment around it
_CENTRED = '<w:jc w:val="center"/>'
_NOTE_SETTINGS = '<w:footnotePr><w:footnote w:id="-1"/><w:footnote w:id="0"/></w:footnotePr>'
_IDS = {name: name.title().replace(" ", "") for name in (*LETTERS, looks.FOOTNOTE)}
# Its id, its name, and what it says of the paragraph and of the letters.
_STYLES = (
    ("Title", "Title", "<w:keepNext/>", _TITLES.format(INK, 44)),
    ("Heading1", "heading 1", _ABOVE.format(360, 0), _TITLES.format(ACCENT, 30)),
    ("Heading2", "heading 2", _ABOVE.format(240, 1), _TITLES.format(INK, 25)),
    ("Heading3", "heading 3", _ABOVE.format(200, 2), _TITLES.format(INK, 22)),
    ("FootnoteText", looks.FOOTNOTE, '<w:spacing w:after="40"/>', '<w:sz w:val="18"/>'),
    ("Imagen", looks.PICTURE, f'<w:keepNext/><w:spacing w:before="160" w:after="80"/>{_CENTRED}', ""),
    ("Caption", looks.CAPTION, f'<w:spacing w:after="80"/>{_CENTRED}', '<w:sz w:val="18"/>'),
    ("Fuente", looks.CREDIT, _CENTRED, f'<w:color w:val="{FAINT}"/><w:sz w:val="18"/>'),
    ("ListBullet", "List Bullet", '<w:numPr><w:numId w:val="1"/></w:numPr><w:spacing w:after="60"/>', ""),
    ("ListNumber", "List Number", '<w:numPr><w:numId w:val="2"/></w:numPr><w:spacing w:after="60"/>', ""),
    ("Ejercicio", parts.EXERCISE_STYLE, _BOXED, ""),
    ("Leyenda", parts.LEGEND_STYLE, "", f'<w:color w:val="{FAINT}"/><w:sz w:val="18"/>'),
    ("TableContents", "Table Contents", '<w:spacing w:before="60" w:after="60"/>', '<w:sz w:val="20"/>'),
    (
        "TableHeading",
        "Table Heading",
        '<w:keepNext/><w:spacing w:before="60" w:after="60"/>',
        '<w:b/><w:sz w:val="20"/>',
    ),
)


def write_word_copy(manuscript: Manuscript) -> bytes:
    """Return the bytes of a .docx; the same manuscript makes the same bytes."""
    notes, body = number_notes(manuscript), _Body()
    blocks = "".join(body.write_blocks(manuscript, notes))
    runs = body.runs
    logo, above = lay_page_head(manuscript.letterhead)
    head = (runs.write_picture(logo) if logo else "") + _write_run(above)
    media = {name: f"media/{name}.{shown.kind}" for name, shown in runs.pictures.items()}
    images = [(name, f"{_RELATIONS}/image", path) for name, path in media.items()]
    of_head = [images.pop()] if logo else []
    inside = {
        "styles": ("w:styles", _write_styles(manuscript.language)),
        "numbering": ("w:numbering", _write_numbering(body.last_list)),
        "settings": ("w:settings", _NOTE_SETTINGS * bool(runs.notes) + _SETTINGS),
        "header": ("w:hdr", _write_paragraph("Leyenda", head)),
        "footer": ("w:ftr", _write_paragraph("Leyenda", _write_run(f"{manuscript.title} · ") + _PAGE_NUMBER)),
    }
    if runs.notes:
        inside["footnotes"] = ("w:footnotes", NOTE_RULES + "".join(runs.notes))
    if notes:
        inside["comments"] = ("w:comments", "".join(map(_write_comment, notes)))
        inside["commentsExtended"] = ("w15:commentsEx", "".join(map(_write_thread, notes)))
    related = [
        (name, _THREADS if name == "commentsExtended" else f"{_RELATIONS}/{name}", f"{name}.xml") for name in inside
    ]
    related += images
    outer = [
        ("text", f"{_RELATIONS}/officeDocument", "word/document.xml"),
        ("core", f"{_FORMATS}/package/2006/relationships/metadata/core-properties", "docProps/core.xml"),
    ]
    return write_zip(
        {
            "[Content_Types].xml": _write_types(list(inside)),
            "_rels/.rels": _write_relations(outer),
            "word/document.xml": f"<w:document {_NAMES}><w:body>{blocks}{_PAGE}</w:body></w:document>",
            "word/_rels/document.xml.rels": _write_relations(related, runs.links),
            **({"word/_rels/footnotes.xml.rels": _write_relations([], runs.note_links)} if runs.note_links else {}),
            **({"word/_rels/header.xml.rels": _write_relations(of_head)} if of_head else {}),
            **{f"word/{path}": runs.pictures[name].data for name, path in media.items()},
            **{f"word/{name}.xml": f"<{root} {_NAMES}>{held}</{root}>" for name, (root, held) in inside.items()},
            "docProps/core.xml": _write_properties(manuscript),
        }
    )


class _Body:
    def __init__(self) -> None:
        self.last_list = 2  # each run of numbered items is one more, so that it begins with 1
        self.bookmarks = count(1)
        self.runs = Body(_IDS, points=1, width=_LINE_WIDTH / 20)

    def write_blocks(self, manuscript: Manuscript, notes: Sequence[Numbered]) -> Iterator[str]:
        for style, run in group_parts(manuscript, notes):
            if style == parts.ROW:
                yield self._write_table(run) + "<w:p/>"  # Word leaves no room below a table, and ends with none
                continue
            self.last_list += style == parts.STEP
            listed = f'<w:numPr><w:ilvl w:val="0"/><w:numId w:val="{self.last_list}"/></w:numPr>'
            for one in run:
                yield from self._write_part(one, listed if style == parts.STEP else "")
            if style == parts.TITLE and manuscript.legend:
                yield _write_paragraph("Leyenda", _write_run(manuscript.legend))

    def _write_part(self, one: Placed, more: str) -> Iterator[str]:
        runs = self._write_runs(one.pieces)
        if one.photo and (shown := lay_photo(one.photo)[0].picture):
            yield _write_paragraph("Imagen", self._add_bookmark(self.runs.write_picture(shown), one.bookmark))
            yield _write_paragraph("Caption", runs)
            yield one.photo.credit and _write_paragraph("Fuente", _write_run(one.photo.credit))
        else:
            yield _write_paragraph(_STYLE_OF.get(one.style, "Normal"), self._add_bookmark(runs, one.bookmark), more)

    def _write_runs(self, pieces: Sequence[str | Run | Edge]) -> str:
        found = (Run(one) if isinstance(one, str) else one for one in pieces if one)
        return "".join(
            self.runs.write_piece(one, self.runs.links) if isinstance(one, Run) else _write_edge(one) for one in found
        )

    def _add_bookmark(self, runs: str, bookmark: str) -> str:
        if not bookmark:
            return runs
        number = next(self.bookmarks)
        start = f'<w:bookmarkStart w:id="{number}" w:name="{escape_words(bookmark)}"/>'
        return f'{start}{runs}<w:bookmarkEnd w:id="{number}"/>'

    def _write_table(self, rows: Sequence[Placed]) -> str:
        """Write rows; the last cell of a short one takes the columns that are left."""
        columns = max(len(row.cells) for row in rows)
        sides = ("top", "left", "bottom", "right", "insideH", "insideV")
        lines = "".join(f'<w:{side} w:val="single" w:sz="4" w:color="{LINE}"/>' for side in sides)
        margins = '<w:tblCellMar><w:left w:w="100" w:type="dxa"/><w:right w:w="100" w:type="dxa"/></w:tblCellMar>'
        made = [
            f'<w:tbl><w:tblPr><w:tblW w:w="{_LINE_WIDTH}" w:type="dxa"/><w:tblBorders>{lines}</w:tblBorders>{margins}',
            "</w:tblPr><w:tblGrid>" + f'<w:gridCol w:w="{_LINE_WIDTH // columns}"/>' * columns + "</w:tblGrid>",
        ]
        for n, row in enumerate(rows):
            made.append("<w:tr>" if n else "<w:tr><w:trPr><w:tblHeader/></w:trPr>")
            for at, cell in enumerate(row.cells):
                span = columns - at if at == len(row.cells) - 1 else 1
                runs = self._add_bookmark(self._write_runs(cell), "" if at else row.bookmark)
                made.append(
                    f'<w:tc><w:tcPr><w:tcW w:w="{_LINE_WIDTH // columns * span}" w:type="dxa"/>'
                    f'<w:gridSpan w:val="{span}"/></w:tcPr>'
                    f"{_write_paragraph('TableContents' if n else 'TableHeading', runs)}</w:tc>"
                )
            made.append("</w:tr>")
        return "".join(made) + "</w:tbl>"


def _write_paragraph(style: str, runs: str, more: str = "") -> str:
    return f'<w:p><w:pPr><w:pStyle w:val="{style}"/>{more}</w:pPr>{runs}</w:p>'


def _write_run(words: str) -> str:
    lines = (f'<w:t xml:space="preserve">{escape_words(line)}</w:t>' for line in words.split("\n"))
    return f"<w:r>{'<w:br/>'.join(lines)}</w:r>" if words else ""


def _write_edge(edge: Edge) -> str:
    name = f'w:id="{_FIRST_COMMENT + edge.one.number}"'
    if edge.is_start:
        return f"<w:commentRangeStart {name}/>"
    return f"<w:commentRangeEnd {name}/><w:r><w:commentReference {name}/></w:r>"


def _write_comment(one: Numbered) -> str:
    """Write a comment; its last paragraph has the id by which replies name it."""
    *first, last = map(_write_run, one.note.text.split("\n"))
    lines = "".join(f"<w:p>{line}</w:p>" for line in first) + f'<w:p w14:paraId="{one.number:08X}">{last}</w:p>'
    who = f'w:author="{escape_words(one.note.author)}" w:date="{one.note.dated}Z"'
    return f'<w:comment w:id="{_FIRST_COMMENT + one.number}" {who}>{lines}</w:comment>'


def _write_thread(one: Numbered) -> str:
    parent = f' w15:paraIdParent="{one.parent:08X}"' if one.parent else ""
    return f'<w15:commentEx w15:paraId="{one.number:08X}"{parent} w15:done="{one.note.is_resolved:d}"/>'


def _write_styles(language: str) -> str:
    usual = (
        '<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Calibri" w:hAnsi="Calibri" w:cs="Calibri"/>'
        f'<w:sz w:val="22"/><w:lang w:val="{escape_words(language)}"/></w:rPr></w:rPrDefault><w:pPrDefault><w:pPr>'
        '<w:spacing w:after="140" w:line="264" w:lineRule="auto"/></w:pPr></w:pPrDefault></w:docDefaults>'
        '<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/></w:style>'
    )
    usual += "".join(
        f'<w:style w:type="character" w:styleId="{_IDS[name]}"><w:name w:val="{name}"/><w:rPr>{said}</w:rPr></w:style>'
        for name, said in LETTERS.items()
    )
    return usual + "".join(
        f'<w:style w:type="paragraph" w:styleId="{key}"><w:name w:val="{name}"/><w:basedOn w:val="Normal"/>'
        f'<w:next w:val="{key if key.startswith(("List", "Table")) else "Normal"}"/><w:qFormat/>'
        f"<w:pPr>{paragraph}</w:pPr><w:rPr>{letters}</w:rPr></w:style>"
        for key, name, paragraph, letters in _STYLES
    )


def _write_numbering(last: int) -> str:
    kinds = "".join(
        f'<w:abstractNum w:abstractNumId="{n}"><w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="{kind}"/>'
        f'<w:lvlText w:val="{sign}"/><w:pPr><w:ind w:left="567" w:hanging="340"/></w:pPr></w:lvl></w:abstractNum>'
        for n, kind, sign in ((1, "bullet", "•"), (2, "decimal", "%1."))
    )
    again = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>'
    return kinds + "".join(
        f'<w:num w:numId="{n}"><w:abstractNumId w:val="{min(n, 2)}"/>{again if n > 2 else ""}</w:num>'
        for n in range(1, last + 1)
    )


def _write_types(names: Sequence[str]) -> str:
    word = "application/vnd.openxmlformats-officedocument.wordprocessingml"
    types = {f"/word/{name}.xml": f"{word}.{name}+xml" for name in names} | {
        "/word/document.xml": f"{word}.document.main+xml",
        "/docProps/core.xml": "application/vnd.openxmlformats-package.core-properties+xml",
    }
    return (
        f'<Types xmlns="{_FORMATS}/package/2006/content-types">'
        '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        '<Default Extension="jpeg" ContentType="image/jpeg"/><Default Extension="png" ContentType="image/png"/>'
        + "".join(f'<Override PartName="{name}" ContentType="{kind}"/>' for name, kind in types.items())
        + "</Types>"
    )


def _write_relations(related: Sequence[tuple[str, str, str]], links: Mapping[str, str] | None = None) -> str:
    each = "".join(f'<Relationship Id="{name}" Type="{kind}" Target="{target}"/>' for name, kind, target in related)
    each += "".join(
        f'<Relationship Id="{name}" Type="{_RELATIONS}/hyperlink" Target="{escape_words(to)}" TargetMode="External"/>'
        for to, name in (links or {}).items()
    )
    return f'<Relationships xmlns="{_FORMATS}/package/2006/relationships">{each}</Relationships>'


def _write_properties(manuscript: Manuscript) -> str:
    return (
        f'<cp:coreProperties xmlns:cp="{_FORMATS}/package/2006/metadata/core-properties" '
        f'xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>{escape_words(manuscript.title)}</dc:title>'
        f"<dc:language>{escape_words(manuscript.language)}</dc:language></cp:coreProperties>"
    )
