"""Every change of who watches whom. Each locks its place, so that two at once close no circle."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason, take_source
from tequio.people import policies
from tequio.people.models import Institution, JudgingRule, Jurisdiction, OversightLine
from tequio.people.oversight import events
from tequio.people.oversight.vocab import CORRECTABLE
from tequio.people.queries.lines import Chart, oversight_lines
from tequio.people.vocab import CIRCLE, LineKind, Reach
from tequio.record.actions import record


@transaction.atomic
def state_line(
    *, institution: Institution, kind: str, other: Institution, values: Mapping[str, Any], actor: Actor, at: datetime
) -> OversightLine:
    """Publish how an institution stands to another. `values` has starts_on and source, perhaps ends_on, source_url."""
    place = lock_row(Jurisdiction.objects, institution.jurisdiction_id)
    require(policies.can_manage_institutions(actor, place))
    both = Institution.objects.listed().filter(jurisdiction=place).in_bulk([institution.pk, other.pk])
    if len({one.current_id for one in both.values()}) < 2:
        raise Refused("other", _("Choose two different institutions from this government's public directory."))
    if kind not in LineKind.values:
        raise Refused("kind", _("Choose one of the list."))
    institution, other = both[institution.pk].current, both[other.pk].current
    line = OversightLine(jurisdiction=place, institution=institution, kind=kind, other=other)
    _save_line(line, values, at)
    record(events.OversightLineStated(**_tell_line(line)), actor=actor, at=at)
    return line


@transaction.atomic
def correct_oversight_line(
    *,
    line: OversightLine,
    values: Mapping[str, Any],
    reason: str,
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> OversightLine:
    """Correct, end, withdraw or restore a line, with a reason that is published. A reason alone changes nothing."""
    place = lock_row(Jurisdiction.objects, line.jurisdiction_id)
    require(policies.can_manage_institutions(actor, place))
    line = reload_row(oversight_lines(), line.pk)
    line.jurisdiction = place
    before, cited = _tell_line(line), {"source": line.source, "source_url": line.source_url}
    _save_line(line, values, at)
    if _tell_line(line) == before:
        return line
    if revision not in (None, len(line.changes)):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    reason = take_reason(reason)
    line.changes.append({"on": place.day_of(at).isoformat(), "reason": reason, **cited})
    line.save(update_fields=["changes"])
    record(events.OversightLineCorrected(**_tell_line(line), why=hash_text(reason)), actor=actor, at=at)
    return line


@transaction.atomic
def set_judging_rule(
    *, jurisdiction: Jurisdiction, reach: str, reason: str, actor: Actor, at: datetime
) -> JudgingRule | None:
    """Say who is no second person in a place, with a reason that is published; None if that was its rule already."""
    place = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_change_jurisdiction(actor, place))
    if reach not in Reach.values:
        raise Refused("reach", _("Choose one of the list."))
    if reach == Chart(place.pk).reach:
        return None
    today = place.day_of(at)
    rule = JudgingRule.objects.create(jurisdiction=place, reach=reach, reason=take_reason(reason), set_on=today)
    fact = events.JudgingRuleSet(
        tenant=place.urn, subject=place.urn, rule=rule.urn, reach=reach, set_on=today, why=hash_text(rule.reason)
    )
    record(fact, actor=actor, at=at)
    return rule


def _save_line(line: OversightLine, values: Mapping[str, Any], at: datetime) -> None:
    """Write a line, and refuse it if it repeats another or closes a circle; one that only shrinks does neither."""
    first, last = (line.starts_on, line.last_day) if line.pk and not line.is_withdrawn else (date.max, date.min)
    for name in values.keys() & CORRECTABLE:
        setattr(line, name, values[name])
    line.source, line.source_url = take_source(line.source, line.source_url)
    if not line.starts_on or line.starts_on > line.jurisdiction.day_of(at):
        raise Refused("starts_on", _("Give today or an earlier day: a relation is stated once it holds."))
    if line.ends_on and line.ends_on < line.starts_on:
        raise Refused("ends_on", _("The last day cannot come before the first."))
    line.save()
    if not line.is_withdrawn and (line.starts_on < first or line.last_day > last):
        _check_line(line, Chart(line.jurisdiction_id))


def _check_line(line: OversightLine, chart: Chart) -> None:
    def read_ends(one: OversightLine) -> tuple[int, str, int]:
        return one.institution.current_id, one.kind, one.other.current_id

    if line.last_day < line.starts_on:
        raise Refused("starts_on", _("One of the two had ended by that day: choose its successor."))
    twins = (one for one in chart.lines if one != line and read_ends(one) == read_ends(line))
    if any(one.starts_on <= line.last_day and line.starts_on <= one.last_day for one in twins):
        raise Refused(None, _("This relation is already stated for some of those days: correct that one."))
    if line.kind == LineKind.BELONGS_TO and (circle := chart.find_circle(line.institution.current_id)):
        raise Refused("other", CIRCLE % {"lines": circle.say()})


def _tell_line(line: OversightLine) -> dict[str, Any]:
    return {
        "tenant": line.jurisdiction.urn,
        "subject": line.jurisdiction.urn,
        "line": line.urn,
        "institution": line.institution.urn,
        "other": line.other.urn,
        **{name: getattr(line, name) for name in ("kind", "starts_on", "ends_on", "is_withdrawn")},
        "source": hash_text(line.source),
        "source_url": line.source_url and hash_text(line.source_url),
    }
