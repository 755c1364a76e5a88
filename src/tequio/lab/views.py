"""The front page of the lab, and the pages that every work has."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.db.models import Count, Q
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_POST, require_safe

from tequio.files.vocab import LICENCE_URL, Licence
from tequio.kit.cache import cached_each
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.lab import actions, policies, queries
from tequio.lab.answering import answer_work_form, link_work
from tequio.lab.forms import ObjectionForm, StepForm
from tequio.lab.lists import Shelf, find_shelf, shelves
from tequio.lab.models import Work
from tequio.lab.vocab import CARDS, LICENCE_NOTE, PURPOSE, SECTIONS, State, Writer
from tequio.people.queries import Request, account_of
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.lists import PER_PAGE
from tequio.web.views.workflow import Buttons, WorkflowPages
from tequio.web.ways import Link

PAGES = WorkflowPages(
    actions.WORKFLOW,
    lambda request, public_id: queries.find_work(request, Work, public_id),
    lambda request, public_id: reverse("lab:own_works", args=[request.jurisdiction.slug]),
)
NEWEST = 6
_SENT = _("It was sent for review. You will get an email with the answer.")
_STEPS: dict[str, tuple[Any, Any]] = {
    "send": (actions.send_work, _SENT),
    "recall": (actions.recall_work, _("It is no longer waiting for review.")),
    "publish": (actions.WORKFLOW.publish, _("Everybody can read it now.")),
    "erase": (actions.erase_credit, _("The credit was erased.")),
}


@require_safe
def show_front(request: Request) -> HttpResponse:
    """Show what can be done in the lab, and what others did."""
    place = request.jurisdiction
    panels = sorted(filter(None, cached_each(queries.panels, place, request.actor, now())), key=lambda one: one.order)
    works = queries.published_works().filter(jurisdiction=place)
    counts = dict(works.values_list("kind").annotate(Count("pk")))
    told: dict[str, Any] = {
        "buttons": [one for one in panels if one.order < SECTIONS],
        "sections": [one for one in panels if SECTIONS <= one.order < CARDS],
        "cards": [one for one in panels if one.order >= CARDS],
        "kinds": [_describe_shelf(request, one, counts) for one in shelves.ask() if one.lede],
        "newest": works.order_by("-published_at", "-pk")[:NEWEST],
    }
    return page(request, "lab/front.html", description=PURPOSE, purpose=PURPOSE, **told)


def _describe_shelf(request: Request, shelf: Shelf, counts: dict[str, int]) -> dict[str, Any]:
    kind, place = shelf.kind, request.jurisdiction
    is_offered = shelf.new and (kind.WRITER is Writer.ANYBODY or policies.can_run_lab(request.actor, place))
    new = Link(shelf.new, shelf.lead_to_new(place)) if is_offered else None
    return {"noun": kind.NOUN, "title": kind.PLURAL, "lede": shelf.lede, "count": counts.get(kind.NOUN), "new": new}


@login_required
@require_safe
def show_own_works(request: Request) -> HttpResponse:
    """Show what somebody writes; to the coordination, first what waits for it."""
    place = request.jurisdiction
    taken = Q(state=State.WITHDRAWN, is_kept=True) if _reviews(request) else Q()  # it may publish them again
    own = queries.works_of().filter(queries.written_by(request.actor, place) | taken, jurisdiction=place)
    page_obj = Paginator(own.order_by("state", "-pk"), PER_PAGE).get_page(request.GET.get("page"))
    waiting = Paginator(queries.waiting_works(place), PER_PAGE).get_page(1) if _reviews(request) else None
    return page(request, "lab/own.html", page_obj=page_obj, waiting=waiting)


@require_safe
def show_work(request: Request, public_id: str) -> HttpResponse:
    """Show a work; to those who write or review its correction, as that would leave it."""
    work = queries.find_work(request, Work, public_id)
    shelf, mark = find_shelf(work.kind), record.about(work.urn) if work.is_public else None
    if work.state == State.WITHDRAWN:
        is_named = bool(work.credit) and policies.is_author(request.actor, work)
        buttons = PAGES.offer(request, work)
        return page(request, "lab/withdrawn.html", work=work, mark=mark, buttons=buttons, is_named=is_named)
    told = _read_keeping(request, work)
    if told["differences"]:
        work = queries.preview_proposal(work)
    told |= {
        "citation": queries.cite_work(work),
        "licence_note": LICENCE_NOTE,
        "licence_url": LICENCE_URL[Licence.CC_BY],
        "used_versions": queries.versions_used_by(work),
        "forks": queries.list_forks(work.pk) if work.FORKS else (),
        "description": f"{work.kind_label}: {work.title}. {work.summary or PURPOSE}",
        **(shelf.reads(request, work) if shelf.reads else {}),
    }
    return page(request, shelf.template, **{"work": work, "shelf": shelf, "mark": mark} | told)


def _read_keeping(request: Request, work: Work) -> dict[str, Any]:
    """Return what only those see who write or review a work."""
    is_own, may_review = queries.writes_work(request.actor, work), policies.can_review_work(request.actor, work)
    is_writer = is_own or (work.is_public and _reviews(request))
    buttons = PAGES.offer(request, work) if is_writer or may_review else Buttons()
    return {
        "is_own": is_own,
        "is_writer": is_writer,
        "runs_lab": _reviews(request),
        "buttons": buttons,
        "may_change": "change" in buttons.urls,
        "may_review": may_review,
        "differences": queries.list_differences(work) if may_review or (is_own and not _reviews(request)) else (),
    }


@require_safe
def download_work_text(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites."""
    work = queries.find_work(request, Work, public_id)
    if not work.stands:
        raise Http404
    return answer_file("json", f"{work.kind}-{public_id}", work.write_text()[0])


