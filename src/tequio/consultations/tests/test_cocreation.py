"""A table leads to a commitment, a gathering to a consultation's page."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import Any

import pytest
from django.test import Client

from tequio.consultations.cocreation import actions, slots
from tequio.consultations.cocreation.models import Origin
from tequio.consultations.tests import worlds
from tequio.gatherings import actions as gatherings
from tequio.gatherings.tables import actions as tables
from tequio.gatherings.tests.worlds import report
from tequio.gatherings.tests.worlds_forum import browser, forum, table
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.plans import actions as plans
from tequio.plans.models import Template
from tequio.plans.tests import worlds as planned

pytestmark = pytest.mark.postgres

WORDING = "Publicar cada mes el nivel de los pozos."


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = planned.nuevo_leon(at)
    world.forum, world.by = forum(world, at), {"actor": world.coordination, "at": at}
    world.table = table(world, world.forum, at, "Agua", wording=WORDING)
    with clock.frozen(at):
        yield world


@pytest.mark.slow
def test_a_liaison_turns_the_agreed_wording_into_a_private_draft(world: Any, client: Client) -> None:
    liaison, axis = browser(world.liaison), Template.objects.get(code="thematic-axis")
    said = {"title": "Pozos a la vista", "plan": world.plan.pk, "template": axis.pk}

    assert liaison.post(world.table.address("consultations:draft_from_table"), said, follow=True).status_code == 200

    draft = Origin.objects.get(table=world.table).commitment
    assert (draft.text, draft.origin, draft.author) == (WORDING, world.forum.title, world.institutions.culture)
    origins = f"/nl/consultas/cocreacion/compromisos/{draft.public_id}/"
    assert "palabra por palabra" in liaison.get(origins).text
    assert client.get(origins).status_code == 404
    for url in (world.table.get_absolute_url(), world.forum.get_absolute_url()):
        assert "Pozos a la vista" in liaison.get(url).text
        assert "Pozos a la vista" not in client.get(url).text
    plans.delete_draft(commitment=draft, **world.by)
    assert not Origin.objects.exists()


@pytest.mark.slow
def test_a_public_commitment_shows_where_it_comes_from_until_that_is_taken_back(world: Any, client: Client) -> None:
    url, staff = world.lab.get_absolute_url(), browser(world.coordination)
    tags = [client.get(url)["ETag"]]

    said = {"commitment": world.lab.pk, "table": world.table.public_id}
    for _twice in range(2):
        staff.post(world.forum.address("consultations:link_origin"), said)

    assert world.forum.title in client.get(url).text
    assert world.lab.title in client.get(world.table.get_absolute_url()).text
    assert "otras palabras" in client.get(f"/nl/consultas/cocreacion/compromisos/{world.lab.public_id}/").text
    tags.append(client.get(url)["ETag"])
    gatherings.WORKFLOW.change(
        item=world.forum, values={"title": "Foro nuevo"}, revision=0, reason="Errata", **world.by
    )
    assert "Foro nuevo" in client.get(url).text
    assert len({*tags, client.get(url)["ETag"]}) == 3
    actions.unlink_origin(origin=Origin.objects.get(), **world.by)
    assert "Foro nuevo" not in client.get(url).text


def test_only_what_is_public_is_cited_and_what_is_cited_stays(world: Any, at: datetime) -> None:
    private = tables.add_table(gathering=world.forum, values={"theme": "Reservada"}, **world.by)
    about = {"commitment": world.lab, "gathering": world.forum}

    with pytest.raises(Refused):
        actions.link_origin(**about, table=private, **world.by)
    with pytest.raises(Denied):
        actions.link_origin(**about, actor=world.liaison, at=at)
    actions.link_origin(**about, table=tables.publish_table(table=private, **world.by), **world.by)
    with pytest.raises(Refused, match="compromiso"):
        tables.remove_table(table=private, **world.by)


@pytest.mark.slow
def test_a_gathering_and_its_consultation_lead_to_each_other_once_public(
    world: Any, client: Client, at: datetime
) -> None:
    hidden, call = worlds.draft(world, at, title="Consulta reservada"), worlds.published(world, at)
    staff, url = browser(world.coordination), world.forum.address("consultations:attach_gathering")

    staff.post(url, {"consultation": hidden.pk})
    assert hidden.title in staff.get(world.forum.get_absolute_url()).text
    assert hidden.title not in client.get(world.forum.get_absolute_url()).text
    staff.post(url, {"consultation": call.pk})
    assert call.get_absolute_url() in client.get(world.forum.get_absolute_url()).text
    assert world.forum.get_absolute_url() in client.get(call.get_absolute_url()).text
    report(world.forum, world, at)
    assert slots.count_attendance([call, hidden]) == {call.pk: [("Asistencia a sus encuentros", 10)]}
    staff.post(url, {"consultation": ""})
    assert world.forum.title not in client.get(call.get_absolute_url()).text
