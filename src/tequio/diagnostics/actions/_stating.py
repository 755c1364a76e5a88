"""What the actions of this room share: taking turns on a diagnosis, and saying what changed."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.conf import settings
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics import events, queries
from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.jobs.actions import queue_letter
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.record.actions import audit, record
from tequio.web.letters import write_letter


def _lock_diagnosis(key: int) -> Diagnosis:
    """Every change of a diagnosis, and every answer, waits for the one before it."""
    found: Diagnosis = lock_row(Diagnosis.objects.select_related("jurisdiction", "questionnaire__jurisdiction"), key)
    return found


def _lock_area(area: Area) -> Area:
    return reload_row(_lock_diagnosis(area.diagnosis_id).areas.select_related("comptroller"), area.pk)


def _lock_recipient(recipient: Recipient) -> Recipient:
    return reload_row(_lock_area(recipient.area).recipients.select_related("institution"), recipient.pk)


def _name_subject(diagnosis: Diagnosis) -> dict[str, Any]:
    return {"tenant": diagnosis.jurisdiction.urn, "subject": diagnosis.urn}


def _take_words(thing: Any, values: Mapping[str, Any], *, needed: tuple[str, ...], more: tuple[str, ...] = ()) -> None:
    """Give a thing those of its values that came, tidy. Raises Refused where one that is needed stays empty."""
    for name in (*needed, *more):
        if name in values:
            setattr(thing, name, tidy(value) if isinstance(value := values[name], str) else value)
        if name in needed and not getattr(thing, name, None):
            raise Refused(name, _("Write something here."))


def _state_change(diagnosis: Diagnosis, before: str, reason: str, *, what: Any, actor: Actor, at: datetime) -> None:
    """State a correction where the public text is no longer the one of `before`; else leave a trace.

    Raises Refused for a correction without its reason.
    """
    text = queries.write_text(diagnosis)[1]
    if diagnosis.is_public and text != before:
        diagnosis.reason = take_reason(reason)
        diagnosis.save(update_fields=["reason"])
        fact = events.DiagnosisCorrected(**_name_subject(diagnosis), text=text, why=hash_text(diagnosis.reason))
        record(fact, actor=actor, at=at)
    else:
        audit(events.DiagnosisDrafted(**_name_subject(diagnosis), after={"part": str(what)}), actor=actor, at=at)


def _send_links(area: Area, recipients: list[Recipient], at: datetime, *, is_reminder: bool = False) -> None:
    """Mail its private link to each of some recipients that has an address."""
    place, reached = area.diagnosis.jurisdiction, [one for one in recipients if one.email]
    for one in reached:
        context = {
            "recipient": one,
            "area": area,
            "diagnosis": area.diagnosis,
            "is_reminder": is_reminder,
            "link": queries.write_link(one, place),
            "page": f"{settings.BASE_URL}{area.diagnosis.get_absolute_url()}",
        }
        queue_letter(write_letter(to=one.email, template="diagnostics/mail/link", context=context, place=place))
        one.written_on, one.reminders = place.day_of(at), one.reminders + is_reminder
    Recipient.objects.bulk_update(reached, ["written_on", "reminders"], batch_size=200)
