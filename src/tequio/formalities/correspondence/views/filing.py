"""What a filing office does with a letter."""

from __future__ import annotations

from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _

from tequio.formalities.correspondence import actions, forms, policies
from tequio.formalities.correspondence.lists import REGISTER
from tequio.formalities.correspondence.models import Letter, Routing
from tequio.formalities.correspondence.views.reading import find_letter, link_letter
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted
from tequio.web.views.forms import answer_form


def _answer_on(request: Request, letter: Letter, form: RefusableForm, action: Any, **more: Any) -> HttpResponse:
    told: dict[str, Any] = {"lede": letter, "done": _("It was saved."), "back": link_letter(letter)} | more
    return answer_form(request, form, action, **told)


def _tell_moment(request: Request) -> dict[str, Any]:
    here = now().astimezone(ZoneInfo(request.jurisdiction.time_zone))
    return {"on": here.date(), "time": here.time()}


@login_required
def register_letter(request: Request) -> HttpResponse:
    """Write down a letter."""
    require(policies.can_register_letters(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.RegisterForm(posted(request), request.FILES or None, actor=request.actor, place=request.jurisdiction),
        partial(actions.register_letter, jurisdiction=request.jurisdiction),
        title=_("Register a letter"),
        lede=_("Until it is published, only your institution, the coordination and those you refer it to can read it."),
        back=REGISTER.link(request),
        done=_("The letter is in the register."),
        then=redirect,
    )


@login_required
def change_letter(request: Request, public_id: str) -> HttpResponse:
    """Change a draft, or correct what was copied from paper."""
    letter = find_letter(request, public_id)
    require(policies.can_change_letter(request.actor, letter))
    kind = forms.DraftForm if letter.is_draft else forms.FiledForm
    form = kind(posted(request), actor=request.actor, place=request.jurisdiction, letter=letter)
    return _answer_on(request, letter, form, partial(actions.change_letter, letter=letter), title=_("Correct the text"))


@login_required
def stamp_letter(request: Request, public_id: str, note_id: str = "") -> HttpResponse:
    """Note a stamp, or correct one by another."""
    letter = find_letter(request, public_id)
    require(policies.can_note_letter(request.actor, letter))
    wrong = get_object_or_404(letter.stamps, public_id=note_id) if note_id else None
    form = forms.StampForm(posted(request), letter=letter, corrects=wrong, initial=_tell_moment(request))
    title = _("Correct the stamp by another") if wrong else _("Stamp it as received")
    return _answer_on(request, letter, form, partial(actions.stamp_letter, letter=letter, corrects=wrong), title=title)


@login_required
def route_letter(request: Request, public_id: str, note_id: str = "") -> HttpResponse:
    """Turn a letter to somebody, or correct a routing by another."""
    letter = find_letter(request, public_id)
    require((policies.can_note_letter if note_id else policies.can_route_letter)(request.actor, letter))
    routings = letter.routings.select_related("office__institution")
    wrong = get_object_or_404(routings, public_id=note_id) if note_id else None
    form = forms.RoutingForm(posted(request), letter=letter, corrects=wrong, initial=_tell_moment(request))
    title = _("Correct the routing by another") if wrong else _("Refer the letter")
    return _answer_on(request, letter, form, partial(actions.route_letter, letter=letter, corrects=wrong), title=title)


@login_required
def strike_note(request: Request, public_id: str, note_id: str) -> HttpResponse:
    """Strike out a stamp or a routing that does not belong on a letter."""
    letter = find_letter(request, public_id)
    require(policies.can_note_letter(request.actor, letter))
    note = letter.stamps.filter(public_id=note_id).first() or get_object_or_404(letter.routings, public_id=note_id)
    said = {"who": note.post if isinstance(note, Routing) else note.office, "when": note}
    lede = _("%(who)s, %(when)s. It no longer counts, and stays on the letter, struck out, with your reason.") % said
    form, strike = forms.LetterReasonForm(posted(request)), partial(actions.strike_note, note=note)
    title = _("Strike it out: it does not belong on this letter")
    return _answer_on(request, letter, form, strike, title=title, lede=lede, button=_("Strike it out"), is_danger=True)


@login_required
def settle_routing(request: Request, public_id: str, note_id: str) -> HttpResponse:
    """Say how a letter was seen to."""
    letter = find_letter(request, public_id)
    routing = get_object_or_404(letter.routings, public_id=note_id)
    require(policies.can_settle_routing(request.actor, routing))
    save = partial(actions.settle_routing, routing=routing)
    return _answer_on(request, letter, forms.OutcomeForm(posted(request)), save, title=_("Mark as dealt with"))


@login_required
def attach_file(request: Request, public_id: str, is_scan: bool = False) -> HttpResponse:
    """Add the scan of a letter, or an annex."""
    letter = find_letter(request, public_id)
    require(policies.can_attach_file(request.actor, letter, is_scan=is_scan))
    form = forms.AnnexForm(posted(request), request.FILES or None, is_scan=is_scan)
    save = partial(actions.attach_file, letter=letter, is_scan=is_scan)
    title = _("Add its scan") if is_scan else _("Add an annex")
    return _answer_on(
        request,
        letter,
        form,
        save,
        title=title,
        then=lambda file: redirect(file.screening if file.screening.needs_answer else letter),
    )


@login_required
def remove_file(request: Request, public_id: str, file_id: str) -> HttpResponse:
    """Erase a file of a letter, after asking."""
    letter = find_letter(request, public_id)
    kept = [*filter(None, [letter.scan]), *(one.file for one in letter.annexes.select_related("file"))]
    if (file := next((one for one in kept if one.public_id == file_id), None)) is None:
        raise Http404
    require(policies.can_attach_file(request.actor, letter, is_scan=file == letter.scan))
    form = (forms.LetterReasonForm if letter.is_public else RefusableForm)(posted(request))
    erase, title = partial(actions.remove_file, letter=letter, file=file), _("Erase this file")
    return _answer_on(request, letter, form, erase, title=title, lede=file, button=title, is_danger=True)


@login_required
def void_letter(request: Request, public_id: str) -> HttpResponse:
    """Void a letter."""
    letter = find_letter(request, public_id)
    require(policies.can_note_letter(request.actor, letter))
    title, save = _("Void the letter"), partial(actions.void_letter, letter=letter)
    lede = _("It stays in the register, marked as voided, and its folio is not given again. This cannot be undone.")
    form = forms.LetterReasonForm(posted(request))
    return _answer_on(request, letter, form, save, title=title, lede=lede, button=title, is_danger=True)
