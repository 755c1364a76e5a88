"""In the laboratory…"""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse
from django.utils import translation

from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.part import every_part
from tequio.lab import actions
from tequio.lab.initiatives.models import Initiative
from tequio.lab.initiatives.vocab import MOST_SOURCES
from tequio.lab.maps import actions as maps
from tequio.lab.maps.forms import ServerForm
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries.layers import read_copy
from tequio.lab.pilots import actions as pilots
from tequio.lab.pilots.forms import LONGEST_LINE, EvaluatingForm
from tequio.lab.pilots.models import Prototype
from tequio.lab.pilots.vocab import MOST_EDITIONS, MOST_MATERIALS
from tequio.lab.programme.actions import assign_mentor
from tequio.lab.programme.models import Mentor
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Unanswered, write_sql
from tequio.lab.stories.forms import FigureForm
from tequio.lab.stories.queries.cells import Cells
from tequio.lab.tests import worlds, worlds_maps, worlds_pilots
from tequio.lab.tests.worlds_programme import join, make_space, make_team
from tequio.people.actions import add_institution
from tequio.people.actions.places import choose_parts
from tequio.people.tests import worlds as people
from tequio.web.problems import Unavailable
from tests.refusals import assert_barred, denied, refused

pytestmark = pytest.mark.django_db


@pytest.fixture
def world(at):
    return worlds.build(at)


def locate(name, work) -> str:
    return reverse(f"lab:{name}", args=["nl", work.public_id])


def test_an_initiative_cites_only_so_many_sources_and_goes_back_with_a_reason(world, at) -> None:
    draft = partial(worlds.draft, world, at, Initiative, world.citizen, **worlds.INITIATIVE)
    with refused("that matter most", "sources"):
        draft(sources=[str(one) for one in range(MOST_SOURCES + 1)])
    sent = actions.send_work(work=draft(), actor=world.citizen, at=at)
    with refused("what must change", "reason"):
        actions.return_work(work=sent, reason=" ", actor=world.coordination, at=at)


def test_a_space_says_where_it_is_unless_it_is_virtual(world, at) -> None:
    with refused("Say where it is", "venue"):
        make_space(world, at, venue="")
    make_space(world, at, venue="", presence="remote")


def test_joining_a_team_takes_an_account_and_room(world, at, monkeypatch) -> None:
    monkeypatch.setattr("tequio.lab.programme.vocab.MOST_MEMBERS", 1)
    team = make_team(world, at)
    with denied("Sign in first"):
        join(team, people.STRANGER, at)
    join(team, world.liaison, at)
    with refused("at most 1 members"):
        join(team, world.monitoring, at)


def test_a_team_gets_a_mentor_once_who_may_leave_it(world, at) -> None:
    team = make_team(world, at)
    mentor = worlds.publish(world, at, Mentor, world.monitoring, title="Mapas", programme=team.challenge.programme)
    assign_mentor(team=team, mentor=mentor, actor=world.coordination, at=at)
    with refused("team that does not have it", "mentor"):
        assign_mentor(team=team, mentor=mentor, actor=world.coordination, at=at)
    for who, left in ((world.liaison, 1), (world.monitoring, 0)):
        worlds.browse(who).post(locate("roster", team), {"step": f"release:{mentor.public_id}"})
        assert team.mentors.count() == left


def test_a_pilot_uses_a_few_materials_of_its_place_and_a_prototype_has_only_so_many_versions(at) -> None:
    world = worlds_pilots.with_pilot(at)
    for field in ("sources", "maps"):
        with refused("that matter most", field):
            worlds_pilots.open_pilot(world, at, **{field: [f"{world.pilot.urn}{n}" for n in range(MOST_MATERIALS + 1)]})
        with refused("the available options", field):
            worlds_pilots.open_pilot(world, at, **{field: [world.pilot.urn]})
    draft = partial(worlds.draft, world, at, Prototype, pilot=world.pilot, **worlds_pilots.PROTOTYPE)
    editions = [worlds_pilots.EDITION | {"on": "2023-06-12"}] * (MOST_EDITIONS + 1)
    with refused("versions: begin another"):
        draft(editions=editions)
    draft(editions=editions[1:])


