"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.succession.lists import SUCCESSIONS
from tequio.succession.policies import can_keep_successions
from tequio.web.navigation import MenuEntry, Section, Task

SECTIONS = (Section.of_list(MenuEntry.GOVERNANCE, SUCCESSIONS, rank=6),)
TASKS = (
    Task(
        MenuEntry.GOVERNANCE,
        _("Record the end of an institution"),
        "succession:choose_institution",
        can_keep_successions,
        lists=(SUCCESSIONS.route,),
        rank=9,
    ),
)
