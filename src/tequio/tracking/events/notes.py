"""The trace of an erased note. The record tells of it as of any erasure of an entry's values."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class NoteErased(Trace):
    """The note of a report was erased from its commitment."""

    name = "tracking.note-erased"
    sentence = _("%(actor)s erased the note of a report.")
