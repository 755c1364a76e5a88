"""The page where a file is chosen and sent."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from tequio.catalogue.actions import draft_dataset
from tequio.catalogue.models import Dataset
from tequio.catalogue.policies.datasets import can_change_dataset, can_draft_datasets
from tequio.catalogue.uploads import actions, intake
from tequio.catalogue.uploads.forms.describing import FirstFileForm
from tequio.catalogue.uploads.forms.receiving import FileForm
from tequio.catalogue.uploads.policies.receiving import require_room
from tequio.catalogue.uploads.queries import receiving as queries
from tequio.catalogue.uploads.queries.receiving import MB, Sender
from tequio.catalogue.views.asked import find_dataset, find_own
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.page import page


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def begin_dataset(request: Request) -> HttpResponse:
    """Begin a dataset with its file. It is described on the page of its report."""
    place = request.jurisdiction
    require(can_draft_datasets(request.actor, place))
    planned = Dataset(jurisdiction=place)
    told: dict[str, Any] = {"most": queries.most_by_form(planned), "institution": find_own(request)}
    form = FirstFileForm(posted(request), request.FILES or None, jurisdiction=place, **told)
    if form.is_valid():
        with form.showing_refusals():
            file = form.cleaned_data["file"]
            require_room(request.actor, planned, file.size)
            dataset = draft_dataset(**form.arguments, actor=request.actor, at=now())
            file.seek(0)
            return redirect(intake.take_file(Sender(dataset, request.actor), file, size=file.size, name=file.name))
    return page(request, "catalogue/uploads/begin.html", form=form, limit=form.most // MB)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def bring(request: Request, public_id: str) -> HttpResponse:
    """Ask for a file. Its script sends it by pieces; without that, it comes here whole."""
    dataset = find_dataset(request, public_id)
    require(can_change_dataset(request.actor, dataset))
    form = FileForm(posted(request), request.FILES or None, most=queries.most_by_form(dataset))
    if form.is_valid():
        with form.showing_refusals():
            file = form.cleaned_data["file"]
            file.seek(0)
            return redirect(intake.take_file(Sender(dataset, request.actor), file, size=file.size, name=file.name))
    return page(
        request,
        "catalogue/uploads/bring.html",
        dataset=dataset,
        version=dataset.current,
        form=form,
        most=queries.most_bytes(dataset) // MB,
        most_at_once=settings.BODY_LIMIT,
        most_by_form=form.most // MB,
        unfinished=queries.unfinished_of(request.actor, now()),
    )


@login_required
@require_POST
def give_up(request: Request, public_id: str, transfer_id: str) -> HttpResponse:
    """Give up a file that the office began to send, for this dataset or another."""
    dataset = find_dataset(request, public_id)
    require(can_change_dataset(request.actor, dataset))
    for transfer in queries.transfers().filter(public_id=transfer_id):
        actions.drop_transfer(transfer=transfer, actor=request.actor, at=now())
        messages.success(request, _("The uploaded part of “%(name)s” was removed.") % {"name": transfer.name})
    return redirect("catalogue:bring", request.jurisdiction.slug, public_id)
