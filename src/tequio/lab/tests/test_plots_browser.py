"""Under the content policy, a chart can be read at any width and answers to mouse, touch and keys."""

from __future__ import annotations

from typing import Any

import pytest
from django.templatetags.static import static

from tequio.lab.plots.queries import draw
from tequio.lab.tests.sheets import COUNT, list_examples, make_sheet
from tests.browser import axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.one_database]

# The texts that are too small or too large, leave their drawing, or run into another.
ILLEGIBLE = """() => [...document.querySelectorAll('.plot-stage > svg')].filter(svg => svg.clientWidth).flatMap(svg => {
  const frame = svg.getBoundingClientRect(), texts = [...svg.querySelectorAll('text')];
  const boxes = texts.map(one => one.getBoundingClientRect());
  return texts.filter((one, n) => {
    const a = boxes[n], size = parseFloat(getComputedStyle(one).fontSize) * one.getScreenCTM().a;
    return size < 11.5 || size > 21 || a.left < frame.left - 1 || a.right > frame.right + 1
      || boxes.some(b => a !== b && a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < size);
  }).map(one => `${svg.closest('[id]').id}: ${one.textContent}`);
})"""


@pytest.fixture
def charts(visit: Any, site: str) -> Any:
    """A page of the site into which every example arrives after the script."""
    examples = list_examples() | {"odd": (make_sheet(["Tema", COUNT], [("<i>x</i>", 2), ("W" * 300, -1e12)]), None)}
    page = visit("/privacidad/")
    page.add_style_tag(url=static("tequio/plots.css"))
    page.add_script_tag(url=static("tequio/plots.js"), type="module")
    html = "".join(f'<div id="{name}">{draw(*one).html}</div>' for name, one in examples.items())
    page.locator("main").evaluate("(main, html) => { main.innerHTML = html }", f"<h1>Gráficas</h1>{html}")
    page.evaluate("document.fonts.ready")
    return page


def test_every_text_can_be_read_on_a_telephone_and_on_a_desk(charts: Any) -> None:
    for width in (1280, 600, 400, 320):
        charts.set_viewport_size({"width": width, "height": 900})

        assert charts.locator(".plot").get_by_role("img").count() == charts.locator(".plot").count()
        assert charts.evaluate(ILLEGIBLE) == []
    assert overflow(charts) == 0
    assert axe(charts) == []


def test_amounts_are_told_to_keys_mouse_and_finger(charts: Any) -> None:
    tip = charts.locator(".plot-tip")
    for key in ("End", "ArrowLeft", "Enter"):
        charts.press("#lines .plot-wide", key)
    assert tip.text_content().startswith("noviembre 2024Agua 740")
    assert tip.get_attribute("role") == "status"
    assert charts.locator(".plot-faint[data-series='1']").count() > 0
    assert charts.locator(".plot-faint[data-series='0']").count() == 0
    charts.keyboard.press("Escape")
    assert charts.locator(".plot-tip, .plot-faint, .plot-cursor").count() == 0

    charts.hover("#map [data-stop='1']")
    assert tip.text_content() == "ApodacaSolicitudes 6,420"
    charts.hover("#map [data-key][data-series='5']")
    assert charts.locator("[data-stop]:not(.plot-faint)").count() == 9
    charts.press("#odd .plot-wide", "Home")
    assert tip.text_content() == "<i>x</i>Solicitudes 2"

    charts.mouse.move(0, 0)
    charts.set_viewport_size({"width": 320, "height": 900})
    bar, finger = charts.locator("#bars .plot-narrow rect").nth(2), charts.context.new_cdp_session(charts)
    bar.scroll_into_view_if_needed()
    at = {side: bar.bounding_box()[side] + 3 for side in "xy"}
    finger.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [at]})
    finger.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    assert charts.text_content("#bars .plot-tip") == "GuadalupeSolicitudes 4,280"
    assert overflow(charts) == 0
