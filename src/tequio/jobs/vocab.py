"""The words of work done later: patience, and when something recurs. Pure."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

BEAT = timedelta(seconds=10)  # how often a worker says that it lives
SILENCE = timedelta(seconds=90)  # after this long without a beat its task is taken from it
KILLS = 3  # a task that takes its worker down this often is not tried again
KILLED = "killed:"  # how an attempt that a kill cut short is marked in a task's list of workers
KEEP_DONE = timedelta(days=1)
KEEP_FAILED = timedelta(days=90)
KEEP_SUSPENDED = timedelta(days=365)  # after this, an address that refused mail is tried anew
KEEP_DOUBTED = timedelta(days=14)
SECOND_TRY = timedelta(days=1)  # after this, an address that was refused is tried once more
LONGEST_DOUBT = timedelta(days=4)  # as long as a mail is tried
ALIKE = 3  # so many addresses refused with one code point to a fault of the server
MAIL = "mail"  # the queue of the jobs that send one
HEAVY = "heavy"  # the queue of those that may take minutes: one of them at a time
CHECKS = "checks"  # the queue of the checks of uploads
REPORTS = "reports"  # the queue of the reports whose data somebody waits for
LONG = (HEAVY, CHECKS, REPORTS)
APART = (MAIL, *LONG)  # a worker does each of these queues in a thread of its own
ASKED = 50  # the priority of a mail whose link somebody waits for; everything else has 0, and less after each failure
POSTPONED = "postponed"  # how a task that waits for leave to run is marked, where others have their last error


class Postponed(Exception):
    """A job may not run now. That is no failure: it is tried at an instant, or sooner by `wake_postponed`."""

    def __init__(self, until: datetime) -> None:
        super().__init__(until)
        self.until = until


@dataclass(frozen=True)
class Patience:
    """How often something is tried, and how long one waits in between: doubling, up to a cap."""

    attempts: int = 5
    wait: timedelta = timedelta(seconds=30)
    longest: timedelta = timedelta(hours=6)

    def wait_after(self, failures: int) -> timedelta:
        """Return how long to wait after so many failures (1 or more)."""
        return min(self.longest, self.wait * (1 << min(failures - 1, 30)))


@dataclass(frozen=True)
class Rhythm:
    """When something recurs: every so many minutes, or daily at an hour of a zone."""

    minutes: int = 0
    hour: time = time()
    zone: str = "UTC"

    def next(self, now: datetime) -> datetime:
        """Return the first instant after now; what was missed in between is not made up for."""
        if self.minutes:
            return now + timedelta(minutes=self.minutes)
        zone = ZoneInfo(self.zone)
        day = now.astimezone(zone).date()
        today = datetime.combine(day, self.hour, zone)
        if today <= now:
            today = datetime.combine(day + timedelta(days=1), self.hour, zone)
        return today.astimezone(UTC)

    def __str__(self) -> str:
        if self.minutes:
            return f"every {self.minutes} minutes"
        return f"daily at {self.hour:%H:%M} in {self.zone}"


def every(*, minutes: int) -> Rhythm:
    """Recur every so many minutes."""
    if minutes < 1:
        raise ValueError("the shortest rhythm is a minute")
    return Rhythm(minutes=minutes)


def daily(hour: str, *, zone: str) -> Rhythm:
    """Recur daily, at hh:mm in an IANA time zone."""
    return Rhythm(hour=time.fromisoformat(hour), zone=str(ZoneInfo(zone)))
