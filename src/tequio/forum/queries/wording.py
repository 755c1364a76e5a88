"""How agendas and acts quote a text, and name a body, a seat or a post within a sentence."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.articles import ARTICLES, POSTS, add_articles
from tequio.plain.sentences import split_sentences

_LONGEST_QUOTE = 600
_RULES = {"Lineamientos": "los", "Estatutos": "los", "Reglas": "las", "Bases": "las", "Normas": "las", "Ley": "la"}
_RULES |= dict.fromkeys(("Reglamento", "Estatuto", "Acuerdo", "Convenio", "Manual", "Decreto"), "el")
_POSTS = dict.fromkeys(("Facilitadora", "Encargada", "Regidora", "Síndica", "Diputada", "Magistrada"), "la")
_POSTS |= dict.fromkeys(("Facilitador", "Encargado", "Regidor", "Síndico", "Diputado", "Magistrado"), "el")
_NOUNS = ARTICLES | POSTS | _POSTS | _RULES | dict.fromkeys(("órgano", "cargo", "documento"), "el")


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


def word_seat(label: str) -> str:
    """Return the same of a seat."""
    return label if _has_article(label) else _("seat “%(name)s”") % {"name": label}


def word_post(title: str, institution: str) -> str:
    """Return a post with its institution: joined by an article where that is known, or else in brackets."""
    if not _has_article(institution):
        return f"{title} ({institution})"
    return f"{title} " + fill_wording(_("of the %(institution)s"), {"institution": institution}, "institution")


def word_rules(title: str) -> str:
    """Return the same of a body's rules."""
    return title if _has_article(title) else _("document “%(name)s”") % {"name": title}


def _has_article(name: str) -> bool:
    return add_articles(name, name, articles=_NOUNS) != name
