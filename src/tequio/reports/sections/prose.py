"""How a report writes sentences: days in words, institutions with their articles, people's words with their stop."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.articles import ARTICLES, add_articles
from tequio.kit.days import keep_words, spell_day
from tequio.kit.language import find_language
from tequio.kit.month import Precision
from tequio.kit.text import list_words
from tequio.paper.writing import Paragraph

_AIM = re.compile(r"Que|[A-Z][a-zñ]*(?:ar|er|ir)(?:se|les?)?")
_NO_VERBS = "Bienestar Cualquier Escolar Familiar Hogar Lugar Mujer Poder Popular Primer Taller Tercer Titular"
# What the names of places, plans and publications begin with.
_FEMININE = """Agenda Aplicación Campaña Cancha Cartilla Casa Cuarta Estrategia Explanada Guía Plataforma Plaza Política
    Primera Quinta Sala Sede Segunda Tercera"""
_MASCULINE = """Auditorio Aula Ciclo Cuadernillo Cuarto Diplomado Edificio Foro Hotel Informe Manual Mercado Palacio
    Parque Plan Portal Primer Programa Quinto Salón Segundo Séptimo Sexto Teatro Tercer"""
_THINGS = ARTICLES | dict.fromkeys(_FEMININE.split(), "la") | dict.fromkeys(_MASCULINE.split(), "el")
# First words of an audience that are nobody's name.
_CROWDS = """Alumnado Ciudadanía Cualquier Directivos Docentes Enlaces Equipos Estudiantes Funcionariado Funcionarias
    Funcionarios Habitantes Integrantes Jóvenes La Las Los Mandos Mujeres Organizaciones Periodistas Personal Personas
    Público Quien Quienes Representantes Responsables Servidoras Servidores Sujetos Titulares Toda Todas Todo Todos
    Vecinas Vecinos"""


@keep_words
def write_sentence(message: str, **values: Any) -> str:
    """Fill a message. A day is spelled out, a number has its commas, and a list of names reads “a, b and c”."""
    names = [name for one in values.values() for name in (one if isinstance(one, list) else [one])]
    return add_articles(message % {key: _write_value(one) for key, one in values.items()}, *names)


@keep_words
def write_naming(message: str, key: str, name: object, **values: Any) -> str:
    """Fill a message that names a plan or a publication: with its article, or in quotes where that is not known."""
    is_known = find_language() == "es" and str(name).partition(" ")[0] in _THINGS
    said = write_sentence(message, **values, **{key: name if is_known else quote_words(name)})
    return add_articles(said, name, articles=_THINGS)


@keep_words
def say_venue(venue: str) -> str:
    """Say where: «en el Salón de Cabildo»."""
    return add_articles(_("at %(venue)s") % {"venue": venue}, venue, articles=_THINGS)


def quote_words(text: object) -> str:
    """Put some words in quotes."""
    return _("“%(value)s”") % {"value": text}


def _write_value(value: Any) -> Any:
    match value:
        case date():
            return spell_day(value)
        case int():
            return f"{value:,}"
        case list():
            return list_words(list(dict.fromkeys(map(str, value))), _("and"))
    return value


@keep_words
def read_sentence(thing: Any) -> str:
    """Return the `sentence` of a verdict or a score as its page says it."""
    return str(thing.sentence)


def join_sentences(*texts: object) -> str:
    """Run together those of some texts that say something, each with its full stop."""
    said = (str(one).strip() for one in texts if one)
    return " ".join(one if one.rstrip('»”")').endswith(tuple(".!?…:")) else f"{one}." for one in said if one)


def lay_prose(*texts: object) -> Iterator[Paragraph]:
    """Make prose of some texts: one paragraph, and one more after each empty line that people left."""
    for one in join_sentences(*texts).replace("\r", "").split("\n\n"):
        if one.strip():
            yield Paragraph(one.strip())


def say_when(start: date | None, end: date | None = None, precision: str = Precision.DAY) -> str:
    """Say when, only as exactly as it is known and naming a year once: “from March to May 2024”."""
    first, last = start or end, end or start
    if first is None or last is None:
        return ""
    since, until = _spell_date(first, precision), _spell_date(last, precision)
    is_day = precision == Precision.DAY
    if since == until:
        return (_("on %(day)s") if is_day else _("in %(month)s")) % {"day": until, "month": until}
    if first.year == last.year:
        since = spell_day(first, "MONTH_DAY_FORMAT" if is_day else "F")
    said = _("from %(first_day)s to %(last_day)s") if is_day else _("from %(first_month)s to %(last_month)s")
    return said % {"first_day": since, "last_day": until, "first_month": since, "last_month": until}


def say_term(start: date | None, end: date | None, precision: str = Precision.DAY) -> str:
    """Say for which days something was planned; of one that has only its beginning or its end, just that."""
    if not (when := say_when(start, end, precision)):
        return ""
    if start and end:
        return _("It was planned to take place %(when)s.") % {"when": when}
    return (_("It was to begin %(when)s.") if start else _("It was to end %(when)s.")) % {"when": when}


def say_responsible(names: Iterable[object]) -> str:
    """Say who answers for something."""
    listed = list(names)
    return write_sentence(_("The responsibility lies with %(who)s."), who=listed) if listed else ""


def say_purpose(text: str, *, is_past: bool = False) -> str:
    """Make a sentence of a purpose that was written as Spanish forms ask for it: «Revisar…», «Que conozcan…»."""
    first = text.partition(" ")[0]
    if find_language() != "es" or not _AIM.fullmatch(first) or first in _NO_VERBS.split():
        return text
    said = _("The purpose was %(what)s") if is_past else _("The purpose is %(what)s")
    return said % {"what": text[0].lower() + text[1:]}


def say_audience(text: str) -> str:
    """Say whom something was for. Words that may begin with a name keep their capital, after a colon."""
    if find_language() == "es" and text.partition(" ")[0].rstrip(",") in _CROWDS.split():
        return _("It was meant for %(audience)s") % {"audience": text[0].lower() + text[1:]}
    return _("It was meant for this audience: %(audience)s") % {"audience": text}


def _spell_date(value: date, precision: str) -> str:
    if precision == Precision.MONTH:
        return _("%(month)s of %(year)s") % {"month": spell_day(value, "F"), "year": value.year}
    return spell_day(value) if precision == Precision.DAY else str(value.year)
