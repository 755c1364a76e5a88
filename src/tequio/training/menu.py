"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.policies import can_manage_gatherings
from tequio.training.library.lists import MATERIALS
from tequio.training.lists import CYCLES
from tequio.training.reporting.lists import WORKSHOPS
from tequio.web.navigation import MenuEntry, Section, Task, has_rows

SECTIONS = (
    Section.of_list(
        MenuEntry.PARTICIPATION,
        WORKSHOPS,
        below=(
            CYCLES,
            MATERIALS,
            Section(
                MenuEntry.PARTICIPATION,
                _("Verify a certificate"),
                "",
                "constancias",
                has_rows(WORKSHOPS.rows, WORKSHOPS.place),
            ),
        ),
        rank=2,
        tasks=(Task(MenuEntry.PARTICIPATION, _("Give a workshop"), "training:create", can_manage_gatherings),),
    ),
)
