"""Beginning a document, its workbench, and what is said of it; `lists.DOCUMENTS` shows them all."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.drafting import actions, forms, policies, queries
from tequio.drafting.lists import DOCUMENTS
from tequio.drafting.marks import write_prose
from tequio.drafting.views.standing import Standing, link_workbench
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages

PAGES = WorkflowPages(actions.WORKFLOW, queries.find_document, lambda request, public_id: DOCUMENTS.link(request).url)


@login_required
def begin_document(request: Request) -> HttpResponse:
    """Begin a document."""
    require(policies.can_keep_documents(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.DetailsForm(posted(request), jurisdiction=request.jurisdiction),
        partial(actions.WORKFLOW.draft, jurisdiction=request.jurisdiction),
        title=_("Begin a document"),
        lede=_("Only its authors see it until its first draft is issued. You write its text in the next step."),
        back=DOCUMENTS.link(request),
        then=lambda made: redirect(made.address("workbench")),
    )


@login_required
@require_safe
def show_workbench(request: Request, public_id: str) -> HttpResponse:
    """Tell authors where a document stands, what comes next, and all that they can do."""
    document = queries.find_document(request, public_id)
    require(policies.can_open_workbench(request.actor, document))
    standing = Standing(document, request.actor)
    prose = write_prose(standing.lines)
    return page(request, "drafting/workbench.html", document=document, standing=standing, prose=prose)


@login_required
def change_details(request: Request, public_id: str) -> HttpResponse:
    """Change or correct what is said of a document."""
    document = queries.find_document(request, public_id)
    require(policies.can_keep_documents(request.actor, request.jurisdiction))
    form = forms.DetailsForm(posted(request), jurisdiction=request.jurisdiction, document=document)
    save, title = partial(actions.change_details, document=document), _("Details of the document")
    return answer_form(request, form, save, title=title, back=link_workbench(document), done=_("It was saved."))


@require_safe
def download_details(request: Request, public_id: str) -> HttpResponse:
    """Hand over what is said of a public document, as it was hashed."""
    document = queries.find_document(request, public_id)
    if not document.is_public:
        raise Http404
    return answer_file("json", document.slug, queries.write_details(document)[0])
