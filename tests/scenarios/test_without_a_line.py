"""C19 · What somebody types outlives a closed tab and a dropped line, on three very different forms.

A section of a commitment is left half written and put back the next time. Many milestones are reported from a page that
was opened again without a line, and sent once it is back. A neighbour's question waits for the line in her tab; nobody
who comes after her finds a word of it.
"""

from __future__ import annotations

import re
import socket
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path
from selectors import EVENT_READ, DefaultSelector
from threading import Event, Thread
from types import SimpleNamespace
from typing import Any

import pytest
from django.contrib.sessions.models import Session
from django.core.cache import cache
from django.test import Client
from django.urls import reverse
from playwright.sync_api import expect

from tequio.contributions.models import Contribution
from tequio.kit import clock
from tequio.plans.models import Commitment
from tequio.tracking.models import Evidence, StatusChange
from tequio.tracking.tests import worlds
from tequio.tracking.views import together
from tequio.web import views
from tests.browser import Visit, axe, overflow
from tests.chance import IS_SOAK
from tests.waiting import HANG

pytestmark = pytest.mark.browser

MONDAY = datetime(2023, 6, 12, 15, 0, tzinfo=UTC)
BULK = "/escritorio/hitos/juntos/"
WORDS = "Los datos están dispersos,\ny casi nadie los encuentra."
KEPT, LEFT, WAITING, OFFLINE = (f"main [data-note={name}]" for name in ("kept", "left", "waiting", "offline"))
# The worker looks after this page, and this page is kept whole.
IS_READY = """async () => {
  if (!navigator.serviceWorker.controller) return false;
  const page = await caches.match(location.href.split('#')[0]), style = await caches.match('/static/tequio/tequio.css');
  return Boolean(page && style);
}"""


class Line:
    """A line to a server, that can be cut while the browser believes that it is connected."""

    def __init__(self, server: str) -> None:
        self.host, port = server.removeprefix("http://").split(":")
        self.server = (self.host, int(port))
        self.is_cut = False
        self.listener = socket.create_server((self.host, 0))
        self.url = f"http://{self.host}:{self.listener.getsockname()[1]}"

    def carry(self) -> None:
        """Take calls until the listener is closed."""
        with suppress(OSError):
            while True:
                caller, _address = self.listener.accept()
                Thread(target=self.pass_on, args=(caller,), daemon=True).start()

    def pass_on(self, caller: socket.socket) -> None:
        """Carry a call until the line is cut. In one thread: a socket that another is reading would not close."""
        with suppress(OSError), caller, socket.create_connection(self.server) as there, DefaultSelector() as ends:
            ends.register(caller, EVENT_READ, there)
            ends.register(there, EVENT_READ, caller)
            while True:
                for end, _events in ends.select():
                    if not (said := end.fileobj.recv(65536)) or self.is_cut:
                        return
                    end.data.sendall(said)


@pytest.fixture
def line(live_server: Any) -> Iterator[Line]:
    """A line to the live server."""
    made = Line(live_server.url)
    Thread(target=made.carry, daemon=True).start()
    yield made
    made.listener.close()


@pytest.fixture
def world(live_server: Any) -> Iterator[SimpleNamespace]:
    """A public commitment with open milestones, and who answers for them."""
    cache.clear()
    with clock.frozen(MONDAY):
        yield worlds.nuevo_leon(MONDAY)


def cookies_of(actor: Any) -> dict[str, str]:
    client = Client()
    client.force_login(actor.user)
    return {"sessionid": client.cookies["sessionid"].value}


def test_waiting_for_a_promise_ends_only_when_it_gives_true(world: SimpleNamespace, visit: Visit) -> None:
    page = visit("/nl/")

    page.wait_for_function("async () => (window.asked = (window.asked ?? 0) + 1) == 3")

    assert page.evaluate("asked") == 3


