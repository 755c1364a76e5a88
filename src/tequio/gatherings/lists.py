"""The public lists of this room."""

from __future__ import annotations

from datetime import date
from operator import attrgetter
from typing import Any, Literal

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from ninja import Field, Schema

from tequio.gatherings import policies, queries
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.vocab import COUNTS, Kind, LessonKind, State
from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.month import Precision
from tequio.people.vocab import Sector
from tequio.web.downloads import records_only
from tequio.web.heirs import HEIR
from tequio.web.lists import (
    API,
    DATA,
    FILES,
    PAGE,
    Address,
    Badge,
    Code,
    Column,
    Filter,
    ForPrograms,
    Order,
    PublicList,
    Read,
    Urn,
)
from tequio.web.templatetags.tequio import day, period
from tequio.web.ways import Link, Way


def _gathering_urn(lesson: Lesson) -> str | None:
    return lesson.gathering.urn if lesson.gathering else None


def _owner_urn(lesson: Lesson) -> str | None:
    return lesson.owner.urn if lesson.owner else None


def _owner_name(lesson: Lesson) -> str:
    return lesson.answerer.name if lesson.owner else ""


def _source_name(lesson: Lesson) -> str:
    return lesson.gathering.title if lesson.gathering else lesson.source


def _precision(lesson: Lesson) -> str:
    return lesson.gathering.precision if lesson.gathering else Precision.DAY


def _source_cells(lesson: Lesson) -> list[Any]:
    met = lesson.gathering
    mended = [_("It was corrected: %(why)s") % {"why": lesson.reason}] if lesson.reason else []
    if met is None:
        return [lesson.source, day(lesson.said_on), *mended]
    return [Link(met.title, met.get_absolute_url()), period(lesson.said_on, met.precision), *mended]


def _fate_cells(lesson: Lesson) -> list[Any]:
    if lesson.settled_on:
        told = {"day": day(lesson.settled_on), "outcome": lesson.outcome}
        return [_("Seen to on %(day)s: %(outcome)s") % told]
    if lesson.owner is None:
        return []
    is_late = lesson.is_late(lesson.jurisdiction.day_of(clock.now()))
    return [
        Badge(pgettext_lazy("task", "Overdue"), "late") if is_late else "",
        Link(_("%(who)s sees to it") % {"who": lesson.answerer.name}, lesson.answerer.name_url),
        day(lesson.due_on),
    ]


def _may_assign(actor: Actor, lesson: Lesson) -> bool:
    return not lesson.settled_on and bool(policies.can_assign_recommendation(actor, lesson))


LESSONS = PublicList(
    name="lessons",
    route="aprendizajes",
    title=_("What was learned"),
    lede=_("Achievements, challenges, learnings and recommendations, and what became of each."),
    empty=_("The lessons of each reported event will be here."),
    rows=lambda: Lesson.objects.public().select_related("gathering__jurisdiction", "jurisdiction", "owner", "heir"),
    columns=(
        Column("lesson", _("Permanent name"), type=Urn, value=attrgetter("urn"), where=FILES),
        Column("gathering", _("At which event it was said (urn)"), str | None, _gathering_urn, where=API),
        Column("kind", _("What it is"), LessonKind),
        Column("text", _("What"), meaning=_("The text"), is_title=True),
        Column("addressee", _("For whom")),
        Column("source", _("Where it comes from"), value=_source_name, cell=_source_cells, where=PAGE | FILES),
        Column("source", _("Where it comes from, if not from an event"), where=API),
        Column("said_on", _("When it was said"), date, where=DATA),
        Column("owner", _("Who has to see to it"), value=_owner_name, where=FILES),
        Column("owner", _("Which institution sees to it (urn)"), str | None, _owner_urn, where=API),
        Column("due_on", _("By when"), date | None, where=DATA),
        Column("settled_on", _("When it was seen to"), date | None, where=DATA),
        Column("outcome", _("What was done"), where=DATA),
        Column("fate", pgettext_lazy("task", "What became of it"), cell=_fate_cells, where=PAGE),
        Column("precision", _("How exact the day is: day, month or year"), Code, _precision, where=DATA),
        HEIR,
        Column("reason", _("Why it was last corrected"), where=DATA),
    ),
    searched=("text", "addressee", "gathering__title", "source"),
    search_word="q",
    filters=(Filter("tipo", _("Kind"), LessonKind.choices, field="kind"),),
    orders=(Order("", ("-said_on", "order")),),
    above=(Way(_("Events"), "gatherings:gatherings"),),
    buttons=(Way(_("Add a lesson"), "gatherings:add_lesson", policies.can_manage_gatherings),),
    verbs=(
        Way(_("Assign it"), "gatherings:assign", _may_assign),
        Way(_("Say what was done"), "gatherings:settle", policies.can_settle_recommendation),
        Way(_("Correct the lesson"), "gatherings:correct_lesson", policies.can_correct_lesson),
    ),
    programs=ForPrograms(
        "lesson",
        "An achievement, a challenge, something learned or a recommendation.",
        chain=lambda one: (one.gathering or one.jurisdiction).urn,
        page=lambda one: reverse("gatherings:lessons", args=[one.jurisdiction.slug]),
    ),
    layout=records_only,
)


