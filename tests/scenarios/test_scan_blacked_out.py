"""A scan that was public is blacked out in a browser: its old copy is nowhere, and the record still holds."""

from __future__ import annotations

import re
from datetime import datetime
from itertools import pairwise
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pypdfium2
import pytest
from django.core.cache import cache
from django.test import Client
from playwright.sync_api import Page

from tequio.ark.cli import write_ark
from tequio.ark.tests.worlds import walk_little
from tequio.config.api import root
from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.files import storage
from tequio.files.models import File, Screening
from tequio.files.tests import makers, scans
from tequio.kit import clock
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_blacked_evidence import LIST, OVER_RED, approve, download, draw, locate
from tests.browser import NARROW, Look, Visit, axe, overflow

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def world(settings: Any, tmp_path: Path, live_server: Any, at: datetime) -> Any:
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.FILES_ROOT = (tmp_path / name for name in ("log", "keys", "files"))
    with clock.frozen(at):
        made = worlds.nuevo_leon(at)
        upload = makers.upload("taller.pdf", LIST)
        made.piece = worlds.hand_in(worlds.milestone(made.lab, "Convenios"), made.liaison, at, upload=upload)
        files.review_scans(file=made.piece.file, shows_personal_data=False, actor=made.coordination, at=at)
        worlds.accept(made.piece, made.coordination, at)
        made.client = Client()
        made.client.force_login(made.coordination.user)
        made.cookies = {name: one.value for name, one in made.client.cookies.items() if "session" in name}
        yield made


def test_the_old_copy_is_gone_and_the_monitor_accuses_nobody(
    world: Any, at: datetime, live_server: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def look() -> tuple[list[Any], list[bool]]:
        keeper.settle(at=at)
        cache.clear()
        asked = Asked(pages=20, files=0, per_minute=1_000_000, rest=lambda _seconds: None)
        found = watch(live_server.url, tmp_path / "monitor", asked, edition="", now=clock.now).findings
        write_ark("nl", path := tmp_path / f"{File.objects.get().public_copy_id}.zip")
        with ZipFile(path) as ark:
            held = [content for content in map(ark.read, ark.namelist()) if content.startswith(b"%PDF")]
        return [one for one in found if one.verdict == "SAYS OTHERWISE"], list(map(scans.has_red, held))

    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    walk_little(monkeypatch)
    old = world.piece.file.public_copy_id
    assert look() == ([], [True])

    draw(world.client, world.piece, **OVER_RED)
    approve(world.client, world.piece)

    assert look() == ([], [False])
    assert (storage.holds(old), stored.public_copies([old, world.piece.file.original_id])) == (False, {})
    assert world.client.head(world.piece.address, headers={"If-None-Match": f'"{old}"'}).status_code == 200


def find_point(page: Page, across: float, down: float) -> dict[str, float]:
    area = page.locator(".sheet img").bounding_box()
    return {"x": area["x"] + across * area["width"], "y": area["y"] + down * area["height"]}


def publish(page: Page) -> None:
    page.get_by_label("Revisé todas las páginas").check()
    with page.expect_navigation():
        page.get_by_role("button", name="Usarla como copia pública").press("Enter")


@pytest.mark.browser
@pytest.mark.parametrize("pointer", ["mouse", "finger"])
def test_a_box_is_drawn(world: Any, visit: Visit, pointer: str) -> None:
    look = Look(NARROW) if pointer == "finger" else Look()
    page = visit(locate(world.piece, "boxes", 1), look=look, cookies=world.cookies)
    page.locator(".sheet").evaluate("one => one.scrollIntoView()")
    device = page.context.new_cdp_session(page)

    for corners in (((0.9, 0.28), (0.33, 0.16)), ((0.1, 0.4), (0.2, 0.5))):
        first, last = (find_point(page, *one) for one in corners)
        if pointer == "finger":
            for kind, points in (("touchStart", [first]), ("touchMove", [last]), ("touchEnd", [])):
                device.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})
        else:
            page.mouse.move(**first)
            page.mouse.down()
            page.mouse.move(**last)
            page.mouse.up()
    page.get_by_label(re.compile(r"Filas 1[67]–2[01], columnas [23]–[45]")).uncheck()
    assert (axe(page), overflow(page), page.locator("path.off").count()) == ([], 0, 1)
    with page.expect_navigation():
        page.get_by_role("button", name="Guardar y ver el resultado").click()
    assert (axe(page), overflow(page)) == ([], 0)
    publish(page)

    assert Screening.objects.get().boxes["1"] == [pytest.approx([330, 160, 900, 280], abs=5)]
    assert not scans.has_red(download(world.piece))


@pytest.mark.browser
def test_a_box_is_typed_without_javascript(world: Any, visit: Visit) -> None:
    page = visit(locate(world.piece, "boxes", 1), cookies=world.cookies, javascript=False)

    page.get_by_label("Desde la fila").focus()
    with page.expect_navigation():
        for key in ("7", "Tab", "1", "1", "Tab", "7", "Tab", "2", "0", "Enter"):
            page.keyboard.press(key)
    assert page.get_by_label("Filas 7–11, columnas 7–20").is_checked()
    with page.expect_navigation():
        page.get_by_role("button", name="Guardar y ver el resultado").press("Enter")
    publish(page)

    assert not scans.has_red(download(world.piece))


@pytest.mark.browser
@pytest.mark.parametrize("look", [Look(), Look(NARROW)], ids=["wide", "narrow"])
def test_row_numbers_never_overprint_and_the_grid_prints_on_one_sheet(world: Any, visit: Visit, look: Look) -> None:
    page = visit(locate(world.piece, "boxes", 1), look=look, cookies=world.cookies)
    printed = pypdfium2.PdfDocument(page.pdf(format="Letter"))
    numbers = [set(one.get_textpage().get_text_range().split()) for one in printed]
    assert any({str(n) for n in range(1, 41)} <= one for one in numbers)

    for ratio in ("17 / 22", "4 / 3", "3 / 1", "6 / 1"):
        page.locator(".sheet img").evaluate("(one, ratio) => one.style.aspectRatio = ratio", ratio)
        tops = [one.bounding_box()["y"] for one in page.locator(".row-numbers span:visible").all()]
        assert min(below - above for above, below in pairwise(tops)) >= 11, ratio
