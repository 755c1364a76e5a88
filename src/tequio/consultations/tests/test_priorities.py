"""Rankings of topics: the sum, its ties, where topics come from, and that a published one stays."""

from __future__ import annotations

import csv
import io
from hashlib import sha256
from itertools import product

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.catalogue.queries.citing import find_citations
from tequio.catalogue.tests import worlds as catalogue
from tequio.consultations import actions as calls
from tequio.consultations.priorities import actions, queries
from tequio.consultations.priorities.verdict import count_points, give_places
from tequio.consultations.priorities.vocab import Factor
from tequio.consultations.proposals import actions as proposals
from tequio.consultations.tests import worlds
from tequio.kit.policy import Denied, Refused

GOOD = dict.fromkeys(Factor.values, (4, "Porque sí se puede."))


def list_places(ranking):
    found = queries.rank_topics(queries.rankings().get(pk=ranking.pk))
    return [(one.place, one.topic.title, one.points) for one in found]


def test_a_place_is_one_more_than_how_many_have_more_points():
    weights = {"feasibility": 1, "demand": 3, "data": 2}
    scores = list(product(range(1, 6), repeat=3))
    points = [count_points(dict(zip(weights, one, strict=True)), weights) for one in scores]

    assert points == [a * b * b * b * c * c for a, b, c in scores]
    assert give_places(points) == [1 + sum(other > one for other in points) for one in points]


def test_exact_ties_are_ties_and_a_weight_moves_the_order(world, at, by):
    ranking = worlds.ranking(world, at, {"Rutas": (2, 5, 4), "Aire": (5, 2, 4), "Luz": (1, 5, 5), "Falta": (5, 5)})
    assert list_places(ranking) == [(1, "Aire", 40), (1, "Rutas", 40), (3, "Luz", 25), (None, "Falta", None)]

    actions.change_ranking(ranking=ranking, title="Tema", purpose="Elegir.", weights={"demand": 2}, **by)

    assert list_places(ranking)[:3] == [(1, "Rutas", 200), (2, "Luz", 125), (3, "Aire", 80)]
    with pytest.raises(Refused, match="Falta"):
        actions.WORKFLOW.publish(item=ranking, **by)


def test_priority_counts_where_a_ranking_weighs_it_and_is_told_nowhere_else(world, at, by):
    ranking = worlds.ranking(world, at, {"Aire": (5, 2, 4, 1), "Agua": (2, 3, 2, 5), "Falta": (1, 1, 1)}, priority=1)
    assert list_places(ranking) == [(1, "Agua", 60), (2, "Aire", 40), (None, "Falta", None)]

    ranking = actions.change_ranking(ranking=ranking, title="Tema", purpose="Elegir.", weights={}, **by)

    assert list_places(ranking) == [(1, "Aire", 40), (2, "Agua", 12), (3, "Falta", 1)]
    assert "priority" not in queries.write_text(ranking)[0]


@pytest.mark.parametrize(
    ("title", "scores", "field"),
    [
        ("AIRE ", GOOD, "title"),
        ("Luz", {"data": (6, "Mucho.")}, "data"),
        ("Luz", {"demand": (3, " ")}, "demand_reason"),
    ],
)
def test_a_topic_has_its_own_name_and_each_score_its_reason(world, at, by, title, scores, field):
    with pytest.raises(Refused) as refusal:
        actions.save_topic(ranking=worlds.ranking(world, at, {"Aire": ()}), title=title, scores=scores, **by)

    assert refusal.value.field == field


