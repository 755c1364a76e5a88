"""The facts of data agreements. Their words are cited by the SHA-256 of a canonical JSON."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

# What a text and the API both say.
TEMPLATE_FIELDS = ("version", "text", "approved_by", "approved_on")
PACT_FIELDS = ("number", "title", "purpose", "state", "presented_on", "signed_on", "ends_on", "ended_on", "reason")
PACT_LINKS = ("commitment", "meeting", "template", "instrument")


def _show_in(where: str, *fields: str) -> tuple[Shown, ...]:
    return (Shown(where, is_listed=True, says={"jurisdiction": tenant}, text=Text(says={one: one for one in fields})),)


_PACT = _show_in("pacts", *PACT_FIELDS, *PACT_LINKS, "parties", "promises", "amends", "motive")


class PactPrepared(Trace):
    """Something changed in an agreement or a template that is not public."""

    name = "agreements.pact-prepared"
    sentence = _("%(actor)s worked on a data agreement, or on its template.")


class PactDeleted(Trace):
    """An agreement that nobody was asked to sign, or a template that was never approved, was deleted."""

    name = "agreements.pact-deleted"
    sentence = _("%(actor)s deleted the draft of a data agreement, or of its template.")


class PartyReminded(Trace):
    """A party without an account was told what is due."""

    name = "agreements.party-reminded"
    sentence = _("%(actor)s reminded a party of the data that it promised.")


class PactTemplateApproved(Fact):
    """A place has a new version of the words of its agreements."""

    name = "agreements.template-approved"
    topic = Topic.PROMISES
    sentence = _("%(actor)s published an approved template for data agreements.")
    shown = _show_in("pact_templates", *TEMPLATE_FIELDS)

    text: str


class PactEnacted(Fact):
    """Every party signed the PDF that `sha256` names."""

    name = "agreements.pact-enacted"
    topic = Topic.PROMISES
    sentence = _("%(actor)s published a data agreement that every party signed.")
    shown = _PACT

    sha256: str
    text: str


class PactSuspended(Fact):
    """A signature was taken off its sheet, so it is in signature again."""

    name = "agreements.pact-suspended"
    topic = Topic.PROMISES
    sentence = _("%(actor)s noted that a data agreement is not in force: it lacks a signature.")
    shown = _PACT

    text: str


class PromiseLinked(Fact):
    """A promise is kept by a `dataset` of the catalogue, or by none any more."""

    name = "agreements.promise-linked"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s said which dataset fulfils a promise in a data agreement.")
    shown = _PACT

    dataset: str | None
    text: str


class PactEnded(Fact):
    """An agreement ran out or, with a reason that its text holds, was ended early."""

    name = "agreements.pact-ended"
    topic = Topic.PROMISES
    sentence = _("%(actor)s noted the end of a data agreement.")
    shown = _PACT

    is_early: bool
    text: str


class PactResumed(Fact):
    """The early end of an agreement was a mistake; its text keeps that end, and says why."""

    name = "agreements.pact-resumed"
    topic = Topic.PROMISES
    sentence = _("%(actor)s took back the end of a data agreement: it is in force again.")
    shown = _PACT

    text: str


class PactAmended(Fact):
    """The terms of an agreement gave way to those of an `addendum` that the same parties signed."""

    name = "agreements.pact-amended"
    topic = Topic.PROMISES
    sentence = _("%(actor)s noted that an amending agreement changed a data agreement.")
    shown = _PACT

    addendum: str
    text: str


class PactPassedOn(PassedOn):
    """A successor owes what a party promised; the agreement stays as it was signed."""

    name = "agreements.pact-passed-on"
    shown = ()
