"""Pages are set in our own fonts, and a telephone's first screen is left to what a page says."""

from __future__ import annotations

from typing import Any

import pytest
from django.conf import settings as site_settings
from django.test import Client
from fontTools.ttLib import TTFont
from playwright.sync_api import Page

from tests.browser import LOOKS, Look, Visit

pytestmark = pytest.mark.urls("tequio.web.tests.urls")

BUILT = site_settings.PACKAGE / "web" / "css" / "built"
SPANISH = "¿¡«»“”–—·ÁÉÍÓÚÜÑáéíóúüñ%$0123456789"
# Wixárika, Tuꞌun savi, Hñähñu, Ayuujk, Jñatrjo, Nahuatl's long vowels, and the tones of Chinantec.
INDIGENOUS = "ɨƗ ʉɄ ꞌꞋʼ äëïö āēīō a̱e̱o̱u̱ ø ɛɔ ŋ ḻṉ ĩẽ ¹²³⁴⁵"
FETCHED = "performance.getEntriesByType('resource').map(one => one.name.split('/').pop())"


def fonts_of(page: Page, selector: str) -> set[tuple[str, bool]]:
    """Return the fonts with which the browser drew a text, and whether each came from the site."""
    page.evaluate("document.body.offsetHeight && document.fonts.ready")
    tools = page.context.new_cdp_session(page)
    tools.send("DOM.enable")
    tools.send("CSS.enable")
    root = tools.send("DOM.getDocument")["root"]["nodeId"]
    node = tools.send("DOM.querySelector", {"nodeId": root, "selector": selector})
    used = tools.send("CSS.getPlatformFontsForNode", node)["fonts"]
    return {(one["familyName"].split()[0], one["isCustomFont"]) for one in used}


@pytest.mark.parametrize("name", ["text", "bold", "heading"])
def test_each_font_writes_spanish_and_names_its_licence(name: str) -> None:
    with TTFont(BUILT / f"{name}.woff2") as font:
        assert set(map(ord, SPANISH)) <= set(font.getBestCmap())
        assert "Open Font License" in font["name"].getDebugName(13)


@pytest.mark.parametrize("name", ["text", "bold"])
def test_the_figures_of_a_text_stand_in_columns(name: str) -> None:
    with TTFont(BUILT / f"{name}.woff2") as font:
        assert len({font["hmtx"][font.getBestCmap()[ord(digit)]][0] for digit in "0123456789"}) == 1


@pytest.mark.parametrize("name", ["noto-sans", "bricolage-grotesque"])
def test_a_licence_is_served_and_reserves_no_name(name: str, client: Client) -> None:
    licence = b"".join(client.get(f"/static/tequio/built/OFL-{name}.txt")).decode()

    notice, found, _terms = licence.partition("This Font Software is licensed under the SIL Open Font License")

    assert found
    assert "Copyright" in notice
    assert "Reserved" not in notice


@pytest.mark.browser
def test_indigenous_letters_are_ours_too_and_come_only_when_a_page_has_them(visit: Visit, site: str) -> None:
    page = visit("/accesibilidad/")
    assert fonts_of(page, "h1") == {("Bricolage", True)}
    assert fonts_of(page, ".lede") == {("Noto", True)}
    assert "text-latin.woff2" not in page.evaluate(FETCHED)

    page.locator("h1, .lede").evaluate_all("(all, text) => all.forEach(one => one.textContent = text)", INDIGENOUS)

    assert fonts_of(page, ".lede") == {("Noto", True)}
    assert all(is_ours for _name, is_ours in fonts_of(page, "h1"))


@pytest.mark.browser
def test_a_telephone_spends_at_most_150_pixels_before_the_content(visit: Visit, site: str, settings: Any) -> None:
    settings.IS_DEMO = True
    page = visit("/componentes/compromiso/", look=LOOKS[0])
    page.evaluate("document.fonts.ready")

    assert page.locator(".demo-mark").is_visible()
    assert page.locator(".crumbs li:visible a").count() == page.locator(".crumbs li:visible").count() == 1
    assert page.locator("h1").evaluate("one => one.getBoundingClientRect().top") <= 150


@pytest.mark.browser
def test_the_menu_unfolds_by_keyboard_without_javascript_and_a_desk_has_no_fold(visit: Visit, site: str) -> None:
    page = visit("/contacto/", look=LOOKS[0], javascript=False)
    assert not page.locator("nav.main").is_visible()

    for key in ("Tab", "Tab", "Tab", "Enter"):
        page.keyboard.press(key)

    assert page.locator("nav.main a").first.is_visible()
    desk = visit("/contacto/", look=Look(), javascript=False)
    assert desk.locator("nav.main a").first.is_visible()
    assert not desk.locator(".menu").is_visible()
