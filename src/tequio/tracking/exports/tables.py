"""Milestones and progress as tables that anybody can compute with, each with the meaning of its columns."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.evidence.vocab import EvidenceKind
from tequio.kit import share, urn
from tequio.kit.dictionary import Field, column
from tequio.plans.models import Commitment
from tequio.plans.queries import read_caveat, write_caveat
from tequio.plans.vocab import AmendmentKind
from tequio.tracking.models import StatusChange
from tequio.tracking.queries import CommitmentProgress, LeafRow, LineDetail
from tequio.tracking.vocab import LATE_UNREPORTED, LATE_UNREPORTED_FIELD, STANDING_CODES, UNREPORTED, UNTIL_FIELD, Cause
from tequio.web.downloads import Record


def _tell_silence(is_reported: str) -> Callable[[Record], str]:
    def tell(record: Record) -> str:
        word = LATE_UNREPORTED if record.get("is_late_unreported") else UNREPORTED
        return str(word) if record["status"] and not record[is_reported] else ""

    return tell


def _describe_kinds(name: str, es: str, en: str) -> Field:
    def tell(record: Record) -> str:
        words = {**dict(EvidenceKind.choices), "any": _("Any kind")}
        return "; ".join(str(words.get(one, one)) for one in record[name].split("; "))

    return column(name, "text", es, en, tell=tell)


# The last columns of every table in which a commitment would look better without them.
AMENDED_FIELDS = (
    column("caveat", "text", "Qué modificaciones matizan cómo va", "Which amendments qualify how it stands"),
    column(
        "dropped_milestones",
        "text",
        "Hitos que una modificación quitó del compromiso y ya no cuentan: identificadores separados por ;",
        "Milestones that an amendment dropped from the commitment, and that no longer count: ids split by ;",
        heading=("Hitos que se quitaron", "Dropped milestones"),
    ),
    UNTIL_FIELD,
)
MILESTONE_FIELDS = (
    column("plan", "id", "Identificador del plan", "Plan's id"),
    column("commitment", "id", "Identificador del compromiso", "Commitment's id"),
    column("commitment_title", "text", "Título del compromiso", "Commitment's title"),
    column("milestone", "id", "Identificador del hito o actividad", "Milestone's or activity's id"),
    column("number", "text", "Número que muestra el documento; puede repetirse", "Number in the document; may repeat"),
    column("title", "text", "Hito o actividad", "Milestone or activity"),
    column("heading", "text", "Acción clave u horizonte", "Key action or horizon"),
    column("group", "text", "Grupo de hitos", "Group of milestones"),
    column(
        "responsible", "text", "Responsables, en orden, separados por ;", "Responsible parties in order, split by ;"
    ),
    column("starts_on", "date", "Primer día previsto", "First planned day"),
    column("ends_on", "date", "Último día en que está a tiempo", "Last day on which it is in time"),
    column(
        "original_ends_on",
        "date",
        "Último día acordado, antes de moverlo",
        "Last day as agreed, before any move",
        heading=("Último día acordado al principio", "Last day as first agreed"),
    ),
    column("slippage_days", "integer", "Días que se recorrió el fin", "Days by which the end moved"),
    column(
        "status",
        "code",
        "not-started, in-progress, stuck, finished, incomplete, o claim: reportado como finalizado, en revisión."
        " Si is_confirmed es false, nadie informó: no se sabe si empezó",
        "not-started, in-progress, stuck, finished, incomplete, or claim: reported as finished, under review."
        " Where is_confirmed is false, nobody reported: whether it began is not known",
        heading=("Estatus", "Status"),
        codes=STANDING_CODES,
        tell=_tell_silence("is_confirmed"),
    ),
    column(
        "stated",
        "code",
        "Estatus que decía el documento; no es reporte",
        "Status in the document; it is no report",
        codes=STANDING_CODES,
    ),
    column(
        "is_confirmed",
        "boolean",
        "Alguien reportó este estatus; si no, es el inicial y cuenta como «sin dato»",
        "Somebody reported this status; if not, it is the initial one and counts as “no data”",
    ),
    column("since", "datetime", "Desde cuándo tiene este estatus (UTC)", "Since when it has this status (UTC)"),
    column("began_at", "datetime", "Primer reporte de que empezó (UTC)", "First report that it had begun (UTC)"),
    column("began_on", "date", "Día en que se reportó que empezó", "Day on which it was reported to have begun"),
    column("finished_on", "date", "Día en que se reportó que terminó", "Day on which it was reported to have ended"),
    column("note", "text", "Nota o motivo del último reporte", "Note or reason of the last report"),
    column(
        "is_late",
        "boolean",
        "Pasó su último día y no está finalizado",
        "Past its last day and not finished",
        heading=("Atrasado o sin informe", "Late or unreported"),
    ),
    column("days_late", "integer", "Días de retraso", "Days late"),
    column("target", "decimal", "Meta numérica, si la tiene", "Numeric target, if any"),
    column("unit", "text", "Unidad de la meta", "Unit of the target"),
    column("value", "decimal", "Valor alcanzado, según se reporta", "Value reached, as reported"),
    column("accepted_value", "decimal", "Parte del valor con evidencia aceptada", "Part with accepted evidence"),
    _describe_kinds("kinds_announced", "Tipos de evidencia anunciados, separados por ;", "Announced kinds, split by ;"),
    _describe_kinds("kinds_missing", "Tipos sin ninguna pieza (any: falta una cualquiera)", "Kinds without any piece"),
    _describe_kinds("kinds_unaccepted", "Tipos sin pieza aceptada", "Kinds without an accepted piece"),
    column("evidence_submitted", "integer", "Piezas en revisión", "Pieces under review"),
    column("evidence_accepted", "integer", "Piezas aceptadas", "Accepted pieces"),
    column("evidence_returned", "integer", "Piezas devueltas", "Returned pieces"),
    column("url", "text", "Dirección de su página", "Address of its page"),
    column(
        "finished_at",
        "datetime",
        "Cuándo se dijo que terminó el día de finished_on (UTC)",
        "When its office said that finished_on was its end (UTC)",
        heading=("Cuándo se reportó el fin", "When the end was reported"),
    ),
    column("place_name", "text", "Lugar", "Place"),
    column("plan_name", "text", "Nombre del plan", "Plan's name"),
    column(
        "counts_for",
        "text",
        "Para quién cuenta; una sucesión no mueve lo pasado",
        "For whom it counts; a succession moves nothing past",
    ),
    column("inherited_from", "text", "Quién respondía antes de una sucesión", "Who answered before a succession"),
    LATE_UNREPORTED_FIELD,
    *AMENDED_FIELDS,
)

_FRACTION = "fraction"
PROGRESS_FIELDS = (
    column("plan", "id", "Identificador del plan", "Plan's id"),
    column("commitment", "id", "Identificador del compromiso", "Commitment's id"),
    column("commitment_title", "text", "Título del compromiso", "Commitment's title"),
    column("key_action", "id", "Acción clave; vacío si no hay", "Key action; empty if there is none"),
    column("key_action_title", "text", "Título de la acción clave", "Key action's title"),
    column(
        "key_action_weight",
        "decimal",
        "Peso (%); vacío: todas iguales",
        "Weight (%); empty: all alike",
        heading=("Peso de la acción clave", "Key action's weight"),
    ),
    column("key_action_share", _FRACTION, "Parte de la acción clave en el todo", "Key action's part of the whole"),
    column(
        "milestone",
        "id",
        "Hito o actividad; vacío: sin partes",
        "Milestone or activity; empty: no parts",
        heading=("Identificador del hito", "Milestone's id"),
    ),
    column("milestone_title", "text", "Hito o actividad", "Milestone or activity"),
    column("milestone_weight", "decimal", "Peso (%); vacío: todos iguales", "Weight (%); empty: all alike"),
    column("milestone_share", _FRACTION, "Parte del hito entre sus hermanos", "Milestone's part among its siblings"),
    column(
        "share",
        _FRACTION,
        "key_action_share × milestone_share",
        "key_action_share × milestone_share",
        heading=("Parte del hito en el todo", "Part of the whole"),
    ),
    column(
        "status",
        "code",
        "Estatus, como en la tabla de hitos",
        "Status, as in the table of milestones",
        heading=("Estatus", "Status"),
        codes=STANDING_CODES,
        tell=_tell_silence("is_known"),
    ),
    column(
        "is_claim",
        "boolean",
        "Finalizado según se reporta, en revisión",
        "Finished as reported, under review",
        heading=("Espera la revisión de su evidencia", "Awaits the review of its evidence"),
    ),
    column("is_verified", "boolean", "Finalizado con evidencia aceptada", "Finished with accepted evidence"),
    column("is_known", "boolean", "Alguien ha reportado; si no, «sin dato»", "Somebody reported; if not, “no data”"),
    column("target", "decimal", "Meta numérica, si la tiene", "Numeric target, if any"),
    column("value", "decimal", "Valor alcanzado, según se reporta", "Value reached, as reported"),
    column("accepted_value", "decimal", "Parte del valor con evidencia aceptada", "Part with accepted evidence"),
    column("evidence", "text", "Piezas aceptadas: identificadores separados por ;", "Accepted pieces: ids split by ;"),
    column(
        "reported",
        _FRACTION,
        "Parte hecha según se reporta: 1 si es claim o finished, si no 0; con meta, value ÷ target, a lo más 1",
        "Part done as reported: 1 if claim or finished, else 0; with a target, value ÷ target, at most 1",
    ),
    column(
        "verified",
        _FRACTION,
        "Parte hecha con evidencia aceptada: 1 si is_verified, si no 0; con meta, el menor de value y accepted_value "
        "÷ target",
        "Part done with accepted evidence: 1 if is_verified, else 0; with a target, the lesser of value and "
        "accepted_value ÷ target",
    ),
    column(
        "adds_reported",
        _FRACTION,
        "share × reported",
        "share × reported",
        heading=("Suma a lo reportado", "Adds to reported"),
    ),
    column(
        "adds_verified",
        _FRACTION,
        "share × verified",
        "share × verified",
        heading=("Suma a lo verificado", "Adds to verified"),
    ),
    column(
        "adds_unknown",
        _FRACTION,
        "share si is_known es false, si no 0",
        "share if is_known is false, else 0",
        heading=("Suma a «sin dato»", "Adds to “no data”"),
    ),
    column(
        "formula",
        "text",
        "Compromiso: suma de adds_…; plan: media simple de sus compromisos; se redondea una vez, al final, la mitad "
        "hacia arriba",
        "Commitment: sum of adds_…; plan: plain mean of its commitments; rounded once, at the end, half up",
        heading=("Fórmula", "Formula"),
    ),
    *AMENDED_FIELDS,
)
CHANGE_FIELDS = (
    column("at", "datetime", "Cuándo se reportó (UTC)", "When it was reported (UTC)"),
    column("commitment", "id", "Identificador del compromiso", "Commitment's id"),
    column("milestone", "id", "Identificador del hito o actividad", "Milestone's or activity's id"),
    column("title", "text", "Hito o actividad", "Milestone or activity"),
    column("was", "code", "Estatus anterior", "Status before", codes=STANDING_CODES),
    column("status", "code", "Estatus nuevo", "Status after", heading=("Estatus", "Status"), codes=STANDING_CODES),
    column(
        "cause",
        "code",
        "report, acceptance, return o withdrawal",
        "report, acceptance, return or withdrawal",
        heading=("Causa", "Cause"),
        codes=Cause.choices,
    ),
    column(
        "value", "decimal", "Valor alcanzado, si la meta es un número", "Value reached, where the target is a number"
    ),
    column("note", "text", "Nota o motivo", "Note or reason"),
    column("office", "text", "Cargo que lo hizo", "Office that made it"),
    column("institution", "text", "Su institución", "Its institution"),
    column(
        "happened_on",
        "date",
        "Día en que ocurrió, si el reporte dice uno; vacío: el de «at»",
        "Day on which it happened, if the report says one; empty: that of “at”",
    ),
)
FORMULA = "commitment = sum(adds); plan = mean(commitments); percent = floor(100 * figure + 1/2)"


def milestones(rows: Iterable[LeafRow]) -> list[Record]:
    """Return milestones as records of MILESTONE_FIELDS."""
    return [_milestone_record(row) for row in rows]


def changes(found: Iterable[StatusChange]) -> list[Record]:
    """Return changes of status as records of CHANGE_FIELDS."""
    return [
        {
            "at": one.at,
            "commitment": one.milestone.commitment.public_id,
            "milestone": one.milestone.public_id,
            "title": one.milestone.title,
            "was": one.was_code,
            "status": one.code,
            "cause": one.cause,
            "value": one.value,
            "note": one.note,
            "office": str(one.office),
            "institution": str(one.office.institution),
            "happened_on": one.happened_on,
        }
        for one in found
    ]


def progress(
    measured: Iterable[CommitmentProgress], evidence: Mapping[int, Sequence[str]] | None = None
) -> list[Record]:
    """Return every leaf of some commitments as records of PROGRESS_FIELDS: enough to compute every figure again.

    `evidence` gives the ids of the accepted pieces of each milestone.
    """
    pieces = evidence or {}
    return [_progress_record(one, detail, pieces) for one in measured for detail in one.details]


def describe_amended(commitment: Commitment) -> Record:
    """Return the AMENDED_FIELDS of a commitment. A milestone that was split goes on counting, in its parts."""
    gone: list[str] = []
    for one in commitment.amended:
        gone = [key for key in gone if key not in one["added"]]
        gone += () if one["kind"] == AmendmentKind.SPLIT else one["dropped"]
    ids = (name.id for name in map(urn.parse, gone) if name.kind == "milestone")
    caveat, until = write_caveat(read_caveat(commitment.amended)), commitment.plan.reported_until
    return {"caveat": caveat, "dropped_milestones": "; ".join(ids), "reported_until": until}


def _milestone_record(row: LeafRow) -> Record:
    leaf = row.milestone
    return {
        "plan": leaf.commitment.plan.public_id,
        "commitment": leaf.commitment.public_id,
        "commitment_title": leaf.commitment.title,
        "milestone": leaf.public_id,
        "number": leaf.label,
        "title": leaf.title,
        "heading": row.heading if leaf.key_action or leaf.objective else pgettext("official form", "Milestones"),
        "group": leaf.group.title if leaf.group else "",
        "responsible": "; ".join(party.name for party in row.parties),
        "starts_on": leaf.begins_on,
        "ends_on": row.ends_on,
        "original_ends_on": row.first_ends_on,
        "slippage_days": row.slippage,
        "status": row.code,
        "stated": leaf.stated,
        "is_confirmed": row.is_confirmed,
        "since": row.since,
        "began_at": row.began_at,
        "began_on": row.began_on,
        "finished_on": row.finished_on,
        "note": row.note,
        "is_late": row.is_late,
        "days_late": row.days_late,
        "target": leaf.target,
        "unit": leaf.unit,
        "value": row.value,
        "accepted_value": row.accepted_value if leaf.target is not None else None,
        "kinds_announced": "; ".join(row.announced),
        "kinds_missing": "; ".join(kind or "any" for kind in row.missing_kinds),
        "kinds_unaccepted": "; ".join(kind or "any" for kind in row.unaccepted_kinds),
        "evidence_submitted": row.submitted_count,
        "evidence_accepted": row.accepted_count,
        "evidence_returned": row.returned_count,
        "url": leaf.get_absolute_url(),
        "finished_at": row.finished_at,
        "place_name": leaf.commitment.plan.jurisdiction.name,
        "plan_name": leaf.commitment.plan.name,
        "counts_for": "; ".join(one.name for one in row.counts_for),
        "inherited_from": "; ".join(one.former.name for one in row.turns),
        "is_late_unreported": row.is_late_unreported,
        **describe_amended(leaf.commitment),
    }


def _progress_record(measured: CommitmentProgress, detail: LineDetail, evidence: Mapping[int, Sequence[str]]) -> Record:
    line, leaf, action, standing = detail.line, detail.milestone, detail.key_action, detail.standing
    has_number = leaf is not None and leaf.target is not None and standing is not None
    return {
        "plan": measured.commitment.plan.public_id,
        "commitment": measured.commitment.public_id,
        "commitment_title": measured.commitment.title,
        "key_action": line.branch,
        "key_action_title": action.title if action else "",
        "key_action_weight": action.weight if action else None,
        "key_action_share": share.fraction_text(line.branch_share),
        "milestone": line.leaf,
        "milestone_title": leaf.title if leaf else "",
        "milestone_weight": leaf.weight if leaf else None,
        "milestone_share": share.fraction_text(line.leaf_share),
        "share": share.fraction_text(line.share),
        "status": standing.code if standing else "",
        "is_claim": bool(standing and standing.is_claim),
        "is_verified": bool(standing and standing.is_finished),
        "is_known": line.is_known,
        "target": leaf.target if leaf and has_number else None,
        "value": standing.value if standing and has_number else None,
        "accepted_value": standing.accepted_value if standing and has_number else None,
        "evidence": "; ".join(evidence.get(leaf.pk, ())) if leaf else "",
        "reported": share.fraction_text(line.reported),
        "verified": share.fraction_text(line.verified),
        "adds_reported": share.fraction_text(line.adds_reported),
        "adds_verified": share.fraction_text(line.adds_verified),
        "adds_unknown": share.fraction_text(line.adds_unknown),
        "formula": FORMULA,
        **describe_amended(measured.commitment),
    }