def test_demand_follows_from_published_mentions_and_tells_no_hidden_one(world, at, by):
    call, ranking = worlds.published(world, at), worlds.ranking(world, at, {})
    needs = [
        calls.save_need(consultation=call, title=title, mechanism="gathering", stated=stated, **by).public_id
        for title, stated in (("Agua", 100), ("Luz", 40), ("Aire", 45), ("Teatro", 3))
    ]
    with pytest.raises(Refused):
        actions.bring_needs(ranking=ranking, needs=needs, **by)
    worlds.conclude(world, call, at)

    brought = actions.bring_needs(ranking=ranking, needs=needs, **by)

    assert {one.title: one.scores.get("demand") for one in brought} == {"Agua": 5, "Aire": 3, "Luz": 2, "Teatro": None}
    assert "45 menciones" in brought[1].reasons["demand"]
    with pytest.raises(Refused):
        actions.bring_needs(ranking=ranking, needs=needs, **by)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_published_ranking_is_frozen_cited_and_read_by_the_lab(world, at, by, client, that_day):
    call, dataset = worlds.published(world, at, takes_proposals=True), catalogue.published(world, at)
    said = {"consultation": call, "title": "Palabras ajenas", "text": "Más bebederos."}
    proposal, _token = proposals.submit_proposal(**said, actor=world.citizen, at=at)
    ranking = worlds.ranking(world, at, {"Aire": (2, 2, 2)}, demand=2)
    topic = actions.save_topic(ranking=ranking, title="=Agua", scores=GOOD, datasets=[dataset], proposal=proposal, **by)
    assert (queries.find_winners(world.jurisdiction), find_citations(dataset)) == ([], [])

    actions.WORKFLOW.publish(item=ranking, **by)

    (winner,) = queries.find_winners(world.jurisdiction)
    assert (winner.topic, winner.points, winner.public_datasets) == (topic, 256, [dataset])
    text, shown = client.get(ranking.get_absolute_url()[:-1] + ".json"), client.get(ranking.get_absolute_url()).text
    assert worlds.read_facts("ranking-published")[0]["text"] == sha256(text.content).hexdigest()
    assert client.get(f"/api/v1/rankings/{ranking.public_id}").json()["topics"] == text.json()["topics"]
    assert "Palabras ajenas" not in text.text + shown
    for one in (" \N{MULTIPLICATION SIGN} ".join("4444"), dataset.get_absolute_url(), proposal.get_absolute_url()):
        assert one in shown
    table = client.get(reverse("consultations:ranking_csv", args=["nl", ranking.public_id])).text
    first = next(csv.DictReader(io.StringIO(table)))
    assert [first[name] for name in ("topic", "points", "demand_weight", "datasets")] == [
        "'=Agua",
        "256",
        "2",
        dataset.urn,
    ]
    assert [one.url for one in find_citations(dataset)] == [ranking.get_absolute_url()]
    assert ranking.get_absolute_url() in client.get(call.get_absolute_url()).text
    with pytest.raises(Denied):
        actions.save_topic(ranking=ranking, topic=topic, title="Otro", scores=GOOD, **by)
    with pytest.raises(Denied):
        actions.change_ranking(ranking=ranking, title="Otro", purpose="Otro.", weights={}, **by)


def test_a_draft_says_what_it_lacks_instead_of_offering_to_publish(world, at, by, client_of):
    ranking, client = worlds.ranking(world, at, {"Aire": (2, 2, 2)}), client_of(world.coordination)
    alone = client.get(ranking.get_absolute_url()).text.partition("<main")[2]
    actions.save_topic(ranking=ranking, title="Luz", scores=GOOD, **by)
    whole = client.get(ranking.get_absolute_url()).text.partition("<main")[2]

    assert [("dos temas" in one, "/publicar/" in one) for one in (alone, whole)] == [
        (True, False),
        (False, True),
    ]


@pytest.mark.postgres
def test_a_mistake_is_withdrawn_and_begun_again_from_a_copy(world, at, by, client):
    ranking = actions.WORKFLOW.publish(item=worlds.ranking(world, at, {"Aire": (2, 2, 2), "Luz": (4, 1, 2)}), **by)
    assert [one.topic.title for one in queries.find_winners(world.jurisdiction)] == ["Aire", "Luz"]

    actions.WORKFLOW.withdraw(item=ranking, reason="Faltó un peso.", **by)
    words = {"title": "Otra vez", "purpose": "Elegir.", "weights": {"demand": 2}}
    copy = actions.draft_ranking(jurisdiction=world.jurisdiction, copy_of=ranking, **words, **by)

    assert queries.find_winners(world.jurisdiction) == []
    assert "Faltó un peso." in client.get(ranking.get_absolute_url()).text
    assert list_places(copy) == [(1, "Aire", 16), (2, "Luz", 8)]


@pytest.mark.slow
def test_its_page_costs_the_same_however_many_topics(world, at, by, client):
    costs = []
    for count in (2, 2, 20):
        made = worlds.ranking(world, at, {f"Tema {number}": (1, 2, 3) for number in range(count)})
        url = actions.WORKFLOW.publish(item=made, **by).get_absolute_url()
        with CaptureQueriesContext(connection) as asked:
            assert client.get(url).text.count('<article class="file"') == count
        costs.append(len(asked))

    assert costs[1] == costs[2]
