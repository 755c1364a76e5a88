"""The matrix of all workshops and other activities (R118, R155, R164)."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from operator import attrgetter
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import Licence
from tequio.gatherings.policies import can_manage_gatherings
from tequio.gatherings.queries import headcount, with_places
from tequio.gatherings.vocab import Presence, State
from tequio.kit.clock import now
from tequio.training.models import Workshop
from tequio.training.queries import all_workshops
from tequio.training.reporting import queries
from tequio.training.vocab import Activity
from tequio.web.lists import (
    API,
    DATA,
    FILES,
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
from tequio.web.templatetags.tequio import period
from tequio.web.ways import Way


def _matrix_rows() -> QuerySet[Workshop]:
    return (
        with_places(all_workshops(), "gathering__")
        .select_related("report", "survey__questionnaire")
        .prefetch_related("gathering__attendance")
    )


def _mark_status(one: Any) -> Badge:
    met = one.gathering
    met.registers_until, met.is_full = one.registers_until, one.is_full
    status = met.status_on(met.jurisdiction.day_of(now()))
    return Badge(status.label, status.kind)


def _of_gathering(name: str, heading: Any, kind: Any = str, **more: Any) -> Column:
    return Column(name, heading, kind, attrgetter(f"gathering.{name}"), **more)


def _read_report(name: str) -> Read:
    return lambda one: getattr(getattr(one, "report", None), name, None)


def _name_survey(one: Any) -> str | None:
    return one.survey.questionnaire.urn if hasattr(one, "survey") else None


def _read_count(sex: str = "") -> Read:
    """Read how many came, of one sex or in all: unknown until it is reported."""

    def read(one: Workshop) -> int | None:
        count = headcount(one.gathering)
        return count.totals.get(sex, count.total) if one.gathering.is_reported else None

    return read


WORKSHOPS = PublicList(
    name="workshops",
    route="talleres",
    title=_("Workshops"),
    lede=_(
        "Workshops, webinars, exchanges and activities with universities: those to come, and who came to the others."
    ),
    empty=_("Each workshop will be here, announced before and with its report after."),
    place="gathering__jurisdiction",
    rows=lambda: _matrix_rows().exclude(gathering__state=State.DRAFT),
    every=_matrix_rows,
    keeps=can_manage_gatherings,
    columns=(
        Column("gathering", _("Permanent name of the event"), Urn, attrgetter("urn"), where=FILES),
        _of_gathering("title", _("Title"), is_title=True),
        Column(
            "activity", _("Kind of activity"), Activity, cell=lambda one: [one.get_activity_display(), one.university]
        ),
        _of_gathering("on", _("Day"), date, cell=lambda one: period(one.gathering.on, one.gathering.precision)),
        _of_gathering("precision", _("How exact the day is: day, month or year"), Code, where=DATA),
        Column("audience", _("For whom")),
        _of_gathering("state", _("State"), State, cell=_mark_status),
        Column("hours", _("Duration in hours"), Decimal, where=DATA),
        Column(
            "presence", _("How people take part"), Presence | None, attrgetter("gathering.how_to_attend"), where=DATA
        ),
        _of_gathering("venue", _("Place"), where=DATA),
        Column(
            "convener", _("Who calls it"), value=lambda one: getattr(one.gathering.convener, "name", ""), where=DATA
        ),
        Column("facilitator", _("Unit that facilitates"), where=DATA),
        Column("university", _("University that takes part"), where=DATA),
        Column(
            "cycle_title",
            _("Training cycle"),
            value=lambda one: str(one.stage.cycle) if one.public_stage else "",
            where=DATA,
        ),
        Column("stage", _("Stage"), value=lambda one: str(one.public_stage or ""), where=DATA),
        Column("is_outreach", _("It makes open government and the ways to take part known"), bool, where=DATA),
        Column(
            "institutions",
            _("Institutions that took part"),
            int | None,
            lambda one: (queries.count_institutions(one) or None) if one.gathering.is_reported else None,
            where=DATA,
        ),
        Column("women", _("People: women"), int | None, _read_count("women"), where=DATA),
        Column("men", _("People: men"), int | None, _read_count("men"), where=DATA),
        Column("other", _("People: another identity"), int | None, _read_count("other"), where=DATA),
        Column("unsaid", _("People: not said"), int | None, _read_count("unsaid"), where=DATA),
        Column("people", _("People"), int | None, _read_count(), cell=lambda one: headcount(one.gathering).total or ""),
        Column("version", _("Version of the report"), int | None, _read_report("number"), where=API),
        Column("issued_on", _("Day on which the report was issued"), date | None, _read_report("issued_on"), where=API),
        Column("licence", _("Licence"), Licence | None, _read_report("licence"), where=API),
        Column("reason", _("Why it was last corrected"), str | None, _read_report("reason"), where=API),
        Column(
            "pdf",
            _("Report of the activity"),
            Address,
            lambda one: one.gathering.address("report_pdf") if one.gathering.is_reported else "",
            where=API,
        ),
        Column("url", _("Page"), Address, Workshop.get_absolute_url, where=FILES),
        Column("survey", _("Its questionnaire (urn)"), str | None, _name_survey, where=API),
    ),
    url=Workshop.get_absolute_url,
    searched=("gathering__title", "gathering__on", "audience", "facilitator", "university", "gathering__parties"),
    filters=(
        Filter("tipo", _("Kind of activity"), Activity.choices, field="activity"),
        Filter("estado", _("State"), [one for one in State.choices if one[0] != State.DRAFT], field="gathering__state"),
        Filter("universidad", _("With universities"), field="university"),
    ),
    orders=(Order("", ("-gathering__on", "-pk")),),
    figures=queries.sum_matrix,
    beside=(Way(_("Training cycles"), "training:cycles"), Way(_("Library of materials"), "training:materials")),
    buttons=(Way(_("Add a workshop"), "training:create", can_manage_gatherings),),
    programs=ForPrograms("workshop", "A gathering to learn or to spread a practice; its text has the programme."),
)
