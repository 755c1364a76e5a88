"""The calendar of a rotation, the contact points of a body, and writing both."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum import queries as bodies
from tequio.forum.models import Body, Seat
from tequio.forum.policies import can_change_body
from tequio.forum.rotation import actions, exports, forms, policies, queries
from tequio.forum.rotation.models import Rotation
from tequio.kit.canonical import encode_document
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web import downloads
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_rotation(request: Request, public_id: str) -> HttpResponse:
    """Show who coordinates, until when, who is next, and every turn."""
    rotation, today = _find_rotation(request, public_id), request.jurisdiction.day_of(now())
    return page(
        request,
        "forum/rotation/rotation.html",
        rotation=rotation,
        body=rotation.body,
        helm=queries.find_helm(rotation, today),
        today=today,
        duties=rotation.duties.splitlines(),
        may_keep=can_change_body(request.actor, rotation.body),
        mark=record.about(rotation.urn),
    )


@require_safe
def download_rotation(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over the turns as an iCalendar, or the text that the record cites, as it was hashed."""
    rotation = _find_rotation(request, public_id)
    name = f"turnos-{rotation.body.slug}"
    if shape == "json":
        return downloads.answer_file(shape, name, encode_document(queries.rotation_document(rotation))[0])
    headers = {"Content-Disposition": f'inline; filename="{name}.ics"'}
    return HttpResponse(exports.write_calendar(rotation, now()), "text/calendar; charset=utf-8", headers=headers)


@login_required
def plan_rotation(request: Request, public_id: str) -> HttpResponse:
    """Plan the turns of a body."""
    body = bodies.find_body(request, public_id)
    require(can_change_body(request.actor, body))
    rotation, today = queries.rotations().filter(body=body).first(), request.jurisdiction.day_of(now())
    return answer_form(
        request,
        forms.RotationForm(posted(request), body=body, rotation=rotation, today=today),
        partial(actions.plan_rotation, body=body),
        title=_("Plan the turns"),
        lede=_(
            "During an institution's turn, those with a role in it call the sessions, run them and write their minutes."
        ),
        obstacle="" if body.is_public else _("Publish the body first."),
        back=Link(body, body.get_absolute_url()),
        done=_("The calendar is public."),
        then=redirect,
    )


@login_required
def hand_over(request: Request, public_id: str) -> HttpResponse:
    """End the present turn early."""
    rotation = _find_rotation(request, public_id)
    require(can_change_body(request.actor, rotation.body))
    initial = {"on": request.jurisdiction.day_of(now()), "revision": rotation.revision}
    return answer_form(
        request,
        forms.HandoverForm(posted(request), initial=initial),
        partial(actions.hand_over, body=rotation.body),
        title=_("Hand over early"),
        lede=_("The next turn begins sooner and ends when it was going to. The other turns stay."),
        back=Link(rotation, rotation.get_absolute_url()),
        done=_("The calendar is public."),
    )


@require_safe
def show_contacts(request: Request, public_id: str) -> HttpResponse:
    """Show the contact points of a body that the reader may see, and which institutions lack one."""
    body = bodies.find_body(request, public_id)
    is_keeper = bodies.keeps(request.actor, body)
    members, is_inside = _read_members(request, body, is_keeper=is_keeper)
    return page(
        request,
        "forum/rotation/contacts.html",
        body=body,
        members=[(one, is_keeper or queries.speaks_for(request.actor, one.seat)) for one in members],
        lacking=sum(one.is_lacking for one in members),
        is_inside=is_inside,
    )


@require_safe
def download_contacts(request: Request, public_id: str) -> HttpResponse:
    """Hand over the contact points that the reader may see; no cache keeps them."""
    body = bodies.find_body(request, public_id)
    members, _is_inside = _read_members(request, body, is_keeper=bodies.keeps(request.actor, body))
    rows = exports.list_contacts(members)
    return downloads.hand_over("csv", f"contactos-{body.slug}", exports.CONTACT_FIELDS, rows, is_open=False)


@login_required
def save_contact(request: Request, public_id: str, seat_id: str, point_id: str = "") -> HttpResponse:
    """Name a contact point, or change one."""
    seat, back = _open_seat(request, public_id, seat_id)
    point = get_object_or_404(seat.contact_points, public_id=point_id) if point_id else None
    form = forms.ContactPointForm(posted(request), point=point, today=request.jurisdiction.day_of(now()))
    save = partial(actions.save_contact_point, seat=seat, point=point)
    return answer_form(request, form, save, title=_("Contact point"), lede=seat, back=back, done=_("It was saved."))


@login_required
def erase_contact(request: Request, public_id: str, seat_id: str, point_id: str) -> HttpResponse:
    """Erase a contact point, after asking."""
    seat, back = _open_seat(request, public_id, seat_id)
    point = get_object_or_404(seat.contact_points, public_id=point_id)
    form, erase = RefusableForm(posted(request)), partial(actions.erase_contact_point, point=point)
    title, done = _("Erase this contact point"), _("The contact was erased.")
    return answer_form(
        request, form, erase, title=title, lede=point, button=title, is_danger=True, back=back, done=done
    )


def _find_rotation(request: Request, public_id: str) -> Rotation:
    return get_object_or_404(queries.rotations(), body__jurisdiction=request.jurisdiction, public_id=public_id)


def _read_members(request: Request, body: Body, *, is_keeper: bool) -> tuple[Sequence[queries.Member], bool]:
    """Return the institutions with what the reader sees of them, and whether that is the internal directory."""
    today = request.jurisdiction.day_of(now())
    members = queries.list_members(body, today)
    is_inside = is_keeper or any(queries.speaks_for(request.actor, one.seat) for one in members)
    return members if is_inside else queries.keep_public(members, today), is_inside


def _open_seat(request: Request, public_id: str, seat_id: str) -> tuple[Seat, Link]:
    body = bodies.find_body(request, public_id)
    seat = get_object_or_404(body.seats.select_related("institution"), public_id=seat_id)
    require(policies.can_name_contact(request.actor, seat))
    return seat, Link(_("Contact points"), body.address("contact_points"))
