"""A post leaves once, on its day or the next, to whoever posts it, unless an electoral period holds it."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial
from types import SimpleNamespace

import pytest
from django.core import mail

from tequio.kit import clock, finding
from tequio.kit.actor import SYSTEM
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.campaigns import actions, forms, imports, queries, reactions, slots, tasks, views
from tequio.outreach.campaigns.lists import judge_bulletins
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.tests.worlds_campaigns import draft, published
from tequio.outreach.tests.worlds_neighbours import manage, neighbours
from tequio.people.electoral.queries import held_items
from tequio.people.models import Tenure
from tequio.people.tests import worlds_electoral as electoral
from tequio.people.tests.facts import traces
from tequio.people.tests.rows import DAY, alter, read_columns
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = neighbours(at)
    with clock.frozen(at):
        yield world


def test_only_what_is_scheduled_leaves_by_itself_and_only_what_is_for_everybody_is_published(world, at, monkeypatch):
    post = draft(world, Bulletin, at, channel="internal")
    assert actions.release_bulletin(bulletin=post, actor=SYSTEM, at=at).released_on is None
    manage(world, actions.schedule_bulletin, bulletin=post)
    assert traces(post, "outreach.bulletin-scheduled") == [{"is_scheduled": True}]
    desks = (
        (world.coordination, at),
        (world.coordination, at + DAY),
        (world.liaison, at + DAY),
        (world.elsewhere.coordination, at + DAY),
    )
    assert [len(slots.list_unreleased(*one)) for one in desks] == [0, 1, 0, 0]
    with clock.frozen(datetime(2023, 6, 14, 5, 59, tzinfo=UTC)):
        tasks.release_due_bulletins.call()
    manage(world, actions.release_bulletin, bulletin=post)
    assert read_columns(post, "state is_scheduled released_on") == ("draft", False, at.date() + DAY)
    assert len(traces(post, "outreach.bulletin-released")) == 1
    with denied("went out already"):
        actions.schedule_bulletin(bulletin=post, **world.by)
    with refused("already gone out", "audience"):
        WORKFLOW.change(item=post, values={"channel": "networks"}, **world.by)
    early = draft(world, Bulletin, at, campaign=draft(world, Campaign, at))
    with refused("is not published"):
        actions.schedule_bulletin(bulletin=early, **world.by)
    actions.schedule_bulletin(bulletin=early, is_scheduled=False, **world.by)
    monkeypatch.setattr(reactions, "mail_poster", SimpleNamespace(enqueue=tasks.mail_poster.call))
    for days in (2, 3):
        with clock.frozen(at + days * DAY):
            reactions.tell_posters(SimpleNamespace(subject=post.urn, at=at))
    assert [one.to for one in mail.outbox] == [[world.coordination.user.email]]


def test_a_period_holds_from_its_first_day_to_its_last(world, at):
    today = at.date()
    electoral.period(world, at, today + 2 * DAY, today + 3 * DAY)
    posts = [draft(world, Bulletin, at, on=today + n * DAY) for n in range(5)]
    draft(world.elsewhere, Bulletin, at)
    assert set(queries.guarded_bulletins(world.jurisdiction, today)) == {posts[0], *posts[2:4]}
    for days, held in ((0, posts[2:4]), (2, posts[:4])):
        assert list(queries.foresee_stops(posts, today + days * DAY)) == [one.urn for one in held]
    for one in posts[3:]:
        actions.schedule_bulletin(bulletin=one, **world.by)
    assert [one.subject for one in held_items()] == [posts[3].urn]
    assert views.read_bulletin(SimpleNamespace(actor=world.coordination), posts[3])["asked"] == held_items().get()
    alter(posts[2], is_scheduled=True)
    with clock.frozen(at + 2 * DAY):
        tasks.release_due_bulletins.call()
    assert (held_items().count(), read_columns(posts[2], "released_on")) == (2, None)
    assert queries.foresee_stops([alter(posts[3], released_on=today)], today) == {}
    assert alter(posts[4], released_on=today) in queries.guarded_bulletins(world.jurisdiction, today)
    make = partial(
        Bulletin, jurisdiction=world.jurisdiction, on=today, channel="networks", audience="public", is_scheduled=True
    )
    shown = [
        make(state="withdrawn"),
        make(state="published"),
        make(released_on=today),
        posts[2],
        posts[0],
        make(on=today - 2 * DAY),
        make(on=today - DAY),
    ]
    judge_bulletins(shown)
    assert [one.badge.kind for one in shown] == ["", "done", "private", "stuck", "draft", "late", ""]
    assert [one for one in shown if not one.is_due] == [posts[2]]


def test_whoever_left_gets_no_post(world, at):
    post = Bulletin(jurisdiction=world.jurisdiction, institution=world.institutions.culture)
    alter(world.liaison.user, is_active=False)
    assert queries.find_posters(post, at.date()) == {world.coordination.user.email}
    alter(world.institutions.participation, merged_into=world.institutions.culture)
    assert queries.find_posters(post, at.date()) == {world.other_liaison.user.email}
    Tenure.objects.filter(user=world.other_liaison.user).update(ends_on=at.date() + DAY)
    assert queries.find_posters(post, at.date() + 2 * DAY) == {world.coordination.user.email}


def test_a_strategy_shows_its_own_and_sums_what_is_public(world, at):
    late, early = published(world, Handout, at), draft(world, Handout, at - DAY)
    alter(draft(world, Handout, at), state="withdrawn")
    second = published(world, Campaign, at)
    published(world, Handout, at, campaign=second)
    published(world.elsewhere, Handout, at)
    shown = views.read_campaign(SimpleNamespace(**world.here), world.campaign)
    assert (shown["handouts"], shown["figures"][0][0], queries.count_copies(world.jurisdiction)[0][0]) == (
        [early, late],
        25,
        50,
    )
    assert list(slots.show_newest(world.jurisdiction, world.citizen, at).told["cards"][1][1]) == [
        second,
        world.campaign,
    ]
    alter(second, state="withdrawn")
    (source,) = (one for one in finding.sources.ask() if "campaign" in one.kinds)
    assert [one.text for one in source.read([one.urn for one in (second, world.campaign, late)])] == ["Que se use."]
    for stated, is_wrong in (("3", False), ("", False), ("0", True)):
        assert ("stated" in forms.HandoutForm({"rows": "A; 3", "stated": stated}, item=early).errors) is is_wrong


def test_a_post_is_for_everybody_on_an_open_channel_or_for_the_public_outside():
    cases = [("networks", "servants"), ("mail", "public"), ("mail", "servants"), ("internal", "public")]
    assert [Bulletin(channel=by, audience=to).is_for_everybody for by, to in cases] == [True, True, False, False]


def test_portals_are_simultaneous_if_all_have_one_day_and_rows_are_written_as_they_are_read():
    for days, is_so in (
        (["28/02/2024", "2024-02-28"] * 10, True),
        (["28/02/2024", "29-02-2024"], False),
        ([""], False),
        ([], False),
    ):
        portals = imports.read_portals("\n".join(f"A; example.org; {one}" for one in days))
        assert Launch(portals=portals).is_simultaneous is is_so
        assert imports.read_portals(imports.write_pasted(portals)) == portals
    rows = [{"recipient": 'A; "b"', "copies": 1, "area": "Mina"}]
    assert imports.read_copies(imports.write_pasted(rows)) == rows
