"""Three hundred people pass two doors that have no line, and each is counted once."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from django.contrib.sessions.models import Session
from playwright.sync_api import Browser, Page

from tequio.gatherings.registration import actions, queries
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import forum, offer
from tequio.kit import clock
from tests.browser import Visit, axe, overflow
from tests.programs import need
from tests.scenarios.test_without_a_line import Line, cookies_of
from tests.waiting import HANG, until

pytestmark = [pytest.mark.browser, pytest.mark.one_database]

HOLDS_NAMES = """async () => {
  let held = JSON.stringify([localStorage, sessionStorage]) + document.body.textContent;
  for (const name of await caches.keys()) {
    for (const one of await (await caches.open(name)).matchAll()) held += await one.text();
  }
  return held.includes('Núñez');
}"""
# A scanner that types, as fast as can be.
TYPE_ALL = "codes => codes.forEach(code => { q.value = code; q.form.requestSubmit(); })"
# Chromium on Linux has neither a camera nor the reader of Android.
CAMERA = """text => {
  const canvas = document.createElement('canvas');
  setInterval(() => canvas.getContext('2d').fillRect(0, 0, 9, 9), 100);
  navigator.mediaDevices.getUserMedia = async () => canvas.captureStream();
  window.BarcodeDetector = class { async detect() { return [{rawValue: text}]; } };
}"""


@pytest.fixture
def world(live_server: Any, at: datetime) -> Iterator[Any]:
    with clock.frozen(at):
        world = worlds.nuevo_leon(at)
        world.seating = offer(world, forum(world, at), at, places=300)
        world.codes = [f"k{n:05}" for n in range(300)]
        Registration.objects.bulk_create(
            Registration(seating=world.seating, standing="placed", name=f"Ána Núñez {n:03}", code=code)
            for n, code in enumerate(world.codes)
        )
        world.lines = [Line(live_server.url), Line(live_server.url)]
        world.doors = [one.url + world.seating.gathering.address("door") for one in world.lines]
        for one in world.lines:
            Thread(target=one.carry, daemon=True).start()
        yield world
    for one in world.lines:
        one.listener.close()


def sign_in(page: Page, world: Any) -> None:
    session = cookies_of(world.coordination)["sessionid"]
    page.context.add_cookies([{"name": "sessionid", "value": session, "url": world.lines[0].url}])


def prepare(page: Page) -> None:
    page.click("[data-do=prepare]")
    page.wait_for_selector("#q")
    until(lambda: page.evaluate("Boolean(navigator.serviceWorker.controller)"))


def type_in(page: Page, text: str, said: str) -> None:
    page.fill("#q", text)
    page.keyboard.press("Enter")
    page.wait_for_selector(f"#news [data-say={said}]")


def wake(page: Page, seen: str) -> None:
    page.evaluate("dispatchEvent(new Event('online'))")
    page.wait_for_selector(seen)


def lose_answer(page: Page, world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    take = actions.take_notes

    def take_and_hang_up(**sent: Any) -> list[str]:
        world.lines[1].is_cut = True
        return take(**sent)

    with monkeypatch.context() as patch:
        patch.setattr(actions, "take_notes", take_and_hang_up)
        with page.expect_event("requestfailed", lambda one: one.method == "POST" and world.lines[1].is_cut):
            world.lines[1].is_cut = False
            wake(page, "#q")
        until(lambda: queries.count_list(world.seating)["arrived"] == 120)


@pytest.mark.soak
def test_300_people_check_in_offline_on_two_telephones_and_each_is_counted_once(
    world: Any, visit: Visit, chromium: Browser, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, at: datetime
) -> None:
    def start_telephone() -> Any:
        context = chromium.browser_type.launch_persistent_context(
            tmp_path / "telephone", executable_path=need("chromium-headless-shell"), args=["--no-sandbox"]
        )
        context.set_default_timeout(HANG * 1000)
        return context

    codes, (north, south) = world.codes, world.doors
    other = visit(f"{south}telefono/", cookies=cookies_of(world.coordination), worker=True)
    prepare(other)
    with start_telephone() as telephone:
        page = telephone.pages[0]
        sign_in(page, world)
        page.goto(f"{north}telefono/")
        prepare(page)
        world.lines[0].is_cut = world.lines[1].is_cut = True
        # The Camera app opens what the QR says. The last is a mistake: that person comes by the other door.
        for code, said in ((codes[0], "noted"), (codes[0], "again"), (codes[299], "noted")):
            page.goto(f"{north}?q={code}")
            page.wait_for_selector(f"#news [data-say={said}]")
        page.click("[data-do=undo]")
        page.wait_for_selector("#news [data-say=undone]")
        page.evaluate(TYPE_ALL, [f"{north}?q={code}" for code in codes[1:219]])
        page.wait_for_selector("#arrived:text-is('219 / 300')")
    other.evaluate(TYPE_ALL, codes[180:])
    other.wait_for_selector("#unsent:text-is('120')")
    assert queries.count_list(world.seating)["arrived"] == 0

    # One telephone's notes arrive, and the answer is lost. Meanwhile one arrival is undone on the site.
    lose_answer(other, world, monkeypatch)
    assert other.inner_text("#unsent") == "120"
    actions.undo_check_in(registration=Registration.objects.get(code=codes[250]), actor=world.coordination, at=at)
    world.lines[1].is_cut = False
    wake(other, "#unsent:text-is('0')")
    assert other.inner_text("#arrived") == "119 / 300"
    other.goto("about:blank")

    # The other was switched off, and its session has ended.
    Session.objects.all().delete()
    with start_telephone() as telephone:
        page = telephone.pages[0]
        page.goto(f"{north}?q={codes[250]}")
        page.wait_for_selector("#unsent:text-is('221')")
        world.lines[0].is_cut = False
        wake(page, "[data-when=out]")
        assert page.evaluate(HOLDS_NAMES)
        page.click("[data-when=out] a")
        page.wait_for_selector("[type=password]")
        until(lambda: not page.evaluate(HOLDS_NAMES))
        sign_in(page, world)
        page.goto(f"{north}telefono/")
        page.wait_for_selector("#unsent:text-is('0')", state="attached")

    assert queries.count_attendance(world.seating.gathering).total == Registration.objects.count() == 300
    assert sum(sum(one.marks.values()) == 2 for one in Registration.objects.all()) == 39


def test_a_door_without_a_line_takes_names_codes_and_walk_ins_and_then_forgets_them(world: Any, visit: Visit) -> None:
    door, line = world.doors[0], world.lines[0]
    page = visit(f"{door}telefono/", cookies=cookies_of(world.coordination), worker=True)
    prepare(page)
    line.is_cut = True
    page.reload()

    type_in(page, "KOO-OOL", "noted")
    type_in(page, "https://otro.example/nl/encuentros/0000000000/llegada/?q=k00002", "foreign")
    type_in(page, "zzz-999", "stranger")
    page.click("[data-do=arrive]")
    page.evaluate(CAMERA, f"{door}?q=k00003")
    page.fill("#q", "nunez 123 ANA")
    page.click("[data-do=arrive]")
    page.click("[data-do=scan]")
    page.wait_for_selector("#news :text('Núñez 003')")
    page.click("[data-do=scan]")
    page.click("main summary")
    page.fill("[name=name]", "<b>Luis</b> Núñez")
    page.select_option("[name=institution]", world.institutions.culture.public_id)
    page.click("#walk-in button")
    page.wait_for_selector("#news :text('<b>Luis')")
    assert (axe(page), overflow(page)) == ([], 0)
    line.is_cut = False
    wake(page, "#unknown:text-is('ZZZ-999')")

    came = queries.count_attendance(world.seating.gathering)
    assert (came.total, came.institutions) == (4, {world.institutions.culture: 1})
    page.click("[data-do=discard]")
    page.click("#finish summary")
    page.click("[data-do=finish]")
    until(lambda: not page.evaluate(HOLDS_NAMES))
    prepare(page)
    assert page.evaluate(HOLDS_NAMES)
    page.goto(f"{line.url}/nl/")
    page.context.service_workers[0].evaluate("() => { const then = Date.now() + 2 * 864e5; Date.now = () => then; }")
    page.reload()
    until(lambda: not page.evaluate(HOLDS_NAMES))
