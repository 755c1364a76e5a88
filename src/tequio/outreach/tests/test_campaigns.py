"""Under a communication strategy…"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from django.core import mail
from django.core.exceptions import ValidationError
from hypothesis import given
from hypothesis import strategies as st
from icalendar import Calendar

from tequio.gatherings.tests import worlds as gatherings
from tequio.kit import clock
from tequio.kit.policy import Held, Refused
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.campaigns import actions, imports, queries, slots
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.campaigns.tasks import mail_poster, release_due_bulletins
from tequio.outreach.tests.worlds import browse
from tequio.outreach.tests.worlds_campaigns import draft, published
from tequio.people.electoral.queries import held_items, list_stopped
from tequio.people.tests import worlds as people
from tequio.people.tests import worlds_electoral as electoral

AT = datetime(2024, 2, 28, 17, tzinfo=UTC)
FIRST, LAST = date(2024, 3, 1), date(2024, 6, 2)
MARCH = datetime(2024, 3, 5, 17, tzinfo=UTC)
CALENDAR = "/nl/calendario-de-difusion"


@pytest.fixture
def world(db: None) -> Iterator[Any]:
    made = people.nuevo_leon(AT)
    made.campaign, made.by = published(made, Campaign, AT), {"actor": made.coordination, "at": AT}
    with clock.frozen(AT):
        yield made


def schedule(world: Any, **more: Any) -> Bulletin:
    return actions.schedule_bulletin(bulletin=draft(world, Bulletin, AT, **{"on": MARCH.date()} | more), **world.by)


def run_job(at: datetime) -> set[str]:
    """Return the titles of all that has been released after a run."""
    with clock.frozen(at):
        release_due_bulletins.call()
    return set(Bulletin.objects.exclude(released_on=None).values_list("title", flat=True))


@pytest.mark.postgres
def test_a_post_is_private_until_its_day_begins_in_its_place(world: Any) -> None:
    post, midnight = schedule(world), datetime(2024, 3, 5, 6, tzinfo=UTC)
    actions.schedule_bulletin(bulletin=schedule(world, title="Ya no"), is_scheduled=False, **world.by)
    pages = [CALENDAR + end for end in ("/", ".csv", ".ics")] + [world.campaign.get_absolute_url(), "/nl/difusion/"]

    assert run_job(midnight - timedelta(seconds=1)) == set()
    assert not any(post.title in browse().get(one).text for one in pages)
    assert len(Calendar.from_ical(browse(world.coordination).get(pages[2]).text).walk("VEVENT")) == 2
    with pytest.raises(Refused):
        WORKFLOW.publish(item=post, **world.by)
    with pytest.raises(Refused):
        actions.release_bulletin(bulletin=post, **world.by)
    assert run_job(midnight) == {post.title}
    assert all(post.title in browse().get(one).text for one in pages)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_period_holds_what_is_public_and_the_calendar_says_so_beforehand(world: Any) -> None:
    electoral.period(world, AT, FIRST, LAST)
    held, signed, reworded = (schedule(world, title=one) for one in ("Retenida", "Firmada", "Cambiada"))
    inside = schedule(world, title="Interna", channel="internal", audience="servants")
    schedule(world, title="En julio", on=date(2024, 7, 1))
    for one in (signed, reworded):
        electoral.sign(world, one.urn, AT)
    WORKFLOW.change(item=reworded, values={"text": "Somos los mejores."}, **world.by)

    assert browse(world.coordination).get(f"{CALENDAR}/").text.count("Retenida por la veda") == 2
    assert run_job(MARCH) == {"Firmada", "Interna"}
    assert {one.title for one in held_items().filter(state="waiting")} == {"Retenida", "Cambiada"}
    assert {one.title for one in list_stopped(world.jurisdiction, MARCH.date())} == {"Retenida", "Cambiada"}
    assert browse().get(inside.get_absolute_url()).status_code == 404
    by = {"actor": world.coordination, "at": MARCH}
    with pytest.raises(Held):
        actions.release_bulletin(bulletin=held, **by)
    for values in ({"text": "Vota."}, {"on": date(2024, 7, 1)}, {"channel": "internal"}):
        with pytest.raises(Refused):
            WORKFLOW.change(item=signed, values=values, reason="Mejor.", **by)


def test_what_missed_its_day_waits_on_the_desk_for_a_person(world: Any) -> None:
    post, later = schedule(world), MARCH + timedelta(days=2)

    assert run_job(later) == set()
    assert [one.what for one in slots.list_unreleased(world.coordination, later)] == [post.title]
    assert actions.release_bulletin(bulletin=post, actor=world.coordination, at=later).released_on == later.date()
    assert slots.list_unreleased(world.coordination, later) == []


def test_nothing_leaves_of_a_strategy_that_was_withdrawn(world: Any) -> None:
    schedule(world)
    WORKFLOW.withdraw(item=world.campaign, reason="Cambió el plan.", **world.by)

    assert run_job(MARCH) == set()


@pytest.mark.postgres
def test_the_coordination_posts_what_nobody_else_does(world: Any) -> None:
    posts = schedule(world), schedule(world, institution=world.institutions.culture)

    assert [queries.find_posters(one, FIRST) for one in posts] == [{"coordinacion@nl.example"}, {"enlace@nl.example"}]


@pytest.mark.postgres
def test_a_mail_that_waited_carries_no_words_that_were_corrected_withdrawn_or_are_stale(world: Any) -> None:
    post = actions.release_bulletin(bulletin=draft(world, Bulletin, AT), **world.by)
    WORKFLOW.change(item=post, values={"text": "Palabras nuevas."}, reason="Errata.", **world.by)
    mail_poster.call(post.pk, "hoy@nl.example")
    with clock.frozen(MARCH):
        mail_poster.call(post.pk, "tarde@nl.example")
    WORKFLOW.withdraw(item=post, reason="Sobra.", **world.by)
    mail_poster.call(post.pk, "retirada@nl.example")

    assert [(one.to, "Palabras nuevas." in one.body) for one in mail.outbox] == [(["hoy@nl.example"], True)]


def test_no_draft_is_named_in_public_or_lost_with_another(world: Any) -> None:
    private = draft(world, Campaign, AT)
    with pytest.raises(Refused):
        published(world, Handout, AT, campaign=private)
    with pytest.raises(Refused):
        WORKFLOW.delete(item=private, **world.by)
    with pytest.raises(Refused):
        draft(world, Launch, AT, gathering=gatherings.session(world, AT))


def test_a_correction_needs_its_reason_and_the_newest_revision(world: Any) -> None:
    for more in ({}, {"reason": "Errata.", "revision": 7}):
        with pytest.raises(Refused):
            WORKFLOW.change(item=world.campaign, values={"title": "Otra"}, **more, **world.by)


@pytest.mark.slow
@pytest.mark.parametrize(("third", "is_same"), [("2024-02-28", True), ("29/02/2024", False), ("", False)])
def test_a_presentation_says_whether_all_portals_had_it_on_one_day(world: Any, third: str, is_same: bool) -> None:
    portals = imports.read_portals(f"A; a.example; 28/02/2024\r\nB\tb.example\t28-02-2024\nC; c.example; {third}")
    met = gatherings.report(gatherings.session(world, AT, url="https://video.example/1"), world, AT)
    page = browse().get(published(world, Launch, AT, gathering=met, portals=portals).get_absolute_url()).text

    assert ("En todos los portales el mismo día" in page, "No todos los portales" in page) == (is_same, not is_same)
    assert all(one in page for one in ("Biblioteca Central", "https://video.example/1", "<dd>10</dd>"))
    assert imports.read_portals(imports.write_pasted(portals)) == portals


def test_a_press_release_is_held_and_the_bare_facts_are_not(world: Any) -> None:
    met = gatherings.report(gatherings.session(world, AT), world, AT)
    electoral.period(world, AT, FIRST, LAST)

    assert published(world, Launch, MARCH, gathering=met, release="").is_public
    with clock.frozen(MARCH):
        assert published(world, Handout, MARCH).is_public
    with pytest.raises(Held):
        published(world, Launch, MARCH, gathering=met)


@pytest.mark.slow
def test_a_refusal_promises_no_legal_office_that_is_not_there(world: Any) -> None:
    met = gatherings.report(gatherings.session(world, AT), world, AT)
    electoral.period(world, AT, FIRST, LAST)

    for said in ("nadie podría dar el visto bueno", "pendientes del área jurídica"):
        with pytest.raises(Held) as held:
            published(world, Launch, MARCH, gathering=met)
        assert said in held.value.reason
        electoral.legal(world, AT)


@pytest.mark.postgres
def test_148_copies_at_the_event_and_300_afterwards_are_448(world: Any) -> None:
    met = gatherings.report(gatherings.session(world, AT), world, AT)
    later = "\n".join(f"Institución\t{n}" for n in (60, 9, 116, 25, 35, 10, 5, 40))
    published(world, Handout, AT, gathering=met, rows=imports.read_copies("Asistentes 148"))
    published(world, Handout, AT, rows=imports.read_copies(f"{later}\nTOTAL\t300"))
    draft(world, Handout, AT)

    assert [count for count, _words in queries.count_copies(world.jurisdiction)] == [448, 148, 300]


@pytest.mark.parametrize(
    "pasted",
    [
        "Entregas de 2024\r\nINSTITUCIÓN\tEJEMPLARES\r\nZona 4\t1,200\t\r\n\r\nTotal:\t1 200",
        "INSTITUCIÓN\nEJEMPLARES\nZona 4\n \n1200",
        'Zona 4,"1,200"',
        "Zona 4: 1200",
        "Quién recibió\tCuántos\nZona 4\t1200",
        "| Zona 4 | 1200 |",
    ],
)
def test_rows_are_read_as_they_are_pasted(pasted: str) -> None:
    assert imports.read_copies(pasted) == [{"recipient": "Zona 4", "copies": 1200, "area": ""}]


@pytest.mark.parametrize(
    "pasted", ["A\nB; 3", "A; 2,5", "A; -3", "A; 3\nTotal; 4", "A; 1; B; C", "A; 1\n" * 601, "Zona 4\t\nB\t3"], ids=len
)
def test_no_row_is_guessed_or_dropped(pasted: str) -> None:
    with pytest.raises(ValidationError):
        imports.read_copies(pasted)


_NAMES = st.text('añ 4;,|":', max_size=12).map(lambda one: " ".join(one.split()))
_ROWS = st.fixed_dictionaries({"recipient": _NAMES.filter(bool), "copies": st.integers(1, 10**6), "area": _NAMES})


@pytest.mark.slow
@given(st.lists(_ROWS, max_size=4))
def test_rows_come_back_from_a_correction_as_they_were(rows: list[dict[str, Any]]) -> None:
    assert imports.read_copies(imports.write_pasted(rows)) == rows
