"""Gatherings: the list, one of them, and writing them."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.gatherings import actions, exports, forms, policies, queries
from tequio.gatherings.lists import GATHERINGS
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries.process import describe_process
from tequio.kit import clock
from tequio.kit.days import write_period
from tequio.kit.part import leads_on
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import WithdrawalForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import COPIED, Link

PER_PAGE = 20
_PARTS = ("attendance", "moments", "lessons", "tasks")
_TYPES = {"csv": "text/csv; charset=utf-8", "json": "application/json; charset=utf-8"}


@require_safe
def gathering(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a gathering: when and where, who took part, what everybody takes away."""
    found = _find_gathering(request, public_id)
    if slug != found.slug:
        return redirect(found, permanent=True)
    return _show_gathering(request, found)


def _show_gathering(request: Request, found: Gathering) -> HttpResponse:
    tasks, lessons = queries.split_tasks(found)
    host = queries.host_of(found)
    return page(
        request,
        "gatherings/gathering.html",
        gathering=found,
        host=host,
        process=describe_process(found, host, clock.now()),
        count=queries.headcount(found),
        moments=found.moments.all(),
        parties=queries.find_named(found.jurisdiction, found.parties.splitlines()),
        tasks=tasks,
        lessons=queries.group_by_kind(lessons),
        about=queries.gathering_topics(found, request.actor),
        panels=queries.panels_of(found, request.actor, clock.now()),
        is_coming=found.is_coming(clock.now()),
        **_read_rights(request, found),
        mark=record.about(found.urn) if found.is_public else None,
    )


def _read_rights(request: Request, found: Gathering) -> dict[str, Any]:
    may_withdraw = policies.can_withdraw_report(request.actor, found)
    return {
        "buttons": PAGES.offer(request, found),
        "may_report": policies.can_report_gathering(request.actor, found, clock.now()),
        "report_stays": policies.find_withdrawal_obstacle(found) if may_withdraw else "",
    }


@require_safe
def text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    found = _find_gathering(request, public_id)
    if not found.is_public:
        raise Http404
    return answer_file("json", found.slug, queries.write_text(found)[0])


@require_safe
def download_report(request: Request, public_id: str) -> HttpResponse:
    """Hand over the minute or the report of a gathering as a PDF."""
    found = _find_gathering(request, public_id)
    if not found.is_reported:
        raise Http404
    frozen = host.read_pdf() if (host := queries.host_of(found)) else None
    return answer_file("pdf", found.slug, frozen or exports.write_report(found))


@login_required
def create(request: Request) -> HttpResponse:
    """Write down a gathering, or the copy of another."""
    place = request.jurisdiction
    require(policies.can_manage_gatherings(request.actor, place))
    like = queries.find_gathering(request, copied) if (copied := request.GET.get(COPIED)) else None
    return answer_form(
        request,
        forms.GatheringForm(posted(request), jurisdiction=place, like=like),
        partial(actions.WORKFLOW.draft, jurisdiction=place),
        title=_("Copy “%(title)s”") % {"title": like} if like else _("Add an event"),
        back=GATHERINGS.link(request),
        done=_("It was written down."),
        then=redirect,
    )


@login_required
def edit(request: Request, public_id: str) -> HttpResponse:
    """Change when, where or what for."""
    found = _find_gathering(request, public_id)
    require(policies.can_edit_gathering(request.actor, found))
    if request.method == "GET" and (host := queries.host_of(found)) and leads_on(host.edit_url):
        return redirect(host.edit_url)
    form = forms.GatheringForm(posted(request), jurisdiction=request.jurisdiction, gathering=found)
    save, back = partial(actions.WORKFLOW.change, item=found), Link(found, found.get_absolute_url())
    told = [] if form.asks_of_move() else queries.warn_of_mails(found, clock.now())
    return answer_form(
        request, form, save, title=found.title, warnings=told, back=back, done=_("It was saved."), then=redirect
    )


