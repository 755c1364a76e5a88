"""Where the law reaches the lab…"""

from __future__ import annotations

import json
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
from django.core import mail
from django.db import connection, transaction

from tequio.catalogue.actions import withdraw_version
from tequio.catalogue.erasure.actions import erase_version, repeat_erasure
from tequio.catalogue.erasure.queries import quoting_tables
from tequio.catalogue.tests import worlds as catalogue
from tequio.catalogue.tests.worlds_leaks import PLANTED, find_planted
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied, Held, Refused
from tequio.lab import actions, queries
from tequio.lab.charts.models import Chart
from tequio.lab.initiatives.models import Initiative
from tequio.lab.maps.actions import ask_reading
from tequio.lab.maps.models import Map
from tequio.lab.models import Work
from tequio.lab.programme.models import Challenge
from tequio.lab.questions.models import Asking, SavedQuestion
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.pinning import pin_addresses
from tequio.lab.stories.queries.rerunning import rerun_story
from tequio.lab.tests import worlds, worlds_maps, worlds_programme
from tequio.lab.tests.worlds import INITIATIVE, browse
from tequio.people.tests import worlds_electoral as electoral
from tequio.record import queries as record

WISH = f"agrupar=sector&sector={PLANTED}"


@pytest.fixture
def world(db: None, at: datetime) -> Any:
    made = worlds.build(at)
    made.by = {"actor": made.coordination, "at": at}
    return made


def quote_leak(world: Any, at: datetime) -> list[Any]:
    """Put a cell and a column of a leak in works of each kind and state; return the published ones."""
    clean, author = worlds_maps.write_neighbourhoods(), world.citizen
    world.leak = leak = worlds.publish_data(world, at, clean.replace("colonia", PLANTED).replace("Centro", PLANTED))
    mended = catalogue.publish(world, leak.dataset, at, clean)
    told, asked = {"title": f"De {PLANTED}", "version": leak}, Asking(leak, WISH).get_absolute_url()
    chart = worlds.publish(world, at, Chart, author, **told, wish=WISH, reflection=PLANTED)
    question = worlds.publish(world, at, SavedQuestion, **told, sql=f"SELECT {PLANTED} FROM data")
    drawn = worlds_maps.publish_map(world, at, leak)
    text = f"""Eran [cifra 1] ([véase]({asked})), y son [cifra 2].\n\n{drawn.get_absolute_url()}\n
[cifra 1]: {asked}#fila={PLANTED} "De {PLANTED}"
[cifra 2]: {Asking(mended, "medir=horas_con_agua.suma").get_absolute_url()}
[tabla 9]: {asked} "Sin usar: {PLANTED}\""""
    story = worlds.publish(world, at, Story, author, title="El agua", text=pin_addresses(text, world.jurisdiction))
    linked = worlds.publish(world, at, Initiative, **INITIATIVE, link=f"https://nl.example{asked}")
    world.other = worlds.publish(world, at, Chart, author, title="Otra", version=mended, wish="agrupar=sector")
    for work, values in ((story, {"text": f"Ojo. {story.text}"}), (world.other, told)):
        actions.WORKFLOW.change(item=work, values=values, reason="Mejor.", actor=author, at=at)
    worlds.draft(world, at, Chart, author, **told, wish=WISH)
    actions.WORKFLOW.withdraw(item=worlds.publish(world, at, Chart, **told), reason="Repetida.", **world.by)
    return [chart, question, drawn, story, linked]


