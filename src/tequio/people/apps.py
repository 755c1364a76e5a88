from importlib import import_module

from allauth.core.internal import ratelimit
from django.apps import AppConfig

from tequio.web.counters import hold_counter


class PeopleConfig(AppConfig):
    name = "tequio.people"
    default_auto_field = "django.db.models.BigAutoField"

    def import_models(self) -> None:
        """Load the tables of its subjects too, after those that they point at."""
        super().import_models()
        import_module(f"{self.name}.electoral.models")
        import_module(f"{self.name}.privacy.models")
        import_module(f"{self.name}.rights.models")
        import_module(f"{self.name}.terms.models")

    def ready(self) -> None:
        """Count allauth's tries under our lock: its own gives up after a second, and says "too many attempts"."""
        ratelimit.cache_lock = hold_counter
