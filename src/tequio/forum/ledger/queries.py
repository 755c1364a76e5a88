"""Who attended which session, seat by seat."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from fractions import Fraction
from itertools import takewhile

from django.db.models import QuerySet

from tequio.forum.floor.models import Step
from tequio.forum.floor.vocab import StepKind
from tequio.forum.ledger.models import AbsenceNotice, Justification
from tequio.forum.ledger.vocab import SHOWN_SESSIONS, SIGNS, SeatPresence
from tequio.forum.models import Body, Seat
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.vocab import SEATED
from tequio.kit.figures import find_share
from tequio.people.models import Tenure

# A session that failed for lack of quorum counts too: absences made it fail.
COUNTED = (SessionState.CLOSED, SessionState.NOT_HELD)


@dataclass(frozen=True)
class Mark:
    """How a seat was at one session."""

    session: Session
    seat: Seat
    presence: SeatPresence
    reason: str
    notice: AbsenceNotice | None

    @property
    def on(self) -> date:
        return self.session.jurisdiction.day_of(self.session.starts_at)

    @property
    def sign(self) -> str:
        return SIGNS[self.presence]

    @property
    def is_missed(self) -> bool:
        return self.presence in (SeatPresence.ABSENT, SeatPresence.EXCUSED)

    def get_presence_display(self) -> str:
        """Say it in words."""
        return str(self.presence.label)


@dataclass(frozen=True)
class Roll:
    """A seat over the sessions of its time, the oldest first."""

    seat: Seat
    marks: Sequence[Mark]

    @property
    def recent(self) -> Sequence[Mark]:
        return self.marks[-SHOWN_SESSIONS:]

    @property
    def attended(self) -> int:
        return sum(one.presence in (SeatPresence.TITULAR, SeatPresence.SUBSTITUTE) for one in self.marks)

    @property
    def vacancies(self) -> int:
        return sum(one.presence == SeatPresence.VACANT for one in self.marks)

    @property
    def expected(self) -> int:
        """The sessions at which somebody held it: a vacant seat misses none."""
        return len(self.marks) - self.vacancies

    @property
    def share(self) -> Fraction | None:
        return find_share(self.attended, self.expected)

    @property
    def run(self) -> list[Mark]:
        """Its last absences in a row that were not justified, the newest first."""
        return list(takewhile(lambda one: one.presence == SeatPresence.ABSENT, reversed(self.marks)))

    @property
    def is_at_limit(self) -> bool:
        return 0 < self.seat.body.most_absences <= len(self.run)

    @property
    def notice(self) -> AbsenceNotice | None:
        """The last notice that it got of those absences."""
        return next((one.notice for one in self.run if one.notice), None)

    @property
    def is_owed_notice(self) -> bool:
        """Whether it has missed as many as allowed since its last notice."""
        return self.is_at_limit and not any(one.notice for one in self.run[: self.seat.body.most_absences])


def read_rolls(bodies: QuerySet[Body]) -> list[Roll]:
    """Return the roll of each seat of some bodies that was part of a session."""
    found = list(bodies.select_related("jurisdiction").prefetch_related("seats__holders"))
    counted = Session.objects.filter(body__in=[one.pk for one in found], state__in=COUNTED)
    sessions = list(counted.select_related("body__jurisdiction").order_by("starts_at", "pk"))
    came = find_filled(counted)
    reasons = {(one.session_id, one.seat_id): one.reason for one in Justification.objects.filter(session__in=counted)}
    notices = {(one.session_id, one.seat_id): one for one in AbsenceNotice.objects.filter(session__in=counted)}

    def mark(session: Session, seat: Seat) -> Mark:
        key, capacities = (session.pk, seat.pk), came.get((session.pk, seat.pk), set())
        present = next((SeatPresence(one) for one in SEATED if one in capacities), None)
        presence = present or (SeatPresence.EXCUSED if key in reasons else _judge_absence(session, seat))
        return Mark(session, seat, presence, "" if present else reasons.get(key, ""), notices.get(key))

    rolls = []
    for body in found:
        own = [(one, body.jurisdiction.day_of(one.starts_at)) for one in sessions if one.body_id == body.pk]
        rolls += [Roll(seat, [mark(one, seat) for one, on in own if seat.stands_on(on)]) for seat in body.seats.all()]
    return [one for one in rolls if one.marks]


def _judge_absence(session: Session, seat: Seat) -> SeatPresence:
    is_held = any(one.sits_at(session.starts_at, session.jurisdiction) for one in seat.holders.all())
    return SeatPresence.ABSENT if is_held else SeatPresence.VACANT


def find_filled(sessions: QuerySet[Session]) -> dict[tuple[int, int], set[str]]:
    """Return in which capacities each seat was filled, by the keys of session and seat.

    A substitute who came fills it only if the body had taken note by then, or did in that session.
    """
    standing = Step.objects.filter(session__in=sessions, is_struck=False)
    accredited = set(standing.filter(kind=StepKind.ACCREDITATION).values_list("session", "holder"))
    arrivals = standing.filter(kind=StepKind.ARRIVAL, attendee__holder__isnull=False)
    names = ("session", "attendee__holder", "attendee__holder__seat", "attendee__holder__capacity", "is_accredited")
    found: dict[tuple[int, int], set[str]] = {}
    for session, holder, seat, capacity, is_accredited in arrivals.values_list(*names):
        if is_accredited or (session, holder) in accredited:
            found.setdefault((session, seat), set()).add(capacity)
    return found


def read_roll(seat: Seat) -> Roll:
    """Return the roll of one seat."""
    found = read_rolls(Body.objects.filter(pk=seat.body_id))
    return next((one for one in found if one.seat == seat), Roll(seat, []))


def find_addresses(seat: Seat, at: datetime) -> list[str]:
    """Return where those who hold a seat are written to: their own addresses, and their offices'."""
    place = seat.body.jurisdiction
    sitting = [one for one in seat.holders.all() if one.sits_at(at, place)]
    held = Tenure.objects.in_force(on=place.day_of(at)).filter(user__is_active=True)
    accounts = held.filter(office__in=[one.office_id for one in sitting]).values_list("user__email", flat=True)
    return sorted({one.lower() for one in (*accounts, *(one.email for one in sitting)) if one})
