"""What follows from the record of each commitment: whether it was kept, and since when it is late.

No fact states that, so it is worked out again, from the log alone and with none of the site's code. The rules are those
of tracking/verdict.py, told coarsely; tests/scenarios/test_answers_held.py holds the two together.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from functools import cached_property
from typing import Any
from uuid import UUID

from tequio.kit.ids import made_at
from tequio.kit.month import Precision, last_day
from tequio.replay.fold import Fold, Thing

LIST = "commitments"
EVERYWHERE = ""  # what a page names instead of a urn, where it counts the whole site
COUNTS = ("commitments", "kept", "late", "unreported")
UNREPORTED = "is_late_unreported"
# Days are judged in the zone of a place, for which the site's word is not taken: any day that it is on earth will do.
_ZONES = (timedelta(hours=-12), timedelta(hours=14))
_KEPT, _ENDED = frozenset({"finished"}), frozenset({"finished", "claim"})
_COARSE = {"overdue": "late", **{code: code for code in ("late", "kept", "kept-late", "claimed", "failed")}}
_OPEN = "open"
# All of a site's steps are in memory at once, so only with these words.
_NEEDED = frozenset(
    {
        "end",
        "precision",
        "jurisdiction",
        "status",
        "ends_on",
        "first_ends_on",
        "finished_on",
        "finished_at",
        "since",
        "is_confirmed",
    }
)
_Words = Mapping[str, Any]


@dataclass(frozen=True)
class Promise:
    """A commitment as the record tells it: its last day, the words of its steps by their urns, and its parties."""

    end: date | None
    steps: Mapping[str, _Words]
    shares: Sequence[_Words] = ()
    place: str = ""
    # Its plan is a past one: it is judged as of this day, and only by the steps that somebody reported on.
    until: date | None = None

    @cached_property
    def is_kept(self) -> bool:
        return self._is_done(_KEPT)

    @cached_property
    def promised_on(self) -> date | None:
        """When it had to end, as it was agreed first."""
        ends = [_read_day(one.get("first_ends_on") or one.get("ends_on")) for one in self.steps.values()]
        return max(filter(None, [self.end, *ends]), default=None)

    @cached_property
    def due_on(self) -> date | None:
        """The last day on which it is in time; none where no day can make it late."""
        if not self.steps or self._is_done(_ENDED):
            return None
        owed = [one for one in self.steps.values() if one["status"] not in _ENDED]
        ends = [_read_day(one.get("ends_on")) for one in owed if not self.until or _is_reported(one)]
        found = min(filter(None, ends), default=None if self._is_given_up or not ends else self.promised_on)
        return None if found and self.until and found >= self.until else found

    @property
    def last_day(self) -> date:
        """The latest of all its dates, as agreed first or as moved."""
        ends = [_read_day(one.get("ends_on")) for one in self.steps.values()]
        return max(filter(None, [self.promised_on, *ends]), default=date.min)

    def is_late(self, at: datetime) -> tuple[bool, bool]:
        """Tell whether it is late where the day begins last, and where it begins first."""
        surely, maybe = (self.due_on is not None and self.due_on < _day_in(zone, at) for zone in _ZONES)
        return surely, maybe

    def list_unreported(self, at: datetime, step: str = "") -> list[bool]:
        """Return every right answer to whether it, or one step, is past its date without a report.

        They differ around a midnight, and once a claim is taken back: no fact says whether a report stood before it.
        """
        days = [_day_in(zone, at) for zone in (_ZONES[0], timedelta(), _ZONES[1])]
        return [self._is_unreported(day, step, if_unsaid=guess) for guess in (True, False) for day in days]

    def _is_unreported(self, day: date, step: str, *, if_unsaid: bool) -> bool:
        due_on = _read_day(self.steps[step].get("ends_on")) if step else self.due_on
        if due_on is None or day <= due_on or self.until:
            return False
        owed = [self.steps[step]] if step else [one for one in self.steps.values() if one["status"] not in _ENDED]
        missed = [one for one in owed if (_read_day(one.get("ends_on")) or day) < day]
        return not any(one["status"] != "not-started" or one.get("is_confirmed", if_unsaid) for one in missed or owed)

    def count_days_late(self, at: datetime) -> int:
        """Return for how many days it has been late everywhere on earth."""
        return max(0, ((self.until or _day_in(_ZONES[0], at)) - self.due_on).days) if self.due_on else 0

    def list_outcomes(self, at: datetime) -> list[str]:
        """Return what a page may answer of it, as `coarsen` says it: one thing, but around a midnight."""
        if self.is_kept:
            return ["kept-late" if self._has_ended_late(zone) else "kept" for zone in _ZONES]
        if self._is_done(_ENDED):
            return ["claimed"]
        if self.steps and self._is_given_up:
            return ["failed"]
        return ["late" if is_late else _OPEN for is_late in self.is_late(at)]

    def check(self, at: datetime) -> object:
        """Work out all that is asked of it, so that words which are no dates or statuses raise now."""
        return (
            self.promised_on,
            self.due_on,
            self.list_outcomes(at),
            [self.list_unreported(at, one) for one in self.steps],
        )

    @property
    def _is_given_up(self) -> bool:
        return all(one["status"] in _ENDED or one["status"] == "incomplete" for one in self.steps.values())

    def _is_done(self, statuses: frozenset[str]) -> bool:
        return self._is_enough({urn for urn, one in self.steps.items() if one["status"] in statuses})

    def _is_enough(self, done: set[str]) -> bool:
        """Tell whether every step is done, or as many as each party owes and all that are nobody's."""
        if len(done) == len(self.steps):
            return bool(done)
        taken = {urn for share in self.shares for urn in share["milestones"]}
        return all(_complies(share, done) for share in self.shares) and done >= self.steps.keys() - taken

    def _has_ended_late(self, zone: timedelta) -> bool:
        """Tell whether what was kept in time is not enough."""
        days = {urn: _find_end(one, zone) for urn, one in self.steps.items() if one["status"] in _KEPT}
        last = self.promised_on
        return last is not None and not self._is_enough({urn for urn, day in days.items() if not day or day <= last})


