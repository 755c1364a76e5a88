"""The facts of applications. The record tells that one came and what became of it, never whose it is."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, just
from tequio.kit.topic import Topic


class ApplicationDrafted(Trace):
    """An applicant changed what is not sent yet, or its evidence."""

    name = "practices.application-drafted"
    sentence = _("Somebody worked on the draft of an application.")


class ApplicationErased(Trace):
    """A draft was deleted, or what is personal in an application was erased."""

    name = "practices.application-erased"
    sentence = _("The personal data of an application were erased.")


class ApplicationSubmitted(Fact):
    """An application came in time. It withholds `text`, with the hashes of its evidence, and its applicant's `name`."""

    name = "practices.application-submitted"
    topic = Topic.PARTICIPATION
    sentence = _("Application %(folio)s was received.")
    shown = (
        Shown("applications", is_listed=True, says={"call": "call", "folio": "folio", "state": just("submitted")}),
    )

    call: str
    folio: str


class ApplicationWithdrawn(Fact):
    """Its applicant took an application back."""

    name = "practices.application-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("Application %(folio)s was withdrawn.")
    shown = (Shown("applications", says={"state": just("withdrawn")}),)

    folio: str


class ApplicationAdmitted(Fact):
    """The convener passed an application on to the jury. It withholds the `reason`."""

    name = "practices.application-admitted"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s admitted application %(folio)s.")
    shown = (Shown("applications", says={"state": just("admitted")}),)

    folio: str


class ApplicationRejected(Fact):
    """The convener found that an application does not meet the bases. It withholds the `reason`."""

    name = "practices.application-rejected"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s did not admit application %(folio)s.")
    shown = (Shown("applications", says={"state": just("rejected")}),)

    folio: str
