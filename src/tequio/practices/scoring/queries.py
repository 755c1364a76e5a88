"""Reads of scores. Another's are read in one way, `open_count`: after the reveal, and held against the record."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import admitted_to, applications, read_last_facts
from tequio.practices.applications.vocab import ApplicationState
from tequio.practices.juries import queries as juries
from tequio.practices.juries.models import Juror, Jury, JurySeat
from tequio.practices.juries.vocab import BEFORE_REVEAL, KEPT_DAYS, Matter, SeatState, Stage
from tequio.practices.models import Call
from tequio.practices.scoring.events import BallotSealed, DecisionSealed, ScoreRevised
from tequio.practices.scoring.models import Scorecard, ScoreFile
from tequio.practices.scoring.verdict import Count, Placing, round_points, weigh_marks
from tequio.practices.scoring.vocab import REVISION
from tequio.record import queries as record
from tequio.record.queries.truth import read_history

_SEALING = {one.name for one in (BallotSealed, DecisionSealed, ScoreRevised)}


@dataclass(frozen=True)
class Task:
    """An application in the list of a juror, with their own draft."""

    application: Application
    card: Scorecard | None
    is_conflict: bool
    points: Decimal | None

    @property
    def is_owed(self) -> bool:
        """Whether the ballot waits for it."""
        return not (self.is_conflict or (self.card and self.card.is_whole))


def list_tasks(seat: JurySeat) -> list[Task]:
    """Return every application that competes, as the juror of a seat sees it."""
    return _build_tasks(seat, list(admitted_to(seat.jury.call)))


def read_ballot(seat: JurySeat) -> tuple[list[Task], bool]:
    """Return the same, and whether an application awaits admission, at the same cost."""
    states = (ApplicationState.ADMITTED, ApplicationState.SUBMITTED)
    found = list(applications().filter(call=seat.jury.call, state__in=states).order_by("number"))
    admitted = [one for one in found if one.state == ApplicationState.ADMITTED]
    return _build_tasks(seat, admitted), len(admitted) < len(found)


def _build_tasks(seat: JurySeat, found: list[Application]) -> list[Task]:
    barred = juries.find_conflicts(seat.jury, found)[seat.pk]
    cards = {one.application_id: one for one in seat.member.cards.all()}
    tasks = []
    for one in found:
        card = None if one.urn in barred else cards.get(one.pk)
        points = round_points(weigh_marks(seat.jury.rubric, card.marks)) if card and None not in card.marks else None
        tasks.append(Task(one, card, one.urn in barred, points))
    return tasks


def open_count(jury: Jury) -> Count:
    """Open the envelopes of a jury.

    Raises Denied before the reveal, and unless they are exactly those whose digests were signed, in their order.
    """
    if jury.stage in BEFORE_REVEAL:
        raise Denied(_("The ballots stay sealed until all are in and the jury opens them."))
    aside = name_scores(juries.split_set_aside(jury)[0])
    if jury.stage == Stage.PUBLISHED:
        told = json.loads(read_score_file(jury))
        kept = {name: told[name] for name in ("rubric", "prizes", "mentions", "applications", "envelopes")}
        return Count(**kept, set_aside=aside, has_lots=True)
    juries.check_signed(jury)
    history, _proven = read_history(jury.urn)
    texts = list(jury.envelopes.values_list("text", flat=True))
    _check_digests(texts, [one.data["digest"] for one in history if one.type in _SEALING])
    competing = [record.urn("application", key) for key in admitted_to(jury.call).values_list("public_id", flat=True)]
    return Count(jury.rubric, jury.call.winners, jury.call.mentions, competing, list(map(json.loads, texts)), aside)


def name_scores(rows: Sequence[Mapping[str, str]]) -> tuple[tuple[str, str], ...]:
    """Return the seat and the application of some changes of a jury."""
    return tuple((one["seat"], one["application"]) for one in rows)


def _check_digests(texts: Sequence[str], signed: Sequence[str]) -> None:
    if not signed or list(map(hash_text, texts)) != signed:
        raise Denied(
            _("The scores kept here are not those that were sealed. Nothing is counted until they are restored.")
        )


def read_score_file(jury: Jury) -> str:
    """Return the file that was published with the ruling. Raises Denied if it is not the one that was signed."""
    juries.check_signed(jury)
    texts = list(ScoreFile.objects.filter(jury=jury).values_list("text", flat=True))
    _check_digests(texts, [jury.scores_sha256])
    return texts[0]


def describe_count(jury: Jury, count: Count) -> dict[str, Any]:
    """Return all that anybody needs to work out the digests and the ranking again."""
    folios = {one.urn: one.folio for one in admitted_to(jury.call)}
    return {
        "type": "scores",
        "jury": jury.urn,
        "call": jury.call.urn,
        "seats": {one.urn: one.institution.name for one in jury.seats.all()},
        "rubric": count.rubric,
        "prizes": count.prizes,
        "mentions": count.mentions,
        "applications": count.applications,
        "envelopes": count.envelopes,
        **({"set_aside": [list(one) for one in count.set_aside]} if count.set_aside else {}),
        "ranking": [
            {
                "application": one.urn,
                "folio": folios[one.urn],
                "score": str(one.score),
                "rank": one.rank,
                "prize": one.prize,
                "is_mention": one.is_mention,
            }
            for one in count.placings
        ],
    }


def list_present(jury: Jury) -> list[JurySeat]:
    """Return the seats that deliberate: those that sealed a ballot, while their member has an account."""
    return [one for one in jury.seats.all() if one.is_sealed and one.member.account_id]


def list_impartial(jury: Jury, count: Count, tied: Sequence[str]) -> list[JurySeat]:
    """Return those of them that have no conflict with any of some applications."""
    urns = count.find_impartial(tied)
    return [one for one in list_present(jury) if one.urn in urns]


def list_voters(jury: Jury, count: Count, tied: Sequence[str]) -> list[JurySeat]:
    """Return who votes on a decision. Where nobody is impartial, lots are drawn and everybody attests them."""
    return list_impartial(jury, count, tied) or list_present(jury)


def is_tie(count: Count, order: Sequence[str]) -> bool:
    """Tell whether some applications are exactly those of a tie that waits."""
    return sorted(order) in map(sorted, count.ties)


def find_tie_due(jury: Jury, count: Count) -> date:
    """Return the last day on which only a vote breaks a tie. A withdrawal or a recount lets the days run anew."""
    gone = read_last_facts(count.scored - set(count.applications)).values()
    days = [jury.place.day_of(datetime.fromisoformat(one.at)) for one in gone]
    days += [date.fromisoformat(one["on"]) for one in juries.split_set_aside(jury)[0]]
    return max([date.fromisoformat(count.closing["on"]), *days]) + timedelta(days=jury.tie_days)


def list_polls(jury: Jury, count: Count) -> list[juries.Poll]:
    """Return the votes under way; not those on a tie that a withdrawal has changed."""
    return [
        juries.Poll(one, list_voters(jury, count, one.content.get("order", ())))
        for one in juries.motions_in(jury)
        if one.matter == Matter.CLOSE or is_tie(count, one.content["order"])
    ]


def list_revisions(count: Count, seat: JurySeat, urn: str) -> list[Mapping[str, Any]]:
    """Return how a seat revised its score of an application."""
    return [one for one in count.of_kind(REVISION) if one["seat"] == seat.urn and urn in one["marks"]]


@dataclass(frozen=True)
class Ranked(Placing):
    """A placing with its application, its means by criterion, how many scored it, and their reasons."""

    application: Application
    means: list[Decimal]
    scores: int
    reasons: list[str]


@dataclass(frozen=True)
class Ranking:
    """What a ruling is made from, once it `is_final`: the calibration has ended, and no tie waits."""

    rows: list[Ranked]
    criteria: Sequence[Mapping[str, Any]]
    best_mark: int
    decisions: Sequence[Mapping[str, Any]]
    void_prizes: tuple[int, ...]
    void_mentions: int
    is_final: bool

    @property
    def is_void(self) -> bool:
        """Whether nobody is recognised."""
        return self.is_final and not any(one.prize or one.is_mention for one in self.rows)


def read_ranking(call: Call) -> Ranking | None:
    """Return the ranking of a call; None while its ballots are sealed. Whoever shows it asks who may see it."""
    jury = juries.jury_of(call)
    if jury is None or jury.stage in BEFORE_REVEAL:
        return None
    return rank_count(call, open_count(jury))


def rank_count(call: Call, count: Count) -> Ranking:
    """Return the ranking that follows from a count. The words that came with a score that is set aside go with it."""
    found = {one.urn: one for one in applications().filter(call=call)}
    reasons, cards = defaultdict(list), Scorecard.objects.filter(application__call=call)
    for seat, key, words in cards.values_list("member__seat__public_id", "application__public_id", "for_applicant"):
        if (record.urn("juror", seat), record.urn("application", key)) not in count.set_aside:
            reasons[key].append(words)
    rows = []
    for one in count.placings:
        given, application = count.marks[one.urn].values(), found[one.urn]
        means = [round_points(Fraction(sum(column), len(given))) for column in zip(*given, strict=True)]
        # Sorted, so that their order does not tell who wrote which.
        rows.append(
            Ranked(
                **vars(one),
                application=application,
                means=means,
                scores=len(given),
                reasons=sorted(reasons[application.public_id]),
            )
        )
    return Ranking(
        rows=rows,
        criteria=count.rubric["criteria"],
        best_mark=count.rubric["best_mark"],
        decisions=count.of_kind(Matter.CLOSE, Matter.TIE),
        void_prizes=tuple(count.closing.get("void_prizes", ())),
        void_mentions=count.closing.get("void_mentions", 0),
        is_final=bool(count.closing) and not count.ties,
    )


def compare_counts(before: Count, after: Count) -> list[dict[str, Any]]:
    """Return each application that stands otherwise in a recount; `after` is None of one that has no score left."""

    def tell(one: Placing) -> dict[str, Any]:
        return {
            "points": str(one.points),
            "rank": one.rank,
            "prize": one.prize,
            "is_mention": one.is_mention,
            "waits": one.waits,
        }

    now = {one.urn: tell(one) for one in after.placings}
    rows = [{"application": one.urn, "before": tell(one), "after": now.get(one.urn)} for one in before.placings]
    return [one for one in rows if one["before"] != one["after"]]


def list_signers(call: Call) -> list[dict[str, Any]]:
    """Return the lines of the signature sheet of a ruling: the seats that sealed a ballot."""
    seats = JurySeat.objects.filter(jury__call=call, state=SeatState.SEALED).select_related(
        "institution", "member__account"
    )
    return [
        {
            "title": one.post or _("Member of the jury"),
            "institution": one.institution.name,
            "account": one.member.account,
        }
        for one in seats
    ]


def find_expired_juries(at: datetime) -> QuerySet[Jury]:
    """Return the juries that hold something personal past its time."""
    personal = Juror.objects.filter(
        Q(account__isnull=False) | Q(email__gt="") | Q(explanation__gt="") | Q(cards__for_jury__gt="")
    )
    return juries.juries().filter(
        scores_due__lt=at.date() - timedelta(days=KEPT_DAYS), pk__in=personal.values("seat__jury")
    )
