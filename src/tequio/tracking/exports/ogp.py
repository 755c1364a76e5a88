"""Commitments as the Open Government Partnership's own table has them, with their SDG codes."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from django.db.models import prefetch_related_objects
from django.utils.text import Truncator

from tequio.kit.dictionary import column
from tequio.plans.models import Commitment, Party
from tequio.plans.vocab import Scheme
from tequio.tracking.exports.tables import AMENDED_FIELDS, describe_amended
from tequio.tracking.queries.answering import choose_leads
from tequio.tracking.queries.inherited import recall_succeeded
from tequio.tracking.queries.tracks import Side, Tracks
from tequio.tracking.vocab import Track
from tequio.web.downloads import Record

# Column of the table → code of the value in our vocabulary.
VALUES = {
    "OGP Value Access To Information": "transparency",
    "OGP Value Civic Participation": "participation",
    "OGP Value Public Accountability": "accountability",
    "OGP Value Technology": "innovation",
}
_VALUE_HEADINGS = ("Acceso a la información", "Participación ciudadana", "Rendición de cuentas", "Tecnología")

OGP_FIELDS = (
    column("Commitment Unique Identifier", "id", "Nombre permanente del compromiso (urn)", "Commitment's name (urn)"),
    column("Country/Locality", "text", "Lugar", "Place"),
    column("Region", "text", "Región; vacío: la asigna OGP", "Region; empty: OGP assigns it"),
    column("Theme", "text", "Áreas de política, separadas por ;", "Policy areas, split by ;"),
    column("Year Of Submission", "integer", "Año en que se publicó el plan", "Year in which the plan was published"),
    column("Action Plan Number", "integer", "Número del plan", "Number of the plan"),
    column("Commitment Number", "text", "Número del compromiso", "Number of the commitment"),
    column("Commitment Title", "text", "Título", "Title"),
    column("Short Title", "text", "El título en una línea corta", "The title in one short line"),
    column("Full Text", "text", "Texto del compromiso", "Text of the commitment"),
    column(
        "Lead Institution", "text", "Instituciones que dirigen, separadas por ;", "Institutions that lead, split by ;"
    ),
    column(
        "Supporting Institution(s)",
        "text",
        "Las demás, separadas por ;",
        "The others, split by ;",
        heading=("Instituciones que apoyan", "Supporting institutions"),
    ),
    column("URL", "text", "Dirección de su página", "Address of its page"),
    *(
        column(
            name,
            "integer",
            "1 si el compromiso dice servir a este valor; vacío: no nombra ninguno",
            "1 if it says that it serves this value; empty: it names none",
            heading=(words, name),
        )
        for name, words in zip(VALUES, _VALUE_HEADINGS, strict=True)
    ),
    column(
        "Specificity",
        "text",
        "Del IRM hasta 2020; vacío: no se registra aquí",
        "IRM until 2020; empty: not kept here",
        heading=("Especificidad", "Specificity"),
    ),
    column(
        "Potential Impact",
        "text",
        "Del IRM hasta 2020; vacío: no se registra",
        "IRM until 2020; empty: not kept here",
        heading=("Impacto potencial", "Potential impact"),
    ),
    column(
        "Completion (Progress Report)",
        "text",
        "Cumplimiento según el IRM; vacío: no está registrado aquí",
        "Completion as the IRM says it; empty: not recorded here",
    ),
    column(
        "Did It Open Government (Overall)",
        "text",
        "¿Abrió el gobierno?, según el IRM; vacío: no está registrado aquí",
        "Did it open government, as the IRM says; empty: not recorded here",
    ),
    column("SDG", "text", "Objetivos y metas de desarrollo sostenible, separados por ;", "SDG goals and targets, by ;"),
    *AMENDED_FIELDS,
)
# A workbook for the Partnership keeps its names of the columns; the one for people translates them.
OGP_WORKBOOK = tuple(replace(one, heading=None) for one in OGP_FIELDS)
# OGP's words, in its own table's language.
_COMPLETION = {
    "no-evidence": "No Evidence Available",
    "not-started": "Not Started",
    "limited": "Limited",
    "substantial": "Substantial",
    "complete": "Complete",
}
_OPENED = {
    "worsened": "Worsened",
    "unchanged": "Did Not Change",
    "marginal": "Marginal",
    "major": "Major",
    "outstanding": "Outstanding",
}


def ogp_records(found: Iterable[Tracks], years: dict[int, int], base: str) -> list[Record]:
    """Return commitments as records of OGP_FIELDS. `years` gives the year of each plan, `base` the site's address."""
    rows = list(found)
    inherited = [one.commitment for one in rows if one.commitment.is_inherited]
    prefetch_related_objects(inherited, "inheritances__former", "publications")
    return [_ogp_record(one.commitment, one.find_side(Track.IRM), years, base) for one in rows]


def _ogp_record(one: Commitment, irm: Side, years: dict[int, int], base: str) -> Record:
    terms = [link.term for link in one.classifications.all()]
    values = {link.term.code for link in one.values.all()}
    own = [party for party in one.parties.all() if party.milestone_id is None and party.key_action_id is None]
    leads, others = _split_leads([*recall_succeeded(one, "{} (until {})".format), *own])
    said = irm.assessment
    return {
        "Commitment Unique Identifier": one.urn,
        "Country/Locality": one.plan.jurisdiction.name,
        "Region": "",
        "Theme": "; ".join(term.name_en for term in terms if term.scheme == Scheme.POLICY_AREA),
        "Year Of Submission": years.get(one.plan_id),
        "Action Plan Number": one.plan.ordinal,
        "Commitment Number": one.number,
        "Commitment Title": one.title,
        "Short Title": Truncator(" ".join(one.title.split())).chars(80),
        "Full Text": one.text or one.action or one.goal,
        "Lead Institution": "; ".join(leads),
        "Supporting Institution(s)": "; ".join(others),
        "URL": base + one.get_absolute_url(),
        **{name: int(code in values) if values else None for name, code in VALUES.items()},
        "Specificity": "",
        "Potential Impact": "",
        "Completion (Progress Report)": _COMPLETION[said.completion] if said else "",
        "Did It Open Government (Overall)": _OPENED.get(said.opened, "") if said else "",
        "SDG": "; ".join(str(link) for link in one.sdgs.all()),
        **describe_amended(one),
    }


def _split_leads(parties: list[Party]) -> tuple[list[str], list[str]]:
    """Tell the institutions that lead from the others; each is named once."""
    leads = list(dict.fromkeys(party.name for party in choose_leads(parties)))
    return leads, list(dict.fromkeys(party.name for party in parties if party.name not in leads))
