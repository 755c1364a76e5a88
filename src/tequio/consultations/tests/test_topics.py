"""The topics of a ranking keep where they come from, and are told of only while it is published."""

from __future__ import annotations

import json
from datetime import date, datetime, timedelta
from functools import partial
from typing import Any
from unittest.mock import patch

from tequio.catalogue.tests import worlds as catalogue
from tequio.consultations.priorities import actions, forms, lists, queries, slots
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_proposals import (
    open_call,
    propose,
)
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import put, read_columns
from tequio.people.tests.worlds import STRANGER
from tests.refusals import denied, refused

SCORES = {"feasibility": 2, "demand": 3, "data": 5}
NEEDS = [
    {"id": code, "title": title, "mentions": 10, "mechanism": "coded"}
    for code, title in zip("abc", ("Agua", "AGUA", "Luz"), strict=True)
]


def test_a_topic_is_told_and_copied_with_its_sources(here: Any, at: datetime, monkeypatch: Any) -> None:
    monkeypatch.setattr(actions, "MOST_DATASETS", 1)
    call, ranking = open_call(here, at), worlds.ranking(here, at, {"Aire": (1, 1, 1)}, demand=2)
    cited, spare = (put(catalogue.draft(here, at, title=title), state="published") for title in ("Pozos", "Rutas"))
    proposal, reasons = propose(call, at)[0], {f"{one}_reason": one for one in SCORES}
    form = forms.TopicForm(
        {"title": "Agua", "proposal": proposal.pk, "datasets": [cited.pk]} | SCORES | reasons, ranking=ranking
    )
    assert form.is_valid()
    save = partial(actions.save_topic, ranking=ranking, **form.arguments, **here.by)
    with refused("at most 1", "datasets"):
        save(datasets=[cited, spare])
    topic = put(save(), need="a")
    assert read_columns(save(topic=topic, scores={}), "scores reasons") == ({}, {})
    assert (
        forms.TopicForm(ranking=ranking, topic=save(topic=topic)).initial
        == {"title": "Agua", "datasets": [cited.pk]} | SCORES | reasons
    )
    assert queries.cite_dataset(cited) == slots.tell_rankings(call, STRANGER, at) == []

    for days in (0.5, 2):
        ranking = actions.WORKFLOW.publish(item=ranking, actor=here.coordination, at=at + timedelta(days=days))

    (text, mark), standing = queries.write_text(ranking), queries.find_standing(topic)
    sources = {"points": 90, "consultation": call.urn, "proposal": proposal.urn, "datasets": [cited.urn]}
    told = sources | {
        "place": 1,
        "title": "Agua",
        "need": "a",
        "scores": SCORES,
        "reasons": {one: one for one in SCORES},
    }
    assert (json.loads(text)["topics"][0], json.loads(text)["published_on"]) == (
        told | {"id": topic.public_id},
        "2023-06-12",
    )
    assert worlds.read_facts("ranking-published") == [{"topics": 2, "text": mark}]
    assert (
        next(lists._read_topics(here.jurisdiction, at)).items()
        >= (sources | SCORES | reasons | {"demand_weight": 2, "rank": 1}).items()
    )
    assert (standing.product[::4], standing.is_tied, lists._name_winners(ranking)) == ("2335", False, ["Agua"])
    assert slots.tell_rankings(call, STRANGER, at)[0].context == {"rankings": [(ranking, [standing])]}
    assert [len(queries.cite_dataset(one)) for one in (cited, spare)] == [1, 0]
    assert not queries.rankings_fed_by(worlds.draft(here, at))

    topic.datasets.add(put(spare, state="draft"))
    form = forms.RankingForm(forms.RankingForm(ranking=ranking).initial, ranking=ranking)
    assert form.is_valid()
    copy = partial(actions.draft_ranking, jurisdiction=here.jurisdiction, copy_of=ranking, **form.arguments, **here.by)
    assert queries.describe_topics(copy())[0].items() >= told.items()
    with denied("Only the coordination"):
        copy(jurisdiction=here.far.jurisdiction, actor=here.far.coordination)


