"""What readings state, in private. The record tells of a copy by the text of its map."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ReadingAsked(Trace):
    """A server is to be read for a map."""

    name = "lab.reading-asked"
    sentence = _("%(actor)s asked for a layer of another server.")

    reading: str
    host: str


class ReadingMoved(Trace):
    """A reading was `done`, `shown` to the public, or `removed`."""

    name = "lab.reading-moved"
    sentence = _("%(actor)s looked after the copy of another server's layer.")

    step: str
