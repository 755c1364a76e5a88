"""A gathering keeps what was written, states each change, and is seen only by those who may."""

from __future__ import annotations

from datetime import date, datetime
from functools import partial
from typing import Any
from unittest.mock import Mock

from django.urls import reverse

from tequio.gatherings import actions, forms, policies, queries, slots
from tequio.gatherings.lists import GATHERINGS
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.queries.findable import findable_gatherings
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum
from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.people.tests import worlds as people
from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.people.tests.worlds import STRANGER
from tequio.record import queries as record
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)
SAID = {"kind": "forum", "title": "Foro", "hours": "10 a 12", "venue": "Kiosco", "url": "https://example.org/sala"}
SAID |= {"accessibility": "Rampa", "purpose": "Oír", "presence": "both", "region": "Sur"}
FLAGS = {"on_implementation": True, "is_for_servants": True}


def test_all_that_was_written_is_kept_cited_and_offered_again(world: Any, at: datetime) -> None:
    culture = world.institutions.culture
    form = forms.GatheringForm(
        SAID | FLAGS | {"on": "12/2023", "convener": culture.pk}, jurisdiction=world.jurisdiction
    )
    assert form.is_valid()
    met = actions.WORKFLOW.draft(jurisdiction=world.jurisdiction, **form.arguments, **world.by)
    assert record.trail_of(met.urn).get().after == {"title": "Foro", "on": "2023-12-01"}

    actions.WORKFLOW.publish(item=met, actor=world.coordination, at=at + DAY)

    met.refresh_from_db()
    names = {"type": "gathering", "id": met.urn, "jurisdiction": world.jurisdiction.urn, "convener": culture.urn}
    when = {"on": "2023-12-01", "precision": "month", "state": "announced"}
    assert (queries.gathering_document(met), met.changed_at) == (SAID | FLAGS | names | when, at + DAY)
    assert last_fact(met) == (
        "gathering-announced",
        {"kind": "forum", "on": "2023-12-01", "text": queries.write_text(met)[1]},
    )
    again = forms.GatheringForm(jurisdiction=world.jurisdiction, gathering=met)
    assert again.initial.items() >= (SAID | FLAGS | {"convener": culture}).items()
    assert "reason" in again.fields
    actions.WORKFLOW.publish(item=met, **world.by)
    assert record.feed().filter(subject=met.urn).count() == 1


def test_a_public_one_changes_with_a_reason_and_a_reason_alone_changes_nothing(world: Any, at: datetime) -> None:
    met = forum(world, at)
    change = partial(actions.WORKFLOW.change, item=met, revision=0, actor=world.coordination, at=at + DAY)
    change(values={"venue": met.venue}, reason="Nada.")
    with refused("", "reason"):
        change(values={"venue": "Kiosco"})
    with refused("Say where it is", "venue"):
        change(values={"venue": "", "presence": ""}, reason="Llueve.")
    with refused("taking part remotely", "url"):
        change(values={"presence": "remote"}, reason="Llueve.")
    with refused("in person", "venue"):
        change(values={"presence": "in-person", "venue": "", "url": SAID["url"]}, reason="Llueve.")

    met = change(values={"kind": "meeting", "on": TODAY + 3 * DAY}, reason="Llueve.")

    assert read_columns(met, "kind reason revision changed_at") == ("meeting", "Llueve.", 1, at + DAY)
    said = {"on": "2023-06-15", "text": queries.write_text(met)[1], "why": hash_text("Llueve.")}
    assert last_fact(met) == ("gathering-corrected", said)
    actions.WORKFLOW.withdraw(item=met, reason="No hay sala.", actor=world.coordination, at=at + 2 * DAY)
    assert read_columns(met, "state changed_at") == ("cancelled", at + 2 * DAY)
    assert last_fact(met) == ("gathering-cancelled", {"on": "2023-06-15", "why": hash_text("No hay sala.")})


