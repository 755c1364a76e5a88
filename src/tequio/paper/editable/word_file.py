"""A paper written into a letterhead of Word, with python-docx."""

from __future__ import annotations

import zipfile
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from functools import cache
from io import BytesIO
from typing import Any

import docx
from docx.enum.section import WD_ORIENT
from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE
from docx.opc.oxml import serialize_part_xml
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml import OxmlElement, parse_xml
from docx.oxml.ns import qn
from docx.parts.numbering import NumberingPart
from docx.shared import Cm
from docxtpl import DocxTemplate
from jinja2.sandbox import SandboxedEnvironment

from tequio.paper.editable.layout import lay_paper
from tequio.paper.editable.looks import Look, choose_looks
from tequio.paper.editable.marks import write_properties
from tequio.paper.editable.word_body import LETTERS, NAMES, NOTE_RULES, Body
from tequio.paper.manuscripts.placing import DECLARATION, escape_words, write_zip
from tequio.paper.notice import read_notice
from tequio.paper.package import whole_number, writable
from tequio.paper.writing import Paper

_OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006"
_USER_DEFINED = "{D5CDD505-2E9C-101B-9397-08002B2CF9AE}"
# The settings that follow `updateFields` and that files usually have (ECMA-376 part 1, 17.15.1.78).
_AFTER_UPDATE = ("hdrShapeDefaults", "footnotePr", "endnotePr", "compat", "docVars", "rsids", "themeFontLang")


def fill_letterhead(paper: Paper, letterhead: bytes | None) -> bytes:
    """Return the bytes of a letterhead, or of ours, with a paper in it."""
    template = DocxTemplate(BytesIO(_add_notice(letterhead or _plain_letterhead(), writable(read_notice()))))
    template.render(
        {"header": writable(paper.header), "footer": writable(paper.footer), "title": writable(paper.title)},
        # A letterhead comes from outside: what it says between braces may name these words and nothing else.
        jinja_env=SandboxedEnvironment(autoescape=True),
    )
    document = template.docx
    _set_properties(document, paper)
    _keep_marks(document.part.package, write_properties(paper))
    _add_body(document, paper)
    if paper.has_contents:
        _ask_for_pages(document.settings.element)
    held = BytesIO()
    document.save(held)
    with zipfile.ZipFile(held) as saved:  # its parts bear the hour
        return write_zip({name: saved.read(name) for name in saved.namelist()})


@cache
def _plain_letterhead() -> bytes:
    """Make our own. It has no styles and no lists, so that it gets all of ours."""
    document = docx.Document()
    section = document.sections[0]
    section.left_margin = section.right_margin = Cm(2)
    section.header.paragraphs[0].text, section.footer.paragraphs[0].text = "{{ header }}", "{{ footer }}"
    _number_pages(section.footer.paragraphs[0])
    for style in document.styles.element.findall(qn("w:style")):
        if style.get(qn("w:styleId")) not in ("DefaultParagraphFont", "TableNormal", "NoList", "TableGrid"):
            style.getparent().remove(style)
    document.part.numbering_part.element[:] = []
    for related in (document.part.rels, document.part.package.rels):
        for name in [name for name, one in related.items() if one.reltype.endswith(("WithEffects", "thumbnail"))]:
            del related[name]
    held = BytesIO()
    document.save(held)
    return held.getvalue()


def _number_pages(paragraph: Any) -> None:
    """Say on each page which one it is, and of how many."""
    for before, code in ((" · ", "PAGE"), (" / ", "NUMPAGES")):
        paragraph.add_run(before)
        field = OxmlElement("w:fldSimple")
        field.set(qn("w:instr"), code)
        field.append(OxmlElement("w:r"))
        paragraph._p.append(field)


def _set_properties(document: Any, paper: Paper) -> None:
    told = document.core_properties
    told.title, told.subject, told.language = writable(paper.title), writable(paper.subject), paper.language
    told.keywords = writable(", ".join(paper.keywords))
    told.author = told.last_modified_by = told.comments = ""
    told.created = told.modified = datetime.fromisoformat(paper.dated).replace(tzinfo=UTC)
    _set_language(document.styles, paper.language)
    if paper.is_landscape:
        section = document.sections[0]
        section.orientation = WD_ORIENT.LANDSCAPE
        section.page_width, section.page_height = section.page_height, section.page_width


def _add_notice(letterhead: bytes, notice: str) -> bytes:
    """Say it at the head of each page, also where a letterhead has another head for the first or for even ones."""
    if not notice:
        return letterhead
    document = docx.Document(BytesIO(letterhead))
    for section in document.sections:
        for head in (section.header, section.first_page_header, section.even_page_header):
            if not head.is_linked_to_previous:
                added = head.paragraphs[0].insert_paragraph_before(notice)
                added.runs[0].bold = True
    held = BytesIO()
    document.save(held)
    return held.getvalue()


def _set_language(styles: Any, language: str) -> None:
    """Say the language of the text, so that it is read aloud and spelled right."""
    for spoken in styles.element.iter(qn("w:lang")):
        spoken.set(qn("w:val"), language)


def _keep_marks(package: Any, properties: Mapping[str, str]) -> None:
    """Write the custom properties, in place of a letterhead's."""
    if not properties:
        return
    for name in [name for name, one in package.rels.items() if one.reltype == RELATIONSHIP_TYPE.CUSTOM_PROPERTIES]:
        del package.rels[name]
    told = "".join(
        f'<property fmtid="{_USER_DEFINED}" pid="{n}" name="{name}">'
        f"<vt:lpwstr>{escape_words(value)}</vt:lpwstr></property>"
        for n, (name, value) in enumerate(properties.items(), 2)
    )
    held = f'<Properties xmlns="{_OFFICE}/custom-properties" xmlns:vt="{_OFFICE}/docPropsVTypes">{told}</Properties>'
    part = Part(PackURI("/docProps/custom.xml"), CONTENT_TYPE.OFC_CUSTOM_PROPERTIES, (DECLARATION + held).encode())
    package.relate_to(part, RELATIONSHIP_TYPE.CUSTOM_PROPERTIES)


