"""One version of a public text, and the draft's trace: what every change of a commitment ends with."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused
from tequio.kit.reason import take_reason
from tequio.plans import document, events, words
from tequio.plans.actions._directory import list_named
from tequio.plans.actions._single_step import sync_single_steps
from tequio.plans.models import ActionPlan, Commitment, Publication
from tequio.plans.queries.arrival import is_past_plan
from tequio.plans.vocab import PublicationKind, State
from tequio.record import queries as log
from tequio.record.actions import audit, record
from tequio.replay.values import canonical_text

_CITING = [
    one.name
    for one in (
        events.CommitmentPublished,
        events.CommitmentCorrected,
        events.CommitmentPassedOn,
        events.CommitmentAmended,
        events.MilestoneMoved,
    )
]


def publish_text(thing: ActionPlan | Commitment, kind: str, *, reason: str, actor: Actor, at: datetime) -> Publication:
    """Keep the text as it stands now, numbered after the last one. The caller records the fact.

    Whom a public text names is in the public directory from then on.
    """
    _list_whom_it_names(thing, kind, actor, at)
    if kind != PublicationKind.WITHDRAWN:
        refuse_stopped_clock(thing if isinstance(thing, ActionPlan) else thing.plan, at)
    text, sha256 = _write_text(thing)
    last = _last_publication(thing)
    return Publication.objects.create(
        plan=thing if isinstance(thing, ActionPlan) else None,
        commitment=thing if isinstance(thing, Commitment) else None,
        number=last.number + 1 if last else 1,
        kind=kind,
        reason=reason,
        document=text,
        sha256=sha256,
        office=actor.handle,
        at=at,
    )


def refuse_stopped_clock(plan: ActionPlan, at: datetime) -> None:
    """Refuse that a plan is judged as of a past day while it has a date that came due on this site."""
    if plan.reported_until and not is_past_plan(plan, at=at):
        raise Refused(
            None,
            _(
                "Only a plan whose dates had all passed when it was first published here can have a last day of "
                "information. Check the dates, or leave that day empty."
            ),
        )


def _list_whom_it_names(thing: ActionPlan | Commitment, kind: str, actor: Actor, at: datetime) -> None:
    if kind == PublicationKind.WITHDRAWN:
        return
    if isinstance(thing, ActionPlan):
        # A plan that was withdrawn comes back with what was public of it.
        is_back = kind == PublicationKind.PUBLISHED
        list_named(thing.commitments.filter(state=State.PUBLISHED) if is_back else (), actor=actor, at=at)
    elif thing.plan.is_published or kind == PublicationKind.REVIEW:
        list_named([thing], actor=actor, at=at)


def _is_text_published(commitment: Commitment) -> bool:
    """Tell whether the last version that was published says all that a commitment says now."""
    last = _last_publication(commitment)
    return last is not None and last.sha256 == _write_text(commitment)[1]


def _last_publication(thing: ActionPlan | Commitment) -> Publication | None:
    owner = {"commitment": thing} if isinstance(thing, Commitment) else {"plan": thing}
    return Publication.objects.filter(**owner).order_by("-number").first()


def _write_text(thing: ActionPlan | Commitment) -> tuple[str, str]:
    if isinstance(thing, ActionPlan):
        return encode_document(document.plan_document(thing))
    return encode_document(read_text(thing))


def read_text(commitment: Commitment) -> dict[str, Any]:
    """Return a commitment's text as another request would read it now: nothing that was prefetched before a change."""
    fresh = reload_row(Commitment.objects.select_related("plan__jurisdiction", "template"), commitment.pk)
    return document.commitment_document(fresh)


def refuse_forged_text(commitment: Commitment, before: Mapping[str, Any], version: int) -> None:
    """Refuse to go on unless a commitment's text `before` a new version is the last recorded one.

    They are compared as a monitor does. Whoever changes one thing and signs the whole text asks this
    before it states its fact.
    """
    entry = log.entries_of(commitment.urn).filter(type__in=_CITING).first()
    signed = log.judge_entry(entry).statement if entry else None
    if entry is None:  # it came in an ark, and an earlier log tells of it
        last = commitment.publications.filter(number__lt=version).first()
        if last is None:
            return
        cited: object = last.sha256
    else:
        cited = signed.data.get("text") if signed else None
    if encode_document(before)[1] == cited:
        return
    texts, held = commitment.publications.filter(sha256=cited).values_list("document", flat=True), words.COMMITMENT.held
    recorded = (json.loads(one) for one in texts if hash_text(one) == cited)
    if not any(canonical_text(held(one)) == canonical_text(held(before)) for one in recorded):
        raise Refused(
            None,
            _(
                "Nothing was saved: this commitment no longer says what the public record holds, so somebody changed "
                "it outside the site. Ask whoever runs the site to put it back as its last version has it."
            ),
        )


def lock_commitment(commitment: Commitment, revision: int | None) -> Commitment:
    """Lock a commitment's row and refuse to go on if somebody else saved it since `revision`."""
    found = lock_row(
        Commitment.objects.select_related("plan__jurisdiction__form_rules", "template", "author"), commitment.pk
    )
    if revision is not None and found.revision != revision:
        raise Refused(
            "revision",
            _(
                "Somebody else saved this commitment while you were editing it. "
                "Your text is still here: compare, then save."
            ),
        )
    return found


def record_change(
    commitment: Commitment,
    section: str,
    *,
    reason: str,
    before: Mapping[str, Any],
    after: Mapping[str, Any],
    actor: Actor,
    at: datetime,
) -> None:
    """Close a change of a commitment: a correction with its fact once it is public, a private trace before.

    What leaves the public text as it was corrects nothing, whatever its reason: it leaves a private trace, too.
    """
    commitment.revision += 1
    commitment.save()
    sync_single_steps(commitment)
    tenant = commitment.plan.jurisdiction.urn
    if commitment.state != State.PUBLISHED or _is_text_published(commitment):
        trace = events.CommitmentEdited(
            tenant=tenant, subject=commitment.urn, section=section, before=before, after=after
        )
        audit(trace, actor=actor, at=at)
        return
    reason = take_reason(reason)
    made = publish_text(commitment, "corrected", reason=reason, actor=actor, at=at)
    fact = events.CommitmentCorrected(
        tenant=tenant,
        subject=commitment.urn,
        number=made.number,
        text=made.sha256,
        section=section,
        why=hash_text(reason),
    )
    record(fact, actor=actor, at=at)
