"""What the tally counts of each place, and how the list of what is late is narrowed and ordered."""

from __future__ import annotations

from datetime import UTC, date, datetime
from types import SimpleNamespace

import pytest
from django.utils import translation

from tequio.people.tests.rows import rewrite
from tequio.plans import actions as plans
from tequio.portal import delays, reactions, tally
from tequio.portal.models import PlaceTally, StateTally
from tequio.portal.queries import cloth, late
from tequio.portal.queries.answerers import is_answering
from tequio.portal.queries.cloth import Sums
from tequio.portal.tests.places import found_place
from tequio.portal.tests.test_tally import change_place, only_reading
from tequio.tracking.models import Standing
from tequio.tracking.tests import worlds


def stand(leaf, status):
    Standing.objects.create(milestone=leaf, status=status, is_confirmed=True)


def test_places_are_summed_and_woven_with_the_longest_delay_first(country, at, monkeypatch):
    monkeypatch.setattr(cloth, "STRIPS", 4)
    for one, status in ((country.oldest, "stuck"), (country.today, "stuck"), (country.ahead, "finished")):
        stand(one.milestones.get(), status)
    tally.fill_if_empty(at)
    counted = list(StateTally.objects.all())
    assert list(cloth.sum_states(counted).items()) == [
        ("11", Sums(3, 3, 0, 2, 1)),
        ("19", Sums(1, 2, 0, 2, 2)),
        ("26", Sums(1, 1, 1)),
    ]
    bands = cloth.weave(cloth.find_places(), counted, at=at)
    assert [(one.place, one.sums, one.more) for one in bands] == [
        (country.leon, Sums(1, 1, 0, 1, 0), 0),
        (country.jurisdiction, Sums(1, 2, 0, 2, 2), 1),
        (country.celaya, Sums(1, 2, 0, 1, 1), 1),
        (country.sonora, Sums(1, 1, 1), 0),
        (country.gto, Sums(1), 0),
    ]
    assert (bands[0].within, bands[1].strips[0].verdict.commitment) == ("Guanajuato", country.sheet)
    celaya = PlaceTally.objects.get(pk=country.celaya.pk)
    assert (celaya.due_on, celaya.reported_due_on) == (date(2023, 6, 11), date(2023, 6, 12))


def test_the_late_list_is_narrowed_and_ordered(country, at):
    oldest, sheet, lab, yesterday = (one.pk for one in (country.oldest, country.sheet, country.lab, country.yesterday))
    for title, name in (
        ("Reglas", "Correos"),
        ("Directorio", "Bomberos"),
        ("Informe", "Bomberos"),
        ("Informe", "Rastro"),
    ):
        country.lab.parties.create(milestone=worlds.milestone(country.lab, title), section="milestone", name=name)
    stand(worlds.milestone(country.lab, "Reglas"), "finished")
    rewrite(country.institutions.participation, short_name="SEPA")
    counted = tally.catch_up(at)
    for name, value, keys in (
        ("orden", "", [oldest, sheet, lab, yesterday]),
        ("orden", "reciente", [yesterday, lab, sheet, oldest]),
        ("orden", "lugar", [yesterday, oldest, sheet, lab]),
        ("dias", 73, [oldest, sheet, lab]),
        ("dias", 74, [oldest, sheet]),
        ("estado", "11", [oldest, yesterday]),
        ("lugar", "LEON", [oldest]),
        ("lugar", "nuevo", [sheet, lab]),
        ("plan", "celaya", [yesterday]),
        ("q", "barrio juntas", [lab]),
        ("institucion", "sepa", [sheet]),
        ("institucion", "bomberos", [lab]),
        ("institucion", "bomberos cultura", []),
        ("institucion", "rastro", []),
        ("institucion", "correos", []),
    ):
        assert list(late.find_late(counted, **{name: value})) == keys, value
    assert not is_answering("rastro\t2023-06-12", ["rastro"], at.date())
    rewrite(country.sheet, state="withdrawn")
    assert [one.days for one in late.read_late([yesterday, sheet, country.today.pk, lab], at=at)] == [1, 73]


