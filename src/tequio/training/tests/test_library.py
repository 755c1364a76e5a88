"""A material is seen from its publication to its withdrawal, and leaves no file behind."""

from __future__ import annotations

import json
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import Http404
from django.test import Client

from tequio.files.models import File
from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.people.tests.facts import facts, traces
from tequio.people.tests.rows import read_columns
from tequio.training.library import actions, forms, queries, slots
from tequio.training.library.models import Material
from tequio.training.library.views import show_material
from tequio.training.tests import worlds
from tequio.training.tests.worlds_school import asking, context_of, manage, school
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


def upload(text):
    return {"link": "", "upload": SimpleUploadedFile("a.txt", text)}


def test_each_change_of_a_public_material_is_recorded_and_erases_the_file_before(world, at):
    made = worlds.material(world, at, topic="Datos", **upload(b"Primera"))
    save = partial(actions.save_material, jurisdiction=world.jurisdiction, material=made, **world.by)
    text, sha256 = queries.write_material(made)
    assert json.loads(text).items() >= {"topic": "Datos", "sha256": hash_text("Primera")}.items()
    assert facts("training.material-published") == [{"text": sha256}]
    assert (
        manage(world, save, values=upload(b"Primera")).file == save(values={}).file == made.file == File.objects.get()
    )
    with refused("a link, but not both", "upload"):
        save(values=upload(b"Otra") | {"link": "https://example.org"})
    with pytest.raises(Refused):
        save(values={"title": "Sin motivo"})
    made = save(values=upload(b"Segunda") | {"reason": "Errata"})
    assert read_columns(made, "revision is_public reason file__original") == (1, True, "Errata", hash_text("Segunda"))
    assert made.address == File.objects.get().get_absolute_url()
    assert facts("training.material-corrected") == [
        {"text": queries.write_material(made)[1], "why": hash_text("Errata")}
    ]
    with denied("It cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=made, **world.by)
    manage(world, actions.WORKFLOW.withdraw, item=made, reason="Ajeno")
    assert (read_columns(made, "is_withdrawn reason"), File.objects.count()) == ((True, "Ajeno"), 0)
    assert facts("training.material-withdrawn") == [{"why": hash_text("Ajeno")}]
    with denied("was withdrawn"):
        save(values={})


def test_a_draft_and_its_file_are_for_the_organisers_alone(world, at):
    draft = worlds.material(world, at, world.later, publish=False, title="Borrador", **upload(b"Uno"))
    shown = worlds.material(world, at, world.later, **upload(b"Dos"))
    gone = actions.WORKFLOW.withdraw(item=worlds.material(world, at, world.later), reason="Ajeno", **world.by)
    foreign, keys = worlds.material(world.elsewhere, at), {draft.file_id, shown.file_id}
    assert read_columns(gone, "link") == ""
    for actor, seen, judged in ((world.liaison, [shown], set()), (world.coordination, [draft, shown], keys)):
        assert slots.list_materials(world.later, actor, at).told["materials"] == seen
        assert queries.keep_visible_files(keys, actor) == [one.file_id for one in seen]
        assert set(queries.keep_managed_files(keys, actor)) == judged
    assert list(queries.name_file_uses([shown.file_id])) == [shown.file_id]
    assert list(forms.ChoiceForm(None, workshop=world.later).fields["materials"].queryset) == [draft, shown]
    for hidden in (draft, foreign):
        with pytest.raises(Http404):
            queries.find_material(asking(world), hidden.public_id)
    assert list(context_of(show_material, asking(world, world.coordination), draft.public_id)["workshops"]) == [
        world.later
    ]
    with denied("It is a draft"):
        actions.WORKFLOW.withdraw(item=draft, reason="Ajeno", **world.by)
    manage(world, actions.choose_materials, workshop=world.classroom, materials=[shown])
    assert traces(world.classroom, "training.materials-chosen") == [{"materials": [shown.public_id]}]
    manage(world, actions.WORKFLOW.delete, item=draft)
    assert (
        traces(draft, "training.material-drafted")
        == traces(draft, "training.material-deleted")
        == [{"title": "Borrador"}]
    )
    actions.save_material(
        jurisdiction=world.jurisdiction,
        material=shown,
        values={"link": "HTTP://example.org", "reason": "Movido"},
        **world.by,
    )
    assert (Material.objects.count(), File.objects.count()) == (3, 0)


def test_a_licence_that_forbids_commerce_is_not_open():
    assert [Material(licence=one).is_open for one in ("cc-by-4.0", "cc-by-nc-sa-4.0")] == [True, False]


def test_a_withdrawn_material_is_kept_out_of_sight_until_it_returns_or_is_erased(world, at, client):
    made = worlds.material(world, at, **upload(b"Primera"))
    page, file = made.get_absolute_url(), made.address
    withdraw, publish, erase = map(made.get_step_url, ("withdraw", "publish", "delete"))
    keeper = Client()
    keeper.force_login(world.coordination.user)

    assert publish in keeper.post(withdraw, {"reason": "Sobra."}, follow=True).text
    assert [one.get(file).status_code for one in (client, keeper)] == [404, 404]
    assert [one for one in (file, made.credit, publish, erase) if one in client.get(page).text] == []
    keeper.post(publish, {"reason": "No sobraba."})
    assert b"".join(client.get(file)) == b"Primera"

    assert erase in keeper.post(withdraw, {"reason": "Ajeno."}, follow=True).text
    assert "Su archivo se borra" in keeper.get(erase).text
    with denied(""):
        actions.WORKFLOW.erase(item=made, actor=world.liaison, at=at)
    assert File.objects.count() == 1
    assert publish not in keeper.post(erase, follow=True).text
    assert (File.objects.count(), keeper.post(publish, {"reason": "Vuelve."}).status_code) == (0, 403)


def test_a_tick_erases_a_wrong_file_as_it_is_withdrawn(world, at, client):
    made = worlds.material(world, at, **upload(b"Primera"))
    client.force_login(world.coordination.user)

    left = client.post(made.get_step_url("withdraw"), {"reason": "Ajeno.", "erase": "on"}, follow=True).text

    assert (File.objects.count(), made.get_step_url("publish") in left) == (0, False)


@pytest.mark.slow
def test_its_keepers_find_a_withdrawn_material_while_it_can_come_back(standing, db):
    material, keeper = standing.material, Client()
    keeper.force_login(standing.coordination.user)
    by = {"item": material, "actor": standing.coordination, "at": clock.now()}
    actions.WORKFLOW.withdraw(reason="Sobra.", erase=False, **by)

    listed = [material.get_absolute_url() in one.get("/nl/materiales/").text for one in (keeper, Client())]

    assert listed == [True, False]
