"""Indices, panoramas and candidate practices."""

from __future__ import annotations

from datetime import datetime
from decimal import Decimal
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.utils import translation

from tequio.catalogue.inventory.queries import write_line_text
from tequio.diagnostics.actions import BRIEF_WORKFLOW
from tequio.diagnostics.indices import actions, imports, lists, words
from tequio.diagnostics.indices.difference import compare_editions
from tequio.diagnostics.indices.models import Index
from tequio.diagnostics.indices.queries import list_measures
from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.needs import actions as needs
from tequio.diagnostics.needs import queries, verdict
from tequio.diagnostics.needs.verdict import Signal, cross_signals, weigh_signals
from tequio.diagnostics.needs.vocab import DEFAULT_WEIGHTS
from tequio.diagnostics.queries import briefs as finding
from tequio.diagnostics.tests import worlds, worlds_briefs
from tequio.diagnostics.tests.test_crossed_needs import want
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import elsewhere, pick, read_fields, supposing
from tequio.record.queries import entries_of
from tests.refusals import refused


def edition(name: str, value: Any = "1", **more: Any) -> Any:
    return {
        "name": name,
        "universe": "32",
        "universe_of": "",
        "method": "Censo",
        "note": "",
        "values": [{"entity": "Colima", "value": value}],
    } | more


def signal(label: Any, kind: Any, count: Any, most: Any = 8, **more: Any) -> Any:
    return Signal(label, kind, label, count, "", most=most, **more)


def test_a_brief_is_listed_from_its_publication_until_its_withdrawal(world: SimpleNamespace, at: datetime) -> None:
    index, source = worlds_briefs.index(world, at), finding.findable_briefs()
    by, urns = world.by | {"brief": index}, [index.urn]

    def seen() -> Any:
        return [
            len(list(one))
            for one in (
                lists.INDICES.rows(),
                source.every(),
                source.read(urns),
                finding.resolve_briefs(urns),
                finding.standing_briefs(Index),
            )
        ]

    assert (seen(), finding.holds_briefs(world.jurisdiction), finding.holds_briefs(elsewhere())) == (
        [0, 0, 0, 0, 1],
        True,
        False,
    )
    for act in (
        partial(actions.remove_edition, number=1),
        *(partial(one, values={}) for one in (actions.save_index, actions.save_panorama, needs.judge_need)),
    ):
        with pytest.raises(Denied):
            act(**by | {"actor": world.liaison})
    for _twice in range(2):
        BRIEF_WORKFLOW.publish(item=index, **world.by)
        actions.save_index(values={"publisher": "Colegio"}, reason="Faltaba.", **by)
    assert (seen(), last_fact(index)[1]) == (
        [1] * 5,
        {"kind": "index", "text": write_line_text(read_fields(index))[1], "why": hash_text("Faltaba.")},
    )
    for _twice in range(2):
        BRIEF_WORKFLOW.withdraw(item=index, reason="Sobra.", **world.by)
    assert (seen(), entries_of(index.urn).count(), last_fact(index)[1]["why"]) == (
        [0, 0, 0, 1, 0],
        3,
        hash_text("Sobra."),
    )


def test_two_editions_are_compared_with_each_doubt_that_they_raise() -> None:
    translation.activate("en")
    for first, second, said in (
        ({}, {}, "Both state"),
        ({"universe": ""}, {}, "at least one"),
        ({}, {"universe": ""}, "at least one"),
        ({}, {"universe": "31"}, "first 32, then 31"),
        ({}, {"universe_of": "villas"}, "then 32 villas"),
        ({"universe": "~9"}, {"universe": "~9"}, "not exact"),
        ({"method": ""}, {}, "whether the method"),
        ({}, {"method": ""}, "whether the method"),
        ({}, {"method": "Otro", "note": "Ojo."}, "first Censo, then Otro. B: Ojo."),
    ):
        (pair,) = compare_editions("rank", [edition("A", **first), edition("B", **second)])
        assert (said in pair["note"], pair["is_comparable"]) == (True, not (first or second))


def test_a_value_is_held_against_the_one_before_and_drawn_on_its_scale() -> None:
    rows = list_measures(
        Index(scale="rank", editions=[edition("A", "32"), edition("B", "1"), edition("C", "3", universe=">9")])
    )
    assert [(one.difference, one.span) for one in rows] == [(None, ("97.0", "3")), (-31, ("0.0", "3")), (2, None)]
    assert [
        one.read_value(rows[1]) for one in lists.MEASURES if one.name in ("edition", "compared_with", "is_comparable")
    ] == ["B", "A", True]
    assert list_measures(Index(scale="0-1", editions=[edition("A", "0.25")]))[0].span == ("0", "25.0")
    assert [imports.fits_scale(Decimal(n), "rank", 32) for n in (0, 1, 32, 33)] == [False, True, True, False]
    values = [{"entity": f'Zona; "{n}"', "value": "100"} for n in range(300)]
    assert imports.read_values(imports.write_values(values), "percent") == values


def test_a_count_with_a_qualifier_leaves_the_opposite_one() -> None:
    assert [words.subtract_qualified(32, one) for one in ("", ">28", ">=28", "<28", "<=28", "~28")] == [
        "",
        "<4",
        "<=4",
        ">4",
        ">=4",
        "~4",
    ]
    assert [words.find_ceiling(one) for one in ("4", "<=4", "<4", "~4")] == [4, 4, 3, words.LARGEST]


