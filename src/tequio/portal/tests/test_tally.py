"""The tally of all places says what the commitments themselves say, whatever happened and whoever is awake."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import caches
from django.db import connection, transaction
from django.test import Client
from pytest_django.fixtures import DjangoAssertNumQueries

from tequio.kit import clock
from tequio.kit.text import fold
from tequio.people import actions as people
from tequio.people.models import Jurisdiction
from tequio.plans import actions as plans
from tequio.plans.models import Commitment, Milestone, Party
from tequio.portal import states, tally
from tequio.portal.models import CommitmentTally, PlaceTally, StateTally
from tequio.portal.queries import cloth, late
from tequio.portal.tests.places import found_place
from tequio.record import queries as record
from tequio.record import tasks
from tequio.tracking import actions as following
from tequio.tracking import queries as tracking
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.postgres

TABLES = (CommitmentTally, PlaceTally, StateTally)


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(that_day)
    made.town = found_place(made, "Apodaca", that_day, date(2023, 6, 12), None, parent=made.jurisdiction)
    return made


def read_tables() -> list[list[dict[str, Any]]]:
    rows = [[{**row, "id": 0} for row in table.objects.values()] for table in TABLES]
    return [sorted(table, key=str) for table in rows]


def assert_right(at: datetime) -> None:
    """Hold the tally against the verdicts of that moment, and against one that is made from nothing."""
    counted = tally.catch_up(at)
    public = [one for one in Commitment.objects.all() if tracking.is_public(one)]
    live = {key: cloth.Strip(one) for key, one in tracking.verdicts_of(public, at=at).items()}
    delayed = sorted((one.due_on, key) for key, one in live.items() if one.days)
    unreported = sum(one.verdict.is_late_unreported for one in live.values())
    kept = sum(one.verdict.is_kept for one in live.values())

    assert cloth.add_up(counted) == cloth.Sums(Jurisdiction.objects.count(), len(live), kept, len(delayed), unreported)
    assert list(late.find_late(counted)) == [key for _due, key in delayed]
    for key, words in CommitmentTally.objects.values_list("pk", "answerer_words"):
        leading = [line for line in words.splitlines() if "\t" not in line]
        for line, one in zip(leading, live[key].verdict.answerers, strict=True):
            assert line.startswith(fold(str(one.text)))
    step_by_step = read_tables()
    with transaction.atomic():
        for table in TABLES:
            table.objects.all().delete()
        tally.catch_up(at)
        assert read_tables() == step_by_step
        transaction.set_rollback(True)


def change_place(world: SimpleNamespace, at: datetime, **changed: str) -> None:
    place = Jurisdiction.objects.get(pk=world.jurisdiction.pk)
    rules = ("name", "time_zone", "working_days", "reviewers", "reviewers_of_coordination", "retention_days")
    values = {name: getattr(place, name) for name in rules} | changed
    people.change_jurisdiction(jurisdiction=place, holidays=[], actor=world.coordination, at=at, **values)


def tell_story(world: SimpleNamespace, at: datetime) -> Iterator[object]:
    """Do one thing of each kind that changes what the tally holds."""
    by, culture = {"actor": world.coordination, "at": at}, world.institutions.culture
    first, second = (worlds.milestone(world.lab, name) for name in ("Reglas", "Directorio"))
    piece = worlds.hand_in(first, world.liaison, at, kind="agreement")
    yield worlds.report(first, "finished", world.liaison, at)
    yield worlds.give_back(piece, world.coordination, at)  # type: ignore[func-returns-value]
    piece = worlds.hand_in(first, world.liaison, at, kind="agreement")
    yield worlds.report(first, "finished", world.liaison, at)
    yield following.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)  # type: ignore[func-returns-value]
    yield worlds.finish(first, world.liaison, world.coordination, at)
    yield plans.move_milestone(milestone=second, start=second.start, end=date(2023, 9, 1), reason="Falta", **by)
    rest = Milestone.objects.filter(commitment=world.lab).exclude(pk=first.pk)
    yield [worlds.finish(leaf, world.liaison, world.coordination, at) for leaf in rest]
    retitled = {"key": "title", "values": {"title": "Otro título"}, "rows": [], "revision": None}
    yield plans.edit_section(commitment=world.lab, reason="Errata", **retitled, **by)
    yield plans.change_plan(plan=world.plan, values={"name": "Otro"}, revision=world.plan.revision, reason="Así", **by)
    kept = {"short_name": "", "sector": culture.sector, "branch": "", "is_obliged": False, "aliases": []}
    yield people.change_institution(institution=culture, name="Secretaría de las Artes", **kept, **by)
    twin = people.add_institution(jurisdiction=world.jurisdiction, name="Gemela", sector=culture.sector, **by)
    Party.objects.filter(commitment=world.sheet, section="government").update(institution=twin)
    yield people.merge_institutions(kept=culture, merged=twin, **by)
    yield change_place(world, at, time_zone="America/Tijuana")  # type: ignore[func-returns-value]
    yield change_place(world, at, name="Estado de Sonora")  # type: ignore[func-returns-value]
    yield found_place(world, "Jalisco", at, date(2023, 1, 1))
    yield plans.withdraw_commitment(commitment=world.sheet, reason="Se repite", **by)
    yield plans.publish_commitment(commitment=world.sheet, reason="Vuelve", **by)
    yield plans.withdraw_plan(plan=world.plan, reason="Se rehace", **by)
    yield plans.publish_plan(plan=world.plan, reason="Vuelve", **by)


@pytest.mark.slow
def test_it_is_right_after_every_kind_of_change_without_any_worker(world: SimpleNamespace, at: datetime) -> None:
    assert_right(at)
    before = read_tables()

    for number, _done in enumerate(tell_story(world, at)):
        assert_right(at)
        assert read_tables() != before, f"change {number} moved nothing, so it proves nothing"
        before = read_tables()


@pytest.mark.slow
def test_it_is_right_when_many_facts_waited(world: SimpleNamespace, at: datetime, monkeypatch: Any) -> None:
    monkeypatch.setattr(tally, "BATCH", 2)
    tally.catch_up(at)

    list(tell_story(world, at))

    assert_right(at)


@pytest.mark.slow
@pytest.mark.parametrize("days", [-2000, -1, 1, 20, 400])
def test_it_is_right_on_any_other_day(world: SimpleNamespace, at: datetime, days: int) -> None:
    tally.catch_up(at)

    assert_right(at + timedelta(days=days))


@pytest.mark.slow
def test_each_place_is_late_from_its_own_midnight(world: SimpleNamespace, at: datetime) -> None:
    found_place(world, "Baja California", at, date(2023, 6, 12), time_zone="America/Tijuana")
    found_place(world, "Quintana Roo", at, date(2023, 6, 12), time_zone="America/Cancun")
    said, tags = [], set()

    for hour in (4, 5, 6, 7):  # in Greenwich: midnight passes Cancún at 5, the centre at 6, Tijuana at 7
        with clock.frozen(datetime.fromisoformat(f"2023-06-13T0{hour}:30:00+00:00")):
            assert_right(clock.now())
            answer = Client().get("/")
        said.append(answer.context["sums"].late)
        tags.add(answer["ETag"])

    assert said == [2, 3, 4, 5]
    assert len(tags) == 4


@pytest.mark.slow
def test_a_commitment_without_dated_steps_is_late_since_its_own_end(world: SimpleNamespace, at: datetime) -> None:
    undated = Commitment.objects.get(title="Promesa 2 de Apodaca")
    Commitment.objects.filter(pk=undated.pk).update(end=date(2023, 6, 2), precision="day")

    assert [row.days for row in late.read_late([undated.pk], at=at)] == [10]
    assert_right(at)


@pytest.mark.slow
def test_the_worker_leaves_nothing_for_a_visitor_to_count(
    world: SimpleNamespace, at: datetime, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    assert record.has_unheard(tally.REACTION)

    while tasks.deliver():
        pass

    with django_assert_num_queries(2):
        assert cloth.add_up(tally.catch_up(at)).late == 2


@pytest.mark.slow
def test_a_crash_while_counting_loses_no_fact(world: SimpleNamespace, at: datetime, monkeypatch: Any) -> None:
    tally.catch_up(at)
    plans.withdraw_commitment(commitment=world.sheet, reason="Se repite", actor=world.coordination, at=at)

    with monkeypatch.context() as broken, pytest.raises(ZeroDivisionError):  # noqa: PT012
        broken.setattr(tally, "_sum_state", lambda *_given: 1 / 0)
        tally.catch_up(at)

    assert_right(at)


def test_a_fact_that_comes_just_before_the_lock_is_counted(
    world: SimpleNamespace, at: datetime, monkeypatch: Any
) -> None:
    said: Any = {"commitment": world.sheet, "reason": "Se repite", "actor": world.coordination, "at": at}
    with monkeypatch.context() as patched:
        patched.setattr(tally, "_wait_for_turn", lambda: plans.withdraw_commitment(**said))
        tally.catch_up(at)

    assert_right(at)


@contextmanager
def only_reading() -> Iterator[None]:
    """Have the database refuse every write, as one does that is full, locked, or a replica."""
    with transaction.atomic(), connection.cursor() as cursor:
        is_sqlite = connection.vendor == "sqlite"
        cursor.execute("PRAGMA query_only = ON" if is_sqlite else "SET LOCAL transaction_read_only = on")
        try:
            yield
        finally:
            if is_sqlite:
                cursor.execute("PRAGMA query_only = OFF")
            transaction.set_rollback(True)


@pytest.mark.slow
@pytest.mark.parametrize("address", ["/", "/atrasados/", "/atrasados.csv"])
def test_a_midnight_is_counted_though_nothing_can_be_saved(world: SimpleNamespace, at: datetime, address: str) -> None:
    before = cloth.add_up(tally.catch_up(at)).late

    with clock.frozen(at + timedelta(days=1)):
        with only_reading():
            unsaved = Client().get(address)
        saved = Client().get(address)

    assert (unsaved.status_code, unsaved.content, unsaved["ETag"]) == (200, saved.content, saved["ETag"])
    assert cloth.add_up(StateTally.objects.all()).late == before + 1


@pytest.mark.slow
@pytest.mark.parametrize("address", ["/", "/atrasados/"])
def test_a_page_that_could_not_count_a_fact_says_so_and_is_not_kept(
    world: SimpleNamespace, at: datetime, settings: Any, address: str
) -> None:
    settings.CACHES = {**settings.CACHES, "pages": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}
    assert world.lab.title in Client().get(address).text
    plans.withdraw_commitment(commitment=world.lab, reason="Se repite", actor=world.coordination, at=at)

    with only_reading():
        behind = Client().get(address)
        file = Client(raise_request_exception=False).get("/atrasados.csv")
    later = Client().get(address)
    caches["pages"].clear()

    assert (behind.status_code, behind["Cache-Control"], behind.get("ETag")) == (200, "private, no-store", None)
    assert "no incluyen los últimos cambios" in behind.text
    assert world.lab.title not in behind.text
    assert file.status_code != 200
    assert "no incluyen los últimos cambios" not in later.text


@pytest.mark.slow
def test_only_a_page_is_impatient_with_other_writers(world: SimpleNamespace, at: datetime, monkeypatch: Any) -> None:
    def read_patience() -> str:
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA busy_timeout" if connection.vendor == "sqlite" else "SHOW lock_timeout")
            return str(cursor.fetchone()[0])

    tally.catch_up(at)
    usual, waited = read_patience(), []
    monkeypatch.setattr(tally, "_wait_for_turn", lambda: waited.append(read_patience()))

    with transaction.atomic():
        tally.read_sums(at + timedelta(days=1))
        transaction.set_rollback(True)

    assert [one.removesuffix("ms") for one in waited] == [str(tally.PATIENCE)]
    assert read_patience() == usual


@pytest.mark.parametrize(
    ("name", "slug", "level", "key"),
    [
        ("Nuevo Leon", "x", "state", "19"),
        ("Gobierno del Estado de Veracruz", "x", "state", "30"),
        ("Estado de México", "x", "state", "15"),
        ("Gobierno de la Ciudad de México", "x", "state", "09"),
        ("Gobierno abierto", "gto", "state", "11"),
        ("México", "mx", "country", states.ELSEWHERE),
        ("Hidalgo", "hidalgo", "municipality", states.ELSEWHERE),
        ("Atlántida", "atlantida", "state", states.ELSEWHERE),
    ],
)
def test_a_state_is_known_by_its_name(name: str, slug: str, level: str, key: str) -> None:
    assert states.find_key(Jurisdiction(name=name, slug=slug, level=level)) == key


def test_every_state_has_a_tile_of_its_own() -> None:
    corners = list(states.TILES.values())

    assert sorted(states.TILES) == [f"{key:02}" for key in range(33)]
    assert all(y != b or abs(x - a) >= 40 for at, (x, y) in enumerate(corners) for a, b in corners[:at])
