from functools import cache
from typing import Any

from django.apps import AppConfig, apps

from tequio.config.creation_counters import move_counters
from tequio.config.languages import compiling


class TequioConfig(AppConfig):
    """The roof: wires reactions and slots, the only action at a distance."""

    name = "tequio.config"
    label = "tequio"
    wires_at_start = True  # not for a command that states no fact and shows no page (decision 0027)

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        move_counters()  # before any model is imported

    def ready(self) -> None:
        # Migrating, backing up and restoring draw all models anew. Each foreign key then asks this of today's models,
        # and each model that is drawn makes Django forget the answers.
        vars(apps).setdefault("get_swappable_settings_name", cache(apps.get_swappable_settings_name))
        compiling.prepare_languages()
        if self.wires_at_start:
            wire_rooms()


@cache
def wire_rooms() -> None:
    """Connect the reactions and fill the slots, once."""
    # Rooms import models, which exist only once every application is loaded.
    from tequio.config import reactions, slots  # noqa: PLC0415

    reactions.connect()
    slots.fill()
