"""All that waits in a milestone is reviewed in one form, and…"""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.utils import translation
from lxml import html

from tequio.files.tests import makers
from tequio.kit.policy import Refused
from tequio.tracking import actions, queries
from tequio.tracking.models import Review
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_one_form import make_photos

ALL = {"all-decision": "accepted", "all-no_personal_data": "on"}


@pytest.fixture
def world(db: None, that_day: datetime, client_of: Any) -> SimpleNamespace:
    made = worlds.nuevo_leon(that_day)
    made.leaf, made.client = worlds.milestone(made.lab, "Convenios"), client_of(made.coordination)
    by = made.leaf, made.liaison, that_day
    made.link = worlds.hand_in(*by, kind="agreement")
    made.photos = [worlds.hand_in(*by, kind="photograph", upload=one) for one in make_photos(2)]
    worlds.report(made.leaf, "finished", made.liaison, that_day)
    return made


def send(world: Any, marks: dict[str, str], after: Any = None) -> Any:
    page = after or world.client.get(world.leaf.get_absolute_url())
    (form,) = html.fromstring(page.text).get_element_by_id("review").forms
    sent = dict(form.form_values()) | {"piece": form.xpath(".//input[@name='piece']/@value"), "sent_once": ""}
    return world.client.post(form.action, sent | marks, HTTP_ACCEPT_LANGUAGE="en")


def list_states(world: Any) -> list[tuple[str, bool | None]]:
    return [(one.state, one.file and one.file.is_private) for one in world.leaf.evidence.all()]


def list_wrong(answer: Any) -> list[str]:
    return list(html.fromstring(answer.text).xpath("//*[@id='errors']//a/@href"))


@pytest.mark.postgres
def test_two_marks_accept_it_all(world: Any) -> None:
    assert send(world, ALL).status_code == 302

    assert list_states(world) == [("accepted", None), ("accepted", False), ("accepted", False)]
    assert worlds.standing(world.leaf).is_finished


@pytest.mark.slow
def test_no_photo_is_accepted_without_an_answer(world: Any) -> None:
    refused = send(world, {"all-decision": "accepted"})

    assert list_wrong(refused) == [f"#p-{one.public_id}" for one in world.photos]
    assert (Review.objects.count(), Client().get(world.photos[0].address).status_code) == (0, 404)


@pytest.mark.slow
def test_the_answer_for_all_photos_covers_no_photographed_document(world: Any, at: datetime) -> None:
    paper = worlds.hand_in(world.leaf, world.liaison, at, upload=makers.upload("x.png", makers.picture("PNG")))

    refused = send(world, ALL)

    assert (list_wrong(refused), Review.objects.count()) == ([f"#p-{paper.public_id}"], 0)
    send(world, {f"{paper.public_id}-shows_personal_data": "yes"}, refused)
    assert list_states(world)[-2:] == [("accepted", False), ("accepted", True)]


@pytest.mark.slow
def test_the_marks_of_a_piece_go_before_those_for_all(world: Any) -> None:
    first, second = (one.public_id for one in world.photos)
    marks = {f"{world.link.public_id}-decision": "later", f"{first}-shows_personal_data": "yes"}

    refused = send(world, ALL | marks | {f"{second}-decision": "returned"})
    assert list_wrong(refused) == [f"#p-{second}"]
    send(world, {f"{second}-reason": "Está borrosa."}, refused)

    assert list_states(world) == [("submitted", None), ("accepted", True), ("returned", True)]
    assert world.photos[1].reviews.get().reason == "Está borrosa."


@pytest.mark.slow
def test_one_reason_returns_it_all(world: Any) -> None:
    assert list_wrong(send(world, {})) == list_wrong(send(world, {"all-decision": "returned"})) == ["#all"]

    send(world, {"all-decision": "returned", "all-reason": "Es de otro paso."})

    assert list(Review.objects.values_list("decision", "reason")) == [("returned", "Es de otro paso.")] * 3


@pytest.mark.slow
def test_only_what_was_seen_is_decided(world: Any, at: datetime) -> None:
    opened = world.client.get(world.leaf.get_absolute_url())
    worlds.hand_in(world.leaf, world.liaison, at, kind="photograph", upload=make_photos(3)[2])
    actions.withdraw_evidence(evidence=world.photos[0], actor=world.liaison, at=at)

    refused = send(world, ALL, opened)
    assert ("withdrawn meanwhile" in refused.text, Review.objects.count()) == (True, 0)
    send(world, {}, refused)

    assert list_states(world) == [("accepted", None), ("withdrawn", True), ("accepted", False), ("submitted", True)]


@pytest.mark.slow
def test_nobody_accepts_her_own_piece_among_others(world: Any, at: datetime) -> None:
    own = worlds.hand_in(world.leaf, world.coordination, at)
    decisions = [{"evidence": one, "decision": "accepted"} for one in (world.link, own)]

    with pytest.raises(Refused):
        actions.review_pieces(milestone=world.leaf, decisions=decisions, actor=world.coordination, at=at)

    assert (Review.objects.count(), worlds.standing(world.leaf).is_claim) == (0, True)


@pytest.mark.slow
def test_it_is_one_line_on_each_desk_and_in_the_queue(world: Any, at: datetime) -> None:
    def list_lines(actor: Any, kind: str) -> list[str]:
        with translation.override("en"):
            return [one.what for one in queries.duties(actor, at) if one.kind == kind]

    worlds.hand_in(worlds.milestone(world.lab, "Inventario"), world.liaison, at + timedelta(hours=1))
    together, alone = list_lines(world.coordination, "review")
    assert together.startswith("Review 3 items of evidence of “Convenios")
    assert alone.startswith("Review “Minuta de la mesa")
    queue = html.fromstring(world.client.get("/nl/revisar/").text).xpath("//main//tbody//th/a")
    assert [one.text.strip()[:12] for one in queue] == ["3 evidencias", "Minuta de la"]

    send(world, {"all-decision": "returned", "all-reason": "Es de otro paso."})

    assert list_lines(world.liaison, "returned") == ["Correct 3 returned items of evidence of “Convenios con aliadas”"]
