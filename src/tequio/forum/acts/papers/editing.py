"""A draft as a Word file, whose narrative comes back (`paper/passages.py`); all else in it is only to be read."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.forum.acts import queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import assembly, blocks, printing
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.phrases import begin_sentence
from tequio.forum.acts.vocab import CLOSING, OPENING, PLAIN_PLACES
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.paper import writing
from tequio.paper.changes import Brought, Change
from tequio.paper.passages import Returned, read_passages
from tequio.paper.richtext import Run, is_same_text, write_runs
from tequio.paper.word import write_docx
from tequio.web.returning import find_new_pictures

_STYLES = {"note": "note", "quote": "aside"}
_MOST_OUTSIDE = 30


def write_draft_docx(act: Act) -> bytes:
    """Return the Word file of a draft. Its mark names the act, and each wording that it went out with."""
    draft = assembly.assemble_act(act, with_blanks=True)
    document, pictures = draft.document, files.read_pictures(draft.pictures)
    marks = (_mark_place(place, text) for place, text in sorted(act.words.items()) if place not in PLAIN_PLACES)
    with translation.override(document["language"]):
        rule = _(
            "Write in the places between brackets, or change what you wrote, and upload this file to the draft. "
            "Attendance, votes, counts and agreements do not come back: they are corrected in the session."
        )
        paper = writing.Paper(
            title=document["title"],
            language=translation.to_locale(document["language"]).replace("_", "-"),
            dated=document["dated"],
            header=_("Draft. These are not the final minutes and must not be signed."),
            footer=document["footer"],
            blocks=(writing.Paragraph(rule, "aside"), *_lay_blocks(document["blocks"], pictures)),
            letterhead=printing.make_head(act, document),
            mark=" ".join((act.urn, *marks)),
        )
        return write_docx(paper)


def _mark_place(place: str, text: str) -> str:
    return f"{place}:{hash_text(writing.tidy_passage(text))[:12]}"


def compare_narrative(act: Act, returned: Returned) -> tuple[Brought, list[str]]:
    """Hold a file against a draft as it would go out now; also return what it says otherwise beyond the narrative.

    Raises Refused if it was not written from this act.
    """
    urn, *marks = returned.mark.split(" ")
    if urn != act.urn:
        raise Refused(
            "file", _("This file was not downloaded from these minutes. Download their draft, and write in that.")
        )
    ours = read_passages(write_draft_docx(act), is_rich=True)
    if returned.pictures:
        kept = {one.public_id: one for one in files.list_kept_pictures(act.urn)}
        returned = returned.match_pictures(files.read_pictures(kept))
    headings = {OPENING: _("Opening words"), CLOSING: _("Closing remarks")}
    headings |= {one.public_id: f"{begin_sentence(one.cite)}. {one.text}" for one in queries.list_agenda(act.session)}
    went_out, changes = {one.partition(":")[0]: one for one in marks}, []
    now = {place: writing.tidy_passage(act.words.get(place, "")) for place in ours.passages}
    for place, text in now.items():
        brought, was = returned.passages.get(place, text), went_out.get(place, _mark_place(place, ""))
        if not is_same_text(brought, text) and _mark_place(place, brought) != was:
            is_crossed = _mark_place(place, text) != was
            changes.append(Change(place, headings[place], text, brought, is_crossed, str(act.revision)))
    strays = [text for place, text in returned.passages.items() if text and place not in now]
    lost = [headings[place] for place, text in now.items() if text and place not in returned.passages]
    known = set(ours.outside)
    outside = [text for text in dict.fromkeys(returned.outside) if text not in known][:_MOST_OUTSIDE]
    return Brought(changes, strays, lost, returned.notes, find_new_pictures(changes, returned)), outside


def _lay_blocks(parts: Iterable[Block], pictures: Mapping[str, bytes]) -> Iterator[writing.Block]:
    for part in parts:
        match part["kind"]:
            case "heading":
                yield writing.Heading(part["text"], part["level"])
            case "narrative":
                yield printing.make_passage(part, pictures)
            case "paragraph":
                runs = [Run(one["text"], bold=one.get("strong", False)) for one in part["runs"]]
                yield writing.Paragraph(write_runs(runs), _STYLES.get(part["style"], "plain"), is_rich=True)
            case "facts":
                for term, value in part["rows"]:
                    yield writing.Paragraph(write_runs([Run(f"{term}:", bold=True), Run(f" {value}")]), is_rich=True)
            case "table" | "sheet":
                rows = (tuple(row + [""] * (len(part["columns"]) - len(row))) for row in part["rows"])
                yield writing.Table(tuple(part["columns"]), tuple(rows), tuple(part["widths"]))
            case _:
                style = "note" if part["kind"] == "annexes" else "plain"
                yield from (writing.Paragraph(one, style) for one in blocks.list_texts([part]))
