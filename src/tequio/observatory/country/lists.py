"""The observed commitments, and the ties between places."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django import forms
from django.conf import settings
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext, pgettext_lazy

from tequio.kit.figures import add_day, write_amount
from tequio.kit.link import slip
from tequio.kit.text import fold, matches_search
from tequio.observatory.country.queries.commitments import find_commitment_keys, name_terms, told_commitments
from tequio.observatory.country.queries.places import STATE_KEYS, find_origin, name_area
from tequio.observatory.country.queries.scope import Scope
from tequio.observatory.country.queries.ties import Tied, count_ties, counted_ties, resolve_ties
from tequio.observatory.country.vocab import DELAYS, FATE_CHOICES, KEPT, OWED, RELATIONS, Origin
from tequio.observatory.models import ObservedCommitment, ObservedPlace
from tequio.observatory.vocab import Fate, SiteStanding
from tequio.paper import spreadsheet
from tequio.people.models import Jurisdiction
from tequio.tables.mexico.areas import COUNTRY
from tequio.tables.mexico.inegi import USUAL_NAMES
from tequio.web.large import Tell, count_off
from tequio.web.lists import FILES, PAGE, Address, Badge, Column, Filter, PublicList, Rows
from tequio.web.templatetags.tequio import day, status_word
from tequio.web.ways import Link, Way

ABOVE = (Way(_("Observatory"), "observatory:country"),)
STATE, FATE = pgettext_lazy("of the country", "State"), _("What became of it")
GOAL, PROVEN = _("Goal of the 2030 Agenda"), _("Follows from a verified record")


class _Carried(Filter):
    """A filter that a link chooses, and that the search only keeps."""

    def form_field(self) -> forms.Field:
        return forms.CharField(label=self.label, required=False, max_length=200, widget=forms.HiddenInput)


class _StateSelect(forms.Select):
    """The names of states are Spanish in every language."""

    def create_option(self, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(*args, **kwargs)
        if option["value"] in USUAL_NAMES:
            option["attrs"]["lang"] = "es"
        return option


class _ByState(Filter):
    def form_field(self) -> forms.Field:
        choices = [("", _("The whole country")), *self.choices]
        return forms.ChoiceField(label=self.label, choices=choices, required=False, widget=_StateSelect)


def keep_web_address(url: str) -> str:
    """Return a stranger's address if it may be a link."""
    return "" if slip(url) else url


def show_fate(one: ObservedCommitment) -> list[Any]:
    """Say what became of a commitment, and how long ago it first missed a date: a milestone's, or its own."""
    owed = "incomplete" if one.fate == Fate.FAILED else "late"
    words = status_word("unreported") if one.is_late_unreported else one.get_fate_display()
    badge = Badge(words, "done" if one.fate in KEPT else owed if one.fate in OWED else "")
    if one.fate != Fate.LATE or not one.days_late:
        return [badge]
    said = ngettext(
        "Its oldest pending date had passed by %(n)s day",
        "Its oldest pending date had passed by %(n)s days",
        one.days_late,
    ) % {"n": write_amount(one.days_late)}
    return [badge, add_day(said, copied) if (copied := _day_of_copy(one)) else said]


def _day_of_copy(one: ObservedCommitment) -> date | None:
    site = one.place.site
    return one.jurisdiction.day_of(site.copied_at) if site and site.copied_at else None


def _show_provenance(one: ObservedCommitment) -> list[Any]:
    if not (site := one.place.site):
        return [_("Workbook: %(source)s, row %(row)s") % {"source": one.source, "row": one.source_row or "–"}]
    trouble = "" if site.standing == SiteStanding.SOUND else Badge(site.get_standing_display(), "warning")
    return [_("Its site, as copied on %(day)s") % {"day": day(_day_of_copy(one)) or "–"}, trouble]


def _show_place(place: ObservedPlace) -> str:
    state = USUAL_NAMES.get(place.state_key, place.name)
    return place.name if state in place.name else f"{place.name}, {state}"


