"""What erasing states in private. Its public fact is `events.versions.VersionErased`."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ErasureRepeated(Trace):
    """An older backup brought back what the record says was erased; it was erased once more."""

    name = "catalogue.erasure-repeated"
    sentence = _("%(actor)s erased once more a version that a backup had brought back.")

    version: str
