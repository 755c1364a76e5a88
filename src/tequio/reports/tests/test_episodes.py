"""A final report tells what was done for its own commitment, as far as that is public."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from functools import partial
from types import SimpleNamespace
from typing import Any

from tequio.agreements.tests import worlds as pledges
from tequio.agreements.tests import worlds_pacts
from tequio.drafting.tests import worlds as drafting
from tequio.forum.rotation.models import Rotation
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.media.models import Appearance
from tequio.people.tests.rows import DAY, elsewhere, supposing, varying
from tequio.reports.sections.closing import lessons, making, meeting, route, spreading
from tequio.reports.tests import worlds_busy
from tequio.reports.tests.test_closing import cut_parts
from tequio.reports.tests.worlds_busy import TODAY, around, figures, gaps, printed, rows, tell, without
from tequio.training.tests import worlds as training

world = worlds_busy.world
FIRST, LAST = date(2023, 1, 1), date(2024, 6, 30)


def find(finder: Any, world: SimpleNamespace) -> Any:
    return list(finder(world.of_lab, world.lab))


def find_own(finder: Any, world: SimpleNamespace, part: Any) -> Any:
    """Return the lab's episodes, of which the other commitment has none, nor a place that does without their part."""
    assert [*finder(world.of_lab, world.sheet), *finder(without(world.of_lab, part), world.lab)] == []
    return find(finder, world)


def test_its_outcome_its_phases_and_its_deliverables(world: SimpleNamespace) -> None:
    outcome = tell("final_outcome", world.of_lab)
    assert figures(outcome) == "7 1 14% 29% 1 4"
    assert "that it made little progress. Falta mucho." in printed(outcome)
    assert all(
        one in printed(tell("final_presentation", world.of_lab))
        for one in (f"to: “{world.lab.text.removesuffix('.')}”.", "for 18 months", "Cultura, Unidad de Datos (")
    )
    for title, depth, first, last in (("Inicio", 0, 1, 2), ("Dentro", 1, 1, 1), ("Datos", 0, 6, 7)):
        world.lab.phases.create(title=title, depth=depth, start=date(2023, first, 1), end=date(2023, last, 1))
    told, roadmap = tell("final_phases", world.of_lab), tell("final_route", world.of_lab)
    assert (figures(roadmap), len(rows(roadmap))) == ("2 18", 3)
    assert rows(roadmap)[1][0] == "1.1. Dentro"
    assert "Minuta de la mesa" in printed([told[-1]]), "the evidence of all phases is one annex"
    assert (figures(told), len(gaps(told))) == ("1/2 0/3 0/2", 6 + 1)
    for words, phase in (
        ("Reglas de convivencia de la mesa', '", "Inicio"),
        ("Original date", "Inicio"),
        ("Se revisó", "Datos"),
    ):
        assert [name for name, said in cut_parts(told).items() if words in said] == [phase]
    assert [route.choose_phase((one, one), [(FIRST, LAST)]) for one in (LAST, LAST + DAY)] == [0, None]
    world.lab.deliverables.create(title="Reglamento", milestone=world.done, url="https://example.org/a")
    delivered = tell("final_deliverables", world.of_lab)
    assert (rows(delivered), gaps(delivered)) == ([(world.done.title, "Reglamento\nhttps://example.org/a")], [])
    world.lab.state = "withdrawn"
    assert printed(tell("final_presentation", world.of_lab) + tell("axis_facts", world.of_lab)) == "[]"


def test_each_gathering_once_by_its_kind(world: SimpleNamespace) -> None:
    def told() -> Any:
        return [
            [figures(one.told) for one in find_own(finder, world, "gatherings")]
            for finder in (meeting.find_meetings, meeting.find_sessions, meeting.find_workshops)
        ]

    assert varying(world.met, told, "kind", "forum", "accountability", "workshop") == [
        [[""], [], []],
        [[], ["10"], []],
        [[], [], ["1 10"]],
    ]
    assert supposing(world.met, told, state="announced") == [[]] * 3
    (session,) = supposing(world.met, partial(find, meeting.find_sessions, world), kind="accountability")
    assert [one in printed(session.told) for one in ("Momento 3", "learning 3", "recommendation 3")] == [
        True,
        True,
        False,
    ]
    assert [
        len(list(meeting.miss_reports(replace(world.half, today=one), [world.met]))) for one in (TODAY, TODAY + DAY)
    ] == [0, 1]


