"""Writing an agenda and giving it its papers."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import Q
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.files.queries import screenings_for
from tequio.formalities.correspondence import queries as letters
from tequio.forum.sessions import actions, policies, queries
from tequio.forum.sessions.forms import ItemForm, PaperForm, WhyForm
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.views.calling import offer_call
from tequio.forum.sessions.vocab import FIXED, ItemKind
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_STEPS = {"up": -1, "down": 1}


@login_required
@require_safe
def show_agenda(request: Request, public_id: str) -> HttpResponse:
    """Show an agenda with what can be done to each item, and what waits for it."""
    session = _find_writable(request, public_id)
    points, loose = queries.read_agenda(session)
    found = screenings_for(request.actor, [pk for pk in session.papers.values_list("file", flat=True) if pk])
    return page(
        request,
        "forum/sessions/agenda.html",
        session=session,
        points=points,
        loose=loose,
        fixed=FIXED,
        **_find_ends(points),
        **_find_obstacles(session),
        waiting=queries.find_waiting(session),
        screenings=found.values(),
    )


@login_required
def add_item(request: Request, public_id: str, item_id: str = "") -> HttpResponse:
    """Add a point, or a letter below one."""
    session = _find_writable(request, public_id)
    parent = _find_item(session, item_id) if item_id else None
    require(policies.can_write_below(request.actor, session, parent))
    if parent is None:
        require(policies.can_order_agenda(request.actor, session))
    return answer_form(
        request,
        ItemForm(posted(request), session=session),
        partial(actions.save_item, session=session, parent=parent),
        title=_("Add a sub-item") if parent else _("Add a point"),
        lede=f"{parent.mark}. {parent.text}" if parent else "",
        back=_link_agenda(session, parent),
        then=lambda made: redirect(_link_agenda(session, made).url),
    )


@login_required
def edit_item(request: Request, public_id: str, item_id: str) -> HttpResponse:
    """Word an item anew."""
    session = _find_writable(request, public_id)
    item = _find_item(session, item_id)
    require(policies.can_write_below(request.actor, session, item.parent))
    return answer_form(
        request,
        ItemForm(posted(request), session=session, item=item),
        partial(actions.save_item, session=session, item=item),
        title=_("Change %(cite)s") % {"cite": item.cite},
        obstacle=_tell_if_dealt_with(session, [item]),
        back=_link_agenda(session, item),
    )


@login_required
@require_POST
def move_item(request: Request, public_id: str, item_id: str) -> HttpResponse:
    """Move an item one place up or down."""
    session = _find_writable(request, public_id)
    item = _find_item(session, item_id)
    with showing_refusals(request):
        by = _STEPS.get(request.POST.get("way", ""), 0)
        moved = actions.move_item(item=item, by=by, actor=request.actor, at=clock.now())
        return redirect(_link_agenda(session, moved).url)
    return redirect(session.address("agenda"))


@login_required
def remove_item(request: Request, public_id: str, item_id: str) -> HttpResponse:
    """Take an item off the agenda, after asking."""
    session = _find_writable(request, public_id)
    item = _find_item(session, item_id)
    require(policies.can_write_below(request.actor, session, item.parent))
    return answer_form(
        request,
        WhyForm(posted(request), session=session),
        partial(actions.remove_item, item=item),
        title=_("Take %(cite)s off the agenda") % {"cite": item.cite},
        lede=item.text,
        obstacle=_tell_if_dealt_with(session, session.items.filter(Q(pk=item.pk) | Q(parent=item))),
        goes=[*item.children.filter(is_withdrawn=False), *item.papers.all()],
        button=_("Take it off"),
        is_danger=True,
        back=_link_agenda(session, None),
        done=_("It was taken off the agenda."),
    )


@login_required
@require_POST
def place_matter(request: Request, public_id: str) -> HttpResponse:
    """Put on the agenda something that waits for it."""
    session = _find_writable(request, public_id)
    with showing_refusals(request):
        item = actions.place_matter(
            session=session, urn=request.POST.get("urn", ""), actor=request.actor, at=clock.now()
        )
        messages.success(request, _("It is on the agenda: %(cite)s.") % {"cite": item.cite})
    return redirect(session.address("agenda"))


@login_required
def add_paper(request: Request, public_id: str, item_id: str = "") -> HttpResponse:
    """Give the session, or one of its items, a paper."""
    session = _find_writable(request, public_id)
    item = _find_item(session, item_id) if item_id else None
    return answer_form(
        request,
        PaperForm(
            posted(request), request.FILES or None, letters=letters.offer_letters(request.actor, request.jurisdiction)
        ),
        partial(actions.add_paper, session=session, item=item),
        title=_("Add a paper"),
        lede=item.text if item else "",
        back=_link_agenda(session, None),
        done=_("A paper was added."),
    )


@login_required
def remove_paper(request: Request, public_id: str, paper_id: str) -> HttpResponse:
    """Take a paper away, after asking."""
    session = _find_writable(request, public_id)
    paper = get_object_or_404(session.papers, public_id=paper_id)
    annexed = _("This paper is an annex to an agreement, so it cannot be removed.")
    return answer_form(
        request,
        WhyForm(posted(request), session=session),
        partial(actions.remove_paper, paper=paper),
        title=_("Remove this paper"),
        lede=paper.title,
        obstacle=annexed if queries.is_referred_to(paper) else "",
        button=_("Take it off"),
        is_danger=True,
        back=_link_agenda(session, None),
        done=_("A paper was taken away."),
    )


def _find_ends(points: list[Item]) -> dict[str, Any]:
    """Return the items that cannot move up, and those that cannot move down: none passes the roll call or the act."""
    loose = [one for one in points if one.kind not in (ItemKind.ROLL, ItemKind.ACT)]
    runs = [run for run in (loose, *(one.subitems for one in points)) if run]
    return {"tops": [run[0] for run in runs], "bottoms": [run[-1] for run in runs]}


def _find_obstacles(session: Session) -> dict[str, Any]:
    """Return the way to call a draft or why there is none, and the keys of what a session has dealt with."""
    if not session.is_public:
        return dict(zip(("call", "obstacles"), offer_call(session, clock.now()), strict=True))
    if not session.steps:
        return {}
    items = dict(queries.keep_referred_to(session.items.all()).values_list("pk", "parent"))
    annexes = set(queries.keep_referred_to(session.papers.all()).values_list("pk", flat=True))
    return {"dealt_with": set(items), "dealt_with_below": set(items.values()), "annexes": annexes}


def _tell_if_dealt_with(session: Session, items: Iterable[Item]) -> str:
    is_dealt_with = session.steps and any(queries.is_referred_to(one) for one in items)
    return _("The session has dealt with this point, so it cannot be changed.") if is_dealt_with else ""


def _find_writable(request: Request, public_id: str) -> Session:
    session = queries.find_session(request, public_id)
    require(policies.can_write_agenda(request.actor, session))
    return session


def _find_item(session: Session, item_id: str) -> Item:
    return get_object_or_404(session.items.select_related("parent"), public_id=item_id, is_withdrawn=False)


def _link_agenda(session: Session, item: Item | None) -> Link:
    return Link(_("Order of business"), session.address("agenda") + (f"#{item.anchor}" if item else ""))
