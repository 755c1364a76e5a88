"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.observatory.country.lists import COMMITMENTS, TIES
from tequio.observatory.history.models import HistorySource
from tequio.observatory.models import ObservedCommitment, ObservedPlace
from tequio.observatory.sites.lists import CHANGES, DATASETS, SITES
from tequio.web.navigation import MenuEntry, Section, Task, has_rows

_HAS_PLACES = has_rows(ObservedPlace.objects.all)
OBSERVATORY = Section(
    MenuEntry.RESULTS,
    _("Observatory"),
    _("How many commitments the country's governments complete, and who says so."),
    "observatorio",
    _HAS_PLACES,
    below=(
        Section.of_list(MenuEntry.RESULTS, COMMITMENTS, condition=has_rows(ObservedCommitment.objects.all)),
        Section(MenuEntry.RESULTS, _("Repeated promises"), "", "observatorio/promesas-repetidas", _HAS_PLACES),
        Section(MenuEntry.RESULTS, _("Who does not take part yet"), "", "observatorio/faltan", _HAS_PLACES),
        TIES,
        SITES,
        Section.of_list(MenuEntry.RESULTS, CHANGES, condition=has_rows(SITES.rows)),
        DATASETS,
        Section(
            MenuEntry.RESULTS, _("Historical sources"), "", "observatorio/fuentes", has_rows(HistorySource.objects.all)
        ),
    ),
    rank=6,
)
SECTIONS = (
    OBSERVATORY,
    Section(
        MenuEntry.VERIFICATION,
        _("Sites that witness each other"),
        _("Which other sites vouch for the history of this one."),
        "/registro/testigos/",
        rank=3,
    ),
)
TASKS = (
    Task(MenuEntry.RESULTS, _("Choose what the observatory reads"), "observatory:sites", SITES.buttons[0].may, rank=6),
)
