"""The page of an upload: how its check goes, its report, and what is done with it."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import translation
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from tequio.catalogue.actions import change_dataset
from tequio.catalogue.forms.datasets import DatasetForm
from tequio.catalogue.policies.datasets import can_change_dataset, can_open_data
from tequio.catalogue.uploads import actions
from tequio.catalogue.uploads.forms.checking import DecisionsForm, PublishForm, describe_decision
from tequio.catalogue.uploads.forms.describing import ask_description
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.policies import checking as policies
from tequio.catalogue.uploads.queries import checking as queries
from tequio.catalogue.uploads.queries.report import describe_report, list_findings
from tequio.catalogue.uploads.vocab import ANSWERED, KEPT_DAYS, UNATTENDED, Stage, Step
from tequio.catalogue.views.asked import find_dataset
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_PAGE = 25


@login_required
@require_safe
def list_uploads(request: Request, public_id: str) -> HttpResponse:
    """List the files that were sent for a dataset."""
    dataset = find_dataset(request, public_id)
    require(can_open_data(request.actor, dataset.institution))
    uploads = Paginator(queries.list_uploads(dataset), _PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "catalogue/uploads/list.html",
        dataset=dataset,
        version=dataset.current,
        uploads=uploads,
        kept_days=KEPT_DAYS,
        can_send=can_change_dataset(request.actor, dataset),
    )


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def show_upload(request: Request, public_id: str, upload_id: str) -> HttpResponse:
    """Show how the check of a file goes or what it found, and publish its version."""
    upload = _find_upload(request, public_id, upload_id)
    if request.headers.get("HX-Request"):
        return _tell_progress(request, upload)
    form, allowed = PublishForm(posted(request), upload), policies.can_publish_upload(request.actor, upload)
    may_change = can_change_dataset(request.actor, upload.dataset)
    if describing := ask_description(posted(request), upload) if may_change else None:
        allowed = may_change
    if form.is_bound and not allowed:
        messages.error(request, allowed.reason)
        return redirect(upload)
    if form.is_valid() and (done := _send_forms(request, upload, form, describing)):
        return done
    told: dict[str, Any] = _describe_upload(request, upload) | {"describing": describing}
    answer = page(request, "catalogue/uploads/upload.html", form=form, can_publish=allowed, **told)
    if told["is_moving"] and request.GET.get("sola"):  # a page reloads only for whoever asked for that (WCAG 2.2.1)
        answer["Refresh"] = "5"
    return keep_private(answer)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def decide(request: Request, public_id: str, upload_id: str) -> HttpResponse:
    """Ask what becomes of the columns of a file."""
    upload = _find_upload(request, public_id, upload_id)
    if not (allowed := policies.can_decide_upload(request.actor, upload)):
        messages.error(request, allowed.reason)
        return redirect(upload)
    form = DecisionsForm(posted(request), upload)
    if form.is_valid():
        with form.showing_refusals():
            return redirect(actions.decide_upload(upload=upload, **form.arguments, actor=request.actor, at=now()))
    told: dict[str, Any] = _describe_upload(request, upload) | {"deciding": form}
    return keep_private(page(request, "catalogue/uploads/decide.html", **told))


@login_required
@require_POST
def recheck(request: Request, public_id: str, upload_id: str) -> HttpResponse:
    """Have a file checked again, on the sheet that was chosen, or with its totals as was chosen."""
    upload = _find_upload(request, public_id, upload_id)
    with showing_refusals(request):
        sheet, totals = request.POST.get("sheet", ""), request.POST.get("totals")
        actions.recheck_upload(upload=upload, sheet=sheet, totals=totals, actor=request.actor, at=now())
    return redirect(upload)


@login_required
def cancel(request: Request, public_id: str, upload_id: str) -> HttpResponse:
    """Ask before a file is given up."""
    upload = _find_upload(request, public_id, upload_id)
    require(policies.can_cancel_upload(request.actor, upload))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        lambda **given: actions.cancel_upload(upload=upload, **given),
        title=_("Discard “%(name)s”?") % {"name": upload.name},
        lede=_("The file and its report are deleted here. What is published does not change."),
        button=_("Discard the file"),
        is_danger=True,
        back=Link(upload.name, upload.get_absolute_url()),
    )


@login_required
@require_safe
def download_report(request: Request, public_id: str, upload_id: str) -> HttpResponse:
    """Hand over the report as a workbook, with the faulty cells marked."""
    upload = _find_upload(request, public_id, upload_id)
    if "findings" not in upload.report:
        raise Http404
    from tequio.tables.reports.marked import write_mending

    lines = [one | {"text": f"{one['text']} {one['advice']}".strip()} for one in list_findings(upload)]
    workbook = write_mending(lines, upload.faults, translation)
    return answer_file("xlsx", f"revision-{upload.public_id}", workbook, is_open=False)


def _send_forms(
    request: Request, upload: Upload, form: PublishForm, describing: DatasetForm | None
) -> HttpResponse | None:
    """Save the description, if it was asked for, and publish; return nothing if a form has something to say."""
    if describing:
        if describing.is_valid():
            with describing.showing_refusals():
                change_dataset(dataset=upload.dataset, **describing.arguments, actor=request.actor, at=now())
        if describing.errors:
            return None
        upload = queries.uploads().get(pk=upload.pk)
        if not policies.can_publish_upload(request.actor, upload):
            messages.info(request, _("The description was saved, but it cannot be published yet. See why below."))
            return redirect(upload)
    with form.showing_refusals():
        version = actions.publish_upload(upload=upload, **form.arguments, actor=request.actor, at=now())
        messages.success(request, _("Version %(number)s is published.") % {"number": version.number})
        return redirect(version.dataset)
    return None


def _find_upload(request: Request, public_id: str, upload_id: str) -> Upload:
    dataset = find_dataset(request, public_id)
    upload = get_object_or_404(queries.uploads(), dataset=dataset, public_id=upload_id)
    require(policies.can_see_upload(request.actor, upload))
    return upload


def _describe_upload(request: Request, upload: Upload) -> dict[str, Any]:
    dataset, can_decide = upload.dataset, policies.can_decide_upload(request.actor, upload)
    columns = upload.report.get("columns")
    ignored = {one["column"] for one in upload.report.get("suspects", ()) if not one["is_decided"]}
    decided = [one for one in upload.decisions if "column" not in one or columns is None or one["column"] in columns]
    told = {
        "dataset": dataset,
        "version": dataset.current,
        "upload": upload,
        "report": upload.report,
        "can_send": can_change_dataset(request.actor, dataset),
        "can_recheck": policies.can_recheck_upload(request.actor, upload),
        "can_decide": can_decide,
        "deciding": DecisionsForm(None, upload) if can_decide and upload.stage == Stage.UNDECIDED else None,
        "decided": [(one.get("column"), describe_decision(one)) for one in decided if one.get("column") not in ignored],
        "columns": upload.version.columns.defer("summary") if upload.version else (),
    }
    return told | _describe_progress(upload) | (describe_report(upload) if upload.stage in ANSWERED else {})


def _describe_progress(upload: Upload) -> dict[str, Any]:
    steps = [one for one in Step if one != Step.COMPARING or upload.dataset.current_id]
    at = next((place for place, one in enumerate(steps, start=1) if one == upload.step), 0)
    delay = UNATTENDED if queries.is_unattended(upload, now()) else ""
    told = {"steps": [one.label for one in steps], "step": 0 if delay else at, "delay": delay}
    return told | {"mark": "-" if delay else str(at), "is_moving": upload.is_at_work or upload.is_stale}


def _tell_progress(request: Request, upload: Upload) -> HttpResponse:
    """Answer a page that asks again; with nothing while its step lasts, so that nothing is read out twice."""
    told = _describe_progress(upload)
    if not told["is_moving"]:
        return HttpResponse(status=204, headers={"HX-Refresh": "true"})
    if request.GET.get("paso") == told["mark"]:
        return HttpResponse(status=204)
    return keep_private(render(request, "catalogue/uploads/_progress.html", {"upload": upload, **told}))