def test_its_lessons_its_tasks_and_what_it_asks_of_others(world: SimpleNamespace) -> None:
    learned = partial(tell, "final_learnings", world.of_lab)
    assert len(find_own(lessons.read_lessons, world, "gatherings")) == 16
    assert [one in printed(learned()) for one in ("learning 3", "recommendation 3")] == [True, False]
    assert supposing(world.met, learned, kind="accountability") == []
    assert not supposing(world.met, partial(find, lessons.read_lessons, world), state="draft")
    assert not supposing(
        world.met.lessons,
        partial(find, lessons.read_lessons, world),
        gathering=None,
        source=world.lab.title,
        jurisdiction=elsewhere(),
    )
    world.met.lessons.update(addressee="Escuelas")
    world.met.lessons.filter(text="recommendation 0").update(owner=world.institutions.culture, due_on=TODAY)
    future = partial(tell, "final_future", world.of_lab)
    assert (figures(future()), figures(tell("final_exhortations", world.of_lab)), "Overdue" in printed(future())) == (
        "1",
        "3",
        True,
    )
    assert "12/06/2023: Hecho." in printed(supposing(world.met.lessons, future, settled_on=TODAY, outcome="Hecho."))


def test_its_public_bodies_with_the_seats_and_turns_of_its_days(world: SimpleNamespace, at: datetime) -> None:
    body, seats, today = world.board.body, world.board.seats, world.half.today
    type(body).objects.update(commitment=world.lab, founded_on=TODAY)
    body.seats.filter(pk=seats[4].pk).update(ends_on=today - DAY)
    turns = Rotation.objects.create(body=body, changed_at=at).turns
    for number, day in enumerate((FIRST - DAY, FIRST, today, today + DAY)):
        turns.create(number=number, seat=seats[number], starts_on=day, ends_on=day)
    (found,) = find_own(making.find_bodies, world, "forum")
    assert (found.span, figures(found.told), [row[1] for row in rows(found.told)]) == (
        (TODAY, TODAY),
        "4",
        [one.label for one in seats[1:3]],
    )
    assert not supposing(body, partial(find, making.find_bodies, world), is_public=False)


def test_the_diagnoses_that_it_cites_and_its_documents(world: SimpleNamespace, at: datetime) -> None:
    missed = partial(find, making.miss_diagnoses, world)
    assert [
        len(supposing(world.study, missed, starts_on=one, ends_on=one))
        for one in (FIRST - DAY, FIRST, LAST, LAST + DAY)
    ] == [0, 1, 1, 0]
    assert (
        supposing(world.study, missed, state="asking") == supposing(world.study, missed, jurisdiction=elsewhere()) == []
    )
    world.done.evidence.update(url=f"https://example.org{world.study.get_absolute_url()}")
    ranked = [{"label": "Razón", "count": 1, "of": 2, "rank": one} for one in (1, 3, 4, None)]
    type(world.study).objects.update(figures=[world.study.figures[0], {"role": "reasons", "title": "", "rows": ranked}])
    (study,) = find_own(making.find_diagnoses, world, "diagnostics")
    assert (rows(study.told), printed(study.told).count("Falta tiempo"), missed()) == (
        [("1", "Razón", "1 of 2"), ("3", "Razón", "1 of 2")],
        1,
        [],
    )
    for answered, is_said in ((3, True), (2, False)):
        took_part = world.study.figures[0] | {"answered": answered}
        type(world.study).objects.update(figures=[took_part, {"role": "reasons", "title": "", "rows": ranked}])
        (study,) = find_own(making.find_diagnoses, world, "diagnostics")
        assert (f"answered by 2 of the {answered} obliged" in repr(study.told)) == is_said
    drafting.reissue(world, drafting.issued(world, at, "Uno.", commitment=world.lab), at + DAY, "Dos.")
    assert [(one.span, figures(one.told)) for one in find_own(making.find_documents, world, "drafting")] == [
        ((TODAY, TODAY + DAY), "2")
    ]


