"""A kept document as it is read now: what it holds, the plan that it suggests, and the preview of a matrix."""

from __future__ import annotations

import re
from typing import Any

from django.utils.translation import gettext as _

from tequio.planreader import recognise
from tequio.planreader.draft import DraftCommitment, DraftMilestone
from tequio.planreader.findings import Finding
from tequio.planreader.matrix.layout import Layout
from tequio.planreader.matrix.reader import Matrix
from tequio.plans.models import ImportedDocument
from tequio.plans.queries.contents_read import format_day
from tequio.plans.queries.preview import BADGES, GRAVE, WORDS
from tequio.plans.queries.readings import drafts_of

_MOST_LISTED = 12  # rows that one doubt names


def read_document(document: ImportedDocument) -> recognise.Reading:
    """Read a kept document; a matrix, by the layout that is stored with it."""
    stored = document.account.get("layout")
    return recognise.read(bytes(document.body), document.name, Layout.from_json(stored) if stored else None)


def summarise_drafts(reading: recognise.Reading) -> list[dict[str, Any]]:
    """Return the title of each draft, and how many milestones the document gives it."""
    found = [
        (one.title or one.theme, len(one.milestones) + sum(len(action.activities) for action in one.key_actions))
        for one in reading.drafts
    ]
    found += [(reading.roadmap.title, 0)] if reading.roadmap else []
    return [{"title": title.text if title else "", "milestones": count} for title, count in found]


def suggest_plan(reading: recognise.Reading) -> dict[str, str]:
    """Return the name, start and end of a new plan as they would be typed, as far as the document says them."""
    title = reading.matrix.title if reading.matrix else ""
    dated: list[Any] = [*drafts_of(reading), *(step for one in reading.drafts for step in one.milestones)]
    starts = [one.start.on for one in dated if one.start and one.start.on]
    days = sorted(starts + [one.end.on for one in dated if one.end and one.end.on])
    years = sorted({str(day.year) for day in days} or re.findall(r"\b20\d\d\b", title))
    name = title or (_("Action plan %(years)s") % {"years": "–".join(dict.fromkeys(years[:1] + years[-1:]))}).strip()
    if starts:
        return {"name": name, "start": f"{days[0]:%m/%Y}", "end": f"{days[-1]:%m/%Y}"}
    return {"name": name, "start": years[0], "end": years[-1]} if years else {"name": name}


def matrix_context(reading: recognise.Reading, matrix: Matrix) -> dict[str, Any]:
    """Return what the preview of a matrix prints: each kind of doubt once, with its rows."""
    by_code: dict[str, list[Finding]] = {}
    for one in sorted(reading.findings, key=lambda one: GRAVE[one.severity]):
        by_code.setdefault(one.code, []).append(one)
    doubts = []
    for first, *others in by_code.values():
        lines = sorted({one.place.first for one in (first, *others) if one.place.first > (matrix.layout.header or 1)})
        rows = ", ".join(map(matrix.locate, lines[:_MOST_LISTED])) + "…" * (len(lines) > _MOST_LISTED)
        look = {"word": WORDS[first.severity], "kind": BADGES[first.severity]}
        doubts.append({"sentence": first.sentence, "rows": rows, "count": len(lines), **look})
    left = sorted((matrix.aside | matrix.loose).items())
    return {
        "doubts": doubts,
        "drafts": [
            _summarise_row(one) | {"steps": list(map(_summarise_row, one.milestones))} for one in reading.drafts
        ],
        "milestones": sum(len(one.milestones) for one in reading.drafts),
        "left_out": [(matrix.locate(line), " · ".join(cells.values())) for line, cells in left],
    }


def _summarise_row(row: DraftCommitment | DraftMilestone) -> dict[str, Any]:
    if isinstance(row, DraftCommitment):
        who = [one.institution for one in row.parties]
    else:
        who = [one.agency for one in row.responsible] + [one.text for one in row.means]
    days = " – ".join(dict.fromkeys(format_day(day) for day in (row.start, row.end) if day and day.on))
    code = row.status.code if row.status else None
    facts = " · ".join(filter(None, [days, *(one.text for one in who if one)]))
    return {"read": row, "facts": facts, "status": "finished" if code == "completed" else code}
