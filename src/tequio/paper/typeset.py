"""A paper as PDF: tagged for screen readers (PDF/UA-1), made to last (PDF/A-2a), typeset by Typst without network."""

from __future__ import annotations

import json
import unicodedata
from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from functools import cache
from io import BytesIO
from itertools import groupby
from pathlib import Path
from typing import Any

import font_source_sans_pro
import pikepdf
import segno
import typst
from PIL import Image, ImageFont

from tequio.kit.superscripts import SHIFTED
from tequio.kit.tongue import gettext_noop, spoken
from tequio.paper.links import split_links
from tequio.paper.notice import read_notice
from tequio.paper.photos import measure_picture, scale_photo
from tequio.paper.richtext import Run, join_words, link_runs, parse_line, spell_words
from tequio.paper.writing import (
    Block,
    Figures,
    Heading,
    Items,
    Letterhead,
    Paper,
    Paragraph,
    Passage,
    Photo,
    Picture,
    Signatures,
    Table,
)

_FEW_ENTRIES = 12  # that have room on the title page
_FEW_PAGES = 3  # of text and pictures, without headings and gaps
_CONTENTS = gettext_noop("Contents")
_LONGEST_WORD = 24
_ARMS_HEIGHT, _ARMS_WIDTH = 1.7, 5.0
_WHOLE_PAGE = 3000  # characters, in a column as wide as the page
_FONTS = Path(font_source_sans_pro.__file__).with_name("files")
_LONG_PAPER = 200_000  # letters of its data
_TEMPLATE = Path(__file__).with_name("typst") / "paper.typ"
_RUNS = _TEMPLATE.with_name("runs.typ")


def pdf(paper: Paper) -> bytes:
    """Return the bytes of a paper's PDF; the same paper makes the same bytes."""
    made = _compile(paper)
    while paper.rest and _count_pages(made) > 1 and (shorter := _drop_section(paper)):
        paper = shorter
        made = _compile(replace(paper, blocks=(*paper.blocks, Paragraph(paper.rest, "note"))))
    return made


def _drop_section(paper: Paper) -> Paper | None:
    """Return a paper without its last section; None where only its beginning is left."""
    starts = [n for n, block in enumerate(paper.blocks) if isinstance(block, Heading) and block.level == 1]
    return replace(paper, blocks=paper.blocks[: starts[-1]]) if starts else None


def _count_pages(made: bytes) -> int:
    with pikepdf.open(BytesIO(made)) as document:
        return len(document.pages)


def _compile(paper: Paper) -> bytes:
    return fill_template(_TEMPLATE, _paper_data(paper))


def fill_template(template: Path, paper: Mapping[str, Any]) -> bytes:
    """Return the PDF of a Typst template; `sys.inputs.paper` is its data as JSON, with the house's `notice`."""
    data = json.dumps({**paper, "notice": read_notice()}, ensure_ascii=False)
    try:
        return _run_typst(template, data)
    except typst.TypstError as error:
        if "could not be displayed" not in str(error):
            raise
    return _run_typst(template, _spell_missing(data))


def describe_runs(runs: Iterable[Run]) -> list[dict[str, Any]]:
    """Return runs as data for `shaped(…)`, which every template has: shapes, tagged links and real footnotes."""
    groups = [(address, list(found)) for address, found in groupby(link_runs(runs), lambda run: run.address)]
    return [
        {"address": address, "is_bare": "://" in join_words(found), "runs": list(map(_describe_run, found))}
        for address, found in groups
    ]


def describe_passage(passage: Passage) -> list[dict[str, Any]]:
    """Return the blocks of a passage as data for another template than ours."""
    above = [Heading("", level) for level in range(1, passage.level + 1)]
    return list(_group_photos(list(_list_blocks(Paper("", "", "", blocks=(*above, passage))))[len(above) :]))


def _describe_run(run: Run) -> dict[str, Any]:
    shape = {"bold": run.bold, "italic": run.italic, "shift": run.shift}
    return {"text": run.text, **shape, "note": describe_runs(run.footnote)}


def _spell_missing(text: str) -> str:
    """Write by its code each letter that our font lacks, such as an emoji: an accessible PDF takes no empty box."""
    lacking = _find_lacking(text)
    return text.translate({ord(one): "" if _is_shapeless(one) else f"[U+{ord(one):04X}]" for one in lacking})


def find_unprintable(text: str) -> str:
    """Return the letters of a text that a PDF may have to write by their codes."""
    return "".join(one for one in _find_lacking(text) if not _is_shapeless(one))


def _find_lacking(text: str) -> list[str]:
    font = ImageFont.truetype(_FONTS / "SourceSansPro-Regular.ttf", 24, layout_engine=ImageFont.Layout.BASIC)
    box = bytes(font.getmask("\uffff"))
    letters = sorted(set(text) - set(SHIFTED))  # the few of these that it lacks come from Libertinus Serif
    return [letter for letter in letters if not letter.isascii() and bytes(font.getmask(letter)) == box]


