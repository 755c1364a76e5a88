"""The board: what all rooms say of the minimum requirements, as its page, its JSON and the evidence pack tell it."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.forum.standards.vocab import LIGHTS
from tequio.kit.cache import cached_each
from tequio.kit.event import json_value
from tequio.kit.part import keep_used, list_off
from tequio.kit.requirement import WARNING_DAYS, Light, Requirement, Showing, Standing, standings
from tequio.kit.text import natural
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.record import queries as record
from tequio.web.templatetags.tequio import day


@dataclass(frozen=True)
class Lamp:
    """A standing in words, on a day."""

    standing: Standing
    today: date

    @property
    def requirement(self) -> Requirement:
        return self.standing.requirement

    @property
    def word(self) -> str:
        return str(LIGHTS[self.standing.light][0])

    @property
    def shape(self) -> str:
        """The status whose shape and dye it borrows. Where nothing at all is published, nothing is marked as failed."""
        is_blank = self.standing.light == Light.UNMET and not self.standing.evidence and not self.is_late
        return LIGHTS[Light.UNKNOWN if is_blank else self.standing.light][1]

    @property
    def is_late(self) -> bool:
        return self.standing.due is not None and self.standing.due < self.today

    @property
    def deadline(self) -> str:
        """By when the next step is due; nothing where no day is set."""
        if self.standing.due is None:
            return ""
        return (_("was due by %(day)s") if self.is_late else _("due no later than %(day)s")) % {
            "day": day(self.standing.due)
        }

    @property
    def next_step(self) -> str:
        """What is to be done, and by when; nothing where it is done for good, or this site would not see it."""
        if not self.requirement.step or (self.standing.light in (Light.MET, Light.UNKNOWN) and not self.deadline):
            return ""
        return f"{self.requirement.step} ({self.deadline})." if self.deadline else f"{self.requirement.step}."


@dataclass(frozen=True)
class Board:
    """How a place stands on a day."""

    place: Jurisdiction
    today: date
    standings: Sequence[Standing]

    @property
    def lamps(self) -> list[Lamp]:
        return [Lamp(one, self.today) for one in self.standings]

    @property
    def met_count(self) -> int:
        return sum(one.is_met for one in self.standings)

    @property
    def others(self) -> str:
        """How the rest stand."""
        counts = Counter(one.light for one in self.standings)
        rest = (Light.UNMET, Light.WAITING, Light.UNKNOWN)
        return " ".join(f"{LIGHTS[one][0]}: {counts[one]}." for one in rest if counts[one])

    @property
    def coming(self) -> list[Lamp]:
        """The steps that have a last day, the earliest first."""
        dated = (one for one in self.lamps if one.deadline and one.next_step)
        return sorted(dated, key=lambda one: one.standing.due or self.today)

    def write_json(self) -> str:
        """Say it all to programs."""
        told = {
            "jurisdiction": self.place.urn,
            "on": self.today,
            "warning_days": WARNING_DAYS,
            "requirements": [_describe_standing(one) for one in self.standings],
        }
        return json.dumps(json_value(told), ensure_ascii=False, indent=1) + "\n"


def list_standings(place: Jurisdiction, today: date) -> list[Standing]:
    """Return what all rooms say, by the numbers of the requirements; those of OGP Local last, and not of a country."""
    return [replace(one, evidence=list(one.evidence)) for one in judge_requirements(place, today)]


def judge_requirements(place: Jurisdiction, today: date) -> list[Standing]:
    """Return the same, but leave unread the proofs that no verdict needs."""
    if not place.follows_ogp:
        return []
    off, elsewhere = (
        list_off(place.unused_parts),
        _("This government does not use the part of the site that would prove it."),
    )
    judged = [one for answer in cached_each(standings, place, today) for one in answer]
    found = [
        Standing(asked, Light.UNKNOWN, elsewhere) if asked.parts and off.issuperset(asked.parts) else one
        for one in judged
        if not ((asked := one.requirement).is_local and place.level == Level.COUNTRY)
    ]
    until = next((one.reported_until for one in judged if one.reported_until), None)
    if until and until < today:
        says = _("This site only has information up to %(day)s.") % {"day": day(until)}
        found = [
            replace(one, due=None) if one.is_met else Standing(one.requirement, Light.UNKNOWN, says) for one in found
        ]
    return sorted(found, key=lambda one: (one.requirement.is_local, natural(one.requirement.code)))


def read_board(place: Jurisdiction, today: date) -> Board:
    """Return the same, with each proof that was written down after its day marked so."""
    found = list_standings(place, today)
    told = record.find_first_told({proof.subject for one in found for proof in one.evidence})

    def mark(proof: Showing) -> Showing:
        since = place.day_of(told[proof.subject]) if proof.subject in told else proof.on
        return replace(proof, noted_on=since) if since > proof.on else proof

    return Board(place, today, [replace(one, evidence=[*map(mark, keep_used(one.evidence))]) for one in found])


def _describe_standing(standing: Standing) -> dict[str, Any]:
    asked, site = standing.requirement, settings.BASE_URL
    return {
        **{name: str(getattr(asked, name)) for name in ("key", "code", "asks", "counted", "source", "source_url")},
        "is_confirmed": asked.is_confirmed,
        "is_local": asked.is_local,
        "times": asked.times or None,
        "months": asked.months or None,
        "light": standing.light.value,
        "says": str(standing.says),
        "step": str(asked.step),
        "due_on": standing.due,
        "notes": [str(one) for one in standing.notes],
        "evidence": [
            {
                "title": one.title,
                "url": site + one.url,
                "on": one.on,
                "noted_on": one.noted_on,
                "files": [site + url for url in one.files],
            }
            for one in standing.evidence
        ],
    }
