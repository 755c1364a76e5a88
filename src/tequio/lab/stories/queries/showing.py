"""A story as HTML. Every word is escaped here; only the tags of marks.py are written."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from html import escape
from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import name_version
from tequio.lab.stories.marks import Block, Run, walk_blocks
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.cells import Cells
from tequio.lab.stories.queries.claims import Claim, list_claims
from tequio.lab.stories.queries.figures import Figures, Live
from tequio.lab.stories.vocab import MOST_ROWS, WIDEST, WORDS_A_MINUTE
from tequio.web.ways import Link


@dataclass(frozen=True)
class Backed:
    """A claim as it reads, where it stands, and the figures in it."""

    html: str
    anchor: str
    figures: list[Live]
    is_sentence: bool


def say_run(run: Run, figures: Figures) -> str:
    """Return the words of a run: of a number, its value."""
    return (figures[run.figure].value or _("[figure not available]")) if run.figure else run.text


def cut_table(cells: Cells) -> dict[str, Any]:
    """Return as much of a table as a story shows, and a note if that is not all."""
    is_cut = cells.is_cut or len(cells.rows) > MOST_ROWS or len(cells.names) > WIDEST
    note = _("This is a part of the table. Its question leads to the rest.") * is_cut
    labels, *rows = (
        list(zip(row[:WIDEST], cells.amounts, strict=False)) for row in (cells.labels, *cells.rows[:MOST_ROWS])
    )
    return {"labels": labels, "rows": rows, "note": note if rows else _("The answer has no rows.")}


def write_figure(live: Live) -> str:
    """Write a table, a chart or a map with its title and its source."""
    table = cut_table(live.cells) if live.cells and not live.drawn else None
    return render_to_string(
        "lab/stories/_figure.html", {"live": live, "table": table, "version": live.asking and live.asking.version}
    )


def write_sentence(claim: Claim, figures: Figures, tag: str = "strong", marked: Iterable[str] | None = None) -> str:
    """Write a claim as it is quoted elsewhere, with some of its numbers, or all, inside a tag."""
    if not claim.is_sentence:
        return SafeString(escape(figures[claim.names[0]].title))
    names = set(claim.names if marked is None else marked)
    words = ((run.figure in names, escape(say_run(run, figures))) for run in claim.runs)
    return SafeString("".join(f"<{tag}>{said}</{tag}>" if is_marked else said for is_marked, said in words))


def back_claims(story: Story, figures: Figures) -> dict[Version, list[Backed]]:
    """Return the claims of a story under each version that they rest on."""
    found: dict[Version, list[Backed]] = {}
    for claim in list_claims(story.script.blocks):
        lives = [figures[name] for name in dict.fromkeys(claim.names)]
        for version in dict.fromkeys(version for live in lives for version in live.versions):
            own = [live for live in lives if version in live.versions]
            html = write_sentence(claim, figures, marked=[live.pin.name for live in own])
            anchor = next(run.anchor for run in claim.runs if run.figure)
            found.setdefault(version, []).append(Backed(html, anchor, own, claim.is_sentence))
    return found


def show_story(story: Story, figures: Figures) -> dict[str, Any]:
    """Return what the templates of a story print."""
    pen, blocks = _Pen(figures), story.script.blocks
    words = sum(len(run.text.split()) for block in walk_blocks(blocks) for run in block.runs)
    return {
        "story_html": SafeString("".join(map(pen.write_block, blocks))),
        "sections": pen.sections,
        "minutes": 1 + words // WORDS_A_MINUTE + sum(not one.value for one in figures.values()) // 3,
        "backing": list(back_claims(story, figures).items()),
        "is_outdated": any(one.is_outdated for one in figures.values()),
        "has_numbers": any(one.value for one in figures.values()),
    }


class _Pen:
    def __init__(self, figures: Figures) -> None:
        self.figures = figures
        self.sections: list[Link] = []

    def write_block(self, block: Block) -> str:
        tag, more = block.tag, ""
        if tag == "figure":
            drawn = write_figure(self.figures[block.runs[0].figure])
            return f'<div class="story-figure" id="{block.runs[0].anchor}">{drawn}</div>\n'
        if tag == "hr":
            return "<hr>"
        if tag == "h2":
            anchor = f"parte-{len(self.sections) + 1}"
            self.sections.append(Link("".join(say_run(run, self.figures) for run in block.runs), f"#{anchor}"))
            more = f' id="{anchor}"'
        more += {"ol": f' start="{block.start}"', "th": ' scope="col"'}.get(tag, "")
        inside = "".join([*map(self.write_run, block.runs), *map(self.write_block, block.blocks)])
        html = f"<{tag}{more}>{inside}</{tag}>\n"
        return f'<div class="table-holder" tabindex="0">{html}</div>' if tag == "table" else html

    def write_run(self, run: Run) -> str:
        html = "<br>" if run.text == "\n" else escape(say_run(run, self.figures))
        if run.figure:
            live = self.figures[run.figure]
            told = live.problem or ". ".join([live.title, *map(name_version, live.versions)])
            way = f' href="{escape(live.url)}" rel="nofollow"' * bool(live.url)
            html = f'<a class="story-number" id="{run.anchor}"{way} title="{escape(told)}">{html}</a>'
        elif run.link:
            html = f'<a href="{escape(run.link)}" rel="nofollow ugc">{html}</a>'
        for style in run.styles:
            html = f"<{style}>{html}</{style}>"
        return html