def _is_shapeless(letter: str) -> bool:
    return unicodedata.category(letter) == "Cf" or unicodedata.name(letter, "").startswith("VARIATION SELECTOR")


def _run_typst(template: Path, data: str) -> bytes:
    compiler = typst.Compiler(
        input=_RUNS.read_bytes() + template.read_bytes(),
        font_paths=_find_fonts(),
        sys_inputs={"paper": data},
    )
    made = compiler.compile(format="pdf", pdf_standards=["ua-1", "a-2a"])
    assert isinstance(made, bytes)  # noqa: S101 - one document makes one file
    if len(data) > _LONG_PAPER:
        del compiler
        _forget_layouts()
    return made


def _forget_layouts() -> None:
    """Typst keeps what it has set until ten more documents were: of a long one, hundreds of megabytes."""
    for _blank in range(11):
        typst.Compiler(input=b"", font_paths=_find_fonts()).compile(format="pdf")


def paint_drawing(svg: str, width: int, height: int = 0) -> bytes:
    """Return an SVG as a PNG of so many pixels, whole and on white; without a `height`, as high as it needs."""
    tall, fitted = (f"{height}pt", "100%") if height else ("auto", "auto")
    source = (
        f'#set page(width: {width}pt, height: {tall}, margin: 0pt)\n#set text(font: "Source Sans Pro")\n'
        f'#image(bytes(sys.inputs.svg), format: "svg", width: 100%, height: {fitted}, fit: "contain")'
    )
    compiler = typst.Compiler(input=source.encode(), font_paths=_find_fonts(), sys_inputs={"svg": svg})
    made = compiler.compile(format="png", ppi=72)
    assert isinstance(made, bytes)  # noqa: S101 - one page makes one file
    return made


@cache
def _find_fonts() -> typst.Fonts:
    """Find the fonts of the wheel, never those of the machine: a paper looks the same everywhere."""
    return typst.Fonts(include_system_fonts=False, include_embedded_fonts=True, font_paths=[_FONTS])


def name_contents(language: str) -> str:
    """Return the heading of a table of contents in a paper's language, whatever that of whoever asks."""
    return spoken(language.split("-", maxsplit=1)[0]).gettext(_CONTENTS)


def split_language(tag: str) -> tuple[str, str]:
    """Return the language and the region of a tag; Spanish without one is Mexico's."""
    language, *more = tag.lower().split("-")
    regions = (one.upper() for one in more if len(one) == 2 and one.isalpha())
    return language, next(regions, "MX" if language == "es" else "")


def _paper_data(paper: Paper) -> dict[str, Any]:
    language, region = split_language(paper.language)
    blocks = list(_list_blocks(paper))
    return {
        "title": paper.title,
        "language": language,
        "region": region or None,
        "subtitle": paper.subtitle,
        "is_report": paper.is_report,
        "contents": _contents_data(paper) if paper.has_contents else None,
        "cover": _block_data(paper.cover) if paper.cover and paper.has_contents else None,
        "linked": {text: split_links(text) for one in blocks for text in _list_texts(one) if "://" in text},
        "header": paper.header,
        "footer": paper.footer,
        "dated": paper.dated,
        "subject": paper.subject,
        "keywords": list(paper.keywords),
        "landscape": paper.is_landscape,
        "letterhead": describe_letterhead(paper.letterhead) if paper.letterhead else None,
        "address": paper.address,
        "qr": draw_qr(paper.address, "svg").decode() if paper.address else "",
        "blocks": list(_group_photos(blocks)),
    }


def _list_blocks(paper: Paper) -> Iterator[Block]:
    """Yield what is set. No heading skips a level, which PDF/UA forbids; the contents repeat no link or footnote."""
    above = [(0, 0)]  # of the open headings, the level that each has and the one that it gets
    for one in paper.shown_blocks:
        for block in one.blocks if isinstance(one, Passage) else (one,):
            if not isinstance(block, Heading):
                yield block
                continue
            above = [above[0], *(levels for levels in above[1:] if levels[0] < block.level)]
            above.append((block.level, min(block.level, above[-1][1] + 1)))
            heading, runs = replace(block, level=above[-1][1]), parse_line(block.text) if block.is_rich else ()
            is_spelled = runs and ((paper.has_contents and block.is_listed) or not join_words(runs).strip())
            yield replace(heading, text=spell_words(runs), is_rich=False) if is_spelled else heading


def _contents_data(paper: Paper) -> dict[str, Any]:
    depth = paper.contents_depth
    entries = sum(isinstance(one, Heading) and one.level <= depth for one in paper.blocks)
    is_short = fits_title_page(paper, entries) or bool(paper.cover and _is_brief(paper))
    return {"title": name_contents(paper.language), "depth": depth, "entries": entries, "is_short": is_short}