class Promises:
    """All public commitments of a log. One whose text could not be read may count as anything."""

    def __init__(self, fold: Fold, now: Callable[[], datetime]) -> None:
        self.fold, self.now = fold, now
        self.known: dict[str, Promise] = {}
        self.unknown: set[str] = set()
        # By their urns, the plans that have a last day of information though a date of theirs came due on the site.
        self.stopped: dict[str, str] = {}
        self._commitment_of: dict[str, str] = {}
        steps: dict[str, dict[str, _Words]] = defaultdict(dict)
        for one in fold.list_things("milestones"):
            steps[one.under][one.key] = self._read_words(one)
            self._commitment_of[one.key] = one.under
        for one in fold.list_things(LIST):
            if fold.is_public(one.under):
                self._add(one, steps[one.key])

    def allow(self, urn: str, field: str) -> list[str]:
        """Return all that a page may say of a field that no fact states; nothing where nothing follows."""
        if self.fold.is_sequel:  # an earlier log tells the rest
            return []
        if field in COUNTS:
            here = [one for one in self.known.values() if urn in (EVERYWHERE, one.place)]
            least, most = self._count(here, field)
            return [str(count) for count in range(least, most + len(self.unknown) + 1)]
        if field == UNREPORTED and (promise := self.known.get(self._commitment_of.get(urn, urn))):
            step = urn if urn in promise.steps else ""
            return [str(one).lower() for one in promise.list_unreported(self.now(), step)]
        if urn in self.known and field == "outcome":
            return self.known[urn].list_outcomes(self.now())
        if urn in self.known and field == "promised_on":
            return [str(self.known[urn].promised_on or "")]
        return []

    def _count(self, promises: Sequence[Promise], field: str) -> tuple[int, int]:
        if field == "late":
            at = self.now()
            late = [one.is_late(at) for one in promises]
            return sum(surely for surely, _maybe in late), sum(maybe for _surely, maybe in late)
        if field == "unreported":
            days = [one.list_unreported(self.now()) for one in promises]
            return sum(map(all, days)), sum(map(any, days))
        count = sum(one.is_kept for one in promises) if field == "kept" else len(promises)
        return count, count

    def _add(self, thing: Thing, steps: Mapping[str, _Words]) -> None:
        words, shares = self._read_words(thing), self.fold.plain_word(thing.key, "shares")
        try:
            promise = Promise(read_end(words), steps, shares.value if shares else (), words["jurisdiction"])
            promise = self._cap_promise(promise, thing.under)
            promise.check(self.now())
        except LookupError, TypeError, ValueError, OverflowError:  # whoever signs a log may write anything into it
            self.unknown.add(thing.key)
            return
        is_unsaid = any(one["status"] == "not-started" and "is_confirmed" not in one for one in steps.values())
        if thing.learned == thing.cited and not (promise.until and is_unsaid):
            self.known[thing.key] = promise
        else:
            self.unknown.add(thing.key)

    def _cap_promise(self, promise: Promise, plan: str) -> Promise:
        """Give a commitment its plan's last day of information, if all dates had passed when the log got the plan."""
        words = {one.field: one.value for one in self.fold.words("plans", plan)}
        until = _read_day(words.get("reported_until"))
        if until is None or self.fold.is_sequel:
            return replace(promise, until=until)
        if max(read_end(words) or date.max, promise.last_day) < self._find_arrival(plan):
            return replace(promise, until=until)
        self.stopped[plan] = str(until)
        return promise

    def _find_arrival(self, plan: str) -> date:
        """Return the day on which a plan's first publication was written, which the id of its entry tells."""
        first = self.fold.plain_word(plan, "first_entry")
        return _day_in(_ZONES[1], made_at(UUID(first.value))) if first else date.min

    def _read_words(self, thing: Thing) -> _Words:
        return {one.field: one.value for one in self.fold.words(thing.place, thing.key) if one.field in _NEEDED}


def read_end(words: _Words) -> date | None:
    """Return the last day of a commitment, which may only name its month."""
    end = _read_day(words["end"])
    return last_day(end.year, end.month) if end and words["precision"] == Precision.MONTH else end


def coarsen(field: str, value: str) -> str:
    """Return what a page says as `allow` would: the ways of being neither done nor late are one."""
    return _COARSE.get(value, _OPEN) if field == "outcome" else value


def _is_reported(step: _Words) -> bool:
    return step["status"] != "not-started" or bool(step.get("is_confirmed"))


def _complies(share: _Words, done: Iterable[str]) -> bool:
    own = set(share["milestones"])
    owed = len(own) if share["minimum"] is None else min(share["minimum"], len(own))
    return bool(own) and len(own.intersection(done)) >= owed


def _find_end(step: _Words, zone: timedelta) -> date | None:
    told = step.get("finished_at") or step.get("since")
    return _read_day(step.get("finished_on")) or (_day_in(zone, datetime.fromisoformat(told)) if told else None)


def _read_day(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


def _day_in(zone: timedelta, at: datetime) -> date:
    return (at.astimezone(UTC) + zone).date()
