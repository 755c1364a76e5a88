"""Cycles keep their stages, and workshops their programmes and commitments."""

from __future__ import annotations

import json
from datetime import UTC, datetime, time, timedelta
from functools import partial

import pytest
from django.http import Http404

from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.people.tests.facts import facts, traces
from tequio.people.tests.rows import alter, read_columns
from tequio.training import actions, forms, policies, queries, slots
from tequio.training.models import Cycle, Workshop
from tequio.training.queries import cycles, workshops
from tequio.training.reporting import queries as reporting
from tequio.training.tests import worlds
from tequio.training.tests.worlds_school import asking, manage, school
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


def test_a_cycle_is_drafted_published_and_corrected_with_a_reason(world, at):
    said = {"title": "Ciclo", "year": 2025, "purpose": "Aprender", "stages": "Uno\nDos"}
    save = partial(actions.save_cycle, jurisdiction=world.jurisdiction, **world.by)
    cycle = manage(world, save, values=said)
    assert traces(cycle, "training.cycle-drafted") == [{"title": "Ciclo"}]
    assert cycles.find_cycle(asking(world, world.coordination), cycle.public_id) == cycle
    for hidden in (cycle, worlds.cycle(world.elsewhere, at)):
        with pytest.raises(Http404):
            cycles.find_cycle(asking(world), hidden.public_id)
    for _twice in range(2):
        text, sha256 = cycles.write_cycle(save(cycle=cycle, values=said | {"publish": True}))
    assert facts("training.cycle-published")[1:] == [{"text": sha256}]
    assert json.loads(text).items() >= (said | {"stages": ["Uno", "Dos"], "id": cycle.urn}).items()
    with pytest.raises(Refused):
        save(cycle=cycle, values=said | {"year": 2026})
    cycle = save(cycle=cycle, values=said | {"year": 2026, "reason": "Errata", "revision": 0})
    assert read_columns(cycle, "year is_public reason revision") == (2026, True, "Errata", 1)
    assert facts("training.cycle-corrected") == [{"text": cycles.write_cycle(cycle)[1], "why": hash_text("Errata")}]
    assert list(cycles.FINDABLE.resolve_urns([cycle.urn, world.later.urn])) == [cycle.urn]
    source = cycles.FINDABLE.describe_source()
    assert [(one.title, one.text) for one in source.read([cycle.urn])] == [("Ciclo", "Aprender")]
    assert [*source.under(cycle.urn), *source.under(world.later.urn)] == [cycle.urn]
    with denied("It cannot be deleted: it has been public"):
        actions.CYCLE_WORKFLOW.delete(item=cycle, **world.by)


def test_a_stage_keeps_its_workshops_when_it_is_moved_or_renamed(world, at):
    cycle = worlds.cycle(world, at, stages="Uno\nDos\nTres", publish=False)

    def restage(stages):
        actions.save_cycle(
            jurisdiction=world.jurisdiction,
            cycle=cycle,
            values={"title": "Ciclo", "year": 2024, "stages": stages},
            **world.by,
        )
        return [(one.order, one.title, own) for one, own in cycles.list_stages(cycle, worlds.STRANGER)]

    stage = cycle.stages.get(title="Dos")
    early = worlds.draft(world, at, -1, stage=stage)
    assert alter(world.later, stage=stage).public_stage is None
    assert cycles.list_stages(cycle, world.coordination)[1][1] == [early, world.later]
    assert restage("DOS\nUno\nTres") == [(1, "DOS", [world.later]), (2, "Uno", []), (3, "Tres", [])]
    assert restage("Primero\nUno") == [(1, "Primero", [world.later]), (2, "Uno", [])]
    with refused("has workshops", "stages"):
        restage("Uno")
    with refused("has workshops", "stages"):
        actions.CYCLE_WORKFLOW.delete(item=cycle, **world.by)
    assert len(restage("\n".join(["a" * 250, *(f"Etapa {n}" for n in range(19))]))) == 20
    Workshop.objects.update(stage=None)
    manage(world, actions.CYCLE_WORKFLOW.delete, item=cycle)
    assert (Cycle.objects.count(), traces(cycle, "training.cycle-deleted")) == (0, [{"title": "Ciclo"}])


def test_a_withdrawn_cycle_is_named_nowhere_but_keeps_its_workshops_for_its_return(world, at):
    cycle, flow = worlds.cycle(world, at), actions.CYCLE_WORKFLOW
    stage = cycle.stages.first()
    met = worlds.draft(world, at, stage=stage).gathering
    assert list(flow.list_warnings(cycle, "withdraw")) == ["1 taller se queda, pero ya no menciona este ciclo."]

    flow.withdraw(item=cycle, reason="Sobra.", **world.by)

    assert (list(cycles.all_cycles()), Workshop.objects.get(gathering=met).public_stage) == ([], None)
    offered = [forms.WorkshopForm(None, place=world.jurisdiction, gathering=one).fields["stage"] for one in (None, met)]
    assert [list(one.queryset) for one in offered] == [[], [stage]]
    (stage,) = offered[1].queryset
    with refused("this government's cycles", "stage"):
        worlds.draft(world, at, stage=stage)
    actions.change_workshop(gathering=met, values={"stage": stage, "minutes": 60}, revision=met.revision, **world.by)
    flow.restore(item=cycle, reason="No sobraba.", **world.by)
    assert (list(cycles.public_cycles()), Workshop.objects.get(gathering=met).public_stage) == ([cycle], stage)