def test_nothing_changes_in_a_published_ranking(here: Any) -> None:
    ranking = here.jurisdiction.rankings.create(state="published")
    topic = ranking.candidates.create()
    for act in (
        partial(actions.save_topic, ranking=ranking, title="Luz", scores={}),
        partial(actions.remove_topic, topic=topic),
        partial(actions.bring_needs, ranking=ranking, needs=[]),
        partial(actions.change_ranking, ranking=ranking, title="Otra", purpose="Elegir.", weights={}),
    ):
        with denied("A published ranking cannot be changed"):
            act(**here.by)
    with denied("cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=ranking, **here.by)


def test_a_need_or_a_proposal_of_its_place_is_brought_once(here: Any, at: datetime) -> None:
    call, ranking, far = open_call(here, at), worlds.ranking(here, at, {}), worlds.ranking(here.far, at, {})
    low, high, merged = (propose(call, at)[0] for _each in range(3))
    put(merged, merged_into=put(high, supports=5))
    put(call, state="concluded", results={"needs": NEEDS})
    assert list(queries.offer_proposals(ranking)) == [high, low]
    assert list(queries.offer_proposals(far)) == queries.offer_calls(far) == []
    bring = partial(actions.bring_needs, ranking=ranking, **here.by)

    [topic] = bring(needs=["a", "b"])

    assert read_columns(put(topic, title="LUZ"), "need consultation") == ("a", call.pk)
    assert forms.NeedsForm(ranking=ranking).initial == {"needs": ["b", "c"]}
    with refused("not a topic here yet", "needs"):
        bring(needs=["a", "c"])
    with patch.object(actions, "MOST_TOPICS", 1), refused("at most 1 topics"):
        bring(needs=["b"])


def test_the_newest_published_ranking_of_a_place_names_its_winners(here: Any, at: datetime) -> None:
    place, far = here.jurisdiction, here.far.jurisdiction
    new, old, gone, draft = every = [
        place.rankings.create(weights={"data": 1}, state=state, published_on=date(2023, month, 1))
        for month, state in ((2, "published"), (1, "published"), (3, "published"), (4, "draft"))
    ]
    first, _second, *tied = (
        one.candidates.create(scores={"data": n}) for one, n in ((new, 2), (new, 1), (old, 1), (old, 1))
    )
    for may, one in (
        (actions.WORKFLOW.can_withdraw, gone),
        (actions.WORKFLOW.can_delete, draft),
        (actions.WORKFLOW.can_change, draft),
    ):
        assert not may(here.far.coordination, one)
    with denied("Only the coordination"):
        actions.WORKFLOW.publish(item=draft, actor=here.liaison, at=at)
    gone = actions.WORKFLOW.withdraw(item=gone, reason="Errata.", **here.by)
    source, urns = queries.findable_rankings(), [one.urn for one in every]

    assert last_fact(gone) == ("ranking-withdrawn", {"why": hash_text("Errata.")})
    assert not any(may(here.coordination, gone) for may in (actions.WORKFLOW.can_withdraw, actions.WORKFLOW.can_change))
    assert [one.topic for one in queries.find_winners(place)] == [first]
    assert [(one.topic, one.is_tied) for one in queries.find_winners(place, old)] == [(one, True) for one in tied]
    assert (
        queries.find_winners(far)
        == list(queries.rankings_for(STRANGER, far))
        == list(lists._read_topics(far, at))
        == []
    )
    assert (list(queries.rankings_for(here.liaison, place)), set(queries.resolve_urns(urns))) == (
        [gone, new, old],
        set(urns[:3]),
    )
    assert list(source.every()) == [one.urn for one in source.read(urns)] == urns[:2]
    actions.WORKFLOW.delete(item=draft, **here.by)
    assert place.rankings.count() == 3
