"""A call goes from draft to results, states each step, and is offered to whom and while it should be."""

from __future__ import annotations

import json
from datetime import date, datetime, timedelta
from functools import partial
from typing import Any
from unittest.mock import Mock

from django.test import Client

from tequio.consultations import actions, forms, lists, policies, queries, slots, vocab
from tequio.consultations.models import Consultation
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_proposals import (
    close,
    open_call,
    propose,
)
from tequio.consultations.views import reading
from tequio.contributions.actions import submit_contribution
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.people.tests.worlds import STRANGER
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)
NIGHT = timedelta(hours=12)  # the same day in the place, and the next in UTC


def test_a_draft_changes_up_to_its_limits_and_is_published_once_on_its_last_day(here: Any, at: datetime) -> None:
    population, foreign = (one.jurisdiction.populations.create(name="Todos", total=9) for one in (here, here.far))
    call = worlds.draft(here, at, closes_on=TODAY + 731 * DAY)
    change = partial(actions.WORKFLOW.change, item=call, **here.by)
    for field, wrong in (
        ("closes_on", TODAY + 732 * DAY),
        ("invited", vocab.MOST_PEOPLE + 1),
        ("population", foreign),
        ("purpose", ""),
        ("audience", ""),
    ):
        with refused("", field):
            change(values={field: wrong})
    said = {
        "invited": vocab.MOST_PEOPLE,
        "directions": "",
        "takes_proposals": True,
        "purpose": "Oír",
        "audience": "Todos",
    }
    change(values=said | {"closes_on": TODAY, "population": population, "channels": vocab.Channel.values[::-1]})
    assert list(forms.CallForm(jurisdiction=here.jurisdiction).fields["population"].queryset) == [population]

    for _twice in range(2):
        call = actions.WORKFLOW.publish(item=call, actor=here.coordination, at=at + NIGHT)

    (text, cited), days = queries.write_text(call), {"opens_on": "2023-06-12", "closes_on": "2023-06-12"}
    assert (
        json.loads(text).items()
        >= (said | days | {"population": population.urn, "channels": vocab.Channel.values}).items()
    )
    assert worlds.read_facts("call-published") == [days | {"text": cited}]
    assert change(values=said, reason="Nada.").revision == 1
    for field, wrong in (("opens_on", TODAY - DAY), ("takes_proposals", False), ("questionnaire", Mock())):
        with refused("as it was announced", field):
            change(values={field: wrong})
    form = forms.CallForm(
        said | {"title": "Otra", "channels": ["web"], "revision": 1, "reason": "Errata."},
        jurisdiction=here.jurisdiction,
        call=call,
    )
    assert form.is_valid()
    call = change(**form.arguments)
    assert read_columns(call, "title reason revision") == ("Otra", "Errata.", 2)
    assert last_fact(call) == ("call-corrected", {"text": queries.write_text(call)[1], "why": hash_text("Errata.")})


def test_closing_and_extending_move_its_last_day_in_public_and_its_questionnaire_follows(
    here: Any, at: datetime
) -> None:
    call = close(here, worlds.asking(here, at, opens_on=TODAY + DAY, directions=""), at + NIGHT)
    assert read_columns(call, "state opens_on closes_on") == ("closed", TODAY, TODAY)
    assert last_fact(call) == ("call-closed", {"text": queries.write_text(call)[1]})
    assert queries.find_owner(put(call.questionnaire, state="closed")).refusal
    extend = partial(actions.extend_consultation, consultation=call, reason="Faltan.", **here.by)
    for day, words in ((TODAY, "a day after"), (TODAY + 732 * DAY, "two years")):
        with refused(words, "closes_on"):
            extend(closes_on=day)

    extend(closes_on=TODAY + DAY, at=at + DAY)

    assert read_columns(call, "state questionnaire__state") == ("public", "open")
    call.refresh_from_db()
    assert last_fact(call)[1] == {
        "closed_on": "2023-06-12",
        "closes_on": "2023-06-13",
        "text": queries.write_text(call)[1],
    }
    with refused("not in the past", "closes_on"):
        extend(closes_on=TODAY + 2 * DAY, at=at + 3 * DAY)
    with refused("", "reason"):
        extend(closes_on=TODAY + 2 * DAY, reason=" ")
    assert reading._tell_ways(call, at)["process"].sentence == "Cierra mañana."
    assert [bool(reading._tell_ways(call, at + n * DAY)["version"]) for n in (1, 2)] == [True, False]
    assert read_columns(call, "moves") == [
        {"on": "2023-06-12", "before": "2023-07-12", "after": "2023-06-12", "reason": "Ya hay bastantes."},
        {"on": "2023-06-13", "before": "2023-06-12", "after": "2023-06-13", "reason": "Faltan."},
    ]
    for act in (
        partial(extend, consultation=call, closes_on=TODAY),
        partial(actions.close_consultation, consultation=call, reason=""),
        partial(actions.WORKFLOW.change, item=call, values={}),
        partial(actions.WORKFLOW.publish, item=worlds.draft(here, at)),
    ):
        with denied("Only the coordination"):
            act(actor=here.far.coordination, at=at)


