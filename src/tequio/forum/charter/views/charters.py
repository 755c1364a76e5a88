"""A version of the rules: its page and files, and each step of its way."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.formalities.signing.queries import read_sheet
from tequio.forum import queries as bodies
from tequio.forum.charter import actions, exports, forms, policies
from tequio.forum.charter.models import Charter
from tequio.forum.charter.queries import charters as queries
from tequio.forum.charter.queries.clauses import compare_clauses, read_clauses
from tequio.forum.charter.queries.obstacles import list_signatories
from tequio.forum.charter.vocab import UNDER_WAY
from tequio.forum.policies import can_change_body
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.clock import now
from tequio.kit.policy import Decision, require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, read_obstacle
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link, Way, links_of


@require_safe
def show_charter(request: Request, public_id: str) -> HttpResponse:
    """Show a version: its clauses, what changed, who approved and signed it, and the other versions."""
    charter = _find_charter(request, public_id)
    is_keeper, earlier = bodies.keeps(request.actor, charter.body), queries.find_earlier(charter)
    versions = queries.list_versions(charter.body, request.jurisdiction.day_of(now()), with_draft=is_keeper)
    subjects = [charter.urn, charter.instrument.urn] if charter.instrument else [charter.urn]
    return page(
        request,
        "forum/charter/charter.html",
        charter=charter,
        standing=next(one for one in versions if one.charter == charter),
        versions=versions,
        clauses=read_clauses(charter.clauses),
        earlier=earlier,
        differences=list(compare_clauses(earlier.clauses, charter.clauses)) if earlier else (),
        sheet=charter.sheet and read_sheet(charter.sheet, request.actor),
        **_offer_steps(request, charter, is_keeper=is_keeper),
        mark=record.about(*subjects) if charter.is_public else None,
    )


@require_safe
def download_charter(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over the clauses as a PDF, or the text that the record cites, as it was hashed."""
    charter = _find_charter(request, public_id)
    name = f"reglas-v{charter.number}-{charter.body.slug}"
    if shape == "pdf" and charter.clauses:
        return answer_file(shape, name, exports.write_rules(charter), is_open=charter.is_public)
    if shape == "json" and charter.is_public:
        return answer_file(shape, name, encode_document(queries.charter_document(charter))[0])
    raise Http404


@login_required
def draft_charter(request: Request, public_id: str) -> HttpResponse:
    """Write the next version of a body's rules; where one is under way, lead to it."""
    body = bodies.find_body(request, public_id)
    require(can_change_body(request.actor, body))
    if request.method != "POST" and (begun := body.charters.filter(state__in=UNDER_WAY).first()):
        messages.info(request, _("Another version is under way: finish it, or withdraw it first."))
        return redirect(begun)
    form = forms.CharterForm(posted(request), request.FILES or None, body=body)
    save, back = partial(actions.draft_charter, body=body), Link(body, body.get_absolute_url())
    title, done = _("Write a version of the rules"), _("The draft was saved.")
    return answer_form(request, form, save, title=title, back=back, done=done, then=redirect)


@login_required
def change_charter(request: Request, public_id: str) -> HttpResponse:
    """Change a draft."""
    charter, back = _open_charter(request, public_id, actions.CHARTER_WORKFLOW.can_change)
    form = forms.CharterForm(posted(request), request.FILES or None, body=charter.body, charter=charter)
    save = partial(actions.change_charter, charter=charter)
    return answer_form(request, form, save, title=_("Change the draft"), back=back, done=_("The draft was saved."))


@login_required
def ask_signatures(request: Request, public_id: str) -> HttpResponse:
    """Put a version to its parties, after asking."""
    charter, back = _open_charter(request, public_id, policies.can_ask_signatures)
    title, done = _("Ask the parties to sign"), _("The signature sheet is ready.")
    lede = _("Its PDF is frozen, with a line for each seat's current titular member. A vacant seat gets none.")
    form, save = RefusableForm(posted(request)), partial(actions.ask_signatures, charter=charter)
    why = read_obstacle(request, lambda: list_signatories(charter, now()))
    return answer_form(request, form, save, title=title, lede=lede, button=title, back=back, done=done, obstacle=why)


@login_required
def enact_charter(request: Request, public_id: str) -> HttpResponse:
    """Say from which day a version is in force."""
    charter, back = _open_charter(request, public_id, policies.can_enact_charter)
    lede = _("Rules bind by an agreement of the body, or once all the parties have signed them.")
    form, save = forms.EnactForm(posted(request), charter=charter), partial(actions.enact_charter, charter=charter)
    title = _name_enacting(charter)
    return answer_form(request, form, save, title=title, lede=lede, back=back, done=_("It was saved."))


def _offer_steps(request: Request, charter: Charter, *, is_keeper: bool) -> dict[str, Any]:
    buttons = PAGES.offer(request, charter)
    steps = [Way(_name_enacting(charter), "forum:enact_charter", policies.can_enact_charter)]
    if is_keeper and policies.can_ask_signatures(request.actor, charter):
        if why := read_obstacle(request, lambda: list_signatories(charter, now())):
            buttons.obstacles["sign"] = why
        else:
            steps.insert(0, Way(_("Ask the parties to sign"), "forum:ask_signatures"))
    return {"buttons": buttons, "steps": links_of(steps, request, charter) if is_keeper else ()}


def _name_enacting(charter: Charter) -> str:
    return _("Correct from when it is in force") if charter.in_force_on else _("Say from when it is in force")


def _find_charter(request: Request, public_id: str) -> Charter:
    charter = get_object_or_404(queries.charters(), body__jurisdiction=request.jurisdiction, public_id=public_id)
    if not (charter.is_public or bodies.keeps(request.actor, charter.body)):
        raise Http404
    return charter


def _open_charter(request: Request, public_id: str, may: Callable[[Actor, Charter], Decision]) -> tuple[Charter, Link]:
    charter = _find_charter(request, public_id)
    require(may(request.actor, charter))
    return charter, Link(charter, charter.get_absolute_url())


PAGES = WorkflowPages(actions.CHARTER_WORKFLOW, _find_charter, "body")