class AttendanceOut(Schema):
    """How many people of a sector took part."""

    sector: Sector | Literal["unsorted"] = Field(description="Sector; unsorted where it is unknown or withheld")
    women: int = Field(description="Women")
    men: int = Field(description="Men")
    other: int = Field(description="Another identity")
    unsaid: int = Field(description="Not said")


class CancellationOut(Schema):
    """One time that an event was cancelled."""

    reason: str = Field(description="Why it was cancelled")
    taken_back: str = Field(description="Why that was taken back; empty while it holds")


def _list_cancellations(one: Gathering) -> list[CancellationOut]:
    told = [(change["cancelled_for"], change["why"]) for change in one.changes if "cancelled_for" in change]
    told += [(one.reason, "")] if one.state == State.CANCELLED else []
    return [CancellationOut(reason=reason, taken_back=back) for reason, back in told]


def _describe_attendance(one: Gathering) -> list[AttendanceOut]:
    return [AttendanceOut(**{name: getattr(row, name) for name in ("sector", *COUNTS)}) for row in one.attendance.all()]


def _all_gatherings() -> QuerySet[Gathering]:
    return queries.with_places(Gathering.objects.select_related("jurisdiction").prefetch_related("attendance"))


def _mark_status(one: Gathering) -> Badge:
    status = one.status_on(one.jurisdiction.day_of(clock.now()))
    return Badge(status.label, status.kind)


def _people_reader(name: str) -> Read:
    return lambda one: queries.headcount(one).totals[name]


def _count_people(one: Gathering) -> int:
    return queries.headcount(one).total


GATHERINGS = PublicList(
    name="gatherings",
    route="encuentros",
    title=_("Events"),
    lede=_("Where people met, how many took part, and what was learned."),
    empty=_("Meetings, forums and accountability sessions will be here, announced before and reported after."),
    rows=lambda: _all_gatherings().exclude(state=State.DRAFT),
    every=_all_gatherings,
    keeps=policies.can_manage_gatherings,
    columns=(
        Column("gathering", _("Permanent name of the event"), type=Urn, value=attrgetter("urn"), where=FILES),
        Column("kind", _("Kind"), Kind, meaning=_("What people met for")),
        Column("title", _("Title"), is_title=True),
        Column(
            "on",
            _("Day"),
            date,
            cell=lambda one: period(one.on, one.precision),
            meaning=_("Day; the first of its month or year where that is all that is known"),
        ),
        Column("precision", _("How exact the day is: day, month or year"), Code, where=DATA),
        Column("venue", _("Place")),
        Column("state", _("State"), State, cell=_mark_status, meaning=_("announced, reported or cancelled")),
        Column(
            "cancellations",
            _("Each time that it was cancelled, the oldest first"),
            list[CancellationOut],
            _list_cancellations,
            where=API,
        ),
        Column("women", _("People: women"), int, _people_reader("women"), where=FILES),
        Column("men", _("People: men"), int, _people_reader("men"), where=FILES),
        Column("other", _("People: another identity"), int, _people_reader("other"), where=FILES),
        Column("unsaid", _("People: not said"), int, _people_reader("unsaid"), where=FILES),
        Column(
            "people",
            _("People"),
            int,
            _count_people,
            cell=lambda one: _count_people(one) or "",
            meaning=_("People in all"),
        ),
        Column(
            "summary",
            _("What happened; empty until it is reported"),
            value=lambda one: one.summary if one.is_reported else "",
            where=API,
        ),
        Column(
            "attendance",
            _("How many people took part, by sector and sex"),
            list[AttendanceOut],
            _describe_attendance,
            where=API,
        ),
        Column("url", _("Page"), Address, value=Gathering.get_absolute_url, where=FILES),
    ),
    url=Gathering.get_absolute_url,
    searched=("title", "venue", "region", "parties", "decisions", "practices"),
    search_word="q",
    filters=(Filter("tipo", _("Kind"), Kind.choices, field="kind"),),
    orders=(Order("", ("-on", "-pk")),),
    beside=(Way(_("What was learned"), "gatherings:lessons"), Way(_("Working tables"), "gatherings:tables")),
    buttons=(Way(_("Add an event"), "gatherings:create", policies.can_manage_gatherings),),
    programs=ForPrograms("gathering", "A meeting or an event that was announced, reported or cancelled."),
    layout=records_only,
)