def test_a_change_keeps_the_hours_and_replaces_the_commitment(world, at):
    made = worlds.draft(world, at, commitment=world.lab)
    met = made.gathering

    def change(**values):
        actions.change_workshop(gathering=met, values=values, revision=read_columns(met, "revision"), **world.by)
        return read_columns(met, "hours"), list(workshops.commitments_served(met))

    for minutes in (0, 12_001):
        with refused("how long it lasts", "duration"):
            change(minutes=minutes)
    assert change(minutes=12_000, university=" UANL ") == ("10:00", [world.lab])
    assert change(starts=None, commitment=world.sheet) == ("", [world.sheet])
    assert change(hours="Por la tarde", commitment=None) == ("Por la tarde", [])
    assert read_columns(made, "minutes university starts") == (12_000, "UANL", None)
    assert len(traces(made, "training.workshop-written")) == 4


def test_a_programme_fits_its_workshop_and_tells_the_times_that_follow(world):
    made, culture = world.later, world.institutions.culture
    save = partial(actions.save_programme, workshop=made, reason="Ya hay", **world.by)
    for field in ("role", "organisation", "sector"):
        with refused("Choose the sector"):
            save(rows=[{"title": "Charla", field: "Enlace"}], revision=0)
    manage(world, save, rows=[{"title": "Charla"}] * 60, revision=0)
    first = {"title": "Uno", "minutes": 25, "role": "Enlace", "organisation": culture.name, "sector": "government"}
    save(rows=[first, {"title": "Dos", "sector": "government"}, {"title": "Tres", "minutes": 95}], revision=1)

    lines = workshops.read_programme(made)
    assert [(one.segment.title, one.begins, one.institution) for one in lines] == [
        ("Uno", "10:00", culture),
        ("Dos", "10:25", None),
        ("Tres", "", None),
    ]
    _heading, table, speakers = reporting.lay_programme(made)
    assert tuple(table.rows[0]) == ("10:00", "Uno", f"Enlace, {culture.name}", "Gobierno")
    assert speakers.text == "El programa incluye 2 intervenciones del gobierno."
    annex = workshops.write_annex(made.gathering)["workshop"]
    assert (annex["starts"], annex["minutes"], annex["programme"][0]) == ("10:00", 120, first)
    assert read_columns(made.gathering, "revision reason") == (2, "Ya hay")
    with refused("The programme takes 2 hours", "duration"):
        actions.change_workshop(
            gathering=made.gathering, values={"minutes": 119}, revision=2, reason="Menos", **world.by
        )
    typed = {f"partes-{n}-title": title for n, title in enumerate("ABCD")} | {
        "partes-2-position": 1,
        "partes-1-DELETE": "on",
    }
    form = forms.ProgrammeForm(
        typed | {"partes-TOTAL_FORMS": 5, "partes-INITIAL_FORMS": 3, "revision": 2, "reason": "Orden"}, workshop=made
    )
    assert (form.is_valid(), form.rows.is_valid()) == (True, True)
    assert [one["title"] for one in form.arguments["rows"]] == list("CAD")


def test_times_end_at_midnight_and_durations_drop_their_zeros():
    assert [workshops.tell_time(time(23, 30), later) for later in (0, 29, 30)] == ["23:30", "23:59", ""]
    assert [workshops.say_duration(n) for n in (45, 60, 125)] == ["45 min", "1 hora", "2 h 5 min"]
    assert [str(Workshop(minutes=n).hours) for n in (40, 90, 120)] == ["0.67", "1.5", "2"]
    terms = workshops.describe_workshop(Workshop(minutes=45, audience="Enlaces", university="UANL"))
    assert [words for _term, words in terms] == ["Enlaces", "45 min", "UANL"]


def test_only_what_is_public_and_of_the_place_is_offered(world, at):
    place, ours = world.jurisdiction, worlds.cycle(world, at)
    worlds.cycle(world.elsewhere, at)
    alter(world.sheet, state="draft")
    gone = {
        alter(world.institutions.culture, is_listed=False),
        alter(world.institutions.participation, jurisdiction=world.elsewhere.jurisdiction),
    }
    fields = forms.WorkshopForm(None, place=place).fields
    assert list(fields["stage"].queryset) == list(ours.stages.all())
    assert list(fields["commitment"].queryset) == [world.lab]
    assert gone.isdisjoint(fields["convener"].queryset)
    assert not workshops.commitments_to_serve(world.elsewhere.jurisdiction)
    alter(world.plan, state="draft")
    assert not workshops.commitments_to_serve(place)
    assert set(queries.workshops_of(place, worlds.STRANGER)) == {world.classroom, world.later}
    assert [{"publish", "reason"} & set(forms.CycleForm(None, cycle=one).fields) for one in (None, ours)] == [
        {"publish"},
        {"reason"},
    ]


def test_a_workshop_is_followed_up_by_its_organisers_from_its_day_on(world, at):
    may = partial(policies.can_follow_up_workshop, world.coordination, world.later)
    midnight = datetime(2023, 6, 17, 6, tzinfo=UTC)
    assert (bool(may(midnight - timedelta(seconds=1))), bool(may(midnight))) == (False, True)
    assert not policies.can_manage_workshop(world.coordination, world.foreign)

    def tools(actor):
        _about, panel = slots.list_workshop_panels(world.later.gathering, actor, at)
        return {one.url for one in panel.told["links"]}

    before = tools(world.coordination)
    assert not tools(world.liaison)
    alter(world.later.gathering, state="cancelled")
    assert not may(midnight)
    assert before - tools(world.coordination) == {world.later.address(one) for one in ("programme", "choose_materials")}
