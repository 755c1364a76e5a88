"""What every step has in common: the lock of its session, its key, its hour, its place in the log."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.utils.translation import gettext as _

from tequio.forum.floor import events
from tequio.forum.floor.models import Attendee, Step
from tequio.forum.floor.queries import Floor
from tequio.forum.floor.vocab import LONGEST_KEY, MOST_STEPS
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.vocab import LONGEST_TEXT
from tequio.kit import ids
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused

_KEY = re.compile(rf"[-\w]{{1,{LONGEST_KEY}}}", re.ASCII)
_WRITTEN = ("steps", "state", "procedure", "opened_at", "agenda_approved_at", "closed_at")


@dataclass
class Pen:
    """The right to add the next step of a session, which is locked."""

    session: Session
    floor: Floor
    key: str
    when: datetime
    at: datetime

    @property
    def names(self) -> dict[str, Any]:
        """The place and the subject of its event."""
        return {"tenant": self.session.jurisdiction.urn, "subject": self.session.urn}

    def find_repeat(self, kind: str) -> Step | None:
        """Return the step that this key has made already."""
        found = next((one for one in self.floor.log if one.key == self.key), None)
        if found and found.kind != kind:
            raise Refused(None, _("This form was used for another note: load the page again."))
        return found

    def expect(self, *states: str) -> None:
        """Refuse unless the session can still be written, and is in one of some states."""
        session = self.session
        if session.sealed_at:
            raise Refused(None, _("Its minutes are final: this session can only be corrected with an addendum."))
        if session.state not in states:
            said = {"state": session.get_state_display()}
            raise Refused(None, _("That cannot be noted now. Status of the session: %(state)s.") % said)
        place = session.jurisdiction
        if session.state == SessionState.CALLED and place.day_of(self.when) < place.day_of(session.starts_at):
            raise Refused(None, _("The session is called for a later day: nothing can be noted before it."))
        if session.steps >= MOST_STEPS:
            raise Refused(None, _("A session holds at most %(most)s notes.") % {"most": MOST_STEPS})

    def expect_quorum(self, item: Item | None) -> None:
        """Refuse without quorum."""
        if not (quorum := self.floor.quorum_for(item)).is_met:
            said = {"present": quorum.present, "needed": quorum.needed}
            raise Refused(None, _("There is no quorum: %(present)s seats count, and %(needed)s are needed.") % said)

    def expect_present(self, attendee: Attendee) -> None:
        """Refuse what somebody does who is not there."""
        if self.own("attendee", attendee).pk not in self.floor.arrivals:
            raise Refused("attendee", _("%(who)s is not noted as present.") % {"who": attendee.title})

    def own[Row](self, field: str, row: Row) -> Row:
        """Return something of this very session, or None."""
        if row is not None and getattr(row, "session_id", None) != self.session.pk:
            raise Refused(field, _("That belongs to another session."))
        return row

    def choose_item(self, item: Item | None) -> Item | None:
        """Return the point that was named, or else the one at hand."""
        return self.own("item", item) or self.floor.item

    def write(self, kind: str, **said: Any) -> Step:
        """Add the step, and keep what it changed of the session."""
        self.session.steps += 1
        self.session.save(update_fields=_WRITTEN)
        placed = {"number": self.session.steps, "key": self.key, "when": self.when, "noted_at": self.at}
        return Step.objects.create(session=self.session, kind=kind, **placed, **said)

    def trace(self, step: Step) -> events.StepNoted:
        """Return the trace of a step that is no public fact."""
        return events.StepNoted(**self.names, after={"number": step.number, "kind": str(step.kind)})


def take_pen(session: Session, key: str, when: datetime | None, at: datetime) -> Pen:
    """Lock a session. Hours never run backwards in its log, nor ahead of the site's clock."""
    if key and not _KEY.fullmatch(key):
        raise Refused(None, _("This form was used for another note: load the page again."))
    locked = lock_row(Session.objects.select_related("body__jurisdiction"), session.pk)
    floor = Floor(locked)
    floor.moment = hour = max([min(when or at, at), *(one.when for one in floor.steps[-1:])])
    return Pen(locked, floor, key or ids.public_id(), hour, at)


def take_words(field: str, words: str, *, most: int = LONGEST_TEXT, is_required: bool = True) -> str:
    """Return what somebody wrote, with its paragraphs."""
    words = words.replace("\r\n", "\n").replace("\x00", "").strip()
    if is_required and not words:
        raise Refused(field, _("Write it down: it cannot be empty."))
    if len(words) > most:
        raise Refused(field, _("This is too long: at most %(most)s characters fit.") % {"most": most})
    return words
