"""A reform: its page and its considerations as a file, and working on it."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum import queries as bodies
from tequio.forum.charter import actions, exports, forms
from tequio.forum.charter.models import Charter, Reform
from tequio.forum.charter.queries import reforms as queries
from tequio.forum.policies import can_change_body
from tequio.kit.canonical import encode_document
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
def show_reform(request: Request, public_id: str) -> HttpResponse:
    """Show a reform: its considerations, meetings and topics, and the versions that came of it."""
    reform = _find_reform(request, public_id)
    return page(
        request,
        "forum/charter/reform.html",
        reform=reform,
        charters=Charter.objects.public().filter(reform=reform).select_related("body__jurisdiction"),
        buttons=(buttons := PAGES.offer(request, reform)),
        may_keep=buttons or can_change_body(request.actor, reform.body),
        mark=record.about(reform.urn) if reform.is_public else None,
    )


@require_safe
def download_reform(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over the considerations as a PDF, or the text that the record cites, as it was hashed."""
    reform = _find_reform(request, public_id)
    name = f"reforma-{reform.body.slug}"
    if shape == "pdf":
        return answer_file(shape, name, exports.write_considerations(reform), is_open=reform.is_public)
    if not reform.is_public:
        raise Http404
    return answer_file(shape, name, encode_document(queries.reform_document(reform))[0])


@login_required
def open_reform(request: Request, public_id: str) -> HttpResponse:
    """Begin a reform of a body's rules."""
    body = bodies.find_body(request, public_id)
    require(can_change_body(request.actor, body))
    form, save = forms.ReformForm(posted(request), body=body), partial(actions.open_reform, body=body)
    back, done = Link(body, body.get_absolute_url()), _("The draft was saved.")
    return answer_form(request, form, save, title=_("Begin a reform"), back=back, done=done, then=redirect)


@login_required
def change_reform(request: Request, public_id: str) -> HttpResponse:
    """Change a reform, or add topics."""
    reform, back = _open_kept(request, public_id)
    form = forms.ReformForm(posted(request), body=reform.body, reform=reform)
    save = partial(actions.change_reform, reform=reform)
    return answer_form(
        request, form, save, title=_("Change the reform or add topics"), back=back, done=_("It was saved.")
    )


@login_required
def change_topic(request: Request, public_id: str, number: str) -> HttpResponse:
    """Propose a wording for a topic, or say what became of it."""
    reform, back = _open_kept(request, public_id)
    topic = get_object_or_404(reform.topics, number=number)
    form = forms.TopicForm(posted(request), topic=topic)
    save = partial(actions.change_topic, reform=reform, number=topic.number)
    title = _("Topic %(number)s") % {"number": topic.number}
    return answer_form(request, form, save, title=title, back=back, done=_("It was saved."))


def _find_reform(request: Request, public_id: str) -> Reform:
    reform = get_object_or_404(queries.reforms(), body__jurisdiction=request.jurisdiction, public_id=public_id)
    if not (reform.is_public or bodies.keeps(request.actor, reform.body)):
        raise Http404
    return reform


def _open_kept(request: Request, public_id: str) -> tuple[Reform, Link]:
    reform = _find_reform(request, public_id)
    require(can_change_body(request.actor, reform.body))
    return reform, Link(reform, reform.get_absolute_url())


PAGES = WorkflowPages(actions.REFORM_WORKFLOW, _find_reform, "body")
