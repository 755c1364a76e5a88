"""A programme's sums, its codes and comments, and the page where a beneficiary answers."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from tequio.consultations.deliveries import actions, forms, policies, queries, vocab
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.consultations.deliveries.models import Programme
from tequio.kit.clock import now
from tequio.kit.policy import Refused, require
from tequio.people.policies import can_act_in
from tequio.people.queries import Request, Visitor
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.downloads import hand_over
from tequio.web.forms import posted
from tequio.web.lists import Column, describe_columns
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

_CODES = (
    Column("folio", gettext_lazy("Folio")),
    Column("code", gettext_lazy("The code on your receipt")),
    Column("link", gettext_lazy("Link to answer")),
)


@require_safe
def show_programme(request: Request, public_id: str) -> HttpResponse:
    """Show what beneficiaries said, in sums."""
    programme = _find_programme(request, public_id)
    return page(
        request,
        "consultations/deliveries/programme.html",
        programme=programme,
        board=PROGRAMMES.link(request),
        bars=queries.make_outcome_bars(programme),
        crowd=queries.bound_answered(programme),
        rate=queries.bound_rate(programme),
        is_open=policies.can_confirm_delivery(request.actor, programme, on=request.jurisdiction.day_of(now())),
        may_keep=policies.can_keep_programme(request.actor, programme),
        buttons=PAGES.offer(request, programme),
        mark=record.about(programme.urn),
    )


@login_required
def write_programme(request: Request, public_id: str = "") -> HttpResponse:
    """Publish a programme, or correct it."""
    require(can_act_in(request.actor, request.jurisdiction))
    known = _find_own_programme(request, public_id) if public_id else None
    form = forms.ProgrammeForm(posted(request), request=request, programme=known)
    save, back = partial(actions.publish_programme, programme=known), PROGRAMMES.link(request)
    title = _("Ask the beneficiaries of a programme")
    return answer_form(request, form, save, title=title, back=back, button=_("Publish"), then=redirect)


@login_required
def add_deliveries(request: Request, public_id: str) -> HttpResponse:
    """Take folios, and give each a code."""
    programme = _find_own_programme(request, public_id)

    def tell_added(count: int) -> HttpResponse:
        messages.success(
            request, _("New deliveries: %(n)s. Download the codes, and print each on its receipt.") % {"n": count}
        )
        return redirect(programme)

    return answer_form(
        request,
        forms.FoliosForm(posted(request), programme=programme),
        partial(actions.state_deliveries, programme=programme),
        title=_("Add deliveries"),
        lede=_("Their number is public and stays in the record, so none can be taken out later. Folios are private."),
        back=Link(programme, programme.get_absolute_url()),
        then=tell_added,
    )


@login_required
@require_safe
def download_codes(request: Request, public_id: str) -> HttpResponse:
    """Hand over the code of each folio, to be printed; never whether it was used."""
    programme = _find_own_programme(request, public_id)
    address = request.build_absolute_uri(reverse("consultations:confirm_delivery", args=[request.jurisdiction.slug]))
    rows = (
        {"folio": one.folio, "code": one.printed_code, "link": f"{address}?codigo={one.printed_code}"}
        for one in programme.deliveries.iterator()
    )
    return hand_over("csv", "codigos", describe_columns(_CODES), rows, is_open=False)


@login_required
@require_safe
def list_comments(request: Request, public_id: str) -> HttpResponse:
    """Show what beneficiaries added; first, who asked for their case to be seen to."""
    programme = _find_own_programme(request, public_id)
    comments = Paginator(programme.comments.all(), 50).get_page(request.GET.get("page"))
    return keep_private(page(request, "consultations/deliveries/comments.html", programme=programme, comments=comments))


def confirm_delivery(request: Request) -> HttpResponse:
    """Ask a beneficiary whether it arrived. Who is signed in plays no part, and nothing tells of an earlier answer."""
    form = forms.ConfirmForm(posted(request), place=request.jurisdiction, code=request.GET.get("codigo", ""))
    if form.is_bound and rate.is_spent(request, "delivery", most=vocab.MOST_PER_HOUR):
        return rate.answer_too_many(request)
    if form.is_valid():
        with form.showing_refusals():
            programme = form.cleaned_data["delivery"].programme
            if not (
                allowed := policies.can_confirm_delivery(
                    request.actor, programme, on=programme.jurisdiction.day_of(now())
                )
            ):
                raise Refused("delivery", allowed.reason)
            actions.confirm_delivery(**form.arguments, actor=Visitor(), at=now())
            messages.success(request, _("Thank you. Your answer counts, and only totals are published."))
            return redirect(programme)
    return page(request, "consultations/deliveries/confirm.html", form=form, board=PROGRAMMES.link(request))


def _find_programme(request: Request, public_id: str) -> Programme:
    return get_object_or_404(queries.all_programmes(), jurisdiction=request.jurisdiction, public_id=public_id)


def _find_own_programme(request: Request, public_id: str) -> Programme:
    programme = _find_programme(request, public_id)
    require(policies.can_keep_programme(request.actor, programme))
    return programme


PAGES = WorkflowPages(actions.WORKFLOW, _find_programme, "jurisdiction")
