"""Reads of applications."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.slot import Slot
from tequio.kit.text import fold, matches_search
from tequio.people.models import Institution, Tenure, User
from tequio.practices.applications.checks import check_application
from tequio.practices.applications.events import (
    ApplicationAdmitted,
    ApplicationRejected,
    ApplicationSubmitted,
    ApplicationWithdrawn,
)
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import (
    CRITERIA,
    DRAFT_DAYS,
    KEPT_DAYS,
    SEALED,
    SENT,
    TEXTS,
    UNSENT,
    ApplicationState,
    Partner,
)
from tequio.practices.checks import name_choices
from tequio.practices.models import Call
from tequio.practices.vocab import LIMITED, Component
from tequio.record import queries as record
from tequio.record.queries import Resolved, beside
from tequio.record.queries.truth import Stated
from tequio.web.templatetags.tequio import day

# All filled by the subjects above. Whether somebody else may read an admitted application and its evidence.
readers: Slot[[Application, Actor], bool] = Slot("practices.readers")
# As whom somebody decides on an application in the place of its convener, whose own it is.
deputies: Slot[[Application, Actor], Actor | None] = Slot("practices.deputies")
# More sections of an application's page.
application_panels: Slot[[Application, Actor, datetime], Panel | None] = Slot("practices.application_panels")
# Told that its "text" or its applicant's "name" is erased, by whoever keeps a copy.
erasers: Slot[[Application, Collection[str], datetime], None] = Slot("practices.erasers")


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
    """Return whose work each application is, as current keys of institutions; one query.

    That is the one that it names, any that bears its applicant's name, and those to which its sender belonged.
    """
    named, current = defaultdict(set), {}
    for body in Institution.objects.with_unlisted().filter(jurisdiction=call.jurisdiction_id):
        current[body.pk] = body.current_id
        for name in body.names:
            named[fold(name)].add(body.current_id)
    return {
        one.pk: {current.get(key, key) for key in (one.institution_id, *one.affiliations) if key}
        | named[fold(one.applicant)]
        for one in found
    }


def find_deputy(application: Application, actor: Actor) -> Actor | None:
    """Return as whom somebody stands in for the convener on an application that waits, if they do."""
    found = deputies.ask(application, actor) if application.state == ApplicationState.SUBMITTED else []
    return next(filter(None, found), None)


def read_last_facts(urns: Collection[str]) -> dict[str, Stated]:
    """Return what the record last says of how some applications stand; one query."""
    kinds = [one.name for one in (ApplicationSubmitted, ApplicationAdmitted, ApplicationRejected, ApplicationWithdrawn)]
    truths = record.judge_entries(record.entries_of(*urns).filter(type__in=kinds))
    stated = sorted((one.statement for one in truths if one.statement), key=lambda one: one.seq)
    return {one.subject: one for one in stated}


def find_affiliations(application: Application) -> list[int]:
    """Return the institutions in which its account has held an office since its call opened."""
    since = application.call.on_its_clock(application.call.opens_at).date()
    held = Tenure.objects.filter(user=application.account_id or 0).exclude(ends_on__lt=since).exclude(cut_on__lte=since)
    return sorted(set(held.values_list("office__institution", flat=True)))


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
    rows = list(found.select_related("call", "institution").prefetch_related("attachments__file"))
    sealed = beside.read_sealed([one.urn for one in rows], ApplicationSubmitted.name)
    return [one for one in rows if not _is_as_sealed(one, sealed.get(one.urn, {}))]


def _is_as_sealed(application: Application, sealed: dict[str, str]) -> bool:
    """Tell whether it says what was sealed. What was erased may be missing, and never says anything else."""
    if application.applicant != sealed.get("name", ""):
        return False
    if "text" not in sealed:
        return bool(application.erased_at) and not any(getattr(application, name) for name in TEXTS)
    gone: dict[str, Any] = {"evidence": []} if application.erased_at else {}
    return bool(json.loads(write_sealed(application)) == json.loads(sealed["text"]) | gone)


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


def read_application(one: Application, actor: Actor, at: datetime) -> dict[str, Any]:
    """Return what the page of an application tells; `private` is not for the jury."""
    points = check_application(one, one.call.on_its_clock(at).date()) if one.state in UNSENT else []
    return {
        "application": one,
        "call": one.call,
        "points": points,
        "faults": [point for point in points if point.fault],
        "answers": describe_application(one),
        "is_altered": one.state in SENT and bool(find_altered(Application.objects.filter(pk=one.pk))),
        "panels": sorted(filter(None, application_panels.ask(one, actor, at)), key=lambda panel: panel.order),
        "receipt": [
            (_("Folio of the application"), one.folio),
            (_("Call for practices"), one.call),
            (_("When it was received"), one.arrival),
            (_("Sector"), one.get_sector_display()),
        ],
        "private": [
            (one.get_state_display(), one.reason),
            (_("Contact"), ", ".join(filter(None, (one.account.email if one.account else "", one.contact)))),
            (_("It may appear in the bank of practices"), _("Yes") if one.allows_bank else _("No")),
        ],
    }


def search_received(call: Call, text: str = "", state: str = "") -> list[Application]:
    """Return what a call's convener reads, by folio."""
    found = call.applications.filter(state__in=SENT).order_by("number")
    return [one for one in found if state in ("", one.state) and matches_search(text, one.folio, one, one.applicant)]


def find_expired(at: datetime) -> QuerySet[Application]:
    """Return the applications whose personal data have had their time; so has a draft whose account is gone."""
    unsent = Q(state__in=UNSENT) & (Q(call__closes_at__lt=at - timedelta(days=DRAFT_DAYS)) | Q(account=None))
    old = Q(call__results_by__lt=at.date() - timedelta(days=KEPT_DAYS))
    return applications().filter(unsent | old, is_expired=False)


def find_told_in(event_id: str) -> Application | None:
    """Return the application that keeps copies of an entry's values; none where another version was sent since."""
    entry, prefix = record.entry(event_id), record.urn("application", "")
    subject = (entry.stated or entry).subject if entry else ""
    if not (entry and subject.startswith(prefix)):
        return None
    found = applications().filter(public_id=subject.removeprefix(prefix))
    return (found.filter(fact=event_id) if entry.type == ApplicationSubmitted.name else found).first()


def list_personal_data(user: User) -> dict[str, Any]:
    """Return what an account wrote in applications, for its owner."""
    names = ("folio", "state", "reason", "applicant", "contact", "allows_bank")
    found = applications().filter(account=user).prefetch_related("attachments__file")
    told = [json.loads(write_sealed(one)) | {name: getattr(one, name) for name in names} for one in found]
    return {"applications": told} if told else {}
