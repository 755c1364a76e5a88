"""One's own data, with or without an account: see, download, correct, erase, or ask the office."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial, wraps
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.auth.decorators import login_required
from django.contrib.auth.views import redirect_to_login
from django.http import FileResponse, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.jobs.actions import queue_letter
from tequio.kit.clock import now
from tequio.kit.days import write_day
from tequio.kit.dependencies import forbid_caching
from tequio.kit.personal import list_personal_data
from tequio.people import queries as people
from tequio.people.forms import DeleteAccountForm
from tequio.people.models import User
from tequio.people.queries import Request
from tequio.people.rights import actions, exports, policies, queries
from tequio.people.rights.forms import AddressForm, CorrectionForm, RequestForm
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.queries import Person
from tequio.people.rights.vocab import LINK_LASTS, MOST_SHOWN, OWN
from tequio.web import rate
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted
from tequio.web.letters import write_letter
from tequio.web.page import keep_private, page
from tequio.web.register import describe_kind
from tequio.web.views.forms import answer_form, keep_for_later
from tequio.web.ways import Link


def ask_link(request: Request) -> HttpResponse:
    """Send the link to an address's data. Nothing is looked up, so the answer is the same for every address."""
    form, template = AddressForm(posted(request)), "people/rights/ask.html"
    if not form.is_valid():
        return page(request, template, form=form, own=OWN)
    address = form.cleaned_data["email"].lower()
    if rate.is_spent(request, "data link", most=10) or rate.is_spent(request, "data links", most=3, who=address):
        return keep_for_later(request, form, template, seconds=rate.HOUR, own=OWN)
    context = {"token": queries.write_token(address, now())}
    letter = write_letter(to=address, template="people/mail/data_link", context=context, language=get_language() or "")
    queue_letter(letter, is_asked=True, until=now() + LINK_LASTS)
    return redirect("people:data_link_sent")


@require_safe
def show_link_sent(request: Request) -> HttpResponse:
    """Say where the link went."""
    return page(request, "people/rights/sent.html")


def for_person(view: Callable[..., Any]) -> Callable[..., HttpResponse]:
    """Hand a view the person whose link or account asks; no cache keeps its answer."""

    @wraps(view)
    def answer(request: Request, token: str, **more: str) -> HttpResponse:
        forbid_caching()
        user = people.account_of(request.actor)
        if token == OWN and user is None:
            return redirect_to_login(request.get_full_path())
        person = queries.find_owner(user) if user and token == OWN else queries.read_token(token, now())
        if person is None:
            return page(request, "people/rights/ask.html", status=404, form=AddressForm(), is_over=True, own=OWN)
        if not (may := policies.can_manage_data(request.actor, person)):
            return page(request, "people/rights/sign_in.html", status=403, reason=may.reason, own=OWN)
        return keep_private(view(request, person, token, **more))

    return answer


@require_safe
@for_person
def show_data(request: Request, person: Person, token: str) -> HttpResponse:
    """Show all that is kept of somebody."""
    kinds = queries.group_by_kind(queries.find_items(person))
    sheets = exports.name_things(exports.read_sheets([one for _kind, own in kinds for one in own[-MOST_SHOWN:]]))
    return page(
        request,
        "people/rights/data.html",
        person=person,
        token=token,
        groups=[
            (
                kind,
                describe_kind(kind)["rows"][2:],
                [one for one in sheets if one.item.kind is kind],
                len(own[:-MOST_SHOWN]),
            )
            for kind, own in kinds
        ],
        has_files=any(cell.file for one in sheets for cell in one.cells) or any(own[MOST_SHOWN:] for _k, own in kinds),
        may_erase=any(kind.is_erasable for kind, _own in kinds),
        others=[kind for kind in list_personal_data() if not kind.is_findable],
    )


@require_POST
@for_person
def download_data(request: Request, person: Person, _token: str) -> Any:
    """Hand over all of it as JSON; with her files, as a zip."""
    if rate.is_spent(request, "data download", most=20, who=person.addresses[0]):
        return rate.answer_too_many(request)
    sheets = actions.export_person(person=person, actor=request.actor, at=now())
    if "files" in request.POST:
        return FileResponse(exports.write_zip(person, sheets), as_attachment=True, filename="mis-datos.zip")
    return answer_file("json", "mis-datos", exports.write_json(person, sheets), is_open=False)


@login_required
@require_POST
def export_account(request: Request) -> HttpResponse:
    """Hand over everything kept about oneself, as JSON."""
    return download_data(request, OWN)


