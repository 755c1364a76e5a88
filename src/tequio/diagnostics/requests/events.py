"""The facts of requests for information. A report is cited by the SHA-256 of its canonical JSON."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_TEXT = Text(says={name: name for name in ("title", "starts_on", "ends_on", "caveat", "topics", "figures")})


class RequestImportMoved(Trace):
    """An import began, went on, ended or was undone."""

    name = "diagnostics.request-import-moved"
    sentence = _("%(actor)s worked on an import of requests for information.")

    batch: str
    stage: str


class RequestsSorted(Trace):
    """Somebody changed topics, the vocabulary, or which institution a name means."""

    name = "diagnostics.requests-sorted"
    sentence = _("%(actor)s changed how requests for information are grouped.")


class RequestReportDrafted(Trace):
    """Somebody worked on a report that is not public yet."""

    name = "diagnostics.request-report-drafted"
    sentence = _("%(actor)s worked on a report on requests for information.")


class RequestReportDeleted(Trace):
    """A report that was never public was deleted."""

    name = "diagnostics.request-report-deleted"
    sentence = _("%(actor)s deleted the draft of a report on requests for information.")


class RequestReportPublished(Fact):
    """What people asked for in a period is public."""

    name = "diagnostics.request-report-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published a report on requests for information.")
    shown = (Shown("demands", is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)

    text: str


class RequestReportCorrected(Fact):
    """A public report changed; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "diagnostics.request-report-corrected"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s corrected a report on requests for information.")
    shown = (Shown("demands", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class RequestReportWithdrawn(Fact):
    """A report left the list; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "diagnostics.request-report-withdrawn"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s withdrew a report on requests for information.")
    shown = (Shown("demands", is_listed=False),)

    why: str
