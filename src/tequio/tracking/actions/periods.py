"""Fixing reporting periods, reporting in them, and closing them for ever."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.kit import text
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.days import write_day
from tequio.kit.event import Proof, json_value
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.versions import read_ahead
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Milestone
from tequio.record.actions import record
from tequio.tracking import policies, queries
from tequio.tracking.actions import _telling
from tequio.tracking.events import (
    AnswerersChanged,
    LinkRulesChanged,
    PeriodClosed,
    PeriodCorrected,
    PeriodReported,
    PeriodsLaid,
    RulesChanged,
)
from tequio.tracking.models import Period, PeriodReason, PeriodReport, Rules, Snapshot
from tequio.tracking.queries import Span
from tequio.tracking.vocab import ANSWERERS, USUAL_ANSWERERS

MOST = 40  # as many urns fit into an entry of the record
LONGEST_NAME = 80
NAMED = 6  # as many things a sentence names


@transaction.atomic
def lay_periods(*, plan: ActionPlan, spans: Sequence[Span], actor: Actor, at: datetime) -> list[Period]:
    """Fix one or more reporting periods of a plan; none may overlap another.

    They may be of the past: institutions still get the place's days to report, from the day on which it is fixed.
    Raises Denied for whoever is not its coordination, and Refused for a period that cannot stand.
    """
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk)
    require(policies.can_lay_periods(actor, plan))
    if not 0 < len(spans) <= MOST:
        raise Refused(None, _("Set between 1 and %(most)s periods at a time.") % {"most": MOST})
    taken = list(Period.objects.filter(plan=plan).values_list("name", "starts_on", "ends_on"))
    earliest = queries.earliest_deadline(plan, at)
    for span in spans:
        _check_span(span, taken, earliest)
        taken.append((text.tidy(span.name), span.starts_on, span.ends_on))
    made = [
        Period.objects.create(
            plan=plan,
            name=text.tidy(one.name),
            starts_on=one.starts_on,
            ends_on=one.ends_on,
            opens_on=one.opens_on,
            closes_on=one.closes_on,
        )
        for one in spans
    ]
    fact = PeriodsLaid(
        tenant=plan.jurisdiction.urn,
        subject=plan.urn,
        periods=tuple(one.urn for one in made),
        first=min(one.starts_on for one in made),
        last=max(one.ends_on for one in made),
    )
    record(fact, actor=actor, at=at)
    return made


@transaction.atomic
def correct_period(*, period: Period, values: Mapping[str, Any], reason: str, actor: Actor, at: datetime) -> Period:
    """Correct the name or the days of a period, which keeps what it said. A deadline that has passed stays."""
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), period.plan_id)
    period, today = _lock_period(period), plan.jurisdiction.day_of(at)
    require(policies.can_correct_period(actor, period))
    before = Span(period.name, period.starts_on, period.ends_on, period.opens_on, period.closes_on)
    span = replace(before, **{**values, "name": text.tidy(values.get("name", before.name))})
    if span == before:
        return period
    is_moved = span.closes_on != before.closes_on
    if is_moved and before.closes_on < today:
        raise Refused("closes_on", _("This day has passed, so it stays: it tells who reported on time."))
    others = plan.periods.exclude(pk=period.pk).values_list("name", "starts_on", "ends_on")
    is_sooner = span.closes_on < before.closes_on
    _check_span(span, list(others), queries.earliest_deadline(plan, at) if is_sooner else date.min)
    period.corrections.append(json_value(asdict(before) | {"day": today, "reason": take_reason(reason)}))
    for name, value in asdict(span).items():
        setattr(period, name, value)
    period.save()
    days: dict[str, Any] = {"opens_on": span.opens_on, "closes_on": span.closes_on}
    fact = PeriodCorrected(**_event_fields(period), **days, corrections=encode_document(period.corrections)[1])
    record(fact, actor=actor, at=at)
    return period


class ReasonsLacking(Refused):
    """Some milestones of a report have no reason yet; the `kept` ones are saved. `milestones` are their public ids."""

    def __init__(self, lacking: Sequence[Milestone], kept: int) -> None:
        said = {"what": _join_names([one.short for one in lacking])}
        super().__init__(
            None, _("Give a reason for what has not started or has made little progress: %(what)s.") % said
        )
        self.milestones = [one.public_id for one in lacking]
        self.kept = kept


def send_report(
    *, period: Period, reasons: Mapping[str, str], summary: str = "", actor: Actor, at: datetime
) -> PeriodReport:
    """Send the report of one's institution for a period; a second one takes the place of the first.

    `reasons` gives, by the milestone's public id, why it has not started or advances little. The same again changes
    nothing. Raises Denied for whoever answers for nothing there or once it closed. While a milestone has no reason, the
    others are kept, in a transaction of their own, and ReasonsLacking is raised; with no reason at all, nothing is.
    """
    require(policies.can_send_report(actor, _find_period(period), at))
    officer = _telling.officer(actor)
    match_reasons = read_ahead(lambda: _match_reasons(_find_period(period), reasons, officer.institution_id, at))
    with transaction.atomic():
        period = _lock_period(period)
        require(policies.can_send_report(actor, period, at))
        explained, lacking = match_reasons()
        summary = text.tidy(summary)
        if lacking and not explained:
            raise ReasonsLacking(lacking, 0)
        last = PeriodReport.objects.filter(period=period, institution=officer.institution_id).first()
        if last and last.summary == summary and dict(last.reasons.values_list("milestone", "text")) == explained:
            if lacking:
                raise ReasonsLacking(lacking, len(explained))
            return last
        report = PeriodReport.objects.create(
            period=period,
            institution=officer.office.institution,
            summary=summary,
            is_late=period.plan.jurisdiction.day_of(at) > period.closes_on,
            office=officer.office,
            person=officer.user,
            at=at,
        )
        _tell_report(report, explained, actor=actor, at=at)
    if lacking:
        raise ReasonsLacking(lacking, len(explained))
    return report


def _match_reasons(
    period: Period, reasons: Mapping[str, str], institution: int, at: datetime
) -> tuple[dict[int, str], list[Milestone]]:
    """Return the reason of each milestone of an institution, by its key, and those that lack one."""
    given = {key: text.tidy(words) for key, words in reasons.items() if text.tidy(words)}
    owed = next(iter(queries.owed_in(period, at=at, institution=institution)), None)
    rows = owed.rows if owed else []
    lacking = [row.milestone for row in (owed.rows_to_explain if owed else [])]
    found = {row.milestone.pk: given[row.milestone.public_id] for row in rows if row.milestone.public_id in given}
    return found, [one for one in lacking if one.pk not in found]


def _tell_report(report: PeriodReport, explained: Mapping[int, str], *, actor: Actor, at: datetime) -> None:
    """Keep the reasons of a report, and state it."""
    leaves = Milestone.objects.in_bulk(explained)
    kept = [PeriodReason(report=report, milestone=leaves[key], text=words) for key, words in explained.items()]
    PeriodReason.objects.bulk_create(kept)
    fact = PeriodReported(
        **_event_fields(report.period),
        institution=report.institution.urn,
        reasons=len(kept),
        is_late=report.is_late,
        text=report.hash_words(kept),
    )
    record(fact, actor=actor, at=at)


def close_period(*, period: Period, reason: str = "", actor: Actor, at: datetime) -> Snapshot:
    """Close a period: what is true now is kept as one document, hashed, that nobody can change.

    `reason` is needed where a report is missing or does not explain enough: the snapshot names those gaps. Raises
    Denied for whoever may not, and Refused, naming who is missing, without that reason.
    The plan is read before the transaction, and in it only if it changed meanwhile.
    """
    reason = text.tidy(reason)
    require(policies.can_close_period(actor, _find_period(period), at))
    read_closing = read_ahead(lambda: queries.read_closing(_find_period(period), at=at))
    with transaction.atomic():
        period = _lock_period(period)
        require(policies.can_close_period(actor, period, at))
        told, missing = read_closing()
        if missing and not reason:
            says = _("It cannot close yet: %(who)s. Wait, or say why it closes with these gaps.")
            raise Refused("reason", says % {"who": "; ".join(one.gap for one in missing)})
        document, sha256 = encode_document(told | {"reason": reason})
        # A crash before the commit leaves the period open and no snapshot; both are written, or neither.
        snapshot = Snapshot.objects.create(
            period=period,
            document=document,
            sha256=sha256,
            reason=reason,
            office=_telling.officer(actor).office,
            at=at,
        )
        period.closed_at = at
        period.save(update_fields=["closed_at"])
        fact = PeriodClosed(
            **_event_fields(period),
            document=sha256,
            missing=tuple(one.institution.urn for one in missing[:MOST]),
            why=hash_text(reason) if reason else None,
            evidence=(Proof(sha256, len(document.encode()), "application/json"),),
        )
        record(fact, actor=actor, at=at)
    return snapshot


@transaction.atomic
def change_rules(
    *,
    jurisdiction: Jurisdiction,
    substantial_from: int,
    complete_from: int,
    quiet_days: int,
    period_months: int,
    report_days: int,
    actor: Actor,
    at: datetime,
) -> Rules:
    """Set the rules by which a place follows its plans; they are public, and so is their change."""
    jurisdiction = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_change_rules(actor, jurisdiction))
    if not 1 <= substantial_from <= complete_from <= 100:
        raise Refused("substantial_from", _("Write two percentages from 1 to 100, the first not above the second."))
    if not 1 <= quiet_days <= 3650:
        raise Refused("quiet_days", _("Write a number of days from 1 to 3650."))
    if not 1 <= period_months <= 12:
        raise Refused("period_months", _("Write a number of months from 1 to 12."))
    if not 1 <= report_days <= 365:
        raise Refused("report_days", _("Write a number of days from 1 to 365."))
    values: dict[str, Any] = {
        "substantial_from": substantial_from,
        "complete_from": complete_from,
        "quiet_days": quiet_days,
        "period_months": period_months,
        "report_days": report_days,
    }
    if same := Rules.objects.filter(jurisdiction=jurisdiction, **values).first():
        return same
    rules, _made = Rules.objects.update_or_create(jurisdiction=jurisdiction, defaults=values)
    record(RulesChanged(tenant=jurisdiction.urn, subject=jurisdiction.urn, **values), actor=actor, at=at)
    return rules


@transaction.atomic
def change_link_rules(
    *, jurisdiction: Jurisdiction, failing_days: int, recheck_days: int, actor: Actor, at: datetime
) -> Rules:
    """Set after how many days of failing a link is broken, and how often one that works is followed."""
    jurisdiction = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_change_rules(actor, jurisdiction))
    if not 1 <= failing_days <= 30:
        raise Refused("failing_days", _("Write a number of days from 1 to 30."))
    if not 1 <= recheck_days <= 90:
        raise Refused("recheck_days", _("Write a number of days from 1 to 90."))
    values: dict[str, Any] = {"failing_days": failing_days, "recheck_days": recheck_days}
    if same := Rules.objects.filter(jurisdiction=jurisdiction, **values).first():
        return same
    rules, _made = Rules.objects.update_or_create(jurisdiction=jurisdiction, defaults=values)
    record(LinkRulesChanged(tenant=jurisdiction.urn, subject=jurisdiction.urn, **values), actor=actor, at=at)
    return rules


@transaction.atomic
def change_answerers(*, jurisdiction: Jurisdiction, answerers: Collection[str], actor: Actor, at: datetime) -> Rules:
    """Set who answers for milestones, and so reports on them, by codes of vocab.ANSWERERS; what was reported stays."""
    jurisdiction = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_change_rules(actor, jurisdiction))
    chosen = [code for code in ANSWERERS if code in answerers]
    if not chosen or len(chosen) != len(set(answerers)):
        raise Refused("answerers", _("Choose who reports, at least one of the list."))
    rules = queries.rules_of(jurisdiction)
    if chosen == [code for code in ANSWERERS if code in (rules.answerers or USUAL_ANSWERERS)]:
        return rules
    rules, _made = Rules.objects.update_or_create(jurisdiction=jurisdiction, defaults={"answerers": chosen})
    fact = AnswerersChanged(tenant=jurisdiction.urn, subject=jurisdiction.urn, answerers=tuple(chosen))
    record(fact, actor=actor, at=at)
    return rules


def _find_period(period: Period) -> Period:
    return reload_row(Period.objects.select_related("plan__jurisdiction"), period.pk)


def _lock_period(period: Period) -> Period:
    return lock_row(Period.objects.select_related("plan__jurisdiction"), period.pk)


def _event_fields(period: Period) -> dict[str, Any]:
    return {
        "tenant": period.plan.jurisdiction.urn,
        "subject": period.plan.urn,
        "period": period.urn,
        "first": period.starts_on,
        "last": period.ends_on,
    }


def _check_span(span: Span, taken: Sequence[tuple[str, object, object]], earliest: date) -> None:
    name = text.tidy(span.name)
    if not name or text.length(name) > LONGEST_NAME:
        raise Refused("name", _("Give the period a short name."))
    if span.ends_on < span.starts_on:
        raise Refused("ends_on", _("It cannot end before it starts."))
    if span.closes_on < span.opens_on or span.closes_on < span.ends_on:
        raise Refused("closes_on", _("Reports are due after they open, and not before the period ends."))
    if span.closes_on < earliest:
        said = {"day": write_day(earliest)}
        raise Refused("closes_on", _("Institutions need their days to report: choose %(day)s, or later.") % said)
    for other, starts_on, ends_on in taken:
        if other == name:
            raise Refused("name", _("Another period of this plan has this name."))
        if starts_on <= span.ends_on and span.starts_on <= ends_on:  # type: ignore[operator]
            raise Refused("starts_on", _("It overlaps with “%(other)s”.") % {"other": other})


def _join_names(names: Sequence[str]) -> str:
    shown = "; ".join(names[:NAMED])
    more = len(names) - NAMED
    return f"{shown}; " + ngettext("and %(n)s more", "and %(n)s more", more) % {"n": more} if more > 0 else shown
