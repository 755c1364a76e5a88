"""Who asks, all that the register keeps of her, and the requests of a place."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import reduce
from operator import or_
from typing import Any

from allauth.account.models import EmailAddress
from django.conf import settings
from django.db.models import Case, EmailField, F, Model, Q, QuerySet, When
from django.utils.crypto import salted_hmac

from tequio.kit.personal import PersonalData, Table, list_personal_data
from tequio.kit.unions import find_field, read_together
from tequio.people import queries as people
from tequio.people import sealing
from tequio.people.models import Jurisdiction, User
from tequio.people.rights.models import RightsRequest, RightsRules
from tequio.people.rights.vocab import ANSWER_DAYS, LINK_LASTS

_ADDRESS = re.compile(r"(?<![\w.+'%-])[\w.+'%-]+@[\w-]+(?:\.[\w-]+)+")


@dataclass(frozen=True)
class Person:
    """Whoever proved to read some addresses, in lower case, and her account if she has one."""

    addresses: tuple[str, ...]
    user: User | None = None


@dataclass(frozen=True)
class Item:
    """One row of a kind of personal data."""

    kind: PersonalData
    pk: str

    @property
    def key(self) -> str:
        return f"{self.kind.code}.{self.pk}"

    def read_row(self) -> Any:
        """Return its row; None once that is gone."""
        return self.kind.tables[0].model._base_manager.filter(pk=self.pk).first()


def find_person(address: str) -> Person:
    """Return whoever reads an address; if it opens an account, with all that the account proved to read."""
    address = address.strip().lower()
    user = people.claimed_account(address) or User.objects.filter(email=address).first()
    return find_owner(user) if user else Person((address,))


def find_owner(user: User) -> Person:
    """Return the owner of an account."""
    proven = EmailAddress.objects.filter(user=user, verified=True).values_list("email", flat=True)
    return Person(tuple(dict.fromkeys(one.lower() for one in (user.email, *proven))), user)


def write_token(address: str, at: datetime) -> str:
    """Return the secret of the link to an address's data. Nothing is kept of it, and it does not show the address."""
    return sealing.seal_link(address.lower(), at)


def read_token(token: str, at: datetime) -> Person | None:
    """Return whose link this is, while it lasts."""
    address = sealing.open_link(token, at, LINK_LASTS)
    return find_person(address) if address else None


def find_items(person: Person) -> list[Item]:
    """Return all that is tied to a person, in the order of the register, by one query."""
    return [item for item, addresses in _list_ties(person.addresses) if addresses & set(person.addresses)]


def group_by_address() -> dict[str, list[Item]]:
    """Return every address that the site keeps, with its items."""
    found = defaultdict(list)
    for item, addresses in _list_ties(["@"]):
        for address in addresses:
            found[address].append(item)
    return found


def _list_ties(holding: Sequence[str]) -> Iterator[tuple[Item, set[str]]]:
    """Yield the items whose columns hold one of some texts, each with the whole addresses that stand there."""
    kinds = {kind.code: kind for kind in list_personal_data() if kind.is_findable}
    parts = {
        (code, lookup): (
            select_rows(kind.tables[0]).filter(reduce(or_, (Q((f"{lookup}__icontains", one)) for one in holding))),
            ["pk", lookup],
        )
        for code, kind in kinds.items()
        for lookup in kind.tables[0].addresses
    }
    found = defaultdict(set)
    for (code, lookup), rows in read_together(parts).items():
        is_one = isinstance(find_field(kinds[code].tables[0].model, lookup), EmailField)
        for pk, text in rows:
            found[code, str(pk)].update([text.lower()] if is_one else _ADDRESS.findall(str(text).lower()))
    return ((Item(kinds[code], pk), addresses) for (code, pk), addresses in found.items())


def select_rows(table: Table) -> QuerySet[Model]:
    """Return the rows of a table that belong to its kind."""
    return table.model._base_manager.filter(**table.where).order_by()


def group_by_kind(items: Sequence[Item]) -> list[tuple[PersonalData, list[Item]]]:
    """Return each kind with its items."""
    kinds = {item.kind.code: item.kind for item in items}
    return [(kind, [item for item in items if item.kind is kind]) for kind in kinds.values()]


def list_marks(salt: str, address: str, key: str) -> list[str]:
    """Return what names an erasure in the record, by each secret key; `key` is that of one item, or empty for all."""
    return [
        salted_hmac("tequio erasure", f"{salt} {key} {address}", secret=secret, algorithm="sha256").hexdigest()
        for secret in (settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS)
    ]


def read_answer_days(place: Jurisdiction) -> int:
    """Return the working days that a place has to answer."""
    return RightsRules.objects.filter(jurisdiction=place).values_list("answer_days", flat=True).first() or ANSWER_DAYS


def list_requests(place: Jurisdiction) -> QuerySet[RightsRequest]:
    """Return the requests of a place: first what the office owes, by its last day; then the newest."""
    due = Case(When(outcome="", then="due_on"), default="effect_due_on")
    return place.rights_requests.alias(due=due).order_by(F("due").asc(nulls_last=True), "-received_on", "-pk")


def list_open_requests(place: Jurisdiction) -> QuerySet[RightsRequest]:
    """Return the requests that wait for an answer, or for what was granted to be done."""
    return place.rights_requests.filter(Q(outcome="") | Q(effect_due_on__isnull=False))
