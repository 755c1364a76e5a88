"""What only the private link opens: what became of what somebody wrote, and how to edit or erase it."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from tequio.contributions import actions, policies, queries
from tequio.contributions.forms import EditForm, EraseForm
from tequio.contributions.models import Contribution, thread_url
from tequio.contributions.views.limits import is_over
from tequio.files import queries as files
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.forms import posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form, keep_for_later
from tequio.web.ways import Link


@require_safe
@never_cache
def follow_up(request: Request, token: str) -> HttpResponse:
    """Show whoever wrote something what became of it; in a review, on the page of all that they said."""
    found = _find_contribution(token)
    if found.voice_id is not None:
        news = "?nuevo=1" if "nuevo" in request.GET else ""
        return keep_private(redirect(reverse("contributions:voice", args=[token]) + news))
    return _show_follow_up(request, found, token, EraseForm())


@never_cache
def edit(request: Request, public_id: str, token: str = "") -> HttpResponse:
    """Let whoever wrote something change its text, by a private link or by their account."""
    found, at = get_object_or_404(queries.contributions_with_details(), public_id=public_id), clock.now()
    if not policies.can_erase(request.actor, found, token):
        raise Http404
    form = EditForm(posted(request), text=found.text, longest_title=queries.find_longest_title(found, at))
    allowed, told = policies.can_edit(request.actor, found, token, at), _describe_editing(found, token)
    if not form.is_bound:
        require(allowed)
    elif not allowed:  # somebody answered meanwhile: the words stay on the page
        form.add_error(None, allowed.reason)
    elif form.is_valid() and is_over(request, found.thread.jurisdiction):
        return keep_private(keep_for_later(request, form, "web/form.html", seconds=rate.HOUR, **told))
    save = partial(actions.edit_contribution, contribution=found, token=token)
    return keep_private(answer_form(request, form, save, done=_("It was saved."), **told))


def _describe_editing(found: Contribution, token: str) -> dict[str, Any]:
    name, key = ("follow_up", token) if token else ("my_voice", found.thread.public_id)
    if token and found.voice_id:
        name = "voice"
    return {
        "title": _("Edit what you wrote"),
        "lede": _(
            "Everybody will read the new text, marked as edited. The earlier one is shown no more: it is kept in "
            "private until you erase your text."
        ),
        "back": Link(_("What became of what you wrote"), reverse(f"contributions:{name}", args=[key])),
    }


@require_POST
@never_cache
def erase(request: Request, token: str) -> HttpResponse:
    """Erase the personal values of what somebody wrote."""
    found = _find_contribution(token)
    form = EraseForm(request.POST)
    if not form.is_valid():
        return _show_follow_up(request, found, token, form)
    keeps_text = form.cleaned_data["what"] == "name"
    actions.erase_contribution(
        contribution=found, token=token, keeps_text=keeps_text, actor=request.actor, at=clock.now()
    )
    return redirect("contributions:follow_up", token)


@require_POST
@never_cache
def forget_address(request: Request, token: str) -> HttpResponse:
    """Stop writing to whoever wrote something."""
    actions.forget_address(contribution=_find_contribution(token), token=token, actor=request.actor, at=clock.now())
    return redirect("contributions:follow_up", token)


def _find_contribution(token: str) -> Contribution:
    found = queries.contribution_by_token(token)
    if found is None:
        raise Http404
    return found


def _show_follow_up(request: Request, found: Contribution, token: str, form: EraseForm) -> HttpResponse:
    place = found.thread.jurisdiction
    thing = queries.find_thing(found.thread.thing)
    entry = record.entry(str(found.fact)) if found.fact else None
    shown = page(
        request,
        "contributions/follow_up.html",
        place=place,
        one=found,
        thing=thing,
        thread_url=thread_url(place, found.thread.thing, purpose=found.thread.purpose),
        token=token,
        link=request.build_absolute_uri(request.path),
        is_new="nuevo" in request.GET,
        is_overdue=found.is_overdue(place.day_of(clock.now())),
        rules=queries.rules_of(place),
        screenings=files.screenings_of([attached.file_id for attached in found.files.all()]).values(),
        entry=entry,
        may_edit=thing and policies.can_change_words(found, clock.now()),
        ways=[one for answer in queries.author_pages.ask(found, token) for one in answer],
        form=form,
    )
    return keep_private(shown)
