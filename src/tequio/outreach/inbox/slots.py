"""What the inbox says in the pages of others."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from django.db.models import Count, Min
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.gatherings.queries import Panel
from tequio.jobs.queries import Appointment, timetables
from tequio.jobs.vocab import daily
from tequio.kit.actor import Actor
from tequio.kit.days import write_day
from tequio.kit.duty import Duty
from tequio.kit.listening import heard_topics
from tequio.outreach import queries as outreach
from tequio.outreach.inbox import queries, tasks
from tequio.outreach.inbox.lists import MESSAGES, REPLIES, say_wait
from tequio.outreach.inbox.models import Message
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer, duties
from tequio.record.queries import resolvers


def fill() -> None:
    """Speak in the slots below."""
    outreach.holders.add(lambda place: Message.objects.filter(jurisdiction=place).exists())
    outreach.panels.add(show_replies)
    resolvers.add(queries.resolve_tallies)
    duties.add_if_used(list_owed_replies)
    heard_topics.add(queries.list_heard_topics)
    timetables.add(lambda: [Appointment(tasks.keep_inboxes, daily("03:30", zone="America/Mexico_City"))])


def show_replies(place: Jurisdiction, _actor: Actor, _at: datetime) -> Panel:
    """Give the front page of outreach the rate and the wait."""
    way = REPLIES.aspect(place)
    if total := queries.total_of(place):
        said = _("Messages with a reply: %(n)s of %(all)s. Median wait of those: %(wait)s. Figures as of %(day)s.")
        told = {"n": total.answered, "all": total.received, "wait": say_wait(total.median_minutes)}
        way = replace(way, sentence=said % (told | {"day": write_day(queries.inbox_of(place).counted_on)}))
    return Panel(10, "outreach/_way.html", {"way": way})


def list_owed_replies(officer: Officer, _at: datetime) -> list[Duty]:
    """Say in one line how many messages wait. Calendars and reminders hold no stranger's words."""
    owed = queries.messages_owed(officer).aggregate(n=Count("pk"), due=Min("due_on"))
    if not owed["n"]:
        return []
    place = officer.office.institution.jurisdiction
    return [
        Duty(
            uid=f"{officer.office.urn}:inbox",
            kind=str(MESSAGES.title),
            what=ngettext("%(n)s message is waiting for a reply", "%(n)s messages are waiting for a reply", owed["n"])
            % owed,
            url=reverse("outreach:inbox", args=[place.slug]),
            due=owed["due"],
            about=REPLIES.title,
            step=_("Start replying"),
            is_awaited=True,
        )
    ]