@login_required
def draft_work(request: Request, noun: str) -> HttpResponse:
    """Write down a work; the address may fill in some of its fields."""
    shelf, place = find_shelf(noun), request.jurisdiction
    require(policies.can_draft_work(request.actor, place, shelf.kind))
    if shelf.drafts:
        return shelf.drafts(request)
    if shelf.begins:
        return redirect(shelf.lead_to_new(place))
    form = shelf.form(posted(request), item=shelf.kind(jurisdiction=place, kind=noun, author=account_of(request.actor)))
    form.initial.update(request.GET.dict())
    return answer_work_form(request, form, title=shelf.new or shelf.kind.LABEL)


@login_required
def change_work(request: Request, public_id: str) -> HttpResponse:
    """Change or correct a work; whoever proposed a correction goes on from that."""
    work = queries.find_work(request, Work, public_id)
    require(policies.can_change_work(request.actor, work))
    shelf, work = find_shelf(work.kind), work if _reviews(request) else queries.preview_proposal(work)
    if shelf.changes:
        return shelf.changes(request, work)
    return answer_work_form(request, shelf.form(posted(request), item=work))


@login_required
def fork_work(request: Request, public_id: str) -> HttpResponse:
    """Begin a draft of one's own from a published work."""
    work = queries.find_work(request, Work, public_id)
    require(policies.can_fork_work(request.actor, work))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.WORKFLOW.draft, kind=type(work), jurisdiction=work.jurisdiction, values={}, origin=work),
        title=_("Make my own version"),
        lede=_("You get a private copy to change as you like. It will always say where it comes from."),
        button=_("Make my own version"),
        back=link_work(work),
        then=lambda made: redirect(made.address("change_work")),
    )


@login_required
@require_POST
def move_work(request: Request, public_id: str) -> HttpResponse:
    """Do what a button of a work says."""
    work, form = queries.find_work(request, Work, public_id), StepForm(request.POST)
    if form.is_valid() and (step := form.cleaned_data["step"]) in _STEPS:
        action, done = _STEPS[step]
        read = {"item": work, "revision": form.cleaned_data["revision"]} if step == "publish" else {"work": work}
        with showing_refusals(request):
            action(**read, actor=request.actor, at=now())
            messages.success(request, done)
    return redirect(work)


@login_required
def return_work(request: Request, public_id: str) -> HttpResponse:
    """Give a work back, with what must change."""
    work = queries.find_work(request, Work, public_id)
    require(policies.can_review_work(request.actor, work))
    return answer_form(
        request,
        ObjectionForm(posted(request)),
        partial(actions.return_work, work=work),
        title=_("Return it with a reason"),
        lede=work,
        button=_("Return it with a reason"),
        back=link_work(work),
        done=_("It was returned, and whoever sent it gets your reason."),
        then=lambda _made: redirect("lab:own_works", request.jurisdiction.slug),
    )


@login_required
def withdraw_work(request: Request, public_id: str) -> HttpResponse:
    """Take a work from the public. This address also deletes a draft, as it did in 0.2.0."""
    is_public = queries.find_work(request, Work, public_id).is_public
    return (PAGES.withdraw if is_public else PAGES.delete)(request, public_id)


def _reviews(request: Request) -> bool:
    return bool(policies.can_run_lab(request.actor, request.jurisdiction))
