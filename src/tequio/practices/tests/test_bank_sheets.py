"""A sheet of the bank…"""

from __future__ import annotations

from datetime import datetime
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.people.models import Jurisdiction, Relay
from tequio.people.tests import worlds as people
from tequio.people.tests.facts import last_fact
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY, elsewhere, read_fields, supposing, varying
from tequio.plans.tests import worlds as plans
from tequio.practices.bank import actions, exports, forms, lists, policies, queries, slots, views
from tequio.practices.bank.actions import sheets
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.tests import worlds_bank
from tequio.record.queries import entries_of
from tests.refusals import denied, refused


@kept
def banked(at: datetime) -> Any:
    world = people.nuevo_leon(at)
    world.sheet = worlds_bank.published(
        world,
        at,
        **worlds_bank.ELSEWHERE,
        tags=["gender", "x", "equality"],
        components=["innovation"],
        link="https://example.org/",
        source="Informe",
    )
    world.draft = worlds_bank.draft(world, at, **worlds_bank.ELSEWHERE, is_contact=False)
    world.own, world.by = {"actor": world.liaison, "at": at + DAY}, {"actor": world.coordination, "at": at}
    return world


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return banked(at)


def test_keeps_what_was_written_and_cites_each_change(world: SimpleNamespace, at: datetime) -> None:
    sheet = world.sheet
    assert read_fields(sheet, "tags components sector scope source") == (
        ["equality", "gender"],
        ["innovation"],
        "government",
        "state",
        "Informe",
    )
    assert [read_fields(one).contact for one in (sheet, world.draft)] == [world.liaison.user, None]
    assert [
        link.url for _what, link, _language in queries.list_facts(queries.published_sheets().get()) if link.url
    ] == ["https://example.org/", "https://plan.example/3"]
    for _twice in range(2):
        actions.WORKFLOW.publish(item=sheet, **world.own)
        actions.WORKFLOW.change(item=sheet, values={"cost": "Mil."}, reason="Subió.", **world.own)
    assert read_fields(sheet, "revision changed_on reason") == (2, at.date() + DAY, "Subió.")
    assert last_fact(sheet) == (
        "sheet-corrected",
        {"text": queries.write_text(read_fields(sheet))[1], "why": hash_text("Subió.")},
    )
    with refused("", "reason"):
        actions.WORKFLOW.change(item=sheet, values={"cost": "Cien."}, **world.own)
    PracticeSheet.objects.update(outdated={"cost": "Old."})
    for one in (sheet, sheet, world.draft):
        actions.translate_sheet(sheet=one, values={"title": "Playbill", "needs": "Unsaid."}, **world.own)
    assert read_fields(sheet, "english outdated revision") == ({"title": "Playbill"}, {}, 3)
    assert queries.read_passages(read_fields(sheet), "es")[0].text == sheet.title
    assert varying(sheet, lambda: queries.is_altered(read_fields(sheet)), "prize", None, 1) == [False, True]
    assert not any((entries_of(world.draft.urn), queries.is_altered(world.draft)))


