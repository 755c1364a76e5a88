"""The articles of a body's rules on which the call, the quorum and the votes of a session rest."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.forum.acts.papers.phrases import find_day
from tequio.forum.charter.models import Charter
from tequio.forum.charter.queries.clauses import read_clauses
from tequio.forum.queries.wording import fill_wording, join_numbers, word_rules
from tequio.forum.sessions.models import Session
from tequio.kit.text import fold

_QUORUM = re.compile(r"\bquorum\b|\bsesion\w* validamente|\bvalidamente (?:instalad|sesion)|\bpara sesionar\b")
_VOTES = re.compile(r"\bmayoria\b[^.;]{0,40}\bvotos\b|\b(?:por mayoria|por unanimidad|voto de calidad|empate)\b")
_CALL = re.compile(r"^(?=.*\bconvo[cq])(?=.*\b(?:sesion|anticipacion|antelacion))")
_ARTICLE = re.compile(r"(?:art[ií]culo|art\.|article) ", re.IGNORECASE)
_CLAUSE = re.compile(r"(?:cl[aá]usula|regla) ", re.IGNORECASE)


@dataclass(frozen=True)
class Grounds:
    """Words that follow «on the basis of»; empty without rules in force."""

    quorum: str = ""
    votes: str = ""
    call: str = ""


def find_grounds(session: Session, on: date | None = None) -> Grounds:
    """Cite the articles that speak of quorum, of votes and of calls; where none is found, the rules as a whole.

    The rules are those of its day, or of the day `on`. Rules that the session itself approved did not bind it.
    """
    in_force = Charter.objects.enacted().filter(body=session.body_id, in_force_on__lte=on or find_day(session))
    if (rules := in_force.exclude(agreement__session=session).first()) is None:
        return Grounds()
    articles = list(_list_articles(rules.clauses))
    topics = (_QUORUM, _VOTES, _CALL)
    found = (list(dict.fromkeys(label for label, text in articles if one.search(text))) for one in topics)
    return Grounds(*(_cite_articles(labels, rules.title) for labels in found))


def _list_articles(clauses: str) -> Iterator[tuple[str, str]]:
    """Yield each line with the label of its article, up to the transitory ones, which count anew."""
    label = ""
    for one in read_clauses(clauses):
        if one.is_heading and "transitori" in fold(one.text):
            return
        label = "" if one.is_heading else one.label.rstrip(" .:–-") or label
        if label:
            yield label, fold(one.text)


def _cite_articles(labels: list[str], title: str) -> str:
    said = {"rules": word_rules(title)}
    if not labels:
        whole = fill_wording(_("the %(rules)s"), said, "rules")
        return whole[:1].lower() + whole[1:]
    said["numbers"] = join_numbers(_CLAUSE.sub("", _ARTICLE.sub("", one)) for one in labels)
    if _ARTICLE.match(labels[0]):
        cite = ngettext("article %(numbers)s of the %(rules)s", "articles %(numbers)s of the %(rules)s", len(labels))
    elif labels[0].lower().startswith("regla") or (fold(title).startswith("reglas") and not _CLAUSE.match(labels[0])):
        cite = ngettext("rule %(numbers)s of the %(rules)s", "rules %(numbers)s of the %(rules)s", len(labels))
    else:
        cite = ngettext("clause %(numbers)s of the %(rules)s", "clauses %(numbers)s of the %(rules)s", len(labels))
    return fill_wording(cite, said, "rules")
