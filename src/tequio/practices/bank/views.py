"""The page of a practice, and writing it; `lists.PRACTICES` shows the bank."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import Q
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import translation
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.paper import typeset
from tequio.people.policies import can_act_in
from tequio.people.queries import Officer, Request, institution_and_merged
from tequio.people.vocab import RELAY_DAYS
from tequio.practices.bank import actions, exports, forms, policies, queries
from tequio.practices.bank.lists import PRACTICES
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.vocab import ENGLISH, MOST_PAPERS, MOST_PER_DAY, MOST_PER_HOUR, SPANISH, SheetState
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.lists import PAGE
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form, keep_for_later
from tequio.web.views.lists import show_list
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

_SENDING = "practices/bank/sending.html"
_LOCALES = {SPANISH: "es-mx", ENGLISH: "en"}


@require_safe
def show_sheet(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a practice, in the language that the address or else the reader asks for."""
    sheet, language = _find_sheet(request, public_id), _choose_language(request)
    passages = queries.read_passages(sheet, language)
    with translation.override(_LOCALES[language]):
        facts = queries.list_facts(sheet)
    return canonical(request, sheet, slug) or page(
        request,
        "practices/bank/sheet.html",
        sheet=sheet,
        language=language,
        locale=_LOCALES[language],
        name=passages[0],
        passages=passages[1:],
        is_mixed=any(one.language != language for one in passages),
        facts=facts,
        is_altered=queries.is_altered(sheet),
        description=sheet.objective if policies.is_in_bank(sheet) else "",
        mark=record.about(sheet.urn) if sheet.is_public else None,
        **_offer_verbs(request, sheet),
    )


def _offer_verbs(request: Request, sheet: PracticeSheet) -> dict[str, Any]:
    actor, copies = request.actor, list(sheet.copies.all())
    keeps_copies = policies.can_keep_copies(actor, sheet)
    return {
        "copies": [one for one in copies if one.is_accepted],
        "waiting": [one for one in copies if keeps_copies and not one.is_accepted],
        "keeps_copies": keeps_copies,
        "may_ask": policies.can_ask_about(actor, sheet),
        "buttons": PAGES.offer(request, sheet),
        "may_listen": policies.can_choose_contact(actor, sheet),
        "is_contact": policies.is_contact(actor, sheet),
    }


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    sheet = _find_sheet(request, public_id)
    if not policies.is_in_bank(sheet):
        raise Http404
    return answer_file("json", sheet.slug, queries.write_text(sheet)[0])


