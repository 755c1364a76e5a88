"""A body ends in the middle of a period, with evidence, questions and a seat in a called session; the next day…"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.core.cache import cache
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.contributions.tests import worlds as asking
from tequio.forum import actions as forum
from tequio.forum.models import Seat
from tequio.forum.sessions.queries import read_addressees
from tequio.forum.tests import worlds as bodies
from tequio.jobs import worker
from tequio.jobs.queries import Row
from tequio.kit import clock
from tequio.notices.actions import follow
from tequio.notices.tasks import tell_readers
from tequio.people.models import Institution
from tequio.people.queries import Visitor, duties_of, tenures_at
from tequio.people.tests import worlds as people
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tequio.succession import actions, queries, tasks
from tequio.succession.holdings import find_lots
from tequio.succession.models import Succession
from tequio.succession.tests.worlds import DECREE, end
from tequio.tracking import actions as tracking
from tequio.tracking.queries import Span, owed_in
from tequio.tracking.tests import worlds
from tests.browser import LOOKS, Visit, axe, overflow

pytestmark = pytest.mark.slow

DAY, HEIR = timedelta(days=1), "Agencia de las Artes"


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    """The eve of the end of Culture. Four citizens follow it, its commitment, its place, and all three."""
    with clock.frozen(at):
        w = worlds.nuevo_leon(at)
        w.old, w.by, w.step = (
            w.institutions.culture,
            {"actor": w.coordination, "at": at},
            worlds.milestone(w.lab, "Convenios"),
        )
        span = Span("Verano", date(2023, 5, 1), date(2023, 7, 31), date(2023, 8, 1), date(2023, 8, 15))
        tracking.lay_periods(plan=w.plan, spans=[span], **w.by)
        w.piece = worlds.hand_in(w.step, w.liaison, at, kind="agreement")
        w.asked = [asking.ask(w, one, at, text=f"¿Cómo va {one}?")[0] for one in (w.old, w.lab)]
        w.board = bodies.secretariat(w, at, seats=4)
        w.session = bodies.called(w.board, at + 5 * DAY)
        w.readers = []
        for number, things in enumerate(([w.old], [w.lab], [w.jurisdiction], [w.old, w.lab, w.jurisdiction])):
            citizen = Visitor(people.account(f"vecina{number}@example.org", at))
            w.readers.append(citizen.user.email)
            for thing in things:
                follow(subject=thing.urn, rhythm="at-once", language="es-mx", actor=citizen, at=at)
        Row.objects.all().delete()  # the mails of all that are no part of this story
        yield w


def hear_news(w: SimpleNamespace, at: datetime) -> list[list[str]]:
    """Send what is due soon after an instant, and return the lines of news that each citizen got."""
    mail.outbox.clear()
    with clock.frozen(at + timedelta(minutes=30)):
        tell_readers.call()
        worker.drain()
    texts = ("\n".join(str(one.body) for one in mail.outbox if one.to == [reader]) for reader in w.readers)
    return [[line for line in text.splitlines() if line.startswith("· ") and " — " in line] for text in texts]


def live_next_day(w: SimpleNamespace, at: datetime) -> None:
    """Let the day come, and see that each citizen is told once and that somebody answers for each thing."""
    assert [len(lines) for lines in hear_news(w, at - DAY)[:2]] == [0, 0]
    tasks.enact_due.call()
    for (line,) in hear_news(w, at):
        assert f"dejó de existir el 13 de junio de 2023. Su sucesora principal es la {HEIR}." in line
    tasks.enact_due.call()
    tasks.sweep_leftovers.call()
    assert hear_news(w, at + timedelta(hours=1)) == [[]] * 4

    made = queries.successions().get()
    assert (find_lots(made), tenures_at(w.liaison.user, at)) == ([], [])
    assert {f"{one.urn}:answer" for one in w.asked} <= {one.uid for one in duties_of(w.coordination, at)}
    heir = worlds.also(w, "liaison", made.successor, at)
    assert owed_in(w.plan.periods.get(), at=at, institution=heir.institution_id)
    worlds.accept(w.piece, w.coordination, at)
    worlds.report(w.step, "in-progress", heir, at)
    for one in w.asked:
        asking.answer(one, heir, at)
    seat = Seat.objects.get(institution=w.institutions.monitoring)
    values = {"title": "Titular", "office": w.monitoring.office}
    titular = forum.seat_holder(seat=seat, values=values, actor=w.coordination, at=at)
    assert titular in [one.holder for one in read_addressees(w.session, at=at) if one.is_owed]

    asking.ask(w, made.successor, at)
    later = "\n".join(hear_news(w, at + timedelta(hours=2))[0])
    assert all(words in later for words in ("Convenios", HEIR))
    assert any(HEIR.upper() in one.body for one in mail.outbox if one.to == w.readers[:1])


@pytest.mark.postgres
def test_everything_has_somebody_and_each_citizen_is_told_once(world: SimpleNamespace, at: datetime) -> None:
    other = world.institutions.monitoring
    end(world.old, HEIR, other, on=at.date() + DAY, choices={"seats": other}, **world.by)

    with clock.frozen(at + DAY):
        live_next_day(world, at + DAY)


@pytest.mark.one_database
def test_the_monitor_is_silent_until_the_site_tells_it_otherwise(
    live_server: Any, settings: Any, tmp_path: Path, at: datetime
) -> None:
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"

    def find_lies(state: str) -> str:
        cache.clear()
        how = Asked(pages=5, files=0, per_minute=1_000_000, rest=lambda _seconds: None)
        found = watch(live_server.url, tmp_path / state, how, edition="", now=clock.now)
        return " ".join(str(dict(one.values)) for one in found.findings if one.verdict == "SAYS OTHERWISE")

    with clock.frozen(at):
        w = people.nuevo_leon(at)
        by, known = {"actor": w.coordination, "at": at}, w.institutions
        actions.WORKFLOW.withdraw(item=end(known.culture, HEIR, on=at.date() + DAY, **by), reason="No.", **by)
        made = end(known.culture, HEIR, known.participation, **by)
        decree = {"upload": SimpleUploadedFile("decreto.txt", b"Se extingue.")}
        actions.correct_citation(succession=made, decree=decree, reason="Faltaba.", **by)
        end(known.coordination, HEIR, **by)
        keeper.settle(at=at)
        assert find_lies("honest") == ""

        Succession.objects.filter(pk=made.pk).update(gazette="Otra gaceta")
        Institution.objects.filter(pk=known.monitoring.pk).update(ended_on=at.date())
        lies = find_lies("lying")
    assert made.public_id in lies
    assert known.monitoring.public_id in lies


@pytest.mark.soak
@pytest.mark.browser
def test_it_was_done_without_javascript_and_the_old_page_leads_on(
    visit: Visit, world: SimpleNamespace, at: datetime
) -> None:
    client, other = Client(), world.institutions.monitoring.name
    client.force_login(world.coordination.user)
    cookies = {"sessionid": client.cookies["sessionid"].value}
    page = visit(world.old.get_absolute_url(), cookies=cookies, javascript=False)

    def go_on(button: str) -> None:
        seen = visit(page.url, cookies=cookies, look=LOOKS[0])
        assert (axe(seen), overflow(seen)) == ([], 0)
        page.click(f"text={button}")

    go_on("Registrar su extinción")
    for name, value in (DECREE | {"ends_on": "2023-06-13", "name": HEIR}).items():
        page.fill(f"main [name={name}]", str(value))
    page.click("text=Tiene más de una sucesora")
    page.get_by_role("checkbox", name=other).check()
    go_on("Guardar y seguir")
    page.select_option("[name=seats]", label=other)
    go_on("Guardar y seguir")
    assert world.liaison.user.email in page.inner_text("main")
    page.check("[name=is_sure]")
    go_on("Confirmar la sucesión")
    assert "dejará de existir el 13 de junio de 2023" in page.inner_text("main")
    assert page.get_by_role("link", name="Invitar a alguien").is_visible()

    with clock.frozen(at + DAY):
        live_next_day(world, at + DAY)
        page = visit(world.old.get_absolute_url(), look=LOOKS[0])
        assert " ".join(page.inner_text(".answer").split()) == f"¿Quién es responsable hoy? {HEIR}"
        for link, words in (("text=El decreto, y qué pasó a quién", world.lab.title), (".answer a", "Lo que hereda")):
            assert (axe(page), overflow(page)) == ([], 0)
            page.click(link)
            assert words in page.inner_text("main")
