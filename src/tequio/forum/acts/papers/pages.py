"""A page of the site as an annex: its text is kept with the act, which states its SHA-256."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block
from tequio.kit.canonical import encode_document
from tequio.paper import writing
from tequio.web.printouts import Printout, find_printout


@dataclass(frozen=True)
class PageText:
    """What a page says, as canonical JSON with its `title` and `blocks`."""

    text: str
    sha256: str

    @property
    def document(self) -> dict[str, Any]:
        found: dict[str, Any] = json.loads(self.text)
        return found


def write_page(printout: Printout) -> PageText:
    """Return the text of a page as it is now."""
    return PageText(*encode_document({"title": printout.title, "blocks": [*_convert_blocks(printout.nest_blocks())]}))


def read_page(act: Act, annex: Mapping[str, Any]) -> tuple[PageText | None, PageText | None]:
    """Return what an act kept of an annexed page, and what the page says now; neither while it is not public."""
    if (printout := find_printout(annex["url"])) is None:
        return None, None
    kept = act.pages.get(annex["sha256"])
    return PageText(kept, annex["sha256"]) if kept else None, write_page(printout)


def _convert_blocks(told: Iterable[writing.Block]) -> Iterator[Block]:
    for one in told:
        match one:
            case writing.Heading():
                yield blocks.make_heading(one.text, "", one.level)
            case writing.Paragraph():
                yield from blocks.split_paragraphs(one.text, {"note": "note", "aside": "quote"}.get(one.style, ""))
            case writing.Items():
                yield {"kind": "list", "items": one.items, "is_numbered": one.is_numbered}
            case writing.Table() if one.columns:
                yield {"kind": "table", "columns": one.columns, "rows": one.rows, "widths": one.shares}
