"""The pages that the tables of pages name, each opened once in a process."""

from __future__ import annotations

from collections.abc import Sequence
from types import SimpleNamespace
from typing import NamedTuple

from django.conf import settings
from django.db import transaction
from django.test import Client
from lxml import html

from tests.contracts.test_pages import ROWS, asked, session
from tests.contracts.world import user_of


class Shown(NamedTuple):
    """A page as somebody gets it."""

    name: str
    path: str
    text: str
    is_public: bool

    def read(self, path: str) -> list[str]:
        """Return what an XPath finds in its head."""
        return [str(one) for one in html.fromstring(self.text).xpath(f"/html/head/{path}")]


_opened: dict[tuple[str, str, int], Shown | None] = {}  # by world, role and line


def open_pages(world: SimpleNamespace, roles: Sequence[str], app: str = "") -> list[Shown]:
    """Open each page, or each of one app, as the first of some roles that may. Call it before changing the world."""
    clients = {role: Client() for role in roles}
    for role, client in clients.items():
        if key := session(user_of(world, role)):
            client.cookies[settings.SESSION_COOKIE_NAME] = key
    found = []
    for number, row in enumerate(ROWS):
        role = next((one for one in roles if row[one] == "200"), None)
        if role and row["method"] == "GET" and (not app or row["name"].startswith(f"{app}:")):
            if (known := (world.lab.public_id, role, number)) not in _opened:
                _opened[known] = _open_page(clients[role], row["name"], *asked(row, world), role=role)
            found.append(_opened[known])
    return [one for one in found if one]


def _open_page(client: Client, name: str, path: str, sent: dict[str, str], *, role: str) -> Shown | None:
    if not path.endswith("/"):
        return None
    with transaction.atomic():
        response = client.get(path, sent)
        text = b"".join(response)  # type: ignore[arg-type]
        transaction.set_rollback(True)
    assert response.status_code == 200, path
    if not (response.headers["Content-Type"].startswith("text/html") and b"<html" in text):
        return None
    # The pages of accounts have no namespace; robots.txt keeps crawlers out of them.
    is_public = role == "anonymous" and "X-Robots-Tag" not in response.headers and ":" in name
    return Shown(name, response.wsgi_request.get_full_path(), text.decode(), is_public)
