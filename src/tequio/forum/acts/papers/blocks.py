"""What a frozen document is made of: finished sentences as JSON, from which its page and its PDF both are drawn."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from tequio.kit.text import tidy
from tequio.paper.richtext import strip_markup
from tequio.paper.writing import tidy_passage

Block = dict[str, Any]
# Words within a paragraph: `text`, and maybe `strong`, or the anchor that they lead `to`.
Run = dict[str, Any]
SHEET = "firmas"  # the anchor of the heading that begins a page of its own


def make_heading(text: str, anchor: str, level: int = 1) -> Block:
    """Return a heading; level 1 is below the title."""
    return {"kind": "heading", "text": text, "anchor": anchor, "level": level}


def make_paragraph(*runs: str | Run, style: str = "", anchor: str = "") -> Block:
    """Return a paragraph: plain, a "note", a "quote" or an "agreement"."""
    said = [{"text": one} if isinstance(one, str) else one for one in runs if one]
    return {"kind": "paragraph", "runs": said, "style": style, "anchor": anchor}


def split_paragraphs(text: str, style: str = "") -> list[Block]:
    """Return what somebody wrote, word for word: an empty line begins a paragraph, and a line break is kept."""
    lines = "\n".join(line.rstrip() for line in tidy(text).split("\n"))
    return [make_paragraph(part.strip("\n"), style=style) for part in lines.split("\n\n") if part.strip()]


def make_narrative(place: str, text: str, level: int = 1) -> Block:
    """Return what somebody wrote in a free place, in the notation of `paper/richtext.py`, below a heading's `level`."""
    return {"kind": "narrative", "place": place, "text": tidy_passage(text), "level": level}


def is_blank(part: Block) -> bool:
    """Tell whether a block is a free place in which nothing is written."""
    return part["kind"] == "narrative" and not part["text"]


def make_note(term: str, parts: Iterable[str | Run]) -> list[Block]:
    """Return a small line that says what belongs to the paragraph above; none without anything to say."""
    runs = [run for one in parts if one for run in ("; ", one)]
    stop = "" if runs and isinstance(runs[-1], str) and runs[-1].endswith(".") else "."
    return [make_paragraph(make_strong(f"{term}: "), *runs[1:], stop, style="note")] if runs else []


def make_strong(text: str) -> Run:
    """Return words that stand out."""
    return {"text": text, "strong": True}


def make_link(text: str, anchor: str) -> Run:
    """Return words that lead to another part of the document."""
    return {"text": text, "to": anchor}


def make_facts(*rows: tuple[str, str]) -> Block:
    """Return terms with what they are, without those of which nothing is known."""
    return {"kind": "facts", "rows": [[term, value] for term, value in rows if value]}


def make_table(columns: Sequence[str], rows: Sequence[Sequence[str]], widths: Sequence[int]) -> list[Block]:
    """Return a table without the columns that no row fills; none without rows."""
    kept = [n for n in range(len(columns)) if any(row[n] for row in rows)]
    cut = {"columns": [columns[n] for n in kept], "rows": [[row[n] for n in kept] for row in rows]}
    return [{"kind": "table", **cut, "widths": [widths[n] for n in kept]}] if kept else []


def list_texts(parts: Iterable[Block]) -> Iterator[str]:
    """Yield all that some blocks say, in the order in which it is read."""
    for part in parts:
        match part["kind"]:
            case "heading":
                yield part["text"]
            case "paragraph":
                yield "".join(run["text"] for run in part["runs"])
            case "narrative":
                yield from strip_markup(part["text"]).split("\n")
            case "points":
                for point in part["points"]:
                    yield from (f"{one['mark']} {one['text']}" for one in (point, *point["parts"]))
            case "annexes":
                for one in part["rows"]:
                    yield from (f"{one['label']}. {one['title']}", *one["notes"], *map(" ".join, one["hashes"]))
            case _:
                yield from map(" ".join, part["rows"])
