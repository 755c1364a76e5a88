"""Each form that the register names shows the short privacy notice, once, with the purposes of its own data.

That the register names every form for strangers is held in `test_pages.py`, which opens all pages.
"""

from __future__ import annotations

from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.conf import settings
from django.test import Client
from django.urls import resolve
from lxml import html

from tequio.kit.personal import list_personal_data
from tests.contracts import world as worlds
from tests.contracts.test_pages import ROWS, Row, asked, world  # noqa: F401

pytestmark = pytest.mark.django_db

FORMS, FIELD = "//main//form[@method='post']", ".//textarea or .//select or .//input[not(@type='hidden')]"


def open_page(row: Row, role: str, world: SimpleNamespace) -> str:  # noqa: F811
    client = Client()
    client.cookies[settings.SESSION_COOKIE_NAME] = world.sessions[role]
    answer = client.get(*asked(row, world))
    return answer.text if "html" in answer["Content-Type"] else ""


def find_forms(route: str, world: SimpleNamespace) -> Iterator[Any]:  # noqa: F811
    """Yield the pages at an address that have a form; of one that is only sent to, those of its app that send to it."""
    read = [row for row in ROWS if row["method"] == "GET" and row["name"].partition(":")[0] == route.partition(":")[0]]
    own = [row for row in read if row["name"] == route]
    for row in own or read:
        for role in (role for role in worlds.ROLES if row[role] == "200"):
            if "<form" not in (text := open_page(row, role, world)):
                break
            page = html.fromstring(text)
            sent_to = (resolve(urlsplit(one).path).view_name for one in page.xpath(f"{FORMS}[{FIELD}]/@action"))
            if page.xpath(FORMS) if own else route in sent_to:
                yield page


@pytest.mark.parametrize("route", sorted({route for kind in list_personal_data() for route in kind.routes}))
def test_its_form_shows_the_short_notice(route: str, world: SimpleNamespace) -> None:  # noqa: F811
    page = next(find_forms(route, world), None)

    assert page is not None, "no line of pages.csv opens its form"
    (notice,) = page.xpath("//main//details[contains(@class, 'short-notice')]")
    said = " ".join(notice.text_content().split())
    assert all(str(kind.purpose) in said for kind in list_personal_data() if route in kind.routes)
    assert "Contraloría (Calle 1)" in said
