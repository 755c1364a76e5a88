"""Evidence of a milestone and of an indicator…"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Callable
from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.evidence.queries import pieces_to_review
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction
from tequio.people.queries import duties
from tequio.people.tests import worlds as people
from tequio.plans import actions as plans
from tequio.tracking.tests import both, worlds

pytestmark = pytest.mark.slow

ROLES = ("coordination", "liaison", "other_liaison", "civil_society", "monitoring", "citizen")
EVERYBODY = ["coordination", "civil-society", "monitoring-body"]


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(at)


@pytest.fixture(params=both.KINDS)
def kind(request: pytest.FixtureRequest, world: SimpleNamespace, at: datetime) -> both.Kind:
    return both.of(request.param, world, at)


@pytest.fixture
def waiting(world: SimpleNamespace, at: datetime) -> SimpleNamespace:
    """One piece of each kind; the indicator's came first."""
    leaf, filled = (both.of(name, world, at) for name in both.KINDS)
    proof = filled.hand_in(world.liaison, at, title="Catálogo de datos")
    return SimpleNamespace(proof=proof, piece=leaf.hand_in(world.liaison, at + timedelta(hours=1), title="Convenio"))


@pytest.mark.parametrize(
    ("field", "wrong"),
    [
        ("kind", {"kind": "selfie"}),
        ("title", {"title": "x" * 301}),
        ("credit", {"credit": "x" * 201}),
        ("licence", {"licence": "mine"}),
        ("dated_on", {"dated_on": date(2023, 6, 13)}),
        ("url", {"url": "datos.example"}),
        ("url", {"url": "https://datos.example/" + "x" * 500}),
        ("upload", {"url": ""}),
    ],
)
def test_is_refused_for_the_same_reasons_whoever_calls(
    kind: both.Kind, world: SimpleNamespace, field: str, wrong: dict[str, Any]
) -> None:
    with pytest.raises(Refused) as no:
        kind.hand_in(world.liaison, **wrong)

    assert no.value.field == field


def test_is_not_kept_twice(kind: both.Kind, world: SimpleNamespace) -> None:
    for way in ({"url": "https://datos.example/a"}, {"upload": worlds.text_file("uno")}):
        kind.hand_in(world.liaison, **way)
        with pytest.raises(Refused):
            kind.hand_in(world.liaison, **way)


@pytest.mark.one_database
@pytest.mark.parametrize("is_public", [True, False])
def test_is_listed_for_those_whom_the_rule_lets_review_it(
    kind: both.Kind, world: SimpleNamespace, at: datetime, is_public: bool
) -> None:
    abroad = people.mexico(at)
    other_hat = worlds.also(world, "coordination", world.institutions.culture, at)
    pieces = [kind.hand_in(world.liaison), kind.hand_in(other_hat)]
    if not is_public:
        plans.withdraw_commitment(commitment=world.lab, reason="Se rehace.", actor=world.coordination, at=at)
    actors = [getattr(place, role) for place in (world, abroad) for role in ROLES] + [worlds.STRANGER, other_hat]
    found = {}
    for chosen in ([], EVERYBODY):
        Jurisdiction.objects.update(reviewers=chosen, reviewers_of_coordination=chosen)
        pieces = [type(one).objects.get(pk=one.pk) for one in pieces]
        for actor in actors:
            mine = set(kind.listed(actor))
            assert mine == {one for one in pieces if kind.can_review(actor, one)}
            assert mine <= set(kind.visible(actor))
            found[bool(chosen), actor] = len(mine)

    told = [[found[is_open, getattr(world, role)] for role in ROLES] for is_open in (False, True)]
    assert told == ([[1, 0, 0, 1, 1, 0], [2, 0, 0, 2, 2, 0]] if is_public else [[0] * 6] * 2)
    assert not any(count for (_chosen, actor), count in found.items() if actor not in vars(world).values())


def test_waits_in_one_list_the_oldest_first(
    world: SimpleNamespace, waiting: SimpleNamespace, at: datetime, client_of: Callable[[Any], Client]
) -> None:
    url = reverse("tracking:to_review", args=["nl"])
    with clock.frozen(at + timedelta(days=1)):
        browser = client_of(world.coordination)
        text = browser.get(url).content.decode()
        found = browser.get(f"{url}?q=catalogo+2023-1+cultura").content.decode()
        table = list(csv.DictReader(io.StringIO(browser.get(f"{url}?formato=csv").content.decode())))
        desk = browser.get(reverse("portal:desk")).content.decode()
        opened = browser.get(waiting.proof.get_absolute_url()).content.decode()

    assert 0 < text.index("Catálogo de datos") < text.index("Convenio")
    for one in (waiting.proof, waiting.piece):
        assert one.get_absolute_url() in text
        assert one.get_absolute_url() in desk
    assert "2023-1: " in desk  # two pieces of one title are told apart by what they prove
    assert waiting.proof.get_absolute_url() in found
    assert waiting.piece.get_absolute_url() not in found
    assert [row["evidence"] for row in table] == [waiting.proof.public_id, waiting.piece.public_id]
    assert [bool(row["milestone"]) for row in table] == [False, True]
    assert "2023-1" in table[0]["proves"]
    assert f'id="p-{waiting.proof.public_id}"' in opened


