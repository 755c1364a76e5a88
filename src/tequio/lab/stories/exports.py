"""A story as one HTML file that asks no server for anything, and as an accessible PDF."""

from __future__ import annotations

import re
from base64 import b64encode
from functools import cache
from pathlib import Path
from typing import Any

from django.conf import settings
from django.template.loader import render_to_string
from django.utils.safestring import SafeString
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio import web
from tequio.files.vocab import LICENCE_URL, Licence
from tequio.kit.clock import now
from tequio.lab.charts.queries import credit_version, read_sheet
from tequio.lab.plots.queries import draw_file
from tequio.lab.queries import cite_work
from tequio.lab.stories.marks import Block, Run
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.figures import Figures, Live
from tequio.lab.stories.queries.showing import cut_table, say_run, show_story
from tequio.lab.stories.vocab import Sort
from tequio.lab.vocab import LICENCE_NOTE, NAME
from tequio.paper.typeset import describe_letterhead, draw_qr, fill_template
from tequio.people.queries import make_letterhead
from tequio.web.page import demo_notice
from tequio.web.templatetags.tequio import day

_TEMPLATE = Path(__file__).with_name("story.typ")
_LOOK = Path(web.__file__).with_name("css")
_SHEETS = ("tequio.css", "plots.css", "charts.css", "map.css", "story.css")
_TYPES = {"woff2": "font/woff2", "svg": "image/svg+xml"}


def write_html(story: Story, figures: Figures) -> str:
    """Return the reading page with its look and its fonts inside, and no script."""
    told = {"work": story, "look": _pack_look(), "notes": [demo_notice(), *_list_notes(story, figures)]}
    html = render_to_string("lab/stories/file.html", show_story(story, figures) | told | {"citation": cite_work(story)})
    return html.replace(' href="/', f' href="{settings.BASE_URL}/')


@cache
def _pack_look() -> str:
    def embed(found: re.Match[str]) -> str:
        return f'url("data:{_TYPES[found[2]]};base64,{b64encode((_LOOK / found[1]).read_bytes()).decode()}")'

    rules = "".join((_LOOK / name).read_text("utf-8") for name in _SHEETS)
    rules = re.sub(r'url\("([\w/-]+\.(woff2|svg))"\)', embed, re.sub(r"(?s)/\*.*?\*/", "", rules))
    return SafeString(f"<style>{rules}</style>")


def _list_notes(story: Story, figures: Figures) -> list[str]:
    notes = (
        _("Each work is the responsibility of those who made it, not of the government."),
        "" if story.stands else _("This is a draft") + ".",
        story.reason and _("This was corrected") + f": {story.reason.rstrip('.')}.",
        _("There are newer data than those of this story.") * any(one.is_outdated for one in figures.values()),
        f"{LICENCE_NOTE} {LICENCE_URL[Licence.CC_BY]}" * story.stands,
    )
    return [one for one in notes if one]


def write_pdf(story: Story, figures: Figures, visitor: str) -> bytes:
    """Return a story as PDF/UA; each number has a note that says where it comes from. Raises Unanswered."""
    dated, address = story.jurisdiction.day_of(story.published_at or now()), _complete_link(story.get_absolute_url())
    numbers = [one for one in figures.values() if one.pin.sort == Sort.NUMBER]
    notes = {one.pin.name: number for number, one in enumerate(numbers, start=1)}
    sources = [
        {
            "text": credit_version(version),
            "link": _complete_link(version.get_absolute_url()),
            "sha256": version.sha256,
            "notes": [(notes[one.pin.name], one.problem or one.title) for one in numbers if version in one.versions],
        }
        for version in dict.fromkeys(version for one in figures.values() for version in one.versions)
    ]

    def describe_run(run: Run) -> dict[str, Any]:
        link = _complete_link(figures[run.figure].url if run.figure else run.link)
        return {"text": say_run(run, figures), "styles": run.styles, "link": link, "note": notes.get(run.figure)}

    def describe_block(block: Block) -> dict[str, Any]:
        if block.tag == "figure":
            return _describe_figure(figures[block.runs[0].figure], visitor)
        inside = {"runs": list(map(describe_run, block.runs)), "blocks": list(map(describe_block, block.blocks))}
        return {"tag": block.tag, "start": block.start, **inside}

    origin = _("Derived from") + f": {cite_work(story.origin)}" if story.origin else ""
    paper = {
        "title": story.title,
        "summary": story.summary,
        "byline": " · ".join(filter(None, (story.credit, day(dated), origin))),
        "letterhead": describe_letterhead(make_letterhead(story.jurisdiction)),
        "header": f"{NAME} · {story.jurisdiction.name}",
        "language": (get_language() or settings.LANGUAGE_CODE).split("-")[0],
        "dated": dated.isoformat(),
        "address": address,
        "qr": draw_qr(address, "svg").decode(),
        "notes": " ".join(_list_notes(story, figures)),
        "blocks": list(map(describe_block, story.script.blocks)),
        "sources": sources,
        "sources_title": _("Where each figure comes from"),
    }
    return fill_template(_TEMPLATE, paper)


def _describe_figure(live: Live, visitor: str) -> dict[str, Any]:
    told = {"tag": "figure", "title": live.title, "source": live.source, "link": _complete_link(live.url)}
    told["asked"] = live.asked
    if live.problem:
        return told | {"note": live.problem}
    if live.cells and not (live.drawn and live.drawn.shape):
        return told | cut_table(live.cells)
    svg = draw_file(read_sheet(live.asking, visitor=visitor), live.drawn.shape) if live.asking else live.drawn.svg
    return told | {"svg": svg, "alt": live.drawn.alt, "note": ""}


def _complete_link(url: str) -> str:
    return f"{settings.BASE_URL}{url}" if url.startswith("/") else url
