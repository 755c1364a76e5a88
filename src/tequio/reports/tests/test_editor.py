"""The box in which a chapter is written, in a browser."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from tequio.paper.tests.reports import take_photo
from tequio.reports.tests import worlds
from tests.browser import Visit, axe, overflow

pytestmark = pytest.mark.browser
SELECT = "(box, words) => box.setSelectionRange(box.value.indexOf(words), box.value.indexOf(words) + words.length)"


@pytest.mark.parametrize("javascript", [True, False])
def test_words_are_shaped_and_a_picture_is_added(
    visit: Visit, small: SimpleNamespace, client: Client, at: datetime, javascript: bool
) -> None:
    client.force_login(small.coordination.user)
    address = reverse("reports:passage", args=["nl", worlds.begin(small, at, "small").public_id, "opening"])
    page = visit(address, cookies={"sessionid": client.cookies["sessionid"].value}, javascript=javascript)
    box, typed = (
        page.locator("textarea"),
        "## El agua\n**Todas** las casas^[Salvo una.], por [la ley](https://a.example).",
    )
    if javascript:
        box.fill("El agua\nTodas las casas, por la ley.")
        for words, keys in (("Todas ", ["b", "i", "i"]), ("la ley", ["k"])):
            box.evaluate(SELECT, words)
            for key in keys:
                page.keyboard.press(f"Control+{key}")
        page.keyboard.type("https://a.example")
        box.evaluate(SELECT, "casas")
        page.get_by_role("button", name="Nota al pie").click()
        page.keyboard.type("Salvo una.")
        box.evaluate(SELECT, "agua")
        for name in ("Título", "Título", "Imagen"):
            page.get_by_role("toolbar").get_by_role("button", name=name).click()
        assert (box.input_value(), axe(page), overflow(page) <= 0) == (typed, [], True)
    else:
        assert not page.locator("[role=toolbar]").is_visible()
        box.fill(typed)
        page.get_by_text("Agregar una imagen a este texto").click()
    page.set_input_files("[type=file]", {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": take_photo((900, 600))})
    page.get_by_label("su pie de imagen").fill("Un pozo")
    page.get_by_label("Su crédito").fill("Foto: Archivo")
    page.check("[value=nobody]")
    page.get_by_label("No muestra datos personales").check()
    page.click("main form button.btn[type=submit]:not([formaction])")

    assert (
        page.locator(f".report-words > {'h3' if javascript else 'p'} + link + figure img").get_attribute("alt")
        == "Un pozo"
    )
    page.click("[role=doc-noteref]")
    assert "Salvo una." in page.locator(":target").inner_text()
    if javascript:
        assert (axe(page), overflow(page) <= 0) == ([], True)
