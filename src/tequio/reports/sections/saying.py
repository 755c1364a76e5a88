"""What every kind of report says alike: addresses, names, days, how a milestone stands, and the loom."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from html import escape
from typing import Any

from django.conf import settings
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.evidence.vocab import EvidenceKind
from tequio.files.vocab import Licence
from tequio.gatherings.models import Gathering
from tequio.kit.figures import write_percent
from tequio.kit.month import Precision, last_day
from tequio.kit.part import list_off
from tequio.paper.writing import Picture
from tequio.plans.models import Commitment, Milestone
from tequio.reports.sections.telling import Figure, Scope, Source
from tequio.tracking.models import Evidence
from tequio.tracking.queries import LeafRow
from tequio.web.loom import GLYPHS, WIDEST, Row, Thread
from tequio.web.templatetags.tequio import day, period, status_word

Span = tuple[date, date]

_WIDTH, _ACROSS, _DOWN, _LABEL, _LONGEST_LABEL = 500, 20.5, 24.5, 20, 78
_MOST_LINES = 10  # of threads in a picture, which cannot break across pages
# The fill of each face and the colour of its glyph: the light tokens of tequio.css.
_DYES = {
    "accepted": ("#2f7d64", "#fbf8f2"),
    "claim": ("#dbe9df", "#22604b"),
    "in-progress": ("#3f6aa6", "#fbf8f2"),
    "stuck": ("#e3a62f", "#211c18"),
    "incomplete": ("#a83245", "#fbf8f2"),
    "not-started": ("#e0d8ca", "#544b43"),
    "unreported": ("#e0d8ca", "#211c18"),
}
_LATE = "#9b2335"


def uses_part(scope: Scope, code: str) -> bool:
    """Tell whether the place of a report uses a part of the site."""
    return code not in list_off(scope.place.unused_parts)


def write_address(path: str) -> str:
    """Make an address of this site whole; that of another site stays."""
    return settings.BASE_URL + path if path.startswith("/") else path


def cite_page(thing: Any, title: object) -> Source:
    """Send the page of a thing to the annex."""
    return Source(write_address(thing.get_absolute_url()), str(title))


def cite_evidence(piece: Evidence) -> str:
    """Name a piece by a link, and below it say whose it is, of when, and which milestone it proves."""
    said = " · ".join(filter(None, (piece.credit, period(piece.dated_on), piece.milestone.short)))
    return join_lines(piece.title, piece.url or write_address(piece.get_absolute_url()), said)


def is_photograph(piece: Evidence) -> bool:
    """Tell whether a piece was handed in as a photograph: a scanned paper is a picture, and illustrates nothing."""
    return bool(piece.file_id) and piece.kind == EvidenceKind.PHOTOGRAPH


def say_figures(figures: Iterable[Figure]) -> str:
    """Say some figures in a line."""
    return " ".join(f"{one.label}: {one.value}." for one in figures)


def join_lines(*lines: object) -> str:
    """Put one below the other those of some words that say something."""
    return "\n".join(str(one) for one in lines if one)


def name_commitment(commitment: Commitment) -> str:
    """Name a commitment with its number, if it has one."""
    return f"{commitment.number.rstrip('.')}. {commitment.title}" if commitment.number else commitment.title


def shorten_licence(code: str) -> str:
    """Name a licence without what its label explains to whoever chooses it."""
    return str(Licence(code).label).partition(":")[0]


def name_milestone(leaf: Milestone) -> str:
    """Name a milestone with a number such as 2.3; a bare one begins anew in each group, and would only confuse."""
    return f"{leaf.label} {leaf.title}" if "." in leaf.label.rstrip(".") else leaf.title


def days_of(met: Gathering) -> Span:
    """Return the days on which a gathering may have been: old reports tell only a month or a year."""
    if met.precision == Precision.DAY:
        return met.on, met.on
    return met.on, last_day(met.on.year, 12 if met.precision == Precision.YEAR else met.on.month)


def say_first_end(row: LeafRow) -> str:
    """Say the last day that was agreed first; nothing of a milestone whose end did not move."""
    return _("Original date: %(day)s") % {"day": day(row.first_ends_on)} if row.slippage else ""


def say_standing(row: LeafRow) -> str:
    """Say how a milestone stands, when it ended, how much of its number was reported and proven, and if it is late."""
    leaf, counted = row.milestone, ""
    if row.percent is not None and leaf.target:
        amounts = {"value": row.value or 0, "proven": row.accepted_value, "target": leaf.target}
        told = {name: f"{amount:,.4f}".rstrip("0").rstrip(".") for name, amount in amounts.items()}
        counted = _("%(value)s of %(target)s %(unit)s reported; %(proven)s verified") % (told | {"unit": leaf.unit})
    return join_lines(row.word, day(row.finished_on), counted, row.is_reported_late and _("Overdue"))


def draw_loom(rows: Sequence[Row]) -> Iterator[Picture]:
    """Draw a square for each milestone, and below the last what each look means, with how many have it."""
    lines = [
        Row("" if start else row.label, row.threads[start : start + WIDEST])
        for row in rows
        for start in range(0, len(row.threads), WIDEST)
    ]
    legend = _write_legend([one for row in rows for one in row.threads])
    said = ". ".join(words for _sample, words in legend) + "."
    for start in range(0, len(lines), _MOST_LINES):
        end = start + _MOST_LINES
        yield Picture(_draw_lines(lines[start:end], legend if end >= len(lines) else ()), said)


def _write_legend(threads: Sequence[Thread]) -> list[tuple[Thread, str]]:
    counts = Counter(one.face for one in threads)
    words = {face: status_word(face) for face in _DYES} | {"not-started": _("Not started or no report")}
    found = [(Thread(face, "", is_accepted=face == "accepted"), words[face], counts[face]) for face in _DYES]
    found.append((Thread("", "", is_late=True), _("Overdue"), sum(one.is_reported_late for one in threads)))
    return [(sample, f"{said}: {count}") for sample, said, count in found if count]


def _draw_lines(lines: Sequence[Row], legend: Sequence[tuple[Thread, str]]) -> str:
    marks, top = [], 0.0
    for line in lines:
        if line.label:
            marks.append(f'<text y="{top + 14}">{escape(Truncator(line.label).chars(_LONGEST_LABEL))}</text>')
            top += _LABEL
        marks += [_draw_square(thread, n * _ACROSS, top) for n, thread in enumerate(line.threads)]
        top += _DOWN
    for sample, words in legend:
        marks += [_draw_square(sample, 0, top + 10), f'<text x="23" y="{top + 23}">{escape(words)}</text>']
        top += _DOWN
    frame = f'viewBox="0 0 {_WIDTH} {top + 12}" font-family="Source Sans Pro" font-size="11"'
    return f'<svg xmlns="http://www.w3.org/2000/svg" {frame}>{"".join(marks)}</svg>'


def _draw_square(thread: Thread, x: float, y: float) -> str:
    fill, ink = _DYES.get(thread.face, ("#f3ede2", ""))
    paint = f'fill="{ink}"' if thread.is_accepted else f'fill="none" stroke="{ink}" stroke-width="2"'
    glyph = f'<g transform="translate(3 3) scale(.75)" {paint}>{GLYPHS[thread.face]}</g>' if ink else ""
    late = f'<rect y="19" width="18" height="3" fill="{_LATE}"/>' if thread.is_late else ""
    return f'<g transform="translate({x} {y})"><rect width="18" height="18" rx="2" fill="{fill}"/>{glyph}{late}</g>'


def weigh_progress(measured: Any, key: str = "", *, is_shown: bool = True) -> list[Figure]:
    """Return weighted progress, of which the verified is a part. Where nobody reported, it is not known."""
    shares = (
        ("verified", _("Weighted progress, verified"), measured.verified),
        ("reported", _("Weighted progress, reported (includes the verified)"), measured.reported),
    )
    is_known = measured.unknown < 1
    return [
        Figure(key + name, words, write_percent(one if is_known else None), is_shown) for name, words, one in shares
    ]
