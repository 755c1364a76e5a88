"""A report as PDF, Word or OpenDocument. The same document makes the same bytes, so none is kept."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from hashlib import sha256
from typing import Any

from django.conf import settings
from django.utils import translation
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.files.models import File
from tequio.paper import opendocument, typeset, word
from tequio.paper.passages import Returned, read_passages
from tequio.paper.writing import Block, Figures, Heading, Items, Paper, Paragraph, Passage, Photo, Picture, Table
from tequio.reports.models import Draft, Report
from tequio.reports.queries.documents import (
    Document,
    find_photos,
    mark_stamp,
    name_licence,
    say_stamp,
    say_version,
    write_document,
)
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
_LONGEST_HEADER = 90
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
    return [text for text in dict.fromkeys(returned.outside) if text not in ours][:MOST_OUTSIDE]


def lay_paper(report: Report, document: Document) -> Paper:
    """Return a document as a paper, in the active language."""
    photos, (licence, terms) = find_photos(document), name_licence(document)
    stamp = f"{say_version(document)} {say_stamp(document)}"
    pictures = files.read_pictures(find_own_pictures(document))
    blocks = [block for part in document["parts"] for block in _lay_part(part, photos, pictures)]
    closing = (document["credit"], f"{licence} {terms}".strip(), f"{stamp} {document.get('reason', '')}".strip())
    return Paper(
        title=document["title"],
        subtitle=f"{document['subtitle']}\n{document['credit']}",
        language=translation.to_locale(document["language"]).replace("_", "-"),
        dated=document["data_on"],
        header=f"{document['subtitle']} · {Truncator(document['title']).chars(_LONGEST_HEADER)}",
        footer=say_version(document),
        subject=document["subtitle"],
        blocks=(*blocks, Heading(_("Credit and licence")), *map(Paragraph, closing)),
        address=settings.BASE_URL + report.get_absolute_url() if "version" in document else "",
        has_contents=sum(part["level"] == 1 for part in document["parts"]) >= _LEAST_FOR_CONTENTS,
        mark=f"{report.public_id} {document['revision']} {mark_stamp(document)}",
    )


def _lay_part(part: Mapping[str, Any], photos: Mapping[str, File], pictures: Mapping[str, bytes]) -> Iterator[Block]:
    yield Heading(part["heading"], part["level"])
    if part["words"] or part.get("prompt"):
        is_rich, missing = bool(part.get("is_rich")), _("A picture that stood here is not public.")
        yield Passage(part["key"], part["words"], part.get("prompt", ""), is_rich, part["level"], pictures, missing)
    for block in part["blocks"]:
        yield _lay_photo(block, photos) if block["kind"] == "photo" else _lay_block(block, part["level"])


def _lay_block(block: Mapping[str, Any], level: int) -> Block:
    match block["kind"]:
        case "heading":
            return Heading(block["text"], level + block["level"])
        case "points" | "steps":
            return Items(tuple(block["lines"]), is_numbered=block["kind"] == "steps")
        case "table":
            return Table(tuple(block["columns"]), tuple(map(tuple, block["rows"])), tuple(block["widths"]))
        case "figures":
            return Figures(tuple((value, label) for value, label in block["values"]))
        case "picture":
            return Picture(block["svg"], block["alt"])
    return Paragraph(block["text"], block["style"])


def _lay_photo(block: Mapping[str, Any], photos: Mapping[str, File]) -> Block:
    if file := photos.get(block["file"]):
        with files.open(file.public_copy) as stored:
            picture = stored.read()
        if sha256(picture).hexdigest() == block["sha256"]:
            return Photo(picture, block["alt"], block["caption"], _("Source: %(credit)s") % {"credit": block["credit"]})
    return Paragraph(_("A photograph that stood here is no longer public."), "note")
