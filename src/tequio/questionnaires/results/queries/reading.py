"""How much of the counts somebody is told.

Coordination reads all, exactly; so does everybody where institutions answer and their sums are shown. Of people the
public reads rounded counts (`kit.suppression.round_count`) of a crowd that changes by no fewer than `least` at a time.
"""

from __future__ import annotations

from copy import copy
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial

from django.db.models import Count, Max, Min, Q, QuerySet

from tequio.kit.actor import Actor, System
from tequio.kit.bounds import Bounds, bound_count
from tequio.kit.suppression import count_in_steps, round_count
from tequio.people.queries import GROUPS_QUESTION, Balance, Heard, Officer, add_heard, add_sensitive, balance_of
from tequio.people.vocab import COORDINATION
from tequio.questionnaires.models import Question, Questionnaire, Response
from tequio.questionnaires.queries import bound_received, list_sensitive, rules_of
from tequio.questionnaires.results.models import Snapshot
from tequio.questionnaires.results.queries.counting import (
    Counts,
    add_counts,
    count_responses,
    published_questions,
    standing_responses,
)
from tequio.questionnaires.results.queries.tables import Table, Teller, lay_tables
from tequio.questionnaires.vocab import Audience


@dataclass(frozen=True)
class Results:
    """What one reader is told. `heard` is exact and for sums only: a page shows `balance`."""

    questionnaire: Questionnaire
    counted: int
    on_paper: int | None
    is_exact: bool
    least: int
    tables: list[Table]
    heard: Heard
    balance: Balance | None
    crowd: Bounds | None = None  # all who answered, also those who are not `counted` yet

    @property
    def paper_people(self) -> Bounds:
        """What `on_paper` stands for."""
        return bound_count(self.on_paper, 1 if self.is_exact else self.least, total=self.counted)

    @property
    def is_empty(self) -> bool:
        return not self.counted

    @property
    def first_step(self) -> int:
        """How many must answer before the public is told of any."""
        return 2 * self.least if self.questionnaire.is_open else self.least


def is_of_people(questionnaire: Questionnaire) -> bool:
    """Tell whether people answer it, not institutions in office."""
    return questionnaire.audience == Audience.ANYBODY


def is_told(questionnaire: Questionnaire, actor: Actor | None) -> bool:
    """Tell whether somebody reads its results; None is the public."""
    return questionnaire.has_public_results or _reads_all(questionnaire, actor)


def results_of(
    questionnaire: Questionnaire, actor: Actor | None, responses: QuerySet[Response] | None = None
) -> Results | None:
    """Return the results of all its versions as an actor reads them, None if they may not; no actor is the public.

    `responses` narrows them. The public is told of no part of a crowd of people: the rest would follow by subtraction.
    """
    is_exact = _reads_all(questionnaire, actor) or not is_of_people(questionnaire)
    if not is_told(questionnaire, actor) or (responses is not None and not is_exact):
        return None
    snapshot, least = snapshot_of(questionnaire), rules_of(questionnaire.jurisdiction).least
    crowd = None
    if responses is not None:
        counts = count_responses(questionnaire, standing_responses(questionnaire).filter(pk__in=responses.values("pk")))
    elif is_exact:
        counts = _count_all(snapshot)
    else:
        total, still = _count_standing(snapshot)
        counts, crowd = _advance(snapshot, least, total, still).shown, bound_received(questionnaire, total, least)
    tell: Teller = _tell_exactly if is_exact else partial(_tell_rounded, secret_of(questionnaire), least)
    heard, balance = add_heard(*filter(None, [counts.get("heard")])), None
    questions, counted = published_questions(questionnaire), counts.get("responses", 0)
    if heard["total"]:
        rounding = None if is_exact else tell
        balance = _weigh_heard(questionnaire, questions, heard, least, rounding, is_whole=responses is None)
    questions = [one for one in questions if not one.is_sensitive]
    tables = lay_tables(questions, counts.get("questions", {}), tell, is_exact=is_exact, least=least, counted=counted)
    on_paper = tell("paper", counts.get("paper", 0))
    balance = balance and replace(balance, crowd=crowd if heard["total"] == counted else None)
    return Results(questionnaire, counted, on_paper, is_exact, least, tables, heard, balance, crowd)


