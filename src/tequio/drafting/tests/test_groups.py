"""Focus groups: recording one, its link, what is written down, and its report."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import translation

from tequio.contributions.models import Contribution, Rules
from tequio.drafting import actions as drafting
from tequio.drafting.groups import actions, queries
from tequio.drafting.groups.models import FocusGroup
from tequio.drafting.margins.actions import enter_comment
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds
from tequio.drafting.tests.worlds_margins import ANSWER, SAID, anchor_of, browser_of, comment, group, take_in
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as people

SENT = {"kind": "comment", "text": SAID}


@pytest.fixture
def world(site: str, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield people.nuevo_leon(at)


@pytest.fixture
def document(world: SimpleNamespace, at: datetime) -> Document:
    return worlds.in_focus(world, at)


def invite(world: SimpleNamespace, found: FocusGroup, at: datetime) -> str:
    token = actions.write_group_link(group=found, actor=world.liaison, at=at)
    return reverse("drafting:join_group", args=[world.jurisdiction.slug, token])


def test_an_organiser_records_a_group_and_its_report_is_public(
    world: SimpleNamespace, document: Document, at: datetime, client: Client
) -> None:
    organiser = browser_of(world.liaison)
    counted = {"profile_1": "Enlaces", "count_1": "4", "profile_2": "Prensa", "profile_3": " ENLACES", "count_3": "2"}

    nameless = organiser.post(document.address("add_group"), {"held_on": "2023-08-10", "count_4": "3"})
    report = organiser.post(document.address("add_group"), {"held_on": "2023-08-10", **counted})["Location"]
    noted = organiser.post(f"{report}anotar/", {"text": SAID, "anchor": anchor_of(document, "elige"), "quote": "tema"})
    take_in(world, said := Contribution.objects.get(), at)

    assert (nameless.status_code, noted["Location"]) == (422, f"{report}anotar/")
    assert FocusGroup.objects.get().participants == [["Enlaces", 6]]
    assert (said.channel, said.source, said.origin) == ("focus-group", "Grupo de enfoque 1", "entered")
    assert all(words in client.get(report).text for words in ("10/08/2023", "Enlaces", SAID, ANSWER))
    assert report in client.get(document.address("groups")).text
    assert document.address("groups") in client.get(document.get_absolute_url()).text


@pytest.mark.slow
def test_participants_comment_by_their_link_in_the_name_of_their_group(
    world: SimpleNamespace, document: Document, at: datetime, client: Client
) -> None:
    Rules.objects.create(jurisdiction=world.jurisdiction, most_per_hour=1)  # a whole room shares one connection
    found = [group(world, document, at) for _ in range(2)][1]
    shown = browser_of(world.liaison).post(document.address("invite_group", 2), follow=True)
    (link,) = set(re.findall(r"/\w+/documentos/participar/[-\w]{43}/", shown.text))
    address = document.address("paragraph", anchor_of(document, "elige"))

    before = client.post(address, SENT)
    door, read = client.get(link), client.post(link, follow=True)
    after = [client.post(address, SENT).status_code for _ in range(2)]

    assert (before.status_code, after) == (422, [302, 302])
    assert all("no-store" in one["Cache-Control"] for one in (shown, door))
    assert f"{address}#write" in read.text
    assert [one.comments for one in queries.reports_of(document)] == [0, 2]
    assert link not in client.get(found.get_absolute_url()).text


@pytest.mark.slow
@pytest.mark.postgres
def test_a_link_opens_only_its_own_document_in_its_phase_until_it_is_renewed(
    world: SimpleNamespace, document: Document, at: datetime, client: Client
) -> None:
    found, other = group(world, document, at), worlds.in_focus(world, at)
    first = invite(world, found, at)
    client.post(first)
    with pytest.raises(Denied):
        comment(other, at, invitation=FocusGroup.objects.get().token_hash)

    second = invite(world, found, at)

    assert client.get(first).status_code == 404
    assert client.post(document.address("comments"), SENT).status_code == 422
    client.post(second)
    drafting.change_phase(document=document, phase="closed", actor=world.coordination, at=at)
    assert client.post(second).status_code == 200
    assert client.post(document.address("comments"), SENT).status_code == 422
    assert not Contribution.objects.exists()


@pytest.mark.postgres
def test_a_group_keeps_what_was_said_in_its_name_and_stays_for_it(
    world: SimpleNamespace, document: Document, at: datetime
) -> None:
    with translation.override("en"):
        spoken, silent = group(world, document, at), group(world, document, at)
    said = {"text": SAID, "channel": "focus-group", "source": "GRUPO de enfoque 1"}
    enter_comment(document=document, **said, actor=world.liaison, at=at)  # type: ignore[arg-type]

    group(world, document, at, group=spoken, participants=[("Docentes", 9)])
    actions.remove_group(group=silent, actor=world.liaison, at=at)

    assert [(one.group.total, one.comments) for one in queries.reports_of(document)] == [(9, 1)]
    with pytest.raises(Denied):
        actions.remove_group(group=spoken, actor=world.liaison, at=at)
    with pytest.raises(Refused):
        group(world, document, at, group=silent)


def test_only_authors_record_a_group_of_a_public_document(
    world: SimpleNamespace, document: Document, at: datetime
) -> None:
    with pytest.raises(Denied):
        group(world, document, at, actor=world.other_liaison)
    with pytest.raises(Denied):
        group(world, worlds.written(world, at), at)
    with pytest.raises(Refused):
        group(world, document, at, participants=[("Docentes", -1)])
