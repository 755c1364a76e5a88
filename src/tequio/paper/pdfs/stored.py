"""What was read of a PDF, as JSON. It is checked: a stranger's file may have taken over its writer."""

from __future__ import annotations

import json
import math
from collections.abc import Sequence
from dataclasses import astuple
from typing import Any

from tequio.paper.blocks import Block, Content, Grid, Words
from tequio.paper.package import Unreadable, writable
from tequio.paper.text import Box, Span, Style

MOST_PAGES = 400
_VERSION = 1
_ASIDE = ("header", "footer", "footnote")
_REMARKS = ("footnote-aside", "scan-read", "scan-unread")
_MOST_COLUMNS = 1_000


def write_content(content: Content, pages: int) -> bytes:
    """Return the content as JSON: a paragraph is a list, a table an object, and each style is written once."""
    styles: dict[Style, int] = {}

    def write(block: Block) -> Any:
        if isinstance(block, Grid):
            rows = [[[write(inner) for inner in cell] for cell in row] for row in block.rows]
            return {"rows": rows, "spans": [[astuple(span) for span in row] for row in block.spans]}
        return [block.text, styles.setdefault(block.style, len(styles)), block.box and astuple(block.box), block.links]

    flow = [write(block) for block in content.flow]
    aside = [[kind, [write(block) for block in blocks]] for kind, blocks in content.aside]
    said = {"version": _VERSION, "pages": pages, "flow": flow, "aside": aside, "remarks": content.remarks}
    said["pictured"] = content.pictured
    said["styles"] = [(*astuple(style)[:5], style.indent, style.lead) for style in styles]
    return json.dumps(said, ensure_ascii=False, separators=(",", ":")).encode("utf-8", "replace")


def read_content(stored: bytes) -> tuple[Content, int]:
    """Return the content and the number of pages. Raises Unreadable for what `write_content` does not write."""
    try:
        said = json.loads(stored)
        _check_choice(said["version"], (_VERSION,))
        pages = _check_count(said["pages"], MOST_PAGES)
        styles = [_read_style(*style) for style in said["styles"]]
        remarks = {_check_choice(code, _REMARKS): _check_count(count) for code, count in said["remarks"].items()}
        aside = [(_check_choice(kind, _ASIDE), _read_blocks(blocks, styles, pages)) for kind, blocks in said["aside"]]
        pictured = sorted({_check_count(page, pages) for page in said.get("pictured", ())})
        return Content(_read_blocks(said["flow"], styles, pages), aside, remarks, pictured), pages
    except (ValueError, TypeError, LookupError, AttributeError, RecursionError, OverflowError) as error:
        raise Unreadable("pdf-broken") from error


def _read_style(name: Any, size: Any, color: Any, *more: Any) -> Style:
    is_bold, is_italic, indent, lead = more
    looks = (writable(name), _check_length(size), writable(color), bool(is_bold), bool(is_italic))
    return Style(*looks, indent=_check_length(indent), lead=_check_count(lead))


def _read_blocks(blocks: Any, styles: Sequence[Style], pages: int, depth: int = 0) -> list[Block]:
    found: list[Block] = []
    for block in blocks:
        if isinstance(block, dict):
            found.append(_read_grid(block, styles, pages, _check_count(depth + 1, 30)))
            continue
        text, number, (page, *sides), links = block
        style = styles[_check_count(number)]
        box = Box(_check_count(page - 1, pages - 1) + 1, *(_check_length(side, 1) for side in sides))
        linked = [(writable(words), writable(address)) for words, address in links]
        found.append(Words(writable(text), linked, style.is_bold, style, box))
    return found


def _read_grid(said: Any, styles: Sequence[Style], pages: int, depth: int) -> Grid:
    grid = Grid()
    for row, spans in zip(said["rows"], said["spans"], strict=True):
        grid.rows.append([_read_blocks(cell, styles, pages, depth) for cell in row])
        grid.spans.append(
            tuple(
                Span(_check_count(column, _MOST_COLUMNS), _check_count(width, _MOST_COLUMNS), bool(is_covered))
                for (column, width, is_covered), _ in zip(spans, row, strict=True)
            )
        )
    return grid


def _check_choice[T](value: T, choices: Sequence[T]) -> T:
    if value not in choices:
        raise ValueError(value)
    return value


def _check_count(value: Any, most: int = 10_000_000) -> int:
    if type(value) is not int or not 0 <= value <= most:
        raise ValueError(value)
    return value


def _check_length(value: Any, most: float = math.inf) -> float:
    if not math.isfinite(value) or not 0 <= value <= most:
        raise ValueError(value)
    return float(value)
