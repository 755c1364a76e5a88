"""Applying, the receipt, and the convener's inbox."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.files import queries as files
from tequio.kit.clock import now
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold, tidy
from tequio.people.queries import Request
from tequio.practices.applications import actions, forms, policies, queries
from tequio.practices.applications.lists import RECEIVED
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import SENT
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call, is_receiving
from tequio.practices.queries import find_call, find_signed_call, hold_to_record
from tequio.record import queries as record
from tequio.web.downloads import hand_over
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.lists import describe_columns
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_WRITE = "practices/applications/write.html"
_BEGUN = "application_begun"  # in the session: the draft that the form of a new one saved last, and its revision


@login_required
def begin_application(request: Request, public_id: str) -> HttpResponse:
    """Begin an application to a call. Back and save again goes on with the first; where in doubt, she is asked."""
    call = find_signed_call(request, public_id)
    require(policies.can_apply(request.actor, call, now()))
    earlier, is_sure = _find_earlier(request, call) if request.method == "POST" else (None, False)
    form = forms.ApplicationForm(posted(request), call=call, earlier=None if is_sure else earlier)
    if form.is_valid():
        with form.showing_refusals():
            is_another = form.cleaned_data.get("continues") == forms.ANOTHER
            saved = _save_begun(request, call, None if is_another else earlier, form.cleaned_data)
            request.session[_BEGUN] = [saved.public_id, saved.revision]
            return redirect(saved)
    return page(request, _WRITE, form=form, call=call, back=call.edit_link)


def _find_earlier(request: Request, call: Call) -> tuple[Application | None, bool]:
    """Return the application that a new form may repeat, and whether that needs no question.

    It has the same name, or was the last that this form saved and is untouched since. Both together leave no doubt.
    """
    own = list(call.applications.filter(account=request.user.pk, erased_at=None).order_by("-pk"))
    named = next((one for one in own if fold(one.title) == fold(tidy(request.POST.get("title", "")))), None)
    begun = next((one for one in own if [one.public_id, one.revision] == request.session.get(_BEGUN)), None)
    if named and (named.state in SENT or named == begun):
        return named, request.POST.get("continues") != forms.ANOTHER
    return named or (begun if begun and begun.state not in SENT else None), False


def _save_begun(request: Request, call: Call, earlier: Application | None, values: dict[str, Any]) -> Application:
    if earlier is None:
        return actions.draft_application(call=call, values=values, actor=request.actor, at=now())
    if earlier.state in SENT:
        said = _("You sent this practice already, with folio %(folio)s. If this is another, give it another name.")
        raise Refused("title", said % {"folio": earlier.folio})
    written = {name: value for name, value in values.items() if value or value is False}
    saved = actions.change_application(application=earlier, values=written, actor=request.actor, at=now())
    messages.info(request, _("It was saved in the draft that you had begun. What you left empty stays as it was."))
    return saved


@login_required
def change_application(request: Request, public_id: str) -> HttpResponse:
    """Go on writing an application."""
    found = _find_application(request, public_id)
    require(policies.can_write_application(request.actor, found, now()))
    form = forms.ApplicationForm(posted(request), call=found.call, application=found)
    if form.is_valid():
        with form.showing_refusals():
            return redirect(
                actions.change_application(application=found, **form.arguments, actor=request.actor, at=now())
            )
        # She was warned of the other window: her next save stands.
        form.data = again = request.POST.copy()
        again["revision"] = str(found.revision)
    return page(request, _WRITE, form=form, call=found.call, back=_link_application(found))


@login_required
@require_safe
def show_application(request: Request, public_id: str) -> HttpResponse:
    """Show an application: with its checklist until it is sent, and then as its receipt."""
    found, actor, at = _find_application(request, public_id), request.actor, now()
    told: dict[str, Any] = {
        "is_own": policies.is_applicant(actor, found),
        "is_convener": can_run_call(actor, found.call),
        "is_sent": found.state in SENT,
        "may_write": policies.can_write_application(actor, found, at),
        "may_withdraw": policies.can_withdraw_application(actor, found),
        "may_decide": policies.can_decide_admission(actor, found),
        "mark": record.about(found.urn) if found.number else None,
    }
    told |= queries.read_application(found, actor, at)
    return keep_private(page(request, "practices/applications/application.html", **told))


@login_required
@require_POST
def submit_application(request: Request, public_id: str) -> HttpResponse:
    """Send an application."""
    at = now()
    found = _find_application(request, public_id)
    with showing_refusals(request):
        actions.submit_application(application=found, actor=request.actor, at=at)
        messages.success(request, _("Your application was received. This page is your receipt, and we email it too."))
    return redirect(found)


@login_required
def withdraw_application(request: Request, public_id: str) -> HttpResponse:
    """Take an application back, after saying what that means."""
    found = _find_application(request, public_id)
    require(policies.can_withdraw_application(request.actor, found))
    title, withdraw = _("Withdraw the application"), partial(actions.withdraw_application, application=found)
    lede = _("It stops competing. It can be changed and sent again only until %(when)s.") % {"when": found.call.closing}
    is_final = not is_receiving(found.call, now())
    return answer_form(
        request,
        RefusableForm(posted(request)),
        withdraw,
        warnings=[Link(_("The call has closed: if you withdraw it, it cannot compete again."), "")] * is_final,
        title=title,
        lede=lede,
        button=title,
        is_danger=True,
        back=_link_application(found),
    )


@login_required
def erase_application(request: Request, public_id: str) -> HttpResponse:
    """Erase an application that is not sent, after asking."""
    found = _find_application(request, public_id)
    require(policies.can_erase_application(request.actor, found))
    title = _("Erase the application")
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.erase_application, application=found),
        title=title,
        lede=_("Its texts and its evidence are erased, and cannot be recovered."),
        button=title,
        is_danger=True,
        back=_link_application(found),
        done=_("The application was erased."),
        then=lambda _nothing: redirect(found.call),
    )


@login_required
def attach_evidence(request: Request, public_id: str) -> HttpResponse:
    """Add a file or a link."""
    found = _find_application(request, public_id)
    require(policies.can_write_application(request.actor, found, now()))
    form, attach = (
        forms.AttachmentForm(posted(request), request.FILES or None),
        partial(actions.attach_evidence, application=found),
    )
    lede = _("A file or a link. Only the convener and the jury see it.")
    return answer_form(request, form, attach, title=_("Add evidence"), lede=lede, back=_link_application(found))


@login_required
@require_POST
def remove_evidence(request: Request, public_id: str, piece: str) -> HttpResponse:
    """Take a file or a link out."""
    found = _find_application(request, public_id)
    actions.remove_evidence(
        attachment=get_object_or_404(found.attachments, public_id=piece), actor=request.actor, at=now()
    )
    return redirect(found)


@login_required
@require_safe
def download_evidence(request: Request, public_id: str, piece: str) -> FileResponse:
    """Hand the cleaned copy of a file to whoever reads its application, also to a juror without an office."""
    pieces = _find_application(request, public_id).attachments.select_related("file__public_copy")
    file = get_object_or_404(pieces, public_id=piece).file
    if file is None:
        raise Http404
    copy, private = file.public_copy, {"Cache-Control": "private, no-store"}
    return FileResponse(
        files.open(copy), as_attachment=True, filename=file.name, content_type=copy.media_type, headers=private
    )


@login_required
def decide_admission(request: Request, public_id: str) -> HttpResponse:
    """Admit an application or not, and go back to the others."""
    found = _find_application(request, public_id)
    require(policies.can_decide_admission(request.actor, found))
    inbox = reverse("practices:inbox", args=[request.jurisdiction.slug, found.call.public_id])
    return answer_form(
        request,
        forms.AdmissionForm(posted(request), initial={"seen": request.GET.get("version", found.fact)}),
        partial(actions.decide_admission, application=found),
        title=_("Decide on its admission"),
        lede=f"{found.folio} · {found}",
        back=_link_application(found),
        done=_("Your decision is in the record, and the applicant will be told."),
        then=lambda _made: redirect(inbox if can_run_call(request.actor, found.call) else found.call),
    )


@login_required
@require_safe
def show_inbox(request: Request, public_id: str) -> HttpResponse:
    """List for its convener what a call received."""
    call, search = find_call(request, public_id), forms.InboxSearch(request.GET)
    require(can_run_call(request.actor, call))
    search.is_valid()
    rows = Paginator(queries.search_received(call, **search.cleaned_data), 50).get_page(request.GET.get("page"))
    headings = [_("Name of the practice"), _("Who applies"), _("When it was received"), _("How it stands")]
    return page(request, "practices/applications/inbox.html", call=call, search=search, rows=rows, headings=headings)


@login_required
@require_safe
def download_inbox(request: Request, public_id: str) -> HttpResponse:
    """Hand its convener what a call received, as a table."""
    call = find_call(request, public_id)
    require(can_run_call(request.actor, call))
    rows = ({column.name: column.read_value(one) for column in RECEIVED} for one in queries.search_received(call))
    return hand_over("csv", "postulaciones", describe_columns(RECEIVED), rows, is_open=False)


def _link_application(application: Application) -> Link:
    return Link(application, application.get_absolute_url())


def _find_application(request: Request, public_id: str) -> Application:
    found = get_object_or_404(queries.applications(), call__jurisdiction=request.jurisdiction, public_id=public_id)
    hold_to_record(found.call)
    if not policies.can_read_application(request.actor, found):
        raise Http404
    return found
