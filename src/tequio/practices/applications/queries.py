"""Reads of applications."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.slot import Slot
from tequio.kit.text import fold
from tequio.people.models import Institution, Tenure
from tequio.practices.applications.events import ApplicationSubmitted
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import CRITERIA, SEALED, ApplicationState, Partner
from tequio.practices.checks import name_choices
from tequio.practices.models import Call
from tequio.practices.vocab import LIMITED, Component
from tequio.record import queries as record
from tequio.record.queries import Resolved, beside
from tequio.web.templatetags.tequio import day

# Both filled by the subjects above. Whether somebody else may read an admitted application and its evidence.
readers: Slot[[Application, Actor], bool] = Slot("practices.readers")
# More sections of an application's page.
application_panels: Slot[[Application, Actor, datetime], Panel | None] = Slot("practices.application_panels")


def applications() -> QuerySet[Application]:
    """Return every application, with its call."""
    return Application.objects.select_related("call__jurisdiction", "call__convener", "institution")


def numbered_applications() -> QuerySet[Application]:
    """Return those that got a folio, of which the record tells."""
    return applications().exclude(number=None)


def admitted_to(call: Call) -> QuerySet[Application]:
    """Return what the jury of a call judges, by folio."""
    return applications().filter(call=call, state=ApplicationState.ADMITTED).order_by("number")


def bodies_of(call: Call, found: Collection[Application]) -> dict[int, set[int]]:
    """Return whose work each application is, as current keys of institutions; two queries.

    That is the one that it names, any that bears its applicant's name, and those where its account has held an office
    since the call opened.
    """
    named, held = defaultdict(set), defaultdict[int | None, set[int]](set)
    current: dict[int | None, set[int]] = {None: set()}
    for body in Institution.objects.with_unlisted().filter(jurisdiction=call.jurisdiction_id):
        current[body.pk] = {body.current_id}
        for name in body.names:
            named[fold(name)].add(body.current_id)
    since = call.on_its_clock(call.opens_at).date()
    tenures = Tenure.objects.filter(user__in={one.account_id for one in found if one.account_id})
    for tenure in tenures.exclude(ends_on__lt=since).exclude(cut_on__lte=since).select_related("office__institution"):
        held[tenure.user_id].add(tenure.office.institution.current_id)
    return {one.pk: current[one.institution_id] | named[fold(one.applicant)] | held[one.account_id] for one in found}


def write_sealed(application: Application) -> str:
    """Return, as canonical JSON, all that the jury reads of an application; a file stands there by its SHA-256."""
    told = {name: getattr(application, name) for name in SEALED}
    told |= {"call": application.call.urn, "institution": application.institution and application.institution.urn}
    told["evidence"] = [
        {"kind": one.kind, "title": one.title, "url": one.url, "sha256": one.file.original_id if one.file else ""}
        for one in application.attachments.all()
    ]
    return encode_document(json_value(told))[0]


def find_altered(found: QuerySet[Application]) -> list[Application]:
    """Return those of some sent applications that no longer say what the record sealed; at most five queries."""
    rows = list(
        found.filter(erased_at=None).select_related("call", "institution").prefetch_related("attachments__file")
    )
    sealed = beside.read_sealed([one.urn for one in rows], ApplicationSubmitted.name)
    return [one for one in rows if not _is_as_sealed(one, sealed.get(one.urn, {}))]


def _is_as_sealed(application: Application, sealed: dict[str, str]) -> bool:
    return (sealed.get("text"), sealed.get("name", "")) == (write_sealed(application), application.applicant)


def describe_application(one: Application) -> list[tuple[Any, str]]:
    """Return what an application says of its practice, each answer with its heading; nothing of its applicant."""
    said = (
        (_("When it began"), day(one.began_on)),
        (_("How far it has come"), one.get_stage_display()),
        (_("Components that it has"), name_choices(Component, one.components)),
        (_("Who took part in it"), name_choices(Partner, one.partners)),
        *(
            ((LIMITED | CRITERIA)[name], getattr(one, name))
            for name in ("objective", "before", "milestones", *CRITERIA, "results")
        ),
        (_("What it cost"), one.cost),
        (_("What is needed to repeat it"), one.needs),
    )
    return [(heading, answer) for heading, answer in said if answer]


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what applications some urns name, by folio and call: their words are private."""
    prefix = record.urn("application", "")
    if not (asked := [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]):
        return {}
    return {
        one.urn: Resolved(
            f"{one.folio}, {one.call}", one.call.get_absolute_url(), tenant=one.call.jurisdiction.urn, subject=one.urn
        )
        for one in numbered_applications().filter(public_id__in=asked)
    }
