"""What is noted of a ZIP of evidence."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ArchiveSubmitted(Trace):
    """An office handed in a ZIP; each of its pieces is a fact of its own."""

    name = "tracking.archive-submitted"
    sentence = _("%(actor)s handed in a ZIP as evidence (files: %(count)s).")

    count: int