def test_is_changed_only_by_those_who_keep_it(world: SimpleNamespace, at: datetime) -> None:
    for act in (
        partial(actions.WORKFLOW.publish, item=world.draft),
        partial(actions.WORKFLOW.delete, item=world.draft),
        partial(actions.translate_sheet, sheet=world.sheet, values={}),
        partial(actions.WORKFLOW.withdraw, item=world.sheet),
        partial(actions.erase_sheet, sheet=world.sheet),
        partial(actions.choose_contact, sheet=world.sheet, is_contact=True),
    ):
        with pytest.raises(Denied):
            act(actor=world.other_liaison, at=at)
    ownerless = PracticeSheet(jurisdiction=world.jurisdiction, kind="open-government")
    for who, may in ((world.coordination, True), (world.liaison, False)):
        assert (
            bool(policies.can_keep_sheet(who, ownerless))
            == ("author" in forms.SheetForm(None, sheet=ownerless, actor=who).fields)
            == may
        )
    with refused("one of the two", "institution"):
        worlds_bank.draft(world, at, institution=None)
    with denied("cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=world.sheet, **world.own)
    actions.WORKFLOW.delete(item=world.draft, **world.own)
    assert PracticeSheet.objects.get() == world.sheet


def test_leaves_with_its_copies_and_its_contact(world: SimpleNamespace, at: datetime) -> None:
    sheet, both, source = world.sheet, [world.sheet.urn, world.draft.urn], queries.findable_sheets()
    assert [*source.every()] == [one.urn for one in source.read(both)] == both[:1]
    worlds_bank.tell_copy(sheet, at)
    gone = actions.WORKFLOW.withdraw(item=sheet, reason="Cerró.", **world.own)
    assert (read_fields(sheet).contact, sheet.copies.count(), last_fact(sheet)) == (
        None,
        0,
        ("sheet-withdrawn", {"why": hash_text("Cerró.")}),
    )
    assert ([*source.every(), *source.read(both)], [*queries.resolve_urns(both)]) == ([], both[:1])
    gone.contact = world.liaison.user
    assert not any(
        may(world.coordination, gone)
        for may in (
            actions.WORKFLOW.can_change,
            policies.can_withdraw_sheet,
            policies.can_keep_copies,
            policies.can_ask_about,
        )
    )
    with denied("not in the bank"):
        worlds_bank.tell_copy(sheet, at)


def test_comes_back_with_its_accepted_copies_unless_it_was_erased(world: SimpleNamespace, at: datetime) -> None:
    sheet, flow = world.sheet, actions.WORKFLOW
    actions.accept_copy(copy=worlds_bank.tell_copy(sheet, at), actor=world.coordination, at=at)
    worlds_bank.tell_copy(sheet, at, place="Galeana")
    assert list(flow.list_warnings(sheet, "withdraw")) == ["Se borra 1 aviso de copia que nadie ha leído."]

    flow.withdraw(item=sheet, reason="Cerró.", **world.own)
    assert queries.count_sheets(world.jurisdiction) == {"practices": 0, "recognised": 0, "copied": 0}
    flow.restore(item=sheet, reason="Sigue.", **world.own)

    assert (queries.count_sheets(world.jurisdiction)["copied"], sheet.copies.count()) == (1, 1)
    actions.erase_sheet(sheet=sheet, actor=SYSTEM, at=at)
    with denied("write it again"):
        flow.restore(item=sheet, reason="Sigue.", actor=world.coordination, at=at)


def test_passes_a_few_questions_on_while_somebody_receives_them(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(views, "MOST_PER_HOUR", 1)
    said = {"sender": "curiosa@example.org", "text": "¿Cuánto tardaron?"}
    actions.choose_contact(sheet=world.sheet, is_contact=True, **world.by)
    assert read_fields(world.sheet).contact == world.coordination.user
    assert [Client().post(world.sheet.address("ask"), said).status_code for _twice in range(2)] == [302, 429]
    assert Relay.objects.count() == 1
    PracticeSheet.objects.update(contact=world.citizen.user)
    actions.choose_contact(sheet=world.sheet, is_contact=False, actor=world.citizen, at=at)
    with pytest.raises(Denied):
        actions.ask_about_sheet(sheet=world.sheet, **said, **world.by)


def test_counts_the_copies_that_a_second_person_accepted(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sheets, "MOST_WAITING", 1)
    sheet, tell = world.sheet, partial(worlds_bank.tell_copy, world.sheet, at)
    copy = tell(actor=world.coordination, url="https://example.org/")
    with refused("Too many reports"):
        tell(place="Galeana")
    assert [
        [one.is_awaited for one in slots.list_duties(who, at)]
        for who in (world.monitoring, world.liaison, world.other_liaison)
    ] == [[True], [False], []]
    owed = partial(slots.list_duties, world.monitoring, at)
    assert supposing(sheet, owed, jurisdiction=elsewhere()) == []
    for other in ({"institution": world.institutions.monitoring}, {"jurisdiction": elsewhere()}):
        assert not supposing(
            sheet, lambda: policies.can_accept_copy(world.monitoring, read_fields(copy)) or owed(), **other
        )
    for act, who in (
        (actions.accept_copy, world.coordination),
        (actions.accept_copy, world.other_liaison),
        (actions.erase_copy, world.liaison),
    ):
        with pytest.raises(Denied):
            act(copy=copy, actor=who, at=at)
    for _twice in range(2):
        actions.accept_copy(copy=copy, actor=world.monitoring, at=at)
    assert (read_fields(copy).sender, owed()) == (None, [])
    with refused("already", "organisation"):
        tell()
    waiting = tell(place="Galeana")
    assert queries.describe_copies(sheet) == [
        worlds_bank.COPY | {"url": "https://example.org/", "told_on": "2023-06-12"}
    ]
    assert exports.build_sheet(queries.published_sheets().get(), "es").blocks[-1].items == ("Casa del Teatro, Linares",)
    assert [one.copied for one in queries.sheets().order_by("pk")] == [1, 0]
    assert [[n for n, _what in lists.PRACTICES.figures(place)] for place in (world.jurisdiction, elsewhere())] == [
        [1, 0, 1],
        [0, 0, 0],
    ]
    actions.erase_copy(copy=waiting, **world.by)
    assert entries_of(sheet.urn).count() == 2


def test_replicates_in_every_place_above_its_own(world: SimpleNamespace, at: datetime) -> None:
    worlds_bank.published(world, at)
    town = elsewhere("villa", parent=world.jurisdiction)
    places = (world.jurisdiction, town, elsewhere("barrio", parent=town), elsewhere())
    assert varying(world.sheet, queries.replications_in(world.jurisdiction).count, "jurisdiction", *places) == [
        1,
        1,
        1,
        0,
    ]
    assert [n for n, _what in lists.REPLICATIONS.figures(world.jurisdiction)] == [1, 1, 0]


def test_cites_a_national_commitment_while_that_is_public(db: None, at: datetime) -> None:
    world = plans.nuevo_leon(at)
    Jurisdiction.objects.update(level="country")
    cite = partial(worlds_bank.draft, world, at, scope="municipality", relation="complements", commitment=world.lab)
    sheet = cite()
    for field, wrong in (("commitment", {"commitment_name": "Otro"}), ("relation", {"relation": ""})):
        with refused("", field):
            cite(**wrong)

    def read() -> Any:
        return queries.national_commitments().count(), read_fields(sheet).national.url

    assert read() == (2, world.lab.get_absolute_url())
    assert [supposing(one, read, state="withdrawn") for one in (world.lab, world.plan)] == [(1, ""), (0, "")]
