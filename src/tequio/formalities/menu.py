"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.lists import LETTERS
from tequio.formalities.correspondence.policies import can_register_letters
from tequio.formalities.signing.lists import INSTRUMENTS
from tequio.web.navigation import MenuEntry, Section, Task

SECTIONS = (
    Section.of_list(MenuEntry.GOVERNANCE, LETTERS, tasks=()),
    Section.of_list(MenuEntry.GOVERNANCE, INSTRUMENTS),
)
TASKS = (
    Task(
        MenuEntry.GOVERNANCE,
        _("Write a letter"),
        "formalities:stationery",
        can_register_letters,
        lists=(LETTERS.route,),
    ),
    Task(MenuEntry.GOVERNANCE, _("Register and follow official letters"), "formalities:register", can_register_letters),
)
