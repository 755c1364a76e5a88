"""Reporting periods: what they are, who has reported, what they held when they closed, what moved between two."""

from __future__ import annotations

from datetime import datetime, timedelta
from fractions import Fraction
from functools import partial
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.plans.models import ActionPlan
from tequio.record import queries as record
from tequio.tracking import actions, exports, policies, queries
from tequio.tracking.forms import (
    AnswerersForm,
    CloseForm,
    LinkRulesForm,
    PeriodReportForm,
    RulesForm,
    SpanCorrectionForm,
    SpanForm,
)
from tequio.tracking.models import Period, Rules
from tequio.tracking.progress import Figures
from tequio.tracking.queries.aspects import aspects_of_period
from tequio.tracking.verdict import format_late_steps
from tequio.tracking.views.asked import plan_of
from tequio.tracking.views.downloads import hand_over_records
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def periods(request: Request, public_id: str, slug: str) -> HttpResponse:
    """List the reporting periods of a plan; fix one more."""
    found = plan_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    form = _span_form(found, posted(request))
    if form.is_valid():
        with form.showing_refusals():
            return _lay_periods(request, found, [form.span])
    return _show_periods(request, found, form)


@require_POST
def suggest(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Fix the periods that the rules of the place suggest."""
    found = plan_of(request, public_id)
    with showing_refusals(request):
        return _lay_periods(request, found, queries.suggested_periods(found, clock.now()))
    return _show_periods(request, found, _span_form(found))


def period(request: Request, public_id: str, slug: str, period_id: str) -> HttpResponse:
    """Show a period: who has reported while it is open, what it held once it closed."""
    plan, found = _find_period(request, public_id, period_id)
    return canonical(request, plan, slug) or _show_period(request, found)


def correct(request: Request, public_id: str, slug: str, period_id: str) -> HttpResponse:
    """Correct the name or the days of a period."""
    (plan, found), at = _find_period(request, public_id, period_id), clock.now()
    require(policies.can_correct_period(request.actor, found))
    earliest, today = queries.earliest_deadline(plan, at), request.jurisdiction.day_of(at)
    return answer_form(
        request,
        SpanCorrectionForm(posted(request), period=found, earliest=earliest, today=today),
        partial(actions.correct_period, period=found),
        title=_("Correct this period"),
        lede=_("Its page will say what it said before. Each institution sees the new days among its tasks."),
        back=Link(found, reverse("tracking:period", args=[request.jurisdiction.slug, public_id, plan.slug, period_id])),
        done=_("The change was saved."),
    )


@require_POST
def report(request: Request, public_id: str, slug: str, period_id: str) -> HttpResponse:
    """Send the report of one's institution."""
    _plan, found = _find_period(request, public_id, period_id)
    at = clock.now()
    form = PeriodReportForm(
        request.POST, owed=_find_owed(request, found, at) or _nothing_owed(request, found), prefix="report"
    )
    if form.is_valid():
        with form.showing_refusals():
            actions.send_report(period=found, **form.values, actor=request.actor, at=at)
            messages.success(
                request, _("Your institution’s report is public. You can correct it until the period closes.")
            )
            return redirect("tracking:period", request.jurisdiction.slug, public_id, slug, period_id)
    return _show_period(request, found, report_form=form)


@require_POST
def close(request: Request, public_id: str, slug: str, period_id: str) -> HttpResponse:
    """Close a period for ever."""
    _plan, found = _find_period(request, public_id, period_id)
    at = clock.now()
    require(policies.can_close_period(request.actor, found, at))
    form = CloseForm(request.POST, has_gaps=bool(queries.missing_reports(queries.owed_in(found, at=at))))
    if form.is_valid():
        with form.showing_refusals():
            actions.close_period(period=found, **form.cleaned_data, actor=request.actor, at=at)
            messages.success(request, _("The period is closed. What it held no longer changes."))
            return redirect("tracking:period", request.jurisdiction.slug, public_id, slug, period_id)
    return _show_period(request, found, close_form=form)


def snapshot(request: Request, public_id: str, slug: str, period_id: str, form: str) -> HttpResponse:
    """Give what a period held when it closed: the very bytes that were hashed, or its milestones as CSV."""
    _plan, found = _find_period(request, public_id, period_id)
    if not found.is_closed:
        raise Http404
    if form == "csv":
        return hand_over_records(
            "csv", f"corte-{period_id}", exports.SNAPSHOT_FIELDS, exports.snapshot(found.snapshot.body)
        )
    headers = {"Content-Disposition": f'attachment; filename="corte-{period_id}.json"'}
    return HttpResponse(found.snapshot.document, content_type="application/json", headers=headers)


def compare(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Compare two closed periods of a plan."""
    found = plan_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    closed = [one for one in queries.periods_of(found) if one.is_closed]
    by_id = {one.public_id: one for one in closed}
    before = by_id.get(request.GET.get("de", "")) or (closed[-2] if len(closed) > 1 else None)
    after = by_id.get(request.GET.get("a", "")) or (closed[-1] if len(closed) > 1 else None)
    comparison = queries.compare_snapshots(before.snapshot.body, after.snapshot.body) if before and after else None
    return page(
        request,
        "tracking/period_compare.html",
        plan=found,
        closed=closed,
        before=before,
        after=after,
        comparison=comparison,
        mark=record.about(found.urn),
    )


def rules(request: Request) -> HttpResponse:
    """Show the rules by which a place follows its plans; its coordination changes them."""
    present = queries.rules_of(request.jurisdiction)
    form = RulesForm(posted(request), rules=present)
    if form.is_valid():
        with form.showing_refusals():
            actions.change_rules(
                jurisdiction=request.jurisdiction, **form.cleaned_data, actor=request.actor, at=clock.now()
            )
            messages.success(request, _("The rules changed, and everybody can read since when."))
            return redirect(request.path)
    return _show_rules(request, present, form=form)


@require_POST
def link_rules(request: Request) -> HttpResponse:
    """Change how the links of a place are checked; what is wrong is shown on the page of all its rules."""
    present = queries.rules_of(request.jurisdiction)
    form = LinkRulesForm(request.POST, rules=present)
    if form.is_valid():
        with form.showing_refusals():
            actions.change_link_rules(
                jurisdiction=request.jurisdiction, **form.cleaned_data, actor=request.actor, at=clock.now()
            )
            messages.success(request, _("The rules changed, and everybody can read since when."))
            return redirect("tracking:rules", request.jurisdiction.slug)
    require(policies.can_change_rules(request.actor, request.jurisdiction))
    return _show_rules(request, present, links_form=form)


@require_POST
def answerers(request: Request) -> HttpResponse:
    """Change who answers for milestones; what is wrong is shown on the page of all rules."""
    present = queries.rules_of(request.jurisdiction)
    form = AnswerersForm(request.POST, rules=present)
    if form.is_valid():
        with form.showing_refusals():
            actions.change_answerers(
                jurisdiction=request.jurisdiction, **form.cleaned_data, actor=request.actor, at=clock.now()
            )
            messages.success(request, _("The rules changed, and everybody can read since when."))
            return redirect("tracking:rules", request.jurisdiction.slug)
    require(policies.can_change_rules(request.actor, request.jurisdiction))
    return _show_rules(request, present, answerers_form=form)


def _show_rules(request: Request, present: Rules, **bound: Any) -> HttpResponse:
    """Show every rule; to whoever may change them, each form, with the one that was refused in its place."""
    forms: dict[str, Any] = {}
    if policies.can_change_rules(request.actor, request.jurisdiction):
        forms = {
            "form": RulesForm(rules=present),
            "answerers_form": AnswerersForm(rules=present),
            "links_form": LinkRulesForm(rules=present),
        } | bound
    return page(request, "tracking/rules.html", rules=present, answerers=queries.name_answerers(present), **forms)


def _span_form(plan: ActionPlan, data: Any = None) -> SpanForm:
    return SpanForm(data, earliest=queries.earliest_deadline(plan, clock.now()))


def _lay_periods(request: Request, plan: ActionPlan, spans: list[queries.Span]) -> HttpResponse:
    actions.lay_periods(plan=plan, spans=spans, actor=request.actor, at=clock.now())
    messages.success(request, _("The periods are set: each institution sees when its report is due."))
    return redirect("tracking:periods", request.jurisdiction.slug, plan.public_id, plan.slug)


def _show_periods(request: Request, plan: ActionPlan, form: SpanForm) -> HttpResponse:
    may_lay = policies.can_lay_periods(request.actor, plan)
    rows = list(queries.periods_of(plan))
    return page(
        request,
        "tracking/periods.html",
        plan=plan,
        rows=rows,
        form=form if may_lay else None,
        suggested=queries.suggested_periods(plan, clock.now()) if may_lay else [],
        may_compare=sum(one.is_closed for one in rows) > 1,
        today=plan.jurisdiction.day_of(clock.now()),
        mark=record.about(plan.urn),
    )


def _show_closed_period(request: Request, period: Period, context: dict[str, Any]) -> HttpResponse:
    body = period.snapshot.body
    context["steps"] = queries.list_closed_steps(body)
    late, unreported = (sum(one[name] for one in context["steps"]) for name in ("is_late", "is_late_unreported"))
    context["whole"] = Figures(*(Fraction(body[name]) for name in ("reported", "verified", "unknown")))
    context["lateness"] = format_late_steps(late, unreported)
    context["aspects"] = aspects_of_period(period, request.actor)
    return page(request, "tracking/period_closed.html", body=body, missing=queries.link_gaps(body), **context)


def _show_period(request: Request, period: Period, **bound: Any) -> HttpResponse:
    at = clock.now()
    context: dict[str, Any] = {"plan": period.plan, "period": period, "mark": record.about(period.plan.urn)}
    if period.is_closed:
        return _show_closed_period(request, period, context)
    owed, today = queries.owed_in(period, at=at), period.plan.jurisdiction.day_of(at)
    mine = _find_owed(request, period, at) if policies.can_send_report(request.actor, period, at) else None
    return page(
        request,
        "tracking/period.html",
        owed=[one for one in owed if one.is_owed or one.report],
        mine=mine,
        report_form=bound.get("report_form") or (PeriodReportForm(None, owed=mine, prefix="report") if mine else None),
        is_open=period.is_open(on=today),
        may_correct=policies.can_correct_period(request.actor, period),
        is_due=period.closes_on < today,
        **_show_closing(request, period, at, owed, bound.get("close_form")),
        **context,
    )


def _show_closing(
    request: Request, period: Period, at: datetime, owed: list[queries.Owed], form: CloseForm | None
) -> dict[str, Any]:
    """Return, to whoever closes a period, the form and what it would lack; before its time, from when on."""
    if policies.can_close_period(request.actor, period, at):
        gaps = queries.missing_reports(owed)
        return {"gaps": gaps, "close_form": form or CloseForm(has_gaps=bool(gaps))}
    may_later = policies.can_lay_periods(request.actor, period.plan)
    return {"closes_from": period.closes_on + timedelta(days=1)} if may_later else {}


def _find_owed(request: Request, period: Period, at: Any) -> queries.Owed | None:
    if not isinstance(request.actor, Officer):
        return None
    return next(iter(queries.owed_in(period, at=at, institution=request.actor.institution_id)), None)


def _nothing_owed(request: Request, period: Period) -> queries.Owed:
    """Return that somebody owes nothing: the action says why they may not report."""
    institution = request.actor.office.institution if isinstance(request.actor, Officer) else None
    return queries.Owed(institution, (), None, {}, period)  # type: ignore[arg-type]


def _find_period(request: Request, public_id: str, period_id: str) -> tuple[ActionPlan, Period]:
    plan = plan_of(request, public_id)
    found = get_object_or_404(queries.periods_of(plan), public_id=period_id)
    found.plan = plan
    return plan, found