def _read_site(field: str) -> Callable[[Any], str]:
    return lambda one: getattr(one.place.site, field, "")


def _find_commitments(place: Jurisdiction, *, is_internal: bool, **asked: str) -> Rows:
    return Rows(told_commitments().defer("steps", "summary"), find_commitment_keys(place.pk, asked))


_DAYS_LATE = _(
    "Days since its oldest pending date, usually a milestone’s. It is 0 if it is not overdue, or nobody knows."
)
COMMITMENTS = PublicList(
    name="commitments",
    route="observatorio/compromisos",
    title=_("Observed commitments"),
    lede=_("What each government promised and what became of it, the most overdue first."),
    empty=_("Commitments appear here when the coordination adds a site or publishes a workbook."),
    rows=told_commitments,
    finds=_find_commitments,
    url=ObservedCommitment.get_absolute_url,
    above=ABOVE,
    columns=(
        Column("title", _("Commitment")),
        Column("place", _("Place"), value=lambda one: one.place.name, cell=lambda one: _show_place(one.place)),
        Column("state", STATE, value=lambda one: USUAL_NAMES.get(one.place.state_key, ""), where=FILES),
        Column("plan", _("Plan"), where=FILES),
        Column("year", _("Year"), int, cell=lambda one: str(one.year or "")),
        Column("lead", _("Institution"), where=FILES),
        Column("goals", GOAL, list[int], where=FILES),
        Column("areas", _("Policy area"), list[str], where=FILES),
        Column("fate", FATE, Fate, cell=show_fate),
        Column("promised_on", _("Promised for"), date, where=FILES),
        Column("days_late", _("Days late on the day of the copy"), int, meaning=_DAYS_LATE, where=FILES),
        Column("origin", _("Where it comes from"), Origin, lambda one: find_origin(one.place).value, _show_provenance),
        Column("site", _("Site that tells it"), Address, _read_site("address"), where=FILES),
        Column("standing", _("How its site stands"), SiteStanding, _read_site("standing"), where=FILES),
        Column("copied_on", _("Day of the copy"), date, _day_of_copy, where=FILES),
        Column("is_proven", PROVEN, bool, where=FILES),
        Column("source", _("Source"), where=FILES),
        Column("source_sheet", _("Sheet of the workbook"), where=FILES),
        Column("source_row", _("Row of the workbook"), int, where=FILES),
        Column("source_fate", _("In the source’s own words"), where=FILES),
        Column("original", _("Original page"), Address, lambda one: keep_web_address(one.url), where=FILES),
        Column("url", _("Page"), Address, lambda one: settings.BASE_URL + one.get_absolute_url(), where=FILES),
        Column("is_late_unreported", _("Past its date, no report"), bool, where=FILES),
    ),
)


def offer_filters(area: str) -> PublicList:
    """Return the list of commitments with its filters; the `area` asked for may be a source's own word."""
    goals, areas = name_terms()
    if area:
        areas.setdefault(area, area)
    filters = (
        Filter("origen", _("Where it comes from"), Origin.choices),
        _ByState("estado", STATE, [(key, name_area(key)) for key in (COUNTRY, *STATE_KEYS)]),
        Filter("resultado", FATE, FATE_CHOICES),
        Filter("ods", GOAL, list(goals.items())),
        Filter("tema", _("Policy area"), sorted(areas.items(), key=lambda one: fold(one[1]))),
        Filter("retraso", _("Length of delay"), [(code, one[2]) for code, one in DELAYS.items()]),
        Filter("comprobado", PROVEN),
        _Carried("sitio", _("Site that tells it")),
        _Carried("lugar", _("Place")),
        _Carried("municipio", _("Municipality")),
    )
    return replace(COMMITMENTS, filters=filters)