def test_a_refused_review_comes_back_open_beside_its_piece(
    kind: both.Kind, world: SimpleNamespace, at: datetime, client_of: Callable[[Any], Client]
) -> None:
    piece = kind.hand_in(world.liaison)
    with clock.frozen(at):
        answer = client_of(world.coordination).post(kind.url(piece), {f"{piece.public_id}-decision": "returned"})
    text = answer.content.decode()

    assert answer.status_code == 422
    form = text.partition(f'evidencia/{piece.public_id}/revisar/#errors"')[2].partition("</form>")[0]
    assert form.count('id="errors"') == text.count('id="errors"') == 1
    assert "Di qué falta" in text
    folds = re.findall(r"</?details[^>]*>", text.partition(f"{piece.public_id}-decision")[0])
    assert not folds or folds[-1] == "</details>" or folds[-1].endswith(" open>")


def test_nobody_reads_that_there_is_none_while_one_is_under_review(
    kind: both.Kind, world: SimpleNamespace, at: datetime, client: Client
) -> None:
    def said() -> list[str]:
        with clock.frozen(at):
            text = client.get(kind.thing.get_absolute_url()).content.decode()
        return re.findall(r"Sin evidencia|Todavía no hay evidencia|se muestra cuando se acepta", text)

    before = said()
    kind.hand_in(world.liaison)

    assert sorted([*said(), before[0]]) == sorted([*before, "se muestra cuando se acepta"])


@pytest.mark.postgres
def test_costs_the_same_however_many_wait(world: SimpleNamespace, waiting: SimpleNamespace, at: datetime) -> None:
    def cost() -> int:
        with CaptureQueriesContext(connection) as taken:
            assert [str(one.piece.office.institution) + one.url for one in pieces_to_review(world.coordination)]
        return len(taken)

    before = cost()
    for _more in range(3):
        worlds.prove(waiting.proof.filled, world.liaison, at)
        worlds.hand_in(waiting.piece.milestone, world.liaison, at)

    assert len(pieces_to_review(world.coordination)) == 8
    assert cost() == before


def test_comes_back_to_the_desk_until_something_else_is_handed_in(
    kind: both.Kind, world: SimpleNamespace, at: datetime
) -> None:
    def owed() -> list[str]:
        answers = duties.ask(world.liaison, at)
        return [one.uid for answer in answers for one in answer if one.kind == "returned"]

    first = kind.hand_in(world.liaison)
    kind.review(first, "returned", world.coordination)
    assert owed() == [f"{first.urn}#mend"]

    mends = {"supersedes": first} if kind.thing.urn.endswith(worlds.milestone(world.lab, "Convenios").public_id) else {}
    kind.hand_in(world.liaison, at + timedelta(hours=1), **mends)
    assert owed() == []


def test_is_withdrawn_after_a_question_and_handed_in_again_as_it_was(
    kind: both.Kind, world: SimpleNamespace, client_of: Callable[[Any], Client]
) -> None:
    piece, own = kind.hand_in(world.liaison, upload=worlds.text_file("uno")), client_of(world.liaison)
    page = kind.thing.get_absolute_url()
    withdraw, again = (f"{page}evidencia/{piece.public_id}/{verb}/" for verb in ("retirar", "entregar-de-nuevo"))

    assert (withdraw in own.get(page).text, again in own.get(page).text) == (True, False)
    assert (own.get(withdraw).status_code, own.get(again).status_code) == (200, 403)
    assert client_of(world.coordination).post(withdraw).status_code == 403
    assert list(kind.listed(world.coordination)) == [piece]
    own.post(withdraw)
    assert not kind.listed(world.coordination)
    assert (withdraw in own.get(page).text, again in own.get(page).text) == (False, True)
    own.post(again)

    (new,) = kind.listed(world.coordination)
    assert (new.pk != piece.pk, new.title, new.proofs) == (True, piece.title, piece.proofs)
    assert own.post(again).status_code == 403
    kind.review(new, "accepted", world.coordination)
    assert list(kind.visible(worlds.STRANGER)) == [new]
    assert Client().get(new.address).getvalue() == b"uno"
