"""The summary of a commitment answers five questions, and stands in the page of another site by the code offered."""

# ruff: noqa: F811 - fixtures of the neighbour

from __future__ import annotations

import threading
from datetime import datetime
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.plans.tests import worlds
from tequio.portal.tests.test_remembered_pages import memory, world  # noqa: F401 - fixtures
from tequio.tracking.tests import worlds as following

pytestmark = [pytest.mark.slow, pytest.mark.one_database]
QUESTIONS = ["Qué se prometió", "A quién", "Cómo va", "Qué falta", "A quién preguntar"]


def test_it_says_what_was_promised_to_whom_how_far_what_lacks_and_whom_to_ask(
    world: SimpleNamespace, at: datetime, memory: Any
) -> None:
    address, step = f"{world.lab.get_absolute_url()}resumen/tarjeta/", worlds.milestone(world.lab, "Convenios")
    assert step.short in Client().get(address).text
    following.finish(step, world.liaison, world.coordination, at)

    made, remembered = Client().get(address), Client().get(address)

    page = html.fromstring(made.text)
    said = {one.findtext("h2"): " ".join(one.text_content().split()) for one in page.xpath("//section")}
    assert list(said) == QUESTIONS
    assert world.lab.lede in said["Qué se prometió"]
    assert world.lab.classifications.get(term__scheme="vulnerable-group").term.name_es in said["A quién"]
    assert "Verificado: 1" in said["Cómo va"]
    assert step.short not in said["Qué falta"]
    assert world.institutions.culture.name in said["A quién preguntar"]
    assert [Client().get(one).status_code for one in page.xpath("//a/@href")] == [200] * 3
    assert page.xpath("//form | //script") == []
    for answer in (made, remembered):
        assert "frame-ancestors *" in answer["Content-Security-Policy"]
        assert not answer.has_header("X-Frame-Options")
        assert not answer.cookies
    assert Client().get(f"{world.plan.get_absolute_url()}resumen/tarjeta/").status_code == 404
    assert "summary-code" not in Client().get(f"{world.plan.get_absolute_url()}compartir/").text


@pytest.mark.browser
def test_the_code_that_is_offered_shows_it_in_a_page_of_another_origin(
    visit: Any, live_server: Any, at: datetime, tmp_path: Path
) -> None:
    lab = worlds.nuevo_leon(at).lab
    code = visit(f"{lab.get_absolute_url()}compartir/").input_value("#summary-code")
    (tmp_path / "index.html").write_text(
        f'<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><table width="640"><td>{code}</table>',
        encoding="utf-8",
    )
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as newspaper:
        threading.Thread(target=newspaper.serve_forever, daemon=True).start()
        try:
            page = visit(f"http://127.0.0.1:{newspaper.server_port}/")
            frame = page.frame_locator("iframe")
            frame.get_by_role("heading", name=lab.title).wait_for()
            assert frame.locator("h2").all_inner_texts() == QUESTIONS
            assert frame.locator("html").evaluate("one => one.scrollHeight <= innerHeight")
            with page.context.expect_page() as opened:
                frame.get_by_role("link", name="Preguntar, sin cuenta").click()
            opened.value.locator("main textarea").first.wait_for()
            assert opened.value.url.startswith(live_server.url)
        finally:
            newspaper.shutdown()
