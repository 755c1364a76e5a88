"""What the random calendars of the electoral guard play with: an oracle, and things of every room that invite."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from typing import Any, NamedTuple

from tequio.consultations import actions as consultations
from tequio.consultations.tests import worlds as calls
from tequio.forum.joining import actions as joining
from tequio.gatherings import actions as gatherings
from tequio.kit.clock import now
from tequio.outreach import actions as outreach
from tequio.outreach.campaigns.actions import schedule_bulletin
from tequio.outreach.campaigns.models import Bulletin, Launch
from tequio.outreach.tests import worlds_campaigns
from tequio.practices import actions as practices
from tequio.practices.rulings.actions import set_ceremony
from tequio.practices.tests import worlds as awards
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.tests import worlds as surveys
from tequio.training import actions as training
from tequio.training.tests import worlds as workshops

FIRST, FAR = date(2024, 3, 4), date(2024, 6, 1)
SUMMER = datetime(2024, 3, 10, 10, tzinfo=UTC)  # Tijuana moves its clocks
HOURS = {"America/Tijuana": (-8, -7), "America/Cancun": (-5, -5), "America/Monterrey": (-6, -6)}


class Said(NamedTuple):
    """All that a thing says."""

    words: str
    channel: str = "portal"
    audience: str = "public"
    on: date | None = None
    closes: date = FAR


@dataclass
class Oracle:
    """The rule, worked out anew with sets of days; it reads no table and no time zone."""

    zone: str
    # By key, of the periods that reach the place: their days, and what else they allow.
    periods: dict[int, tuple[set[date], set[str]]] = field(default_factory=dict)
    signed: set[tuple[int, str, Said]] = field(default_factory=set)

    @property
    def today(self) -> date:
        return (now() + timedelta(hours=HOURS[self.zone][now() >= SUMMER])).date()

    def find_midnight(self) -> datetime:
        """Return when tomorrow begins."""
        plain = datetime.combine(self.today + timedelta(1), time(), UTC)
        return plain - timedelta(hours=HOURS[self.zone][plain > SUMMER])

    def stops(self, urn: str, said: Said) -> set[int]:
        """Return the periods in the way of some words."""
        whom = said.audience if said.channel in ("event", "mail", "print") else "public"
        days = {self.today, max(said.on or self.today, self.today)}
        return {
            key
            for key, (within, allowed) in self.periods.items()
            if days & within
            and not {said.channel, whom} & {"internal", "servants", *allowed}
            and (key, urn, said) not in self.signed
        }


@dataclass
class Thing:
    """A row, what it says, and the real actions by which it goes out and changes."""

    row: Any
    said: Said
    publish: Callable[[], Any]
    change: Callable[[Said], Any]
    varies: tuple[str, ...] = ("words",)
    is_public: bool = False
    wanted: Said | None = None  # a change that was held


def by(world: Any) -> dict[str, Any]:
    return {"actor": world.coordination, "at": now()}


def make_workshop(world: Any, on: date, audience: str) -> Thing:
    met = workshops.draft(world, now(), on=on, purpose="Texto", is_for_servants=audience == "servants").gathering

    def change(said: Said) -> None:
        met.refresh_from_db()
        values = {"purpose": said.words, "on": said.on, "is_for_servants": said.audience == "servants"}
        training.change_workshop(gathering=met, values=values, revision=met.revision, reason="Cambió.", **by(world))

    said, varies = Said("Texto", "event", audience, on), ("words", "on", "audience")
    return Thing(met, said, lambda: gatherings.WORKFLOW.publish(item=met, **by(world)), change, varies)


def make_consultation(world: Any, on: date) -> Thing:
    survey = surveys.questionnaire(world, now(), sections=calls.SECTIONS, audience="anybody", is_public=False)
    call = calls.draft(world, now(), purpose="Texto", opens_on=on, closes_on=FAR, questionnaire=survey)

    def change(said: Said) -> None:
        told = {"reason": "Cambió.", **by(world)}
        if said.closes != thing.said.closes:
            consultations.extend_consultation(consultation=call, closes_on=said.closes, **told)
        else:
            consultations.WORKFLOW.change(item=call, values={"purpose": said.words}, **told)

    thing = Thing(
        call,
        Said("Texto", on=on),
        lambda: consultations.WORKFLOW.publish(item=call, **by(world)),
        change,
        ("words", "closes"),
    )
    return thing


def make_call(world: Any) -> Thing:
    noon = time(18, tzinfo=UTC)
    call = awards.draft(world, now(), objective="Texto", closes_at=datetime.combine(FAR, noon), is_extensible=True)

    def change(said: Said) -> None:
        told = {"call": call, "reason": "Cambió.", **by(world)}
        if said.closes != thing.said.closes:
            practices.extend_call(closes_at=datetime.combine(said.closes, noon), **told)
        else:
            practices.change_call(values={"objective": said.words}, **told)

    thing = Thing(
        call, Said("Texto"), lambda: practices.WORKFLOW.publish(item=call, **by(world)), change, ("words", "closes")
    )
    return thing


def make_ceremony(world: Any, on: date) -> Thing:
    def change(said: Said) -> None:
        set_ceremony(ruling=world.ruling, ceremony="Cumbre", ceremony_on=said.on or on, venue=said.words, **by(world))

    first = Said("Texto", "event", on=on)
    return Thing(world.ruling, first, lambda: change(first), change, ("words", "on"))


def make_appeal(world: Any) -> Thing:
    appeal = joining.draft_appeal(body=world.body, values={"title": "Súmate", "text": "Texto"}, **by(world))
    return Thing(
        appeal,
        Said("Texto"),
        lambda: joining.WORKFLOW.publish(item=appeal, **by(world)),
        lambda said: joining.WORKFLOW.change(item=appeal, values={"text": said.words}, reason="Cambió.", **by(world)),
    )


def make_questionnaire(world: Any, audience: str) -> Thing:
    asked = surveys.questionnaire(
        world, now(), sections=calls.SECTIONS, audience=audience, purpose="Texto", is_public=False
    )

    def change(said: Said) -> None:
        values = {"purpose": said.words, "audience": "anybody" if said.channel == "portal" else "offices"}
        questionnaires.change_questionnaire(questionnaire=asked, values=values, **by(world))

    said = Said("Texto", "portal" if audience == "anybody" else "internal")
    return Thing(asked, said, lambda: surveys.publish(asked, world, now()), change, ("words", "channel"))


def make_press_release(world: Any) -> Thing:
    launch = worlds_campaigns.draft(world, Launch, now(), gathering=world.presented, release="Texto")
    return Thing(
        launch,
        Said("Texto", "media"),
        lambda: outreach.WORKFLOW.publish(item=launch, **by(world)),
        lambda said: outreach.WORKFLOW.change(
            item=launch, values={"release": said.words}, reason="Cambió.", **by(world)
        ),
    )


def schedule_post(world: Any, said: Said) -> Bulletin:
    told = {"title": said.words, "on": said.on, "channel": said.channel, "audience": said.audience}
    return schedule_bulletin(bulletin=worlds_campaigns.draft(world, Bulletin, now(), **told), **by(world))
