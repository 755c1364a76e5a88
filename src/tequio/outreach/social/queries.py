"""A report of social networks in words: for everybody, and for whoever reviews it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.kit.bounds import Bounds
from tequio.kit.suppression import LEAST
from tequio.outreach.social import document, vocab
from tequio.outreach.social.doubts import write_amount
from tequio.outreach.social.merging import add_figures
from tequio.outreach.social.models import SocialReport
from tequio.outreach.social.vocab import ALL, NETWORKS, Figure, Metric, Origin, Part
from tequio.web.bars import make_range_bars
from tequio.web.templatetags.tequio import month

Told = dict[str, Any]
_LEADING = 3  # figures of a network that stand large


def list_readings(report: SocialReport) -> list[vocab.Reading]:
    """Return what each of its files says, in the order in which they came."""
    return [document.unpack_reading(one) for one in report.sources.values_list("reading", flat=True)]


def work_report(report: SocialReport) -> Told:
    """Work a report out from its files, with what only its reviewers see."""
    return document.work_out(list_readings(report), report.starts_on, report.ends_on, report.edits)


def find_row(rows: Sequence[Told], id: str) -> Told | None:
    """Return the figure, post or doubt with an id."""
    return next((one for one in rows if one["id"] == id), None)


def total_networks(report: SocialReport, metrics: Sequence[str]) -> Figure | None:
    """Sum the first of some metrics that each network has; if none has any, take what is said of them all."""
    wholes = [Figure(**one) for one in report.figures if one["part"] == Part.WHOLE and one["value"]]
    found = {one.network: one for metric in reversed(metrics) for one in wholes if one.metric == metric}
    stated = found.pop(ALL, None)
    return add_figures(list(found.values())) if found else stated


def write_headline(report: SocialReport) -> str:
    """Say in a sentence or two how far the networks reached."""
    sentences = (
        (vocab.SEEN, _("What was published appeared on a screen %(n)s times.")),
        (("engagements", "responses"), _("People reacted, commented, shared or clicked %(n)s times.")),
    )
    totals = ((total_networks(report, metrics), sentence) for metrics, sentence in sentences)
    return " ".join(sentence % {"n": _say_amount(total)} for total, sentence in totals if total)


def _say_amount(figure: Figure) -> str:
    if not figure.margin:
        return write_amount(figure)
    return _("some %(n)s") % {"n": f"{round(int(figure.amount), -Decimal(figure.margin).adjusted()):,}"}


def name_part(figure: Figure, posts: Sequence[Told]) -> str:
    """Name the month, post or group that a figure is of."""
    if figure.part == Part.MONTH:
        return month(date.fromisoformat(f"{figure.label}-01"))
    if post := find_row(posts, figure.label):
        return f"“{Truncator(post['text'] or post['written']).chars(45)}”"
    return str(vocab.GENDERS[figure.label]) if figure.part == Part.GENDER else figure.label


def describe_checks(report: SocialReport, checks: Sequence[Told]) -> list[Told]:
    """Give each sum or doubt its subject and its sentence."""
    found = []
    for one in checks:
        post = name_part(Figure("", "", label=one["post"]), report.posts)
        names = (NETWORKS[one["network"]], post, one["metric"] and Metric(one["metric"]).label)
        about = " · ".join(str(name) for name in names if name)
        parts = " · ".join(str(Metric(name).label) for name in one["parts"].split() if one["code"] == "sum")
        found.append(one | {"about": about, "named": parts, "says": str(vocab.SENTENCES[one["code"]]) % one})
    return found


def _describe_figure(figure: Figure) -> Told:
    change = "–" if figure.change == vocab.NO_BASE else figure.sure_change and f"{Decimal(figure.change):+,} %"
    return {
        "figure": figure,
        "name": Metric(figure.metric).label,
        "shown": write_amount(figure),
        "quoted": f"{figure.called}: {figure.written}" if figure.called else figure.written,
        "change": change,
        "before": figure.before and f"{Decimal(figure.before):,}",
        "origin": "" if figure.origin == Origin.STATED else Origin(figure.origin).label,
    }


def find_doubted(report: SocialReport) -> set[tuple[str, str, str]]:
    """Return the network, post and metric of each open doubt."""
    return {
        (ALL if one["code"] == "omits" else one["network"], one["post"], metric)
        for one in report.doubts
        if not one["answer"]
        for metric in (one["metric"], *one["parts"].split())
    }


def describe_networks(report: SocialReport) -> Iterator[Told]:
    """Yield the section of each network: its totals, charts and best posts."""
    doubted = find_doubted(report)
    for network, name in NETWORKS.items():
        figures = [Figure(**one) for one in report.figures if one["network"] == network]
        rows: list[dict[str, Any]] = [
            _describe_figure(one) | {"is_doubted": (network, one.label, one.metric) in doubted} for one in figures
        ]
        totals = [one for one in rows if one["figure"].part == Part.WHOLE]
        posts = [
            post
            | {"rows": [one for one in rows if one["figure"].label == post["id"]]}
            | {"is_doubted": (network, post["id"], "") in doubted}
            for post in report.posts
            if post["network"] == network
        ]
        if figures:
            yield {
                "name": name,
                "leading": totals[:_LEADING] if totals[_LEADING:] else [],
                "totals": totals,
                "has_changes": any(one["change"] or one["before"] for one in totals),
                "posts": posts,
                "charts": list(_draw_charts([one for one in figures if one.value])),
            }


def _draw_charts(figures: Sequence[Figure]) -> Iterator[Told]:
    captions = {
        Part.MONTH: _("Month by month"),
        Part.WHOLE: _("How people responded"),
        Part.CITY: _("Followers by city"),
        Part.COUNTRY: _("Followers by country"),
        Part.AGE: _("Audience by age"),
        Part.GENDER: _("Audience by gender"),
    }
    for part, caption in captions.items():
        own = sorted((one for one in figures if one.part == part), key=lambda one: Metric.values.index(one.metric))
        if part == Part.WHOLE:
            own = [one for one in own if one.metric in vocab.WAYS_TO_RESPOND]
        else:
            own = [one for one in own if one.metric == own[0].metric]
        if len(own) > (part not in vocab.AUDIENCES):
            bars = make_range_bars(
                (name_part(one, ()) or Metric(one.metric).label, one.amount, _bound_figure(one)) for one in own
            )
            notes = [Origin.CORRECTED.label if one.origin == Origin.CORRECTED else "" for one in own]
            yield {
                "caption": caption,
                "part": part,
                "rows": [
                    (name_part(one, ()), f"{write_amount(one)} {note}".strip())
                    for one, note in zip(own, notes, strict=True)
                ],
                "of": _("What is counted") if part == Part.WHOLE else part.label,
                "unit": "%" if own[0].metric == Metric.AUDIENCE_SHARE else _("Figure"),
                "note": _explain_chart(own[0]),
                "is_rounded": any(one.margin for one in own),
                "bars": [replace(bar, note=note) for bar, note in zip(bars, notes, strict=True)],
            }


def _bound_figure(figure: Figure) -> Bounds:
    amount, margin = Fraction(figure.amount), Fraction(figure.margin or 0)
    return Bounds(amount - margin, amount + margin)


def _explain_chart(first: Figure) -> str:
    name = "" if first.part == Part.WHOLE else str(Metric(first.metric).label)
    if first.part not in vocab.AUDIENCES:
        return name
    said = _(
        "%(name)s. The source may list more: up to %(most)s groups are shown, and none known to have fewer than "
        "%(least)s people, so that nobody can be recognised."
    )
    return said % {"name": name, "most": vocab.TOP_GROUPS, "least": LEAST}


def list_read(worked: Mapping[str, Any]) -> list[Told]:
    """Return each figure as it was read, with what stands in its place now."""
    now = {one.key: one for one in (Figure(**one) for one in worked["figures"]) if one.origin == Origin.CORRECTED}
    return [
        _describe_figure(one)
        | {
            "id": document.make_id(one.key),
            "group": f"{NETWORKS[one.network]} · {Part(one.part).label}",
            "of": name_part(one, worked["posts"]),
            "corrected": write_amount(now[one.key]) if one.key in now else "",
            "is_withheld": one.key in worked["withheld"],
        }
        for one in (Figure(**one) for one in worked["read"])
    ]


def retype_figure(report: SocialReport, row: Told) -> str:
    """Return what stands for a row of `list_read` now, as somebody would type it: a rounded figure stays rounded."""
    figure = replace(row["figure"], **report.edits.get(row["id"]) or {})
    if not figure.margin:
        return figure.value and f"{figure.amount:,}"
    unit = Decimal(figure.margin).adjusted()
    scale, letter = (6, "M") if unit > 3 else (3, "k")
    return f"{figure.amount.scaleb(-scale):.{max(scale - unit, 0)}f}{letter}"