def tabulate_commitments(scope: Scope, tell: Tell = int) -> spreadsheet.Sheet:
    """Return the commitments behind some figures as a sheet for people: words where the CSV has codes."""
    columns, kinds = COMMITMENTS.columns_for(FILES), {int: "number", date: "date"}
    words: dict[str, dict[Any, str]] = {
        one.name: {code: str(label) for code, label in getattr(one.type, "choices", ())} for one in columns
    }
    words |= {"goals": scope.goal_names, "areas": scope.area_names}
    words["is_proven"] = {True: str(_("Yes")), False: str(_("No"))}

    def say_cell(column: Column, row: ObservedCommitment) -> Any:
        value, names = column.read_value(row), words[column.name]
        if isinstance(value, list):
            return "; ".join(names.get(str(one), str(one)) for one in value)[: spreadsheet.LONGEST]
        return names.get(value, value)

    rows = count_off(COMMITMENTS.find(scope.observer, origen=scope.origin, estado=scope.state), tell, last=50)
    heads = [spreadsheet.Column(str(one.heading), kinds.get(one.type, "text")) for one in columns]
    heads[0] = replace(heads[0], width=60)
    return spreadsheet.Sheet(str(_("Commitments")), heads, [[say_cell(one, row) for one in columns] for row in rows])


def _find_ties(place: Jurisdiction, *, is_internal: bool, text: str = "", relacion: str = "") -> Sequence[Tied]:
    found = [
        one
        for one in resolve_ties(place.pk)
        if relacion in ("", one.tie.relation)
        and matches_search(
            text, one.tie.title, one.tie.whose, _show_place(one.tie.place), one.target_title, _name_promiser(one)
        )
    ]
    taken_up = Counter(one.target_title for one in found)
    return sorted(found, key=lambda one: (-taken_up[one.target_title], one.target_title))


def _name_promiser(one: Tied) -> str:
    return one.target.place.name if one.target else ""


def _show_target(one: Tied) -> list[Any]:
    if not one.target:
        return [Link(one.target_title, _link_target(one)), Badge(_("Not identified in this observatory"))]
    doubt = Badge(_("Identified only by its name"), "warning") if one.by == "name" else ""
    return [Link(one.target_title, one.target.get_absolute_url()), doubt]


def _link_target(one: Tied) -> str:
    return settings.BASE_URL + one.target.get_absolute_url() if one.target else keep_web_address(one.tie.target_url)


def _count_relations(place: Jurisdiction) -> list[tuple[int, Any]]:
    counts = count_ties(place.pk)
    return [
        (counts["replicates"], _("Practices that replicate")),
        (counts["complements"], _("Practices that complement")),
    ]


TIES = PublicList(
    name="ties",
    route="observatorio/replicas",
    title=_("Who replicates or complements whom"),
    lede=_("Local practices that take up a commitment, as each government says on its own site."),
    empty=_("A practice appears here when its site says which commitment it replicates or complements."),
    rows=counted_ties,
    place="place__jurisdiction",
    finds=_find_ties,
    url=lambda one: keep_web_address(one.tie.url),
    above=ABOVE,
    figures=_count_relations,
    filters=(Filter("relacion", _("Relation"), list(RELATIONS.items())),),
    columns=(
        Column("practice", _("Practice"), value=lambda one: one.tie.title),
        Column("whose", _("Who carried it out"), value=lambda one: one.tie.whose, where=FILES),
        Column(
            "place",
            _("Place"),
            value=lambda one: _show_place(one.tie.place),
            cell=lambda one: [one.tie.whose, _show_place(one.tie.place)],
        ),
        Column("relation", _("Relation"), str, lambda one: one.tie.relation, lambda one: RELATIONS[one.tie.relation]),
        Column("target_title", _("Commitment"), cell=_show_target),
        Column("target_place", _("Who promised it"), value=_name_promiser),
        Column("fate", FATE, cell=lambda one: one.target and show_fate(one.target)[0], where=PAGE),
        Column("target_url", _("Page of the commitment"), Address, _link_target, where=FILES),
        Column("by", _("How the commitment was identified"), where=FILES),
        Column("original", _("Original page"), Address, lambda one: keep_web_address(one.tie.url), where=FILES),
    ),
)
