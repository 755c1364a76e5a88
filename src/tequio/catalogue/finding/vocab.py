"""The words by which the catalogue is narrowed and ordered; each stands in addresses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.vocab import BySex, Frequency, Theme
from tequio.people.vocab import PriorityGroup

PLACE, INSTITUTION = "place", "institution"
YES, NO = "yes", "no"

# Each facet: its name, and its values where they are not things of the site.
FACETS: Mapping[str, tuple[Any, Mapping[str, Any]]] = {
    PLACE: (_("State or municipality"), {}),
    "theme": (_("Topic"), dict(Theme.choices)),
    INSTITUTION: (_("Institution"), {}),
    "fresh": (_("Updates"), {YES: _("Not overdue, or without a date for it"), NO: _("Update overdue")}),
    "map": (_("Map"), {YES: _("With a map")}),
    "by_sex": (_("Sex"), dict(BySex.choices)),
    "gender": (_("Gender perspective"), {YES: _("With a gender perspective")}),
    "group": (_("Priority group"), dict(PriorityGroup.choices)),
    "frequency": (_("How often it is updated"), dict(Frequency.choices)),
    "open": (_("Licence"), {YES: _("Open licence"), NO: _("Licence that is not open")}),
}

BEST, NEWEST, OLDEST, BY_TITLE = "", "newest", "oldest", "title"
ORDERS = {
    BEST: _("Closest"),
    NEWEST: _("Newest"),
    OLDEST: _("Oldest"),
    BY_TITLE: _("By title"),
}

PER_PAGE = 20

# The other public pages of a place's catalogue, by the names of their addresses.
WAYS = (
    (_("Data that people ask for"), "catalogue:wanted"),
    (_("Which data exist"), "catalogue:inventory"),
    (_("What will be published"), "catalogue:publication_plans"),
    (_("Datasets that are overdue"), "catalogue:overdue"),
    (_("Every version that was published"), "catalogue:dataset_versions"),
    (_("How the data are used"), "catalogue:place_usage"),
    (_("Which data are disaggregated by sex"), "catalogue:inclusion"),
    (_("What is needed to use the data"), "catalogue:needs"),
    (_("How a dataset is opened"), "catalogue:route_steps"),
    (_("What open data must be"), "catalogue:attributes"),
    (_("The strategy for opening data"), "catalogue:strategy"),
)
