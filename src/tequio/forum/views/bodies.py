"""The pages of a body, and writing it."""

from __future__ import annotations

from datetime import date, datetime
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.db.models import Q
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum import actions, forms, policies, queries
from tequio.forum.lists import BODIES
from tequio.forum.models import Body
from tequio.forum.queries import members, procedure
from tequio.forum.queries.text import write_text
from tequio.kit.clock import now
from tequio.kit.figures import write_part
from tequio.kit.part import leads_on
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.bars import make_bars
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

PAGES = WorkflowPages(actions.WORKFLOW, queries.find_body, lambda request, public_id: BODIES.link(request).url)


@require_safe
def show_body(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show who sits in a body, how it decides, and what the subjects above say of it."""
    body, at = queries.find_body(request, public_id), now()
    if request.path != body.get_absolute_url():
        return redirect(body, permanent=True)
    may_change = policies.can_change_body(request.actor, body)
    return page(
        request,
        "forum/body.html",
        body=body,
        description=body.purpose,
        may_change=may_change,
        buttons=may_change and PAGES.offer(request, body),
        is_dissoluble=may_change and body.is_public and policies.has_nothing_under_way(body),
        panels=queries.panels_of(body, request.actor, at),
        mark=record.about(body.urn) if body.is_public else None,
        **_tell_members(body, at),
        **_tell_kin(body, with_drafts=bool(may_change)),
    )


def _tell_members(body: Body, at: datetime) -> dict[str, Any]:
    benches, other_seats = members.read_benches(body, at)
    sectors, vacant = members.group_by_sector(benches), sum(not one.sitting for one in benches)
    return {
        "quorum": procedure.say_quorum(body.quorum, [one.seat for one in benches]),
        "sectors": sectors,
        "vacant": vacant and write_part(vacant, len(benches)),
        "other_seats": other_seats,
        "by_sector": make_bars(((name, len(group)) for name, group in sectors), len(benches)),
        "titulars_by_sex": members.weigh_sexes([one.titular for one in benches]),
        "substitutes_by_sex": members.weigh_sexes([one.substitute for one in benches]),
    }


def _tell_kin(body: Body, *, with_drafts: bool) -> dict[str, Any]:
    near = Q(parent=body) | Q(spaces=body) | Q(joined=body, is_public=True)
    found = Body.objects.filter(near).select_related("jurisdiction").distinct()
    kin = [one for one in found if (one.is_public or with_drafts) and leads_on(one.get_absolute_url())]
    return {
        "commissions": [one for one in kin if one.parent_id == body.pk],
        "joined": [one for one in kin if one.parent_id != body.pk],
    }


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    body = queries.find_body(request, public_id)
    if not body.is_public:
        raise Http404
    return answer_file("json", body.slug, write_text(body)[0])


@require_safe
def show_procedure(request: Request, public_id: str) -> HttpResponse:
    """Say how a body decides, each rule in a plain sentence."""
    body = queries.find_body(request, public_id)
    seats = list(queries.seats_on(body, body.dissolved_on or body.jurisdiction.day_of(now())))
    rules, may_change = procedure.explain_procedure(body, seats), policies.can_change_body(request.actor, body)
    return page(request, "forum/procedure.html", body=body, rules=rules, may_change=may_change)


@require_safe
def show_terms(request: Request, public_id: str) -> HttpResponse:
    """Show the calendar of a body's seats: whose term ends first."""
    body, at = queries.find_body(request, public_id), now()
    holders = [one for bench in members.read_benches(body, at)[0] for one in (*bench.sitting, *bench.lapsed)]
    today = body.jurisdiction.day_of(at)
    terms = [members.measure_term(one, today) for one in sorted(holders, key=lambda one: one.term_ends_on or date.max)]
    may_change = policies.can_change_body(request.actor, body)
    barred = policies.list_unrenewable(holders if may_change else [])
    return page(request, "forum/terms.html", body=body, terms=terms, may_change=may_change, unrenewable=barred)


@login_required
def found_body(request: Request) -> HttpResponse:
    """Write down a body."""
    require(policies.can_found_body(request.actor, request.jurisdiction))
    return _answer_founding(request, None, title=_("Add a body"), back=BODIES.link(request))


@login_required
def found_commission(request: Request, public_id: str) -> HttpResponse:
    """Write down a commission of a body."""
    parent = _find_to_change(request, public_id)
    return _answer_founding(request, parent, title=_("Add a commission"), back=link_body(parent))


def _answer_founding(request: Request, parent: Body | None, **words: Any) -> HttpResponse:
    form = forms.BodyForm(posted(request), place=request.jurisdiction, parent=parent)
    save = partial(actions.found_body, jurisdiction=request.jurisdiction)
    return answer_form(request, form, save, done=_("The draft was saved. Now add its seats."), then=redirect, **words)


@login_required
def change_body(request: Request, public_id: str) -> HttpResponse:
    """Change what is said of a body."""
    body = _find_to_change(request, public_id)
    form = forms.BodyForm(posted(request), place=request.jurisdiction, body=body)
    save = partial(actions.change_body, body=body)
    return answer_form(request, form, save, title=_("Change the body"), lede=body, back=link_body(body), then=redirect)


@login_required
def change_procedure(request: Request, public_id: str) -> HttpResponse:
    """Change how a body decides."""
    body = _find_to_change(request, public_id)
    return answer_form(
        request,
        forms.ProcedureForm(posted(request), body=body),
        partial(actions.change_procedure, body=body),
        title=_("Change the procedure"),
        lede=_("Copy here what the rules of the body say. A session that has begun keeps the procedure that it had."),
        back=Link(_("How it decides"), body.address("procedure")),
    )


@login_required
def dissolve_body(request: Request, public_id: str) -> HttpResponse:
    """Say that a body meets no more."""
    body, title = _find_to_change(request, public_id), _("Dissolve the body")
    return answer_form(
        request,
        forms.EndForm(posted(request)),
        partial(actions.dissolve_body, body=body),
        title=title,
        lede=_("All its seats end, and this cannot be undone. Its page, its sessions and its minutes stay public."),
        obstacle=policies.has_nothing_under_way(body).reason,
        button=title,
        is_danger=True,
        back=link_body(body),
    )


def link_body(body: Body) -> Link:
    """Return the way back to a body; to the one that it works for, where the place does without commissions."""
    shown = body if leads_on(body.get_absolute_url()) else body.parent or body
    return Link(shown, shown.get_absolute_url())


def _find_to_change(request: Request, public_id: str) -> Body:
    body = queries.find_body(request, public_id)
    require(policies.can_change_body(request.actor, body))
    return body
