"""The facts of reports. All that a version says is cited by the SHA-256 of its canonical JSON."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import SUBJECT, Shown, Text
from tequio.kit.topic import Topic

_SAID = ("jurisdiction", "kind", "title", "credit", "licence", "language")
_DATED = ("first_on", "last_on", "issued_on", "data_on", "record_size")
_TEXT = Text(says={name: name for name in (*_SAID, *_DATED)})


class ReportDrafted(Trace):
    """Somebody began a report, or changed its details, its chapters or its words."""

    name = "reports.report-drafted"
    sentence = _("%(actor)s worked on the draft of a report.")


class DataGathered(Trace):
    """The data of a draft were asked for, came further, or arrived."""

    name = "reports.data-gathered"
    sentence = _("%(actor)s updated the data of a report.")


class ReportDeleted(Trace):
    """A report that was never public was deleted."""

    name = "reports.report-deleted"
    sentence = _("%(actor)s deleted the draft of a report.")


class ReportErased(Trace):
    """What was kept of a withdrawn report was erased."""

    name = "reports.report-erased"
    sentence = _("%(actor)s erased a report that was withdrawn.")


class ReportPublished(Fact):
    """A version of a report is public, as long as the commitment or the plan that it stands `under`, if any.

    `why` is the SHA-256 of its reason, which the first lacks.
    One that `corrects` a withdrawal brings all versions back.
    """

    name = "reports.report-published"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s published version %(number)s of a report.")
    shown = (
        Shown(
            "reports", is_listed=True, under="under", says={"version": "number"}, cites={"reason": "why"}, text=_TEXT
        ),
        Shown(
            "report-versions",
            key={"report": SUBJECT, "number": "number"},
            is_listed=True,
            cites={"reason": "why"},
            text=Text(says={"issued_on": "issued_on"}),
        ),
    )

    number: int
    under: str
    text: str
    why: str


class ReportWithdrawn(Fact):
    """A report is read no more. Its `title` stays and `why`, cited by SHA-256, as long as what it stands `under`.

    `number` is that of its last version.
    """

    name = "reports.report-withdrawn"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s withdrew a report.")
    shown = (
        Shown("reports", is_listed=False),
        # Named by its urn alone, the report would count as public, and its versions as missing.
        Shown(
            "withdrawn-reports",
            key={"urn": SUBJECT, "version": "number"},
            is_listed=True,
            under="under",
            cites={"title": "title", "reason": "why"},
        ),
    )

    number: int
    under: str
    title: str
    why: str
