"""Proposals are counted in their own call while they are shown, and no merging loses or doubles a support."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from functools import partial
from typing import Any

import pytest
from django.http import Http404
from django.test import RequestFactory
from django.utils import translation

from tequio.consultations.proposals import actions, forms, lists, policies, queries, slots, views
from tequio.consultations.proposals.models import Participant
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_proposals import (
    again,
    open_call,
    propose,
    support,
    type_in,
)
from tequio.gatherings.tests.worlds_forum import forum
from tequio.gatherings.tests.worlds_places import row_of
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied
from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import put, read_columns
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires.models import Rules
from tequio.record import queries as record
from tests.refusals import denied, refused


def test_support_follows_a_chain_of_mergings_and_comes_back_when_it_is_undone(here: Any, at: datetime) -> None:
    call = open_call(here, at)
    top, middle, low = (propose(call, at)[0] for _each in range(3))
    for one, who in ((top, "a"), (middle, "ab"), (low, "c")):
        support(one, who, at, profile={"sex": "men"} if one == top else None)
    read = partial(call.proposals.values_list, "supports", "merged_into", "merged_with")

    actions.merge_proposal(proposal=low, kept=middle, **here.by)
    actions.merge_proposal(proposal=middle, kept=top, **here.by)
    support(low, "d", at)
    assert list(read()) == [(4, None, None), (0, top.pk, top.pk), (0, top.pk, middle.pk)]
    assert last_fact(call) == ("proposal-merged", {"proposal": middle.urn, "kept": top.urn})
    assert (list(queries.standing_proposals(call)), again(low).public_supports) == ([top], None)
    with denied("merged with another one already"):
        actions.merge_proposal(proposal=low, kept=top, **here.by)
    with denied("Only the coordination"):
        actions.separate_proposal(proposal=middle, actor=here.liaison, at=at)

    actions.separate_proposal(proposal=middle, **here.by)
    assert list(read()) == [(2, None, None), (3, None, None), (0, middle.pk, middle.pk)]
    assert last_fact(call) == ("proposal-separated", {"proposal": middle.urn})
    put(middle.words, state="hidden")
    actions.support_proposal(proposal=middle, supporter=["browser a", "browser c"], is_given=False, **here.by)
    assert (read_columns(middle, "supports"), queries.is_supported(top, ["browser a"])) == (1, True)
    assert queries.count_participants(call)["counts"]["sex"] == {"men": 1}
    assert (last_trace(call)[1], ":visitor:" in record.trail_of(call.urn)[0].actor) == ({"is_given": False}, True)


def test_supports_are_told_and_ordered_in_whole_steps(here: Any, at: datetime) -> None:
    call = open_call(here, at)
    made = [put(propose(call, at)[0], supports=count) for count in (0, 1, 4, 5, 9)]

    def read() -> list[tuple[int, int | None]]:
        return [(one.supports, one.public_supports) for one in queries.standing_proposals(call)]

    assert read() == [(5, 5), (9, 5), (1, None), (4, None), (0, 0)]
    with translation.override("en"):
        assert [lists.say_support(one) for one in made[::2]] == ["0", "1 to 4", "5 to 9"]
    Rules.objects.create(jurisdiction=here.jurisdiction, least=6)
    assert read() == [(9, 6), (1, None), (4, None), (5, None), (0, 0)]
    assert next(iter(lists.PROPOSALS.find(here.jurisdiction))) == made[-1]
    request = RequestFactory().post("/")
    request.jurisdiction, made[1].merged_into = here.jurisdiction, made[0]
    assert [views._is_flooded(request, one) for one in [made[0]] * 10 + made[1:3]] == [False] * 10 + [True, False]


def test_what_is_hidden_or_of_another_call_is_neither_counted_listed_nor_merged(here: Any, at: datetime) -> None:
    call, other = open_call(here, at), open_call(here.far, at)
    shown, hidden, foreign = (propose(one, at, text="Texto")[0] for one in (call, call, other))
    put(hidden.words, state="hidden")

    assert (foreign.number, hidden.title, hidden.text, slots.lead_author(hidden.words, "")) == (1, "", "", [])
    assert queries.count_proposals(call) == {"received": 1, "answered": 0, "waiting": 1, "committed": 0}
    assert [count for _words, count in queries.count_turnouts([call])[call.pk]] == [1, 0]
    assert list(queries.standing_proposals(call)) == list(lists.list_within(call).rows()) == [shown]
    assert [one.thing for one in queries.list_waiting(here.jurisdiction, None)] == [shown.urn]
    assert foreign not in forms.MergeForm(None, proposal=shown).among
    assert [one.where for one in slots.show_in_call(call, STRANGER, at)] == ["way", "body"]
    assert not policies.can_merge_proposal(here.coordination, hidden)
    for kept in (hidden, foreign):
        with refused("Choose another proposal", "kept"):
            actions.merge_proposal(proposal=shown, kept=kept, **here.by)
    with pytest.raises(Http404):
        views._find_proposal(here, foreign.public_id)
    assert queries.proposal_of(put(hidden.words, thread=shown.words.thread)) is None

    worlds.published(here, at)
    put(other, state="draft")
    assert list(queries.calls_for_proposals()) == [call]
    assert (
        foreign in queries.proposals(),
        queries.resolve_urns([foreign.urn]),
        slots.show_in_call(other, STRANGER, at),
    ) == (False, {}, [])


def test_titles_that_share_half_their_words_are_alike(here: Any, at: datetime) -> None:
    call = open_call(here, at)
    half, most, less = (
        propose(call, at, title, text="agua luz")[0] for title in ("agua pozo", "agua luz calle", "agua teatro museo")
    )
    assert queries.find_alike(call, "agua y luz del parque") == [most, half]
    put(less, merged_into=half)
    assert queries.find_alike(call, "teatro") == [half]
    put(less.words, state="hidden")
    assert queries.find_alike(call, "teatro") == []


def test_a_proposal_keeps_who_made_it_and_where_in_this_place(here: Any, at: datetime) -> None:
    call, met, bodies, place = open_call(here, at), forum(here, at), here.institutions, here.jurisdiction
    said = {"title": "Luz", "text": "a" * 2800, "name": "Ana", "email": "ana@example.org", "profile": {"sex": "women"}}
    for made in (
        propose(call, at + timedelta(hours=12), **said)[0],
        type_in(here, call, at, origin="gathering", gathering=met, **said),
    ):
        row = row_of(lists.PROPOSALS, made)
        assert (row["text"], row["proposed_on"], read_columns(made.words, "name email")) == (
            said["text"],
            at.date(),
            ("Ana", said["email"]),
        )
    fact = {"proposal": made.urn, "number": 2, "origin": "gathering", "contribution": made.words.urn}
    assert last_fact(call) == ("proposal-made", fact | {"organisation": None, "gathering": met.urn})
    assert (made.words.channel, queries.count_participants(call)["counts"]["sex"]) == ("table", {"women": 2})
    for body in (here.far.institutions.culture, put(bodies.monitoring, is_listed=False)):
        with refused("institution from this government's directory", "organisation"):
            type_in(here, call, at, origin="organisation", organisation=body)
    assert not queries.public_gatherings(here.far.jurisdiction)
    assert not policies.can_speak_for_core(here.far.civil_society, call)
    assert not policies.can_enter_proposals(here.liaison, call)

    own = type_in(here, call, at, origin="core", organisation=bodies.coordination)
    put(made, organisation=put(bodies.culture, merged_into=bodies.participation))
    assert last_fact(call)[1]["organisation"] == bodies.coordination.urn
    with pytest.raises(Denied):
        actions.answer_proposal(proposal=own, ruling="viable", text="Sí.", **here.by)
    assert list(queries.core_members(place, at.date())) == [bodies.coordination, bodies.civil_society]
    put(own.words, state="hidden")
    assert not queries.core_members(place, date(2000, 1, 1))
    assert set(forms.EnteredForm(None, place=place).fields["organisation"].queryset) == {
        bodies.coordination,
        bodies.participation,
        bodies.civil_society,
    }


@pytest.mark.slow
def test_a_corrected_answer_reaches_the_merged_ones_that_have_none_of_their_own(here: Any, at: datetime) -> None:
    call = open_call(here, at)
    kept = propose(call, at)[0]
    twin, own, ours = (put(propose(call, at)[0], merged_into=kept) for _each in range(3))
    put(ours, organisation=here.institutions.coordination)
    for one, text in ((own, "Aparte."), (kept, "En julio."), (kept, "En agosto.")):
        actions.answer_proposal(proposal=one, ruling="viable", text=text, **here.by)

    assert [row_of(lists.PROPOSALS, one)["answer"] for one in (twin, own, ours)] == ["En agosto.", "Aparte.", ""]
    assert [forms.ProposalAnswerForm(None, proposal=one).initial["text"] for one in (own, ours)] == [
        "Aparte.",
        "En agosto.",
    ]
    assert not policies.can_answer_proposal(here.citizen, kept)


def test_people_are_weighed_in_whole_steps_and_forgotten_call_by_call(here: Any, at: datetime) -> None:
    call, other = open_call(here, at), open_call(here, at)
    crowds = [(other, "men")] * 5 + [(call, "women")] * 13 + [(call, "men")] * 6
    Participant.objects.bulk_create(
        Participant(consultation=one, sex=sex, key=str(n)) for n, (one, sex) in enumerate(crowds)
    )
    balance = queries.weigh_participants(call)
    assert (balance.total, balance.is_rounded, queries.count_participants(call)["total"]) == (15, True, 19)
    assert [one.count for one in balance.sides[0].shares] in ([10, None, None], [15, None, None])
    assert queries.support_keys(call, ["a"]) != queries.support_keys(other, ["a"])

    with denied("by itself"):
        actions.forget_supporters(consultation=call, **here.by)
    actions.forget_supporters(consultation=call, actor=SYSTEM, at=at)
    assert list(queries.with_expired_keys(date(2024, 1, 1))) == [other]
