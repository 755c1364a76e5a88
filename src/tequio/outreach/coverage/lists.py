"""The table of the map, and the events that were written down for it."""

from __future__ import annotations

from datetime import date, timedelta

from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from tequio.kit.clock import now
from tequio.kit.part import keep_used
from tequio.kit.text import matches_search
from tequio.outreach.coverage.models import Outing
from tequio.outreach.coverage.queries import Coverage, Covered, count_coverage
from tequio.outreach.coverage.vocab import BADGES, SPANS, Reach
from tequio.outreach.lists import describe_items, field_column, link_columns
from tequio.people.models import Jurisdiction
from tequio.web.lists import FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList
from tequio.web.ways import Link, Way

OUTINGS = describe_items(
    Outing,
    field_column(Outing, "title"),
    field_column(Outing, "on", date),
    field_column(Outing, "area"),
    *link_columns(Outing, "gathering"),
    name="outings",
    route="visitas-de-difusion",
    title=_("Outreach visits"),
    lede=_("Fairs, talks and tours that presented the plan, and where each was held."),
    empty=_("The coordination will write down here each visit, so that it counts on the map."),
    new=_("Record a visit"),
    beside=(Way(_("Where outreach reached"), "outreach:coverage"),),
    searched=("title", "area"),
    orders=(Order("", ("-on",)),),
    programs=ForPrograms("outing", "An event of outreach in a municipality or a state."),
)


def count_span(place: Jurisdiction, days: str) -> Coverage:
    """Count the coverage of one of the spans that are offered, or else of all time."""
    today = place.day_of(now())
    return count_coverage(place, today, today - timedelta(int(days)) if days and days in SPANS else None)


def _find_covered(
    place: Jurisdiction, *, is_internal: bool, coverage: Coverage | None = None, **asked: str
) -> list[Covered]:
    rows = (coverage or count_span(place, asked.get("days", ""))).rows
    found = [
        one
        for one in rows
        if asked.get("reach") in (None, one.reach) and matches_search(asked.get("text", ""), one.area.name)
    ]
    return found if asked.get("sort") else sorted(found, key=lambda one: (-len(one.events), -one.copies))


def _show_area(row: Covered) -> str:
    return format_html('<span lang="es">{}</span>', row.area.name)


def _link_last(row: Covered) -> list[Link]:
    newest = sorted(row.events.values(), key=lambda one: (one.on, one.pk))[-1:]
    return keep_used(Link(one.title, one.get_absolute_url()) for one in newest)


COVERAGE = PublicList(
    name="coverage",
    route="cobertura",
    title=_("Where outreach reached"),
    lede=_("In-person events and printed material, by state or municipality."),
    empty=OUTINGS.empty,
    rows=OUTINGS.rows,
    finds=_find_covered,
    columns=(
        Column("area", _("Where"), value=lambda one: one.area.name, cell=_show_area),
        Column("inegi", _("Key of INEGI"), value=lambda one: one.area.key, where=FILES),
        Column("reach", _("What arrived there"), Reach, cell=lambda one: Badge(one.reach.label, BADGES[one.reach])),
        Column("events", _("Events on record"), int, lambda one: len(one.events), lambda one: len(one.events) or None),
        Column("copies", _("Printed copies"), int, cell=lambda one: one.copies or None),
        Column("unplaced_events", _("Events with no area on record; the same in every row"), int, where=FILES),
        Column("unplaced_copies", _("Copies with no area on record; the same in every row"), int, where=FILES),
        Column("last", _("Last event"), cell=_link_last, where=PAGE),
    ),
    filters=(Filter("reach", _("What arrived there"), Reach.choices), Filter("days", _("When"), list(SPANS.items()))),
    orders=(Order(_("The most visited first")), Order(_("By name"), word="name")),
    buttons=OUTINGS.buttons,
)
