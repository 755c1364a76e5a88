"""What a diagnosis counts: who answered, topics, reasons, and every closed question. Each institution counts once.

A table is JSON, so that it can be frozen and cited: `{role, title, answered, rows: [{label, count, of, rank}]}`.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.diagnostics.models import Diagnosis, Recipient
from tequio.diagnostics.vocab import CHARTED
from tequio.diagnostics.words import split_topics
from tequio.kit.actor import SYSTEM
from tequio.kit.text import fold
from tequio.questionnaires.models import Answer, Question, Response
from tequio.questionnaires.results.queries import Table, results_of
from tequio.questionnaires.vocab import OTHER, Kind

Figure = dict[str, Any]


@dataclass(frozen=True)
class Progress:
    """How many were asked, and how many answered. Nobody was asked where the form is not active."""

    asked: int
    answered: int
    on_paper: int

    @property
    def rate(self) -> Fraction | None:
        return Fraction(self.answered, self.asked) if self.asked else None


@dataclass(frozen=True)
class Wording:
    """The spellings of one topic, the commonest first, and who wrote them. Its name is None until somebody read it."""

    key: str
    spellings: list[str]
    responses: frozenset[int]
    name: str | None


def count_progress(diagnosis: Diagnosis) -> Progress:
    """Add up the areas of a diagnosis that `diagnoses()` read."""
    active: list[Any] = [one for one in diagnosis.areas.all() if one.activated_on]
    return Progress(*(sum(getattr(one, name) for one in active) for name in ("asked", "answered", "on_paper")))


def offer_questions(diagnosis: Diagnosis, kinds: Collection[str]) -> dict[str, str]:
    """Return the questions of some kinds in the newest version of its form, by their codes."""
    return {one.code: one.text for one in list_newest_questions(diagnosis) if one.kind in kinds}


def list_newest_questions(diagnosis: Diagnosis) -> list[Question]:
    """Return the questions of the newest version of its form."""
    newest = diagnosis.questionnaire.versions.order_by("-number").values("pk")[:1]
    found = Question.objects.filter(version__in=newest).select_related("section")
    return list(found.order_by("section__order", "section", "order", "pk"))


def list_wordings(diagnosis: Diagnosis) -> list[Wording]:
    """Return the topics as institutions wrote them, the most mentioned first. They are for coordination alone."""
    answers = Answer.objects.filter(response__in=_counted_responses(diagnosis), question__code=diagnosis.topics_code)
    spellings: dict[str, Counter[str]] = defaultdict(Counter)
    writers: dict[str, set[int]] = defaultdict(set)
    for response, text in answers.order_by("pk").values_list("response", "text"):
        for key, wording in split_topics(text).items():
            spellings[key][wording] += 1
            writers[key].add(response)
    found = [
        Wording(key, [one for one, _n in said.most_common()], frozenset(writers[key]), diagnosis.topic_names.get(key))
        for key, said in spellings.items()
    ]
    return sorted(found, key=lambda one: (-len(one.responses), fold(one.spellings[0])))


def count_topics(diagnosis: Diagnosis) -> Figure:
    """Count the institutions that mention each topic, under the name that coordination gave it."""
    names: dict[str, str] = {}
    writers: dict[str, set[int]] = defaultdict(set)
    for one in list_wordings(diagnosis):
        writers[names.setdefault(fold(one.name or ""), one.name or "")] |= one.responses
    whole, others = len(set().union(*writers.values())), len(writers.pop("", ()))
    rows = rank_counts(((name, len(some)) for name, some in writers.items()), whole)
    with translation.override(settings.LANGUAGE_CODE):
        return {"answered": whole, "rows": rows + ([_write_row(_("Other topics"), others, whole)] if others else [])}


def rank_counts(counts: Iterable[tuple[str, int]], whole: int) -> list[Figure]:
    """Order by count. Those that tie share a place and the next ones are skipped: 1, 2, 2, 4; no mention has none."""
    ordered = sorted(counts, key=lambda one: (-one[1], fold(one[0])))
    places: dict[int, int] = {}
    return [
        _write_row(label, count, whole, places.setdefault(count, place) if count else None)
        for place, (label, count) in enumerate(ordered, start=1)
    ]


def count_figures(diagnosis: Diagnosis) -> list[Figure]:
    """Return every table of a diagnosis that `diagnoses()` read, in the site's language: frozen, or as it is now."""
    if diagnosis.was_published:
        return list(diagnosis.figures)
    found = [tell_participation(diagnosis)]
    with translation.override(settings.LANGUAGE_CODE):
        results = results_of(diagnosis.questionnaire, SYSTEM, _counted_responses(diagnosis))
        for table in results.tables if results else ():
            if table.code == diagnosis.topics_code and not any(one["role"] == "topics" for one in found):
                found.append({"role": "topics", "title": table.text} | count_topics(diagnosis))
            elif table.kind in CHARTED and table.answered:
                found.append(_freeze_table(table, is_ranked=table.code == diagnosis.reasons_code))
    return found


def say_figures(diagnosis: Diagnosis) -> list[Figure]:
    """Return the same for a reader: the words that are the site's own, and nobody wrote, in the reader's language."""
    with translation.override(settings.LANGUAGE_CODE):
        frozen = _("Other topics")
    found = [dict(one) for one in count_figures(diagnosis)]
    for table in found:
        if table["role"] == "participation":
            table["title"] = _("Institutions that answered, by jurisdiction")
        elif table["role"] == "topics":
            table["rows"] = [
                one | {"label": _("Other topics")} if one["label"] == frozen else one for one in table["rows"]
            ]
    return found


def tell_participation(diagnosis: Diagnosis) -> Figure:
    """Return the table of who answered in each area that was activated: public while the diagnosis asks."""
    active: list[Any] = [one for one in diagnosis.areas.all() if one.activated_on]
    rows = [_write_row(one.name, one.answered, one.asked) for one in active]
    with translation.override(settings.LANGUAGE_CODE):
        title = _("Institutions that answered, by jurisdiction")
    return {"role": "participation", "title": title, "answered": count_progress(diagnosis).answered, "rows": rows}


def _freeze_table(table: Table, *, is_ranked: bool) -> Figure:
    whole = table.answered or 0
    cells = {one.code: (str(one.label), one.count or 0) for one in table.cells}
    other = [cells.pop(OTHER)] if OTHER in cells else []  # it is many reasons, so it takes no place
    rows = rank_counts(cells.values(), whole) if is_ranked else [_write_row(*one, whole) for one in cells.values()]
    title = " · ".join(filter(None, (table.text, table.row, _("First place") if table.kind == Kind.RANKING else "")))
    rows += [_write_row(*one, whole) for one in other]
    return {"role": "reasons" if is_ranked else "annex", "title": title, "answered": whole, "rows": rows}


def _write_row(label: str, count: int, whole: int, rank: int | None = None) -> Figure:
    return {"label": label, "count": count, "of": whole, "rank": rank}


def _counted_responses(diagnosis: Diagnosis) -> QuerySet[Response]:
    return Response.objects.filter(pk__in=Recipient.objects.filter(area__diagnosis=diagnosis).values("response"))