def _is_brief(paper: Paper) -> bool:
    """Say whether a paper is too brief for a page of contents."""
    blocks = list(_list_blocks(paper))
    pictures = sum(isinstance(one, Photo | Picture) for one in blocks)
    letters = sum(len(text) for one in blocks for text in _list_texts(one))
    return letters / _WHOLE_PAGE + pictures / 3 < _FEW_PAGES


def fits_title_page(paper: Paper, entries: int) -> bool:
    """Say whether contents of so many entries stand below the title, and not on a page of their own."""
    return entries <= (0 if paper.is_landscape or paper.cover else _FEW_ENTRIES)


def _list_texts(block: Block) -> Sequence[str]:
    """Return the texts of a block whose addresses are links."""
    match block:
        case Paragraph():
            return [block.text]
        case Items():
            return block.items
        case Table():
            return [cell for row in block.rows for cell in row]
        case Photo():
            return [block.caption, block.credit]
    return []


def _group_photos(blocks: Sequence[Block]) -> Iterator[dict[str, Any]]:
    """Yield the blocks; photographs that follow each other are one."""
    for are_photos, run in groupby(blocks, lambda one: isinstance(one, Photo)):
        told = [_block_data(one) for one in run]
        yield from [{"kind": "photos", "photos": told}] if are_photos else told


def draw_qr(address: str, kind: str) -> bytes:
    """Draw an address so that a telephone reads it, as "svg" or "png"."""
    drawn = BytesIO()
    segno.make(address, error="m", micro=False).save(drawn, kind=kind, border=0, scale=8)
    return drawn.getvalue()


def describe_letterhead(head: Letterhead) -> dict[str, Any]:
    """Return a letterhead as a Typst template takes it."""
    size = fit_arms(head.arms) if head.arms else ()
    return asdict(replace(head, arms=b"")) | {
        "arms": _wrap_picture(head.arms) if head.arms else "",
        "arms_size": size,
    }


def fit_arms(picture: bytes) -> tuple[float, float]:
    """Return how wide and high the arms are, in centimetres: a wide logo leaves room for the words beside it."""
    with Image.open(BytesIO(picture)) as opened:
        ratio = opened.width / opened.height
    height = min(_ARMS_HEIGHT, _ARMS_WIDTH / ratio)
    return round(height * ratio, 2), round(height, 2)


def _wrap_picture(picture: bytes) -> str:
    """Return a picture inside a drawing: Typst is given text only."""
    with Image.open(BytesIO(picture)) as opened:
        kind, (width, height) = Image.MIME[str(opened.format)], opened.size
    inside = f"data:{kind};base64,{b64encode(picture).decode()}"
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}">'
        f'<image width="{width}" height="{height}" href="{inside}"/></svg>'
    )


def _words_data(text: str, block: Heading | Paragraph | Items | Table) -> str | dict[str, Any]:
    return {"shaped": describe_runs(parse_line(text))} if block.is_rich and text else text


def _block_data(block: Block) -> dict[str, Any]:
    match block:
        case Heading():
            words = _words_data(block.text, block)
            return {"kind": "heading", "text": words, "level": block.level, "is_listed": block.is_listed}
        case Paragraph():
            said = {"text": _words_data(block.text, block), "language": block.language}
            return {"kind": "paragraph", **said, "style": block.style, "cited": block.cited_as}
        case Items():
            kind = "steps" if block.is_numbered else "items"
            return {"kind": kind, "items": [_words_data(one, block) for one in block.items], "cited": block.cited_as}
        case Table():
            rows = block.plain_rows
            return {
                "kind": "table",
                "columns": list(block.columns),
                "rows": [[_words_data(cell, block) for cell in row] for row in block.rows],
                "widths": list(block.shares),
                "longest": [_find_long_words(column) for column in zip(block.columns, *rows, strict=True)],
                "tall": [is_tall(row, block.shares) for row in rows],
            }
        case Signatures():
            return {"kind": "signatures", "signers": [list(one) for one in block.signers]}
        case Picture():
            return {"kind": "picture", "svg": block.svg, "alt": block.alt}
        case Figures():
            return {"kind": "figures", "values": block.values, "abreast": block.abreast}
        case Photo():
            picture = scale_photo(block)
            width, height = measure_picture(picture)
            said = {"alt": block.described, "caption": block.caption, "credit": block.credit}
            return {"svg": _wrap_picture(picture), "ratio": width / height, **said}
    raise AssertionError(block)  # a passage comes as its paragraphs and lists


def _find_long_words(cells: Sequence[str]) -> list[str]:
    """Return the words that decide how narrow a column may be; an address may break anywhere."""
    words = {word for cell in cells for word in cell.split() if len(word) <= _LONGEST_WORD}
    return sorted(words, key=lambda word: (-len(word), word))[:3]


def is_tall(row: Sequence[str], shares: Sequence[float]) -> bool:
    """Say whether a row may need most of a page, so that it has to go on over the next."""
    return any(len(cell) / (share / sum(shares)) > _WHOLE_PAGE for cell, share in zip(row, shares, strict=True))
