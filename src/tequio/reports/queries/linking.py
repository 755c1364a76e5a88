"""A reader sees no bare address: one that has a line of its own becomes the link of the line above it.

A document keeps both lines as they were told, so its JSON is plain, and earlier versions are read alike.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.kit.link import host_of
from tequio.paper.links import split_links
from tequio.paper.richtext import Run, write_runs

_LONGEST_NAME = 300  # a longer line is a text that cites its source, not the name of a page


def shape_links(block: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a block with named links, as one that `is_rich`; as it is, if it has no such address."""
    lines, rows = block.get("lines", ()), block.get("rows", ())
    texts = [block["text"]] if block["kind"] == "paragraph" else [*lines, *(cell for row in rows for cell in row)]
    if block.get("is_rich") or not any(_read_address(line) for text in texts for line in text.split("\n")):
        return block
    if rows:
        return {**block, "is_rich": True, "rows": [list(map(_shape_text, row)) for row in rows]}
    shaped = list(map(_shape_text, texts))
    return {**block, "is_rich": True, **({"lines": shaped} if lines else {"text": shaped[0]})}


def _read_address(line: str) -> str:
    pieces = split_links(line) if line.startswith("http") else ()
    return pieces[0][1] if len(pieces) == 1 else ""


def _shape_text(text: str) -> str:
    """Whoever holds the paper also reads on which other site a link ends."""
    lines: list[list[Run]] = []
    for line in text.split("\n"):
        if not (address := _read_address(line)):
            lines.append([Run(line)])
            continue
        host = "" if line.startswith(f"{settings.BASE_URL}/") else host_of(line)
        above = lines[-1][0] if lines else Run()
        if 0 < len(above.text) <= _LONGEST_NAME and not above.address:
            lines[-1] = [Run(above.text, address=address), *[Run(f" ({host})")] * bool(host)]
        else:
            lines.append([Run(host or _("Its page"), address=address)])
    return write_runs([run for runs in lines for run in (Run("\n"), *runs)][1:])
