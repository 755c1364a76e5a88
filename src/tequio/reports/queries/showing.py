"""A document as its page shows it: addresses as links, photographs that are still public, headings by their depth."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Mapping
from typing import Any

from django.utils.safestring import SafeString

from tequio.files.models import File
from tequio.paper.richtext import Run, escape_text
from tequio.paper.writing import Items, Paragraph, Passage
from tequio.reports.queries.documents import Document, find_photos
from tequio.reports.queries.linking import shape_links
from tequio.reports.queries.shaping import find_own_pictures
from tequio.web.richtext import Notes, render_line, render_runs, render_text


def show_parts(document: Document) -> list[dict[str, Any]]:
    """Return the parts of a document, each with its `passage` and its `blocks` ready for the page."""
    photos, pictures, notes = find_photos(document), find_own_pictures(document), Notes()
    shown = []
    for part in document["parts"]:
        words, depth = part["words"] if part.get("is_rich") else escape_text(part["words"]), part["level"] + 1
        passage = render_text(words, pictures=pictures, depth=depth, notes=notes)
        shown.append(part | {"depth": depth, "passage": passage, "blocks": _show_blocks(part, photos)})
    return shown


def show_passage(text: str) -> list[dict[str, Any]]:
    """Return plain words as blocks. Released; pages use `web.richtext.render_text`."""
    return [
        {"kind": "steps" if one.is_numbered else "points", "lines": list(map(link_addresses, one.items))}
        if isinstance(one, Items)
        else {"kind": "paragraph", "text": link_addresses(one.text)}
        for one in Passage("", text).blocks
        if isinstance(one, Items | Paragraph)
    ]


def _show_blocks(part: Mapping[str, Any], photos: Mapping[str, File]) -> list[dict[str, Any]]:
    shown: list[dict[str, Any]] = []
    for block in part["blocks"]:
        if block["kind"] != "photo":
            shown.append(block | _show_block(shape_links(block), part["level"]))
            continue
        if not shown or shown[-1]["kind"] != "photos":
            shown.append({"kind": "photos", "photos": []})
        shown[-1]["photos"].append(block | {"file": photos.get(block["file"])})
    return shown


def _show_block(block: Mapping[str, Any], level: int) -> dict[str, Any]:
    show = _show_rich if block.get("is_rich") else link_addresses
    match block["kind"]:
        case "heading":
            return {"depth": min(level + block["level"] + 1, 6)}
        case "paragraph":
            return {"text": show(block["text"])}
        case "points" | "steps":
            return {"lines": list(map(show, block["lines"]))}
        case "table":
            rows = (zip(block["columns"], map(show, row), strict=True) for row in block["rows"])
            return {"rows": list(map(list, rows))}
        case "picture":  # as an image, a drawing runs no script and brings no style
            return {"source": f"data:image/svg+xml;base64,{b64encode(block['svg'].encode()).decode()}"}
    return {}


def link_addresses(text: str) -> SafeString:
    """Return words as HTML: their lines broken, their addresses as short links."""
    return render_runs([Run(text)], Notes())


def _show_rich(text: str) -> SafeString:
    return render_line(text, Notes())  # the site names links, and writes no footnotes