def test_how_it_was_made_known(world: SimpleNamespace) -> None:
    def add(kind: Any, **said: Any) -> Any:
        kind.objects.create(jurisdiction=world.jurisdiction, **said)
        return kind.objects.create(jurisdiction=world.jurisdiction, state="published", **said)

    portals = [{"name": "Norte", "on": "2023-06-12", "url": ""}, {"name": "Sur", "on": "", "url": ""}]
    for commitment in (world.lab, None):
        campaign = add(Campaign, commitment=commitment, audiences="Escuelas\n\nBarrios", channels="Radio")
        for day in (LAST, FIRST):
            add(Launch, campaign=campaign, gathering=world.met, portals=portals)
            add(Handout, campaign=campaign, on=day, rows=[{"recipient": "Escuelas", "copies": 25}])
            add(Bulletin, campaign=campaign, on=TODAY, released_on=day)
            add(Appearance, commitment=commitment, appeared_on=day)
    launch, again, *others = find_own(spreading.find_campaigns, world, "outreach") + find_own(
        spreading.find_appearances, world, "outreach"
    )
    assert (figures(launch.told), gaps(launch.told), launch.key != again.key) == (
        "10 1",
        ["“Sur” has not published it yet."],
        True,
    )
    assert [(figures(one.told), len(rows(one.told))) for one in others] == [("50 0 50", 2), ("", 2), ("2", 0)]
    assert all(one in repr(others[1].told) for one in ("('Escuelas', 'Barrios')", "('Radio',)")), "two lists, no rows"
    assert {one.span for one in others} == {(FIRST, LAST)}
    assert [
        len(one)
        for one in varying(world.met, partial(find, spreading.find_campaigns, world), "state", "announced", "cancelled")
    ] == [4, 2]


def test_the_electoral_periods_that_began_while_it_lasted(world: SimpleNamespace) -> None:
    today = world.half.today
    for day in (FIRST - DAY, FIRST, TODAY, today, today + DAY):
        world.jurisdiction.electoral_periods.create(starts_on=day, ends_on=day, is_cancelled=day == TODAY)
    assert [one.span[0] for one in find(spreading.find_electoral_periods, world)] == [FIRST, today]
    assert not list(spreading.find_electoral_periods(world.of_lab, world.sheet))


def test_who_pledged_most_comes_first(world: SimpleNamespace, at: datetime) -> None:
    pledges.published(world, at, commitment=world.lab, practices=["Una"], signed_on=FIRST)
    pledges.published(world, at, commitment=world.lab, institution=world.institutions.participation)
    pledges.published(world, at, topic="Otro")
    (found,) = find_own(spreading.find_pledges, world, "agreements")
    assert (found.span, figures(found.told), [row[1] for row in rows(found.told)]) == (
        (FIRST, TODAY),
        "2 3 0",
        ["2", "1"],
    )


def test_a_data_agreement_from_its_signing_to_its_end(world: SimpleNamespace, at: datetime) -> None:
    worlds_pacts.approve(world, at)
    pact = worlds_pacts.enact(world, at)
    type(pact).objects.update(commitment=world.lab, ends_on=TODAY)
    assert [one.span for one in find_own(spreading.find_pacts, world, "agreements")] == [(TODAY, TODAY)]
    scopes = (
        *around(world.half),
        replace(world.half, institution=world.institutions.coordination),
        without(world.half, "agreements"),
    )
    assert ["Visitas" in printed(tell("institution_datasets", one)) for one in scopes] == [
        False,
        True,
        False,
        False,
        False,
    ]


def test_the_work_on_a_milestone_on_the_very_days_of_its_period(world: SimpleNamespace) -> None:
    stuck, done = (replace(world.of_lab, milestone=one) for one in (world.stuck, world.done))
    assert [[row[2:] for row in rows(tell("activity_done", one))] for one in around(stuck)] == [
        [],
        [("Stuck", "Falta una firma.")],
        [],
    ]
    assert [figures(tell("activity_evidence", one)) for one in (*around(done), stuck)] == ["", "1", "", ""]
    others, came = world.lab.milestones.exclude(pk=world.stuck.pk), partial(tell, "activity_participants", stuck)
    assert supposing(others, came, start=TODAY, end=TODAY, precision="day") == []
    others.update(start=TODAY + DAY, end=TODAY + DAY, precision="day")
    assert rows(came())[-1] == ("In all", "7", "3", "0", "0", "10")
    type(world.met).objects.update(decisions="Seguir.", practices="Mapas.")
    results, guidelines = (printed(tell(f"activity_{one}", stuck)) for one in ("results", "guidelines"))
    for words, is_result in (
        ("Stuck. Overdue", True),
        ("achievement 0", True),
        ("Seguir.", True),
        ("learning 0", False),
        ("Mapas.", False),
    ):
        assert (words in results, words in guidelines) == (is_result, not is_result)


def test_a_workshop_tells_no_more_than_its_state_allows(world: SimpleNamespace, at: datetime) -> None:
    scope = replace(world.half, workshop=training.draft(world, at))
    assert printed(tell("workshop_presentation", scope)) == "[]"
    scope.workshop.gathering.state = "announced"
    assert [
        "was announced" in printed(tell("workshop_presentation", one)) for one in (scope, without(scope, "gatherings"))
    ] == [True, False]
    for name in ("people", "reflections", "materials"):
        assert len(gaps(tell(f"workshop_{name}", scope))) == 1
