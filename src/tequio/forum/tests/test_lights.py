"""What counts as a meeting, and until which day it keeps a light on."""

from __future__ import annotations

import json
from datetime import date
from functools import partial
from types import SimpleNamespace

from django.utils import translation

from tequio.formalities.tests.checks import AT, TODAY, each, holds, unless, what_if
from tequio.forum.standards import queries, slots, vocab
from tequio.forum.standards.queries import meetings
from tequio.forum.standards.queries.board import Lamp
from tequio.forum.standards.verdict import judge_pace
from tequio.forum.tests import halls
from tequio.gatherings.models import Attendance
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit.approval import find_approval
from tequio.kit.requirement import Light, Standing, standings
from tequio.people.tests.rows import DAY, HOUR, clone, put
from tequio.record import queries as record

w = halls.ended


def read(w, today=TODAY):
    return {one.requirement.key: one for one in queries.read_standings(w.place, today)}


def test_a_pace_holds_through_its_last_day_and_owns_up_to_its_last_gap():
    def judge(today, *months, times=1):
        return judge_pace([date(2023, one, 1) for one in months], times=times, months=2, today=today, warning=10)

    due = date(2023, 3, 1)
    paces = [judge(due + n * DAY, 1, 1, 12) for n in (-11, -10, 0, 1)]
    assert [(one.light, one.count) for one in paces] == [("met", 1), ("soon", 1), ("soon", 1), ("unmet", 0)]
    holds(judge(due, 1, 3), gap=None, due=date(2023, 5, 1))
    assert [judge(due, *held, times=2).due for held in ((2, 1), (1,))] == [due, None]
    assert judge(date(2023, 9, 1), 1, 4, 7).gap == (date(2023, 6, 1), date(2023, 7, 1))


def test_a_session_counts_if_it_was_held_in_public_with_both_sides(w):
    found, arrival = partial(queries.read_meetings, w.place, TODAY), w.came[2].steps.get()
    unless(found, put(w.session, opened_at=AT + 14 * HOUR), state="not-held", opened_at=AT + 15 * HOUR)
    put(w.session, opened_at=AT)
    unless(found, w.body, is_public=False)
    unless(found, w.place, unused_parts=["forum"])
    unless(found, arrival, is_struck=True, is_accredited=False)
    put(arrival, is_accredited=False)
    put(w.titulars[2], since=AT)
    unless(found, w.seats[2], sector="academia")
    unless(lambda: found()[0].is_of_space, put(w.body, dissolved_on=TODAY + DAY), kind="jury", dissolved_on=TODAY)
    unless(lambda: found()[0].has_rules, clone(w.far.rules, body=w.body), in_force_on=TODAY + DAY)
    w.body.seats.filter(sector="government").update(sector="academia")
    put(w.session, on_implementation=False)
    holds(*found(), is_of_space=False, on_implementation=False)
    assert [read(w)[key].light for key in ("stakeholders", "informed")] == ["unmet", "waiting"]


def test_a_gathering_counts_if_its_report_has_civil_society(w):
    met = put(gatherings.session(w, AT, on=TODAY - DAY, precision="day"), state="reported", on_implementation=True)
    line = Attendance.objects.create(gathering=met, sector="civil-society", unsaid=1)

    def counts():
        return len(queries.read_meetings(w.place, TODAY)) == 2

    unless(counts, met, state="announced", on_implementation=False, jurisdiction=w.far.jurisdiction)
    unless(counts, line, sector="government", unsaid=0)
    talks = read(w)["implementation"]
    holds(
        talks,
        light="met",
        due=date(2024, 6, 11),
        says="2 meetings in the last twelve months, as far as is published here.",
    )
    assert each(talks.evidence, "subject") == [w.session.urn, met.urn]


def test_of_several_spaces_the_one_that_meets_and_has_rules_counts():
    rows = [(0, False), (1, False), (2, True), (300, True)]
    new, old, ruled, lapsed = (meetings.Meeting(TODAY - n * DAY, n + 1, n, True, rules, rules) for n, rules in rows)
    for found, best in (([old, new], new), ([new, ruled], ruled), ([lapsed, old], old)):
        assert meetings.sort_meetings([*found, ruled._replace(is_of_space=False)], TODAY)[vocab.SPACE] == [best]
    assert meetings.sort_meetings([new, ruled], TODAY)[vocab.IMPLEMENTATION] == [ruled]