def test_a_section_left_half_written_is_put_back_and_forgotten_once_it_is_saved(
    world: SimpleNamespace, visit: Visit
) -> None:
    section = f"/nl/compromisos/{world.lab.public_id}/editar/problem/"
    signed_in = cookies_of(world.coordination)
    page = visit(section, cookies=signed_in)
    before = page.input_value("[name=problem]")
    page.fill("[name=problem]", WORDS)
    expect(page.locator(KEPT)).not_to_be_empty()
    changed = f"{LEFT} [data-if=changed]"

    page = visit(section, cookies=signed_in)

    assert (page.input_value("[name=problem]"), page.is_visible(changed)) == (before, False), "never silently"
    Commitment.objects.filter(pk=world.lab.pk).update(problem="Otra persona escribió aquí.")
    page.reload()
    assert page.is_visible(changed)
    assert (axe(page), overflow(page)) == ([], 0)
    page.click(f"{LEFT} [data-do=restore]")
    assert page.input_value("[name=problem]") == WORDS
    page.fill("[name=reason]", "Se entiende mejor")
    page.click("main button[name=save]")
    assert Commitment.objects.get(pk=world.lab.pk).problem.replace("\r", "") == WORDS
    visit(section, cookies=signed_in)
    assert page.locator(LEFT).count() == 0


def test_many_milestones_are_filled_in_without_a_line_and_sent_once_it_is_back(
    world: SimpleNamespace, visit: Visit
) -> None:
    leaf = worlds.milestone(world.lab, "Inventario")
    page = visit(BULK, cookies=cookies_of(world.liaison), worker=True)
    page.wait_for_function(IS_READY)
    with page.expect_download():  # files go through the worker as before
        page.click("a[href$='.xlsx']")
    page.context.set_offline(True)

    page.reload()

    expect(page.locator(OFFLINE)).to_be_visible()
    page.select_option(f"[name='{leaf.public_id}-status']", "in-progress")
    page.click("main form .buttons button:not([name])")
    expect(page.locator(WAITING)).to_be_visible()
    assert worlds.standing(leaf).status != "in-progress"
    with page.expect_navigation():
        page.context.set_offline(False)
    assert worlds.standing(leaf).status == "in-progress"


def test_a_question_waits_for_the_line_and_stays_in_its_tab(world: SimpleNamespace, visit: Visit) -> None:
    thread = reverse("contributions:thread", args=["nl", "milestone", worlds.milestone(world.lab, "Repo").public_id])
    page = visit(thread)
    # As on a site without HTTPS: no worker, and no pages kept.
    page.context.add_init_script("delete Navigator.prototype.serviceWorker; delete window.caches")
    page.reload()
    assert page.evaluate("[navigator.serviceWorker, window.caches]") == [None, None]
    page.fill("[name=text]", WORDS)
    page.context.set_offline(True)
    page.click("#write button[type=submit]")
    expect(page.locator(WAITING)).to_be_visible()
    assert page.input_value("[name=text]") == WORDS

    next_one = page.context.new_page()
    page.context.set_offline(False)
    page.wait_for_url("**/aportes/**")

    assert Contribution.objects.count() == 1
    next_one.goto(page.url.split("/aportes/")[0] + thread)
    page.goto(next_one.url)
    assert (next_one.locator(LEFT).count(), page.locator(LEFT).count()) == (0, 0)


def test_a_form_that_breaks_on_its_way_stays_on_its_page_and_is_done_once(
    world: SimpleNamespace, visit: Visit, line: Line
) -> None:
    leaf = worlds.milestone(world.lab, "Inventario")
    page = visit(line.url + leaf.get_absolute_url(), cookies=cookies_of(world.liaison), worker=True)
    page.wait_for_function(IS_READY)
    page.click("#hand-in summary:has-text('Cambiar título')")
    page.fill("#hand-in [name$=title]", "Minuta de la mesa")
    minutes = b"Se acuerda publicar los datos.\n" * 10_000
    file = {"name": "minuta.txt", "mimeType": "text/plain", "buffer": minutes}
    page.set_input_files("#hand-in [type=file]", file)  # type: ignore[arg-type]
    page.select_option("#hand-in [name$=kind]", "report")
    page.fill("#hand-in [name$=credit]", "Unidad de Datos")
    line.is_cut = True
    page.click("#hand-in button[type=submit]")
    expect(page.locator(WAITING)).to_be_visible()
    assert not Evidence.objects.exists()

    with page.expect_navigation():
        line.is_cut = False
        page.evaluate("dispatchEvent(new Event('online'))")  # it looks again every few seconds, and at once then

    assert Evidence.objects.get().file.original_id == sha256(minutes).hexdigest()