@require_safe
def download_pdf(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the sheet to print."""
    sheet, language = _find_sheet(request, public_id), _choose_language(request)
    if sheet.state == SheetState.WITHDRAWN:
        raise Http404
    if rate.is_spent(request, "practice pdf", most=MOST_PAPERS):
        return rate.answer_too_many(request)
    if queries.is_altered(sheet):
        return redirect(sheet)
    with translation.override(_LOCALES[language]):
        made = typeset.pdf(exports.build_sheet(sheet, language))
    return answer_file("pdf", f"{sheet.slug}-{language}", made, is_open=sheet.is_public)


@login_required
def draft_sheet(request: Request, kind: str) -> HttpResponse:
    """Write down a practice."""
    place = request.jurisdiction
    require(can_act_in(request.actor, place))
    form = forms.SheetForm(posted(request), sheet=PracticeSheet(jurisdiction=place, kind=kind), actor=request.actor)
    return answer_form(
        request,
        form,
        partial(actions.draft_sheet, jurisdiction=place, kind=kind),
        title=_("Add a practice"),
        lede=_("Write in Spanish, for somebody who wants to repeat it. You can add the English afterwards."),
        back=PRACTICES.link(request),
        done=_("The draft was saved."),
        then=redirect,
    )


@login_required
def change_sheet(request: Request, public_id: str) -> HttpResponse:
    """Change or correct a sheet."""
    sheet = _find_sheet(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, sheet))
    form, save = (
        forms.SheetForm(posted(request), sheet=sheet, actor=request.actor),
        partial(actions.WORKFLOW.change, item=sheet),
    )
    return answer_form(
        request, form, save, title=_("Correct the sheet"), back=sheet.edit_link, done=_("It was saved."), then=redirect
    )


@login_required
def translate_sheet(request: Request, public_id: str) -> HttpResponse:
    """Write a sheet in English."""
    sheet = _find_sheet(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, sheet))
    return answer_form(
        request,
        forms.EnglishForm(posted(request), sheet=sheet),
        partial(actions.translate_sheet, sheet=sheet),
        title=_("Write the sheet in English"),
        lede=_("What nobody has written in English yet is shown in Spanish."),
        back=sheet.edit_link,
        done=_("It was saved."),
        then=lambda saved: redirect(f"{saved.get_absolute_url()}?idioma={ENGLISH}"),
    )


@login_required
@require_POST
def choose_contact(request: Request, public_id: str) -> HttpResponse:
    """Begin or cease to receive the messages of a sheet."""
    sheet, is_contact = _find_sheet(request, public_id), "receive" in request.POST
    actions.choose_contact(sheet=sheet, is_contact=is_contact, actor=request.actor, at=now())
    messages.success(
        request, _("Its messages will come to your email.") if is_contact else _("Nobody receives these messages now.")
    )
    return redirect(sheet)


def ask_about(request: Request, public_id: str) -> HttpResponse:
    """Write to whoever carried out a practice."""
    sheet, form = _find_sheet(request, public_id), forms.AskingForm(posted(request))
    require(policies.can_ask_about(request.actor, sheet))
    shown: dict[str, Any] = {"sheet": sheet, "title": _("Ask whoever did it"), "days": RELAY_DAYS}
    if form.is_valid():
        if rate.is_spent(request, "practice messages", most=MOST_PER_HOUR):
            return keep_for_later(request, form, _SENDING, seconds=rate.HOUR, **shown)
        if rate.is_spent(request, "practice inbox", most=MOST_PER_DAY, seconds=rate.DAY, who=str(sheet.contact_id)):
            return keep_for_later(request, form, _SENDING, seconds=rate.DAY, **shown)
        with form.showing_refusals():
            actions.ask_about_sheet(sheet=sheet, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("Your message is on its way. The answer will come to your email."))
            return redirect(sheet)
    return page(request, _SENDING, form=form, **shown)


def tell_copy(request: Request, public_id: str) -> HttpResponse:
    """Say that an organisation repeated a practice."""
    sheet, form = _find_sheet(request, public_id), forms.CopyForm(posted(request))
    require(policies.is_in_bank(sheet))
    shown: dict[str, Any] = {"sheet": sheet, "title": _("We copied this")}
    if form.is_valid():
        if rate.is_spent(request, "practice copies", most=MOST_PER_HOUR):
            return keep_for_later(request, form, _SENDING, seconds=rate.HOUR, **shown)
        with form.showing_refusals():
            actions.tell_copy(sheet=sheet, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("Thank you. It will be on this sheet once somebody has read it."))
            return redirect(sheet)
    return page(request, _SENDING, form=form, **shown)


@login_required
@require_POST
def accept_copy(request: Request, public_id: str, copy: str) -> HttpResponse:
    """Publish a copy, and count it."""
    sheet = _find_sheet(request, public_id)
    with showing_refusals(request):
        actions.accept_copy(copy=get_object_or_404(sheet.copies, public_id=copy), actor=request.actor, at=now())
        messages.success(request, _("The copy is public, and it counts."))
    return redirect(sheet)


@login_required
def erase_copy(request: Request, public_id: str, copy: str) -> HttpResponse:
    """Erase a copy, after asking."""
    sheet, title = _find_sheet(request, public_id), _("Erase this report")
    require(policies.can_keep_copies(request.actor, sheet))
    found = get_object_or_404(sheet.copies, public_id=copy)
    form, erase = RefusableForm(posted(request)), partial(actions.erase_copy, copy=found)
    told = [Link(_("Its text is erased for good, and this copy does not count."), "")]
    return answer_form(
        request, form, erase, title=title, lede=found, warnings=told, button=title, is_danger=True, back=sheet.edit_link
    )


def _choose_language(request: Request) -> str:
    return ENGLISH if request.GET.get("idioma", translation.get_language()) == ENGLISH else SPANISH


@require_safe
def show_bank(request: Request) -> HttpResponse:
    """Show the bank; to an office, also the drafts and the withdrawn sheets of its institution."""
    actor = request.actor
    if not isinstance(actor, Officer) or PRACTICES.keeps(actor, request.jurisdiction):
        return show_list(request, PRACTICES)
    own = institution_and_merged(actor.institution_id)
    seen = queries.sheets().filter(Q(state=SheetState.PUBLISHED) | Q(institution__in=own, heir=None) | Q(heir__in=own))
    columns = [replace(one, where=PAGE) if one.is_internal else one for one in PRACTICES.columns]
    return show_list(request, replace(PRACTICES, keeps=can_act_in, every=seen.all, columns=columns))


def _find_sheet(request: Request, public_id: str) -> PracticeSheet:
    found = queries.sheets().select_related("contact", "application__call__jurisdiction")
    sheet = get_object_or_404(found, jurisdiction=request.jurisdiction, public_id=public_id)
    if not (sheet.is_public or policies.can_keep_sheet(request.actor, sheet)):
        raise Http404
    return sheet


PAGES = WorkflowPages(actions.WORKFLOW, _find_sheet, lambda request, public_id: PRACTICES.link(request).url)
