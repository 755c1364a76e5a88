"""Texts that are kept are searched once, and the coordination masks what is found, hides it, or leaves it."""

from __future__ import annotations

import pytest
from django.urls import reverse

from tequio.contributions import actions as speaking
from tequio.contributions.events import ContributionMasked
from tequio.contributions.finds import actions, queries, slots, tasks
from tequio.contributions.finds.models import Find
from tequio.contributions.tests import worlds
from tequio.contributions.tests.test_typed import CURP, MAIL, TELEPHONE, TYPED, is_kept
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied, Refused
from tequio.people.actions import erase_entry
from tequio.record.vocab import Basis
from tequio.tables.personal import prose
from tests.browser import NARROW, WIDE, Look, axe, overflow

pytestmark = pytest.mark.postgres
FINDS = "/nl/preguntas/datos-personales/"


def list_waiting(world):
    return [one.row for one in queries.list_found(world.jurisdiction)]


def test_each_text_is_searched_once_though_the_search_is_cut(world, at, monkeypatch):
    said = [worlds.ask(world, world.leaf, at, text=text, name="")[0] for text in (TYPED, "¿Y?", "¿Ya?", TYPED, "Hola")]
    read, find = [], prose.find_personal
    monkeypatch.setattr(prose, "find_personal", lambda text: read.append(text) or find(text))
    monkeypatch.setattr(actions, "AT_ONCE", 2)

    assert actions.search_texts(texts=queries.CONTRIBUTIONS, actor=SYSTEM, at=at) == 2
    tasks.search_typed_texts.call()
    tasks.search_typed_texts.call()

    assert list(filter(None, read)) == [one.text for one in said]
    assert list_waiting(world) == [said[0], said[3]]


def test_the_desk_tells_the_coordination_until_it_decides(world, at, by, client_of):
    one, _token = worlds.ask(world, world.leaf, at, text=TYPED)
    worlds.report(world, at, text=TYPED)
    tasks.search_typed_texts.call()
    client, url = client_of(world.coordination), f"{FINDS}{Find.objects.get(row=one.pk).public_id}/dejar/"

    assert [duty.url for duty in slots.list_duties(world.coordination, at)] == [FINDS]
    assert slots.list_duties(world.liaison, at) == slots.list_duties(world.foreign, at) == []
    assert f"CURP {CURP}" in client.get(FINDS).text

    client.post(url)
    assert (list_waiting(world), CURP in client.get(f"{FINDS}?dejados=1").text) == ([], True)
    client.post(url, {"again": "1"})
    worlds.hide(one, world.coordination, at, "personal-data")
    assert slots.list_duties(world.coordination, at) == []
    speaking.restore_contribution(contribution=one, **by)
    assert list_waiting(world) == [one]


def test_masking_reaches_every_wording_and_point_and_leaves_an_offices_address(world, at, by, client_of):
    one, token = worlds.ask(world, world.leaf, at, text=f"Soy {CURP}", name="Cel 5512345678")
    speaking.edit_contribution(contribution=one, token=token, text=TYPED, actor=worlds.STRANGER, at=at)
    speaking.separate_points(contribution=one, texts=[f"Soy {CURP}, tel (81)", f"1234-5678, {MAIL}"], **by)
    tasks.search_typed_texts.call()
    client, url = client_of(world.coordination), reverse("contributions:mask", args=["nl", one.public_id])
    assert url in client.get(one.get_absolute_url()).text
    (box,) = (field.name for field in client.get(url).context["form"] if MAIL in field.label)

    assert client.post(url, {box: "on"}).status_code == 302

    one = worlds.again(one)
    assert (one.text, one.name) == (f"Soy [•••], tel [•••], {MAIL}", "")
    assert [point.text for point in one.points.all()] == ["Soy [•••], tel [•••]", f"[•••], {MAIL}"]
    assert not any(map(is_kept, (CURP, TELEPHONE, "1234-5678", "5512345678")))
    assert list_waiting(world) == []
    assert "tapó datos personales" in client_of(None).get("/nl/preguntas/moderacion/").text


@pytest.mark.parametrize("who", ["author", "law"])
def test_erasing_a_masked_text_erases_its_masked_wording(world, at, by, who):
    one, token = worlds.ask(world, world.leaf, at, text=f"Partera de Xilotepetl, {CURP}")
    actions.mask_contribution(contribution=one, **by)
    assert is_kept("Xilotepetl")

    if who == "author":
        speaking.erase_contribution(contribution=one, token=token, keeps_text=False, actor=worlds.STRANGER, at=at)
    else:
        erase_entry(event_id=worlds.again(one).edit, basis=Basis.values[0], **by)

    assert not is_kept("Xilotepetl")


def test_nobody_else_masks_and_nothing_is_masked_twice(world, at, by):
    one, _token = worlds.ask(world, world.leaf, at, text=TYPED)
    for actor in (world.liaison, world.foreign, worlds.STRANGER):
        with pytest.raises(Denied):
            actions.mask_contribution(contribution=one, actor=actor, at=at)

    actions.mask_contribution(contribution=one, left={CURP}, **by)

    assert CURP not in worlds.again(one).text
    with pytest.raises(Refused):
        actions.mask_contribution(contribution=one, **by)


def test_what_a_restore_brings_back_is_masked_again(world, at):
    one, _token = worlds.ask(world, world.leaf, at, text=TYPED)

    slots.mask_again(ContributionMasked.name, {"at": at.isoformat(), "data": {"contribution": one.urn}})

    assert (worlds.again(one).text, is_kept(CURP)) == ("Soy [•••], tel [•••], [•••]", False)


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("width", [NARROW, WIDE])
def test_its_pages_and_the_warning_read_well(transactional_db, that_day, visit, client_of, width):
    world = worlds.nuevo_leon(that_day)
    one, _token = worlds.ask(world, world.leaf, that_day, text=TYPED)
    tasks.search_typed_texts.call()
    cookies = {"sessionid": client_of(world.coordination).cookies["sessionid"].value}
    for path in (FINDS, f"{FINDS}{one.public_id}/tapar/"):
        page = visit(path, look=Look(width), cookies=cookies)
        assert (axe(page), overflow(page)) == ([], 0), path

    page = visit(f"/nl/preguntas/sobre/milestone/{world.leaf.public_id}/", look=Look(width))
    page.fill("[name=text]", TYPED)
    with page.expect_navigation():
        page.press("[name=name]", "Enter")
    assert (page.locator(".screening input[type=checkbox]").count(), axe(page), overflow(page)) == (2, [], 0)
