"""A published report: its page, its earlier versions, and their files. All show only what was signed."""

from __future__ import annotations

from typing import Any

from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from tequio.people.queries import Request
from tequio.people.vocab import Publicity
from tequio.record import queries as record
from tequio.reports import policies
from tequio.reports.lists import REPORTS
from tequio.reports.models import Edition, Report
from tequio.reports.queries.documents import Document, find_cover, name_licence, say_data_day, say_stamp, say_version
from tequio.reports.queries.reports import find_edition, offer_milestones
from tequio.reports.queries.showing import show_parts
from tequio.reports.queries.signed import read_signed
from tequio.reports.views.files import answer_document
from tequio.reports.views.finding import find_report
from tequio.reports.views.issuing import PAGES
from tequio.tracking.vocab import NO_MILESTONE
from tequio.web.downloads import answer_file
from tequio.web.page import canonical, page


@require_safe
def show_report(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show the newest version; of one that was withdrawn, why."""
    report = find_report(request, public_id)
    if not report.is_public:
        return redirect(report.draft_url)
    return canonical(request, report, slug) or _show_edition(request, report)


@require_safe
def show_version(request: Request, public_id: str, number: str) -> HttpResponse:
    """Show a version by its number."""
    report = find_report(request, public_id)
    if report.state == Publicity.WITHDRAWN:
        return redirect(report)
    return _show_edition(request, report, int(number))


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites last, as it was hashed."""
    report = find_report(request, public_id)
    return answer_file("json", report.slug, _need_edition(report).text)


@require_safe
def download_version(request: Request, public_id: str, number: str, shape: str) -> HttpResponseBase:
    """Hand over a version as a file."""
    report = find_report(request, public_id)
    edition = _need_edition(report, int(number))
    name = f"{report.slug}-v{edition.number}"
    if shape == "json":
        return answer_file(shape, name, edition.text)
    return answer_document(request, report, edition.document, shape, name=name, is_open=True)


def _need_edition(report: Report, number: int | None = None) -> Edition:
    if not (edition := find_edition(report, number)):
        raise Http404
    return edition


def _show_edition(request: Request, report: Report, number: int | None = None) -> HttpResponse:
    told = _hold_report(report, number)
    if told["unlike"]:  # somebody may have published or withdrawn it between two readings
        told = _hold_report(find_report(request, report.public_id), number)
    told |= {"all_reports": REPORTS.link(request), "mark": record.about(report.urn)}
    told["may_write"] = policies.can_write_report(request.actor, report)
    if not told["edition"]:
        buttons = PAGES.offer(request, report) if report.is_withdrawn else None
        return page(request, "reports/unread.html", **told, buttons=buttons)
    document = told["edition"].document
    return page(
        request,
        "reports/report.html",
        **told,
        document=document,
        no_milestone=told["may_write"] and not offer_milestones(report, request.actor).exists() and NO_MILESTONE,
        parts=show_parts(document),
        cover=find_cover(document),
        **_describe_version(document),
        description=f"{say_version(document) if number else document['credit'] + '.'} {document['title']}",
    )


def _describe_version(document: Document) -> dict[str, Any]:
    stamp = f"{say_version(document)} {say_data_day(document)}"
    return {"stamp": stamp, "record_stamp": say_stamp(document), "licence": name_licence(document)}


def _hold_report(report: Report, number: int | None) -> dict[str, Any]:
    signed = read_signed(report)
    if number and number not in signed.texts and not signed.withdrawal:
        raise Http404
    editions = signed.read_editions(*signed.texts)
    edition = editions.get(number or signed.newest)
    return {
        "report": report,
        "signed": signed,
        "edition": edition,
        "versions": [(one, editions.get(one)) for one in sorted(signed.texts, reverse=True)],
        "unlike": [] if edition else signed.list_unlike(),
    }