def test_each_place_has_its_own_midnight_even_where_nothing_can_be_saved(country, at):
    found_place(country, "Silao", at, date(2023, 6, 12), parent=country.gto, time_zone="America/Tijuana")
    tally.catch_up(at)
    between = datetime(2023, 6, 13, 6, 30, tzinfo=UTC)
    with only_reading():
        unsaved, is_behind = tally.read_sums(between)
    assert not is_behind
    tally.read_sums(between)
    for counted in (unsaved, list(StateTally.objects.all())):
        assert (cloth.add_up(counted), cloth.find_day(counted)) == (Sums(6, 7, 0, 5, 5), date(2023, 6, 13))
        assert late.find_late(counted).count() == 5


@pytest.mark.slow
def test_a_fact_about_a_commitment_a_place_or_a_plan_is_counted(country, at):
    rewrite(country.leon, parent=country.jurisdiction)
    tally.catch_up(at)
    plans.withdraw_commitment(commitment=country.sheet, reason="Se repite.", **country.by)
    with only_reading():
        assert tally.read_sums(at)[1]
    assert cloth.add_up(tally.read_sums(at)[0], "19") == Sums(2, 2, 0, 2, 2)
    change_place(country, at, name="Jalisco")
    sums = cloth.sum_states(tally.catch_up(at))
    assert (list(sums), sums["14"]) == (["11", "14", "26"], Sums(2, 2, 0, 2, 2))
    plans.withdraw_plan(plan=country.plan, reason="Se rehace.", **country.by)
    reactions.refresh_tally(None)
    assert cloth.add_up(StateTally.objects.all()) == Sums(5, 4, 0, 2, 2)


def test_sums_and_delays_are_told_as_no_worse_than_they_are():
    assert [Sums(1, count, 0, overdue).dye for count, overdue in ((0, 0), (4, 0), (3, 1), (4, 2))] == [
        "bare",
        "none-late",
        "some-late",
        "most-late",
    ]
    with translation.override("en"):
        assert Sums(1, 9, 0, 5, 2).in_words.startswith("3 of 9 are overdue; ")
        assert Sums(1, 9, 0, 2, 2).in_words.startswith("In 2 of 9,")
        for days, words in ((1, "1 day overdue"), (92, "92 days overdue"), (1396, "1,396 days overdue")):
            verdict = SimpleNamespace(delay=days, on=date(2023, 6, 12), is_delay_unreported=False)
            assert words in cloth.Strip(verdict).delay


def test_the_files_count_steps_and_evidence_and_keep_the_order_asked_for(country, at):
    leaf = worlds.milestone(country.lab, "Directorio")
    worlds.hand_in(leaf, country.liaison, at, kind="minutes")
    worlds.report(leaf, "in-progress", country.liaison, at)
    keys = [country.yesterday.pk, country.lab.pk]
    _first, row = delays.describe_commitments(keys, site="", at=at)
    wanted = {
        "steps": 7,
        "steps_kept": 0,
        "steps_late": 2,
        "steps_late_unreported": 1,
        "evidence_accepted": 0,
        "evidence_waiting": 1,
        "counted_on": at.date(),
        "is_late_unreported": False,
        "commitment_id": country.lab.public_id,
        "responsible_url": country.institutions.culture.get_absolute_url(),
    }
    assert {name: row[name] for name in wanted} == wanted
    steps = list(delays.describe_steps(keys, site="", at=at))
    assert [one["due_on"] for one in steps] == [date(2023, 6, 11), date(2023, 2, 28), date(2023, 3, 31)]
    assert [steps[2][name] for name in ("step", "status", "evidence_accepted")] == [leaf.title, "in-progress", 0]
