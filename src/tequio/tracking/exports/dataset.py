"""Plans, and all that hangs on them, as tables of the download with everything public; read a plan at a time."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import EvidenceKind
from tequio.files.vocab import Licence
from tequio.kit.dataset import PAGE, OpenTable
from tequio.kit.dictionary import Field, column
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment, Milestone, Party
from tequio.plans.vocab import PartyRole, Section, State
from tequio.tracking import queries
from tequio.tracking.exports import sides, tables
from tequio.tracking.models import Evidence
from tequio.tracking.queries.evidence import accepted_and_public
from tequio.tracking.queries.inherited import find_turns
from tequio.tracking.queries.periods import periods_of, public_leaves
from tequio.tracking.vocab import DELAY_OF_FIELD, LATE_UNREPORTED_FIELD, SUMMARY_FIELD, UNTIL_FIELD, Left, Outcome
from tequio.web.downloads import Record

_PLAN, _COMMITMENT = tables.MILESTONE_FIELDS[:2]
# Every table of the download names its place already.
_MILESTONE_FIELDS = tuple(one for one in tables.MILESTONE_FIELDS if one.name != "place_name")
_STARTS = column("starts_on", "date", "Primer día previsto", "First planned day")
_ENDS = column("ends_on", "date", "Último día en que está a tiempo", "Last day on which it is in time")
_PLAN_FIELDS = (
    column("name", "text", "Nombre del plan", "Plan's name"),
    _STARTS,
    _ENDS,
    column("description", "text", "En pocas palabras", "In a few words"),
    UNTIL_FIELD,
)
_COMMITMENT_FIELDS = (
    _COMMITMENT,
    column("urn", "urn", "Nombre permanente, como en el registro", "Permanent name, as in the record"),
    column("number", "text", "Número que muestra el documento", "Number in the document"),
    column("title", "text", "Título del compromiso", "Commitment's title"),
    _STARTS,
    _ENDS,
    column("outcome", "code", "Cómo va", "How it stands", codes=Outcome.choices),
    column("answer", "text", "Si se cumplió, en una frase", "Whether it was kept, in a sentence"),
    column("responsible", "text", "Quién responde, separados por ;", "Who answers, split by ;"),
    column("steps", "integer", "Pasos (hitos o actividades)", "Steps (milestones or activities)"),
    column("steps_kept", "integer", "Pasos con evidencia aceptada", "Steps with accepted evidence"),
    column("steps_late", "integer", "Pasos atrasados", "Late steps"),
    column("days_late", "integer", "Días de atraso", "Days late"),
    column("text", "text", "Texto del compromiso", "Text of the commitment"),
    column("problem", "text", "Problema público que atiende", "Public problem that it addresses"),
    LATE_UNREPORTED_FIELD,
    column(
        "steps_late_unreported",
        "integer",
        "Pasos vencidos sin informe; parte de steps_late",
        "Overdue steps without a report; part of steps_late",
    ),
    tables.AMENDED_FIELDS[0],
    UNTIL_FIELD,
    DELAY_OF_FIELD,
    SUMMARY_FIELD,
)
_PARTY_FIELDS = (
    _COMMITMENT,
    column(
        "milestone",
        "id",
        "Hito; vacío: el compromiso o una acción clave",
        "Milestone; empty: more than one",
        heading=("Identificador del hito", "Milestone's id"),
    ),
    column("name", "text", "Institución u organización, como la nombra", "Institution or organisation, as named"),
    column(
        "institution",
        "urn",
        "Su «id» en instituciones.csv, si está",
        "Its “id” in instituciones.csv, if there",
        heading=("Identificador de la institución", "Institution's id"),
    ),
    column("section", "code", "Parte de la ficha que la nombra", "Section that names it", codes=Section.choices),
    column("role", "code", "Su papel", "Its role", codes=PartyRole.choices),
)
_EVIDENCE_FIELDS = (
    column("evidence", "id", "Identificador de la pieza", "Piece's id"),
    column("milestone", "id", "Identificador del hito o actividad", "Milestone's or activity's id"),
    column("title", "text", "Qué muestra", "What it shows"),
    column("kind", "code", "Tipo de evidencia", "Kind of evidence", codes=EvidenceKind.choices),
    column("submitted_on", "date", "Día en que se entregó", "Day on which it was handed in"),
    column("credit", "text", "De quién es la obra", "Whose work it is"),
    column("licence", "code", "Licencia de la pieza", "Licence of the piece", codes=Licence.choices),
)
_TURN_FIELDS = (
    column("milestone", "id", "Identificador del hito o actividad", "Milestone's or activity's id"),
    column("former", "urn", "Institución que se extinguió", "Institution that ended"),
    column("former_name", "text", "Nombre de la que se extinguió", "Name of the one that ended"),
    column("successor", "urn", "Institución sucesora", "Successor"),
    column("successor_name", "text", "Nombre de la sucesora", "Successor's name"),
    column("succession", "urn", "Sucesión por la que pasó", "Succession by which it passed"),
    column("passed_on", "date", "Primer día de la sucesora", "Successor's first day"),
    column("was_due_on", "date", "Último día que tenía entonces", "Last day that it had then"),
    column("left_as", "code", "Cómo estaba entonces", "How it stood then", codes=Left.choices),
)
_PERIOD_FIELDS = (
    column("period", "id", "Identificador del periodo", "Period's id"),
    column("period_ends_on", "date", "Último día del periodo", "Last day of the period"),
)


def table_of_plans(
    name: str,
    title: object,
    fields: Sequence[Field],
    read: Callable[[ActionPlan, datetime], Iterable[Record]],
    *,
    part: str = "",
    key: str = "",
) -> OpenTable:
    """Make a table of what is read of each public plan; a row leads to its milestone, its commitment or its plan."""

    def read_place(place: Jurisdiction, at: datetime) -> Iterator[Record]:
        for plan in place.plans.filter(state=State.PUBLISHED).order_by("pk"):
            records = list(read(plan, at))
            pages = _find_pages(plan) if records else {}
            for one in records:
                page = pages.get(one.get("milestone")) or pages.get(one.get("commitment")) or plan.get_absolute_url()
                yield {**one, "plan": plan.public_id, PAGE: page}

    own = [one for one in fields if one.name != "plan" and (one.name, one.type) != ("url", "text")]
    return OpenTable(name, title, [_PLAN, *own], read_place, part, key)


def _find_pages(plan: ActionPlan) -> dict[object, str]:
    commitments = {one.pk: one for one in _public_commitments(plan).only("public_id", "title", "plan")}
    leaves = list(public_leaves(plan).only("public_id", "title", "commitment"))
    for leaf in leaves:
        leaf.commitment = commitments[leaf.commitment_id]
    things: list[Commitment | Milestone] = [*commitments.values(), *leaves]
    return {one.public_id: one.get_absolute_url() for one in things}


def _public_commitments(plan: ActionPlan) -> QuerySet[Commitment]:
    return plan.commitments.filter(state=State.PUBLISHED).order_by("order", "pk")


def _read_plan(plan: ActionPlan, _at: datetime) -> list[Record]:
    days = {"starts_on": plan.start, "ends_on": plan.ends_on, "reported_until": plan.reported_until}
    return [{"name": plan.name, "description": plan.description, **days}]


def _read_commitments(plan: ActionPlan, at: datetime) -> Iterator[Record]:
    for verdict in queries.verdicts_of(_public_commitments(plan), at=at).values():
        one = verdict.commitment
        yield {
            "commitment": one.public_id,
            "urn": one.urn,
            "number": one.number,
            "title": one.title,
            "starts_on": one.start,
            "ends_on": one.ends_on,
            "outcome": verdict.code.value,
            "answer": replace(verdict, separates_unreported=False).sentence,
            "responsible": "; ".join(str(named.text) for named in verdict.answerers),
            "steps": verdict.steps,
            "steps_kept": verdict.kept,
            "steps_late": verdict.late,
            "days_late": verdict.delay,
            "text": one.text or one.action or one.goal,
            "problem": one.problem,
            "is_late_unreported": verdict.is_late_unreported,
            "steps_late_unreported": verdict.unreported,
            "caveat": verdict.caveat_in_words,
            "reported_until": verdict.until,
            "delay_of": verdict.delay_of,
            "summary": verdict.summary,
        }


def _read_parties(plan: ActionPlan, _at: datetime) -> Iterator[Record]:
    found = Party.objects.filter(commitment__in=_public_commitments(plan)).order_by("commitment", "pk")
    for one in found.select_related("commitment", "milestone", "institution__merged_into"):
        body = one.institution.current if one.institution else None
        yield {
            "commitment": one.commitment.public_id,
            "milestone": one.milestone.public_id if one.milestone else "",
            "name": one.name,
            "institution": body.urn if body and body.is_listed else "",
            "section": one.section,
            "role": one.role,
        }


def _read_turns(plan: ActionPlan, _at: datetime) -> Iterator[Record]:
    found = find_turns(queries.find_inheritances(_public_commitments(plan).filter(is_inherited=True)))
    for key in public_leaves(plan).values_list("public_id", flat=True) if found else ():
        for one in found.get(key, ()):
            yield {
                "milestone": key,
                "former": one.former.urn,
                "former_name": one.former.name,
                "successor": one.successor.urn,
                "successor_name": one.successor.name,
                "succession": one.inheritance.succession,
                "passed_on": one.inheritance.since,
                "was_due_on": one.ends_on,
                "left_as": one.left.value,
            }


def _read_evidence(plan: ActionPlan, _at: datetime) -> Iterator[Record]:
    found = Evidence.objects.filter(accepted_and_public("milestone__commitment__"), milestone__commitment__plan=plan)
    for one in found.filter(milestone__is_dropped=False).select_related("milestone").order_by("pk"):
        own = {field.name: getattr(one, field.name) for field in _EVIDENCE_FIELDS[2:]}
        yield {"evidence": one.public_id, "milestone": one.milestone.public_id, **own}


def _read_milestones(plan: ActionPlan, at: datetime) -> list[Record]:
    return tables.milestones(queries.leaves(public_leaves(plan), at=at))


def _read_progress(plan: ActionPlan, _at: datetime) -> list[Record]:
    pieces = queries.accepted_pieces(public_leaves(plan).values_list("pk", flat=True))
    return tables.progress(queries.plan_progress(plan).commitments, pieces)


def _read_changes(plan: ActionPlan, _at: datetime) -> list[Record]:
    return tables.changes(queries.recent_changes().filter(milestone__in=public_leaves(plan)))


def _read_moves(plan: ActionPlan, _at: datetime) -> list[Record]:
    return sides.moves(queries.rescheduling_of(public_leaves(plan)).moves)


def _read_assessments(plan: ActionPlan, _at: datetime) -> list[Record]:
    return sides.assessments(queries.tracks_of(_public_commitments(plan), jurisdiction=plan.jurisdiction))


def _read_snapshots(plan: ActionPlan, _at: datetime) -> Iterator[Record]:
    """Yield what each closed period held of the milestones that are still public."""
    closed = [one for one in periods_of(plan) if one.is_closed]
    public = set(public_leaves(plan).values_list("public_id", flat=True)) if closed else set()
    for period in closed:
        of_period = {"period": period.public_id, "period_ends_on": period.ends_on}
        yield from ({**one, **of_period} for one in sides.snapshot(period.snapshot.body) if one["milestone"] in public)


OPEN_TABLES = (
    table_of_plans("planes", _("Plans"), _PLAN_FIELDS, _read_plan, key="plan"),
    table_of_plans(
        "compromisos",
        _("Commitments, and whether they were completed"),
        _COMMITMENT_FIELDS,
        _read_commitments,
        key="commitment",
    ),
    table_of_plans(
        "hitos", _("Their milestones, and how each stands"), _MILESTONE_FIELDS, _read_milestones, key="milestone"
    ),
    table_of_plans("partes", _("Whom each commitment names"), _PARTY_FIELDS, _read_parties),
    table_of_plans("hitos-heredados", _("Milestones of institutions that no longer exist"), _TURN_FIELDS, _read_turns),
    table_of_plans("evidencias", _("Accepted evidence"), _EVIDENCE_FIELDS, _read_evidence),
    table_of_plans("avance", _("What each percentage is computed from"), tables.PROGRESS_FIELDS, _read_progress),
    table_of_plans("cambios", _("Every change of status"), tables.CHANGE_FIELDS, _read_changes),
    table_of_plans("reprogramaciones", _("Dates that changed, and why"), sides.MOVE_FIELDS, _read_moves),
    table_of_plans(
        "valoraciones", _("The three assessments of each commitment"), sides.ASSESSMENT_FIELDS, _read_assessments
    ),
    table_of_plans(
        "cortes", _("What each period held when it closed"), (*_PERIOD_FIELDS, *sides.SNAPSHOT_FIELDS), _read_snapshots
    ),
)