def test_an_evaluation_needs_short_criteria_a_day_to_come_and_a_place_that_evaluates(at) -> None:
    world = worlds_pilots.with_pilot(at)
    with translation.override("en"), clock.frozen(at):
        errors = EvaluatingForm(
            {"criteria": "a" * (LONGEST_LINE + 1), "ends_on": "2023-06-11"}, pilot=world.pilot
        ).errors
        assert "Write each criterion in" in errors["criteria"][0]
        assert "That day has passed" in errors["ends_on"][0]
    used = [one.code for one in every_part() if "evaluations" not in (one.code, one.needs)]
    choose_parts(jurisdiction=world.jurisdiction, used=used, actor=world.coordination, at=at)
    with refused("Evaluations are not used here"):
        worlds_pilots.evaluate(world, at)
    address = reverse("lab:evaluate_pilot", args=[world.jurisdiction.slug, world.pilot.public_id])
    assert_barred(world.coordination, address, "Evaluations are not used here")


def test_a_pilot_is_offered_to_whoever_can_answer_and_adopted_for_a_day_to_come(at) -> None:
    world = worlds_pilots.with_offer(at)
    empty = add_institution(
        jurisdiction=world.jurisdiction, name="Instituto del Agua", sector="government", actor=SYSTEM, at=at
    )
    with refused("invite its liaison first", "institution"):
        worlds_pilots.offer(world, at, empty)
    by = {"handover": world.handover, "actor": world.liaison, "at": at}
    with refused("one from the list", "answer"):
        pilots.answer_handover(answer="maybe", reason="Nos sirve.", **by)
    pilots.answer_handover(answer="accepted", reason="Nos sirve.", **by)
    with refused("That day has passed", "ends_on"):
        pilots.adopt_as_milestone(commitment=world.lab, title="Avisar", ends_on=at.date() - timedelta(days=1), **by)
    browser = worlds.browse(world.liaison)
    assert browser.get(locate("plan_handover", world.handover), {"como": "otro"}).status_code == 404
    assert browser.get(locate("pilot_proof", world.handover)).status_code == 404


@pytest.mark.slow
def test_a_map_keeps_only_so_many_private_copies_and_has_no_drawing_once_withdrawn(
    world, at, client, monkeypatch
) -> None:
    monkeypatch.setattr(maps, "MOST_PRIVATE_COPIES", 1)
    work = worlds_maps.publish_map(world, at)
    worlds_maps.keep_copy(work, world.coordination, at)
    with refused("1 unpublished copies"):
        worlds_maps.keep_copy(work, world.coordination, at)
    assert client.get(locate("map_drawing", work)).status_code == 200
    actions.WORKFLOW.withdraw(item=work, reason="Tenía errores.", actor=world.coordination, at=at)
    assert client.get(locate("map_drawing", work)).status_code == 404


def test_a_layer_needs_a_whole_address_and_a_lost_copy_is_said_to_be_unreadable() -> None:
    with translation.override("en"):
        assert "full address" in ServerForm({"url": "example.org/wms"}, Map(), None).errors["url"][0]
        with pytest.raises(Unavailable, match="cannot be read now"):
            read_copy("0" * 64)


def test_a_number_of_a_story_is_one_cell_that_has_a_value() -> None:
    names, rows = ["municipio", "costo"], [["Apodaca", "5"], ["Linares", ""], ["García", "1"], ["García", "2"]]
    cells = Cells("Costos", names, names, [False, True], [row[0] for row in rows], rows, is_cut=False)
    assert cells.pick_cell({"fila": "Apodaca"}) == ("5", "Apodaca")
    for details, words in (
        ({"columna": "edad"}, "no column “edad”"),
        ({"fila": "Mina"}, "exactly one row of “Mina”"),
        ({"fila": "García"}, "exactly one row of “García”"),
        ({"fila": "Linares"}, "no value for this number"),
    ):
        with refused(words):
            cells.pick_cell(details)


@pytest.mark.slow
def test_a_question_without_an_answer_is_not_inserted_into_a_story(world, at, settings) -> None:
    settings.DATA_UPLOAD_MAX_NUMBER_FIELDS = 2
    version = worlds.publish_data(world, at)
    for wish, words in (
        ("municipio=Mina", "no value for this number"),
        ("edad=3", "no column “edad”"),
        ("tema=a&tema=b&tema=c", "leads to something that has changed or is not published"),
    ):
        said = {"address": Asking(version, wish).get_absolute_url(), "sort": "cifra"}
        form = FigureForm(said, place=world.jurisdiction, actor=world.citizen)
        assert form.is_valid()
        with refused(words):
            form.insert_into("", "")


@pytest.mark.slow
def test_a_number_that_no_column_can_hold_is_not_written_as_sql(world, at) -> None:
    with pytest.raises(Unanswered, match="reportes") as raised:
        write_sql(Asking(worlds.publish_data(world, at), f"reportes={'9' * 40}"))
    assert raised.value.__context__.code == "question-number"
