"""The signature sheet: who took part by a seat, which is not always who made the quorum (X12)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.floor.models import Attendee
from tequio.forum.floor.queries import Floor, read_floor
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Holder
from tequio.forum.vocab import Capacity
from tequio.people.models import Office


@dataclass(frozen=True)
class Line:
    """Who signs; `office` may do so in the platform."""

    title: str
    institution: str
    name: str = ""
    office: Office | None = None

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


def list_lines(act: Act, floor: Floor) -> list[Line]:
    """Return the lines of a draft's sheet, in the order of the seats; where nobody came, that of the secretary."""
    signers, body = choose_signers(act, floor), act.session.body
    holders = Holder.objects.select_related("seat", "office").in_bulk([one.holder_id for one in signers])
    offices = {key: one.office for key, one in holders.items()}
    order = {key: (0, one.seat.order, one.seat_id) for key, one in holders.items()}
    signers.sort(key=lambda one: order.get(one.holder_id, (1, 0, 0)))
    lines = [Line(one.title, one.institution, one.name, offices.get(one.holder_id)) for one in signers]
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
    table |= {"kind": "sheet", "columns": [*table["columns"], pgettext("act", "Signature")]}
    table["widths"].append(3)
    return [blocks.make_heading(heading, blocks.SHEET), blocks.make_paragraph(belongs), table]
