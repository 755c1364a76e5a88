"""The facts of plans, their commitments and their reviews."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import NOWHERE, SUBJECT, UNCHANGED, UNSAID, Body, First, Plus, Shown, Sources, actor, at, tenant
from tequio.kit.topic import Topic
from tequio.plans import words


def _first_ends_on(body: Body) -> Any:
    """Return the last day that was agreed first: the first move tells it."""
    return (body["data"]["was_ends_on"] or UNSAID) if body["data"]["move"] == 1 else UNCHANGED


def _show_version(**cites: str) -> Shown:
    """Say where a version of a public text is listed, with its reason if the fact cites one."""
    return Shown(
        "versions",
        key={"thing": SUBJECT, "number": "number"},
        is_listed=True,
        says={"sha256": "text", "at": at, "office": actor},
        cites=cites,
    )


_REVIEWED = Shown(NOWHERE, is_listed=False, under="")
# The id of a plan's first entry tells when it came to the site (replay/promises.py).
_ARRIVED = Shown(NOWHERE, is_listed=False, under="", says={"first_entry": lambda body: First(body["id"])})
_MOVED_DAYS: Sources = {name: name for name in ("was_begins_on", "was_ends_on", "begins_on", "ends_on")}
_REVIEW: Sources = {"thing": SUBJECT, "number": "number"}


class PlanPublished(Fact):
    """A plan's text became public. `text` is the SHA-256 of its canonical JSON."""

    name = "plans.plan-published"
    topic = Topic.PROMISES
    sentence = _("%(actor)s published the plan (version %(number)s).")
    shown = (Shown("plans", is_listed=True, under="", text=words.PLAN), _ARRIVED, _show_version())

    number: int
    text: str
    version: str


class PlanCorrected(Fact):
    """A public plan's text changed; `why` is the SHA-256 of the reason that the page shows."""

    name = "plans.plan-corrected"
    topic = Topic.PROMISES
    sentence = _("%(actor)s corrected the plan (version %(number)s).")
    shown = (Shown("plans", is_listed=True, under="", text=words.PLAN), _REVIEWED, _show_version(reason="why"))

    number: int
    text: str
    why: str


class ReportingClosed(Fact):
    """A past plan is judged as of the day `on`; without one, as of each day again. Its text names the source."""

    name = "plans.reporting-closed"
    topic = Topic.PROMISES
    sentence = _("%(actor)s changed the day up to which the plan has information (version %(number)s).")
    shown = PlanCorrected.shown

    number: int
    text: str
    why: str
    on: date | None


class PlanWithdrawn(Fact):
    """A plan is no longer public."""

    name = "plans.plan-withdrawn"
    topic = Topic.PROMISES
    sentence = _("%(actor)s withdrew the plan from the public.")
    shown = (Shown("plans", is_listed=False, under=""), _REVIEWED, _show_version(reason="why"))

    number: int
    text: str
    why: str


class CommitmentPublished(Fact):
    """A commitment's text, tree and weights became public; the weights freeze here."""

    name = "plans.commitment-published"
    topic = Topic.PROMISES
    sentence = _("%(actor)s published the commitment (version %(number)s).")
    shown = (
        Shown(
            "commitments",
            is_listed=True,
            under="plan",
            says={"plan": "plan", "jurisdiction": tenant},
            text=words.COMMITMENT,
            has_page=True,
        ),
        _REVIEWED,
        _show_version(),
    )

    number: int
    text: str
    plan: str


class CommitmentCorrected(Fact):
    """A public commitment's text changed; `section` is the key of the part that changed."""

    name = "plans.commitment-corrected"
    topic = Topic.PROMISES
    sentence = _("%(actor)s corrected the commitment (version %(number)s).")
    shown = (Shown("commitments", text=words.COMMITMENT), _show_version(reason="why"))

    number: int
    text: str
    section: str
    why: str


class CommitmentPassedOn(Fact):
    """The part of an institution that ended is its successor's since a day, in version `number` of the text."""

    name = "plans.commitment-passed-on"
    topic = Topic.PROMISES
    sentence = _("%(actor)s recorded that %(successor)s takes the place of %(ended)s in the commitment since %(on)s.")
    shown = CommitmentCorrected.shown

    number: int
    text: str
    why: str
    ended: str
    successor: str
    succession: str
    on: date


class DraftPassedOn(Trace):
    """A commitment passed to a successor, and nothing public changed with that."""

    name = "plans.draft-passed-on"
    sentence = _("%(actor)s passed the writing of the commitment to a successor.")

    ended: str
    successor: str
    succession: str
    on: date


class CommitmentWithdrawn(Fact):
    """A commitment is no longer public."""

    name = "plans.commitment-withdrawn"
    topic = Topic.PROMISES
    sentence = _("%(actor)s withdrew the commitment from the public.")
    shown = (Shown("commitments", is_listed=False, under=""), _REVIEWED, _show_version(reason="why"))

    number: int
    text: str
    why: str


