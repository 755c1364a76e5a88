"""What a look found is kept and judged, and the next one is planned. No site is asked."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from unittest.mock import Mock

import pytest

from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.observatory.models import Observatory, ObservedSite
from tequio.observatory.queries import counted_commitments
from tequio.observatory.sites import keeper, lists, queries, tasks, verdict
from tequio.observatory.sites.actions import choosing
from tequio.observatory.sites.actions.keeping import keep_survey
from tequio.observatory.sites.imports import Named
from tequio.observatory.sites.models import SharedList
from tequio.observatory.sites.states import locate_places
from tequio.observatory.tests.standing_sites import URL, write_copy
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds
from tequio.people.tests.rows import DAY, HOUR, assert_has, put
from tequio.record import queries as record
from tequio.replay.survey import Survey, report_trouble
from tests.refusals import denied, refused

MINUTE = timedelta(minutes=1)
FALSE = {"code": "a", "is_false": True, "is_daily": False, "thing": "paso", "url": ""}
DAILY, UNREAD = FALSE | {"is_daily": True, "thing": "acta"}, FALSE | {"code": "b", "is_false": False}


@pytest.fixture
def world(db, at, settings, tmp_path):
    """Two places observe the same site, and each has its copy."""
    settings.HOME = tmp_path
    made = worlds.nuevo_leon(at)
    made.by, made.elsewhere = (
        {"actor": made.coordination, "at": at},
        Jurisdiction.objects.create(slug="otra", name="Otra"),
    )
    made.twin, made.site = (
        choosing.add_site(place=one, address=URL, actor=SYSTEM, at=at) for one in (made.elsewhere, made.jurisdiction)
    )
    for site in (made.twin, made.site):
        keep(site, Survey(copy=write_copy("2023-03-31"), policy="log", checkpoint="12", moved_at=at.isoformat()), at)
    return made


def keep(site, survey, at):
    keep_survey(site=site, survey=survey, actor=SYSTEM, at=at)
    site.refresh_from_db()
    return site


def revisions():
    return list(Observatory.objects.order_by("pk").values_list("revision", flat=True))


def test_a_finding_stays_until_a_look_could_have_seen_it_mended():
    unread_daily = UNREAD | {"is_daily": True}
    for survey, expected in (
        (Survey(), [DAILY]),
        (Survey(is_whole=True), []),
        (Survey(is_whole=True, findings=[UNREAD]), [UNREAD, FALSE, DAILY]),
        (Survey(is_whole=True, findings=[unread_daily]), [unread_daily, DAILY]),
        (Survey(findings=[DAILY]), [DAILY]),
    ):
        assert verdict.join_findings([FALSE, DAILY, UNREAD | {"code": "c"}], survey) == expected
    judge = partial(verdict.judge_site, findings=[FALSE], was_copied=True, is_still=True)
    surveys = (Survey(trouble="silent"), Survey(trouble="silent", findings=[FALSE]), Survey(trouble="slow"))
    assert [judge(one) for one in surveys] == ["silent", "otherwise", "otherwise"]
    assert judge(surveys[0], findings=[UNREAD], was_copied=False) == "unverified"


@pytest.mark.slow
def test_a_look_is_whole_once_a_day_and_every_six_hours_in_doubt(at):
    def errand(ago, **more):
        return keeper.write_errand(ObservedSite(**{"copied_at": at, "whole_at": at - ago} | more), at)

    looks = (errand(DAY), errand(DAY - MINUTE), errand(DAY, misses=1), errand(DAY, copied_at=None))
    assert [one.is_whole for one in looks] == [True, False, False, False]
    assert [errand(ago, findings=[FALSE, DAILY]).doubted for ago in (6 * HOUR - MINUTE, 6 * HOUR)] == [
        ["paso"],
        ["paso", "acta"],
    ]


def test_a_place_lies_in_the_state_above_it_before_that_of_its_site():
    places = [
        {"key": "a", "name": "México", "level": "country"},
        {"key": "b", "name": "Nuevo León", "level": "state"},
        {"key": "c", "name": "Juárez", "level": "municipality", "parent": "b"},
        {"key": "d", "name": "Zapopan", "level": "x"},
    ]
    assert [(one["state_key"], one["area_key"]) for one in locate_places(places, "14")] == [
        ("", ""),
        ("19", ""),
        ("19", "19031"),
        ("14", ""),
    ]


def test_one_miss_is_forgiven_unless_it_accuses_and_two_whole_ones_stay_told(world, at):
    site, later, missed = world.site, at + HOUR, report_trouble("silent", is_whole=True)
    assert_has(
        keep(site, missed, later), standing="sound", misses=1, next_at=later + 10 * MINUTE, whole_at=None, since=at
    )
    put(site, began_at=later - MINUTE)
    keep(site, report_trouble("silent"), later)
    assert_has(site, standing="silent", since=later, next_at=later + 59 * MINUTE, began_at=None)
    assert_has(site, copied_at=at, policy="log", checkpoint="12")
    assert keep(site, Survey(), later).standing == "sound"
    assert keep(site, missed, later).whole_at == later
    assert_has(keep(site, Survey(retry_after=10**6), later), standing="unverified", misses=0, next_at=later + DAY)
    assert_has(
        keep(site, Survey(is_whole=True), later + DAY), standing="sound", has_missed_whole=False, whole_at=later + DAY
    )
    assert keep(site, Survey(trouble="slow", findings=[FALSE]), later).standing == "otherwise"
    for found in ([FALSE], [FALSE, DAILY]):
        keep(site, Survey(findings=found), later)
    told = site.changes.filter(now="otherwise").order_by("pk")
    assert [(one.was, one.findings) for one in told] == [("sound", [FALSE]), ("otherwise", [FALSE, DAILY])]


def test_only_what_differs_is_news_and_what_is_hidden_stays(world, at):
    site, copy = world.site, write_copy("2023-03-31")
    assert (revisions(), site.changes.count(), counted_commitments().count()) == ([2, 2], 1, 2)
    (promise,), (dataset,) = copy["commitments"], copy["datasets"]
    for same in (promise | {"url": ""}, {"key": promise["key"], "place": promise["place"], "title": "Otra"}):
        keep(site, Survey(copy=copy | {"commitments": [same]}), at)
    assert revisions() == [2, 2]
    keep(site, Survey(copy=copy | {"datasets": [dataset | {"key": "k", "title": ""}, dataset | {"place": "x"}]}), at)
    changes = [(one.kind, one.title) for one in lists.CHANGES.find(world.jurisdiction)]
    assert changes == [("added", "k"), ("gone", dataset["title"]), ("standing", "")]
    assert (revisions(), record.trail_of(site.urn).count()) == ([2, 3], 1)  # its first verdict is a public fact
    assert [one["title"] for one in queries.describe_copy(site)["datasets"]] == ["k"]
    assert queries.count_copy(site) == {"places": 1, "repeated": 0, "promised": 1}
    choosing.retire_site(site=site, reason="Cerró.", **world.by)
    assert [one.kind for one in lists.CHANGES.find(world.jurisdiction)] == ["standing"] * 2
    assert not list(lists.DATASETS.find(world.jurisdiction))


def test_each_decision_leaves_its_mark_and_calls_off_a_look(world, at):
    site, later = world.site, at + MINUTE
    decide = {"site": site, "reason": "Por oficio.", "actor": world.coordination, "at": later}
    for action in (choosing.trust_anew, choosing.retire_site, choosing.erase_copy):
        with denied("Only the coordination"):
            action(**decide | {"site": world.twin})
    with refused("Stop reading"):
        choosing.erase_copy(**decide)
    keep(site, Survey(is_whole=True, findings=[FALSE], copy=write_copy("2023-04-30")), at)
    choosing.describe_site(site=site, name="Jalisco", state_key="14", **world.by)
    choosing.ask_for_look(site=site, **world.by)
    assert_has(site, name="Jalisco", state_key="14", next_at=at + 10 * MINUTE, whole_at=None, standing="otherwise")
    put(site, began_at=at)
    choosing.trust_anew(**decide)
    assert_has(
        keep(site, Survey(), at),
        standing="waiting",
        since=later,
        next_at=later,
        policy="",
        checkpoint="",
        findings=[],
        beginnings=2,
    )
    for action in (choosing.retire_site, choosing.retire_site, choosing.erase_copy):
        action(**decide)
    assert_has(keep(site, Survey(), at), standing="retired", next_at=None, copied_at=None, moved_at=None, beginnings=3)
    told = list(site.changes.order_by("pk").values_list("kind", "reason", "findings"))
    assert told[1:] == [
        ("standing", "", []),
        *((kind, "Por oficio.", []) for kind in ("trusted", "standing", "erased")),
    ]
    steps = record.trail_of(world.jurisdiction.urn).filter(type="observatory.reading-chosen")
    assert [one.data["step"] for one in steps] == ["look", "describe", "add"]  # the others are public facts
    assert ([count for count, _words in queries.count_standings(world.jurisdiction)], revisions()) == ([1], [2, 9])
    for known in ({}, {"beginnings": 1, "found_in": URL}):
        put(site, **known)
        choosing.erase_copy(**decide)
    assert list(queries.ranked_sites()) == [world.twin, site]


def test_each_place_has_its_own_days_and_lists_which_are_read_hourly(world, at, monkeypatch, settings):
    for place, names, days in (
        (world.elsewhere, "a", 90),
        (world.jurisdiction, "ab", 60),
        (world.jurisdiction, "b", 30),
    ):
        choosing.set_reading_rules(
            place=place, lists=[f"{URL}/{one}" for one in names], still_days=days, actor=SYSTEM, at=at
        )
    theirs, ours = SharedList.objects.order_by("pk")
    assert [queries.read_still_days(one) for one in (world.elsewhere, world.jurisdiction)] == [90, 30]
    assert [keep(world.site, Survey(), at + days * DAY).standing for days in (30, 31)] == ["sound", "still"]
    put(world.elsewhere, unused_parts=["observatory"])
    monkeypatch.setattr("tequio.observatory.sites.checks.MOST_SITES", 3)
    monkeypatch.setattr(
        tasks, "_fetch_list", fetch := Mock(return_value=([Named(URL), Named("https://b.example")], [4], ""))
    )
    for minutes, is_demo, count in ((0, True, 0), (0, False, 1), (59, False, 1), (60, False, 2)):
        settings.IS_DEMO = is_demo
        with clock.frozen(at + minutes * MINUTE):
            tasks.read_shared_lists.call()
        assert fetch.call_count == count
    assert_has(ours, count=2, skipped=[4], trouble="")
    assert_has(theirs, read_at=None)
    assert_has(ObservedSite.objects.get(name="b.example"), found_in=ours.address, next_at=at)


def test_a_round_begins_what_is_due_and_keeps_what_ended(world, at, monkeypatch, tmp_path):
    monkeypatch.setattr(keeper, "_run_look", lambda *_: None)
    put(world.elsewhere, unused_parts=["observatory"])
    site, due = world.site, at + HOUR
    assert [keeper.tend_looks(due + minutes * MINUTE) for minutes in (-1, 0, 1)] == [0, 1, 1]
    site.refresh_from_db()
    assert site.began_at == due
    old, folder = (tmp_path / "observatory" / f"{site.public_id}-{number}" for number in (0, 1))
    for one in (old, folder):
        one.mkdir(parents=True)
    (folder / keeper._name_result(site)).write_text('{"checkpoint": "13"}')
    keeper.sweep_memories()
    assert (keeper.tend_looks(due + MINUTE), old.exists(), list(folder.iterdir())) == (0, False, [])
    put(world.twin, next_at=None)
    keeper.call_all(due)
    assert_has(site, checkpoint="13", next_at=due)
    assert_has(world.twin, next_at=None)
