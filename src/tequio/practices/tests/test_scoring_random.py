"""Random juries, held against a ranking that is worked out the long way from the words of docs/practicas.md,…"""

from __future__ import annotations

import hashlib
import json
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from fractions import Fraction
from functools import partial
from math import prod
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.kit.actor import SYSTEM
from tequio.people.actions import add_institution
from tequio.people.tests import worlds as people
from tequio.practices.applications.actions import withdraw_application
from tequio.practices.applications.models import Application
from tequio.practices.juries import actions as seating
from tequio.practices.juries.models import Jury
from tequio.practices.scoring import actions
from tequio.practices.scoring.verdict import Count
from tequio.practices.tests import worlds as calls
from tequio.practices.tests import worlds_scoring as worlds
from tequio.record.queries import entries_of
from tests.chance import IS_SOAK, dice

JURIES = 500


def draw_case(chance: Random) -> SimpleNamespace:
    """Invent a jury. Seats and applications are numbers; scales are short, so that ties are many."""
    seats, entered = range(chance.randint(2, 7)), range(chance.randint(1, 9))
    case = SimpleNamespace(
        seats=seats,
        entered=entered,
        best=chance.choice([1, 1, 2, 10]),
        prizes=chance.randint(1, 3),
        mentions=chance.randint(0, 2),
    )
    case.weights = [chance.choice([1, 1, 2, 7, 100]) for _each in range(chance.choice([1, 1, 2, 4]))]

    def draw_marks() -> list[int]:
        return [chance.randint(0, case.best) for _each in case.weights]

    # The first seat is always there and has no conflict: every application has a score, and every tie a voter.
    case.present = [seat for seat in seats if not seat or chance.random() > 0.2]
    case.first = {(seat, one): draw_marks() for seat in seats for one in entered if not seat or chance.random() > 0.2}
    revised = {key: draw_marks() for key in case.first if key[0] in case.present and chance.random() < 0.1}
    case.revised = {key: marks for key, marks in revised.items() if marks != case.first[key]}
    case.withdrawn = {one: chance.choice(["sealed", "closed", "decided"]) for one in entered if chance.random() < 0.15}
    case.void = {
        "void_prizes": [one + 1 for one in range(case.prizes) if chance.random() < 0.15],
        "void_mentions": sum(chance.random() < 0.15 for _each in range(case.mentions)),
    }
    case.liking = chance.sample(entered, len(entered))  # how this jury breaks ties
    return case


def rank_by_hand(case: SimpleNamespace) -> tuple[dict[Any, Any], set[Any]]:
    """Return each application's score and award, and those that need a tie-break. It sorts nothing."""
    left, unit, worth = [one for one in case.entered if one not in case.withdrawn], prod(range(1, 8)), {}
    for one in left:
        sheets = [
            case.revised.get((seat, one), case.first[seat, one]) for seat in case.present if (seat, one) in case.first
        ]
        total = sum(marks[n] * weight for marks in sheets for n, weight in enumerate(case.weights))
        worth[one] = total * prod(n for n in range(1, 8) if n != len(sheets))
    offered: list[Any] = [*range(1, case.prizes + 1), *["mention"] * case.mentions]
    for gone in (*case.void["void_prizes"], *["mention"] * case.void["void_mentions"]):
        offered.remove(gone)
    award_at, outcome, tied = dict(enumerate(offered)).get, {}, set()
    for one in left:
        better, equal = (
            sum(worth[other] > worth[one] for other in left),
            [other for other in left if worth[other] == worth[one]],
        )
        if len({award_at(better + n) for n in range(len(equal))}) > 1:
            tied.add(one)
            better += sum(case.liking.index(other) < case.liking.index(one) for other in equal)
        outcome[one] = (Fraction(100 * worth[one], unit * case.best * sum(case.weights)), award_at(better))
    return outcome, tied


@pytest.mark.slow
def test_agree_with_the_ranking() -> None:
    chance, met = dice(2020), Counter[str]()
    for _each in range(JURIES):
        case = draw_case(chance)
        envelopes = [
            {
                "kind": "ballot",
                "seat": seat,
                "marks": {one: marks for (by, one), marks in case.first.items() if by == seat},
            }
            for seat in case.present
        ]
        envelopes += [
            {"kind": "revision", "seat": seat, "marks": {one: marks}} for (seat, one), marks in case.revised.items()
        ]
        envelopes.append({"kind": "close", **case.void})
        count = partial(
            Count,
            {"best_mark": case.best, "criteria": [{"weight": one} for one in case.weights]},
            case.prizes,
            case.mentions,
        )
        left, (outcome, tied) = [one for one in case.entered if one not in case.withdrawn], rank_by_hand(case)
        assert {one for tie in count(left, envelopes).ties for one in tie} == tied, case

        for competing in ([one for one in case.entered if case.withdrawn.get(one, "decided") == "decided"], left):
            envelopes += [
                {"kind": "tie", "order": sorted(tie, key=case.liking.index)} for tie in count(competing, envelopes).ties
            ]

        rows = count(left, envelopes).placings
        assert {one.urn: (one.score, "mention" if one.is_mention else one.prize) for one in rows} == outcome, case
        met.update(
            ties=bool(tied),
            absences=len(case.present) < len(case.seats),
            withdrawals=bool(case.withdrawn),
            voids=any(case.void.values()),
            revisions=bool(case.revised),
        )
    assert min(met.values()) > JURIES // 5, met


