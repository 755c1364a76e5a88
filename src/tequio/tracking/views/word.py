"""The steps that an institution answers for, as files."""

from __future__ import annotations

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.plans.models import Milestone
from tequio.tracking import exports, queries
from tequio.tracking.queries.word import words_of
from tequio.tracking.queries.word_page import steps_address
from tequio.web.downloads import hand_over


@require_safe
def institution_steps(request: Request, public_id: str, slug: str, form: str) -> HttpResponse:
    """Give the steps that an institution answers for, in every plan and place."""
    rows = Institution.objects.listed().select_related("jurisdiction", "merged_into__jurisdiction")
    found = get_object_or_404(rows, public_id=public_id, jurisdiction=request.jurisdiction).current
    if request.path != (address := steps_address(found, form)):
        return redirect(address)
    at = clock.now()
    word = words_of([found], at=at)[found.pk]
    steps = Milestone.objects.filter(pk__in=[one.pk for one in (*word.steps, *word.arrears)])
    records = exports.milestones(queries.leaves(steps, at=at))
    return hand_over(form, f"{found.slug[:60]}-hitos", exports.MILESTONE_FIELDS, records)
