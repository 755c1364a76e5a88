"""A report as PDF, Word or OpenDocument. The same document makes the same bytes, so none is kept."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from datetime import date
from hashlib import sha256
from typing import Any

from django.conf import settings
from django.utils import translation
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.files.models import File
from tequio.files.vocab import Licence
from tequio.paper import opendocument, typeset, word
from tequio.paper.passages import Returned, read_passages
from tequio.paper.writing import Block, Figures, Heading, Items, Paper, Paragraph, Passage, Photo, Picture, Table
from tequio.people.queries import make_letterhead
from tequio.reports.models import Draft, Report
from tequio.reports.queries.arranging import ANNEX
from tequio.reports.queries.documents import (
    Document,
    find_photos,
    mark_stamp,
    name_licence,
    say_stamp,
    say_version,
    write_document,
)
from tequio.reports.queries.linking import shape_links
from tequio.reports.queries.reports import find_edition
from tequio.reports.queries.shaping import find_own_pictures
from tequio.reports.vocab import MOST_OUTSIDE
from tequio.web.large import Tell

_WRITERS: dict[str, Callable[[Paper], bytes]] = {
    "pdf": typeset.pdf,
    "docx": word.write_docx,
    "odt": opendocument.write_odt,
}
# The last line of the files that 0.2.0 wrote, which nobody typed.
_FORMER_STAMP = re.compile(
    r"(?:Borrador|Draft|Versión|Version)\b.* (?:Datos al|Data of) [\d/]{10}, "
    r"(?:cuando el registro público tenía|when the public record held) [\d,]+ (?:hechos|facts)\."
)
_LONGEST_HEADER = 115
_LEAST_FOR_CONTENTS = 4  # chapters


def write_file(report: Report, document: Document, shape: str, tell: Tell = int) -> bytes:
    """Return a document as a file, in its own language whoever asks."""
    with translation.override(document["language"]):
        paper = lay_paper(report, document)
        tell(20)
        return _WRITERS[shape](paper)


def find_outside(draft: Draft, returned: Returned) -> list[str]:
    """Return what a file says beside people's words that neither the draft nor the newest version does."""
    report, edition = draft.report, find_edition(draft.report)
    documents = [write_document(draft, with_prompts=True), *([edition.document] if edition else [])]
    written = (read_passages(write_file(report, one, "docx"), is_rich=True) for one in documents)
    ours = {text for one in written for text in one.outside}
    ours |= {text for text in returned.outside if _FORMER_STAMP.match(text)}
    former = {" ".join(text.split()) for one in documents for text in _list_addressed(one)}
    ours |= {text for text in returned.outside if " ".join(text.split()) in former}
    return [text for text in dict.fromkeys(returned.outside) if text not in ours][:MOST_OUTSIDE]


def _list_addressed(document: Document) -> Iterator[str]:
    """Yield its texts that hold an address, and their lines: the files of 0.2.0 printed them as they are."""
    with translation.override(document["language"]):
        licence = f"{Licence(document['licence']).label} {name_licence(document)[1]}"
    yield licence
    for block in (one for part in document["parts"] for one in part["blocks"]):
        cells = (cell for row in block.get("rows", ()) for cell in row)
        for text in (block.get("text", ""), *block.get("lines", ()), *cells):
            yield from (text, *text.split("\n")) if "://" in text else ()


def lay_paper(report: Report, document: Document) -> Paper:
    """Return a document as a paper, in the active language."""
    photos, (licence, terms) = find_photos(document), name_licence(document)
    pictures = files.read_pictures(find_own_pictures(document))
    blocks = [block for part in document["parts"] for block in _lay_part(part, photos, pictures)]
    version = f"{say_version(document)} {document.get('reason', '')}"
    closing = [Paragraph(one.strip()) for one in (document["credit"], f"{licence} {terms}", version)]
    stamp = Paragraph("\n".join((_("Cut-off of this report's data"), say_stamp(document))), "note")
    convener = report.workshop.gathering.answerer if report.workshop else None
    cover = _lay_photo(document["cover"], photos) if "cover" in document else None
    if isinstance(cover, Paragraph):  # says that it is gone
        blocks.insert(0, cover)
    chapters = sum(part["level"] == 1 for part in document["parts"])
    issued_on = date.fromisoformat(document["issued_on"]) if "version" in document else None
    return Paper(
        title=document["title"],
        subtitle=f"{document['subtitle']}\n{document['credit']}",
        language=translation.to_locale(document["language"]).replace("_", "-"),
        dated=document["data_on"],
        header=Truncator(document["title"]).chars(_LONGEST_HEADER),
        letterhead=make_letterhead(report.jurisdiction, institution=convener or report.author, day=issued_on),
        cover=cover if isinstance(cover, Photo) else None,
        footer=say_version(document),
        subject=document["subtitle"],
        blocks=(*blocks, Heading(_("Credit and licence")), *closing, stamp),
        address=settings.BASE_URL + report.get_absolute_url() if "version" in document else "",
        has_contents=isinstance(cover, Photo) or chapters >= _LEAST_FOR_CONTENTS,
        mark=f"{report.public_id} {document['revision']} {mark_stamp(document)}",
    )


def _lay_part(part: Mapping[str, Any], photos: Mapping[str, File], pictures: Mapping[str, bytes]) -> Iterator[Block]:
    yield Heading(part["heading"], part["level"])
    if part["words"] or part.get("prompt"):
        is_rich, missing = bool(part.get("is_rich")), _("A picture that stood here is not public.")
        yield Passage(part["key"], part["words"], part.get("prompt", ""), is_rich, part["level"], pictures, missing)
    for block in part["blocks"]:
        yield _lay_photo(block, photos) if block["kind"] == "photo" else _lay_block(shape_links(block), part)


def _lay_block(block: Mapping[str, Any], part: Mapping[str, Any]) -> Block:
    is_rich = bool(block.get("is_rich"))
    match block["kind"]:
        case "heading":
            return Heading(block["text"], part["level"] + block["level"], is_listed=part["key"] != ANNEX)
        case "points" | "steps":
            return Items(tuple(block["lines"]), is_numbered=block["kind"] == "steps", is_rich=is_rich)
        case "table":
            return Table(tuple(block["columns"]), tuple(map(tuple, block["rows"])), tuple(block["widths"]), is_rich)
        case "figures":
            return Figures(tuple((value, label) for value, label in block["values"]))
        case "picture":
            return Picture(block["svg"], block["alt"])
    return Paragraph(block["text"], block["style"], is_rich=is_rich)


def _lay_photo(block: Mapping[str, Any], photos: Mapping[str, File]) -> Block:
    if file := photos.get(block["file"]):
        with files.open(file.public_copy) as stored:
            picture = stored.read()
        if sha256(picture).hexdigest() == block["sha256"]:
            return Photo(picture, block["alt"], block["caption"], _("Source: %(credit)s") % {"credit": block["credit"]})
    return Paragraph(_("A photograph that stood here is no longer public."), "note")
