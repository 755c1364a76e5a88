"""The private traces of shared tasks."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ErrandAsked(Trace):
    """An office asked something of institutions, for a milestone."""

    name = "tracking.errand-asked"
    sentence = _("%(actor)s shared a task with other institutions.")

    errand: str
    institutions: tuple[str, ...]


class ErrandClosed(Trace):
    """A shared task was done, or withdrawn."""

    name = "tracking.errand-closed"
    sentence = _("%(actor)s closed a shared task.")

    errand: str
    is_withdrawn: bool
