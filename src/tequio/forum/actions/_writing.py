"""What the actions of bodies share. Whoever changes a seat or a holder locks their body first."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from django.core.exceptions import ValidationError
from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.forum import events
from tequio.forum.models import Body, Holder, Seat
from tequio.forum.queries.text import write_text
from tequio.kit.actor import Actor
from tequio.kit.event import Fact
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.models import Jurisdiction, Office
from tequio.record.actions import audit, record


def lock_body(key: int, revision: int | None = None) -> Body:
    """Lock a body, and judge that nobody else saved since a revision."""
    body = lock_row(Body.objects.select_related("jurisdiction"), key, no_key=True)
    if revision not in (None, body.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    return body


def lock_seat(seat: Seat) -> Seat:
    """Return a seat as it is now, with its body locked."""
    return reload_row(lock_body(seat.body_id).seats, seat.pk)


def lock_holder(holder: Holder) -> Holder:
    """Return a holder as it is now, with its body locked."""
    return reload_row(lock_seat(holder.seat).holders, holder.pk)


def fill_columns(row: models.Model, values: Mapping[str, Any], names: Iterable[str]) -> set[str]:
    """Give a row those of some columns that `values` has, tidy and checked; return which of them changed."""
    changed = set()
    for name in names:
        before, field = getattr(row, name), row._meta.get_field(name)
        value = values.get(name, before)
        if isinstance(field, models.Field) and not field.is_relation:
            try:
                value = field.clean(tidy(value) if isinstance(value, str) else value, row)
            except ValidationError as error:
                raise Refused(name, error.messages[0]) from None
        if value != before:
            setattr(row, name, value)
            changed.add(name)
    return changed


def check_office(name: str, office: Office | None, body: Body) -> None:
    """Refuse an office of a place that has no part in a body."""
    if office is None or (place := office.institution.jurisdiction_id) == body.jurisdiction_id:
        return
    if not (body.pk and body.joined.filter(jurisdiction=place).exists()):
        raise Refused(name, _("Choose a role in this government."))


def begin_day(day: date, place: Jurisdiction) -> datetime:
    """Return the first instant of a day in a place."""
    return datetime.combine(day, time.min, ZoneInfo(place.time_zone))


def note_change(body: Body, reason: str, at: datetime, of: str = "") -> None:
    """Save a body, with the reason of a change if it is public. Raises Refused without that reason."""
    if body.is_public:
        body.changes.append({"on": body.jurisdiction.day_of(at).isoformat(), "of": of, "reason": take_reason(reason)})
    body.save()


def state_change(body: Body, fact: Callable[..., Fact], actor: Actor, at: datetime, **data: Any) -> None:
    """State a fact of a public body; of a draft, leave a trace."""
    about: dict[str, Any] = {"tenant": body.jurisdiction.urn, "subject": body.urn}
    if body.is_public:
        record(fact(**about, text=write_text(body)[1], **data), actor=actor, at=at)
    else:
        audit(events.BodyDrafted(**about, after={"body": body.name, **data}), actor=actor, at=at)


def state_holder(holder: Holder, fact: Callable[..., Fact], actor: Actor, at: datetime) -> None:
    """State a fact of a holder."""
    state_change(holder.seat.body, fact, actor, at, seat=holder.seat.urn, holder=holder.urn)
