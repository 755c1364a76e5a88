"""What a request asks for: the thing itself, if whoever asks may see it."""

from __future__ import annotations

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404

from tequio.kit.policy import require
from tequio.people import queries as people
from tequio.people.queries import Request
from tequio.plans import policies, queries
from tequio.plans.models import ActionPlan, Commitment


def plan_of(request: Request, public_id: str) -> ActionPlan:
    """Return a plan of this place; 404 for whom it does not exist."""
    visible = queries.plans_of(request.jurisdiction, request.actor).select_related("jurisdiction__form_rules")
    return get_object_or_404(visible, public_id=public_id)


def commitment_of(request: Request, public_id: str) -> Commitment:
    """Return a commitment of this place; 410 if it was withdrawn, 404 for whom it does not exist."""
    return _find_commitment(request, queries.commitments_of(request.jurisdiction, request.actor), public_id)


def sheet_of(request: Request, public_id: str) -> Commitment:
    """Return a commitment with all that its form shows."""
    visible = queries.with_sheet(queries.commitments_of(request.jurisdiction, request.actor))
    return _find_commitment(request, visible, public_id)


def editable_commitment(request: Request, public_id: str) -> Commitment:
    """Return a commitment that whoever asks may change, with its tree; 403 with the reason if they may only see it."""
    visible = queries.with_tree(queries.commitments_of(request.jurisdiction, request.actor))
    found = get_object_or_404(visible.select_related("plan__jurisdiction__form_rules"), public_id=public_id)
    require(policies.can_edit_commitment(request.actor, found))
    return found


def directory_of(request: Request) -> people.InstitutionNames:
    """Return the institutions of this place by every way in which they are written."""
    return people.InstitutionNames(request.jurisdiction)


def _find_commitment(request: Request, visible: QuerySet[Commitment], public_id: str) -> Commitment:
    for found in visible.filter(public_id=public_id).order_by():
        return found
    raise queries.explain_absence(request.jurisdiction, public_id=public_id)
