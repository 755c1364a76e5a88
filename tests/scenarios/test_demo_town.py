"""The demo's invented town: it runs on whichever day it is built, and each role can follow its tour."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.config import demo
from tequio.config.dating import fill_dates, find_working_day, list_holidays
from tequio.contributions.models import Contribution
from tequio.forum.acts.models import Act
from tequio.forum.sessions.models import Session
from tequio.gatherings.models import Gathering, Lesson
from tequio.kit import clock
from tequio.people.models import Jurisdiction, User
from tequio.plans.models import Commitment, Milestone, PublicReview
from tequio.portal.models import CommitmentTally
from tequio.portal.vocab import DEMO_TOWN
from tequio.tracking.formats.models import FilledFormat, ObservationWindow
from tequio.tracking.models import Assessment, Evidence, Period
from tequio.tracking.queries import late_milestones

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
TOUR = "/inicio/recorrido/"
# Each weekday; 29 February, the ends of a month and a year, holidays, and an evening that is tomorrow in UTC.
DAYS = ["2028-02-29T18", "2027-01-01T03", "2027-01-01T18", "2027-02-01T07", "2027-03-31T18", "2027-05-01T18"]


@pytest.fixture(autouse=True)
def _as_demo(settings: Any) -> None:
    settings.IS_DEMO, settings.SECOND_FACTOR_REQUIRED = True, False


@pytest.fixture
def only_town(monkeypatch: pytest.MonkeyPatch) -> None:
    stories = [one for one in demo.read_stories() if one["jurisdiction"] == DEMO_TOWN]
    monkeypatch.setattr(demo, "read_stories", lambda: stories)


@pytest.fixture
def sunday() -> Iterator[datetime]:
    with clock.frozen(at := datetime.fromisoformat("2027-01-31T18:00Z")):
        yield at


def say_nothing(*_told: object) -> None:
    """Show no progress."""


def read_page(path: str, client: Client | None = None) -> Any:
    answer = (client or Client()).get(path)
    assert answer.status_code == 200, path
    return html.fromstring(answer.content)


def read_band(path: str) -> str:
    return str(read_page(path).xpath("string(//aside[@class='demo-mark'])"))


def check_promises(today: date) -> None:
    """One is postponed, one kept, one late, one unreported, and one waits for its review."""
    read_page("/")  # brings the tally up to date
    tallies = CommitmentTally.objects.filter(commitment__state="published").order_by("commitment")
    assert [(one.is_kept, one.due_on < today, one.reported_due_on < today) for one in tallies] == [
        (False, False, False),
        (True, False, False),
        (False, True, True),
        (False, True, False),
        (False, False, False),
    ]
    assert sum(one.slippage > 0 for one in Milestone.objects.exclude(original_ends_on=None)) == 1
    assert {"accepted", "returned"} < set(Evidence.objects.values_list("state", flat=True))
    (replied,) = Assessment.objects.filter(reply__isnull=False)
    assert len({one.completion for one in Assessment.objects.filter(commitment=replied.commitment)}) == 2
    closed, running = Period.objects.order_by("starts_on")
    assert (bool(closed.snapshot), running.closed_at) == (True, None)
    assert running.opens_on <= today <= running.closes_on
    observed = Contribution.objects.filter(thread__thing=ObservationWindow.objects.get().format.urn)
    assert [one.is_late for one in observed.order_by("submitted_at")] == [False, True]
    assert FilledFormat.objects.filter(response__submitted_at__isnull=False).count() == 2


def check_participation(today: date) -> None:
    waiting = Contribution.objects.filter(answered_at=None, state="shown", kind="question")
    assert (waiting.filter(due_on__lt=today).count(), waiting.filter(due_on__gte=today).count()) == (1, 1)
    assert Contribution.objects.filter(kind="dispute").exclude(answered_at=None).count() == 1
    assert Contribution.objects.filter(state="hidden").count() == 1
    assert not Contribution.objects.exclude(email="").exists()
    assert sum(one.is_open(on=today) for one in PublicReview.objects.all()) == 1
    assert Lesson.objects.filter(owner__isnull=False, settled_on=None, due_on__gt=today).count() == 1
    forum = Gathering.objects.get(kind="forum")
    assert today < forum.on <= today + timedelta(days=7)
    assert {forum.title, "¿Qué debería prometer el siguiente plan?"} <= {
        one.text_content().strip() for one in read_page("/ejemplo/").xpath("//main//a")
    }
    days = sorted(one.starts_at.date() for one in Session.objects.all())
    assert days[-2] < today < days[-1]
    assert sorted(one.is_public for one in Act.objects.all()) == [False, True, True]
    rest = Jurisdiction.objects.get(slug=DEMO_TOWN).holidays
    assert f"{today.year}-09-16" in rest
    assert all(one.weekday() < 5 and str(one) not in rest for one in [*days, forum.on])


@pytest.mark.usefixtures("only_town")
def test_its_plan_is_running_and_each_role_can_follow_its_tour(sunday: datetime) -> None:
    demo.load_plans(say_nothing)
    for link in read_page(TOUR).xpath("//main//ol//a/@href"):  # while the rest is being built
        assert Client().get(link).status_code in (200, 302), link

    passwords = {one.email: one.password for one in demo.load_demo(say_nothing)}

    check_promises(sunday.date())
    check_participation(sunday.date())
    page = read_page(TOUR)
    assert not any(word in page.text_content() for word in passwords.values())
    tours = page.xpath("//div[@class='tours']/section")
    assert [len(one.xpath(".//ol//a")) for one in tours] == [4] * 6
    for tour in tours:
        client = Client()
        for email in tour.xpath(".//code/text()"):
            assert User.objects.get(email=email).check_password(passwords[email])
            client.force_login(User.objects.get(email=email))
        for link in tour.xpath(".//ol//a/@href"):
            read_page(link, client)
    assert read_page("/").xpath("//main//a/@href")[:2] == ["/ejemplo/", TOUR]
    late = read_page("/").xpath("//svg//a[@class='some-late' or @class='most-late']")
    assert [one.xpath("string(text)") for one in late] == ["Otros"], "no real state is late for it, nor the country"
    assert "todo lo que pasa en él son inventados" in read_band("/ejemplo/")
    assert "incluyen muestras inventadas" in read_band("/")


def test_real_plans_are_never_late_and_each_band_says_what_is_invented() -> None:
    demo.load_plans(say_nothing)  # all that there is while the rest is being built

    late = late_milestones(at=clock.now()).values_list("commitment__plan__jurisdiction__slug", flat=True)
    assert set(late) == {DEMO_TOWN}
    axis = Commitment.objects.filter(plan__jurisdiction__slug="gto").earliest("pk")
    for path, words in {
        "/nl/": "solo están dos compromisos",
        "/mx/": "solo está el compromiso 13",
        axis.get_absolute_url(): "no da plazos",
        "/gto/sin-evidencia/": "no da plazos",
        "/nl/talleres/": "La asistencia es inventada",
        "/nl/cobertura/": "incluyen muestras inventadas",
        "/mx/observatorio/": "gobiernos y sus resultados son inventados",
    }.items():
        assert words in read_band(path)
        assert words in read_page(path).xpath("string(//meta[@property='og:description']/@content)")


@pytest.mark.soak
@pytest.mark.usefixtures("only_town")
@pytest.mark.parametrize("hour", DAYS)
def test_its_plan_is_running_on_any_day(hour: str) -> None:
    with clock.frozen(datetime.fromisoformat(f"{hour}:00Z")):
        demo.load_demo(say_nothing)

        check_promises(clock.today(demo.TOWN_ZONE))
        check_participation(clock.today(demo.TOWN_ZONE))


@pytest.mark.soak
@pytest.mark.usefixtures("only_town")
def test_a_build_that_is_taken_up_months_later_is_finished(sunday: datetime) -> None:
    demo.load_plans(say_nothing)

    with clock.frozen(sunday + timedelta(days=200)):
        demo.load_demo(say_nothing)

    assert not demo.is_unfinished()
    assert Period.objects.earliest("starts_on").starts_on == Commitment.objects.earliest("pk").start


def test_an_older_demo_has_no_tour_and_says_that_it_invents(monkeypatch: pytest.MonkeyPatch) -> None:
    stories = [one | {"story": []} for one in demo.read_stories() if one["jurisdiction"] == "mx"]
    with monkeypatch.context() as older:
        older.setattr(demo, "read_stories", lambda: stories)
        demo.load_plans(say_nothing)
    stories += [one for one in demo.read_stories() if one["jurisdiction"] == DEMO_TOWN]
    monkeypatch.setattr(demo, "read_stories", lambda: stories)

    demo.load_demo(say_nothing)

    assert (demo.locate_start(), Client().get(TOUR).status_code) == ("", 404)
    assert not {TOUR, "/ejemplo/"} & set(read_page("/").xpath("//a/@href"))
    assert "inventado" in read_band("/mx/")
    assert "documentos" not in read_band("/mx/")


def test_a_counted_day_is_a_working_day_on_its_side_of_today() -> None:
    assert [str(one) for one in list_holidays(date(2026, 6, 1)) if one.year == 2027] == [
        f"2027-{day}" for day in ("01-01", "02-01", "03-15", "05-01", "09-16", "11-15", "12-25")
    ]
    assert find_working_day(date(2027, 1, 29), 1) == date(2027, 2, 2)
    assert find_working_day(date(2027, 2, 2), -1) == date(2027, 1, 29)


def test_a_sentence_names_its_day_in_words() -> None:
    told = fill_dates({"story": [["{-1}", "Hasta el {+4:words}."]]}, date(2025, 3, 4))

    assert told["story"] == [["2025-03-03", "Hasta el 10 de marzo de 2025."]]
