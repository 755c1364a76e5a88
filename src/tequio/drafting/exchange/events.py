"""The trace of a reviewer's file. Each contribution states its own public fact."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class CopyBrought(Trace):
    """The comments and tracked changes of a file became contributions."""

    name = "drafting.copy-brought"
    sentence = _("%(actor)s brought the comments of a file on draft %(number)s.")

    number: int
    contributions: int
