"""A real browser for tests, a pytest plugin.

    @pytest.mark.browser
    def test_a_visitor_reads_it(visit, live_server, both_widths):
        page = visit("/nl/", look=both_widths)
        assert axe(page) == []

`visit` opens a page of the live server, and the test fails at its end if the browser's console complained (a broken
policy, a missing file). `axe` looks at a page in the light and in the dark, `overflow` also on a telephone;
`both_widths` repeats the whole test there in a soak.

PYTEST_DONT_REWRITE: modules import `axe` from here as well as naming the plugin.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, ConsoleMessage, Page, expect, sync_playwright

from tests.chance import IS_SOAK
from tests.programs import need
from tests.waiting import HANG, until


class Look(NamedTuple):
    """How somebody sees a page."""

    width: int = 1280
    scheme: str = "light"


NARROW, WIDE = 320, 1280
LOOKS = [Look(NARROW), Look(WIDE)]
COLOURS = ["color-contrast", "link-in-text-block"]
# Colours take most of axe's time. Each document can read axe, and tell in which paints its texts stand.
EYES = """
window.readAxe = () => { AXE };
window.paints = () => {
  window.painted = new Map();
  for (const one of document.body.querySelectorAll('*')) {
    const isText = [...one.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim());
    if (!one.checkVisibility() || !isText && !one.matches('input, select, textarea')) continue;
    const paint = [one.tagName];
    for (let each = one; each; each = each.parentElement) {
      const how = getComputedStyle(each);
      paint.push(how.color, how.backgroundColor, how.backgroundImage, how.opacity, how.position, how.textShadow);
      if (each === one) paint.push(how.fontSize, how.fontWeight, how.textDecoration);
    }
    painted.set(paint.join(), one);
  }
  return [...painted.keys()];
};
""".replace("AXE", Axe().axe_script)
# The rest of axe's answer, all that is well, takes as long as the look itself.
ASK = """([rules, paints]) => axe
  .run(paints ? {include: paints.map(paint => painted.get(paint))} : document, {...rules, resultTypes: ['violations']})
  .then(said => said.violations)"""
# Pages live for a moment here: a frame of their own (RenderDocument) and optimised scripts cost a fifth of the work.
# The list replaces Playwright's, so it repeats those of its features that bear on pages and on the network.
_UNUSED = """
    RenderDocument AvoidUnnecessaryBeforeUnloadCheckSync AvoidCorsURLLoaderRestartOnRedirect PaintHolding
    ThirdPartyStoragePartitioning NetworkTimeServiceQuerying OptimizationHints HttpsUpgrades
"""
SWITCHES = [
    "--no-sandbox",
    f"--disable-features={','.join(_UNUSED.split())}",
    "--js-flags=--no-turbofan --no-maglev --single-threaded-gc --min-semi-space-size=32",
]
_legible: set[str] = set()
Visit = Callable[..., Page]


def axe(page: Page) -> list[str]:
    """Return what axe finds against WCAG 2.2 AA and good practice on a page, light and dark: rule, and where."""
    page.evaluate("readAxe()")
    found = page.evaluate(ASK, [{"rules": {rule: {"enabled": False} for rule in COLOURS}}, None])
    for scheme in ("light", "dark"):
        page.emulate_media(color_scheme=scheme)  # type: ignore[arg-type]
        found += _illegible(page)
    page.emulate_media(color_scheme="null")
    return [f"{page.url} {one['id']}: {node['target']} {node['html'][:120]}" for one in found for node in one["nodes"]]


def _illegible(page: Page) -> list[dict[str, Any]]:
    """Return what axe says of the colours: in a soak of every text, else of one in each paint that is new."""
    paints = [one for one in page.evaluate("paints()") if one not in _legible]
    if not paints and not IS_SOAK:
        return []
    found: list[dict[str, Any]] = page.evaluate(ASK, [{"runOnly": COLOURS}, None if IS_SOAK else paints])
    if not found:
        _legible.update(paints)
    return found


def overflow(page: Page) -> int:
    """Return by how many pixels a page is wider than its window, as it is or on a telephone."""
    size, wider = page.viewport_size, "document.documentElement.scrollWidth - document.documentElement.clientWidth"
    assert size
    found = int(page.evaluate(wider))
    if size["width"] != NARROW:
        page.set_viewport_size({**size, "width": NARROW})
        found = max(found, int(page.evaluate(wider)))
        page.set_viewport_size(size)
    return found


@pytest.fixture(scope="session")
def chromium() -> Iterator[Browser]:
    """One headless Chromium for the whole run."""
    # Playwright runs a loop in this thread, and Django then refuses the database here: tests are not requests.
    os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "1"
    expect.set_options(timeout=HANG * 1000)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=need("chromium-headless-shell"), args=SWITCHES)
        yield browser
        browser.close()


def _patient(page: Page) -> Page:
    """Wait where Playwright does not: it ends a click at the next page's first bytes, and takes any promise as true."""
    click, wait = page.click, page.wait_for_function

    def whole(selector: str, **how: Any) -> None:
        click(selector, **how)
        page.wait_for_load_state()

    page.click = whole  # type: ignore[method-assign]
    page.wait_for_function = lambda script: until(lambda: wait(script).json_value())
    return page


@pytest.fixture
def visit(chromium: Browser, live_server: Any) -> Iterator[Visit]:
    """Open pages of the live server: visit(path, look=, language=, cookies=, javascript=, worker=)."""
    complaints: list[str] = []
    opened: dict[tuple[Any, ...], Any] = {}

    def heard(message: ConsoleMessage) -> None:
        # The browser also reports that an error page is an error page; that is what those tests ask for.
        # Of a line that is down, and of the worker that most tests do without, it tells too.
        # And without a graphics card, that it copies each picture of a map.
        expected = ("the server responded with a status of 4", "net::ERR_", "blocked by Playwright", "GPU stall")
        if message.type in ("error", "warning") and not any(words in message.text for words in expected):
            complaints.append(f"{message.location.get('url')}: {message.text}")

    def visit(
        path: str,
        *,
        look: Look = LOOKS[1],
        language: str = "es-MX",
        cookies: dict[str, str] | None = None,
        javascript: bool = True,
        worker: bool = False,
    ) -> Page:
        key = (look, language, tuple(sorted((cookies or {}).items())), javascript, worker)
        if key not in opened:
            context = chromium.new_context(
                viewport={"width": look.width, "height": 900},
                color_scheme=look.scheme,  # type: ignore[arg-type]
                locale=language,
                java_script_enabled=javascript,
                reduced_motion="reduce",  # each step of a smooth scroll is drawn
                service_workers="allow" if worker else "block",
            )
            context.set_default_timeout(HANG * 1000)
            context.add_init_script(EYES)
            context.add_cookies([{"name": n, "value": v, "url": live_server.url} for n, v in (cookies or {}).items()])
            opened[key] = _patient(context.new_page())
            opened[key].on("console", heard)
            opened[key].on("pageerror", lambda error: complaints.append(str(error)))
        opened[key].goto(path if "://" in path else live_server.url + path)
        return opened[key]  # type: ignore[no-any-return]

    yield visit
    for page in opened.values():
        page.context.close()
    assert complaints == []


@pytest.fixture(params=[WIDE, NARROW] if IS_SOAK else [WIDE])
def both_widths(request: pytest.FixtureRequest) -> Look:
    """Look at pages on a desk and, in a soak, once more on a telephone."""
    return Look(request.param)
