"""Headings and words that are known beforehand, as `spell_name` writes them.

The Partnership's are those of its commitments database of 2024, and the scales of its Independent Reporting Mechanism.
"""

from __future__ import annotations

import re

from tequio.observatory.history.vocab import Holds
from tequio.observatory.vocab import Fate

PARTNERSHIP = {
    "commitment unique identifier": Holds.CODE,
    "country locality": Holds.PLACE,
    "action plan number": Holds.PLAN,
    "year of submission": Holds.YEAR,
    "commitment title": Holds.TITLE,
    "short title": Holds.SHORT,
    "full text": Holds.SUMMARY,
    "end date": Holds.ENDS,
    "lead institution": Holds.LEAD,
    "url": Holds.URL,
    "policy areas": Holds.AREAS,
    "completion progress report": Holds.MIDTERM,
    "completion end of term": Holds.FATE,
}
PARTNERSHIP_SIGNS = frozenset({"commitment unique identifier", "country locality"})
PENDING = frozenset({"pending irm review", "not reviewed", "no irm data", "no data"})
SCALE = {
    **dict.fromkeys(["complete", "completed"], Fate.KEPT),
    **dict.fromkeys(["substantial", "limited", "not started", "withdrawn", "officially withdrawn"], Fate.FAILED),
    **dict.fromkeys(["unclear", "no evidence available", *PENDING], Fate.UNKNOWN),
}
# The Partnership's names of policy areas that the plans' vocabulary names otherwise.
AREA_NAMES = {
    "audits": "audits and controls",
    "civic space and enabling environment": "civic space",
    "economic inclusion": "safety nets and economic inclusion",
    "elections": "elections and political finance",
    "political finance": "elections and political finance",
    "money in politics": "elections and political finance",
    "open parliaments": "legislative openness",
    "access to information": "right to information",
    "whistleblower protections": "whistleblower protection",
}
_OTHER_AREAS = """
    access to justice, aid, anti corruption and integrity, anti corruption institutions, anti corruption strategies,
    automated decision making, capacity building, citizenship and immigration, climate finance,
    climate mitigation and adaptation, data stewardship and privacy, debt, democratizing decision making,
    digital inclusion, digital participation, digital transformation, disinformation misinformation, e government,
    education, energy, environment and climate, environmental regulation, extractive industries, freedom of assembly,
    freedom of association, freedom of expression, gender, gender based violence, health and nutrition, human rights,
    infrastructure and transport, international environmental agreements, judiciary, justice, labor,
    land and spatial planning, legislation, legislative oversight, lgbtqia, mainstreaming participation,
    marginalized communities, media and telecommunications, online civic space, open justice,
    oversight of budget fiscal policies, participation in lawmaking, people with disabilities, policing and corrections,
    private sector, public participation, public participation in budget fiscal policy, public service delivery,
    publication of budget fiscal information, regulation, science and technology, security and public safety,
    sustainable development goals, water and sanitation, youth
"""
FLAGS = frozenset({*AREA_NAMES, *map(str.strip, _OTHER_AREAS.split(","))})

_PROMISE = r"(?:commitments?|compromiss?os?|engagements?|impegno)"
_STEP = r"(?:milestones?|hitos?|metas?|marcos?|jalons?|actividad(?:es)?|activity|attivita)"
_NAME = r"(?:title|name|titulo|nombre|nome|titre|titolo)"
_MARK = r"(?:(?:nivel|grado) )?(?:completion|e?status|estado|cumplimiento|avance|progress|situac\w+|stato|statut)"
_NUMBER = r"(?:id|no?|#|num|number|numero|nro|code|codigo|clave|identifier|identificador)"
# “Responsable” alone is not here: it often holds the name of a person.
_HEADINGS = {
    Holds.TITLE: rf"{_NAME} {_PROMISE}|{_PROMISE}( {_NAME})?|title|titulo|titre|titolo",
    Holds.CODE: rf"{_NUMBER}( {_PROMISE})?|{_PROMISE} {_NUMBER}",
    Holds.PLACE: r"country|pais|pays|paese|place|lugar|member|municipio|entidad federativa",
    Holds.SUMMARY: rf"({_PROMISE} )?(descri\w+|summary|resumen|objetivo)( {_PROMISE})?",
    Holds.LEAD: r"(lead )?(institu\w+|agency|department|dependencia|organismo|orgao)( (respons|coord|lider)\w*)?"
    r"|entidad responsable|owner org title",
    Holds.PLAN: r"(action )?plano?( ac\w+)?",
    Holds.YEAR: r"year|ano|anio|annee|anno|action plan cycle",
    Holds.ENDS: rf"(fecha|data|date) (fi[nm]\w*|termino|limite|cierre)( {_STEP})?|due date|deadline|p[lr]azo|fin",
    Holds.URL: r"link|enlace|liga",
    Holds.GOALS: r"ods|sdgs?|odd|objetivos? desarrollo sostenible",
    Holds.AREAS: r"themes?|temas?|eje( tematico)?|policy area|areas? (politica|tematica)s?",
    Holds.STEP: rf"({_NAME} )?{_STEP}( {_NAME})?",
    Holds.STEP_FATE: rf"{_MARK} {_STEP}|{_STEP} {_MARK}",
    Holds.FATE: rf"({_PROMISE} )?{_MARK}( ({_PROMISE}|avance|cumplimiento|level|final|results report))?",
}
_WORDS = {
    Fate.KEPT: r"complet(ed?|[oa]|a[dt][oa])|(cumpl|conclu)id[oa]|(finaliz|termin)ad[oa]|done|100 ?%?",
    Fate.FAILED: r"(in|no )cumplid[oa]|(cancel|abandon|retir)ad[oa]|withdrawn|cancell?ed",
    Fate.LATE: r"(atras|retras|demor)ad[oa]|vencid[oa]|delayed|behind schedule",
    Fate.OPEN: r"en (curso|proceso|tiempo|ejecucion)|em andamento|in (progress|corso)|on (track|schedule)",
}


def guess_heading(name: str) -> str:
    """Return what a column of this name is likely to hold."""
    bare = re.sub(r" (del?|la|d[oau]|of|the)(?= )", "", name)
    return PARTNERSHIP.get(name) or next((one for one, shape in _HEADINGS.items() if re.fullmatch(shape, bare)), "")


def guess_fate(word: str) -> str:
    """Return what a word of completion is likely to mean, of a plan that may not have ended."""
    return next((fate for fate, shape in _WORDS.items() if re.fullmatch(shape, word)), Fate.UNKNOWN)
