"""The pages of a template."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.agreements.pacts import actions, forms, papers, policies
from tequio.agreements.pacts.lists import TEMPLATES
from tequio.agreements.pacts.models import PactTemplate
from tequio.agreements.pacts.queries import reading, telling
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link


@require_safe
def show_template(request: Request, public_id: str) -> HttpResponse:
    """Show the clauses, and who approved them."""
    found = _find_template(request, public_id)
    mark, clauses = record.about(found.urn) if found.is_public else None, list(papers.read_clauses(found.text))
    return page(request, "agreements/pacts/template.html", wording=found, clauses=clauses, mark=mark)


@require_safe
def download_template(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over the blank form, or the text that the record cites."""
    found, today = _find_template(request, public_id), request.jurisdiction.day_of(now())
    body = papers.write_blank_pdf(found, today) if shape == "pdf" else telling.write_template_text(found)[0]
    return answer_file(shape, f"formato-de-convenio-{found.version}", body, is_open=found.is_public)


@login_required
def word_template(request: Request) -> HttpResponse:
    """Write the next version, beginning with the last one or the ready text."""
    place = request.jurisdiction
    require(policies.can_keep_pacts(request.actor, place))
    last = place.pact_templates.first()
    form = forms.WordingForm(posted(request), text=last.text if last else reading.read_ready_text())
    save, back = partial(actions.word_template, jurisdiction=place), TEMPLATES.link(request)
    lede = _("It is saved as a draft. Have your legal unit review it and add your local laws.")
    return answer_form(request, form, save, title=_("Write the template"), lede=lede, back=back, then=redirect)


@login_required
def approve_template(request: Request, public_id: str) -> HttpResponse:
    """Note the approval of a draft."""
    found = _find_template(request, public_id)
    require(actions.TEMPLATE_WORKFLOW.can_request(request.actor, found, "publish"))
    if found.is_public:
        return redirect(found)
    return answer_form(
        request,
        forms.ApprovalForm(posted(request)),
        partial(actions.approve_template, template=found),
        title=_("Note its approval"),
        lede=_("This version becomes public and cannot be changed. What was signed before keeps its wording."),
        button=_("Publish"),
        back=Link(found, found.get_absolute_url()),
    )


def _find_template(request: Request, public_id: str) -> PactTemplate:
    is_keeper = policies.can_keep_pacts(request.actor, request.jurisdiction)
    rows = reading.pact_templates() if is_keeper else reading.approved_templates()
    return get_object_or_404(rows, jurisdiction=request.jurisdiction, public_id=public_id)


PAGES = WorkflowPages(
    actions.TEMPLATE_WORKFLOW, _find_template, lambda request, *_ids, **_keys: TEMPLATES.link(request).url
)
