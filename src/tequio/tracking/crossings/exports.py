"""The columns of the tables that cross a plan."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime

from tequio.kit.dataset import OpenTable
from tequio.kit.dictionary import Field, column
from tequio.plans.models import ActionPlan
from tequio.tracking.crossings.queries.crossings import CROSSINGS
from tequio.tracking.exports.dataset import table_of_plans
from tequio.tracking.links.vocab import LinkState
from tequio.web.downloads import Record

_ABOUT = (
    column("commitment", "text", "Identificador del compromiso", "Id of the commitment"),
    column("commitment_title", "text", "Título del compromiso", "Title of the commitment"),
)
CROSSING_FIELDS: Mapping[str, tuple[Field, ...]] = {
    "sdgs": (
        *_ABOUT,
        column("goal", "integer", "Número del objetivo", "Number of the goal"),
        column("target", "text", "Meta; vacío: todo el objetivo", "Target; empty: the whole goal"),
        column("text", "text", "Texto de la meta", "Text of the target"),
    ),
    "alignment": (
        *_ABOUT,
        column("kind", "code", "plan o law", "plan or law", heading=("Tipo", "Kind")),
        column("instrument", "text", "Plan o ley", "Plan or law"),
        column("period", "text", "Periodo", "Period"),
        column("axis", "text", "Eje", "Axis"),
        column("code", "text", "Código de la línea", "Code of the line"),
        column("article", "text", "Artículo", "Article"),
        column("fraction", "text", "Fracción", "Fraction"),
        column("text", "text", "Texto", "Text"),
        column("published_on", "date", "Publicación", "Published on"),
    ),
    "risks": (
        *_ABOUT,
        column("label", "text", "Letra o número", "Letter or number"),
        column("text", "text", "Supuesto", "Assumption"),
        column(
            "level", "code", "goal, purpose, both o vacío", "goal, purpose, both or empty", heading=("Nivel", "Level")
        ),
        column("probability", "text", "Probabilidad", "Probability"),
        column("mitigation", "text", "Qué se hace al respecto", "What is done about it"),
        column("status", "text", "Estado", "State"),
    ),
    "inclusion": (
        *_ABOUT,
        column("gender", "text", "Cómo afecta a mujeres y a hombres", "How it affects women and men"),
        column("vulnerability", "text", "Población en vulnerabilidad", "Population in vulnerability"),
        column("groups", "codes", "Grupos elegidos, separados por ;", "Chosen groups, separated by ;"),
    ),
    "stakeholders": (
        column(
            "institution",
            "text",
            "Identificador, si está en el directorio",
            "Id, if the directory has it",
            heading=("Identificador de la institución", "Institution's id"),
        ),
        column("name", "text", "Institución u organización", "Institution or organisation"),
        column("sector", "text", "Sector", "Sector"),
        column("roles", "text", "Qué parte tiene", "Part it plays"),
        column("commitments", "integer", "En cuántos compromisos", "In how many commitments"),
        column("milestones", "integer", "En cuántos hitos", "In how many milestones"),
    ),
    "baselines": (
        *_ABOUT,
        column("name", "text", "Indicador", "Indicator"),
        column("value_text", "text", "Valor como está escrito", "Value as written"),
        column("value", "decimal", "Valor", "Value"),
        column("unit", "text", "Unidad", "Unit"),
        column("out_of", "decimal", "De cuántos", "Out of"),
        column("population", "text", "Población", "Population"),
        column("year", "text", "Fecha", "Date"),
        column("source", "text", "Fuente", "Source"),
        column("comparison", "decimal", "Valor de comparación", "Value to compare with"),
        column("comparison_text", "text", "Qué es ese valor", "What that value is"),
        column(
            "direction",
            "code",
            "up: más es mejor; down: menos es mejor",
            "up: higher is better; down: lower is",
            heading=("Sentido deseable", "Desired direction"),
        ),
    ),
    "resources": (
        *_ABOUT,
        column(
            "assured",
            "code",
            "yes, no, partly o vacío",
            "yes, no, partly or empty",
            heading=("Recursos asegurados", "Resources assured"),
        ),
        column("budget_text", "text", "Presupuesto como está escrito", "Budget as written"),
        column("staff", "decimal", "Personas", "People"),
        column("staff_text", "text", "Personal como está escrito", "Staff as written"),
        column("months", "integer", "Meses del compromiso", "Months of the commitment"),
        column("time_text", "text", "Tiempo como está escrito", "Time as written"),
        column("other_text", "text", "Otros recursos", "Other resources"),
    ),
    "deliverables": (
        *_ABOUT,
        column("step", "text", "Hito como lo dice el anexo", "Milestone as the annex says it"),
        column("milestone", "text", "Identificador del hito, si lo hay", "Id of the milestone, if any"),
        column("title", "text", "Entregable", "Deliverable"),
        column("url", "url", "Dirección como está escrita", "Address as written"),
        column(
            "state",
            "code",
            "Cómo está el enlace; ver enlaces.csv",
            "How its link stands; see enlaces.csv",
            codes=LinkState.choices,
        ),
    ),
    "links": (
        *_ABOUT,
        column("kind", "code", "Dónde se publicó", "Where it was published"),
        column("about", "text", "De qué es", "What it is about"),
        column("url", "url", "Dirección como está escrita", "Address as written"),
        column(
            "state",
            "code",
            "broken, malformed, empty, failing, closed, redirected, unchecked, ok",
            "broken, malformed, empty, failing, closed, redirected, unchecked, ok",
            heading=("Cómo está el enlace", "How its link stands"),
            codes=LinkState.choices,
        ),
        column("status", "integer", "Última respuesta HTTP", "Last HTTP status"),
        column("final", "url", "A dónde llevó", "Where it led"),
        column("checked_at", "instant", "Última revisión", "Last checked"),
    ),
}
# What each file is called in the dictionary of columns.
FILES: Mapping[str, str] = {
    "sdgs": "ods.csv",
    "alignment": "planes-y-leyes.csv",
    "risks": "riesgos.csv",
    "inclusion": "genero-e-inclusion.csv",
    "stakeholders": "quien-participa.csv",
    "baselines": "linea-base.csv",
    "resources": "recursos.csv",
    "deliverables": "entregables.csv",
    "links": "enlaces.csv",
}


def crossing_table(which: str) -> OpenTable:
    """Return a crossing of every plan, for the download of everything."""
    title, _lede, _label, make = CROSSINGS[which]

    def read(plan: ActionPlan, _at: datetime) -> Iterator[Record]:
        return (record for row in make(plan).rows for record in row.records)

    return table_of_plans(FILES[which].removesuffix(".csv"), title, CROSSING_FIELDS[which], read, part="crossings")