def test_signing_out_leaves_nothing_behind_and_another_account_finds_nothing(
    world: SimpleNamespace, visit: Visit
) -> None:
    section = f"/nl/compromisos/{world.lab.public_id}/editar/problem/"
    left = (
        "async () => [Object.keys(localStorage).filter(key => key != 'account').length, (await caches.keys()).length]"
    )
    for leave in ("/cuenta/logout/", ""):
        page = visit(section, cookies=cookies_of(world.coordination), worker=True)
        page.fill("[name=problem]", WORDS)
        page.wait_for_function(IS_READY)
        assert page.evaluate(left) == [1, 1]
        if leave:
            page.goto(page.url.replace(section, leave))
            page.click("main button[type=submit]")
        else:
            host = page.url.replace(section, "")
            page.context.add_cookies(
                [{"name": name, "value": value, "url": host} for name, value in cookies_of(world.liaison).items()]
            )
            page.goto(f"{host}/escritorio/")
        page.wait_for_function(f"async () => String(await ({left})()) == '0,0'")


@pytest.mark.soak
@pytest.mark.skipif(not IS_SOAK, reason="what browsers promise of every worker is for `make soak`")
def test_a_release_can_take_the_worker_away(
    world: SimpleNamespace, visit: Visit, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    page = visit(BULK, cookies=cookies_of(world.liaison), worker=True)
    page.wait_for_function(IS_READY)
    advice = re.findall(r"^//   (.+)$", views.WORKER.read_text(), re.MULTILINE)
    monkeypatch.setattr(views, "WORKER", tmp_path / "worker.js")
    views.WORKER.write_text("\n".join(advice))

    page.evaluate("async () => { await (await navigator.serviceWorker.ready).update() }")

    page.wait_for_function("async () => !(await navigator.serviceWorker.getRegistrations()).length")


def test_what_was_refused_or_waits_for_a_login_is_kept_until_it_is_accepted(
    world: SimpleNamespace, visit: Visit
) -> None:
    leaf, user, password = worlds.milestone(world.lab, "Inventario"), world.liaison.user, "maguey-nube-telar-9"
    user.set_password(password)
    user.save()
    page = visit(leaf.get_absolute_url(), cookies=cookies_of(world.liaison))
    address, send = page.url, "#report button[type=submit]"
    page.fill("#report textarea", "   ")
    page.check("#report [value=stuck]")
    page.click(send)
    assert (page.locator("#errors").count(), page.locator(LEFT).count()) == (1, 0)
    page.goto(address)
    page.click(f"{LEFT} [data-do=restore]")
    page.fill("#report textarea", WORDS)

    Session.objects.all().delete()
    page.click(send)
    page.fill("[name=login]", user.email)
    page.fill("[name=password]", password)
    page.click("main form button[type=submit]")

    assert worlds.standing(leaf).status == "stuck"
    page.goto(address)
    expect(page.locator("#report textarea")).to_be_visible()
    assert page.evaluate("Object.keys(localStorage)") == ["account"]


def test_whoever_signs_in_by_another_way_than_the_one_that_waits_finds_the_words_again(
    world: SimpleNamespace, visit: Visit
) -> None:
    leaf, user, password = worlds.milestone(world.lab, "Inventario"), world.liaison.user, "maguey-nube-telar-9"
    user.set_password(password)
    user.save()
    page = visit(leaf.get_absolute_url(), cookies=cookies_of(world.liaison))
    address = page.url
    page.fill("#report textarea", WORDS)
    page.check("#report [value=stuck]")
    Session.objects.all().delete()
    page.click("#report button[type=submit]")
    page.goto(page.url.partition("?")[0])  # the login page, from a bookmark
    page.fill("[name=login]", user.email)
    page.fill("[name=password]", password)
    page.click("main form button[type=submit]")

    page.goto(address)

    expect(page.locator(LEFT)).to_be_visible()


def test_what_was_accepted_is_gone_from_the_page_that_back_opens(world: SimpleNamespace, visit: Visit) -> None:
    leaf = worlds.milestone(world.lab, "Inventario")
    reports = StatusChange.objects.filter(milestone=leaf)
    signed_in = cookies_of(world.liaison)
    page = visit(BULK, cookies=signed_in)
    for address, status, note, send in (
        (BULK, f"[name='{leaf.public_id}-status']", f"[name='{leaf.public_id}-note']", "main form .buttons button"),
        (leaf.get_absolute_url(), "", "#report textarea", "#report button[type=submit]"),
    ):
        before = reports.count()
        visit(address, cookies=signed_in)
        if status:
            page.select_option(status, "in-progress")
        else:
            page.check("#report [value=stuck]")
        page.fill(note, WORDS)
        page.click(f"{send} >> nth=0")
        assert reports.count() == before + 1

        page.go_back()

        expect(page.locator(note)).to_have_value("")
        page.fill(note, "Falta una firma.")
        visit("/escritorio/", cookies=signed_in)
        page.go_back()
        expect(page.locator(note)).to_have_value("Falta una firma.")


def test_what_was_saved_of_many_rows_is_not_offered_again(world: SimpleNamespace, visit: Visit) -> None:
    good, wrong = worlds.milestone(world.lab, "Inventario"), worlds.milestone(world.lab, "Repo")
    signed_in, send = cookies_of(world.liaison), "main form .buttons button:not([name])"
    page = visit(BULK, cookies=signed_in)
    page.select_option(f"[name='{good.public_id}-status']", "in-progress")
    page.fill(f"[name='{good.public_id}-note']", WORDS)
    page.select_option(f"[name='{wrong.public_id}-status']", "stuck")
    page.click(send)
    assert page.locator("#errors").count() == 1

    page.go_back()

    expect(page.locator(f"[name='{good.public_id}-note']")).to_have_value("")
    assert page.input_value(f"[name='{wrong.public_id}-status']") == "stuck"
    visit(BULK, cookies=signed_in)
    page.click(f"{LEFT} [data-do=restore]")
    assert page.input_value(f"[name='{good.public_id}-note']") == ""
    assert page.input_value(f"[name='{wrong.public_id}-status']") == "stuck"
    page.click(send)
    page.fill(f"[name='{wrong.public_id}-note']", "Falta una firma.")
    page.click(send)
    assert worlds.standing(wrong).status == "stuck"
    page.go_back()
    expect(page.locator(f"[name='{wrong.public_id}-note']")).to_have_value("Falta una firma.")
    page.click(send)
    assert StatusChange.objects.filter(milestone__in=(good, wrong)).count() == 2
    visit(BULK, cookies=signed_in)
    expect(page.locator(LEFT)).to_have_count(0)
    assert page.evaluate("Object.keys(localStorage)") == ["account"]


def test_what_took_long_to_save_is_not_offered_again(
    world: SimpleNamespace, visit: Visit, monkeypatch: pytest.MonkeyPatch
) -> None:
    report, may_end = together.actions.report_statuses, Event()

    def work(**given: Any) -> Any:
        may_end.wait(HANG)
        return report(**given)

    monkeypatch.setattr(together.actions, "report_statuses", work)
    monkeypatch.setattr("tequio.sendings.storage.PATIENCE", 0)
    leaf, signed_in = worlds.milestone(world.lab, "Inventario"), cookies_of(world.liaison)
    page = visit(BULK, cookies=signed_in)
    page.select_option(f"[name='{leaf.public_id}-status']", "in-progress")
    try:
        page.evaluate("""() => {
          const button = document.querySelector('main form .buttons button');
          button.click();
          setTimeout(() => button.click(), 1000);
        }""")
        expect(page.locator("h1")).to_contain_text("Estamos procesando tu formulario")
    finally:
        may_end.set()

    page.wait_for_url(f"**{BULK}")

    assert StatusChange.objects.filter(milestone=leaf).count() == 1
    page.wait_for_function("() => Object.keys(localStorage).join() == 'account'")
