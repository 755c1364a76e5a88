"""What the site tells for the chapters of a report, as JSON that a draft keeps.

A chapter is a list of parts: its own, and one for each subchapter. A part has a key, a heading, `blocks` to print,
`figures` by key as label and value, and `gaps`. Where it has any, also the `ranks` of the figures that may open the
report, `spares` (photographs to choose from) and `proofs` for the annex, each `after` so many of its blocks.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files.models import File
from tequio.kit.days import keep_digits
from tequio.kit.policy import Refused
from tequio.paper.writing import Heading, Items, Paragraph, Picture, Table
from tequio.record import queries as record
from tequio.reports.models import Report
from tequio.reports.queries.reports import offer_subjects
from tequio.reports.sections import SECTIONS
from tequio.reports.sections.telling import Figure, Gap, Printed, Proof, Scope, Shot, Source, Subchapter, Told

Part = dict[str, Any]
Progress = Callable[[int, str], None]  # is told how many chapters are done, and the heading of the part that follows


class Collected(NamedTuple):
    """The data of a report, their day, and how many facts the record held before the first was read."""

    data: dict[str, list[Part]]
    on: date
    record_size: int


def count_facts() -> int:
    """Return the size of the record."""
    return record.feed().count()


@keep_digits
def collect_data(
    report: Report, outline: Sequence[Mapping[str, Any]], today: date, tell: Progress = lambda *_said: None
) -> Collected:
    """Ask the section of each chapter, in the report's language. Raises Refused if its subject is public no more."""
    about, size = report.about, count_facts()
    if about is None or not offer_subjects(report.template.about, report.jurisdiction).contains(about):
        raise Refused(None, _("What this report is about is no longer public, so its data cannot be updated."))
    things = {name: getattr(report, name) for name in ("plan", "commitment", "milestone", "workshop", "diagnosis")}
    scope = Scope(report.jurisdiction, today, report.first_on, report.last_on, institution=report.institution, **things)
    data = {}
    with translation.override(report.language):
        for done, chapter in enumerate(outline):
            if section := SECTIONS.get(chapter.get("section", "")):
                tell(done, chapter["heading"])
                data[chapter["key"]] = _cut_parts(chapter, section(scope), done, tell)
    _pin_photos(block for parts in data.values() for part in parts for block in list_blocks(part))
    return Collected(data, today, size)


def list_blocks(part: Part) -> list[dict[str, Any]]:
    """Return what a part prints, and the photographs that it may."""
    return [*part["blocks"], *part.get("spares", ())]


def _pin_photos(blocks: Iterable[dict[str, Any]]) -> None:
    """Give each photograph the SHA-256 of its public copy: a file's id alone could come to name another."""
    photos = [block for block in blocks if block["kind"] == "photo"]
    copies = dict(
        File.objects.filter(public_id__in={one["file"] for one in photos}).values_list("public_id", "public_copy")
    )
    for one in photos:
        one["sha256"] = copies.get(one["file"], "")


def _cut_parts(chapter: Mapping[str, Any], told: Iterable[Told], done: int, tell: Progress) -> list[Part]:
    parts = [open_part(key := chapter["key"])]
    for one in told:
        part = parts[-1]
        match one:
            case Subchapter():
                tell(done, str(one.heading))
                parts.append(open_part(f"{key}.{one.key}", str(one.heading)))
            case Gap():
                part["gaps"].append([str(one.says), one.url])
            case Figure():
                _add_figure(part, one)
                if one.rank or (one.is_shown and len(parts) == 1):
                    part.setdefault("ranks", {})[one.key] = one.rank
            case Shot(is_spare=True):
                part.setdefault("spares", []).append(_write_block(one))
            case Proof():
                _add_proof(part, one, after=len(part["blocks"]))
            case Source():
                title = one.title or part["heading"] or chapter["heading"]
                _add_proof(part, Proof(_("Where to read more"), (Items((f"{title}\n{one.url}",)),)), after=None)
            case _:
                part["blocks"].append(_write_block(one))
    return parts


def open_part(key: str, heading: str = "") -> Part:
    """Return a part that tells nothing yet."""
    return {"key": key, "heading": heading, "blocks": [], "figures": {}, "gaps": []}


def _add_proof(part: Part, proof: Proof, after: int | None) -> None:
    blocks = list(map(_write_block, proof.blocks))
    part.setdefault("proofs", []).append({"title": str(proof.title), "blocks": blocks, "after": after})


def _add_figure(part: Part, figure: Figure) -> None:
    value, label, blocks = str(figure.value), str(figure.label), part["blocks"]
    part["figures"][figure.key] = [label, value]
    if figure.is_shown:
        if not blocks or blocks[-1]["kind"] != "figures":
            blocks.append({"kind": "figures", "values": []})
        blocks[-1]["values"].append([value, label])


def _write_block(block: Printed | Shot) -> dict[str, Any]:
    match block:
        case Heading():
            return {"kind": "heading", "text": str(block.text), "level": block.level}
        case Paragraph():
            return {"kind": "paragraph", "text": str(block.text), "style": block.style}
        case Items():
            return {"kind": "steps" if block.is_numbered else "points", "lines": list(map(str, block.items))}
        case Table():
            cells = {"columns": list(map(str, block.columns)), "rows": [list(map(str, row)) for row in block.rows]}
            return {"kind": "table", **cells, "widths": [round(share * 100) for share in block.shares]}
        case Picture():
            return {"kind": "picture", "svg": str(block.svg), "alt": str(block.alt)}
        case Shot():
            return {"kind": "photo"} | {
                name: str(getattr(block, name)) for name in ("file", "alt", "caption", "credit")
            }
