"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db.models import F
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.contributions.finds.queries import TypedTexts, typed_texts
from tequio.forum import queries as bodies
from tequio.forum.joining import actions, queries, tasks
from tequio.forum.joining.events import InterestRemoved
from tequio.forum.joining.lists import APPEALS, INTERESTS
from tequio.forum.joining.models import Appeal, Interest
from tequio.forum.models import Body
from tequio.forum.sessions.queries import Matter, waiting_matters
from tequio.forum.sessions.vocab import ItemKind
from tequio.gatherings.queries import Panel
from tequio.jobs import queries as jobs
from tequio.kit import finding
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.aspect import Invitation, take_first
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.urn import parse
from tequio.people import queries as people
from tequio.people.electoral.queries import Outgoing, Outlet, outlets
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.record.queries import beside
from tequio.web import page


def fill() -> None:
    """Speak in the slots below."""
    typed_texts.add(list_typed_texts)
    outlets.add(lambda: OUTLET)
    bodies.body_panels.add(show_appeals)
    waiting_matters.add(list_waiting_interests)
    people.duties.add_if_used(list_owed_interests)
    record.resolvers.add(queries.resolve_urns)
    finding.add_rows(
        "appeal",
        APPEALS.title,
        queries.public_appeals,
        "text",
        place="body.jurisdiction",
        open_until=lambda one: None if one.body.dissolved_on else one.closes_on or date.max,
    )
    jobs.timetables.add(tasks.timetable)
    beside.returned.add(remove_again)
    page.place_invitations.add_if_used(list_open_appeals)
    dictionaries.add(lambda: [*APPEALS.fields, *INTERESTS.fields])
    open_tables.add(lambda: [one.open_table(part="forum") for one in (APPEALS, INTERESTS)])


def remove_again(type: str, body: dict[str, Any]) -> None:
    """Repeat an erasure whose fact came back after a restore."""
    if type == InterestRemoved.name:
        for interest in Interest.objects.filter(public_id=parse(body["subject"]).id):
            actions.remove_interest(interest=interest, actor=SYSTEM, at=datetime.fromisoformat(body["at"]))


def show_appeals(body: Body, actor: Actor, _at: datetime) -> Panel | None:
    """Name the calls of a body on its page."""
    may_keep = bodies.keeps(actor, body)
    found = [one for one in body.appeals.all() if one.stands or may_keep]
    return (
        Panel(80, "forum/joining/_appeals.html", {"appeals": found, "may_keep": may_keep})
        if found or may_keep
        else None
    )


def list_open_appeals(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Invite to the calls whose form is open on a day."""
    order = F("closes_on").asc(nulls_last=True)
    return [
        Invitation(
            _("Call to civil society"),
            one.title,
            one.get_absolute_url(),
            one.closes_on,
            one.urn,
            place=one.body.jurisdiction,
            verb=_("Ask to take part"),
            takes=_("For organisations and groups, no account"),
        )
        for one in take_first(queries.open_appeals(on), place, order, "pk", field="body__jurisdiction")
    ]


def list_waiting_interests(body: Body, _at: datetime) -> list[Matter]:
    """Put among the general matters each expression of interest of which the body has not taken notice."""
    text = _("Notice is given that %(applicant)s asks to take part.")
    return [
        Matter(one.urn, text % {"applicant": one}, one.get_absolute_url(), one.applicant, under=ItemKind.GENERAL)
        for one in queries.unnoticed_interests(body)
    ]


def list_owed_interests(officer: people.Officer, at: datetime) -> list[Duty]:
    """Say which expressions of interest wait to be entered, or answered. A calendar keeps no stranger's words."""
    return [
        Duty(
            uid=f"{one.urn}:{'answer' if one.is_listed else 'list'}",
            kind=_("Expression of interest"),
            what=one.applicant if one.is_listed else _("Somebody asks to take part"),
            url=one.get_absolute_url(),
            about=one.appeal.title,
            step=_("Answer by letter") if one.is_listed else _("Enter it in the register"),
            is_awaited=True,
        )
        for one in queries.interests_owed(officer, at)
    ]


def describe_appeal(appeal: Appeal) -> Outgoing:
    """Say to the electoral guard to what a body invites civil society."""
    return Outgoing(
        place=appeal.body.jurisdiction,
        subject=appeal.urn,
        title=appeal.title,
        url=appeal.get_absolute_url(),
        read=lambda: [appeal.text, appeal.legal_basis, appeal.closes_on],
    )


OUTLET = Outlet(
    "appeal",
    gettext_lazy("Call to civil society"),
    lambda place, today: queries.open_appeals(today).filter(body__jurisdiction=place),
    describe_appeal,
    {"forum:draft_appeal", "forum:change_appeal"},
)


def list_typed_texts() -> list[TypedTexts]:
    """Name what the public register shows of a group's own words."""
    worded, name = ("applicant", "legal_basis"), _("Expressions of interest")
    return [TypedTexts(Interest, name, worded, lambda rows: rows.filter(is_listed=True), "appeal__body__jurisdiction")]
