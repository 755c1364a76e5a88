"""What became of what I said: one page for each author and review, behind a private link or an account."""

from __future__ import annotations

from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from tequio.contributions import actions, policies
from tequio.contributions import queries as contributions
from tequio.contributions.models import Voice, thread_url
from tequio.contributions.vocab import Purpose, State
from tequio.contributions.voices import queries
from tequio.contributions.voices.forms import ALL, EraseVoiceForm
from tequio.files import queries as files
from tequio.kit import clock, secret
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.page import keep_private, page

PER_PAGE = 50
_METHODS = ["GET", "HEAD", "POST"]


@require_http_methods(_METHODS)
def voice(request: Request, token: str) -> HttpResponse:
    """Show whoever holds a private link all that they said in a review."""
    found = contributions.voice_by_token(token)
    if found is not None:
        return keep_private(_answer_author(request, found, token))
    if contributions.contribution_by_token(token) is None:
        raise Http404
    return keep_private(redirect("contributions:follow_up", token))


@login_required
@require_http_methods(_METHODS)
def my_voice(request: Request, public_id: str) -> HttpResponse:
    """Show the same to the account that said it."""
    own = Voice.objects.filter(user=request.user.pk).select_related("thread__jurisdiction")
    return keep_private(_answer_author(request, get_object_or_404(own, thread__public_id=public_id), ""))


@login_required
@require_safe
def my_voices(request: Request) -> HttpResponse:
    """List the reviews in which an account spoke."""
    own = queries.voices_of_account(cast(int, request.user.pk))
    shown = Paginator(own, PER_PAGE).get_page(request.GET.get("page"))
    public = record.resolve({one.thread.thing for one in shown})
    rows = [(one, public.get(one.thread.thing)) for one in shown]
    return page(request, "contributions/voices/mine.html", shown=shown, rows=rows)


def _answer_author(request: Request, found: Voice, token: str) -> HttpResponse:
    """Do what a button of the page asks, or show it."""
    asked = request.POST.get("do", "")
    if asked in ("write", "leave"):
        return _lead_to_review(request, found, is_leaving=asked == "leave")
    if asked == "quiet":
        _forget_addresses(request, found, token)
        return redirect(request.path)
    standing = list(found.contributions.exclude(state=State.WITHDRAWN).order_by("submitted_at", "pk"))
    form = EraseVoiceForm(request.POST if request.method == "POST" else None, among=standing)
    if form.is_valid():
        _erase_chosen(request, form, token)
        return redirect(request.path)
    return page(
        request,
        "contributions/voices/voice.html",
        form=form,
        token=token,
        **_tell_said(request, found),
        **_tell_review(request, found),
    )


def _lead_to_review(request: Request, found: Voice, *, is_leaving: bool) -> HttpResponse:
    """Go back to the review: to say more with this voice, or leaving nothing of it in the browser."""
    thread = found.thread
    contributions.forget_voice(request)
    if not is_leaving and (last := found.contributions.first()):
        contributions.remember_voice(request, last, at=clock.now())
    if contributions.find_thing(thread.thing) is None:
        return redirect("/")
    return redirect(thread_url(thread.jurisdiction, thread.thing, purpose=Purpose.REVIEW))


def _forget_addresses(request: Request, found: Voice, token: str) -> None:
    for one in found.contributions.exclude(email=""):
        actions.forget_address(contribution=one, token=token, actor=request.actor, at=clock.now())
    messages.success(request, _("Your email address was deleted: you will get no more emails."))


def _erase_chosen(request: Request, form: EraseVoiceForm, token: str) -> None:
    keeps_text = form.cleaned_data["what"] != ALL
    # The link's own contribution goes last: once it has left an account's voice, its link opens nothing else.
    for one in sorted(form.to_erase, key=lambda one: secret.opens(token, one.token_hash)):
        actions.erase_contribution(
            contribution=one, token=token, keeps_text=keeps_text, actor=request.actor, at=clock.now()
        )
    messages.success(request, _("It was erased, for ever."))


def _tell_said(request: Request, found: Voice) -> dict[str, Any]:
    shown = Paginator(queries.contributions_by(found), PER_PAGE).get_page(request.GET.get("page"))
    said = contributions.name_parts(shown)
    fates = queries.fates_in(found.thread, [one.pk for one in said if one.passage])
    today = found.thread.jurisdiction.day_of(clock.now())
    return {
        "shown": shown,
        "rows": [(one, fates.get(one.pk, ""), one.is_overdue(today)) for one in said],
        "editable": [one for one in said if policies.can_change_words(one, clock.now())],
        "tally": queries.tally_voice(found),
        "screenings": files.screenings_of([file.file_id for one in said for file in one.files.all()]).values(),
    }


def _tell_review(request: Request, found: Voice) -> dict[str, Any]:
    thread = found.thread
    name, _at, host = queries.address_of_voice(found).rpartition("@")
    return {
        "place": thread.jurisdiction,
        "thread": thread,
        "thing": contributions.find_thing(thread.thing),
        "address": f"{name[0]}…@{host}" if name else "",  # enough for its owner, on a screen that others see
        "rules": contributions.rules_of(thread.jurisdiction),
        "link": request.build_absolute_uri(request.path),
        "is_new": "nuevo" in request.GET,
        "is_remembered": contributions.voice_in_browser(request, thread.thing, at=clock.now()) == found.pk,
    }
