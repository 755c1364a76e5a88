"""The certificates of a workshop, for whoever runs it."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Page, Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.gatherings.registration.queries.doubles import count_doubles
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.training.certificates import actions, exports, policies, queries
from tequio.training.certificates.forms import GroundForm, HolderForm, SignersForm
from tequio.training.certificates.models import Certificate
from tequio.training.certificates.views.verifying import answer_sheet
from tequio.training.certificates.vocab import PAGE_SIZE
from tequio.training.models import Workshop
from tequio.training.policies import can_follow_up_workshop, can_manage_workshop
from tequio.training.queries import find_workshop, workshops_of
from tequio.web.downloads import answer_file
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def list_certificates(request: Request, public_id: str) -> HttpResponse:
    """Show who has a certificate and how many lack one; issue theirs."""
    workshop, form = _ask_signers(request, public_id)
    if form.is_valid():
        again = _find_certificate(request, public_id, key) if (key := request.POST.get("again")) else None
        with showing_refusals(request):
            actions.issue_certificates(workshop=workshop, again=again, **form.arguments, actor=request.actor, at=now())
            messages.success(
                request, _("The certificates were issued. Whoever gave an email address gets a private link.")
            )
        return redirect(request.get_full_path())
    shown = _describe_holders(request, workshop)
    return keep_private(page(request, "training/certificates/list.html", status=200, form=form, **shown))


@login_required
@require_safe
def download_sheets(request: Request, public_id: str) -> HttpResponse:
    """Hand over the sheets of one page of the list, to print."""
    keys = [one.pk for one in _turn_page(request, _find_managed(request, public_id)) if one.can_be_printed]
    packed = exports.pack_certificates(queries.all_certificates().filter(pk__in=keys))
    return answer_file("zip", f"constancias-{public_id}", packed, is_open=False)


@login_required
@require_safe
def download_sheet(request: Request, public_id: str, certificate: str) -> HttpResponse:
    """Hand over somebody's sheet."""
    return answer_sheet(_find_certificate(request, public_id, certificate))


@login_required
def correct_name(request: Request, public_id: str, certificate: str) -> HttpResponse:
    """Correct a misspelt name."""
    found = _find_certificate(request, public_id, certificate)
    require(policies.can_correct_certificate(request.actor, found))
    return answer_form(
        request,
        HolderForm(posted(request), initial={"name": found.name}),
        partial(actions.correct_certificate, certificate=found),
        title=_("Correct the name"),
        lede=_("The code stays. The record says that a name was corrected, never which."),
        back=Link(_("Certificates of attendance"), found.workshop.address("certificates")),
        done=_("It was saved."),
        names_people=True,
    )


@login_required
def revoke(request: Request, public_id: str, certificate: str) -> HttpResponse:
    """Revoke a certificate, after asking why."""
    found = _find_certificate(request, public_id, certificate)
    require(policies.can_revoke_certificate(request.actor, found))
    return answer_form(
        request,
        GroundForm(posted(request)),
        partial(actions.revoke_certificate, certificate=found),
        title=": ".join(filter(None, [_("Revoke the certificate"), found.name])),
        lede=_("Its code will never be valid again. Whoever verifies it reads the reason."),
        button=_("Revoke the certificate"),
        is_danger=True,
        back=Link(_("Certificates of attendance"), found.workshop.address("certificates")),
        done=_("This certificate was revoked."),
        names_people=True,
    )


def _ask_signers(request: Request, public_id: str) -> tuple[Workshop, SignersForm]:
    workshop, last = queries.find_with_last_signers(workshops_of(request.jurisdiction, request.actor), public_id)
    require(can_manage_workshop(request.actor, workshop))
    own = request.actor.office.title if isinstance(request.actor, Officer) else "—"
    posts = queries.pair_with_names(queries.list_posts(request.jurisdiction), request.jurisdiction.day_of(now()))
    return workshop, SignersForm(posted(request), posts=posts, last=last, own=own)


def _describe_holders(request: Request, workshop: Workshop) -> dict[str, Any]:
    bare = dict(queries.find_bare(workshop).values_list("pk", "certificates"))
    return {
        "workshop": workshop,
        "gathering": workshop.gathering,
        "seating": getattr(workshop.gathering, "seating", None),
        "lacking": sum(not revoked for revoked in bare.values()),
        "doubles": count_doubles(workshop.gathering),
        "bare": bare,
        "may_issue": can_follow_up_workshop(request.actor, workshop, now()),
        "found": _turn_page(request, workshop),
    }


def _find_managed(request: Request, public_id: str) -> Workshop:
    workshop = find_workshop(request, public_id)
    require(can_manage_workshop(request.actor, workshop))
    return workshop


def _find_certificate(request: Request, public_id: str, certificate: str) -> Certificate:
    return get_object_or_404(_find_managed(request, public_id).certificates, public_id=certificate)


def _turn_page(request: Request, workshop: Workshop) -> Page[Certificate]:
    found = queries.search_certificates(workshop, request.GET.get("q", ""))
    return Paginator(list(found), PAGE_SIZE).get_page(request.GET.get("page"))
