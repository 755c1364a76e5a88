"""The page of a call, its files, and writing it; `lists.CALLS` shows them all."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.practices import actions, exports, forms, policies, queries
from tequio.practices.lists import CALLS
from tequio.practices.models import Call
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import WithdrawalForm, posted
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

PAGES = WorkflowPages(actions.WORKFLOW, queries.find_signed_call, lambda request, public_id: CALLS.link(request).url)


@require_safe
def show_call(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a call, with the term that was signed."""
    call, actor = queries.find_signed_call(request, public_id), request.actor
    buttons, panels = PAGES.offer(request, call), queries.panels_of(call, actor, now())
    return canonical(request, call, slug) or page(
        request,
        "practices/call.html",
        call=call,
        process=queries.describe_process(call, panels["head"]),
        board=CALLS.link(request),
        dates=exports.list_dates(call),
        changes=exports.list_changes(call),
        sections=exports.list_sections(call),
        panels=panels,
        buttons=buttons,
        may_extend=policies.can_extend_call(actor, call, now()),
        may_cancel=buttons and policies.can_cancel_call(actor, call, now()),
        may_restore=policies.can_restore_call(actor, call, now()),
        keeps_cancelled=call.cancelled_at and policies.can_run_call(actor, call),
        mark=record.about(call.urn) if call.is_public else None,
    )


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    call = queries.find_call(request, public_id)
    if not call.is_public:
        raise Http404
    return answer_file("json", call.slug, queries.write_text(call)[0])


@require_safe
def download_paper(request: Request, public_id: str) -> HttpResponse:
    """Hand over a call as a PDF."""
    call = queries.refuse_altered(queries.find_signed_call(request, public_id))
    return answer_file("pdf", call.slug, exports.write_call(call), is_open=call.is_public)


@require_safe
def download_calendar(request: Request, public_id: str) -> HttpResponse:
    """Hand over the days of a call for a calendar."""
    call = queries.find_signed_call(request, public_id)
    return answer_file("ics", call.slug, exports.write_calendar(call), is_open=call.is_public)


@login_required
def write_call(request: Request, public_id: str = "") -> HttpResponse:
    """Write a call, change its draft, or correct it."""
    place, actor = request.jurisdiction, request.actor
    call = queries.find_signed_call(request, public_id) if public_id else None
    require(policies.can_change_call(actor, call) if call else policies.can_draft_calls(actor, place))
    form = forms.CallForm(request, call)
    save = partial(actions.change_call, call=call) if call else partial(actions.WORKFLOW.draft, jurisdiction=place)
    if form.is_valid():
        with form.showing_refusals():
            saved = save(**form.arguments, actor=actor, at=now())
            messages.success(request, _("The call for practices was saved."))
            return redirect(saved)
    title = _("Correct the call for practices") if call else _("Write a call for practices")
    return page(
        request, "practices/write.html", form=form, title=title, back=call.edit_link if call else CALLS.link(request)
    )


@login_required
def extend_call(request: Request, public_id: str) -> HttpResponse:
    """Let a call close later."""
    call = queries.find_signed_call(request, public_id)
    require(policies.can_extend_call(request.actor, call, now()))
    form, title = forms.ExtensionForm(posted(request), call=call), _("Extend the call")
    lede = _("With an extension, it must close later than %(when)s.") % {"when": call.closing}
    return answer_form(
        request,
        form,
        partial(actions.extend_call, call=call),
        title=title,
        lede=lede,
        warnings=_warn_of_mails(call, _("The new closing date cannot be brought forward again.")),
        button=title,
        back=call.edit_link,
    )


@login_required
def cancel_call(request: Request, public_id: str) -> HttpResponse:
    """End a call without results."""
    call = queries.find_signed_call(request, public_id)
    require(policies.can_cancel_call(request.actor, call, now()))
    title, due = _("Cancel the call for practices"), call.say_instant(queries.find_return_due(call, now()))
    lede = _("Whoever applied is told by mail. You can take it back only until %(when)s.") % {"when": due}
    form, cancel = WithdrawalForm(posted(request)), partial(actions.cancel_call, call=call)
    told = _warn_of_mails(call, _("Nobody can apply or be recognised in it any more."))
    return answer_form(
        request, form, cancel, title=title, lede=lede, warnings=told, button=title, is_danger=True, back=call.edit_link
    )


@login_required
def restore_call(request: Request, public_id: str) -> HttpResponse:
    """Take a cancellation back."""
    call, title = queries.find_signed_call(request, public_id), _("Take back the cancellation")
    require(policies.can_restore_call(request.actor, call, now()))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.restore_call, call=call),
        title=title,
        lede=_("It returns with its applications and its jury. Its page will say that it was cancelled, and why."),
        warnings=_warn_of_mails(call, _("Its deadline does not move: %(when)s.") % {"when": call.closing}),
        button=title,
        back=call.edit_link,
    )


def _warn_of_mails(call: Call, consequence: str) -> list[Link]:
    n = call.applications.exclude(account=None).values("account").distinct().count()
    return [Link(consequence, ""), Link(_("Applicants to be told: %(n)s.") % {"n": n}, "")]
