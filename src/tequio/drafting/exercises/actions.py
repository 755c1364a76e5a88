"""Saving what an institution answers to the exercises of a guide."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import cast

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.drafting.exercises import policies, queries
from tequio.drafting.exercises.events import ExercisesSaved
from tequio.drafting.exercises.models import Solution
from tequio.drafting.exercises.vocab import LONGEST_SOLUTION
from tequio.drafting.models import Document, Draft
from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.queries import Officer
from tequio.record.actions import audit


@transaction.atomic
def save_solutions(
    *, draft: Draft, answers: Mapping[str, str], seen: Mapping[str, str] | None = None, actor: Actor, at: datetime
) -> int:
    """Save an institution's answers to exercises of an issued draft, by anchor; return how many changed.

    An empty answer deletes the one that there was. `seen` has the fingerprints of the answers that were shown: what was
    left as shown undoes no colleague's work. Raises Refused where both changed the same answer, or one is too long.
    """
    document = lock_row(Document.objects, draft.document_id)
    require(policies.can_solve_exercises(actor, document))
    asked = (
        {one.anchor: one.text for one in queries.exercises_of(draft)}
        if draft.is_issued and not draft.is_withdrawn
        else {}
    )
    if answers.keys() - asked.keys():
        raise Refused(None, _("This is not an exercise of a public draft."))
    institution = cast(Officer, actor).office.institution
    before = {anchor: one.text for anchor, one in queries.solutions_of(document, institution.pk).items()}
    after = _pick_changes(answers, before, seen or {})
    if not after:
        return 0
    paragraphs = document.paragraphs.in_bulk(after, field_name="public_id")
    Solution.objects.filter(institution=institution, paragraph__in=paragraphs.values()).delete()
    Solution.objects.bulk_create(
        Solution(paragraph=paragraphs[anchor], institution=institution, asked=asked[anchor], text=text, saved_at=at)
        for anchor, text in after.items()
        if text
    )
    trace = ExercisesSaved(
        tenant=institution.jurisdiction.urn,
        subject=document.urn,
        institution=institution.urn,
        before={anchor: before.get(anchor, "") for anchor in after},
        after=after,
    )
    audit(trace, actor=actor, at=at)
    return len(after)


def _pick_changes(answers: Mapping[str, str], kept: Mapping[str, str], seen: Mapping[str, str]) -> dict[str, str]:
    """Return the answers that their writer changed."""
    changed = {}
    for anchor, typed in answers.items():
        text, stands = words.tidy(typed), kept.get(anchor, "")
        shown = seen.get(anchor, queries.fingerprint(stands))
        if text == stands or queries.fingerprint(text) == shown:
            continue
        if words.length(text) > LONGEST_SOLUTION:
            raise Refused(anchor, _("It has more than %(most)s characters: shorten it.") % {"most": LONGEST_SOLUTION})
        if queries.fingerprint(stands) != shown:
            said = _(
                "Somebody of your institution changed this answer meanwhile. Save again to replace theirs: “%(text)s”"
            )
            raise Refused(anchor, said % {"text": stands})
        changed[anchor] = text
    return changed