def _add_body(document: Any, paper: Paper) -> None:
    """Write the paper below whatever its letterhead says, with the styles, lists, links and pictures that it needs."""
    section, lists, looks = document.sections[0], _find_lists(document.part), choose_looks(paper)
    width = (section.page_width - section.left_margin - section.right_margin) / Cm(2.54) * 72
    taken = [whole_number(one.get(qn("w:numId")) or one.get(qn("w:abstractNumId"))) for one in lists]
    theirs = {(one.name_val or "").lower(): one.styleId for one in document.styles.element.findall(qn("w:style"))}
    ids = {name: escape_words(theirs.get(name.lower()) or name.title().replace(" ", "")) for name in (*looks, *LETTERS)}
    notes = _read_notes(document.part)
    body = Body(
        ids, max(taken, default=0) + 1, width, first_note=1 + max(whole_number(one.get(qn("w:id"))) for one in notes)
    )
    for one in _parse_all(map(body.write_laid, lay_paper(paper, width))):
        document.element.body[-1].addprevious(one)  # the last is its page
    document.styles.element.extend(_parse_all(_write_missing(body, looks, theirs)))
    kinds, numbered = (_parse_all([one]) for one in body.write_lists())
    at = len(lists.findall(qn("w:numPicBullet"))) + len(lists.findall(qn("w:abstractNum")))
    lists[at:at] = kinds + numbered
    for address, name in body.links.items():
        document.part.rels.add_relationship(RELATIONSHIP_TYPE.HYPERLINK, address, name, is_external=True)
    for name, shown in body.pictures.items():
        part = Part(PackURI(f"/word/media/{name}.{shown.kind}"), f"image/{shown.kind}", shown.data)
        document.part.rels.add_relationship(RELATIONSHIP_TYPE.IMAGE, part, name)
    if body.notes:
        notes.extend(_parse_all(body.notes))
        _keep_notes(document, notes, body.note_links)


def _read_notes(part: Any) -> Any:
    """Return the footnotes of a file; they begin with the two rules that set them off (ECMA-376 part 1, 17.11.1)."""
    for one in part.rels.values():
        if one.reltype == RELATIONSHIP_TYPE.FOOTNOTES and len(found := parse_xml(one.target_part.blob)):
            return found
    return parse_xml(f"<w:footnotes {NAMES}>{NOTE_RULES}</w:footnotes>")


def _keep_notes(document: Any, notes: Any, links: Mapping[str, str]) -> None:
    """Put the footnotes in the place of a letterhead's, with all that those lead to."""
    related = document.part.rels
    part = Part(PackURI("/word/footnotes.xml"), CONTENT_TYPE.WML_FOOTNOTES, serialize_part_xml(notes))
    for name in [name for name, one in related.items() if one.reltype == RELATIONSHIP_TYPE.FOOTNOTES]:
        part.rels.update(related.pop(name).target_part.rels)
    for address, name in links.items():
        part.rels.add_relationship(RELATIONSHIP_TYPE.HYPERLINK, address, name, is_external=True)
    document.part.relate_to(part, RELATIONSHIP_TYPE.FOOTNOTES)
    settings = document.settings.element
    following = next(settings.iterchildren(*(qn(f"w:{name}") for name in _AFTER_UPDATE[2:])), None)
    if following is not None and settings.find(qn("w:footnotePr")) is None:
        rules = "".join(f'<w:footnote w:id="{int(one.get(qn("w:id")))}"/>' for one in notes if one.get(qn("w:type")))
        following.addprevious(_parse_all([f"<w:footnotePr>{rules}</w:footnotePr>"])[0])


def _write_missing(body: Body, looks: Mapping[str, Look], theirs: Mapping[str, str]) -> list[str]:
    """Return the styles that a letterhead lacks: where it has one, its own holds."""
    return [body.write_style(name, look) for name, look in looks.items() if name.lower() not in theirs] + [
        f'<w:style w:type="character" w:styleId="{body.styles[name]}">'
        f'<w:name w:val="{name}"/><w:rPr>{told}</w:rPr></w:style>'
        for name, told in LETTERS.items()
        if name.lower() not in theirs
    ]


def _find_lists(part: Any) -> Any:
    """Return the lists of a file; one that Word saved without any has no part for them."""
    if not any(one.reltype == RELATIONSHIP_TYPE.NUMBERING for one in part.rels.values()):
        empty = parse_xml(f"<w:numbering {NAMES}/>")
        made = NumberingPart(PackURI("/word/numbering.xml"), CONTENT_TYPE.WML_NUMBERING, empty, part.package)
        part.relate_to(made, RELATIONSHIP_TYPE.NUMBERING)
    return part.numbering_part.element


def _parse_all(pieces: Iterable[str]) -> list[Any]:
    return list(parse_xml(f"<w:body {NAMES}>{''.join(pieces)}</w:body>"))


def _ask_for_pages(settings: Any) -> None:
    """Let Word fill in the pages of the contents when it opens the file."""
    following = next(settings.iterchildren(*(qn(f"w:{name}") for name in _AFTER_UPDATE)), None)
    if following is not None and settings.find(qn("w:updateFields")) is None:
        following.addprevious(OxmlElement("w:updateFields", {qn("w:val"): "true"}))
