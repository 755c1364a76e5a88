"""The traces of workbooks. What they say is the word of others, and no fact of this record."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class HistorySourceChanged(Trace):
    """A source was described, given a file, mapped, imported, withdrawn, published again or deleted."""

    name = "observatory.source-changed"
    sentence = _("%(actor)s worked on a source of the observatory.")

    change: str
