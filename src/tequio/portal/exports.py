"""What an office owes, as a table, a spreadsheet and a calendar; and commitments by group."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.kit import table
from tequio.kit.days import write_digits
from tequio.kit.dictionary import column
from tequio.kit.duty import Duty
from tequio.paper import ical, spreadsheet
from tequio.portal import queries
from tequio.tracking.queries import Verdict
from tequio.tracking.vocab import LATE_UNREPORTED_FIELD

GROUP_FIELDS = (
    column("group", "text", "Grupo que el compromiso nombra", "Group that it names", heading=("Grupo", "Group")),
    column("place", "text", "Lugar del plan", "Place of the plan", heading=("Lugar", "Place")),
    column("plan", "text", "Nombre del plan", "Name of the plan", heading=("Plan", "Plan")),
    column("commitment", "text", "Título del compromiso", "Its title", heading=("Compromiso", "Commitment")),
    column("verdict", "text", "Cómo va hoy", "How it stands today", heading=("Cómo va", "How it stands")),
    column("answerers", "text", "Quién responde por él", "Who answers for it", heading=("Responde", "Who answers")),
    column("url", "text", "Dirección de su página", "Address of its page", heading=("Dirección", "Address")),
    LATE_UNREPORTED_FIELD,
)


def group_records(rows: Iterable[tuple[Verdict, Sequence[str]]], site: str) -> list[dict[str, str | bool]]:
    """Return one record of GROUP_FIELDS for each group of each commitment; `site` is where addresses begin."""
    return [
        {
            "group": group,
            "place": verdict.commitment.plan.jurisdiction.name,
            "plan": verdict.commitment.plan.name,
            "commitment": verdict.commitment.title,
            "verdict": verdict.add_caveat(verdict.code.label),
            "answerers": "; ".join(str(one.text) for one in verdict.answerers),
            "url": site + verdict.commitment.get_absolute_url(),
            "is_late_unreported": verdict.is_late_unreported,
        }
        for verdict, groups in rows
        for group in groups
    ]


def duty_header() -> list[str]:
    """Return the names of the columns, in the reader's language."""
    return [_("What"), _("Kind"), _("About"), _("Until"), _("Days overdue"), _("Address")]


def duty_rows(lines: Iterable[queries.Line]) -> list[list[spreadsheet.Value]]:
    """Return the lines as rows."""
    return [
        [
            str(line.duty.what),
            str(line.kind),
            str(line.duty.about),
            line.duty.due,
            line.days_late or None,
            settings.BASE_URL + line.duty.url,
        ]
        for line in lines
    ]


def duties_csv(lines: Iterable[queries.Line]) -> str:
    """Write what is owed as CSV."""
    return table.rows_as_csv(duty_header(), duty_rows(lines))


def duties_ics(duties: Iterable[Duty], *, name: str, at: datetime, meetings: Sequence[ical.Meeting] = ()) -> bytes:
    """Write what is owed and has a date as a calendar; a meeting stands in the place of the duty of its `uid`."""
    timed = {one.uid for one in meetings}
    days = [
        ical.Day(
            uid=one.uid,
            on=one.due,
            title=str(one.what),
            text=str(one.about),
            url=settings.BASE_URL + one.url,
        )
        for one in duties
        if one.due and one.uid not in timed
    ]
    return ical.ics([*days, *meetings], name=name, at=at)


def handover_csv(found: queries.Handover) -> str:
    """Write what is handed over as CSV."""
    return duties_csv(found.lines)


def handover_xlsx(found: queries.Handover) -> bytes:
    """Write what is handed over as a workbook: what is open, and who has to be told."""
    kinds = ("text", "text", "text", "date", "number", "text")
    widths = (60, 22, 40, 14, 10, 50)
    columns = [
        spreadsheet.Column(label, kind, width) for label, kind, width in zip(duty_header(), kinds, widths, strict=True)
    ]
    open_sheet = spreadsheet.Sheet(_("Open"), columns, duty_rows(found.lines))
    people = [spreadsheet.Column(_("Post"), width=40), spreadsheet.Column(_("Contact"), width=40)]
    sheets = [open_sheet, spreadsheet.Sheet(_("Contacts"), people, contact_rows(found))]
    return spreadsheet.xlsx(sheets, title=f"{found.tenure.office.title} · {write_digits(found.on)}")


def contact_rows(found: queries.Handover) -> Sequence[list[spreadsheet.Value]]:
    """Return a row for each contact of the institution's posts."""
    return [[post.label, one.value] for post in found.posts for one in post.shown_contacts]  # type: ignore[attr-defined]
