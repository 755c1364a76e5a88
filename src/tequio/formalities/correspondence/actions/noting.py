"""Stamps and routings: they are added, and a wrong one is corrected by another or struck out."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import events, policies, queries
from tequio.formalities.correspondence.actions._keeping import _lock_letter, _state_change, _take_words
from tequio.formalities.correspondence.models import Letter, Routing, Stamp
from tequio.formalities.correspondence.vocab import LONGEST_LINE, LONGEST_NOTE, LONGEST_SUBJECT
from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.days import write_day
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest, institution_and_merged
from tequio.record.actions import audit


@transaction.atomic
def stamp_letter(
    *, letter: Letter, values: Mapping[str, Any], corrects: Stamp | None = None, actor: Actor, at: datetime
) -> Stamp:
    """Note that an office received a letter. The same again changes nothing.

    `values` has office and on, and may have time and annexes; where it `corrects` another stamp, the reason.
    """
    letter = _lock_letter(letter)
    require(policies.can_note_letter(actor, letter))
    said = _take_moment(letter, values, at) | {
        "office": _take_words(values, "office", LONGEST_LINE, is_needed=True),
        "annexes": _take_words(values, "annexes", LONGEST_LINE),
    }
    if (same := letter.stamps.filter(Stamp.STANDING, **said).first()) and corrects in (None, same):
        return same
    stamp = letter.stamps.create(**said, **_take_correction(letter.stamps, corrects, values), noted_at=at)
    _state_change(letter, "stamped", actor, at)
    return stamp


@transaction.atomic
def route_letter(
    *, letter: Letter, values: Mapping[str, Any], corrects: Routing | None = None, actor: Actor, at: datetime
) -> Routing:
    """Turn a letter to an office, on whose desk it then stands, or to a post. The same again changes nothing.

    `values` has on, and office or post; it may have time, instruction and due_on; with `corrects`, the reason.
    """
    letter = _lock_letter(letter)
    require(policies.can_note_letter(actor, letter) if corrects else policies.can_route_letter(actor, letter))
    office = values.get("office")
    if office and office.institution.jurisdiction_id != letter.jurisdiction_id:
        raise Refused("office", _("Choose a role in this government."))
    if office and office.institution.ended_on:
        raise Refused("office", fill_sentence(_("%(name)s no longer exists."), {"name": office.institution.name}))
    said = _take_moment(letter, values, at) | {
        "office": office,
        "post": _take_words(values, "post", LONGEST_SUBJECT) or (office.full_title if office else ""),
        "instruction": _take_words(values, "instruction", LONGEST_NOTE),
        "due_on": values.get("due_on"),
    }
    _check_routing(letter, said, corrects)
    if (same := letter.routings.filter(Routing.STANDING, **said, seen_on=None).first()) and corrects in (None, same):
        return same
    routing = letter.routings.create(**said, **_take_correction(letter.routings, corrects, values), noted_at=at)
    _state_change(letter, "routed", actor, at)
    return routing


@transaction.atomic
def strike_note(*, note: Stamp | Routing, reason: str, actor: Actor, at: datetime) -> None:
    """Say that a stamp or a routing does not belong on its letter, where it stays. Once more changes nothing."""
    letter = _lock_letter(note.letter)
    require(policies.can_note_letter(actor, letter))
    row = type(note).objects.filter(pk=note.pk)
    if row.exclude(struck_on=None).exists():
        return
    why = _take_correction(row, note, {"reason": reason})["reason"]
    row.update(struck_on=letter.jurisdiction.day_of(at), struck_why=why)
    _state_change(letter, "struck", actor, at)


@transaction.atomic
def settle_routing(*, routing: Routing, outcome: str, actor: Actor, at: datetime) -> Routing:
    """Say how a letter was seen to, which takes it off the desk. Once more changes nothing."""
    letter = _lock_letter(routing.letter)
    routing = reload_row(letter.routings, routing.pk)
    require(policies.can_settle_routing(actor, routing))
    if routing.seen_on:
        return routing
    routing.outcome = _take_words({"outcome": outcome}, "outcome", LONGEST_NOTE, is_needed=True)
    routing.seen_on = letter.jurisdiction.day_of(at)
    routing.save(update_fields=["outcome", "seen_on"])
    audit(events.LetterKept(tenant=letter.jurisdiction.urn, subject=letter.urn, what="seen-to"), actor=actor, at=at)
    return routing


@transaction.atomic
def pass_on_letters(
    *, letters: Iterable[int] = (), routings: Iterable[int] = (), bequest: Bequest, actor: Actor, at: datetime
) -> None:
    """Give a successor some letters and routings of an institution that ended, by their keys. No word changes."""
    place = bequest.ended.jurisdiction
    require(can_manage_institutions(actor, place))
    own = queries.match_holder(institution_and_merged(bequest.ended.pk))
    for model, keys in ((Letter, letters), (Routing, routings)):
        model.objects.filter(own, pk__in=keys).update(heir=bequest.successor)
    audit(events.LettersPassed(tenant=place.urn, subject=bequest.ended.urn, after=bequest.cited), actor=actor, at=at)


def _take_moment(letter: Letter, values: Mapping[str, Any], at: datetime) -> dict[str, Any]:
    on, time, here = values["on"], values.get("time"), at.astimezone(ZoneInfo(letter.jurisdiction.time_zone))
    if on > here.date():
        raise Refused("on", _("This day has not come yet. Check the year."))
    if letter.dated_on and on < letter.dated_on:
        told = {"day": write_day(letter.dated_on)}
        raise Refused("on", _("The letter is dated %(day)s: the date cannot be earlier.") % told)
    return {"on": on, "time": time and time.replace(second=0, microsecond=0)}


def _check_routing(letter: Letter, said: Mapping[str, Any], corrects: Routing | None) -> None:
    if not said["post"]:
        raise Refused("office", _("Choose a role, or write the post it was referred to."))
    first = letter.stamps.filter(Stamp.STANDING).order_by("on").first()
    if first and said["on"] < first.on:
        raise Refused("on", _("It was received on %(when)s: it cannot have been referred earlier.") % {"when": first})
    is_inherited = corrects and corrects.is_stranded and corrects.due_on == said["due_on"]  # what was late stays late
    if said["due_on"] and said["due_on"] < said["on"] and not is_inherited:
        raise Refused("due_on", _("The deadline cannot be before the day it is referred."))


def _take_correction(notes: Any, corrects: Stamp | Routing | None, values: Mapping[str, Any]) -> dict[str, Any]:
    if corrects is None:
        return {}
    if not notes.filter(corrects.STANDING, pk=corrects.pk).exists():
        raise Refused(None, _("Somebody corrected this already. Look at the letter again."))
    return {"corrects": corrects, "reason": _take_words(values, "reason", LONGEST_NOTE, is_needed=True)}
