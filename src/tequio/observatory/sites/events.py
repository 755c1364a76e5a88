"""What an observatory does about sites. It is no fact of this site's record (decision 0046)."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ReadingChosen(Trace):
    """Somebody chose what an observatory reads, or how; `step` says what."""

    name = "observatory.reading-chosen"
    sentence = _("%(actor)s changed what the observatory reads.")

    step: str


class SiteChanged(Trace):
    """A look at a site found something new."""

    name = "observatory.site-changed"
    sentence = _("%(actor)s found something new on an observed site.")

    standing: str
