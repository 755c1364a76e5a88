"""C19 · What is typed is kept, and what was saved is forgotten, also with the habits of WebKit and Firefox."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tequio.tracking.models import StatusChange
from tests.browser import Visit
from tests.scenarios import test_without_a_line as offline
from tests.scenarios.test_without_a_line import BULK, LEFT, WAITING, cookies_of
from tests.waiting import until

pytestmark = pytest.mark.browser
world = offline.world

AS_WEBKIT = """
Object.defineProperty(Navigator.prototype, 'vendor', {get: () => 'Apple Computer, Inc.'});
Object.defineProperty(PerformanceNavigationTiming.prototype, 'redirectCount', {get: () => 0});
"""


@pytest.fixture
def waiting(world: SimpleNamespace, visit: Visit) -> Page:
    """A report that was sent in WebKit, which believes that it is connected and is not."""
    page = visit(BULK, cookies=cookies_of(world.liaison))
    page.add_init_script(AS_WEBKIT)
    page.reload(wait_until="networkidle")
    page.select_option("[name$=-status] >> nth=0", "in-progress")
    page.route("**/*", lambda route: route.abort())
    page.click("main form .buttons button:not([name])")
    expect(page.locator(WAITING)).to_be_visible()
    return page


def test_webkit_waits_for_the_line_and_does_not_offer_again_what_was_saved(waiting: Page) -> None:
    with waiting.expect_navigation():
        waiting.unroute("**/*")
        waiting.evaluate("dispatchEvent(new Event('online'))")

    waiting.wait_for_function("() => !sessionStorage.sent")
    assert StatusChange.objects.get().status == "in-progress"
    assert waiting.evaluate("Object.keys(localStorage)") == ["account"]


def test_leaving_by_a_link_is_not_taken_for_saving(waiting: Page, live_server: Any) -> None:
    waiting.click(f"{WAITING} button")
    waiting.unroute("**/*")
    waiting.click("tbody th a >> nth=0")
    waiting.wait_for_function("() => !sessionStorage.sent")

    waiting.goto(live_server.url + BULK)

    expect(waiting.locator(LEFT)).to_be_visible()
    assert not StatusChange.objects.exists()


def test_a_kept_page_has_the_opener_policy_of_the_site(world: SimpleNamespace, visit: Visit) -> None:
    """With another one, Firefox forgets on the next page which form was sent."""
    page = visit(BULK, cookies=cookies_of(world.liaison), worker=True)
    read = "async () => (await caches.match(location.href))?.headers.get('Cross-Origin-Opener-Policy')"
    until(lambda: page.evaluate("async () => Boolean(await caches.match(location.href))"))

    assert page.evaluate(read) == page.request.get(page.url).headers["cross-origin-opener-policy"]
