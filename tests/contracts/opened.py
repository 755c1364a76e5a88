"""The pages that the tables of pages name, each opened once in a process."""

from __future__ import annotations

from collections.abc import Sequence
from types import SimpleNamespace
from typing import NamedTuple
from urllib.parse import urlencode

from lxml import html

from tests.contracts.hurry import Walk
from tests.contracts.test_pages import ROWS, asked


class Shown(NamedTuple):
    """A page as somebody gets it."""

    name: str
    path: str
    text: str
    is_public: bool

    def read(self, path: str) -> list[str]:
        """Return what an XPath finds in its head."""
        return [str(one) for one in html.fromstring(self.text.partition("</head>")[0]).xpath(f"/html/head/{path}")]


def open_pages(world: SimpleNamespace, roles: Sequence[str], app: str = "") -> list[Shown]:
    """Open each page, or each of one app, as the first of some roles that may. Call it before changing the world."""
    walk, found = Walk(world, is_untouched=True), []
    for row in (one for one in ROWS if one["method"] == "GET" and (not app or one["name"].startswith(f"{app}:"))):
        role = next((one for one in roles if row[one] == "200"), None)
        path, query = asked(row, world)
        if not role or not path.endswith("/"):
            continue
        got = walk.fetch(role, f"{path}?{urlencode(query)}" if query else path)
        assert got.status == 200, path
        if "<html" in got.text:
            # The pages of accounts have no namespace; robots.txt keeps crawlers out of them.
            is_public = role == "anonymous" and got.is_indexed and ":" in row["name"]
            found.append(Shown(row["name"], got.path, got.text, is_public))
    return found
