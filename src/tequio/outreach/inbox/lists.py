"""The public response times, and the team's queue."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any, Literal

from django.utils.translation import gettext_lazy as _

from tequio.kit.figures import write_amount, write_part, write_percent
from tequio.outreach.inbox import policies, queries
from tequio.outreach.inbox.models import Message, ReplyTally
from tequio.outreach.inbox.vocab import Dismissal, Fate, Via
from tequio.outreach.policies import can_keep_outreach
from tequio.outreach.vocab import ROUTE
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Code, Column, Filter, ForPrograms, Order, PublicList
from tequio.web.templatetags.tequio import month
from tequio.web.ways import Way


def say_wait(minutes: int | None) -> str:
    """Say a wait in days, hours and minutes."""
    if minutes is None:
        return write_amount(None)
    parts = ((minutes // 1440, "d"), (minutes // 60 % 24, "h"), (minutes % 60, "min"))
    return " ".join(f"{count}\xa0{unit}" for count, unit in parts if count) or "0\xa0min"


def say_reasons(tally: ReplyTally) -> list[str]:
    """Say how many were set aside for each reason."""
    return [f"{label}: {tally.reasons[code]}" for code, label in Dismissal.choices if code in tally.reasons]


def _say_answered(tally: ReplyTally) -> str:
    return f"{write_part(tally.answered, tally.received)} ({write_percent(tally.share)})"


def _say_waiting(tally: ReplyTally) -> list[Any]:
    late = Badge(_("Overdue: %(n)s") % {"n": tally.overdue}, "late")
    return [str(tally.waiting), late if tally.overdue else ""]


def _list_reasons(tally: ReplyTally) -> list[str]:
    return [f"{code}: {count}" for code, count in sorted(tally.reasons.items())]


REPLIES = PublicList(
    name="replies",
    route="respuestas-en-redes",
    title=_("Replies on social networks"),
    lede=_("How many messages to the official accounts get a reply, and how long it takes."),
    empty=_("The figures will be here the night after the team enters its first message."),
    rows=lambda: queries.tallies().exclude(month=""),
    columns=(
        Column("month", _("Month"), Code, cell=lambda one: month(date.fromisoformat(f"{one.month}-01"))),
        Column("network", _("Social network"), Via | Literal[""]),
        Column("received", _("Messages received"), int),
        Column("answered", _("With a reply"), int, cell=_say_answered),
        Column("rate", _("Per cent of all received that have a reply"), int, where=FILES),
        Column("in_time", _("Within their term"), int),
        Column(
            "median_minutes",
            _("Median wait of those answered"),
            cell=lambda one: say_wait(one.median_minutes),
            where=PAGE,
        ),
        Column("median_minutes", _("Median wait, in minutes"), int | None, where=DATA),
        Column("backdated", _("Replies written down later"), int),
        Column("waiting", _("Still wait"), int, cell=_say_waiting),
        Column("overdue", _("Wait past their term"), int, where=DATA),
        Column("set_aside", _("Closed with no reply"), int),
        Column("reasons", _("Closed with no reply, by reason"), list[str], _list_reasons, where=FILES),
        Column("reasons", _("Closed with no reply, by reason"), dict[str, int], where=API),
        Column("answer_days", _("Longest term, in working days"), int),
    ),
    filters=(Filter("network", _("Social network"), Via.choices),),
    orders=(Order("", ("-month", "network")),),
    buttons=(Way(_("Inbox of messages"), "outreach:inbox", policies.can_work_inbox),),
    programs=ForPrograms(
        "replies_count",
        "The messages of a month and a network; without either, all those of the place.",
        rows=queries.tallies,
    ),
)

# No row of it is public.
MESSAGES = PublicList(
    name="inbox",
    route=f"{ROUTE}/bandeja",
    title=_("Inbox of messages"),
    rows=Message.objects.none,
    every=queries.all_messages,
    keeps=policies.can_work_inbox,
    columns=(
        Column("text", _("Message"), is_internal=True),
        Column("author", _("Who wrote"), where=FILES),
        Column("network", _("Social network"), Via, where=FILES),
        Column("link", _("Link of the message"), where=FILES),
        Column("received_at", _("When it came"), datetime, where=FILES),
        Column("topic", _("Topic")),
        Column("office", _("Responsible"), value=lambda one: one.office.full_title if one.office else ""),
        Column("fate", _("How it stands"), Fate),
        Column("due_on", _("Last day to reply"), date, where=FILES),
        Column("reply", _("Reply given"), where=FILES),
        Column("answered_at", _("When it was answered"), datetime | None, where=FILES),
        Column("dismissal", _("Why it needs no reply"), Dismissal, where=FILES),
    ),
    searched=("text", "author", "topic", "reply", "office__title"),
    filters=(Filter("fate", _("How it stands"), Fate.choices), Filter("network", _("Social network"), Via.choices)),
    orders=(
        Order(_("The most urgent first"), ("-fate", "due_on", "received_at")),
        Order(_("The newest first"), ("-received_at",), "newest"),
    ),
    buttons=(
        Way(_("Paste a message"), "outreach:inbox_paste"),
        Way(_("Import messages"), "outreach:inbox_bring"),
        Way(_("Team and time limit"), "outreach:inbox_team", can_keep_outreach),
    ),
)