def seal_case(world: SimpleNamespace, case: SimpleNamespace, found: Sequence[Application], at: datetime) -> Jury:
    """Let everybody write their marks; the absent then excuse themselves, and the others seal."""
    jurors = world.jurors[: len(case.seats)]
    jury = worlds.form_jury(
        world, found[0].call, at, dict(zip(world.bodies, jurors, strict=False)), quorum=1, least_scores=1
    )
    jury = worlds.prepare(
        jury, jurors, at, criteria=[(f"Criterio {n}", one) for n, one in enumerate(case.weights)], best_mark=case.best
    )
    for seat, juror in enumerate(jurors):
        conflicts = [found[one] for one in case.entered if (seat, one) not in case.first]
        seating.declare_conflicts(jury=jury, conflicts=conflicts, explanation="Trabajo.", actor=juror, at=at)
        worlds.fill_in(jury, juror, at, {found[one]: marks for (by, one), marks in case.first.items() if by == seat})
        if seat in case.present:
            actions.seal_ballot(jury=jury, actor=juror, at=at)
        else:
            seating.note_absence(seat=jury.seats.all()[seat], reason="Viajo.", actor=juror, at=at)
    return jury


def enact_case(world: SimpleNamespace, case: SimpleNamespace, at: datetime) -> tuple[Jury, list[str]]:
    """Take a case through the real actions, up to its public file."""
    call = calls.published(world, at, winners=case.prizes, mentions=case.mentions)
    found = [calls.admitted(world, call, world.citizen, at, title=f"Práctica {one}") for one in case.entered]
    urns, at = [one.urn for one in found], at + timedelta(days=31)

    def withdraw(when: str) -> None:
        for one in (one for one, moment in case.withdrawn.items() if moment == when):
            withdraw_application(application=found[one], actor=world.citizen, at=at)

    jury = seal_case(world, case, found, at)
    withdraw("sealed")
    actions.reveal_ballots(jury=jury, actor=world.jurors[0], at=at)
    for (seat, one), marks in case.revised.items():
        if case.withdrawn.get(one) != "sealed":
            actions.revise_score(
                jury=jury, application=found[one], marks=marks, reason="Releí.", actor=world.jurors[seat], at=at
            )
    worlds.close(jury, [world.jurors[seat] for seat in case.present], at, **case.void)
    for when in ("closed", "decided"):
        withdraw(when)
        worlds.break_ties(jury, at, lambda tied: [urns[one] for one in case.liking if urns[one] in tied])
    return actions.publish_scores(call=call, actor=world.coordination, at=at), urns


def read_case(told: Mapping[str, Any]) -> SimpleNamespace:
    """Read a public file as a stranger would."""

    def of(kind: str) -> list[Any]:
        return [one for one in told["envelopes"] if one["kind"] == kind]

    first, revised = (
        {(one["seat"], urn): marks for one in of(kind) for urn, marks in one["marks"].items()}
        for kind in ("ballot", "revision")
    )
    return SimpleNamespace(
        entered=told["applications"],
        withdrawn=(),
        present=told["seats"],
        first=first,
        revised=revised,
        void=of("close")[0],
        prizes=told["prizes"],
        mentions=told["mentions"],
        best=told["rubric"]["best_mark"],
        weights=[one["weight"] for one in told["rubric"]["criteria"]],
        liking=[urn for one in of("tie") for urn in one["order"]],
    )


@pytest.mark.slow
@pytest.mark.one_database
@pytest.mark.django_db
@pytest.mark.parametrize("batch", range(JURIES // 4 if IS_SOAK else 1))
def test_agree_through_the_real_actions_and_anybody_can_work_them_out_again(
    client: Client, at: datetime, batch: int
) -> None:
    world, chance = people.nuevo_leon(at), Random(dice(36).getrandbits(32) + batch)
    world.jurors = [worlds.outsider(f"integrante{n}", at) for n in range(7)]
    world.bodies = [
        add_institution(jurisdiction=world.jurisdiction, name=f"Colegio {n}", sector="academia", actor=SYSTEM, at=at)
        for n in range(7)
    ]
    for _each in range(4 if IS_SOAK else 3):
        case = draw_case(chance)
        jury, urns = enact_case(world, case, at)
        file = client.get(jury.address("scores"))
        told = json.loads(file.content)
        said = {
            one["application"]: (Fraction(one["score"]), "mention" if one["is_mention"] else one["prize"])
            for one in told["ranking"]
        }
        signed = [json.loads(bytes(one.entry))["data"] for one in entries_of(jury.urn).order_by("seq")]
        texts = [
            json.dumps(one, sort_keys=True, separators=(",", ":"), ensure_ascii=False) for one in told["envelopes"]
        ]

        assert said == {urns[one]: outcome for one, outcome in rank_by_hand(case)[0].items()}, case
        assert said == rank_by_hand(read_case(told))[0]
        assert [hashlib.sha256(one.encode()).hexdigest() for one in texts] == [
            one["digest"] for one in signed if "digest" in one
        ]
        assert hashlib.sha256(file.content).hexdigest() == signed[-1]["sha256"]
        assert worlds.NOTE not in file.text
        assert "Práctica" not in file.text


def test_scores_that_only_read_alike_do_not_tie() -> None:
    rubric = {"best_mark": 10, "criteria": [{"weight": one} for one in (1, *[100] * 29)]}
    ballot = {"kind": "ballot", "seat": "uno", "marks": {"a": [5] * 30, "b": [6, *[5] * 29]}}

    rows = Count(rubric, 1, 0, ["a", "b"], [ballot]).placings

    assert [(one.urn, str(one.points), one.prize) for one in rows] == [("b", "50.00", 1), ("a", "50.00", None)]