def test_a_forum_needs_rules_both_sides_and_a_session_called_ahead_within_a_year(w):
    def lights(today=TODAY):
        return " ".join(one.light for key, one in read(w, today).items() if key != "implementation")

    clone(w.body, name="Antes")
    assert lights() == "met unmet unmet met met"  # space, rules, forum, stakeholders, informed
    assert read(w)["forum"].requirement.step == vocab.RULES.step
    # Of the rules nothing at all is published; of the forum, a session.
    assert [Lamp(read(w)[key], TODAY).shape for key in ("rules", "forum")] == ["not-started", "incomplete"]
    clone(w.far.rules, body=w.body)
    assert [lights(date(2024, 6, day)) for day in (12, 13)] == ["unmet met met met met", "unmet met unmet met unmet"]
    assert what_if(lights, w.seats[2], ends_on=TODAY - DAY) == "met met met unmet met"
    assert what_if(lights, w.session, called_at=AT - HOUR) == "met met met met unmet"
    assert what_if(lights, w.session, is_retold=True) == "met met met met unknown"
    found = read(w)
    assert found["stakeholders"].says.endswith(": 3. Of the government: 2. Of civil society: 1.")
    held = what_if(lambda: read(w)["stakeholders"].notes, w.holder, ended_at=AT - DAY)
    assert (found["stakeholders"].notes, held) == ([], ["Seats with no holder on record: 1 of 3."])
    assert (each(found["informed"].evidence, "on"), len(found["rules"].evidence[0].files)) == ([TODAY - 10 * DAY], 2)
    holds(*found["space"].evidence, on=TODAY, files=(w.session.address("session_text"),))


def test_the_board_marks_what_was_noted_late_and_guesses_nothing(w, monkeypatch):
    monkeypatch.setattr(standings, "_fillers", [queries.read_standings])
    told = json.loads(queries.read_board(w.place, TODAY).write_json())["requirements"]
    assert each(told, "code") == ["1.1", "1.1", "5.1", "L1", "L2", "L5"]
    holds(told[0], light="met", due_on="2023-12-12", times=1, months=6)
    assert [one["evidence"][0]["noted_on"] for one in (told[0], told[-1])] == [None, None]
    assert [len(slots.list_duties(w.keeper, AT + (183 - n) * DAY)) for n in (46, 45, -1)] == [0, 1, 1]
    put(w.session, opened_at=AT - 11 * DAY)
    assert queries.read_board(w.place, TODAY).standings[0].evidence[0].noted_on == TODAY - 10 * DAY
    put(w.place, level="country", unused_parts=["forum"])
    assert each(queries.list_standings(w.place, TODAY), "light") == ["unknown", "unknown", "unmet"]
    assert queries.list_standings(SimpleNamespace(follows_ogp=False), TODAY) == []


def test_lamps_count_what_is_met_and_put_the_earliest_step_first():
    rows = [
        (Light.SOON, TODAY),
        (Light.UNMET, TODAY - DAY),
        (Light.MET, None),
        (Light.UNMET, None),
        (Light.UNKNOWN, None),
    ]
    board = queries.Board(None, TODAY, [Standing(vocab.SPACE, light, "", due=due) for light, due in rows])
    with translation.override("en"):
        holds(board, met_count=2, others="Not proven: 2. This site cannot tell: 1.")
        assert each(board.coming, "deadline") == ["was due by 11 June 2023", "due no later than 12 June 2023"]
        assert [bool(one.next_step) for one in board.lamps] == [True, True, False, True, False]


def test_a_plan_is_endorsed_by_its_first_approval_with_civil_society_and_approved_by_its_last(w):
    plan = record.urn("plan", w.body.public_id)
    put(w.agreement.item, matter=plan)
    endorsed = partial(queries.find_endorsement, plan)
    unless(endorsed, put(w.agreement, observations_until=None), observations_until=TODAY, is_struck=True, item=None)
    unless(endorsed, w.agreement.vote, purpose="other", result="rejected", is_struck=True)
    unless(endorsed, w.seats[2], sector="academia")
    unless(endorsed, w.session, state="open")
    unless(endorsed, w.body, is_public=False)
    put(w.far.agreement, item=w.agreement.item)
    holds(endorsed(), url=w.far.agreement.get_absolute_url(), on=TODAY - DAY)
    assert find_approval(plan).url == w.agreement.get_absolute_url()