def test_an_edition_keeps_its_place_and_follows_the_scale_of_its_index(world: SimpleNamespace, at: datetime) -> None:
    said = {
        "source": "Plan",
        "source_url": "https://example.org/",
        "universe": "9",
        "universe_of": "villas",
        "method": "Censo",
        "note": "Ojo.",
    }
    by = world.by | {
        "brief": worlds_briefs.index(
            world, at, *(said | {"name": name, "pasted": "Colima; 9"} for name in "AB"), scale="percent"
        )
    }
    actions.save_edition(number=1, values=said | {"name": "C"} | {"pasted": "Colima; 2"}, **by)
    index = read_fields(actions.save_index(values={"scale": "rank"}, **by))
    assert said.items() < index.editions[0].items()
    assert [(one["earlier"], one["unit"]) for one in index.comparisons] == [("C", "places")]
    with refused("does not fit", "pasted"):
        actions.save_edition(values=said | {"name": "D", "pasted": "Colima; 10"}, **by)


def test_a_panorama_may_account_for_every_state(world: SimpleNamespace, at: datetime) -> None:
    made = worlds_briefs.panorama(world, at, absent=["02", "99", "01"])
    assert pick(actions.save_panorama(brief=made, values={}, **world.by), "absent revision") == (["01", "02"], 1)
    assert worlds_briefs.panorama(world, at, adopting="32").remaining == "0"


def test_a_need_weighs_the_strongest_topic_of_each_kind() -> None:
    found = weigh_signals(
        [
            signal("Agua y luz", "diagnosis", 1),
            signal("Agua", "diagnosis", 2),
            signal("Pozos", "requests", None),
            signal("Fugas de Fulanita", "data", 5),
            signal("Fulanita", "data", 1),
        ],
        DEFAULT_WEIGHTS,
    )
    assert pick(found, "total mark title matched") == (Decimal("11.3"), "", "Agua", ["agua"])
    rounded = weigh_signals([signal("Agua", "requests", 4)], DEFAULT_WEIGHTS)
    assert (rounded.mark, rounded.terms[0].arithmetic) == ("≈", "30 × ≈4 ÷ ≈8 ≈ 15.0")


def test_topics_join_on_a_third_of_their_words_unless_one_page_tells_them_apart(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def cross(*others: Any) -> Any:
        return [
            len(one.terms)
            for one in cross_signals([signal("agua luz gas pozo", "requests", 8), *others], DEFAULT_WEIGHTS)
        ]

    assert [cross(signal(one, "diagnosis", 1)) for one in ("agua beca tren", "agua beca tren museo")] == [[2], [1, 1]]
    assert cross(signal("agua", "requests", 1)) == [1, 1]
    assert cross(signal("Riego", "diagnosis", 1, words="agua")) == [2]
    assert cross(signal("agua beca", "requests", 7), signal("beca agua", "diagnosis", 8)) == [2, 1]
    monkeypatch.setattr(verdict, "MOST_SIGNALS", 3)
    assert cross(*(signal(one, "data", 1) for one in ("agua", "luz", "gas"))) == [3, 1]


def test_each_place_has_its_own_weights_from_0_to_100(world: SimpleNamespace) -> None:
    choose = partial(needs.choose_weights, jurisdiction=world.jurisdiction, **world.by)
    for wrong in (-1, 101):
        with refused("from 0 to 100"):
            choose(values={"data": wrong})
    with pytest.raises(Denied):
        choose(values={}, actor=world.liaison)
    choose(values={"data": 100})
    choose(values={"requests": 0})
    assert [queries.read_weights(one) for one in (world.jurisdiction, elsewhere())] == [
        DEFAULT_WEIGHTS | {"data": 100, "requests": 0},
        DEFAULT_WEIGHTS,
    ]


def test_a_diagnosis_lists_the_confirmed_public_needs_the_heaviest_first(world: SimpleNamespace, at: datetime) -> None:
    want(world, at, "Baches de Fulanita", 4)
    worlds_briefs.consult(world, at, {"Agua": 40})
    study = worlds.draft(world, at, pasted="")
    Diagnosis.objects.update(state="published")
    light, heavy = (
        BRIEF_WORKFLOW.publish(item=worlds_briefs.candidate(world, at, word, diagnosis=study), **world.by)
        for word in ("baches", "agua")
    )
    listed = partial(queries.list_candidates, read_fields(study))
    assert (listed(), list(queries.judged_needs(world.jurisdiction))) == ([heavy, light], [heavy, light])
    assert ([(one["label"], one["count"]) for one in light.sources], light.judged_on) == ([("", None)], at.date())
    assert needs.judge_need(brief=light, values={}, **world.by).revision == 1
    for other in ({"state": "draft"}, {"verdict": "dismissed"}, {"diagnosis": None}):
        assert supposing(heavy, listed, **other) == [light]
    assert not any(
        (queries.read_signals(elsewhere()), queries.judged_needs(elsewhere()), queries.list_candidates(study))
    )


def test_a_need_comes_back_unless_another_has_taken_its_topic(world: SimpleNamespace, at: datetime) -> None:
    area = worlds.asking(world, at)
    worlds.answer(area.recipients.all()[0], at)
    worlds.publish(world, area.diagnosis, at)
    by = world.by | {"item": worlds_briefs.candidate(world, at, "sueldos")}
    BRIEF_WORKFLOW.publish(**by)
    BRIEF_WORKFLOW.withdraw(reason="Sobra.", **by)
    other = worlds_briefs.candidate(world, at, "sueldos", title="Nómina")

    with refused("belongs to “Nómina”"):
        BRIEF_WORKFLOW.restore(reason="Sí va.", **by)
    BRIEF_WORKFLOW.delete(item=other, **world.by)
    assert BRIEF_WORKFLOW.restore(reason="Sí va.", **by).stands
