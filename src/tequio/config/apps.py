from functools import cache

from django.apps import AppConfig, apps

from tequio.config.languages import compiling


class TequioConfig(AppConfig):
    """The roof: wires reactions and slots, the only action at a distance."""

    name = "tequio.config"
    label = "tequio"

    def ready(self) -> None:
        # Rooms import models, which exist only once every application is loaded.
        from tequio.config import reactions, slots  # noqa: PLC0415

        # Migrating, backing up and restoring draw all models anew. Each foreign key then asks this of today's models,
        # and each model that is drawn makes Django forget the answers.
        vars(apps).setdefault("get_swappable_settings_name", cache(apps.get_swappable_settings_name))
        compiling.prepare_languages()
        reactions.connect()
        slots.fill()
