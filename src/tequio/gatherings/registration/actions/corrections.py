"""Slips on a list: what a registration says, and somebody who stands on it twice.

The report froze what is counted. After it only names and addresses change, and who is owed a certificate.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.gatherings.registration import events, policies, queries
from tequio.gatherings.registration.actions._letters import send_standing, write_link
from tequio.gatherings.registration.actions._listing import (
    NOBODY,
    check_address,
    lock_registration,
    move_up,
    name_gathering,
    read_person,
)
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.queries.doubles import are_alike
from tequio.gatherings.registration.vocab import LONGEST_NEEDS, Standing
from tequio.kit import ids
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.people.queries import read_profile
from tequio.people.vocab import PROFILE
from tequio.record.actions import audit

_WHO = ("name", "plain_name", "email")
_WHERE = ("institution_id", "other_institution")


@transaction.atomic
def correct_registration(
    *, registration: Registration, values: Mapping[str, Any], has_link: bool = False, actor: Actor, at: datetime
) -> str | None:
    """Correct a registration, which keeps its place, its code and its arrival.

    `values` are those of `register_person`, all of them; a profile is replaced only if something of it is said.
    Another address ends the links that went to the last: whoever came by one gets the secret of a new one.
    """
    person = lock_registration(registration)
    require(policies.can_correct_registration(actor, person.seating, has_link=has_link))
    said = _read_correction(person, values)
    if person.seating.gathering.is_reported and not has_link and values.get("was_seen") is (not person.was_seen):
        said["marks"] = dict.fromkeys(person.all_marks, False) | {ids.public_id(): values["was_seen"]}
    if not (changed := {name for name, value in said.items() if getattr(person, name) != value}):
        return None
    if has_link and person.was_seen and "plain_name" in changed:
        _spend_respelling(person, said["name"])
    for name in changed:
        setattr(person, name, said[name])
    if changed & {"plain_name", "email"}:
        person.namesakes = ""
    person.save()
    if "email" in changed:
        _take_address(person, at)
    queries.correctors.ask(person, changed, SYSTEM if has_link else actor, at)
    trace = events.RegistrationCorrected(**name_gathering(person.seating), registration=person.public_id)
    audit(trace, actor=actor, at=at)
    return write_link(person) if has_link and "email" in changed else None


@transaction.atomic
def join_doubles(*, right: Registration, wrong: Registration, actor: Actor, at: datetime) -> Registration:
    """Make one registration of two, with the name of the `right` one, both codes, the better place and any arrival.

    After the report an arrival that it counted twice stays counted, nameless: the report is corrected in the open.
    """
    right, wrong = _lock_pair(right, wrong)
    seating, is_frozen = right.seating, right.seating.gathering.is_reported
    require(policies.can_keep_list(actor, seating))
    kept, gone = sorted((right, wrong), key=lambda one: (is_frozen and not one.has_arrived, one.pk))
    mailed = right if right.email else wrong
    for one in (right, wrong):
        if one.email != mailed.email:
            one.links.all().delete()
    gone.links.update(registration=kept)
    if not is_frozen:
        _join_counted(kept, gone, right)
    kept.name, kept.plain_name, kept.email, kept.language = right.name, right.plain_name, mailed.email, mailed.language
    kept.marks = kept.all_marks | gone.all_marks
    kept.joined_codes = " ".join(filter(None, [kept.joined_codes, gone.code, gone.joined_codes]))
    kept.needs = "\n".join(dict.fromkeys(filter(None, [kept.needs, gone.needs])))[:LONGEST_NEEDS]
    kept.is_respelt |= gone.is_respelt
    kept.has_arrived |= gone.has_arrived
    kept.save()
    queries.joiners.ask(kept, gone, actor, at)
    trace = events.DoublesJudged(
        **name_gathering(seating), registration=kept.public_id, other=gone.public_id, is_joined=True
    )
    if is_frozen and gone.has_arrived:
        seating.registrations.filter(pk=gone.pk).update(**NOBODY, marks=dict.fromkeys(gone.all_marks, False))
    else:
        gone.delete()
        move_up(seating, at)
    audit(trace, actor=actor, at=at)
    return kept


@transaction.atomic
def tell_apart(*, one: Registration, other: Registration, actor: Actor, at: datetime) -> Registration:
    """Note that two who look alike are two people, so that the list stops pointing at them."""
    one, other = _lock_pair(one, other)
    require(policies.can_keep_list(actor, one.seating))
    for person, namesake in ((one, other), (other, one)):
        person.namesakes = " ".join(sorted({*person.namesakes.split(), namesake.public_id}))
        person.save(update_fields=["namesakes"])
    about = name_gathering(one.seating)
    audit(
        events.DoublesJudged(**about, registration=one.public_id, other=other.public_id, is_joined=False),
        actor=actor,
        at=at,
    )
    return one


def _read_correction(person: Registration, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns that a correction sets."""
    new = read_person(person.seating, values)
    new.email = tidy(values.get("email", "")).lower()
    names = [*_WHO]
    if not person.seating.gathering.is_reported:
        names += [*_WHERE, "needs", *(["table_id"] if "table" in values else [])]
        is_sector_lent = person.sector == (person.institution.sector if person.institution else "")
        if any(read_profile(values).values()):
            names += PROFILE
        elif is_sector_lent and new.institution != person.institution:
            names.append("sector")
    return {name: getattr(new, name) for name in names}


def _spend_respelling(person: Registration, name: str) -> None:
    """Whoever could write any name after they came could hand their certificate to somebody else."""
    if person.is_respelt or not are_alike(person.name, name):
        raise Refused("name", _("After the event you can mend the spelling once. For more, ask the organisers."))
    person.is_respelt = True


def _take_address(person: Registration, at: datetime) -> None:
    person.links.all().delete()
    if not person.email:
        return
    check_address(person.seating.registrations.filter(email=person.email).count() - 1)
    queries.newcomers.ask(person, "", at)
    if person.seating.gathering.is_coming(at) and not person.was_seen:
        send_standing.enqueue(person.pk, "registered")


def _lock_pair(one: Registration, other: Registration) -> tuple[Registration, Registration]:
    if one.pk == other.pk or one.seating_id != other.seating_id:
        raise Refused(None, _("Choose two registrations of the same list."))
    return lock_registration(one), lock_registration(other)


def _join_counted(kept: Registration, gone: Registration, right: Registration) -> None:
    """Take what only one of them said; where they differ, what the right one says."""
    wrong = gone if right is kept else kept
    for name in PROFILE:
        setattr(kept, name, getattr(right, name) or getattr(wrong, name))
    where = right if right.institution_name else wrong
    kept.institution, kept.other_institution = where.institution, where.other_institution
    first, second = sorted((right, wrong), key=lambda one: not one.has_arrived)
    kept.table_id = first.table_id or second.table_id
    if gone.standing == Standing.PLACED:
        kept.standing = Standing.PLACED