def _weigh_heard(
    asked: Questionnaire, questions: list[Question], heard: Heard, least: int, tell: Teller | None, *, is_whole: bool
) -> Balance | None:
    """Return who was heard. What is sensitive is rounded even for the coordination, which knows who answered when."""
    newest = {one.code: one for one in reversed(questions) if one.is_sensitive}
    apart = list_sensitive(asked, (one for one in questions if newest.get(one.code) is one))
    if not (asked.asks_profile or apart):
        return None
    told: Heard = heard if asked.asks_profile else {"total": heard["total"], "counts": {}}
    balance = balance_of(
        told, asked.jurisdiction, asked.population, least=least, tell=tell, on=_find_closing_day(asked)
    )
    apart += [GROUPS_QUESTION] * (not asked.asks_groups)  # what was counted stays, though it is asked no more
    rounded = partial(_tell_rounded, secret_of(asked), least)
    return add_sensitive(balance, asked.urn, apart, tell=rounded) if is_whole else balance


def _find_closing_day(questionnaire: Questionnaire) -> date | None:
    """Return the day of its last answer, once it takes no more."""
    sent = Response.objects.filter(version__questionnaire=questionnaire)
    last = None if questionnaire.is_open else sent.aggregate(last=Max("submitted_at"))["last"]
    return questionnaire.jurisdiction.day_of(last) if last else None


def snapshot_of(questionnaire: Questionnaire) -> Snapshot:
    """Return its stored sums; empty ones where nothing is stored yet."""
    snapshot = Snapshot.objects.filter(questionnaire=questionnaire).first() or Snapshot()
    snapshot.questionnaire = questionnaire
    return snapshot


def secret_of(questionnaire: Questionnaire) -> str:
    """Return what decides how its counts are rounded."""
    return questionnaire.salt


def advance_snapshot(snapshot: Snapshot, least: int | None = None) -> Snapshot:
    """Return the sums that the public reads now, unsaved; the same ones until enough responses came or went."""
    least = least or rules_of(snapshot.questionnaire.jurisdiction).least
    return _advance(snapshot, least, *_count_standing(snapshot))


def _count_standing(snapshot: Snapshot) -> tuple[int, int]:
    """Count all responses, and those of the stored sums that still stand."""
    erased, before = snapshot.erased.get("responses", 0), _up_to(snapshot.through_at, snapshot.through_key)
    found = standing_responses(snapshot.questionnaire).aggregate(every=Count("pk"), before=Count("pk", filter=before))
    return erased + found["every"], erased + found["before"]


def _advance(snapshot: Snapshot, least: int, total: int, still: int) -> Snapshot:
    asked = snapshot.questionnaire
    standing, before = standing_responses(asked), _up_to(snapshot.through_at, snapshot.through_key)
    coming = max((count_in_steps(total, least) if asked.is_open else total) - still, 0)
    moved = abs(still - snapshot.shown.get("responses", 0))
    if coming + moved < least:
        return snapshot
    new = copy(snapshot)
    if coming:
        waiting = standing.exclude(before).order_by("submitted_at", "pk").values_list("submitted_at", "pk")
        for last in waiting[coming - 1 : coming]:
            new.through_at, new.through_key = last
    told = standing.filter(_up_to(new.through_at, new.through_key))
    if moved or snapshot.revision != snapshot.shown_revision:
        new.shown, new.shown_revision = add_counts(snapshot.erased, count_responses(asked, told)), snapshot.revision
    else:
        new.shown = add_counts(snapshot.shown, count_responses(asked, told.exclude(before)))
    return new


def _count_all(snapshot: Snapshot) -> Counts:
    """Count every response; those that the stored sums hold, and that have not changed, are not read again."""
    asked = snapshot.questionnaire
    standing, before = standing_responses(asked), _up_to(snapshot.through_at, snapshot.through_key)
    held = snapshot.shown.get("responses", 0) - snapshot.erased.get("responses", 0)
    if snapshot.shown and snapshot.revision == snapshot.shown_revision:
        found = standing.aggregate(before=Count("pk", filter=before), next=Min("pk", filter=~before))
        if found["before"] == held:  # from the next one's key on, an index finds the rest
            later = standing.exclude(before).filter(pk__gte=found["next"]) if found["next"] else standing.filter(pk=0)
            return add_counts(snapshot.shown, count_responses(asked, later))
    return add_counts(snapshot.erased, count_responses(asked, standing))


def _up_to(at: datetime | None, key: int) -> Q:
    return Q(submitted_at__lt=at) | Q(submitted_at=at, pk__lte=key) if at else Q(pk=0)


def _reads_all(questionnaire: Questionnaire, actor: Actor | None) -> bool:
    if isinstance(actor, Officer):
        return actor.role == COORDINATION and actor.jurisdiction_id == questionnaire.jurisdiction_id
    return isinstance(actor, System)


def _tell_exactly(_cell: str, count: int) -> int:
    return count


def _tell_rounded(secret: str, least: int, cell: str, count: int) -> int | None:
    return round_count(count, secret, cell, least)
