"""How agendas and acts quote a text, and name a body, a seat or a post within a sentence."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from django.utils.translation import gettext as _

from tequio.forum.models import Seat
from tequio.kit.articles import ARTICLES, POSTS, add_articles
from tequio.kit.language import find_language
from tequio.kit.text import fold
from tequio.plain.sentences import split_sentences

_LONGEST_QUOTE = 600
_RULES = {"Lineamientos": "los", "Estatutos": "los", "Reglas": "las", "Bases": "las", "Normas": "las", "Ley": "la"}
_RULES |= dict.fromkeys(("Reglamento", "Estatuto", "Acuerdo", "Convenio", "Manual", "Decreto"), "el")
_POSTS = dict.fromkeys(("Facilitadora", "Encargada", "Regidora", "Síndica", "Diputada", "Magistrada"), "la")
_POSTS |= dict.fromkeys(("Facilitador", "Encargado", "Regidor", "Síndico", "Diputado", "Magistrado"), "el")
_VENUES = dict.fromkeys(("Casa", "Sala"), "la") | dict.fromkeys(("Auditorio", "Edificio", "Palacio", "Salón"), "el")
_NOUNS = ARTICLES | POSTS | _POSTS | _RULES | _VENUES | dict.fromkeys(("órgano", "documento"), "el")
_REPRESENTS = re.compile(r"representante(?: titular| suplente| propietari[oa])?")
_STEM = 7  # the letters that «Facilitadora» and «Facilitación» share, at the least
_COUNTS = """cero un dos tres cuatro cinco seis siete ocho nueve diez once doce trece catorce quince dieciséis
    diecisiete dieciocho diecinueve veinte veintiún veintidós veintitrés veinticuatro veinticinco veintiséis
    veintisiete veintiocho veintinueve treinta"""


def quote_sentences(text: str) -> str:
    """Return a text on one line; of a long one its first sentences, each of them whole."""
    words = " ".join(text.split())
    ends = [one.end for one in split_sentences(words)] if len(words) > _LONGEST_QUOTE else []
    if len(ends) < 2:
        return words
    return f"{words[: max([ends[0], *(end for end in ends[:-1] if end <= _LONGEST_QUOTE)])]} […]"


def fill_wording(message: str, values: Mapping[str, Any], *named: str) -> str:
    """Return `message % values`, with its article before each value that is `named`."""
    return add_articles(message % values, *(values[one] for one in named), articles=_NOUNS)


def word_body(name: str) -> str:
    """Return a body's name as `fill_wording` takes it: quoted after a noun, where its own article is not known."""
    return name if _has_article(name) else _("body “%(name)s”") % {"name": name}


def fill_with_seat(message: str, values: Mapping[str, Any], seat: Seat, *named: str) -> str:
    """Fill a message that also names a `seat`; an acronym takes the article of its institution: «del IACIP»."""
    nouns, label = _NOUNS, seat.label
    if label.isupper() and seat.institution and (article := find_article(seat.institution.name)):
        nouns = nouns | {label: article}
    return add_articles(message % {**values, "seat": label}, label, *(values[one] for one in named), articles=nouns)


def word_post(title: str, institution: str) -> str:
    """Return a post with its institution, unless it says that: joined by an article if one is known, or in brackets."""
    post, said = fold(title), {"institution": institution}
    if fold(institution) in post or (" " not in institution and post[:_STEM] == fold(institution)[:_STEM]):
        return title
    if _REPRESENTS.fullmatch(post):
        return fill_wording(_("the representative of %(institution)s"), said, "institution")
    if not _has_article(institution):
        return f"{title} ({institution})"
    return f"{title} " + fill_wording(_("of the %(institution)s"), said, "institution")


def word_rules(title: str) -> str:
    """Return the same of a body's rules."""
    return title if _has_article(title) else _("document “%(name)s”") % {"name": title}


def spell_count(number: int) -> str:
    """Write how many days or agreements there are: in Spanish, in words up to thirty."""
    words = _COUNTS.split()
    return words[number] if find_language() == "es" and number < len(words) else str(number)


def join_numbers(numbers: Iterable[object]) -> str:
    """Write «2, 3 y 4». Django's own list has no blank after a comma in Mexican Spanish."""
    *first, last = [str(one) for one in numbers] or [""]
    return " ".join((", ".join(first), _("and"), last)) if first else last


def find_article(name: str) -> str:
    """Return the Spanish article of a post or an institution, if it is known."""
    return _NOUNS.get(name.partition(" ")[0], "")


def _has_article(name: str) -> bool:
    return add_articles(name, name, articles=_NOUNS) != name
