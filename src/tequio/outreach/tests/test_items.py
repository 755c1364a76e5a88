"""An item is drafted, published, corrected and withdrawn, and counts only while it stands in its place."""

from __future__ import annotations

from functools import partial

import pytest
from django.db.models import Q

from tequio.gatherings.models import Gathering
from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.outreach import queries
from tequio.outreach.accounts.models import Handle
from tequio.outreach.accounts.queries import list_handles
from tequio.outreach.accounts.words import read_handle
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout
from tequio.outreach.coverage.lists import COVERAGE
from tequio.outreach.coverage.models import Outing
from tequio.outreach.coverage.queries import count_coverage
from tequio.outreach.lists import link_columns
from tequio.outreach.media.models import Appearance
from tequio.outreach.media.slots import count_appearances
from tequio.outreach.tests.worlds_campaigns import draft, published
from tequio.outreach.tests.worlds_neighbours import manage, neighbours
from tequio.people.tests.facts import facts, traces
from tequio.people.tests.rows import DAY, alter, read_columns
from tequio.record.queries import feed
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = neighbours(at)
    with clock.frozen(at):
        yield world


def test_a_draft_that_was_deleted_cannot_be_published(world, at):
    item, before = draft(world, Outing, at), feed().count()
    with denied("It is a draft"):
        WORKFLOW.withdraw(item=item, reason="Sobra.", **world.by)
    manage(world, WORKFLOW.delete, item=item)
    with refused("removed it meanwhile"):
        WORKFLOW.publish(item=item, **world.by)
    assert (Outing.objects.count(), feed().count()) == (0, before)
    assert traces(item, "outreach.item-deleted") == [{"title": item.title}]


def test_each_step_is_kept_and_told_once(world, at):
    item = manage(
        world,
        WORKFLOW.draft,
        kind=Outing,
        jurisdiction=world.jurisdiction,
        values={"title": "Uno", "on": at.date(), "area": "MINA"},
    )
    manage(world, WORKFLOW.change, item=item, values={"title": "Dos"})
    assert traces(item, "outreach.item-drafted") == [{"title": "Uno"}, {"title": "Dos"}]
    assert list(queries.resolve_items([item.urn, world.campaign.urn])) == [world.campaign.urn]
    assert [
        queries.items_for(one, world.jurisdiction, Outing).count() for one in (world.coordination, world.liaison)
    ] == [1, 0]
    assert list(queries.items_for(world.coordination, world.jurisdiction, Campaign)) == [world.campaign]
    assert not WORKFLOW.can_change(world.elsewhere.coordination, item)
    for _twice in range(2):
        item = manage(world, WORKFLOW.publish, item=item)
    assert facts("outreach.item-published")[2:] == [{"kind": "outing", "text": item.write_text()[1]}]
    for _twice in range(2):
        item = WORKFLOW.change(item=item, values={"title": "Tres"}, reason="Errata.", **world.by)
    assert read_columns(item, "title area revision reason") == ("Tres", "Mina", 2, "Errata.")
    assert facts("outreach.item-corrected") == [
        {"kind": "outing", "text": item.write_text()[1], "why": hash_text("Errata.")}
    ]
    with denied("It cannot be deleted: it has been public"):
        WORKFLOW.delete(item=item, **world.by)
    manage(world, WORKFLOW.withdraw, item=item, reason="Sobra.")
    assert (read_columns(item, "state reason"), queries.published_items(Outing).count()) == (("withdrawn", "Sobra."), 0)
    assert facts("outreach.item-withdrawn") == [{"kind": "outing", "why": hash_text("Sobra.")}]
    column, post = link_columns(Bulletin, "campaign")[0], Bulletin(campaign=world.campaign)
    assert column.read_value(post) == world.campaign.title
    world.campaign.state = "withdrawn"
    assert column.read_value(post) == world.campaign.urn


def test_an_account_is_listed_once_for_each_place_network_and_axis(world):
    def add(where=world, **more):
        return WORKFLOW.draft(
            kind=Handle,
            values={"name": "datos", "network": "x", "institution": where.institutions.culture} | more,
            **where.here,
        )

    alter(add(), state="withdrawn")
    add(world.elsewhere)
    for one in (add(), add(commitment=world.lab), add(network="facebook")):
        alter(one, state="published")
    assert [one.profile for one in list_handles(Q())] == ["https://www.facebook.com/datos", "https://x.com/datos"]
    assert len(list_handles(Q(commitment=world.lab))) == 1


def test_a_page_without_a_handle_keeps_its_address():
    for address in ("facebook.com/p/Datos-1", "youtube.com/canal", "youtube.com/c/canal", "linkedin.com/company/datos"):
        assert read_handle(address)[1:] == (address, f"https://{address}")
    for address in ("youtu.be/abc", "facebook.com/story.php", "https://a@example.org/b"):
        with refused("own page", "name"):
            read_handle(address)
    with refused("Write something", "name"):
        read_handle("@", "x")


def test_an_appearance_is_known_by_its_words_or_its_link_within_its_day_and_axis(world, at):
    today = at.date()

    def add(where=world, **more):
        said = {"title": "Datos", "outlet": "Diario", "appeared_on": today, "link": "https://example.org/1"}
        return alter(WORKFLOW.draft(kind=Appearance, values=said | more, **where.here), state="published")

    alter(add(), state="withdrawn")
    add(world.elsewhere)
    for more in ({}, {"link": "", "outlet": "Radio"}, {"link": "", "title": "Agua"}):
        add(**more)
    with refused("in the list already"):
        add(title="Otro")
    for days in range(4):
        add(commitment=world.lab, appeared_on=today - days * DAY)
    (counted,) = count_appearances(world.lab, today - 2 * DAY, today - DAY)
    assert [one.on for one in counted.sources] == [today - 2 * DAY, today - DAY]
    assert count_appearances(world.sheet, today, today) == []


def test_coverage_counts_what_took_place_there_within_a_span(world, at):
    today, place = at.date(), world.jurisdiction
    meet = partial(
        Gathering.objects.create, jurisdiction=place, on=today, changed_at=at, venue="Sala", state="reported"
    )
    visit = partial(Outing.objects.create, jurisdiction=place, on=today, state="published")
    visit(area="China", gathering=meet(state="cancelled"))
    tour = meet(region="China")
    for area in ("Mina", "Galeana"):
        visit(area=area, gathering=tour)
    visit(area="Mina", on=today - 90 * DAY)
    meet(region="Apodaca", venue="Sala, China", on=today - 91 * DAY)
    rows = [{"recipient": "Escuelas", "copies": n, "area": "Galeana"} for n in (2, 3)]
    published(world, Handout, at, rows=rows)
    draft(world, Handout, at, rows=rows)
    published(world.elsewhere, Handout, at, rows=rows)
    published(world.elsewhere, Outing, at, area="La Paz")
    meet(jurisdiction=world.elsewhere.jurisdiction, region="la paz")

    def tell(found):
        return [(one.area.name, len(one.events), one.copies) for one in found]

    every = [("Mina", 2, 0), ("Galeana", 1, 5), ("Apodaca", 1, 0)]
    for asked, wanted in (
        ({}, every),
        ({"days": "90"}, every[:2]),
        ({"days": "7", "sort": "name"}, every[::-1]),
        ({"text": "apod"}, every[2:]),
    ):
        assert tell(COVERAGE.find(place, reach="events", **asked)) == wanted
    assert count_coverage(place, today).sums["held"] == 3
    assert tell(count_coverage(world.elsewhere.jurisdiction, today).rows) == [("Galeana", 0, 5), ("La Paz", 2, 0)]
