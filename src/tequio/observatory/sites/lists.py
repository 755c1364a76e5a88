"""The sites of an observatory, what changed on them, and their catalogues."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime
from operator import attrgetter
from typing import Any

from django.utils.timezone import localtime
from django.utils.translation import gettext_lazy as _

from tequio.observatory.models import ObservedSite
from tequio.observatory.policies import can_keep_observatory
from tequio.observatory.sites import queries
from tequio.observatory.sites.checks import find_room_obstacle
from tequio.observatory.sites.models import ObservedChange, ObservedDataset
from tequio.observatory.sites.vocab import BADGES, ChangeKind
from tequio.observatory.vocab import SiteStanding
from tequio.people.models import Jurisdiction
from tequio.web.lists import (
    API,
    DATA,
    FILES,
    PAGE,
    Badge,
    Column,
    Filter,
    ForPrograms,
    Order,
    PublicList,
    Rows,
    keys_of,
)
from tequio.web.templatetags.tequio import moment
from tequio.web.ways import Link, Way

NEWEST = 10_000
_ABOVE = (Way(_("Observatory"), "observatory:country"),)
_SITES = Way(_("Observed sites"), "observatory:sites")
_CHANGES = Way(_("What changed on the sites"), "observatory:changes")
_DATASETS = Way(_("Open data of the sites"), "observatory:datasets")
_LISTS = Way(_("Shared lists of sites"), "observatory:shared_lists")


def _time_column(name: str, heading: Any) -> Column:
    read = attrgetter(name)
    return Column(name, heading, datetime | None, cell=lambda row: read(row) and moment(localtime(read(row))))


def _mark_standing(site: ObservedSite) -> Badge:
    return Badge(site.get_standing_display(), BADGES.get(site.standing, ""))


def _link_site(site: ObservedSite) -> Link:
    return Link(site.name, site.get_absolute_url())


def _find_changes(place: Jurisdiction, **asked: Any) -> Sequence[ObservedChange]:
    rows = queries.told_changes().filter(site__jurisdiction=place)
    return Rows(rows, keys_of(CHANGES, rows.filter(pk__in=rows.order_by("-pk").values("pk")[:NEWEST]), asked))


SITES = PublicList(
    name="sites",
    route="observatorio/sitios",
    title=_SITES.text,
    lede=_("Every hour, what each site shows is compared with what it signed. Only what is public is read."),
    empty=_("The coordination adds the addresses of other Tequio sites, or follows a shared list of them."),
    rows=queries.ranked_sites,
    columns=(
        Column("name", _("Name of the site")),
        Column("address", _("Address of the site"), where=DATA),
        Column("state", _("Key of its state (INEGI)"), value=attrgetter("state_key"), where=FILES),
        Column("standing", _("How the site stands"), SiteStanding, cell=_mark_standing),
        _time_column("since", _("Since")),
        replace(_time_column("copied_at", _("Last copy")), where=PAGE | FILES),
        Column("findings", _("Codes of what it says otherwise"), list[str], queries.list_accusations, where=API),
        Column("times_accused", _("How often it was found to say something new otherwise"), int, where=API),
    ),
    url=ObservedSite.get_absolute_url,
    searched=("name", "address"),
    filters=(Filter("situacion", _("How the site stands"), SiteStanding.choices, "standing"),),
    orders=(Order(_("Most serious first"), ("gravity", "name")), Order(_("By name"), ("name",), "name")),
    above=_ABOVE,
    beside=(_CHANGES, _DATASETS, _LISTS),
    buttons=(
        Way(
            _("Add a site"), "observatory:add_site", can_keep_observatory, obstacle=lambda _place: find_room_obstacle()
        ),
    ),
    figures=queries.count_standings,
    programs=ForPrograms(
        "observed_site",
        "Another installation, and how it stood at the observatory's last look.",
        many="observed-sites",
        rows=queries.list_judged,
    ),
)
CHANGES = PublicList(
    name="changes",
    route="observatorio/cambios",
    title=_CHANGES.text,
    lede=_(
        "What differed from one reading to the next: the newest 10,000 changes. Each site's page has all of its own."
    ),
    empty=_("After the second reading of a site, whatever changes on it will be here."),
    rows=queries.told_changes,
    place="site__jurisdiction",
    finds=_find_changes,
    columns=(
        Column("kind", _("What changed"), ChangeKind),
        Column("site", _("Observed site"), value=attrgetter("site.address"), cell=lambda one: _link_site(one.site)),
        Column("title", _("Detail"), cell=lambda one: [one.title, queries.say_change(one), one.reason]),
        Column("was", _("Before"), where=FILES),
        Column("now", _("After"), where=FILES),
        Column("reason", _("Reason"), where=FILES),
        _time_column("at", _("When it was seen")),
    ),
    searched=("title", "site__name"),
    filters=(Filter("tipo", _("What changed"), ChangeKind.choices, "kind"),),
    orders=(Order("", ("-pk",)),),
    above=_ABOVE,
    beside=(_SITES, _DATASETS),
)
DATASETS = PublicList(
    name="datasets",
    route="observatorio/datos",
    title=_DATASETS.text,
    lede=_(
        "The catalogues of all observed sites, as they were last read. Each dataset is downloaded from its own site."
    ),
    empty=_("When an observed site publishes a dataset, it will be here."),
    rows=lambda: ObservedDataset.objects.filter(place__is_counted=True).select_related("place__site__jurisdiction"),
    place="place__jurisdiction",
    columns=(
        Column("title", _("Dataset")),
        Column("place", _("Place"), value=attrgetter("place.name")),
        Column("site", _("Observed site"), cell=lambda one: _link_site(one.place.site), where=PAGE),
        Column("updated_on", _("Last update"), date | None),
        Column("due_on", _("Next update"), date | None),
        Column("original", _("Original link"), value=attrgetter("url"), where=FILES),
    ),
    url=attrgetter("url"),
    searched=("title", "place__name"),
    orders=(Order(_("The newest first"), ("-updated_on",)), Order(_("By title"), ("title",), "title")),
    above=_ABOVE,
    beside=(_SITES, _CHANGES),
)
LISTS = (SITES, CHANGES, DATASETS)