@login_required
def report(request: Request, public_id: str) -> HttpResponse:
    """Tell what happened."""
    found = _find_gathering(request, public_id)
    require(policies.can_report_gathering(request.actor, found, clock.now()))
    host = queries.host_of(found)
    if request.method == "GET" and host and (own_form := host.find_report_form()):
        return redirect(own_form)
    return _answer_report(request, found, host)


def _answer_report(request: Request, found: Gathering, host: queries.Host | None) -> HttpResponse:
    data, offered = forms.report_data(request.POST), queries.offer_counts(found)
    form = forms.ReportForm(data, gathering=found, host=host)
    tables = (*forms.rows_of(found, data, offered), *forms.task_rows(found, data))
    if "more" not in request.POST and form.is_valid() and all(one.is_valid() for one in tables):
        told: dict[str, Any] = form.arguments | {
            name: one.cleaned_data for name, one in zip(_PARTS, tables, strict=False)
        }
        with form.showing_refusals():
            publish = host.report if host else actions.report_gathering
            publish(gathering=found, **told, actor=request.actor, at=clock.now())
            messages.success(request, _("Published: everybody can read what happened."))
            return redirect(found)
    people = _count_people(found, offered)
    shown: dict[str, Any] = dict(zip(_PARTS, tables, strict=False), tables=tables, people=people, offered=offered)
    shown["doubles"] = sum(queries.door_doubles.ask(found)) if offered else 0
    return page(request, "gatherings/report.html", gathering=found, form=form, **shown)


@login_required
def withdraw_report(request: Request, public_id: str) -> HttpResponse:
    """Take a report off the wrong event."""
    found, title = _find_gathering(request, public_id), _("Withdraw the report")
    require(policies.can_withdraw_report(request.actor, found))
    told = {"people": queries.headcount(found).total, "lessons": len(found.lessons.all())}
    goes = _("Its text and its figures are deleted. People counted: %(people)s. Lessons: %(lessons)s.") % told
    obstacle, copy = policies.find_withdrawal_obstacle(found), _("Download it first, to copy it to the right event")
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.withdraw_report, gathering=found),
        title=title,
        lede=_("For a report on the wrong event. This one stays public, and says that it had a report."),
        warnings=[] if obstacle else [Link(goes, ""), Link(copy, found.address("report_pdf"))],
        obstacle=obstacle,
        button=title,
        is_danger=True,
        back=Link(found, found.get_absolute_url()),
        done=_("It was withdrawn."),
    )


def _word_step(found: Gathering, step: str) -> dict[str, Any]:
    """Return what the page of a step says of an event: it is announced and cancelled, and people are told."""
    if step == "publish":
        return {
            "title": _("Announce it with this date: %(day)s?") % {"day": write_period(found.on, found.precision)},
            "lede": _("From then on it can be corrected or cancelled with a public reason, and not deleted."),
            "button": _("Announce the event"),
        }
    told = queries.warn_of_mails(found, clock.now())
    if step == "withdraw":
        title = _("Cancel “%(title)s”") % {"title": found.title}
        return {"title": title, "warnings": told, "button": _("Cancel the event"), "done": _("It was cancelled.")}
    is_past = _("Its date has passed, so nobody is told until you give it a new one.")
    return {
        "title": _("Take back the cancellation"),
        "lede": _("The event is announced again, with its date and its list. Its page will say that it was cancelled."),
        "warnings": told if found.is_coming(clock.now()) else [Link(is_past, "")],
        "button": _("Take back the cancellation"),
        "done": _("The event is announced again."),
    }


def _find_gathering(request: Request, public_id: str) -> Gathering:
    visible = queries.with_details(queries.gatherings_of(request.jurisdiction, request.actor))
    return get_object_or_404(visible, public_id=public_id)


def _count_people(gathering: Gathering, offered: Mapping[str, Mapping[str, int]]) -> int:
    return queries.headcount(gathering).total + sum(sum(row.values()) for row in offered.values())


PAGES = WorkflowPages(
    actions.WORKFLOW, _find_gathering, lambda request, public_id: GATHERINGS.link(request).url, words=_word_step
)