def test_its_state_and_its_days_say_what_may_be_done_and_where_it_is_offered(here: Any, at: datetime) -> None:
    call, place = worlds.draft(here, at, closes_on=TODAY), here.jurisdiction
    for state, days, allowed in (
        ("draft", 0, "delete"),
        ("draft", 1, "delete"),
        ("public", -1, "extend close"),
        ("public", 0, "extend close part"),
        ("public", 1, "extend results owed"),
        ("closed", 0, "extend results owed"),
        ("concluded", 1, "results"),
        ("withdrawn", 0, ""),
        ("withdrawn", 1, ""),
    ):
        put(call, state=state)
        now, day = at + days * DAY + NIGHT, TODAY + days * DAY
        assert bool(policies.can_take_part(call, now)) is bool(slots.list_open_calls(place, day)) is ("part" in allowed)
        assert slots.OUTLET.rows(place, day).exists() is ("close" in allowed)
        for actor, steps in ((here.coordination, set(allowed.split()) - {"part"}), (here.liaison, set())):
            may = {
                "delete": actions.WORKFLOW.can_delete(actor, call),
                "extend": policies.can_extend_consultation(actor, call),
                "close": policies.can_close_consultation(actor, call, now),
                "results": policies.can_publish_results(actor, call, now),
                "owed": slots.list_results_owed(actor, now),
            }
            assert set(filter(may.get, may)) == steps


def test_a_draft_is_neither_listed_named_nor_found_and_only_it_is_deleted(here: Any, at: datetime) -> None:
    draft, call, far = worlds.draft(here, at), worlds.published(here, at), worlds.published(here.far, at)
    source, both, place = queries.findable_consultations(), [draft.urn, call.urn], here.jurisdiction
    assert (
        list(queries.consultations_for(here.far.coordination, place))
        == [one.call for one in lists.TURNOUT.find(place)]
        == [call]
    )
    assert list(queries.resolve_urns(both)) == [one.urn for one in source.read(both)] == [call.urn]
    assert (list(source.every()), lists.TURNOUT.find(place, text="jirafa")) == ([call.urn, far.urn], [])
    assert [Client().get(f"{call.address(name)}?borrador").status_code for name in ("report", "needs_csv")] == [
        404,
        404,
    ]
    assert slots.describe_consultation(call).read() == [
        call.purpose,
        call.audience,
        call.directions,
        call.closes_on,
        None,
    ]
    with denied("It cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=call, **here.by)
    actions.WORKFLOW.delete(item=draft, **here.by)
    assert set(Consultation.objects.all()) == {call, far}


def test_it_asks_with_a_questionnaire_of_its_place_that_anybody_may_still_answer(here: Any, at: datetime) -> None:
    place = here.jurisdiction
    add = partial(place.questionnaires.create, audience="anybody", state="open")
    free, draft, own, *_others = add(), add(state="draft"), add(), add(state="closed"), add(audience="offices")
    here.far.jurisdiction.questionnaires.create(audience="anybody", state="open")
    call = worlds.draft(here, at, questionnaire=own)
    put(own, state="closed")

    assert (set(queries.offer_questionnaires(place, call)), list(queries.find_open_surveys(place))) == (
        {free, draft, own},
        [free],
    )
    with refused("is not closed", "questionnaire"):
        actions.WORKFLOW.publish(item=call, **here.by)


def test_what_waits_in_a_place_or_in_a_call_is_listed_from_the_oldest_on(here: Any, at: datetime) -> None:
    call, other, place = open_call(here, at), open_call(here, at, closes_on=TODAY + DAY), here.jurisdiction
    ask = partial(submit_contribution, jurisdiction=place, thing=call.urn, kind="question", actor=STRANGER)
    answered, *_waiting = (ask(text=f"¿Y el {n}?", at=at + n * DAY + NIGHT)[0] for n in (0, 2, 3))
    put(answered, answered_at=at)
    propose(other, at)

    def waiting(where: Any, within: Any = None) -> list[tuple[str, int, int]]:
        return [
            (one.call, (one.since - TODAY).days, one.count)
            for one in queries.list_unanswered(where, at + 5 * DAY, within)
        ]

    assert waiting(place) == [(other.urn, 0, 1), (other.urn, 1, 1), (call.urn, 2, 2)]
    assert (waiting(place, call), waiting(here.far.jurisdiction)) == ([(call.urn, 2, 2)], [])
    put(call, state="draft")
    assert waiting(place, call) == []
