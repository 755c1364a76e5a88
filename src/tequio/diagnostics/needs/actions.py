"""Judging what the board suggests, and choosing its weights."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.actions._stating import _take_words
from tequio.diagnostics.actions.briefs import BRIEF_WORKFLOW, _is_unchanged, _lock_brief, _save_brief
from tequio.diagnostics.needs import events, queries
from tequio.diagnostics.needs.models import Candidate, NeedRules
from tequio.diagnostics.needs.verdict import weigh_signals
from tequio.diagnostics.needs.vocab import DEFAULT_WEIGHTS, MOST_SIGNALS, MOST_WEIGHT
from tequio.diagnostics.policies import can_keep_diagnoses
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit


@transaction.atomic
def judge_need(
    *,
    brief: Candidate,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Candidate:
    """Confirm or dismiss as one need the topics whose keys are `topics`, or change that.

    Its figures stay, unless a topic is added or it `is_weighed_anew`: then all are today's.
    """
    need = _lock_brief(brief, revision)
    require(BRIEF_WORKFLOW.can_change(actor, need))
    place, pledged, study = need.jurisdiction, need.pledged, need.diagnosis_id
    _take_words(need, values, needed=(), more=Candidate.TYPED)
    if need.diagnosis_id not in (None, study) and need.diagnosis not in queries.published_diagnoses(place):
        raise Refused("diagnosis", _("Choose one of this government's published diagnoses."))
    if need.pledged not in ("", pledged) and not queries.pledged_in(place).filter(key=need.pledged).exists():
        raise Refused("pledged", _("Choose a practice from one of this government's public pledges."))
    _take_topics(need, set(values.get("topics", need.signals)), at, is_anew=values.get("is_weighed_anew", False))
    if _is_unchanged(need):
        return need
    return _save_brief(need, reason, actor=actor, at=at)


@transaction.atomic
def choose_weights(*, jurisdiction: Jurisdiction, values: Mapping[str, int], actor: Actor, at: datetime) -> None:
    """Say how many points each kind of source gives at most. What was judged keeps its own."""
    require(can_keep_diagnoses(actor, jurisdiction))
    before = queries.read_weights(jurisdiction)
    weights = {kind: values.get(kind, before[kind]) for kind in DEFAULT_WEIGHTS}
    if min(weights.values()) < 0 or not 0 < max(weights.values()) <= MOST_WEIGHT:
        raise Refused(None, _("Each weight goes from 0 to 100, and at least one must be more than 0."))
    NeedRules.objects.update_or_create(jurisdiction=jurisdiction, defaults={"weights": weights})
    audit(
        events.NeedsWeighed(tenant=jurisdiction.urn, subject=jurisdiction.urn, before=before, after=weights),
        actor=actor,
        at=at,
    )


def _take_topics(need: Candidate, keys: set[str], at: datetime, *, is_anew: bool) -> None:
    if not 0 < len(keys) <= MOST_SIGNALS:
        raise Refused("topics", _("Choose from 1 to %(n)s topics.") % {"n": MOST_SIGNALS})
    place, signals = need.jurisdiction, need.signals
    if has_new := is_anew or keys - set(signals):
        signals = queries.read_signals(place)
        if not keys.issubset(signals):
            raise Refused("topics", _("A topic is no longer in its source. Untick it to weigh with today's figures."))
        need.weights, need.judged_on = queries.read_weights(place), place.day_of(at)
    elif keys == set(signals):
        return
    weighing = weigh_signals((signals[key] for key in keys), need.weights)
    need.sources = [asdict(one.signal.lasting) for one in weighing.terms]
    need.weight, need.matched = weighing.total, weighing.matched
    if has_new:
        need.check_among(queries.judged_needs(place).exclude(pk=need.pk))