@pytest.mark.slow
@pytest.mark.postgres
def test_an_erased_version_leaves_no_word_in_any_work(world: Any, at: datetime, tmp_path: Path) -> None:
    works = chart, question, _map, story, _linked = quote_leak(world, at)
    withdraw_version(version=world.leak, reason="Por revisar.", **world.by)
    with pytest.raises(Denied):
        actions.clear_work(work=chart, version=world.leak, is_repeated=False, **world.by)
    electoral.period(world, at, at.date(), at.date())
    drain()
    urls = [*(one.address("work_text") for one in works), "/api/v1/works", chart.get_absolute_url()]
    assert all(PLANTED in browse().get(one).text for one in urls)
    held = find_planted(tmp_path) & set(connection.introspection.django_table_names())
    assert {one for one in held if "catalogue" not in one} <= {one for some in quoting_tables.ask() for one in some}
    mail.outbox.clear()

    erase_version(version=world.leak, reason="Tenía un domicilio.", actor=world.liaison, at=at)

    urls += [one.get_absolute_url() for one in works]
    assert not [one for one in urls if PLANTED in browse().get(one).text]
    drain()
    assert find_planted(tmp_path) == set()
    assert ["Se borró" in one.body for one in mail.outbox if one.to == [world.citizen.user.email]] == [True, True]
    for work in works:
        work.refresh_from_db()
        signed = json.loads(bytes(record.feed().filter(subject=work.urn).latest("seq").entry))["data"]
        text = {} if work in (chart, question) else {"text": hash_text(browse().get(work.address("work_text")).text)}
        assert signed == text | {"why": hash_text(work.reason)}
    assert "/)), y son [cifra 2]." in story.text
    assert "horas_con_agua.suma" in story.text
    assert story.proposal["text"] == f"Ojo. {story.text}"
    assert [one.pk for one in queries.waiting_works(world.jurisdiction)] == [story.pk]
    assert Chart.objects.get(state="published").write_text() == world.other.write_text()
    assert [one.pin.name for one, _why in rerun_story(story, "")["broken"]] == ["cifra 1"]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_restore_erases_the_same_words_and_states_nothing(world: Any, at: datetime, tmp_path: Path) -> None:
    def read_works() -> list[Any]:
        return [(one.state, one.reason, queries.read_whole(one).write_text()) for one in Work.objects.order_by("pk")]

    quote_leak(world, at)
    drain()
    leak, facts = world.leak, record.feed().count()
    with transaction.atomic():
        erase_version(version=leak, reason="Tenía un domicilio.", **world.by)
        signed = read_works()
        transaction.set_rollback(True)

    repeat_erasure(dataset=leak.dataset.urn, version=leak.urn, source=leak.source_sha256, actor=SYSTEM, at=at)
    drain()

    assert (read_works(), record.feed().count(), find_planted(tmp_path)) == (signed, facts, set())


def test_no_map_keeps_a_copy_of_this_sites_own_rows(world: Any, at: datetime, settings: Any) -> None:
    with pytest.raises(Refused, match="este sitio"):
        ask_reading(work=worlds.draft(world, at, Map, title="Agua"), url=f"{settings.BASE_URL}/nl/capas/", **world.by)


@pytest.mark.slow
def test_an_electoral_period_holds_a_call_and_nothing_that_inhabitants_made(world: Any, at: datetime) -> None:
    programme = worlds_programme.find_programme(world, at)
    electoral.period(world, at, at.date(), at.date())
    call = worlds.draft(world, at, Challenge, title="Ven", programme=programme, opens_on=at.date())

    sent = {"step": "publish", "revision": call.revision}
    with clock.frozen(at):
        assert "veda" in browse(world.coordination).post(call.address("move_work"), sent, follow=True).text
    assert browse().get(call.get_absolute_url()).status_code == 404
    assert worlds.publish(world, at, Initiative, world.citizen, **INITIATIVE).stands

    assert electoral.sign(world, call.urn, at)
    assert actions.WORKFLOW.publish(item=call, **world.by).stands
    for work in (call, programme):
        with pytest.raises(Held):
            actions.WORKFLOW.change(item=work, values={"summary": "El mejor gobierno."}, reason="Faltaba.", **world.by)
    assert not actions.WORKFLOW.withdraw(item=call, reason="Se pospone.", **world.by).stands