@for_person
def erase_data(request: Request, person: Person, token: str) -> HttpResponse:
    """Erase all of it, with the account, after naming what goes and what stays."""
    form, back = DeleteAccountForm(posted(request)), _link_back(token)
    if form.is_valid():
        with form.showing_refusals():
            asked = actions.erase_person(person=person, actor=request.actor, at=now())
            if people.account_of(request.actor) in (None, person.user):
                logout(request)
            done = _("Your account and your data are erased.") if person.user else _("Your data are erased.")
            return _tell_requests(request, settings.LOGOUT_REDIRECT_URL if token == OWN else back.url, done, asked)
    return page(
        request,
        "people/rights/erase.html",
        form=form,
        title=_("Delete my account") if person.user else _("Erase my data"),
        person=person,
        tenures=people.running_tenures_of(person.user, now()) if person.user else (),
        groups=queries.group_by_kind(queries.find_items(person)),
        obstacle=policies.is_erasable(person, now()).reason,
        back=back,
    )


@login_required
def delete_account(request: Request) -> HttpResponse:
    """Delete one's own account and all that is tied to it, after asking."""
    return erase_data(request, OWN)


@for_person
def erase_item(request: Request, person: Person, token: str, key: str) -> HttpResponse:
    """Erase one item, after asking."""
    sheet = _find_sheet(person, key)
    if not (sheet and sheet.item.kind.erase):
        return redirect(_link_back(token).url)
    if sheet.item.kind.tables[0].model is User:
        return redirect("people:erase_data", token)
    stays = sheet.item.kind.stays
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.erase_person, person=person, key=key),
        title=_("Erase “%(name)s”?") % {"name": sheet.title},
        lede=_("This cannot be undone."),
        warnings=[Link(_("What stays: %(what)s") % {"what": stays}, "")] if stays else [],
        button=_("Erase it"),
        is_danger=True,
        names_people=True,
        back=_link_back(token),
        then=partial(_tell_requests, request, _link_back(token).url, _("It is erased.")),
    )


@for_person
def correct_item(request: Request, person: Person, token: str, key: str) -> HttpResponse:
    """Let somebody retype an item; what she cannot, she asks the office to correct."""
    sheet = _find_sheet(person, key)
    if not sheet:
        return redirect(_link_back(token).url)
    kind = sheet.item.kind
    if kind.code == "account":
        return redirect("account_email")
    if not kind.correctable:
        asked = urlencode({"derecho": "rectification", "dato": key})
        return redirect(f"{reverse('people:send_rights_request', args=[token])}?{asked}")
    return answer_form(
        request,
        CorrectionForm(posted(request), kind=kind, row=sheet.item.read_row()),
        partial(actions.correct_item, person=person, key=key),
        title=_("Correct “%(name)s”") % {"name": sheet.title},
        names_people=True,
        back=_link_back(token),
        done=_("It is corrected."),
    )


@for_person
def send_request(request: Request, person: Person, token: str) -> HttpResponse:
    """Ask a place for what one cannot do oneself."""
    sheet = _find_sheet(person, request.GET.get("dato", ""))
    form = RequestForm(posted(request), initial={"right": request.GET.get("derecho", ""), **_name_item(request, sheet)})
    words: dict[str, Any] = {
        "title": _("Ask the office about my data"),
        "lede": _("For what you cannot do here yourself. It is free, and you get a folio and a deadline by email."),
        "warnings": [Link(sheet.item.kind.remedy, "")] if sheet and sheet.item.kind.remedy else [],
        "button": _("Send my request"),
        "back": _link_back(token),
        "names_people": True,
    }
    if form.is_valid() and rate.is_spent(request, "rights request", most=10, who=person.addresses[0]):
        return keep_for_later(request, form, "web/form.html", seconds=rate.HOUR, **words)
    return answer_form(
        request,
        form,
        partial(actions.send_request, person=person),
        then=lambda made: _tell_requests(request, _link_back(token).url, "", [made]),
        **words,
    )


def _name_item(request: Request, sheet: exports.Sheet | None) -> dict[str, str]:
    """Begin a request with the item that it is about, and with its page if it has one."""
    if sheet is None:
        return {}
    row = sheet.item.read_row()
    url = f"{request.build_absolute_uri(row.get_absolute_url())}\n" if hasattr(row, "get_absolute_url") else ""
    place = sheet.place.slug if sheet.place else ""
    return {"text": f"{sheet.item.kind.name}: {sheet.title}\n{url}", "jurisdiction": place}


def _find_sheet(person: Person, key: str) -> exports.Sheet | None:
    items = [one for one in queries.find_items(person) if one.key == key] if key else []
    return next(iter(exports.read_sheets(items)), None)


def _link_back(token: str) -> Link:
    return Link(_("My data"), reverse("people:own_data", args=[token]))


def _tell_requests(request: Request, url: str, done: str, asked: list[RightsRequest]) -> HttpResponse:
    """Say that an erasure is `done`, or which requests an office got and by when it must answer; then go on."""
    if done and asked:
        messages.warning(request, _("Some of it needs a decision of the office, so we asked for it in your name."))
    elif done:
        messages.success(request, done)
    for one in asked:
        said = _("%(place)s received request %(folio)s, and must answer by %(day)s.")
        messages.success(request, said % {"place": one.jurisdiction, "folio": one, "day": write_day(one.due_on)})
    return redirect(url)
