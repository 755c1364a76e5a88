"""The steps that an institution answers for, as files."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.db.models import Q
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.plans.models import Milestone, Party
from tequio.plans.queries import are_many, count_steps
from tequio.tracking import exports, queries
from tequio.tracking.queries.word import words_of
from tequio.tracking.queries.word_page import steps_address
from tequio.web import large
from tequio.web.downloads import hand_over


@require_safe
def institution_steps(request: Request, public_id: str, slug: str, form: str) -> HttpResponseBase:
    """Give the steps that an institution answers for, in every plan and place."""
    rows = Institution.objects.listed().select_related("jurisdiction", "merged_into__jurisdiction")
    named = Party.objects.filter(institution__public_id=public_id).values("commitment")
    counted = rows.annotate(steps=count_steps(Q(commitment__in=named)))
    asked: Any = get_object_or_404(counted, public_id=public_id, jurisdiction=request.jurisdiction)
    found = asked.current
    if request.path != (address := steps_address(found, form)):
        return redirect(address)
    make, back = partial(_make_file, found, form), found.get_absolute_url()
    return large.answer_by_size(request, make, is_large=are_many(asked.steps), title=found.name, back_url=back)


def _make_file(found: Institution, form: str, tell: large.Tell) -> HttpResponse:
    at = clock.now()
    word = words_of([found], at=at)[found.pk]
    steps = Milestone.objects.filter(pk__in=[one.pk for one in (*word.steps, *word.arrears)])
    records = exports.milestones(large.count_off(queries.leaves(steps, at=at), tell, 80))
    return hand_over(form, f"{found.slug[:60]}-hitos", exports.MILESTONE_FIELDS, records)
