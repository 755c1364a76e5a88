"""Over random calendars, by the real actions, worker and outbox of every room that invites…"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from random import Random
from typing import Any

import pytest
from django.core import mail
from django.db import transaction
from django.test import Client

from tequio.agreements.tests import worlds as pledges
from tequio.forum.tests.worlds import secretariat
from tequio.gatherings.registration.actions import offer_registration
from tequio.gatherings.registration.models import Seating
from tequio.gatherings.tests import worlds as meetings
from tequio.gatherings.tests.worlds_forum import register
from tequio.jobs import worker
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import frozen, now
from tequio.kit.policy import Held
from tequio.outreach.campaigns.models import Bulletin, Campaign
from tequio.outreach.campaigns.tasks import release_due_bulletins
from tequio.outreach.tests import worlds_campaigns
from tequio.people import actions as people
from tequio.people.electoral import actions
from tequio.people.electoral.models import ElectoralPeriod, HeldItem
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds
from tequio.people.tests.worlds_electoral import legal
from tequio.practices.tests.standing_bank import _judge_alone
from tequio.practices.tests.worlds_rulings import ruled
from tequio.record.models import Entry
from tequio.training.invitations.actions import map_people, send_invitations
from tequio.training.invitations.queries import Mapped
from tests.chance import IS_SOAK, dice
from tests.scenarios import calendars
from tests.scenarios.calendars import FIRST, HOURS, Oracle, Said, Thing, by

pytestmark = pytest.mark.slow

START = datetime(2024, 3, 4, 18, tzinfo=UTC)
CALENDARS, MOMENTS, STEPS = 60 if IS_SOAK else 3, 12, 8


@pytest.mark.one_database
@pytest.mark.soak
def test_nothing_public_leaves_without_its_sign_off_and_nothing_else_is_held(db: None) -> None:

    chance, seen = dice(170), Counter[str]()
    with frozen(START - timedelta(days=2)):
        world = found_places()
    for number in range(CALENDARS):
        with transaction.atomic():
            Game(world, chance, list(HOURS)[number % len(HOURS)], seen).play()
            transaction.set_rollback(True)

    kinds = (
        "Gathering",
        "Consultation",
        "Call",
        "Ruling",
        "Appeal",
        "Questionnaire",
        "Launch",
        "post",
        "mail",
        "front",
    )
    wanted = {f"{kind} {end}" for kind in kinds for end in ("held", "went")}
    assert wanted | {"went signed", "mail went late", "news went", "sign-off withdrawn", "two periods"} <= set(+seen)


def found_places() -> Any:
    """A municipality in a state in a country, and a neighbour whose periods do not reach it."""
    worlds.found(now())
    told: dict[str, Any] = {"actor": SYSTEM, "at": now()}
    country = people.create_jurisdiction(name="México", slug="mexico", level="country", **told)
    state = people.create_jurisdiction(name="Estado", slug="norte", level="state", parent=country, **told)
    other = people.create_jurisdiction(name="Vecino", slug="vecino", level="municipality", parent=state, **told)
    world = worlds.place(now(), slug="nl", name="Villa", level="municipality", time_zone="America/Cancun", parent=state)
    world.jurisdiction.unused_parts = []
    world.jurisdiction.save()
    world.places = [world.jurisdiction, state, country, other]
    world.body = secretariat(world, now(), seats=2).body
    world.ruling = ruled(world, _judge_alone(world, now(), "Premio").call, now())
    world.campaign = worlds_campaigns.published(world, Campaign, now())
    world.presented = meetings.report(meetings.session(world, now()), world, now(), lessons=[])
    legal(world, now())
    worker.drain()
    return world


class Game:
    """One calendar. Every step asks the oracle first, and the site after."""

    def __init__(self, world: Any, chance: Random, zone: str, seen: Counter[str]) -> None:
        world.jurisdiction.time_zone = zone
        Jurisdiction.objects.filter(slug="nl").update(time_zone=zone)
        self.world, self.chance, self.seen, self.oracle = world, chance, seen, Oracle(zone)
        self.listed: dict[int, tuple[int, str, Said]] = {}
        # By address, the mails in line: to what each invites, if it does, and its last day.
        self.queued: dict[str, tuple[Thing | None, date]] = {}
        self.invited: dict[str, Thing] = {}
        self.posts: dict[Bulletin, Said] = {}
        self.unmailed: list[Bulletin] = []
        self.late: set[str] = set()
        self.numbers = iter(range(10**6))
        mail.outbox.clear()

    def play(self) -> None:
        with frozen(START):
            self.lay_out()
        steps = {self.send_out: 8, self.decide: 6, self.invite: 3, self.move_period: 2, self.inform: 0.5, self.post: 2}
        at = START
        for _moment in range(MOMENTS):
            with frozen(at):
                self.release_posts()
                for step in self.chance.choices(list(steps), list(steps.values()), k=STEPS):
                    step()
                if self.chance.random() < 0.7:
                    self.work()
                if self.chance.random() < 0.3:
                    self.read_front_page()
                at = max(at, self.oracle.find_midnight() + timedelta(seconds=self.chance.choice([-1, -1, 0, 40_000])))
        with frozen(START + timedelta(days=60)):
            self.work()
        assert not self.queued

    def lay_out(self) -> None:
        world, pick = self.world, self.pick_day
        self.workshops = [calendars.make_workshop(world, pick(8, 25), one) for one in ("public", "public", "servants")]
        self.fronted = [
            calendars.make_consultation(world, pick(0, 5)),
            calendars.make_call(world),
            calendars.make_appeal(world),
        ]
        asked = [calendars.make_questionnaire(world, one) for one in ("anybody", "offices")]
        self.things = [*self.workshops, *self.fronted, *asked, calendars.make_ceremony(world, pick(8, 25))]
        self.things.append(calendars.make_press_release(world))
        self.workshops[0].is_public = bool(self.workshops[0].publish())
        self.invite()  # in line before any period is known
        self.move_period()

    def pick_day(self, first: int, last: int) -> date:
        return self.oracle.today + timedelta(self.chance.randint(first, last))

    def is_past(self, said: Said) -> bool:
        return said.channel == "event" and (said.on or FIRST) < self.oracle.today

    def attempt(self, thing: Thing, said: Said, action: Callable[[], Any]) -> bool:
        """Do something, and tell whether it went. What is held leaves no fact, and is listed under each period."""
        stops, facts = self.oracle.stops(thing.row.urn, said), Entry.objects.count()
        try:
            action()
            lines: Any = []
        except Held as held:
            lines = held.note()
            assert (bool(lines), Entry.objects.count()) == (True, facts)
        assert {one.period_id for one in lines} == stops, (thing.row.urn, said, now(), self.oracle)
        self.listed |= {one.pk: (one.period_id, thing.row.urn, said) for one in lines}
        self.seen[f"{type(thing.row).__name__} {'held' if stops else 'went'}"] += 1
        self.seen["went signed"] += not stops and bool(self.oracle.stops("", said))
        self.seen["two periods"] += len(stops) > 1
        return not stops

    def send_out(self, urn: str = "") -> None:
        live = [one for one in self.things if not self.is_past(one.said)]
        thing = self.chance.choice([one for one in live if one.row.urn == urn] or live)
        if not thing.is_public:
            thing.is_public = self.attempt(thing, thing.said, thing.publish)
            return
        others: dict[str, Any] = {
            "words": f"Texto {next(self.numbers)}",
            "on": self.pick_day(0, 20),
            "closes": thing.said.closes + timedelta(1),
            "audience": "public" if thing.said.audience == "servants" else "servants",
            "channel": "portal" if thing.said.channel == "internal" else "internal",
        }
        name = self.chance.choice(thing.varies)
        said = thing.wanted or thing.said._replace(**{name: others[name]})
        thing.wanted = None
        if said == thing.said or self.is_past(said):
            return
        if self.attempt(thing, said, lambda: thing.change(said)):
            thing.said = said
        elif self.chance.random() < 0.7:
            thing.wanted = said

    def invite(self) -> None:
        thing = self.chance.choice([one for one in self.workshops if one.is_public])
        if self.is_past(thing.said):
            return
        seating = Seating.objects.filter(gathering=thing.row).first()
        terms = {"gathering": thing.row, "places": 99, "closes_on": thing.said.on, **by(self.world)}
        if not seating and not self.attempt(thing, thing.said, lambda: offer_registration(**terms)):
            return
        seating, number = Seating.objects.get(gathering=thing.row), next(self.numbers)
        if seating.closes_on < self.oracle.today:
            return
        map_people(seating=seating, people=[Mapped(f"invitada{number}@nl.example", "")], **by(self.world))
        unwritten = list(seating.invitees.filter(invited_on=None).values_list("email", flat=True))
        if self.attempt(thing, thing.said, lambda: send_invitations(seating=seating, **by(self.world))):
            self.queued |= dict.fromkeys(unwritten, (thing, seating.closes_on))
            self.invited |= dict.fromkeys(unwritten, thing)
        elif seating.registrations.count() < 2:  # whoever asks for a place is answered all the same
            self.queued[register(seating, now(), number)[0].email] = (None, date.max)

    def post(self) -> None:
        channel = self.chance.choice(["networks", "portal", "mail", "print", "internal"])
        audience = self.chance.choice(["public", "servants", "academia"])
        said = Said(f"Mensaje {next(self.numbers):06}", channel, audience, self.pick_day(0, 2))
        self.posts[calendars.schedule_post(self.world, said)] = said

    def release_posts(self) -> None:
        """Run the job: on its day, or the next, a post leaves unless it is stopped."""
        release_due_bulletins.call()
        for post, said in self.posts.items():
            if not post.released_on:
                is_due, stops = 0 <= (self.oracle.today - post.on).days <= 1, self.oracle.stops(post.urn, said)
                post.refresh_from_db()
                assert bool(post.released_on or post.is_public) == (is_due and not stops)
                self.seen["post held" if stops else "post went"] += is_due
                self.unmailed += [post] if post.released_on else []

    def check_posters_mail(self) -> None:
        for post, said in self.posts.items():
            may_leave = post in self.unmailed and not self.oracle.stops(post.urn, said)
            if any(said.words in one.subject for one in mail.outbox):
                assert may_leave
                self.unmailed.remove(post)
            else:
                assert not may_leave or (self.oracle.today - post.on).days > 1

    def inform(self) -> None:
        world, address = self.world, f"enlace{next(self.numbers)}@nl.example"
        assert meetings.report(meetings.session(world, now(), on=self.oracle.today), world, now(), lessons=[]).is_public
        assert pledges.published(world, now(), signed_on=FIRST).is_public
        days = {"starts_on": self.oracle.today, "ends_on": calendars.FAR}
        people.invite(institution=world.institutions.culture, role="liaison", email=address, **days, **by(world))
        self.queued[address] = (None, date.max)
        self.work()

    def move_period(self) -> None:
        chance, first, told = self.chance, self.pick_day(-2, 3), by(self.world) | {"actor": SYSTEM}
        days = [first + timedelta(n) for n in range(chance.randint(1, 5))]
        allowed = chance.choice([[], [], [], ["event"], ["academia"], ["portal"]])
        values = {"name": f"Veda {next(self.numbers)}", "basis": "Ley", "starts_on": first, "ends_on": days[-1]}
        values |= {"channels": allowed, "audiences": allowed}
        period = chance.choice([None, None, *ElectoralPeriod.objects.filter(is_cancelled=False)])
        if period is None:
            period = actions.enter_period(jurisdiction=chance.choice(self.world.places), values=values, **told)
        elif chance.random() < 0.3:
            period, days = actions.cancel_period(period=period, reason="Error.", **told), []
        else:
            actions.correct_period(period=period, values=values, reason="Cambió.", **told)
        if period.jurisdiction.slug != "vecino":
            self.oracle.periods[period.pk] = (set(days), set(allowed))

    def decide(self) -> None:
        live = {key for key, (days, _) in self.oracle.periods.items() if days and max(days) >= self.oracle.today}
        if not (lines := [key for key, what in self.listed.items() if what[0] in live]):
            return
        held = HeldItem.objects.get(pk=self.chance.choice(lines))
        told, what = {"held": held, "reason": "Así es.", "actor": self.world.legal, "at": now()}, self.listed[held.pk]
        if what in self.oracle.signed:
            actions.withdraw_sign_off(**told)
            self.oracle.signed.remove(what)
            self.seen["sign-off withdrawn"] += 1
        elif held.state == "waiting" and self.chance.random() < 0.2:
            actions.refuse_sign_off(**told)
        else:
            actions.sign_off(ground="education", **told)
            self.oracle.signed.add(what)
        if self.chance.random() < 0.5:
            self.send_out(held.subject)

    def work(self) -> None:
        """Let the worker run: exactly the mails that may leave do, each once."""
        worker.drain()
        self.check_posters_mail()
        news = [one for one in mail.outbox if one.to[0] in self.invited and "Algo cambió" in one.subject]
        for one in news:
            thing = self.invited[one.to[0]]
            assert not ("no aparta" in one.body and self.oracle.stops(thing.row.urn, thing.said))
            self.seen["news went"] += 1
        left = Counter(one.to[0] for one in mail.outbox if one not in news)
        mail.outbox.clear()
        assert {one for one in left if one.startswith("invitada")} <= self.queued.keys()
        for address, (thing, last) in list(self.queued.items()):
            if thing is None:
                assert left[address]
            elif last < self.oracle.today or self.is_past(thing.said):
                assert not left[address]
            elif self.oracle.stops(thing.row.urn, thing.said):
                assert not left[address]
                self.late.add(address)
                self.seen["mail held"] += 1
                continue
            else:
                assert left[address] == 1
                self.seen["mail went late" if address in self.late else "mail went"] += 1
            del self.queued[address]
        standing = {one.row.urn: one.said for one in self.things} | {one.urn: said for one, said in self.posts.items()}
        for line in HeldItem.objects.exclude(pk__in=self.listed):
            self.listed[line.pk] = (line.period_id, line.subject, standing[line.subject])
            assert line.period_id in self.oracle.periods

    def read_front_page(self) -> None:
        shown = Client().get("/nl/", {"visita": next(self.numbers)}).context["invitations"]
        for thing in self.things:
            is_shown = thing.row.urn in {one.subject for one in shown}
            if thing.is_public and self.oracle.stops(thing.row.urn, thing.said):
                assert not is_shown
                self.seen["front held"] += thing in self.fronted
            elif thing in self.fronted and thing.is_public and (thing.said.on or FIRST) <= self.oracle.today:
                assert is_shown or len(shown) == 4  # as many as fit
                self.seen["front went"] += is_shown
