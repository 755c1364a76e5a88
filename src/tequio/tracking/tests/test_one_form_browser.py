"""On a telephone, a report with its photos…"""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.contrib.sessions.models import Session
from playwright.sync_api import Page, expect

from tequio.files.tests import makers
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_one_form import NOTE, make_photos
from tests.browser import NARROW, Look, Visit, axe, overflow
from tests.waiting import until

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
SEND = "#report button[type=submit]"


@pytest.fixture
def world(at: datetime, client_of: Any, visit: Visit) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.leaf = worlds.milestone(made.lab, "Convenios")

    def open_page(who: Any, width: int = NARROW, **how: Any) -> Page:
        cookies = {"sessionid": client_of(who).cookies["sessionid"].value}
        return visit(made.leaf.get_absolute_url(), look=Look(width), cookies=cookies, **how)

    made.open_page = open_page
    return made


def choose(page: Page, uploads: list[Any]) -> None:
    chosen: Any = [{"name": one.name, "mimeType": "image/jpeg", "buffer": one.read()} for one in uploads]
    page.locator("#report").get_by_label("Convenio", exact=True).set_input_files(chosen)


def fill_in(page: Page) -> None:
    """Make four entries."""
    page.get_by_label("Finalizado").check()
    page.get_by_label("Nota o motivo").fill(NOTE)
    choose(page, make_photos(3))
    page.locator("[name=report-consent][value=nobody]").check()


def check_finished(world: Any, page: Page) -> None:
    expect(page.locator(".messages")).to_contain_text("Se entregaron 3 evidencias")
    standing = worlds.standing(world.leaf)
    assert (standing.status, standing.note, world.leaf.status_changes.count()) == ("finished", NOTE, 1)
    assert [one.file.is_private for one in world.leaf.evidence.all()] == [True] * 3


@pytest.mark.parametrize("javascript", [True, False])
def test_finishes_a_milestone_in_one_page_with_four_entries_and_a_button(world: Any, javascript: bool) -> None:
    page = world.open_page(world.liaison, javascript=javascript)
    fill_in(page)
    assert overflow(page) == 0
    assert not javascript or axe(page) == []

    page.click(SEND)

    check_finished(world, page)


def test_shows_its_progress_and_is_done_once_after_two_clicks_and_back(world: Any) -> None:
    page, waiting = world.open_page(world.liaison), list[Any]()
    page.route("**/archivos/", lambda route: waiting.append(route))
    fill_in(page)

    page.dblclick(SEND)

    for number in range(3):
        expect(page.locator("[data-progress]")).to_contain_text(f"Subiendo {number + 1} de 3: IMG_{number}.jpg")
        assert page.locator("progress").evaluate("bar => bar.position") == pytest.approx(number / 3, abs=0.1)
        until(lambda: page.title() and waiting)
        waiting.pop().continue_()
    check_finished(world, page)
    page.go_back()
    expect(page.get_by_label("Nota o motivo")).to_have_value("")
    expect(page.locator(".chosen li")).to_have_count(0)


def test_outlives_its_session(world: Any) -> None:
    user, password = world.liaison.user, "maguey-nube-telar-9"
    user.set_password(password)
    user.save()
    page = world.open_page(world.liaison)
    fill_in(page)
    Session.objects.all().delete()

    page.click(SEND)
    page.fill("[name=login]", user.email)
    page.fill("[name=password]", password)
    page.click("main form button[type=submit]")

    check_finished(world, page)


def test_gathers_its_files_and_sends_none_that_is_too_large(world: Any, settings: Any) -> None:
    settings.FILES_LIMIT = 2**20
    page, sent = world.open_page(world.liaison), list[str]()
    page.on("request", lambda request: sent.append(request.method))
    first, second, third = make_photos(3)

    choose(page, [first, second])
    choose(page, [makers.upload("grande.pdf", bytes(3 * 2**19)), third])
    page.get_by_role("button", name="Quitar: IMG_1.jpg").click()
    page.get_by_label("O una liga").fill("https://www.dropbox.com/s/abc")

    expect(page.get_by_role("alert").first).to_contain_text("«grande.pdf» pesa 1.5 MB y el límite es de 1 MB")
    expect(page.get_by_text("Revisa sus permisos")).to_be_visible()
    page.click(SEND)  # nobody has said anything of the people in the photos
    assert "POST" not in sent
    page.locator("[name=report-consent][value=given]").check()
    page.click(SEND)
    expect(page.locator(".messages")).to_contain_text("Revisa sus permisos")
    assert [one.file and one.file.name for one in world.leaf.evidence.all()] == ["IMG_0.jpg", "IMG_2.jpg", None]


def test_comes_back_whole_with_a_bad_file(world: Any) -> None:
    page = world.open_page(world.liaison)
    fill_in(page)
    choose(page, [makers.upload("roto.pdf", b"no es un PDF")])

    page.click(SEND)

    expect(page.locator("#errors")).to_contain_text("«roto.pdf»")
    assert (axe(page), overflow(page), world.leaf.evidence.count()) == ([], 0, 0)
    expect(page.get_by_label("Qué es: IMG_0.jpg")).to_have_value("agreement")
    page.click(SEND)
    check_finished(world, page)


def test_is_reviewed_on_one_screen_with_seven_more(world: Any, at: datetime) -> None:
    for one in make_photos(8):
        worlds.hand_in(world.leaf, world.liaison, at, kind="photograph", upload=one, title="Fotografía de la firma")
    page = world.open_page(world.coordination, 1280)

    assert page.locator(".pieces").bounding_box()["height"] < 800
    assert (axe(page), overflow(page)) == ([], 0)
    page.locator("#all").get_by_label("Aceptar").check()
    page.get_by_label("Miré cada fotografía").check()
    page.click("#review button[type=submit]")

    assert {(one.state, one.file.is_private) for one in world.leaf.evidence.all()} == {("accepted", False)}
