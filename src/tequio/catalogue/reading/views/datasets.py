"""The page of a dataset, that of each of its versions, and the list of them."""

from __future__ import annotations

from typing import Any

from django.core.paginator import Paginator
from django.db.models import prefetch_related_objects
from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from tequio.catalogue.inventory.queries import appraisals_of
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.policies import datasets as policies
from tequio.catalogue.queries.citing import find_citations, name_version
from tequio.catalogue.queries.datasets import has_rows
from tequio.catalogue.reading.exports.recipes import write_recipes
from tequio.catalogue.reading.exports.standards import STANDARDS
from tequio.catalogue.reading.queries import versions
from tequio.catalogue.reading.queries.columns import read_first_rows, sketch_columns
from tequio.catalogue.usage.queries import describe_use
from tequio.catalogue.views.asked import find_dataset, find_version
from tequio.catalogue.views.datasets import PAGES
from tequio.catalogue.vocab import Standing, State
from tequio.kit.clock import now, today
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.page import canonical, page

_FIRST_COLUMNS, _PER_PAGE = 12, 20


@require_safe
def show_dataset(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a dataset as the version in force has it."""
    dataset = find_dataset(request, public_id)
    if dataset.current:
        dataset.current.dataset = dataset
    return canonical(request, dataset, slug) or _answer_summary(request, dataset, dataset.current)


@require_safe
def lead_to_dataset(request: Request, public_id: str) -> HttpResponse:
    """Lead whoever shortened the address of a version, or of a file, to its dataset."""
    return redirect(find_dataset(request, public_id))


@require_safe
def show_version(request: Request, public_id: str, number: str) -> HttpResponse:
    """Show one version, also one that was taken back."""
    version = find_version(request, public_id, number)
    return _answer_summary(request, version.dataset, version, f"{name_version(version)}. ")


@require_safe
def list_versions(request: Request, public_id: str) -> HttpResponse:
    """List the versions of a dataset, and what changed in each."""
    dataset = find_dataset(request, public_id)
    found = dataset.versions.exclude(standing=Standing.DRAFT).defer("quality")
    shown = Paginator(found, _PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "catalogue/reading/versions.html",
        dataset=dataset,
        page_obj=shown,
        versions=[(one, _allow_steps(request, one)) for one in shown],
        mark=record.about(dataset.urn) if dataset.is_public else None,
    )


def _answer_summary(request: Request, dataset: Dataset, version: Version | None, named: str = "") -> HttpResponse:
    due_on = dataset.due_on if dataset.state == State.PUBLISHED else None
    prefetch_related_objects([version] if version else [], "columns", "distributions")
    return page(
        request,
        "catalogue/reading/dataset.html",
        status=410 if version and version.standing == Standing.ERASED else 200,
        dataset=dataset,
        version=version,
        description=named + dataset.description,
        is_overdue=due_on and due_on < today(dataset.jurisdiction.time_zone),
        mark=record.about(dataset.urn) if dataset.is_public else None,
        citations=find_citations(dataset),
        use=describe_use(dataset, now()) if dataset.is_public else None,
        may=_allow_steps(request, version) if version else {},
        buttons=PAGES.offer(request, dataset),
        **(versions.find_proof(dataset, version) if dataset.is_public else {}),
        **(_tell_rows(request, version) if version and has_rows(version) else {}),
    )


def _tell_rows(request: Request, version: Version) -> dict[str, Any]:
    """Return what a page tells of a version that everybody may read."""
    columns = list(version.columns.all())
    first, width = columns[:_FIRST_COLUMNS], len(columns)
    return {
        "width": width,
        "glances": list(filter(None, versions.glances.ask(version, request.GET))),
        "sketches": sketch_columns(version, first),
        "first_rows": read_first_rows(version, first),
        "quality": versions.tell_quality(version, columns),
        "appraisals": appraisals_of(version),
        "recipes": write_recipes(version, columns),
        "citation": (citation := versions.cite_version(version)),
        "citation_rest": citation.removeprefix(version.author.name).removesuffix(f" SHA-256: {version.sha256}"),
        "standards": STANDARDS,
        **versions.offer_files(version, width=width),
    }


def _allow_steps(request: Request, version: Version) -> dict[str, Any]:
    return {
        "describe": policies.can_describe_columns(request.actor, version),
        "withdraw": policies.can_withdraw_version(request.actor, version),
        "restore": policies.can_restore_version(request.actor, version),
        "erase": policies.can_erase_version(request.actor, version),
    }
