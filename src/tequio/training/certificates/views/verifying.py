"""What anybody does without an account: verifying a certificate, and fetching their own."""

from __future__ import annotations

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_safe

from tequio.people.queries import Request
from tequio.training.certificates import exports, policies, queries
from tequio.training.certificates.forms import CodeForm, HolderForm
from tequio.training.certificates.models import Certificate, CertificateList
from tequio.training.certificates.queries.verifying import read_code, verify_code
from tequio.training.certificates.vocab import Validity
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import keep_out_of_session, keep_private, page


def ask_code(request: Request) -> HttpResponse:
    """Ask for a code, and lead to what the record says of it."""
    keep_out_of_session(request)
    form = CodeForm(posted(request))
    if form.is_valid():
        return keep_private(redirect("training:verdict", request.jurisdiction.slug, form.cleaned_data["code"]))
    return page(request, "training/certificates/verify.html", form=form)


def show_verdict(request: Request, token: str) -> HttpResponse:
    """Say whether a code is valid and, if one is typed, whether it bears a name."""
    keep_out_of_session(request)
    verdict, form = verify_code(read_code(token), request.jurisdiction), HolderForm(posted(request))
    if verdict.validity is Validity.UNKNOWN:
        again = CodeForm(initial={"code": token.upper()})
        return keep_private(page(request, "training/certificates/verify.html", status=404, form=again, is_unknown=True))
    shown = {
        "bears": verdict.bears(form.cleaned_data["name"]) if form.is_valid() else None,
        "may_revoke": verdict.certificate and policies.can_revoke_certificate(request.actor, verdict.certificate),
    }
    return keep_private(
        page(request, "training/certificates/verdict.html", status=200, verdict=verdict, form=form, **shown)
    )


@require_safe
def download_seals(request: Request, sha256: str) -> HttpResponse:
    """Hand over a list that the record cites, as it was hashed."""
    found = get_object_or_404(CertificateList, sha256=sha256, workshop__gathering__jurisdiction=request.jurisdiction)
    return answer_file("json", f"constancias-{sha256[:10]}", found.document)


@require_safe
def show_own(request: Request, token: str) -> HttpResponse:
    """Show whoever has the private link their certificate."""
    found = queries.certificate_by_token(token, request.jurisdiction)
    return keep_private(
        page(request, "training/certificates/own.html", status=200 if found else 404, certificate=found, token=token)
    )


@require_safe
def download_own(request: Request, token: str) -> HttpResponse:
    """Hand whoever has the private link their sheet."""
    return answer_sheet(queries.certificate_by_token(token, request.jurisdiction))


def answer_sheet(found: Certificate | None) -> HttpResponse:
    """Answer with the PDF of a certificate, unless it was revoked or its name erased."""
    if not (found and found.can_be_printed):
        raise Http404
    return keep_private(
        answer_file("pdf", exports.name_certificate(found), exports.write_certificate(found), is_open=False)
    )
