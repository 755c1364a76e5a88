"""S04, step 6, in a browser: a reader rates a text inside another site, and a beneficiary confirms a delivery."""

from __future__ import annotations

from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest

from tequio.consultations.tests import worlds_sums
from tequio.kit import clock
from tests.browser import axe, overflow
from tests.scenarios.places import found_place

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def other_site(tmp_path):
    """The address of a server that is not ours, and gives what stands in the test's folder."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def test_the_code_that_is_offered_works_in_another_site(transactional_db, at, visit, both_widths, tmp_path, other_site):
    survey = worlds_sums.rated_survey(found_place("nl-s04-claridad", at), at, readers=9)
    page = visit(survey.get_absolute_url(), look=both_widths)
    assert (axe(page), overflow(page)) == ([], 0)
    code = page.input_value("#code")
    (tmp_path / "index.html").write_text(f"<h1>Congreso</h1>{code}")
    page.goto(other_site)
    page.set_default_timeout(20000)
    frame = page.frame_locator("iframe")
    for question in ("¿Es claro?", "¿Es sencillo?", "¿Es directo?"):
        frame.get_by_role("group", name=question).get_by_label("Sí").check()
    frame.get_by_role("button", name="Enviar").click()
    frame.get_by_text("Gracias").wait_for()
    survey.refresh_from_db()
    assert survey.readers == 10


def test_a_beneficiary_follows_the_link_of_the_receipt(transactional_db, visit, both_widths):
    at = clock.now()
    place = "nl-s04-entregas"
    programme = worlds_sums.confirmed_programme(found_place(place, at), at, answers=["whole"] * 9)
    page = visit(f"/{place}/entregas/confirmar/?codigo={programme.deliveries.last().printed_code}", look=both_widths)
    page.get_by_label("Sí, completo").check()
    page.get_by_role("button", name="Enviar").click()
    page.get_by_text("Gracias").wait_for()
    assert "83" in page.locator(".figure", has_text="Tasa de respuesta").inner_text()
    assert (axe(page), overflow(page)) == ([], 0)
