"""What the calendar of a commitment's page is told: each milestone with its words and its thread."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby

from django.utils.dates import MONTHS_3
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.month import Precision
from tequio.plans.models import Commitment
from tequio.tracking import queries, timeline
from tequio.tracking.queries.course import name_last_day
from tequio.tracking.vocab import Status
from tequio.web.loom import glyph
from tequio.web.templatetags.tequio import format_delay, period, status_word
from tequio.web.ways import Link

_HELD_BACK = (Status.STUCK, Status.INCOMPLETE)


@dataclass(frozen=True)
class StepLine:
    """One milestone. `value` is its status as the record has it; `facts` are said small, one after another."""

    name: str
    url: str
    urn: str
    value: str
    face: str
    glyph: SafeString
    status: str
    delay: str
    facts: Sequence[str]
    note: str
    speaker: Link | None
    objection: queries.Objection | None
    thread: SafeString


Sections = Sequence[tuple[str, Sequence[tuple[str, Sequence[StepLine]]]]]


@dataclass(frozen=True)
class Calendar:
    """The lines under their headings (key action or horizon, and group), and the axis above them all."""

    axis: SafeString
    today: SafeString
    key: Sequence[tuple[str, str]]
    sections: Sections


def make_calendar(
    commitment: Commitment, rows: Sequence[queries.LeafRow], objections: Mapping[str, queries.Objection]
) -> Calendar | None:
    """Lay out the milestones of a commitment; None without any."""
    if not rows:
        return None
    spans = {row.milestone.pk: _make_span(row) for row in rows}
    scale = timeline.make_scale(list(spans.values()), on=rows[0].on)
    speakers = queries.link_speakers([row for row in rows if row.is_late or row.status in _HELD_BACK])
    lines = {
        key: _make_line(row, spans[key], scale, speakers.get(key), objections.get(row.milestone.public_id))
        for key, row in zip(spans, rows, strict=True)
    }
    months = [str(name).lower() for name in MONTHS_3.values()]
    axis = timeline.draw_axis(scale, today=name_last_day(commitment.plan), months=months) if scale else ""
    today = timeline.draw_today(scale) if scale else ""
    return Calendar(
        mark_safe(axis), mark_safe(today), _explain_marks(spans.values()), _arrange_lines(commitment, rows, lines)
    )


def _arrange_lines(commitment: Commitment, rows: Sequence[queries.LeafRow], lines: Mapping[int, StepLine]) -> Sections:
    """Put each line under its key action or horizon, and its group."""
    groups = dict(commitment.groups.values_list("pk", "title")) if any(row.milestone.group_id for row in rows) else {}
    sections = []
    for heading, under in queries.by_heading(rows):
        parts = groupby(under, key=lambda row: groups.get(row.milestone.group_id or 0, ""))
        named = heading if under[0].milestone.key_action_id or under[0].milestone.objective_id else ""
        sections.append((named, [(title, [lines[row.milestone.pk] for row in part]) for title, part in parts]))
    return sections


def _explain_marks(spans: Collection[timeline.Span]) -> list[tuple[str, str]]:
    """Name the kinds of marks that the picture has."""
    marks = (
        ("bar", _("Promised period"), any(one.end for one in spans)),
        ("moved", _("Time added later"), any(one.is_postponed for one in spans)),
        ("tail", _("Time past its date: it grows each day"), any(one.is_late for one in spans)),
        ("tail over", _("Ended late"), any(one.has_ended_late for one in spans)),
    )
    return [(look, words) for look, words, is_there in marks if is_there]


def _make_span(row: queries.LeafRow) -> timeline.Span:
    face = "accepted" if row.is_finished else "unreported" if row.is_late_unreported else row.code
    leaf = row.milestone
    start = leaf.begins_on or (leaf.commitment.start if row.ends_on else None)  # its time ran since the promise began
    return timeline.Span(face, start, row.ends_on, leaf.original_ends_on, row.finished_on, row.is_late)


def _make_line(
    row: queries.LeafRow,
    span: timeline.Span,
    scale: timeline.Scale | None,
    speaker: Link | None,
    objection: queries.Objection | None,
) -> StepLine:
    leaf, days = row.milestone, row.days_late
    return StepLine(
        name=f"{leaf.label.rstrip('.')}. {leaf.short}" if leaf.label else leaf.short,
        url=leaf.get_absolute_url(),
        urn=leaf.urn,
        value=row.code,
        face=span.face,
        glyph=mark_safe(glyph(span.face)),
        status=status_word(span.face) if row.is_confirmed else row.word,
        delay=format_delay(days, row.is_late_unreported) if days else "",
        facts=[*_say_dates(row), *_say_proof(row)],
        note=row.note if speaker else "",
        speaker=speaker,
        objection=objection,
        thread=mark_safe(timeline.draw_span(span, scale) if scale else ""),
    )


def _say_dates(row: queries.LeafRow) -> list[str]:
    leaf = row.milestone
    precision = leaf.key_action.precision if leaf.end is None and leaf.key_action else leaf.precision
    start, end = period(leaf.begins_on, precision), period(row.ends_on, precision)
    if start and end and start != end:
        found = [f"{start} – {end}"]
    elif end:
        found = [_("Deadline: %(day)s") % {"day": end}]
    else:
        found = [_("begins: %(day)s") % {"day": start} if start else _("no date")]
    if row.slippage:
        first = period(row.first_ends_on, precision)
        found.append(
            _("original date: %(day)s") % {"day": period(row.first_ends_on, Precision.DAY) if first == end else first}
        )
    is_worth_telling = row.finished_on and (row.is_told_later or (row.days_from_agreed or 0) > 0)
    ended = row.end_in_words.rstrip(".") if is_worth_telling else ""
    return [*found, ended[0].lower() + ended[1:]] if ended else found


def _say_proof(row: queries.LeafRow) -> list[str]:
    accepted, waiting = row.accepted_count, row.submitted_count
    found = [] if row.percent is None else [_("%(n)s %% of its target") % {"n": row.percent}]
    if accepted and not row.is_finished:  # else its status says so
        found.append(
            ngettext("%(n)s accepted item of evidence", "%(n)s accepted items of evidence", accepted) % {"n": accepted}
        )
    if waiting:
        found.append(
            ngettext("%(n)s item of evidence under review", "%(n)s items of evidence under review", waiting)
            % {"n": waiting}
        )
    if not (row.has_evidence or row.returned_count) and (row.is_late or row.is_claim):
        found.append(_("no evidence"))
    return [*found, row.reason_of_delay] if row.reason_of_delay else found
