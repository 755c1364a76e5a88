"""The trace of a privacy notice."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class PrivacyNoticePublished(Trace):
    """A place published a version of its privacy notice."""

    name = "people.privacy-notice-published"
    sentence = _("%(actor)s published version %(number)s of the privacy notice.")

    number: int
