"""The signature sheet: who took part by a seat, which is not always who made the quorum (X12)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.officers import Officers, find_officers
from tequio.forum.floor.models import Attendee
from tequio.forum.floor.queries import Floor, read_floor
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Holder
from tequio.forum.vocab import Capacity
from tequio.people.models import Office


@dataclass(frozen=True)
class Line:
    """Who signs; `office` may do so in the platform. The name of an `attendee` is corrected where it was written."""

    title: str
    institution: str
    name: str = ""
    office: Office | None = None
    attendee: Attendee | None = field(default=None, compare=False)
    holder: str = ""  # its public id

    @property
    def public_data(self) -> dict[str, str]:
        """What the sheet says."""
        return {"title": self.title, "institution": self.institution, "name": self.name}


def find_usual_signers(floor: Floor) -> set[str]:
    """Return the keys of those who spoke for a seat: a substitute only where the titular was not there all along."""
    steps = floor.steps
    accredited = {one.holder_id for one in steps if one.kind == StepKind.ACCREDITATION}
    accredited |= {one.attendee.holder_id for one in steps if one.is_accredited and one.attendee}
    seated = [one for one in floor.attendees if one.seat and one.holder_id in accredited]
    filled = {one.seat for one in seated if one.capacity == Capacity.TITULAR}
    moments = (frozen for one in steps for frozen in (one.frozen, one.vote and one.vote.frozen) if frozen)
    counted = {key for frozen in moments for key in frozen["by"].values()}
    return {
        one.key for one in seated if one.capacity == Capacity.TITULAR or one.seat not in filled or one.key in counted
    }


def choose_signers(act: Act, floor: Floor) -> list[Attendee]:
    """Return who signs an act, as its keeper adjusted it."""
    usual = find_usual_signers(floor)
    return [one for one in floor.attendees if act.sheet.get(one.key, one.key in usual)]


def list_lines(act: Act, floor: Floor, officers: Officers | None = None) -> list[Line]:
    """Return the lines of a draft's sheet, in the order of the seats. The secretary always has one."""
    signers, body, officers = choose_signers(act, floor), act.session.body, officers or find_officers(act, floor)
    if (secretary := officers.secretary) and not any(one.key == secretary.key for one in signers):
        signers.append(secretary)
    holders = Holder.objects.select_related("seat", "office").in_bulk([one.holder_id for one in signers])
    order = {key: (0, one.seat.order, one.seat_id) for key, one in holders.items()}
    signers.sort(key=lambda one: order.get(one.holder_id, (1, 0, 0)))
    lines = []
    for one in signers:
        holder = holders.get(one.holder_id)
        office = holder.office if holder else None if one.key else officers.office
        lines.append(Line(one.title, one.institution, one.name, office, one, holder.public_id if holder else ""))
    return lines or [Line(_("Secretary of the session"), body.name, office=body.secretary)]


def recall_lines(act: Act) -> list[Line]:
    """Return the lines that a frozen act was put to."""
    if act.instrument:
        found = act.instrument.signatories.select_related("office")
        return [Line(one.title, one.institution, one.name, one.office) for one in found]
    offices = {(one.title, one.institution): one.office for one in list_lines(act, read_floor(act.session))}
    return [Line(**one, office=offices.get((one["title"], one["institution"]))) for one in act.document["signatories"]]


def write_sheet(heading: str, belongs: str, lines: Iterable[Mapping[str, str]]) -> list[Block]:
    """Return a sheet that says to what it belongs, with room for each hand."""
    rows = [[one["name"], one["title"], one["institution"]] for one in lines]
    columns = [pgettext("act", "Name"), pgettext("act", "Post"), pgettext("act", "Institution")]
    (table,) = blocks.make_table(columns, rows, (3, 3, 3))
    hand = pgettext("act", "Signature") if all(row[0] for row in rows) else pgettext("act", "Name and signature")
    table |= {"kind": "sheet", "columns": [*table["columns"], hand]}
    table["widths"].append(3)
    return [blocks.make_heading(heading, blocks.SHEET), blocks.make_paragraph(belongs), table]
