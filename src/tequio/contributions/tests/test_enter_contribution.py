"""An office writes down what somebody said elsewhere; and who is let in where not everybody is."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.contributions import actions, policies, queries
from tequio.contributions.models import Contribution
from tequio.contributions.tests import worlds
from tequio.contributions.vocab import Passage
from tequio.kit.policy import Denied, Refused
from tequio.record import queries as record

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("that_day")]
SAID = "Que los talleres lleguen a Linares."


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    """A promise under review until today."""
    made = worlds.nuevo_leon(at)
    about = {"thing": made.lab.urn, "subject": made.lab.urn, "jurisdiction": made.jurisdiction}
    made.thread = actions.open_thread(**about, deadline=at.date(), actor=made.coordination, at=at)
    made.args, made.at = ["nl", "commitment", made.lab.public_id], at
    return made


def enter(world: Any, **more: Any) -> tuple[Contribution, str]:
    said = {"text": SAID, "channel": "table", "actor": world.coordination, "at": world.at}
    return actions.enter_contribution(thing=world.lab.urn, jurisdiction=world.jurisdiction, **said | more)


def test_it_is_recorded_as_such_waits_and_whoever_wrote_it_down_may_answer(world: Any) -> None:
    made, _token = enter(world, name="Vecina", source="Mesa 2")

    entry = record.entries_of(world.lab.urn)[0]
    assert entry.type == "contributions.contribution-entered"
    assert not re.search("Linares|Vecina|Mesa", bytes(entry.entry).decode())
    assert (made.origin, made.office, made.entered_by) == ("entered", None, world.coordination.office)
    assert not policies.can_close(world.coordination, world.thread)
    assert queries.pace_of(world.jurisdiction, at=world.at).waiting == 1
    worlds.answer(made, world.coordination, world.at)
    assert policies.can_close(world.coordination, world.thread)


def test_its_author_erases_it_like_any_other(world: Any) -> None:
    made, token = enter(world, name="Vecina", source="Mesa 2", quote="del texto")
    review = reverse("contributions:review", args=world.args)
    assert "Mesa 2" in Client().get(review).content.decode()

    actions.erase_contribution(contribution=made, token=token, keeps_text=False, actor=worlds.STRANGER, at=world.at)

    for url in (review, f"/api/v1/contributions/{made.public_id}"):
        answer = Client().get(url)
        assert answer.status_code == 200
        assert not re.search("Linares|Vecina|Mesa 2|del texto", answer.content.decode())


def test_only_those_who_answer_write_down_and_only_while_it_is_open(world: Any) -> None:
    for actor in (world.other_liaison, world.citizen, worlds.STRANGER):
        with pytest.raises(Denied):
            enter(world, actor=actor)
    worlds.answer(enter(world, actor=world.liaison)[0], world.liaison, world.at)
    actions.close_thread(thread=world.thread, actor=world.coordination, at=world.at)
    with pytest.raises(Denied):
        enter(world)


@pytest.mark.postgres
def test_what_cannot_be_is_refused_by_its_field_and_nothing_stays(world: Any) -> None:
    wrong = [
        ("channel", "web"),
        ("channel", "paloma"),
        ("text", " "),
        ("kind", "error"),
        ("source", "m" * 121),
        ("quote", "q" * 501),
        ("passage", "el tercero"),
        ("email", "sin arroba"),
        ("said_on", world.at.date() + timedelta(days=1)),
    ]
    for field, value in wrong:
        with pytest.raises(Refused) as refusal:
            enter(world, **{field: value})
        assert refusal.value.field == field
    assert not world.thread.voices.exists()


def test_it_is_late_by_the_day_on_which_it_was_said(world: Any) -> None:
    later = world.at + timedelta(days=3)

    assert enter(world, at=later)[0].is_late
    assert not enter(world, at=later, said_on=world.at.date())[0].is_late


def test_the_page_hands_over_one_link_for_each_person(
    world: Any, client_of: Callable[[Any], Client], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(queries.passages, "_fillers", [lambda _thing: [Passage(world.leaf.urn, "El primero")]])
    office, url = client_of(world.liaison), reverse("contributions:enter", args=world.args)
    typed = {"channel": "letter", "kind": "comment", "source": "Carta 7"}
    assert url in office.get(reverse("contributions:review", args=world.args)).content.decode()

    first = office.post(url, typed | {"text": SAID, "passage": world.leaf.urn})
    typed["earlier"] = first.context["form"]["earlier"].value()
    same = office.post(url, typed | {"text": "Y a Galeana.", "is_same": "on"})
    other = office.post(url, typed | {"text": "De otra persona."})

    assert "no-store" in first["Cache-Control"]
    assert first.context["link"] == same.context["link"] != other.context["link"]
    shown = Client().get(first.context["link"]).content.decode()
    assert [one for one in (SAID, "Y a Galeana.", "Carta 7", world.leaf.title) if one not in shown] == []
    assert "De otra persona." not in shown


def test_an_invitation_lets_one_in_where_nobody_else_is(world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    worlds.PUBLIC[world.lab.urn] = replace(worlds.PUBLIC[world.lab.urn], is_open=False)
    monkeypatch.setattr(queries.invitations, "_fillers", [lambda _thing, held: held == "del grupo"])

    for refused in ({"purpose": "review"}, {"purpose": "review", "invitation": "otra"}, {"invitation": "del grupo"}):
        with pytest.raises(Denied):
            worlds.ask(world, world.lab, world.at, **refused)
    made, _token = worlds.ask(world, world.lab, world.at, purpose="review", invitation="del grupo")

    assert made.thread == world.thread
    assert Client().get(reverse("contributions:review", args=world.args)).status_code == 404


def test_a_thing_with_a_page_for_comments_gets_no_second_thread(world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queries.comment_pages, "_fillers", [lambda _thing: "/nl/alla/"])

    for name in ("thread", "review"):
        assert Client().get(reverse(f"contributions:{name}", args=world.args))["Location"] == "/nl/alla/"
    with pytest.raises(Refused):
        worlds.ask(world, world.lab, world.at)
    worlds.withdraw(world.lab)
    assert Client().get(reverse("contributions:thread", args=world.args)).status_code == 404
