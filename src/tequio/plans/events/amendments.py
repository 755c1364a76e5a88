"""The facts of amendments: milestones and weights that change once a commitment is public."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import NOWHERE, SUBJECT, Plus, Shown, Sources, actor, at, just, tenant
from tequio.kit.topic import Topic
from tequio.plans.events.commitments import CommitmentCorrected
from tequio.plans.vocab import AmendmentRule

_LIST = "commitment-amendments"
_KEY: Sources = {"urn": "amendment"}
_WHAT: Sources = {"commitment": SUBJECT, "kind": "kind", "milestone": "milestone"}
_CITED: Sources = {"asked": "asked", "reason": "why"}


class AmendmentProposed(Fact):
    """An amendment waits for the vote of a session. `asked` and `why` are SHA-256: of what it asks, and its reason."""

    name = "plans.amendment-proposed"
    topic = Topic.PROMISES
    sentence = _("%(actor)s proposed to amend the milestones of the commitment; a session has to vote on it.")
    shown = (
        Shown(
            _LIST,
            key=_KEY,
            is_listed=True,
            says={**_WHAT, "state": just("waiting"), "at": at, "office": actor},
            cites=_CITED,
        ),
    )

    amendment: str
    kind: str
    milestone: str | None
    asked: str
    why: str


class CommitmentAmended(Fact):
    """Milestones or weights changed, in version `number` of the text.

    `changes` is the SHA-256 of that text's row of `amendments`, which says exactly what changed and what was late.
    `rule` is the approval that the place asked for; under "voted", a proposal came first.
    """

    name = "plans.commitment-amended"
    topic = Topic.PROMISES
    sentence = _("%(actor)s amended the milestones of the commitment (version %(number)s).")
    shown = (
        *CommitmentCorrected.shown,
        Shown(
            _LIST,
            key=_KEY,
            is_listed=True,
            says={**_WHAT, "state": just("in-force"), "decided_at": at, "version": "number"},
            cites={**_CITED, "changes": "changes", "reference": "reference"},
        ),
        Shown(_LIST, key=_KEY, when=lambda body: body["data"]["rule"] != "voted", says={"at": at, "office": actor}),
        Shown(NOWHERE, key=_KEY, says={"rule": "rule", "place": tenant}),  # for replay/amendments.py
    )

    amendment: str
    kind: str
    milestone: str | None
    number: int
    text: str
    asked: str
    changes: str
    rule: str
    why: str
    reference: str | None


class AmendmentWithdrawn(Fact):
    """A proposed amendment no longer waits, and changed nothing."""

    name = "plans.amendment-withdrawn"
    topic = Topic.PROMISES
    sentence = _("%(actor)s withdrew a proposal to amend the milestones of the commitment.")
    shown = (Shown(_LIST, key=_KEY, says={"state": just("withdrawn"), "decided_at": at}, cites={"answer": "why"}),)

    amendment: str
    why: str


class AmendmentRuleSet(Fact):
    """A place asks another approval of amendments than it did. `why` is the SHA-256 of the reason."""

    name = "plans.amendment-rule-set"
    topic = Topic.PROMISES
    sentence = _("%(actor)s changed who approves amendments of commitments. Before: “%(was)s”. Now: “%(rule)s”.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = dict.fromkeys(("was", "rule"), dict(AmendmentRule.choices))
    shown = (
        Shown(
            "amendment-rules",
            key={"jurisdiction": tenant},
            is_listed=True,
            says={
                "rule": "rule",
                "changes.#": Plus(1),
                "changes.last.at": at,
                "changes.last.was": "was",
                "changes.last.rule": "rule",
            },
            cites={"changes.last.reason": "why"},
        ),
    )

    was: str
    rule: str
    why: str
