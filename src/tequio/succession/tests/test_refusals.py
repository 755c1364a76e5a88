"""Whoever writes down the end of an institution is told that…"""

from __future__ import annotations

from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.people.tests import worlds as people
from tequio.succession import actions
from tequio.succession.forms import SuccessionForm
from tequio.succession.tests import worlds
from tests.refusals import refused


@pytest.fixture
def world(db, at):
    return people.nuevo_leon(at)


def test_its_decree_is_cited_whole_and_holds_no_personal_data(world, at, settings, tmp_path):
    settings.FILES_ROOT = tmp_path
    draft = partial(worlds.draft, world.institutions.culture, world.institutions.participation, at=at)
    for field, nothing in (("decree_title", " "), ("gazette", " "), ("published_on", None)):
        with refused("A decree is cited by", field):
            draft(**{field: nothing})
    with refused("personal data", "upload"):
        draft(upload=SimpleUploadedFile("decreto.txt", b"CURP: XEXX010101HNEXXXA4"))


def test_what_it_holds_goes_to_a_successor_that_its_draft_names(world, at):
    bodies, by = world.institutions, {"actor": world.coordination, "at": at}
    with refused("Name one successor", "successor"):
        worlds.draft(bodies.culture, **by)
    draft = worlds.draft(bodies.culture, bodies.participation, **by)
    with refused("among the successors"):
        actions.allot_holdings(succession=draft, choices={"post": bodies.monitoring.public_id}, **by)
    actions.WORKFLOW.delete(item=draft, **by)
    with refused("removed it meanwhile"):
        actions.allot_holdings(succession=draft, choices={}, **by)


def test_a_person_is_no_successor(world):
    said = {"name": "Instituto de las Artes", "other_names": "Lic. Fulana Mengana"}
    form = SuccessionForm(said, None, institution=world.institutions.culture, succession=None)
    assert "Lic. Fulana Mengana" in form.errors["other_names"][0]
    assert "name" not in form.errors
