"""A person downloads, corrects and erases her own data, in every app at once."""

from __future__ import annotations

import secrets
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models import Model
from django.utils.translation import gettext as _

from tequio.jobs.actions import forget_address
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.policies import can_sweep_directories
from tequio.people.rights import policies, queries
from tequio.people.rights.actions.requests import send_request
from tequio.people.rights.events import (
    PersonalItemDeleted,
    PersonCorrected,
    PersonErased,
    PersonErasedAgain,
    PersonExported,
)
from tequio.people.rights.exports import Sheet, read_sheets
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.queries import Item, Person
from tequio.people.rights.vocab import Outcome, Right
from tequio.record import queries as entries
from tequio.record.actions import audit, mask_trail, record


@transaction.atomic
def export_person(*, person: Person, actor: Actor, at: datetime) -> list[Sheet]:
    """Hand somebody all that is kept of her."""
    require(policies.can_manage_data(actor, person))
    sheets = read_sheets(queries.find_items(person))
    _count_request(Right.ACCESS, sheets, at)
    audit(PersonExported(**_about_site()), actor=SYSTEM, at=at)
    return sheets


@transaction.atomic
def correct_item(*, person: Person, key: str, values: Mapping[str, Any], actor: Actor, at: datetime) -> None:
    """Let somebody retype the columns of an item that the register lets her."""
    require(policies.can_manage_data(actor, person))
    (item,) = _choose_items(person, key)
    row = lock_row(item.kind.tables[0].model._base_manager, item.pk)
    values = {name: values[name] for name in item.kind.correctable}
    if item.kind.correct:
        item.kind.correct(row, values, at)
    else:
        type(row)._base_manager.filter(pk=row.pk).update(**values)
    _count_request(Right.RECTIFICATION, read_sheets([item]), at)
    audit(PersonCorrected(**_about_site(), kind=item.kind.code), actor=SYSTEM, at=at)


@transaction.atomic
def erase_person(*, person: Person, key: str = "", actor: Actor, at: datetime) -> list[RightsRequest]:
    """Erase one item of somebody's or, without its key, all; return the requests made of what an office must decide.

    Raises Refused, erasing nothing, for the last coordination of a place.
    """
    require(policies.can_manage_data(actor, person))
    items = _choose_items(person, key)
    if not key and not (may := policies.is_erasable(person, at)):
        raise Refused(None, may.reason)
    sheets = read_sheets(items)
    refused = _erase_items(items, at)
    if not key:
        _forget_addresses(person.addresses)
    asked = _refer_to_offices(person, sheets, refused, at)
    if len(refused) == sum(1 for one in items if one.kind.erase):
        return asked
    _count_request(
        Right.CANCELLATION, [one for one in sheets if one.item.kind.erase and one.item.key not in refused], at
    )
    salt = secrets.token_hex(16)
    marks = tuple(queries.list_marks(salt, address, key)[0] for address in person.addresses)
    record(PersonErased(**_about_site(), salt=salt, marks=marks), actor=SYSTEM, at=at)
    return asked


@transaction.atomic
def erase_again(*, erasures: Sequence[Mapping[str, Any]], actor: Actor, at: datetime) -> None:
    """Erase what a restored backup holds of those who had it erased; each erasure is the data of its fact."""
    require(can_sweep_directories(actor))
    for address, items in queries.group_by_address().items():
        for key in ("", *(one.key for one in items)):
            if any(mark in one["marks"] for one in erasures for mark in queries.list_marks(one["salt"], address, key)):
                _erase_items([one for one in items if key in ("", one.key)], at)
                _forget_addresses([] if key else [address])
    audit(PersonErasedAgain(**_about_site()), actor=actor, at=at)


@transaction.atomic
def delete_item(*, row: Model, actor: Actor, at: datetime) -> None:
    """Delete a private row on which nothing else rests."""
    require(can_sweep_directories(actor))
    row.delete()
    audit(PersonalItemDeleted(**_about_site(), table=row._meta.label), actor=actor, at=at)


def _choose_items(person: Person, key: str) -> list[Item]:
    items = [one for one in queries.find_items(person) if key in ("", one.key)]
    if key and not items:
        raise Refused(None, _("This is no longer kept."))
    return items


def _erase_items(items: Sequence[Item], at: datetime) -> dict[str, str]:
    """Erase from the top app down, so that the account goes last; return why some were refused, by their keys."""
    refused = {}
    for item in reversed(items):
        if item.kind.erase and (row := item.read_row()):
            try:
                with transaction.atomic():
                    item.kind.erase(row, at)
            except Refused as refusal:
                refused[item.key] = str(refusal.reason)
    return refused


def _forget_addresses(addresses: Iterable[str]) -> None:
    """Take addresses out of what no app owns: mails, the private trail and sessions."""
    for address in addresses:
        forget_address(address)
        mask_trail(address)
        held = [one.pk for one in Session.objects.iterator() if address in str(one.get_decoded()).lower()]
        Session.objects.filter(pk__in=held).delete()


def _refer_to_offices(
    person: Person, sheets: Sequence[Sheet], refused: Mapping[str, str], at: datetime
) -> list[RightsRequest]:
    """Ask each place once for what could not be erased there."""
    lines = defaultdict(list)
    for one in sheets:
        if one.item.key in refused and one.place:
            lines[one.place].append(f"{one.item.kind.name}: {one.title}. {refused[one.item.key]}")
    return [
        send_request(
            person=Person(person.addresses),
            jurisdiction=place,
            right=Right.CANCELLATION,
            text="\n".join([_("I ask you to erase this, which the site could not erase by itself:"), *said]),
            actor=SYSTEM,
            at=at,
        )
        for place, said in lines.items()
    ]


def _count_request(right: str, sheets: Iterable[Sheet], at: datetime) -> None:
    """Tell each place that a right was used there, and not by whom."""
    RightsRequest.objects.bulk_create(
        RightsRequest(
            jurisdiction=place,
            right=right,
            outcome=Outcome.AUTOMATIC,
            **dict.fromkeys(("received_on", "due_on", "answered_on"), place.day_of(at)),
        )
        for place in {one.place for one in sheets if one.place}
    )


def _about_site() -> dict[str, Any]:
    return dict.fromkeys(("tenant", "subject"), entries.urn("site", entries.site()))
