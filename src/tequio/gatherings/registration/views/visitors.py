"""What anybody does without an account: registering, and their private page."""

from __future__ import annotations

from functools import partial
from typing import Any

import segno
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.gatherings.queries import find_gathering
from tequio.gatherings.registration import actions, exports, policies, queries
from tequio.gatherings.registration.forms import CorrectionForm, PersonForm
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import MOST_MAILS_PER_DAY, MOST_PER_HOUR
from tequio.kit import clock
from tequio.kit.month import Precision
from tequio.kit.part import leads_on
from tequio.paper import ical
from tequio.people.queries import Request
from tequio.web import rate
from tequio.web.downloads import answer_file
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form, keep_for_later
from tequio.web.ways import Link

_REGISTER = "gatherings/registration/register.html"


def register(request: Request, public_id: str, token: str = "") -> HttpResponse:
    """Ask for a place."""
    seating = _find_terms(request, public_id)
    gathering = seating.gathering
    form = PersonForm(posted(request), gathering=gathering, seating=seating)
    is_open = policies.can_register(seating, clock.now())
    if token:
        form.initial = dict(next(filter(None, queries.invitations.ask(seating, token)), {}))
    is_full = queries.count_list(seating)["placed"] >= seating.places
    shown = {"gathering": gathering, "seating": seating, "is_open": is_open, "is_full": is_full}
    if form.is_bound and not is_open:
        form.add_error(None, is_open.reason)
    if form.is_valid():
        if seconds := _find_wait(request, form.cleaned_data["email"]):
            return keep_for_later(request, form, _REGISTER, seconds=seconds, **shown)
        with form.showing_refusals():
            return _take_place(request, seating, form, token)
    return page(request, _REGISTER, status=200, form=form, **shown)


def register_invited(request: Request, public_id: str, token: str) -> HttpResponse:
    """Ask for a place with what an invitation fills in; a link that opens none gives the empty form."""
    return keep_private(register(request, public_id, token))


@require_safe
def download_calendar(request: Request, public_id: str) -> HttpResponse:
    """Hand over a public gathering that has its day, for a calendar."""
    gathering = find_gathering(request, public_id)
    if not gathering.is_public or gathering.precision != Precision.DAY:
        raise Http404
    written = ical.ics([exports.make_meeting(gathering)], name=gathering.title, at=clock.now())
    return answer_file("ics", gathering.slug, written)


def show_ticket(request: Request, token: str) -> HttpResponse:
    """Show whoever has the private link how they stand and their code; and cancel, if they ask."""
    person = queries.registration_by_token(token, request.jurisdiction)
    if person is None:
        return keep_private(page(request, "gatherings/registration/gone.html", status=404))
    gathering = person.seating.gathering
    if request.method == "POST":
        with showing_refusals(request):
            actions.cancel_registration(registration=person, has_link=True, actor=request.actor, at=clock.now())
            messages.success(
                request, _("Your registration was cancelled, and your name and email address were erased.")
            )
        url = gathering.get_absolute_url()
        return keep_private(redirect(url) if leads_on(url) else redirect("portal:place", request.jurisdiction.slug))
    return _answer_ticket(request, person)


def correct_own(request: Request, token: str) -> HttpResponse:
    """Let whoever has the private link correct what their registration says."""
    if (person := queries.registration_by_token(token, request.jurisdiction)) is None:
        return show_ticket(request, token)
    form, slug = CorrectionForm(posted(request), person=person, has_link=True), request.jurisdiction.slug
    shown: dict[str, Any] = {"title": _("Correct my details"), "names_people": True}
    shown["back"] = Link(_("Your registration"), reverse("gatherings:ticket", args=[slug, token]))
    if form.is_valid() and (seconds := _find_wait(request, form.cleaned_data["email"])):
        return keep_private(keep_for_later(request, form, "web/form.html", seconds=seconds, **shown))
    answer = answer_form(
        request,
        form,
        partial(actions.correct_registration, registration=person, has_link=True),
        lede=_("You keep your place and your code. If you change your email, the links that we sent stop working."),
        done=_("It was saved."),
        then=lambda new: redirect("gatherings:ticket", slug, new or token),
        **shown,
    )
    return keep_private(answer)


def _answer_ticket(request: Request, person: Registration) -> HttpResponse:
    turn = queries.waiting_list(person.seating).filter(pk__lte=person.pk).count()
    seat = queries.find_seats(person.seating).get(person.pk)
    shown = {"person": person, "gathering": person.seating.gathering, "turn": turn, "qr": _draw_code(request, person)}
    return keep_private(page(request, "gatherings/registration/ticket.html", status=200, seat=seat, **shown))


def _find_terms(request: Request, public_id: str) -> Seating:
    if (seating := queries.seating_of(find_gathering(request, public_id))) is None:
        raise Http404
    return seating


def _find_wait(request: Request, email: str) -> int:
    """Count one more try; return the seconds to wait, if there were too many."""
    if rate.is_spent(request, "registrations", most=MOST_PER_HOUR):
        return rate.HOUR
    is_spent = rate.is_spent(request, "tickets", most=MOST_MAILS_PER_DAY, seconds=rate.DAY, who=email.lower())
    return rate.DAY if is_spent else 0


def _take_place(request: Request, seating: Seating, form: PersonForm, invitation: str) -> HttpResponse:
    token = actions.register_person(
        seating=seating,
        **form.arguments,
        language=get_language() or "",
        invitation=invitation,
        actor=request.actor,
        at=clock.now(),
    )
    if token is None:
        messages.success(request, _("You were on the list already. We sent your private link again."))
        return redirect(seating.gathering)
    messages.success(request, _("You are on the list. An email with the link to this page is on its way."))
    return keep_private(redirect("gatherings:ticket", request.jurisdiction.slug, token))


def _draw_code(request: Request, person: Registration) -> str:
    """Return a picture that the telephone of whoever stands at the door reads as the search for this person."""
    door = request.build_absolute_uri(person.seating.gathering.address("door"))
    return str(segno.make(f"{door}?q={person.code}", error="m", micro=False).svg_data_uri(scale=5, border=2))
