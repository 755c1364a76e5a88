"""The draft of a report: its page, its data, the words of each chapter, and its files."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.paper.typeset import find_unprintable
from tequio.people.queries import Request
from tequio.reports import actions, forms, tasks
from tequio.reports.lists import REPORTS
from tequio.reports.models import Draft
from tequio.reports.queries import passages
from tequio.reports.queries.documents import find_cover, is_news, mark_draft, say_data_day, write_document
from tequio.reports.queries.reports import find_edition
from tequio.reports.queries.shaping import shape_parts
from tequio.reports.queries.showing import show_parts
from tequio.reports.views.files import answer_document
from tequio.reports.views.finding import find_own_report
from tequio.reports.vocab import PATIENT_SECONDS
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_draft(request: Request, public_id: str) -> HttpResponse:
    """Show the next version with what it lacks; while its data are gathered, how far that is."""
    report = find_own_report(request, public_id)
    draft = report.draft
    told: dict[str, Any] = {"report": report, "draft": draft, "all_reports": REPORTS.link(request)}
    waited = (now() - draft.asked_at).total_seconds() if draft.asked_at else None
    is_coming = waited is not None and waited < PATIENT_SECONDS
    if is_coming or not draft.data_on:
        answer = keep_private(page(request, "reports/waiting.html", **told, is_coming=is_coming, n=draft.done + 1))
        if is_coming:
            answer["Refresh"] = "1"
        return answer
    return page(request, "reports/draft.html", **told, **_review_draft(draft))


def _review_draft(draft: Draft) -> dict[str, Any]:
    document, moved = write_document(draft, with_prompts=True), passages.find_moved(draft)
    parts: list[dict[str, Any]] = [part | {"moved": moved.get(part["key"])} for part in show_parts(document)]
    return {
        "document": document,
        "parts": parts,
        "cover": find_cover(document),
        "stamp": say_data_day(document),
        "to_read": [part for part in parts if part["moved"]],
        "unwritten": sum(bool(part["prompt"]) and not part["words"] for part in parts),
        "gaps": [Link(*gap) for chapter in passages.list_chapters(draft) for gap in chapter.gaps],
        "unprintable": find_unprintable(draft.title + "".join(part["heading"] + part["words"] for part in parts)),
        "strays": passages.list_strays(draft),
        "is_news": is_news(draft, find_edition(draft.report)),
        "is_empty": not write_document(draft)["parts"],
        "seen": mark_draft(draft),
    }


@login_required
@require_POST
def renew_data(request: Request, public_id: str) -> HttpResponse:
    """Bring the data of today: at once, or by the worker."""
    report = find_own_report(request, public_id)
    with showing_refusals(request):
        if report.template.is_long:
            actions.ask_for_data(report=report, actor=request.actor, at=now())
            tasks.collect_report.enqueue(report_id=report.pk)
        elif actions.renew_report(report=report, actor=request.actor, at=now()):
            messages.success(request, _("The data were updated. Your text is as you left it."))
        else:
            messages.info(request, _("Nothing changed: the site says the same as before."))
    return redirect(report.draft_url)


@login_required
def write_passage(request: Request, public_id: str, key: str) -> HttpResponse:
    """Write the words of a chapter, beside its data."""
    report = find_own_report(request, public_id)
    draft = report.draft
    chapter = _need_chapter(request, draft, key)
    part = {"level": 1, "words": passages.read_words(draft, key), "blocks": chapter.blocks}
    return answer_form(
        request,
        forms.PassageForm(posted(request), request.FILES, draft=draft, chapter=chapter),
        partial(actions.write_passage, report=report, key=key, is_rich=True),
        title=chapter.heading,
        back=Link(report.title, f"{report.draft_url}#{key}"),
        done=_("Your text was saved."),
        template="reports/passage.html",
        report=report,
        part=show_parts({"id": report.urn, "parts": shape_parts(report.urn, [part])})[0],
        moved=passages.find_moved(draft).get(key),
        before=draft.words.get(key, {}).get("before"),
    )


def _need_chapter(request: Request, draft: Draft, key: str) -> passages.Chapter:
    """Words that are sent to a chapter that is gone come back in their form, with what the action says."""
    chapter = passages.find_writable(draft).get(key)
    if not chapter and request.method != "POST":
        raise Http404
    return chapter or passages.recall_chapter(draft, key)


@login_required
@require_safe
def download_draft(request: Request, public_id: str, shape: str) -> HttpResponseBase:
    """Hand over the draft; a file to edit also has the chapters that wait for words."""
    report = find_own_report(request, public_id)
    if not report.draft.data_on:
        return redirect(report.draft_url)
    document = write_document(report.draft, with_prompts=shape != "pdf")
    return answer_document(request, report, document, shape, name=f"{report.slug}-borrador", is_open=False)
