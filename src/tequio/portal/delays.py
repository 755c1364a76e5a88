"""What is late in all places, as tables: one row for each commitment, and one for each late step."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any

from django.db.models import prefetch_related_objects
from django.utils.translation import gettext as _

from tequio.kit.actor import SYSTEM
from tequio.kit.dictionary import Field, column, in_files
from tequio.paper import spreadsheet
from tequio.plans.models import Commitment
from tequio.portal import states
from tequio.portal.queries import late
from tequio.tracking import queries as tracking
from tequio.tracking.models import Evidence
from tequio.tracking.vocab import (
    DELAY_OF_FIELD,
    LATE_UNREPORTED,
    LATE_UNREPORTED_FIELD,
    STANDING_CODES,
    SUMMARY_FIELD,
    Alert,
    Outcome,
)
from tequio.web.downloads import Record
from tequio.web.large import Tell, count_off

BATCH = 200
_KINDS = {"integer": "number", "boolean": "text", "code": "text"}
PARENTS = "plan__jurisdiction__parent__parent"  # by which the state of a place is known


def _name_field(name: str, type: str, heading: str, es: str, en: str, codes: Iterable[tuple[str, Any]] = ()) -> Field:
    spanish, english = heading.split(" / ")
    return column(name, type, es, en, heading=(spanish, english), codes=tuple(codes))


# fmt: off
_WHERE = (
    _name_field("place", "text", "Gobierno / Government", "Quién lo prometió.", "The government that promised it."),
    _name_field("state", "text", "Estado / State", "El estado donde está.", "The state in which it lies."),
    _name_field("plan", "text", "Plan / Plan", "El nombre del plan.", "The name of the plan."),
    _name_field("commitment", "text", "Compromiso / Commitment", "Lo que se prometió.", "What was promised."),
)
_DELAY = (
    _name_field("responsible", "text", "Responsable / Responsible", "Quién responde.", "Who answers for it."),
    _name_field("days_late", "integer", "Días de atraso / Days overdue",
                "Días desde la fecha vencida.", "Days since the date that was missed."),
    _name_field("due_on", "date", "Fecha vencida / Date missed",
                "El último día en que estuvo a tiempo.", "The last day on which it was in time."),
)
_PROOF = (
    _name_field("evidence_accepted", "integer", "Evidencias aceptadas / Evidence accepted",
                "Cuántas aceptó una segunda persona.", "How many pieces a second person accepted."),
    _name_field("evidence_waiting", "integer", "Evidencias en revisión / Evidence under review",
                "Cuántas esperan su revisión.", "How many pieces wait for their review."),
    _name_field("url", "text", "Página / Page", "La dirección completa de su página.", "The full address of its page."),
    _name_field("counted_on", "date", "Contado el / Counted on",
                "El día del lugar en que valen las cifras.", "The day of the place on which the figures hold."),
    _name_field("commitment_id", "text", "Clave del compromiso / Id of the commitment",
                "Une los pasos con su compromiso.", "Joins the steps to their commitment."),
)
FIELDS = in_files("atrasados.csv, atrasados.xlsx", (
    *_WHERE,
    *_DELAY,
    _name_field("outcome", "text", "Cómo va / How it stands",
                "Si se cumplió.", "Whether it was kept.", Outcome.choices),
    _name_field("steps", "integer", "Pasos / Steps", "Cuántos pasos tiene.", "How many steps it has."),
    _name_field("steps_kept", "integer", "Pasos cumplidos / Steps kept",
                "Terminados, con evidencia aceptada.", "Finished, with accepted evidence."),
    _name_field("steps_late", "integer", "Pasos atrasados o sin informe / Milestones overdue or unreported",
                "Sin terminar después de su fecha.", "Unfinished past their date."),
    *_PROOF,
    _name_field("evidence_url", "text", "Página de la evidencia / Page of the evidence",
                "Dónde se ve su evidencia.", "Where its evidence is seen."),
    _name_field("responsible_url", "text", "Página del responsable / Page of who is responsible",
                "La de la primera institución.", "That of the first institution."),
    LATE_UNREPORTED_FIELD,
    _name_field("steps_late_unreported", "integer", "De esos pasos, sin informe / Of those milestones, unreported",
                "La parte de steps_late de la que nadie informó.", "The part of steps_late that nobody reported on."),
    _name_field("caveat", "text", "Modificaciones / Amendments",
                "Qué modificaciones matizan cómo va.", "Which amendments qualify how it stands."),
    DELAY_OF_FIELD,
    SUMMARY_FIELD,
))
STEP_FIELDS = in_files("pasos-atrasados.csv, atrasados.xlsx", (
    *_WHERE,
    _name_field("step", "text", "Paso / Step", "El paso que va atrasado.", "The step that is late."),
    *_DELAY,
    _name_field("status", "text", "Cómo va / How it stands",
                "Lo último que se reportó.", "What was reported last.",
                (*STANDING_CODES, (Alert.NO_REPORT.value, LATE_UNREPORTED))),
    _name_field("evidence", "text", "Evidencia / Evidence",
                "Cada evidencia aceptada, con su dirección.", "Each accepted piece, with its address."),
    *_PROOF,
))
# fmt: on


def describe_commitments(keys: Sequence[int], *, site: str, at: datetime, tell: Tell = int) -> Iterator[Record]:
    """Tell of some late commitments, in the order of their keys; `site` is what makes an address whole."""
    for start in count_off(range(0, len(keys), BATCH), tell):
        rows = late.read_late(keys[start : start + BATCH], at=at)
        prefetch_related_objects([row.verdict.commitment for row in rows], PARENTS)
        for row in rows:
            verdict = row.verdict
            commitment = verdict.commitment
            yield _say_where(commitment) | {
                "responsible": "; ".join(str(one.text) for one in verdict.answerers),
                "days_late": row.days,
                "due_on": row.due_on,
                "outcome": verdict.code.value,
                "steps": verdict.steps,
                "steps_kept": verdict.kept,
                "steps_late": verdict.late,
                "evidence_accepted": row.accepted,
                "evidence_waiting": row.waiting,
                "url": site + commitment.get_absolute_url(),
                "counted_on": verdict.on,
                "evidence_url": site + row.evidence_url,
                "responsible_url": next((site + one.url for one in verdict.answerers if one.url), ""),
                "is_late_unreported": verdict.is_late_unreported,
                "steps_late_unreported": verdict.unreported,
                "caveat": verdict.caveat_in_words,
                "delay_of": verdict.delay_of,
                "summary": verdict.summary,
            }


def describe_steps(keys: Sequence[int], *, site: str, at: datetime, tell: Tell = int) -> Iterator[Record]:
    """Tell of the late steps of some commitments, in the order of their keys."""
    for start in count_off(range(0, len(keys), BATCH), tell):
        order = {key: number for number, key in enumerate(keys[start : start + BATCH])}
        found = tracking.late_milestones(at=at).filter(commitment__in=list(order)).order_by()
        pieces: dict[int, list[Evidence]] = defaultdict(list)
        for piece in tracking.evidence_visible_to(SYSTEM).filter(milestone__in=found).order_by("pk"):
            pieces[piece.milestone_id].append(piece)
        rows = tracking.leaves(found.prefetch_related(f"commitment__{PARENTS}"), at=at)
        bodies = [one.institution.current for row in rows for one in row.responsible if one.institution]
        prefetch_related_objects(bodies, "jurisdiction")  # which their addresses name
        for row in sorted(rows, key=lambda one: order[one.milestone.commitment_id]):
            step = row.milestone
            answerers = tracking.link_answerers(row.responsible, step.commitment.plan.jurisdiction)
            yield _say_where(step.commitment) | {
                "step": step.title,
                "responsible": "; ".join(str(one.text) for one in answerers),
                "days_late": row.days_late,
                "due_on": row.ends_on,
                "status": row.code if row.is_confirmed else Alert.NO_REPORT.value,
                "evidence": "\n".join(f"{one.title}: {site}{one.get_absolute_url()}" for one in pieces[step.pk]),
                "evidence_accepted": row.accepted_count,
                "evidence_waiting": row.submitted_count,
                "url": site + step.get_absolute_url(),
                "counted_on": row.judged_on,
            }


def _say_where(commitment: Commitment) -> dict[str, Any]:
    place = commitment.plan.jurisdiction
    return {
        "place": place.name,
        "state": states.name_state(states.find_key(place)),
        "plan": commitment.plan.name,
        "commitment": commitment.title,
        "commitment_id": commitment.public_id,
    }


def write_workbook(keys: Sequence[int], *, site: str, source: str, at: datetime, tell: Tell = int) -> bytes:
    """Write both tables for people: headings and words instead of names and codes, and what each column means."""
    sheets = [
        _lay_sheet(
            _("Overdue commitments"), FIELDS, describe_commitments(keys, site=site, at=at, tell=lambda n: tell(n // 5))
        ),
        _lay_sheet(
            _("Overdue milestones"),
            STEP_FIELDS,
            describe_steps(keys, site=site, at=at, tell=lambda n: tell(20 + n // 2)),
        ),
    ]
    meanings = dict.fromkeys(f"{one.title} ({one.name}): {one.meaning}" for one in (*FIELDS, *STEP_FIELDS))
    notes = [_("The same list, as it stands today: %(address)s") % {"address": source}, *meanings]
    return spreadsheet.xlsx_to_read(
        sheets, title=_("Everything past its date"), notes=notes, notes_name=_("Dictionary")
    )


def _lay_sheet(name: str, fields: Sequence[Field], records: Iterable[Record]) -> spreadsheet.Sheet:
    columns = []
    for one in fields:
        kind = "link" if one.name.endswith("url") else _KINDS.get(one.type, one.type)
        width = (
            60 if one.name in ("commitment", "step", "evidence", "summary") else 32 if kind in ("text", "link") else 0
        )
        columns.append(spreadsheet.Column(one.title, kind, max(width, len(one.title) + 4)))
    words = {one.name: {code: str(label) for code, label in one.codes} for one in fields}
    worded = ({**one, "outcome": str(LATE_UNREPORTED)} if one.get("is_late_unreported") else one for one in records)
    rows = [[_say_in_words(record[one.name], words[one.name]) for one in fields] for record in worded]
    return spreadsheet.Sheet(name, columns, rows)


def _say_in_words(value: spreadsheet.Value, words: dict[str, str]) -> spreadsheet.Value:
    if isinstance(value, bool):
        return _("yes") if value else _("no")
    return words.get(value, value)[: spreadsheet.LONGEST] if isinstance(value, str) else value