def test_a_draft_changes_and_goes_in_private_and_a_hosted_one_keeps_its_kind(
    world: Any, at: datetime, monkeypatch: Any
) -> None:
    met = worlds.session(world, at)
    change = partial(actions.WORKFLOW.change, item=met, revision=0, **world.by)
    monkeypatch.setattr(queries.hosts, "_fillers", [lambda _met: None, lambda _met: Mock()])
    with refused("its kind stays", "kind"):
        change(values={"kind": "meeting"})
    change(values={"venue": ""})
    trace = record.trail_of(met.urn)[0]
    assert (trace.before["venue"], trace.after["venue"]) == ("Biblioteca Central", "")

    actions.WORKFLOW.delete(item=met, **world.by)

    assert (Gathering.objects.count(), last_trace(met)[0]) == (0, "gathering-deleted")
    assert not record.feed().filter(subject=met.urn)
    with denied("It cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=forum(world, at), **world.by)


def test_each_state_allows_its_steps_to_coordination_and_facilitation_of_the_place(world: Any, at: datetime) -> None:
    helper = people.officer(world.institutions.culture, "facilitation", "facilita@example.org", at)
    allowed = {"draft": "change delete publish", "announced": "change withdraw", "reported": "change"}
    allowed["cancelled"] = "restore"
    for state, steps in allowed.items():
        met = Gathering(jurisdiction=world.jurisdiction, state=state, on=TODAY)
        for actor, may in ((helper, True), (SYSTEM, True), (world.liaison, False), (world.far.coordination, False)):
            for step in ("change", "delete", "publish", "withdraw", "restore"):
                assert bool(getattr(actions.WORKFLOW, f"can_{step}")(actor, met)) is (may and step in steps)
            assert bool(policies.can_report_gathering(actor, met, at)) is (may and "change" in steps)
    by = {"item": forum(world, at), "reason": "No.", "actor": world.liaison, "at": at}
    for act in (actions.WORKFLOW.withdraw, partial(actions.WORKFLOW.change, values={}, revision=0)):
        with denied("Only coordination"):
            act(**by)


def test_a_draft_is_neither_listed_named_nor_found(world: Any, at: datetime) -> None:
    draft, met, far = worlds.session(world, at), forum(world, at), forum(world.far, at)
    source, both = findable_gatherings(), [draft.urn, met.urn]

    assert list(queries.gatherings_of(world.jurisdiction, world.coordination)) == [draft, met]
    assert list(queries.gatherings_of(world.jurisdiction, world.far.coordination)) == [met]
    assert list(GATHERINGS.find(world.jurisdiction)) == [met]
    assert list(GATHERINGS.find(world.jurisdiction, is_internal=True)) == [draft, met]
    assert list(queries.resolve_urns(both)) == [one.urn for one in source.read(both)] == [met.urn]
    assert list(source.every()) == [met.urn, far.urn]
    staff = browser(world.coordination)
    assert staff.get(reverse("gatherings:text", args=["nl", draft.public_id, draft.slug])).status_code == 404
    assert staff.get(met.address("report_pdf")).status_code == 404


def test_comments_go_to_whoever_answers_today_for_the_convener(world: Any, at: datetime) -> None:
    bodies = world.institutions
    met, uncalled = worlds.session(world, at, convener=bodies.culture), worlds.session(world, at)
    put(bodies.culture, merged_into=bodies.participation)

    assert queries.find_conveners([met.urn, uncalled.urn]) == {met.urn: {bodies.participation.pk}}
    assert queries.find_conveners([uncalled.urn]) == {}
    for met.state in ("draft", "cancelled"):
        assert slots.invite_comments(met, STRANGER, at) is None
    for state, precision, on, is_past in (
        ("announced", "day", TODAY, False),
        ("announced", "day", TODAY - DAY, True),
        ("announced", "month", TODAY - DAY, False),
        ("reported", "day", TODAY, True),
    ):
        met.state, met.precision, met.on = state, precision, on
        assert slots.invite_comments(met, STRANGER, at).told["is_past"] is is_past


def test_it_invites_until_its_day_month_or_year_is_over(world: Any, at: datetime) -> None:
    met = forum(world, at)
    worlds.session(world, at)
    for precision, on, last in (
        ("day", TODAY, None),
        ("month", date(2023, 6, 1), date(2023, 6, 30)),
        ("year", date(2023, 1, 1), date(2023, 12, 31)),
    ):
        assert slots.describe_gathering(put(met, precision=precision, on=on)).until == last
        assert list(slots.find_coming(world.jurisdiction, last or on)) == [met]
        assert not slots.find_coming(world.jurisdiction, (last or on) + DAY)
    assert slots.describe_gathering(met).audience == slots.Audience.PUBLIC
    told = slots.describe_gathering(put(met, **SAID, **FLAGS, convener=world.institutions.culture))
    assert (told.audience, told.institution) == (slots.Audience.SERVANTS, met.convener_id)
    assert told.read()[:7] == ["Oír", "10 a 12", "Kiosco", SAID["url"], "Sur", "Rampa", met.convener.name]


def test_only_listed_institutions_of_the_place_are_offered_or_linked(world: Any) -> None:
    place, bodies = world.jurisdiction, world.institutions
    hidden = put(bodies.monitoring, is_listed=False)
    listed = set(vars(bodies).values()) - {hidden}
    [tasks] = forms.task_rows(Gathering(jurisdiction=place, kind="workshop"), None)

    assert set(forms.GatheringForm(jurisdiction=place).fields["convener"].queryset) == listed
    assert set(tasks[0].owners.values()) == listed
    assert [one for _name, one in queries.find_named(place, [bodies.culture.name, hidden.name])] == [
        bodies.culture,
        None,
    ]
    ended = put(bodies.culture, ended_on=TODAY)
    for owner, offered in ((None, listed - {ended}), (ended, listed)):
        assert set(forms.AssignForm(lesson=Lesson(jurisdiction=place, owner=owner)).fields["owner"].queryset) == offered


def test_unless_it_is_said_the_place_and_the_address_tell_how_to_attend() -> None:
    cases = [("", "", ""), ("Sala", "", ""), ("", "u", ""), ("Sala", "u", ""), ("Sala", "u", "remote")]
    told = [Gathering(venue=venue, url=url, presence=said).how_to_attend for venue, url, said in cases]
    assert told == [None, "in-person", "remote", "both", "remote"]


def test_each_panel_stands_once_where_its_order_says(at: datetime, monkeypatch: Any) -> None:
    first, *more = (queries.Panel(order, "", {}) for order in (49, 50, 11, 10, 0, -1))
    monkeypatch.setattr(queries.panels, "_fillers", [lambda *_asked: first])
    monkeypatch.setattr(queries.panel_sets, "_fillers", [lambda *_asked: more])
    found = {name: [one.order for one in some] for name, some in queries.panels_of(Gathering(), STRANGER, at).items()}
    assert found == {"head": [], "terms": [-1], "beside": [0, 10], "before": [11, 49], "after": [50]}
