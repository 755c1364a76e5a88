"""Reporting periods: which there are, who owes a report, and what each must explain."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from tequio.kit import clock, month
from tequio.kit.articles import fill_sentence
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.people.vocab import Sector
from tequio.plans.models import ActionPlan, Milestone
from tequio.plans.vocab import State
from tequio.tracking.models import Period, PeriodReason, PeriodReport
from tequio.tracking.queries.answering import answering
from tequio.tracking.queries.rows import LeafRow, leaves
from tequio.tracking.queries.rules import rules_of
from tequio.tracking.vocab import Status

# Who owes a report; anybody else who answers for something may send one.
PUBLIC_SECTORS = (Sector.GOVERNMENT, Sector.AUTONOMOUS, Sector.OVERSIGHT)


@dataclass(frozen=True)
class Span:
    """A period to be fixed."""

    name: str
    starts_on: date
    ends_on: date
    opens_on: date
    closes_on: date


@dataclass(frozen=True)
class Owed:
    """What an institution must tell of a period: its milestones, which of them need a reason, and what it sent."""

    institution: Institution
    rows: Sequence[LeafRow]
    report: PeriodReport | None
    reasons: Mapping[int, str]
    period: Period

    @property
    def rows_to_explain(self) -> list[LeafRow]:
        return [row for row in self.rows if needs_reason(row, self.period)]

    @property
    def unexplained_rows(self) -> list[LeafRow]:
        """What has no reason yet, in what the institution sent."""
        return [row for row in self.rows_to_explain if not self.reasons.get(row.milestone.pk)]

    @property
    def is_missing(self) -> bool:
        """It sent nothing, or what it sent does not explain what happened since."""
        return self.report is None or bool(self.unexplained_rows)

    @property
    def gap(self) -> str:
        """What is missing, in words."""
        if self.report is None:
            return fill_sentence(_("%(who)s has not reported"), {"who": self.institution})
        what = "; ".join(row.milestone.short for row in self.unexplained_rows)
        return fill_sentence(_("%(who)s does not explain: %(what)s"), {"who": self.institution, "what": what})

    @property
    def is_owed(self) -> bool:
        return self.institution.sector in PUBLIC_SECTORS and self.institution.ended_on is None


def needs_reason(row: LeafRow, period: Period) -> bool:
    """Tell whether a milestone has not started when it should have, or advances little.

    Little: stuck, incomplete, late, past the date agreed first, or below half of its number (OGP's "limited").
    """
    if row.status == Status.FINISHED or row.is_unknown:
        return False
    if row.status == Status.NOT_STARTED:
        begins_on = row.milestone.begins_on
        return begins_on is None or begins_on <= period.ends_on
    is_low = row.percent is not None and row.percent < 50
    return row.status in (Status.STUCK, Status.INCOMPLETE) or row.is_late or row.is_overdue or is_low


def may_need_reason(period: Period, on: date) -> Q:
    """Keep at least the milestones of which needs_reason() holds, so that thousands of others need not be read."""
    is_later = Q(start__gt=period.ends_on) | Q(start=None, key_action__start__gt=period.ends_on)
    is_past = Q(end__lt=on) | Q(end=None, key_action__end__lt=on) | Q(original_ends_on__lt=on)
    is_low = Q(target__gt=0) & (Q(standing__value=None) | Q(target__gte=F("standing__value") * 2))
    return (
        (Q(standing=None) | Q(standing__status=Status.NOT_STARTED)) & ~is_later
        | Q(standing__status=Status.IN_PROGRESS) & (is_past | is_low)
        | Q(standing__status__in=(Status.STUCK, Status.INCOMPLETE))
    )


def periods_of(plan: ActionPlan) -> QuerySet[Period]:
    """Return the periods of a plan in order, with their snapshot."""
    return Period.objects.filter(plan=plan).select_related("snapshot").order_by("starts_on")


def public_leaves(plan: ActionPlan) -> QuerySet[Milestone]:
    """Return the milestones of the public commitments of a plan."""
    return Milestone.objects.filter(commitment__plan=plan, commitment__state=State.PUBLISHED)


def is_reporting(institution: int, plan: ActionPlan) -> bool:
    """Tell whether an institution answers for anything public in a plan."""
    return public_leaves(plan).filter(answering(institution)).exists()


def owed_in(period: Period, *, at: datetime, institution: int | None = None) -> list[Owed]:
    """Return what every institution that is responsible for something must tell, or one of them; by name."""
    return _gather_owed(period, leaves(public_leaves(period.plan), at=at), institution, reports_of(period))


def owed_for(period: Period, rows: Iterable[LeafRow]) -> list[Owed]:
    """Return the same of every institution, from the rows of the plan that were read already."""
    return _gather_owed(period, rows, None, reports_of(period))


def _gather_owed(
    period: Period, rows: Iterable[LeafRow], institution: int | None, reports: Mapping[int, PeriodReport]
) -> list[Owed]:
    by_body: dict[int, list[LeafRow]] = defaultdict(list)
    bodies: dict[int, Institution] = {}
    reasons = reasons_of(reports.values())
    for row in rows:
        for body in _find_reporters(row, period, {key: reasons.get(key, {}) for key in reports} if row.turns else {}):
            key = body.pk
            if institution in (None, key):
                bodies[key] = body
                by_body[key].append(row)
    for key, sent in reports.items():  # what an institution sent stays, though it has ended
        if sent.institution.ended_on and institution is None:
            bodies[key] = sent.institution
    return [
        Owed(body, by_body[key], reports.get(key), reasons.get(key, {}), period)
        for key, body in sorted(bodies.items(), key=lambda one: one[1].name)
    ]


def _find_reporters(row: LeafRow, period: Period, told: Mapping[int, Mapping[int, str]]) -> set[Institution]:
    """Return who tells of a milestone. A successor need not tell again what was `told` of a period before its time."""
    named = {party.institution.current for party in row.answerers if party.institution}
    heirs: set[Institution] = set()
    for turn in row.turns:
        reasons = told.get(turn.former.pk)
        if reasons is not None:
            named.add(turn.former)
        is_told = reasons is not None and (row.milestone.pk in reasons or not needs_reason(row, period))
        is_settled = turn.former in heirs or (is_told and period.ends_on < turn.inheritance.since)
        if is_settled and not turn.is_shared:
            heirs.add(turn.successor)
    return named - {one for one in heirs if one.pk not in told}


def missing_reports(owed: Iterable[Owed]) -> list[Owed]:
    """Keep what public bodies still had to tell of a period."""
    return [one for one in owed if one.is_owed and one.is_missing]


def reports_of(period: Period) -> dict[int, PeriodReport]:
    """Return the last report of each institution."""
    sent = PeriodReport.objects.filter(period=period).select_related("institution", "office")
    return {one.institution.current_id: one for one in sent.order_by("at", "pk")}


def reasons_of(reports: Iterable[PeriodReport]) -> dict[int, dict[int, str]]:
    """Return what some reports explain: institution, then milestone, then words."""
    found: dict[int, dict[int, str]] = defaultdict(dict)
    bodies = {one.pk: one.institution.current_id for one in reports}
    rows = PeriodReason.objects.filter(report__in=bodies)
    for report, leaf, text in rows.values_list("report", "milestone", "text"):
        found[bodies[report]][leaf] = text
    return found


def earliest_deadline(plan: ActionPlan, at: datetime) -> date:
    """Return the first day by which reports of a period that is fixed at a moment may be due."""
    return plan.jurisdiction.day_of(at) + timedelta(days=max(1, rules_of(plan.jurisdiction).report_days))


def suggested_periods(plan: ActionPlan, at: datetime | None = None, *, months: int = 0) -> list[Span]:
    """Cut a plan into periods as its place's rules say (half-years, if it set nothing), leaving out those it has.

    What is over by `at` (now, if left out) gets the same days to report, from then on. `months` is another length.
    """
    rules, earliest = rules_of(plan.jurisdiction), earliest_deadline(plan, at or clock.now())
    taken = [(one.starts_on, one.ends_on) for one in periods_of(plan)]
    last = plan.ends_on
    found, start, length = [], plan.start, max(1, months or rules.period_months)
    while start <= last:
        turn = (start.month - 1) // length * length + length  # its last month, counted from January
        end = min(month.last_day(start.year + (turn - 1) // 12, (turn - 1) % 12 + 1), last)
        if not any(start <= until and since <= end for since, until in taken):
            opens, due = end + timedelta(days=1), end + timedelta(days=max(1, rules.report_days))
            named = _("From %(first)s to %(last)s") % {"first": f"{start:%m/%Y}", "last": f"{end:%m/%Y}"}
            found.append(Span(named, start, end, opens, max(due, earliest)))
        start = end + timedelta(days=1)
    return found


def periods_due(institution: int, *, on: date, jurisdiction: int) -> QuerySet[Period]:
    """Return the open periods of public plans that wait for an institution's report, the first due first.

    One that has a report waits while it is missing something, by the rule that closes the period.
    """
    opened = Period.objects.filter(
        plan__state=State.PUBLISHED, plan__jurisdiction=jurisdiction, closed_at__isnull=True, opens_on__lte=on
    )
    opened = opened.filter(plan__reported_until=None).select_related("plan__jurisdiction")
    if not opened.exists():
        return opened.none()
    mine = Milestone.objects.filter(answering(institution), commitment__state=State.PUBLISHED)
    found = opened.filter(Exists(mine.filter(commitment__plan=OuterRef("plan"))))
    sent = PeriodReport.objects.filter(
        Q(institution__in=institution_and_merged(institution)) | Q(institution__ended_on__isnull=False)
    )
    rows = found.annotate(is_told=Exists(sent.filter(period=OuterRef("pk"))))
    due = [one.pk for one in rows if not (one.is_told and _is_settled(one, mine, institution, on))]
    return opened.filter(pk__in=due).order_by("closes_on", "pk")


def _is_settled(period: Period, mine: QuerySet[Milestone], institution: int, on: date) -> bool:
    """Tell whether an institution's report lacks nothing, or one whose work it inherited has told it all."""
    mine, reports = mine.filter(commitment__plan=period.plan_id), reports_of(period)
    if report := reports.get(institution):
        explained = report.reasons.exclude(text="").values("milestone")
        mine = mine.filter(may_need_reason(period, on)).exclude(pk__in=explained)
    elif not mine.filter(commitment__is_inherited=True).exists():
        return False
    rows = leaves(mine, at=datetime.combine(on, time(12), UTC))  # that day, in any place
    if rows and (owed := _gather_owed(period, rows, institution, reports)):
        return not owed[0].is_missing
    return bool(report) or any(row.turns for row in rows)


def periods_to_close(jurisdiction: int, *, on: date) -> QuerySet[Period]:
    """Return the periods whose reports were due and that nobody has closed, the oldest first."""
    found = Period.objects.filter(plan__jurisdiction=jurisdiction, plan__state=State.PUBLISHED, closes_on__lt=on)
    return found.filter(closed_at__isnull=True).select_related("plan__jurisdiction").order_by("closes_on", "pk")
