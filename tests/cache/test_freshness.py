"""No cached page or desk is stale: after each form, and at midnight, each is compared with one made anew."""

# ruff: noqa: F811 - the fixture of the neighbour

import re
from datetime import timedelta
from unittest.mock import patch

import pytest
from django.conf import settings
from django.core.cache import caches
from django.core.cache.backends.dummy import DummyCache
from django.db import transaction
from django.test import Client

from tequio.kit import clock
from tests.chance import IS_SOAK
from tests.contracts.test_large_downloads import read_cells
from tests.contracts.test_pages import _HANDLER, ROWS, TABLES, answer, asked, world  # noqa: F401
from tests.contracts.world import ROLES

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

# These show something of most apps.
SHARED = ("portal:home", "portal:place", "tracking:plan", "tracking:commitment", "people:institution", "record:feed")
FORMS = {
    app: [one for one in rows if one["method"] == "POST" and "302>" in one.values()] for app, rows in TABLES.items()
}
IN_THE_CHECK = ("tracking:report_status", "plans:withdraw_commitment", "contributions:erase")
DESK = next(row for row in ROWS if row["name"] == "portal:desk")
DESK_QUERIES = 40
DAILY = (
    "tracking:report_status",
    "tracking:review_evidence",
    "tracking:milestone_dates",
    "tracking:decide_move",
    "plans:remove_node",
    "plans:publish_commitment",
    "plans:publish_plan",
    "contributions:answer",
)
# After these the desk misses its bound (docs/scaling.md): most sources of duties read what they change.
OVER = (
    "people:choose_parts",
    "people:state_line",
    "people:set_term_day",
    "portal:launch_rules",
    "portal:membership",
    "plans:withdraw_commitment",
)


@pytest.fixture(autouse=True)
def memory(settings):
    settings.CACHES = settings.CACHES | {"pages": {"BACKEND": "tequio.kit.cache.BoundedCache"}}
    caches["pages"].clear()


def send(row, role, world):
    client = Client(headers={"Accept-Language": "es"})
    client.handler = _HANDLER
    if world.sessions[role]:
        client.cookies[settings.SESSION_COOKIE_NAME] = world.sessions[role]
    url, sent = asked(row, world)
    return client.post(url, sent | {"csrfmiddlewaretoken": "-"}) if row["method"] == "POST" else client.get(url, sent)


def list_public(rows, world):
    """Keep the pages that anybody opens, but for those of accounts and of secret addresses."""
    opened = [row for row in rows if (row["method"], row["anonymous"]) == ("GET", "200") and ":" in row["name"]]
    return [row for row in opened if "token=" not in row["arguments"] and asked(row, world)[0].endswith("/")]


def is_cached(response):
    return hasattr(response.wsgi_request, "is_remembered")


def read_content(response, row):
    """Leave out the second in which a workbook was written, and what a form answered, once, above a desk."""
    if response.content.startswith(b"PK"):
        return read_cells(response.content)
    return re.sub(rb"(?s)^.*<main", b"", response.content) if row is DESK else response.content


def find_stale(pages, world):
    for row, role in pages:
        got = send(row, role, world)
        if row is DESK or is_cached(got):
            with patch("tequio.kit.cache.caches", {"pages": DummyCache("", {})}):
                anew = send(row, role, world)
            if read_content(got, row) != read_content(anew, row):
                yield f"{row['name']} for {role}"


@pytest.mark.parametrize("app", [app for app in FORMS if IS_SOAK or any(one.startswith(app) for one in IN_THE_CHECK)])
def test_nothing_is_stale_after_a_form(app, world):
    shared = [next(row for row in ROWS if row["name"] == name) for name in SHARED]
    pages = [(row, "anonymous") for row in list_public(TABLES[app], world) + shared]
    stale = []
    for form in (one for one in FORMS[app] if IS_SOAK or one["name"] in IN_THE_CHECK):
        role = next(one for one in ROLES if form[one] == "302>")
        watched = [*pages, (DESK, role if DESK[role] == "200" else "coordination")]
        for row, reader in watched:
            send(row, reader, world)
        with transaction.atomic():
            assert send(form, role, world).status_code == 302, form["name"]
            stale += [f"{form['name']}: {one}" for one in find_stale(watched, world)]
            transaction.set_rollback(True)

    assert stale == []


def test_nine_in_ten_public_pages_are_cached_and_none_is_stale_after_midnight(world):
    rows = list({row["name"]: row for row in reversed(list_public(ROWS, world))}.values())
    pages = [(row, "anonymous") for row in rows] + [(DESK, "coordination"), (DESK, "liaison")]
    for row, role in [*pages, *pages]:  # the first reader of some makes a copy or a sum
        send(row, role, world)

    missed = [row["name"] for row in rows if not is_cached(send(row, "anonymous", world))]

    assert len(missed) <= len(rows) / 10, missed
    for hours in (3, 24, 24 * 6) if IS_SOAK else (24,):
        with clock.frozen(clock.now() + timedelta(hours=hours)):
            assert list(find_stale(pages if IS_SOAK else pages[::-4], world)) == []


@pytest.mark.postgres
@pytest.mark.parametrize("app", FORMS if IS_SOAK else ["tracking", "plans", "contributions"])
def test_a_desk_asks_little_right_after_its_owner_s_change(app, world):
    counts = {}
    for form in (one for one in FORMS[app] if one["coordination"] == "302>" and (IS_SOAK or one["name"] in DAILY)):
        send(DESK, "coordination", world)
        with transaction.atomic():
            assert send(form, "coordination", world).status_code == 302
            counts[form["name"]] = answer(DESK, "coordination", world, "es")[1]
            transaction.set_rollback(True)

    assert counts or IS_SOAK
    assert {name: count for name, count in counts.items() if count > DESK_QUERIES and name not in OVER} == {}
