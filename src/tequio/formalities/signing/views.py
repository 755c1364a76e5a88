"""The page of an instrument, its files, and the ways to sign it."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_POST, require_safe

from tequio.files.models import File
from tequio.files.queries import list_scans, screenings_for
from tequio.formalities.signing import actions, forms, policies, queries
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.vocab import Match
from tequio.kit.clock import now
from tequio.kit.part import leads_on
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, WithdrawalForm, posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_instrument(request: Request, public_id: str) -> HttpResponse:
    """Show who signed a document, how and when."""
    instrument = _find_instrument(request, public_id)
    sheet, about = queries.read_sheet(instrument, request.actor), queries.find_about(instrument)
    return page(
        request,
        "formalities/signing/instrument.html",
        instrument=instrument,
        sheet=sheet,
        about=about if about and leads_on(about.url) else None,
        kept_page=next(filter(None, queries.kept_pages.ask(request.actor, instrument)), None),
        shows_files=queries.shows_files(request.actor, instrument),
        screenings=screenings_for(request.actor, [one.pk for one in sheet.scans]).values(),
        may_void=sheet.may_keep and policies.can_void_instrument(request.actor, instrument),
        has_draft=instrument.draft_scan_id and queries.keeps(request.actor, instrument),
        form=forms.CheckForm(),
        mark=record.about(instrument.urn) if instrument.is_public else None,
    )


def check_copy(request: Request, public_id: str) -> HttpResponse:
    """Say whether a file that somebody holds is this document."""
    instrument = _find_instrument(request, public_id)
    form = forms.CheckForm(posted(request), request.FILES or None)
    match = queries.match_file(instrument, form.cleaned_data["upload"]) if form.is_valid() else None
    is_same = match not in (Match.REMOVED, Match.EXTENDED, Match.OTHER)
    return page(
        request, "formalities/signing/check.html", instrument=instrument, form=form, match=match, is_same=is_same
    )


@require_safe
def download_pdf(request: Request, public_id: str, is_signed: bool = False) -> HttpResponse:
    """Hand over the PDF as it was frozen, or with its signatures by certificate."""
    instrument = _find_instrument(request, public_id)
    blob = instrument.signed if is_signed else instrument.pdf
    if blob is None or not queries.shows_files(request.actor, instrument):
        raise Http404
    name = f"{instrument.slug}-firmado" if is_signed else instrument.slug
    is_open = instrument.is_public and not instrument.voided_at
    answer = answer_file("pdf", name, queries.read_pdf(blob), is_open=is_open)
    answer.setdefault("Cache-Control", "no-cache")  # it may be voided, or gain a signature
    return answer


@require_safe
def download_text(request: Request, public_id: str) -> HttpResponse:
    """Hand over the sheet that the record cites, as it was hashed."""
    instrument = _find_instrument(request, public_id)
    return answer_file("json", instrument.slug, queries.write_text(instrument)[0], is_open=instrument.is_public)


@sensitive_post_parameters()
@login_required
def sign_here(request: Request, public_id: str, number: str) -> HttpResponse:
    """Sign a line with the second step of the account."""
    line = _find_line(request, public_id, number)
    require(policies.can_sign_line(request.actor, line))
    kinds = set(Authenticator.objects.filter(user=request.user).values_list("type", flat=True))
    form, has_key = forms.CodeForm(request, line.instrument), Authenticator.Type.WEBAUTHN in kinds
    return _answer_signing(request, line, form, actions.sign_in_platform, "code", has_factor=kinds, has_key=has_key)


@sensitive_post_parameters()
@login_required
def sign_with_key(request: Request, public_id: str, number: str) -> HttpResponse:
    """Sign a line with an e.firma, or another certificate."""
    line = _find_line(request, public_id, number)
    require(policies.can_sign_line(request.actor, line))
    return _answer_signing(request, line, forms.KeyForm(request, line.instrument), actions.sign_with_key, "key")


@login_required
def bring_signed(request: Request, public_id: str, number: str) -> HttpResponse:
    """Bring the PDF that another program signed."""
    line = _find_line(request, public_id, number)
    require(policies.can_settle_line(request.actor, line))
    return _answer_signing(request, line, forms.SignedPdfForm(request, line.instrument), actions.take_signed_pdf, "pdf")


@login_required
def note_unsigned(request: Request, public_id: str, number: str) -> HttpResponse:
    """Decline to sign, or note that somebody did not."""
    line = _find_line(request, public_id, number)
    require(policies.can_settle_line(request.actor, line))
    title = _("Decline to sign") if queries.holds_line(request.actor, line) else _("Note that they did not sign")
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.note_unsigned, signatory=line),
        title=title,
        lede=_("%(line)s. Once no line is pending, the sheet is closed.") % {"line": line},
        button=title,
        back=_back_to(line.instrument),
        done=_("The sheet says why this line is not signed."),
    )


@login_required
def add_scan(request: Request, public_id: str) -> HttpResponse:
    """Bring the scan of signatures on paper, or the one that replaces another, and go on to look at it."""
    instrument = _find_instrument(request, public_id)
    replaces = _find_replaced(request, instrument)
    require(policies.can_bring_scan(request.actor, instrument, replaces))
    return answer_form(
        request,
        forms.ScanForm(request, instrument),
        partial(actions.draft_scan, instrument=instrument, replaces=replaces),
        title=_("Replace the scan") if replaces else _("Add signatures on paper"),
        button=_("Look at it first"),
        back=_back_to(instrument),
        then=lambda _made: redirect(_address_scan(instrument, "instrument_review", replaces)),
    )


@login_required
def review_scan(request: Request, public_id: str) -> HttpResponse:
    """Show the scan that was brought, and ask whose signatures it bears."""
    instrument = _find_instrument(request, public_id)
    replaces = _find_replaced(request, instrument)
    require(policies.can_bring_scan(request.actor, instrument, replaces))
    if (scan := instrument.draft_scan) is None:
        return redirect(_address_scan(instrument, "instrument_scan", replaces))
    answer = answer_form(
        request,
        forms.ReviewForm(posted(request), instrument, scan, replaces),
        partial(actions.take_scan, instrument=instrument, replaces=replaces),
        title=_("Is this the right scan?"),
        template="formalities/signing/review.html",
        warnings=_list_losses(instrument, is_replaced=True) if replaces else (),
        scan=scan,
        pictures=list_scans(scan),
        instrument=instrument,
        other_url=_address_scan(instrument, "instrument_scan", replaces),
        back=_back_to(instrument),
        done=_("The scan is kept, and the sheet says whose signatures it bears."),
    )
    return keep_private(answer)


@require_POST
@login_required
def discard_scan(request: Request, public_id: str) -> HttpResponse:
    """Erase the scan that was brought and never signed anything."""
    instrument = _find_instrument(request, public_id)
    actions.draft_scan(instrument=instrument, upload=None, actor=request.actor, at=now())
    messages.success(request, _("The scan was discarded. It was never public."))
    return redirect(instrument)


@login_required
def correct_sheet(request: Request, public_id: str) -> HttpResponse:
    """Take off the sheet what was noted by mistake, or take down a scan."""
    instrument = _find_instrument(request, public_id)
    require(policies.can_correct_sheet(request.actor, instrument))
    sheet, replace = queries.read_sheet(instrument, request.actor), _("Replace “%(name)s” with another scan")
    return answer_form(
        request,
        forms.CorrectionForm(posted(request), sheet),
        partial(actions.correct_sheet, instrument=instrument),
        title=_("Correct the signature sheet"),
        lede=_("The lines that you tick wait for their signature again. The sheet keeps what they said before."),
        warnings=_list_losses(instrument, is_replaced=False) if sheet.scans else (),
        links=[
            Link(replace % {"name": one.name}, _address_scan(instrument, "instrument_scan", one)) for one in sheet.scans
        ],
        button=_("Correct the signature sheet"),
        is_danger=True,
        back=_back_to(instrument),
        done=_("The sheet is corrected, and says what stood before."),
    )


@login_required
def void_instrument(request: Request, public_id: str) -> HttpResponse:
    """Take a document back before its signing ends."""
    instrument = _find_instrument(request, public_id)
    require(policies.can_void_instrument(request.actor, instrument))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.void_instrument, instrument=instrument),
        title=_("Void the document"),
        lede=_("Its signatures will no longer be valid: a corrected document must be signed again."),
        button=_("Void the document"),
        is_danger=True,
        back=_back_to(instrument),
        done=_("The document was voided, and its page says why."),
    )


def _answer_signing(
    request: Request, line: Signatory, form: RefusableForm, sign: Callable[..., Any], way: str, **more: Any
) -> HttpResponse:
    if form.is_valid():
        with form.showing_refusals():
            sign(signatory=line, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("The signature is now on the sheet."))
            return redirect(line.instrument)
    more |= {"instrument": line.instrument, "is_mine": queries.holds_line(request.actor, line)}
    return page(request, "formalities/signing/sign.html", line=line, form=form, way=way, **more)


def _find_replaced(request: Request, instrument: Instrument) -> File | None:
    borne = {one.scan.public_id: one.scan for one in instrument.signatories.all() if one.scan}
    return borne.get(request.GET.get("reemplaza", ""))


def _address_scan(instrument: Instrument, name: str, replaces: File | None) -> str:
    return instrument.address(name) + (f"?reemplaza={replaces.public_id}" if replaces else "")


def _list_losses(instrument: Instrument, *, is_replaced: bool) -> list[Link]:
    """Say what a correction cannot give back."""
    erased = _("A scan that is taken down, or bears no signature any more, is erased for good. Its fingerprint stays.")
    if is_replaced:
        erased = _("The earlier scan is erased for good; its fingerprint stays. A line that you untick waits again.")
    return [Link(one, "") for one in (erased, *queries.list_stakes(instrument))]


def _back_to(instrument: Instrument) -> Link:
    return Link(instrument.title, instrument.get_absolute_url())


def _find_instrument(request: Request, public_id: str) -> Instrument:
    found = get_object_or_404(queries.instruments(), jurisdiction=request.jurisdiction, public_id=public_id)
    if not (found.is_public or queries.is_party(request.actor, found)):
        raise Http404
    return found


def _find_line(request: Request, public_id: str, number: str) -> Signatory:
    for line in _find_instrument(request, public_id).signatories.all():
        if line.order == int(number):
            return line
    raise Http404
