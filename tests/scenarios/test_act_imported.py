"""A town council's old act is brought, corrected and published in a browser, and a citizen reads it."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from playwright.sync_api import expect

from tequio.forum.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.planreader.tests.documents import ACTS
from tequio.planreader.tests.test_acts import KINDS, make_scan
from tests.browser import Look, Visit, axe, overflow

pytestmark = pytest.mark.browser


def test_an_act_in_word_becomes_a_public_session(live_server: Any, visit: Visit, both_widths: Look) -> None:
    world = worlds.nuevo_leon(clock.now())
    board = worlds.secretariat(world, clock.now() - timedelta(days=7300), seats=6)
    cookies = {name: one.value for name, one in browser(world.coordination).cookies.items()}
    page = visit(board.body.get_absolute_url(), cookies=cookies, look=both_widths)
    page.click("main >> text=Importar un acta")

    def bring(name: str, data: bytes) -> None:
        page.set_input_files("[name=document]", {"name": name, "mimeType": "application/octet-stream", "buffer": data})
        page.click("text=Leer el acta")

    bring("escaneo.pdf", make_scan(1))
    expect(page.locator("#errors")).to_contain_text("imagen del acta")
    assert (axe(page), overflow(page)) == ([], 0)

    bring("cabildo.docx", KINDS["word"](ACTS["cabildo"]))
    beside = page.locator(".act-part:has([name=agreements-0-text]) .act-lines li")
    expect(beside).to_contain_text(["3 tres votos a favor", "no dice el año"])
    page.fill("[name=number]", "45")
    for at, seat in enumerate(board.seats[:5]):
        page.select_option(f"[name=people-{at}-who]", f"{seat.public_id}:titular")
    page.click("[name=save]")
    page.click("[name=import]")
    expect(page.locator("#errors li")).to_contain_text(["ya vencieron"])
    assert (axe(page), overflow(page)) == ([], 0)

    page.select_option("[name=lapsed]", "on-record")
    page.click("[name=import]")
    told = visit(page.url, look=both_widths, javascript=False).locator("main")
    for fact in ("XLV sesión ordinaria", "12/10/2023 20:05", "5 de 6", "112/2023. Se aprueba el Reglamento"):
        expect(told).to_contain_text(fact)
    expect(told).not_to_contain_text("Pendiente")
