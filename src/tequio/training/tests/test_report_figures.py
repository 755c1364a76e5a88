"""A report is frozen version by version, and only reported workshops are counted."""

from __future__ import annotations

import pytest

from tequio.files import queries as files
from tequio.gatherings.models import Attendance
from tequio.gatherings.registration.models import Registration
from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.people.tests.facts import facts
from tequio.people.tests.rows import DAY, alter, read_columns
from tequio.record.queries import feed
from tequio.training.reporting import exports, forms, queries, slots
from tequio.training.reporting.lists import WORKSHOPS
from tequio.training.tests import worlds
from tequio.training.tests.worlds_school import school


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


def test_a_version_says_all_that_is_public_and_the_next_needs_a_reason(
    world, at, monkeypatch, django_capture_on_commit_callbacks
):
    monkeypatch.setattr(exports.typeset, "pdf", lambda paper: repr(paper).encode())
    made = worlds.draft(world, at, -3, commitment=world.lab, stage=worlds.cycle(world, at).stages.last())
    worlds.material(world, at, made)
    worlds.material(world, at, made, title="Oculto", publish=False)
    worlds.material(world, at, title="Oculto")
    first = worlds.report(world, made, at)
    paper = queries.read_pdf(made).decode()
    for words in (
        "('2', '49', '2')",
        "Láminas del taller",
        "(3. Uso)",
        world.lab.title,
        "BY-NC-SA",
        "en equipos",
        "Instituto del Agua",
    ):
        assert words in paper
    assert ("Oculto" in paper, queries.read_pdf(world.later)) == (False, None)
    assert worlds.report(world, made, at, reason="Nada").number == 1
    with pytest.raises(Refused):
        worlds.report(world, made, at, credit="Otra")
    with django_capture_on_commit_callbacks(execute=True):
        second = worlds.report(world, made, at + DAY, credit="Otra", reason="Errata")
    assert read_columns(second, "number credit reason issued_on earlier") == (
        2,
        "Otra",
        "Errata",
        at.date() + DAY,
        [first.pdf_id],
    )
    assert (files.holds(first.pdf), b"Errata" in queries.read_pdf(made)) == (False, True)
    same = {"people": 49, "institutions": 2, "licence": "cc-by-nc-sa-4.0"}
    assert facts("training.report-issued") == [
        same | {"number": 1, "why": ""},
        same | {"number": 2, "why": hash_text("Errata")},
    ]
    assert second.pdf_id in str(feed(type="training.report-issued").first().stated)
    assert [queries.find_reported_gatherings([one]) for one in (first.pdf_id, second.pdf_id, "0")] == [
        {made.gathering_id}
    ] * 2 + [set()]
    assert [one.initial for one in forms.list_report_fields(second.workshop).values()] == ["", "Otra", same["licence"]]
    piece = queries.describe_evidence(second, world.lab.milestones.first())
    assert [piece[one] for one in ("credit", "licence", "dated_on")] == ["Otra", same["licence"], at.date() + DAY]
    assert not slots.show_report(second.workshop, world.liaison, at).told["may_manage"]
    assert [{one.commitment for one in queries.milestones_to_prove(workshop)} for workshop in (made, world.later)] == [
        {world.lab},
        {world.lab, world.sheet},
    ]
    rows = {one: {column.name: column.read_value(one) for column in WORKSHOPS.columns} for one in WORKSHOPS.rows()}
    assert rows[made].items() >= (same | {"women": 27, "men": 22, "other": 0, "version": 2, "stage": "Uso"}).items()
    assert [rows[world.later][one] for one in ("people", "institutions", "pdf")] == [None, None, ""]


def hold(workshop, women, **columns):
    alter(workshop.gathering, state="reported")
    Attendance.objects.bulk_create(
        Attendance(gathering=workshop.gathering, sector=one, women=women, unsaid=1) for one in ("media", "academia")
    )
    return alter(workshop, **columns)


def test_activities_are_counted_by_kind_within_their_days(world, at):
    today = at.date()
    early, late, draft = (worlds.draft(world, at, days, commitment=world.lab) for days in (-2, 0, 0))
    hold(early, 4, university="UANL")
    hold(late, 9, activity="webinar")
    hold(world.classroom, 19)
    hold(world.foreign, 39)

    def count(first, last):
        return [(len(one.sources), one.people) for one in queries.count_activities(world.lab, first, last)]

    assert [one[0] for one in queries.sum_matrix(world.jurisdiction)] == [3, 70, 1]
    assert count(today - 2 * DAY, today) == [(1, 10), (1, 20), (1, 10)]
    assert count(today - DAY, today - DAY) == []
    assert list(WORKSHOPS.find(world.jurisdiction)) == [world.later, late, world.classroom, early]
    assert draft in list(WORKSHOPS.find(world.jurisdiction, is_internal=True))


def test_outreach_counts_for_two_years_from_the_newest_and_warns_before(world, at):
    def judge(days):
        return queries.judge_outreach(world.jurisdiction, at.date() + days * DAY)[0]

    hold(world.foreign, 1, is_outreach=True)
    hold(world.classroom, 1)
    alter(world.later, is_outreach=True)
    assert judge(5).light == "unmet"
    alter(world.classroom, is_outreach=True)
    assert [judge(n).light for n in (-1, 0, 685, 686, 731, 732)] == ["unmet", "met", "met", "soon", "soon", "unmet"]
    hold(world.later, 1)
    assert (judge(5).due, len(judge(5).evidence)) == (at.date() + 736 * DAY, 2)


def test_the_institutions_of_fewer_than_five_people_are_not_offered(world):
    Registration.objects.update(other_institution="Ágora")
    alter(world.pupils[0], institution=world.institutions.culture, other_institution="")
    alter(world.pupils[1], has_arrived=False)
    assert queries.offer_institutions(world.classroom) == ["Ágora", world.institutions.culture.name]
    assert [one.initial for one in forms.list_report_fields(world.classroom).values()] == [
        "Ágora\nSecretaría de Cultura",
        "Nuevo León",
        "cc-by-4.0",
    ]
    alter(world.pupils[0], has_arrived=False)
    assert queries.offer_institutions(world.classroom) == []
