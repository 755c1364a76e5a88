"""Every figure of a report as one table."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.dataset import PAGE, OpenTable
from tequio.kit.days import write_digits
from tequio.kit.dictionary import Field
from tequio.kit.text import fold
from tequio.outreach.queries import published_items
from tequio.outreach.social import queries
from tequio.outreach.social.models import SocialReport
from tequio.outreach.social.vocab import CAUTIONS, NETWORKS, NO_BASE, Figure, Metric, Origin, Part
from tequio.outreach.vocab import PART
from tequio.paper.writing import Block, Heading, Items, Paragraph, table
from tequio.people.models import Jurisdiction
from tequio.web.lists import Column, describe_columns
from tequio.web.printouts import Printout
from tequio.web.templatetags.tequio import day

NAME = "cifras-de-redes"
_COLUMNS = (
    Column("starts_on", _("First day"), date),
    Column("ends_on", _("Last day"), date),
    Column("network", _("Social network")),
    Column("part", _("What the figure refers to"), Part),
    Column("label", _("Month, post or group")),
    Column("posted_on", _("Day of the post"), date),
    Column("metric", _("What is counted"), Metric),
    Column("value", _("Figure"), Decimal),
    Column("is_rounded", _("Its source rounded it"), bool),
    Column("change", _("Change since the period before (%)"), Decimal),
    Column("written", _("What was written")),
    Column("origin", _("Where the figure comes from"), Origin),
    Column("is_doubted", _("In doubt"), bool),
)


def describe_figures() -> list[Field]:
    """Say what each column means."""
    return describe_columns(_COLUMNS, f"{NAME}.csv")


def offer_figures() -> OpenTable:
    """Return the figures of every public report, for the download of everything."""
    return OpenTable(NAME, _("Social media figures"), describe_columns(_COLUMNS), _read_public_figures, PART)


def _read_public_figures(place: Jurisdiction, _at: datetime) -> Iterator[dict[str, Any]]:
    for report in published_items(SocialReport).filter(jurisdiction=place).order_by("pk"):
        page = {PAGE: report.get_absolute_url()}
        yield from (one | page for one in list_figures(report))


def list_figures(report: SocialReport) -> Iterator[dict[str, Any]]:
    """Yield a record for each public figure."""
    doubted = queries.find_doubted(report)
    for one in (Figure(**one) for one in report.figures):
        post = queries.find_row(report.posts, one.label) or {"text": one.label, "day": ""}
        yield vars(one) | {
            "starts_on": report.starts_on,
            "ends_on": report.ends_on,
            "network": str(NETWORKS[one.network]),
            "label": queries.name_part(one, ()) if one.part == Part.GENDER else post["text"],
            "posted_on": date.fromisoformat(post["day"]) if post["day"] else None,
            "value": one.amount if one.value else None,
            "is_rounded": bool(one.margin),
            "change": None if one.sure_change in ("", NO_BASE) else Decimal(one.change),
            "is_doubted": (one.network, one.label, one.metric) in doubted,
        }


def print_report(asked: Mapping[str, str]) -> Printout | None:
    """Return a public report as an annex of another paper; its address is that of every item of the room."""
    report = published_items(SocialReport).filter(public_id=asked["public_id"]).first()
    if report is None:
        return None
    said: list[Block] = [
        Paragraph(f"{day(report.starts_on)} – {day(report.ends_on)}. {queries.write_headline(report)}")
    ]
    said += [one for network in queries.describe_networks(report) for one in _lay_network(network)]
    if doubts := queries.describe_checks(report, report.doubts):
        silence = _("Open doubt")
        told = (f"{one['about']}. {one['says']} {one['answer'] or silence}" for one in doubts)
        said += [Heading(str(_("What does not add up"))), Items(tuple(told), is_numbered=True)]
    if sums := queries.describe_checks(report, report.sums):
        fitting = (f"{one['about']}: {one['says']}" for one in sums)
        said += [Heading(str(_("Sums that add up"))), Items(tuple(fitting))]
    said += [Heading(str(_("How to read these figures"))), Items(tuple(map(str, CAUTIONS)))]
    return Printout(report.title, report.get_absolute_url(), tuple(said))


def _lay_network(network: Mapping[str, Any]) -> Iterator[Block]:
    """Yield the tables of a network: its totals, what its page draws, and its best posts."""
    counted, figure = str(_("What is counted")), str(_("Figure"))
    yield Heading(str(network["name"]))
    rows = [(_name_row(one), one["shown"], _say_change(one), one["quoted"]) for one in network["totals"]]
    yield table((counted, figure, str(_("Variation")), str(_("As its source writes it"))), rows, (3.6, 1.2, 2, 3.8))
    for chart in network["charts"]:
        if chart["part"] != Part.WHOLE:
            yield from (Heading(chart["caption"], 2), Paragraph(chart["note"], "note"))
            yield table((str(chart["of"]), chart["unit"]), chart["rows"], (5, 3.5))
    if network["posts"]:
        yield Heading(str(_("Top posts")), 2)
        yield table((str(Part.POST.label), counted), map(_describe_post, network["posts"]), (1, 1))


def _name_row(row: Mapping[str, Any]) -> str:
    """Name a figure with what a reader must know of it: that it was corrected or summed, or is doubted."""
    return " · ".join(str(one) for one in (row["name"], row["origin"], row["is_doubted"] and _("In doubt")) if one)


def _say_change(row: Mapping[str, Any]) -> str:
    before = _("it was %(n)s") % {"n": row["before"]} if row["before"] else ""
    return f"{row['change']}\n{before}".strip()


def _say_figure(row: Mapping[str, Any]) -> str:
    """Write a figure of a post, and the name that its source gives it where that is not ours."""
    said, called = f"{_name_row(row)}: {row['shown']}", row["figure"].called
    return said if fold(called) in fold(str(row["name"])) else f"{said} (“{called}”)"


def _describe_post(post: Mapping[str, Any]) -> tuple[str, str]:
    said = (f"{write_digits(post['day'])} ({post['written']})".strip(), post["text"], post["url"])
    return "\n".join(filter(None, said)), "\n".join(map(_say_figure, post["rows"]))