class MilestoneMoved(Fact):
    """The dates of a public milestone moved: its move number `move`, in version `number` of the commitment's text.

    Days are effective ones: a month ends on its last day. `why` and `reference` are the SHA-256 of the words that the
    page shows.
    """

    name = "plans.milestone-moved"
    topic = Topic.DATES
    sentence = _("%(actor)s moved the dates of “%(milestone)s”: it now ends on %(ends_on)s (version %(number)s).")
    shown = (
        *CommitmentCorrected.shown,
        Shown(
            "milestones",
            key={"urn": "milestone"},
            says={"begins_on": "begins_on", "ends_on": "ends_on", "first_ends_on": _first_ends_on},
        ),
        Shown(
            "moves",
            key={"milestone": "milestone", "number": "move"},
            is_listed=True,
            says={**_MOVED_DAYS, "at": at, "office": actor, "commitment": SUBJECT},
            cites={"reason": "why", "reference": "reference"},
        ),
    )

    milestone: str
    number: int
    text: str
    move: int
    was_begins_on: date | None
    was_ends_on: date | None
    begins_on: date | None
    ends_on: date
    why: str
    reference: str | None


class ReviewOpened(Fact):
    """The draft of a plan or commitment became public for comments, as its version `number`, until the end of a day."""

    name = "plans.review-opened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s opened the draft to public review until %(closes_on)s (version %(number)s).")
    shown = (
        Shown(NOWHERE, is_listed=True, under=""),
        # Whether the place still shows it depends on more than its own facts: the plan above may be gone.
        Shown("reviews", key=_REVIEW, says={"closes_on": "closes_on", "sha256": "text"}),
        Shown("versions", key=_REVIEW, says={"sha256": "text", "at": at, "office": actor}),
    )

    number: int
    text: str
    closes_on: date


class ReviewExtended(Fact):
    """A public review takes comments until a later day."""

    name = "plans.review-extended"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s extended the public review until %(closes_on)s (version %(number)s).")
    shown = (Shown("reviews", key=_REVIEW, says={"closes_on": "closes_on"}, cites={"reason": "why"}),)

    number: int
    closes_on: date
    why: str


class ReviewShortened(Fact):
    """A public review that took comments until `closed_on` takes them until an earlier day."""

    name = "plans.review-shortened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s shortened the public review: until %(closes_on)s, not %(closed_on)s (version %(number)s).")
    shown = (
        Shown(
            "reviews",
            key=_REVIEW,
            says={
                "closes_on": "closes_on",
                "shortenings.#": Plus(1),
                "shortenings.last.before": "closed_on",
                "shortenings.last.after": "closes_on",
            },
            cites={"shortenings.last.reason": "why"},
        ),
    )

    number: int
    closed_on: date
    closes_on: date
    why: str


class ReviewWithdrawn(Fact):
    """A draft is no longer public."""

    name = "plans.review-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s took the draft back from public review (version %(number)s).")
    shown = (_REVIEWED, Shown("reviews", key=_REVIEW, is_listed=False))

    number: int
    why: str


class ReviewRulesChanged(Trace):
    """How long a public review lasts in a place."""

    name = "plans.review-rules-changed"
    sentence = _("%(actor)s changed how long a public review lasts.")


class FormRulesChanged(Trace):
    """The default form of a place, and whether it is strict."""

    name = "plans.form-rules-changed"
    sentence = _("%(actor)s changed the rules of the commitment forms.")


class PlanDrafted(Trace):
    """A plan was opened or changed while nobody outside sees it."""

    name = "plans.plan-drafted"
    sentence = _("%(actor)s saved the draft of the plan.")


class CommitmentDrafted(Trace):
    """A commitment was opened as a draft."""

    name = "plans.commitment-drafted"
    sentence = _("%(actor)s opened the draft of a commitment.")


class CommitmentEdited(Trace):
    """A part of a draft changed."""

    name = "plans.commitment-edited"
    sentence = _("%(actor)s saved a part of the draft: %(section)s.")

    section: str


class LimitAccepted(Trace):
    """Coordination accepted a text above the form's limit. The public text carries it."""

    name = "plans.limit-accepted"
    sentence = _("%(actor)s accepted a text of %(length)s characters where the form asks for %(limit)s.")

    section: str
    length: int
    limit: int


class DraftDeleted(Trace):
    """The draft of a commitment, which nobody outside had ever seen, was deleted."""

    name = "plans.draft-deleted"
    sentence = _("%(actor)s deleted the draft of a commitment.")


class PlanDeleted(Trace):
    """The draft of a plan, which nobody outside had ever seen, was deleted with its commitments."""

    name = "plans.plan-deleted"
    sentence = _("%(actor)s deleted the draft of a plan, with the drafts of %(commitments)s commitments.")

    commitments: int


class ReferenceLoaded(Trace):
    """The templates and vocabularies that come with the program were loaded."""

    name = "plans.reference-loaded"
    sentence = _("%(actor)s loaded templates and vocabularies.")
