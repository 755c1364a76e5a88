"""The public list of rankings, and the file of one."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from functools import partial
from operator import attrgetter
from typing import Any

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.consultations.priorities import policies, queries
from tequio.consultations.priorities.models import Ranking
from tequio.consultations.priorities.queries import Standing
from tequio.consultations.priorities.vocab import Factor, State
from tequio.kit import dataset
from tequio.people.models import Jurisdiction
from tequio.web.lists import API, DATA, FILES, PAGE, Column, ForPrograms, Order, PublicList, Urn, describe_columns
from tequio.web.ways import Way


def _name_winners(ranking: Ranking) -> list[str]:
    return [one.topic.title for one in queries.rank_topics(ranking) if one.place == 1]


RANKINGS = PublicList(
    name="rankings",
    route="prioridades",
    title=_("Priorities"),
    lede=_("Which topic comes first, and why: how feasible it is, how many ask for it, and what data there are."),
    empty=_("When the coordination weighs what people asked for, each ranking will be here with its reasons."),
    rows=queries.published_rankings,
    every=queries.rankings,
    keeps=policies.can_keep_rankings,
    columns=(
        Column("ranking", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("Title")),
        Column("purpose", _("What it is for"), where=DATA),
        Column("first", _("First place"), list[str], _name_winners, where=PAGE | FILES),
        Column("published_on", _("Day of publication"), date | None),
        Column("weights", _("How many times the score of each factor is multiplied"), dict[str, int], where=API),
        Column(
            "topics",
            _("Each topic: id, place, points, title, scores, reasons, consultation, need, proposal, datasets"),
            list[dict[str, Any]],
            queries.describe_topics,
            where=API,
        ),
        Column("state", _("Publication"), State, where=PAGE, is_internal=True),
    ),
    url=Ranking.get_absolute_url,
    searched=("title", "candidates__title"),
    orders=(Order("", ("-published_on", "-pk")),),
    beside=(Way(_("Consultations"), "consultations:consultations"),),
    buttons=(Way(_("Begin a ranking"), "consultations:draft_ranking", policies.can_keep_rankings),),
    programs=ForPrograms("ranking", "Topics in the order of feasibility, demand and data available."),
)


def _read_factor(way: str, factor: str, standing: Standing) -> Any:
    return attrgetter(way)(standing.topic).get(factor) if factor in standing.topic.ranking.weights else None


def _factor_columns(factor: str, score: Any, weight: Any, reason: Any) -> tuple[Column, ...]:
    return (
        Column(factor, score, int, partial(_read_factor, "scores", factor)),
        Column(f"{factor}_weight", weight, int, partial(_read_factor, "ranking.weights", factor)),
        Column(f"{factor}_reason", reason, str, partial(_read_factor, "reasons", factor)),
    )


TOPIC_COLUMNS = (
    Column("rank", _("Its place, from first to last"), int, attrgetter("place")),
    Column("topic", _("Topic"), value=attrgetter("topic.title")),
    Column(
        "points", pgettext_lazy("score", "Points"), int, meaning=_("Product of the scores, each raised to its weight")
    ),
    *_factor_columns(Factor.FEASIBILITY.value, _("Feasibility"), _("Weight of feasibility"), _("Why that feasibility")),
    *_factor_columns(Factor.DEMAND.value, _("Demand"), _("Weight of demand"), _("Why that demand")),
    *_factor_columns(Factor.DATA.value, _("Data available"), _("Weight of the data"), _("Why that score of the data")),
    Column("consultation", _("Consultation (urn)"), Urn, lambda one: getattr(one.topic.consultation, "urn", "")),
    Column("proposal", _("Proposal (urn)"), Urn, lambda one: getattr(one.topic.proposal, "urn", "")),
    Column("datasets", _("Datasets (urn)"), list[str], lambda one: [cited.urn for cited in one.topic.datasets.all()]),
    *_factor_columns(Factor.PRIORITY.value, _("Priority"), _("Weight of priority"), _("Why that priority")),
)
_RANKED = (Column("ranking", _("Ranking (urn)"), Urn, attrgetter("topic.ranking.urn")), *TOPIC_COLUMNS)


def _read_topics(place: Jurisdiction, _at: datetime) -> Iterator[dict[str, Any]]:
    for ranking in queries.published_rankings().filter(jurisdiction=place):
        for standing in queries.rank_topics(ranking):
            yield {one.name: one.read_value(standing) for one in _RANKED} | {dataset.PAGE: ranking.get_absolute_url()}


def describe_topics(part: str) -> dataset.OpenTable:
    """Return the topics of every published ranking, for the download of everything."""
    return dataset.OpenTable("temas", _("The topics of each ranking"), describe_columns(_RANKED), _read_topics, part)
