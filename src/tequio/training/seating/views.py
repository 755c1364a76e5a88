"""The pages on which tables are arranged, mended and printed."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop
from tequio.training.queries import find_workshop
from tequio.training.seating import actions, exports, forms, policies, queries
from tequio.web.downloads import hand_over
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_seats(request: Request, public_id: str) -> HttpResponse:
    """Show who sits where, by table or by name; both are fit for paper."""
    workshop = find_workshop(request, public_id)
    require(can_manage_workshop(request.actor, workshop))
    answer = page(
        request,
        "training/seating/room.html",
        gathering=workshop.gathering,
        room=queries.read_room(workshop),
        is_by_name=request.GET.get("ver") == "nombres",
        may_seat=policies.can_seat_people(request.actor, workshop),
    )
    return keep_private(answer)


@login_required
@require_safe
def download_seats(request: Request, public_id: str) -> HttpResponse:
    """Hand over who sits where."""
    workshop = find_workshop(request, public_id)
    require(can_manage_workshop(request.actor, workshop))
    records = exports.list_seats(queries.read_room(workshop))
    return hand_over("csv", f"mesas-{public_id}", exports.FIELDS, records, is_open=False)


@login_required
def arrange_tables(request: Request, public_id: str) -> HttpResponse:
    """Seat everybody anew."""
    workshop = find_workshop(request, public_id)
    require(policies.can_seat_people(request.actor, workshop))
    room = queries.read_room(workshop)
    lost = _("Everybody is seated anew: changes by hand are lost, and printed lists no longer hold.")
    return answer_form(
        request,
        forms.LayoutForm(posted(request), layout=room.layout),
        partial(actions.arrange_tables, workshop=workshop),
        title=_("Arrange the tables"),
        lede=_("People of one institution are spread as far as can be, among tables and among teams."),
        warnings=[Link(lost, "")] if room.teams else [],
        button=_("Arrange the tables"),
        back=_link_seats(workshop),
    )


@login_required
@require_POST
def seat_latecomers(request: Request, public_id: str) -> HttpResponse:
    """Seat whoever has no seat."""
    workshop = find_workshop(request, public_id)
    with showing_refusals(request):
        actions.seat_latecomers(workshop=workshop, frees_absent="frees" in request.POST, actor=request.actor, at=now())
        messages.success(request, _("Nobody is waiting for a table now. The list by name says where each one sits."))
    return redirect(workshop.address("seats"))


@login_required
def move_person(request: Request, public_id: str, person_id: str) -> HttpResponse:
    """Move somebody, or swap them with another."""
    workshop = find_workshop(request, public_id)
    require(policies.can_seat_people(request.actor, workshop))
    room = queries.read_room(workshop)
    if (who := room.find_sitter(person_id)) is None:
        raise Http404
    answer = answer_form(
        request,
        forms.MoveForm(posted(request), room=room, who=who),
        partial(actions.move_person, workshop=workshop, person=person_id),
        title=_("Change of seat"),
        lede=" · ".join(str(part) for part in (who, who.person.institution_name, who.team) if part),
        back=_link_seats(workshop),
        done=_("It was saved."),
        names_people=True,
    )
    return keep_private(answer)


def _link_seats(workshop: Workshop) -> Link:
    return Link(_("Tables and teams"), workshop.address("seats"))
