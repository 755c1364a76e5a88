"""Splitting and merging keep every word."""

from __future__ import annotations

from datetime import datetime, timedelta
from itertools import pairwise
from types import SimpleNamespace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.contributions import actions, policies
from tequio.contributions.actions._cutting import cut_text
from tequio.contributions.models import Group
from tequio.contributions.tests import worlds_matrix as matrix
from tequio.kit import text as words
from tequio.kit.policy import Denied, Refused
from tests.chance import dice, tries

pytestmark = pytest.mark.postgres

TEXT = "Faltan datos de agua.\n\nSobran trámites, y NO hay mapas. ¿Quién los revisa?"
PARTS = ["Faltan datos de agua.", "Sobran trámites, y NO hay mapas.", "¿Quién los revisa?"]
WORDS = st.lists(
    st.sampled_from(["no", "No", "sí", "si", "agua,", "¿qué?", "=1+1", "<b>", "año", "—", "🙂"]), min_size=2
)
BLANKS = st.sampled_from([" ", "  ", "\n", "\n\n", "\t", "\u00a0"])


@pytest.fixture
def world(db: None, at: datetime, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    return matrix.in_review(at, monkeypatch)


@pytest.mark.slow
@tries(150)
@given(WORDS, st.data())
def test_wherever_it_is_cut_the_parts_hold_every_word_once_and_in_order(said: list[str], data: Any) -> None:
    whole = "".join(word + data.draw(BLANKS) for word in said).strip()
    cuts = [0, *sorted(data.draw(st.sets(st.integers(1, len(said) - 1)))), len(said)]

    parts = cut_text(whole, ["\r\n".join(said[start:end]) for start, end in pairwise(cuts)])

    assert [part.split() for part in parts] == [said[start:end] for start, end in pairwise(cuts)]
    assert all(part in whole for part in parts)


@pytest.mark.slow
@tries(150)
@given(WORDS, st.lists(st.text("ab c\n", max_size=4)), st.data())
def test_whatever_is_typed_is_refused_or_loses_nothing(said: list[str], noise: list[str], data: Any) -> None:
    whole = " ".join(said)
    kept = [word for word in said if data.draw(st.integers(0, 9))]
    typed = data.draw(st.sampled_from([kept, said[::-1], said + noise, [*said, said[0]]]))

    if "".join("".join(typed).split()) == "".join(said):
        assert " ".join(cut_text(whole, typed)) == whole
    else:
        with pytest.raises(Refused):
            cut_text(whole, typed)


@pytest.mark.slow
def test_any_run_of_splits_and_merges_leaves_every_word_in_the_matrix(world: SimpleNamespace, at: datetime) -> None:
    chance, said = dice(59), TEXT.split()
    by: dict[str, Any] = {"contribution": matrix.say(world, TEXT, at).contribution, "actor": world.liaison, "at": at}

    for _turn in range(25):
        cuts = [0, *sorted(chance.sample(range(1, len(said)), chance.randrange(4))), len(said)]
        if len(cuts) == 2:
            actions.merge_points(**by)
        else:
            actions.split_contribution(texts=[" ".join(said[start:end]) for start, end in pairwise(cuts)], **by)

        rows = matrix.read_rows(world, at)
        assert [row.text.split() for row in rows] == [said[start:end] for start, end in pairwise(cuts)]


@pytest.mark.parametrize(
    ("texts", "named"),
    [
        ([PARTS[0], "Sobran trámites, y hay mapas.", PARTS[2]], "«NO hay mapas"),
        (PARTS[:2], "«¿Quién los revisa?»"),
        ([PARTS[0], words.fold(PARTS[1]), PARTS[2]], "«Sobran"),
        ([*PARTS, "Gracias."], "al final"),
        (["Faltan da", TEXT.removeprefix("Faltan da")], "a media palabra: «datos de"),
        ([TEXT], "entre 2 y 20"),
    ],
)
def test_a_refusal_names_the_place(world: SimpleNamespace, at: datetime, texts: list[str], named: str) -> None:
    said = matrix.say(world, TEXT, at).contribution

    with pytest.raises(Refused) as refusal:
        actions.split_contribution(contribution=said, texts=texts, actor=world.liaison, at=at)

    assert named in str(refusal.value)
    assert said.points.count() == 1


def test_new_points_keep_their_assignee_and_leave_their_group(world: SimpleNamespace, at: datetime) -> None:
    point, day = matrix.say(world, TEXT, at), at.date() + timedelta(days=3)
    matrix.assign(world, [point], at, due_on=day)
    matrix.group(world, [point], at)

    actions.split_contribution(contribution=point.contribution, texts=PARTS, actor=world.other_liaison, at=at)

    assert [(row.assignee, row.due_on, row.group) for row in matrix.read_rows(world, at)] == [
        (world.institutions.participation, day, None)
    ] * 3
    assert not Group.objects.exists()
    with pytest.raises(Refused):
        matrix.rule(point, world.liaison, at)  # the whole, which somebody still had before them


def test_nobody_joins_what_was_answered_or_is_partly_anothers(world: SimpleNamespace, at: datetime) -> None:
    said = matrix.say(world, TEXT, at).contribution
    actions.split_contribution(contribution=said, texts=PARTS, actor=world.liaison, at=at)
    matrix.assign(world, [said.points.get(number=2)], at)

    assert not policies.can_separate_points(world.other_liaison, said)
    assert policies.can_separate_points(world.liaison, said)
    matrix.rule(said.points.get(number=2), world.other_liaison, at)
    with pytest.raises(Denied):
        actions.merge_points(contribution=said, actor=world.coordination, at=at)
