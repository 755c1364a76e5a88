"""What is said beside the links that people cite. `{% cited %}` marks them, and a page asks about all of them once."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from html import escape, unescape
from typing import Any

from tequio.kit.slot import Slot

_OUTSIDE = re.compile(r'<a(?=\s(?:[^<>]*\s)?href="https?://)(?! data-cited)', re.IGNORECASE)
_MARKED = re.compile(r'<a data-cited="(\w*)"([^<>]*?\shref=")([^"]*)(".*?</a>)', re.DOTALL)


@dataclass(frozen=True)
class Remark:
    """The markup that follows a link, and where the link leads instead, if anywhere."""

    html: str
    instead: str = ""


# Of a request and its links (the public id of what cites each, or nothing, and its address): what to say beside some.
remarks: Slot[[Any, Collection[tuple[str, str]]], Mapping[tuple[str, str], Remark]] = Slot("web.remarks")


def mark_links(html: str, key: str) -> str:
    """Mark the links to other sites in some markup."""
    return _OUTSIDE.sub(f'<a data-cited="{key}"', html)


def add_remarks(request: Any, html: str) -> str:
    """Replace the marks of a page by what there is to say."""
    links = {(one[1], unescape(one[3])) for one in _MARKED.finditer(html)}
    if not links:
        return html
    said = {link: remark for answer in remarks.ask(request, links) for link, remark in answer.items()}

    def write(one: re.Match[str]) -> str:
        remark = said.get((one[1], unescape(one[3])), Remark(""))
        return f"<a{one[2]}{escape(remark.instead) or one[3]}{one[4]}{remark.html}"

    return _MARKED.sub(write, html)
