"""Handing in a report as evidence. It is written on the gathering's own page for reports."""

from __future__ import annotations

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.tracking.actions import submit_evidence
from tequio.training.policies import can_manage_workshop
from tequio.training.queries import find_workshop
from tequio.training.reporting.forms import ProofForm
from tequio.training.reporting.models import Report
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def offer_report(request: Request, public_id: str) -> HttpResponse:
    """Hand in the frozen report for a milestone; it is reviewed as any evidence is."""
    found = find_workshop(request, public_id)
    require(can_manage_workshop(request.actor, found))
    report = get_object_or_404(Report.objects.select_related("workshop__gathering__jurisdiction"), workshop=found)
    form = ProofForm(posted(request), report=report, actor=request.actor)
    return answer_form(
        request,
        form,
        submit_evidence,
        title=_("Hand it in as evidence"),
        obstacle=form.obstacle,
        lede=_("Choose the milestone of a published commitment. The PDF goes with its title, credit and licence."),
        button=_("Hand it in as evidence"),
        back=Link(found, found.get_absolute_url()),
        done=_("The evidence was handed in. Somebody of another institution will review it."),
    )
