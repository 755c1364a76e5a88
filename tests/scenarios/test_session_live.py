"""A session goes on when the line drops and the browser dies, and two secretaries count nothing twice."""

from __future__ import annotations

import os
import signal
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import get_ident
from types import SimpleNamespace
from typing import Any

import pytest
from django.contrib.sessions.models import Session as SignIn
from django.core.cache import cache
from django.core.signals import request_finished, request_started
from playwright.sync_api import Browser, BrowserContext, Page, expect

from tequio.forum.floor import actions, verdict
from tequio.forum.floor.actions import note_arrival
from tequio.forum.floor.queries import read_floor
from tequio.forum.models import Holder
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds, worlds_floor
from tequio.kit import clock
from tests import chance
from tests.browser import Visit, axe, overflow
from tests.programs import need
from tests.scenarios.test_without_a_line import Line, cookies_of, line
from tests.waiting import HANG, until

__all__ = ["line"]
pytestmark = pytest.mark.browser

AT = datetime(2023, 6, 12, 16, 0, tzinfo=UTC)
IS_KEPT = """async () => Boolean(navigator.serviceWorker.controller && await caches.match(location.href)
  && await caches.match('/static/tequio/console-drawing.js'))"""
RECKON = """async (cases) => {
  const { reckon } = await import('/static/tequio/console-drawing.js');
  return cases.map(([board, item]) => reckon(board, item)).map((one) => [one.filled, one.counted, one.voters]);
}"""


@pytest.fixture
def board(live_server: Any) -> Iterator[SimpleNamespace]:
    """A secretariat of nine seats. Its pages ask all the time: the tables are emptied after their last answer."""
    cache.clear()
    answering: set[int] = set()
    ears = {
        request_started: lambda **_said: answering.add(get_ident()),
        request_finished: lambda **_said: answering.discard(get_ident()),
    }
    for event, ear in ears.items():
        event.connect(ear)
    with clock.frozen(AT):
        yield worlds.secretariat(worlds.nuevo_leon(AT), AT)
    until(lambda: not answering)
    for event, ear in ears.items():
        event.disconnect(ear)


def wait_for(page: Page, selector: str, words: str) -> None:
    expect(page.locator(selector)).to_contain_text(words, timeout=HANG * 1000, use_inner_text=True)


def press(page: Page, selector: str) -> None:
    """Press a button, and wait until its note stands on the page."""
    before = page.locator("#log > li").count()
    page.locator(selector).click()
    page.locator(f"#log > li:nth-child({before + 1})").wait_for()


def start_browser(chromium: Browser, home: Path, cookies: dict[str, str], url: str) -> tuple[BrowserContext, Page]:
    how = {"executable_path": need("chromium-headless-shell"), "args": ["--no-sandbox"], "locale": "es-MX"}
    context = chromium.browser_type.launch_persistent_context(home, **how)  # type: ignore[arg-type]
    context.set_default_timeout(HANG * 1000)
    context.add_cookies([{"name": name, "value": value, "url": url} for name, value in cookies.items()])
    page = context.new_page()
    page.goto(url)
    return context, page


def kill_browser(context: BrowserContext) -> None:
    """End every process of this one browser at once, as a dead battery does."""
    assert context.browser
    processes = context.browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"]
    with context.expect_event("close"):
        for one in sorted(processes, key=lambda one: one["type"] == "browser"):
            os.kill(one["id"], signal.SIGKILL)


def test_the_line_drops_and_the_browser_is_killed_and_nothing_is_lost(
    board: SimpleNamespace, chromium: Browser, line: Line, tmp_path: Path
) -> None:
    session = worlds.called(board, AT)
    substitute = Holder.objects.create(seat=board.seats[8], capacity="substitute", title="Suplente del noveno")
    address = line.url + session.address("console")
    context, page = start_browser(chromium, tmp_path, cookies_of(board.keeper), address)
    wait_for(page, "#line", "Todo guardado")
    page.keyboard.press("l")
    for _ in range(3):
        press(page, ":focus")
        expect(page.locator(":focus")).to_have_attribute("value", "depart")
        page.keyboard.press("ArrowDown")
    until(lambda: page.evaluate(IS_KEPT) and not page.locator("#log .is-waiting").count())

    line.is_cut = True
    wait_for(page, "#line", "Sin conexión")
    for one in (*board.titulars[3:7], substitute):
        press(page, f"#who-{one.public_id} [value=arrive]")
    press(page, "[value=open]")
    press(page, "#form-now [value=item]")
    press(page, "#form-now [value=unanimity]")
    page.keyboard.press("a")
    page.keyboard.type("Se acredita a la suplente.")
    press(page, "[value=agree]")
    page.click("#tool-accredit summary")
    page.select_option("#accredit-who", substitute.public_id)
    page.select_option("#accredit-vote", index=1)
    press(page, "[value=accredit]")
    press(page, f"#who-{board.titulars[0].public_id} [value=depart]")
    page.click("#undo button")
    wait_for(page, "#line", "10 anotaciones sin enviar")
    kill_browser(context)

    SignIn.objects.all().delete()
    context, page = start_browser(chromium, tmp_path, {}, address)
    wait_for(page, "#line", "10 anotaciones sin enviar")
    wait_for(page, "#quorum", "8 de 9, se necesitan 5")
    assert session.log.count() == 3
    line.is_cut = False
    page.locator("#signed-out").wait_for()
    context.add_cookies(
        [{"name": "sessionid", "value": cookies_of(board.keeper)["sessionid"], "url": address[: len(line.url)]}]
    )
    wait_for(page, "#line", "Todo guardado")
    context.close()

    floor = read_floor(Session.objects.get(pk=session.pk))
    noted = ["arrival"] * 8 + ["opening", "item", "voting", "result", "agreement", "accreditation"]
    assert [one.kind for one in floor.log] == noted
    assert [(one.text, one.vote.yes) for one in floor.agreements] == [("Se acredita a la suplente.", 7)]
    assert floor.quorum.present == 8


def make_case(dice: Any) -> tuple[list[Any], list[list[str]]]:
    """Return a room that chance fills as the script is told of it, and the seats that the site finds in it."""
    seats = tuple(verdict.Chair(f"s{n}", "", "", dice.random() < 0.8, dice.random() < 0.8) for n in range(4))
    rules = verdict.Rules(seats, "", 3, remote_counts=dice.random() < 0.5, recused_counts=dice.random() < 0.5)
    people = [{"id": n, "seat": f"s{n // 3}", "capacity": "substitute" if n % 3 else "titular"} for n in range(12)]
    moves = []
    for _ in range(dice.randrange(40)):
        who, kind = dice.choice(people), dice.choice(["arrival"] * 3 + ["departure", "recusal", "accreditation"])
        how = (dice.random() < 0.3, dice.random() < 0.7, dice.choice([1, 2, 3]))
        moves.append(verdict.Move(kind, who["id"], who["seat"], who["capacity"], *how))
    log = [
        {"kind": m.kind, "who": m.who, "isRemote": m.is_remote, "sits": m.is_accredited, "item": m.item} for m in moves
    ]
    points = dice.choice([[1], [2, 1], [3]])
    found = verdict.follow_moves(moves).reckon(rules, points)
    told = {"rules": rules.as_json(), "people": people, "items": [{"id": 2, "parent": 1}], "log": log}
    return [told, points[0]], [list(found.filled), list(found.counted), list(found.voters)]


def test_without_a_line_the_vote_on_a_nomination_accredits_as_the_site_will(
    board: SimpleNamespace, chromium: Browser, line: Line, tmp_path: Path
) -> None:
    session = worlds_floor.opened(board, AT)
    by = worlds_floor.noting(board, session, AT)
    substitute = Holder.objects.create(seat=board.seats[8], capacity="substitute", title="Suplente del noveno")
    session.items.filter(kind="roll").update(matter=substitute.urn)
    note_arrival(holder=substitute, **by)
    context, page = start_browser(chromium, tmp_path, cookies_of(board.keeper), line.url + session.address("console"))
    wait_for(page, "#line", "Todo guardado")
    line.is_cut = True
    wait_for(page, "#line", "Sin conexión")
    press(page, "#form-now [value=item]")
    press(page, "#form-now [value=unanimity]")
    wait_for(page, "#quorum", "8 de 9")
    assert not session.votes.exists()

    line.is_cut = False

    wait_for(page, "#line", "Todo guardado")
    assert "8 de 9" in page.inner_text("#quorum")
    assert session.log.get(kind="accreditation").holder == substitute
    context.close()


def test_two_secretaries_close_one_vote_and_it_counts_once(board: SimpleNamespace, visit: Visit) -> None:
    session = worlds_floor.opened(board, AT)
    one, other = (visit(session.address("console"), cookies=cookies_of(board.keeper)) for _ in range(2))
    public = visit(session.address("live"))
    wait_for(one, "#line", "Todo guardado")
    one.keyboard.press("v")
    one.keyboard.type("¿Se aprueba el informe?")
    one.check("[name=method][value=roll-call]")
    one.click("button[value=vote]")
    for page, part in ((other, "#ballot"), (public, "#live-now")):
        wait_for(page, part, "¿Se aprueba el informe?")

    other.context.set_offline(True)
    for page, against in ((other, 3), (one, 1)):
        for number, seat in enumerate(board.seats[:7]):
            page.check(f"[name=seat-{seat.public_id}][value={'no' if number < against else 'yes'}]")
        page.click("[value=count]")
    wait_for(public, "[data-news]", "A favor: 6. En contra: 1.")
    other.click("#tool-guest summary")
    other.fill("#guest-title", "Prensa")
    press(other, "button[value=guest]")
    other.context.set_offline(False)

    wait_for(other, "#refusals [data-why]", " 6 ")
    wait_for(other, "#line", "1 anotación sin enviar")
    assert [(axe(page), overflow(page)) for page in (other, public)] == [([], 0)] * 2
    other.click("[data-settle=drop]")
    wait_for(one, "#guests", "Prensa")
    assert [(vote.yes, vote.no) for vote in session.votes.all()] == [(6, 1)]
    assert [step.kind for step in session.log.all()][8:] == ["voting", "result", "arrival"]
    dice = chance.dice(21)
    cases, verdicts = zip(*(make_case(dice) for _ in range(300)), strict=True)
    assert one.evaluate(RECKON, list(cases)) == list(verdicts)


def test_a_refused_note_is_corrected_on_its_own_point_or_sent_again(board: SimpleNamespace, visit: Visit) -> None:
    session = worlds_floor.opened(board, AT)
    first, second = (session.items.get(kind=kind) for kind in ("agenda", "specific"))
    page = visit(session.address("console"), cookies=cookies_of(board.keeper))
    wait_for(page, "#line", "Todo guardado")
    page.context.set_offline(True)
    press(page, f"#item-{first.public_id} button")
    page.click("#tool-agree > summary")
    page.fill("#agree-text", "Se enviará el informe.")
    page.click("#form-agree summary")
    page.fill("#agree-due_on", "2023-07-01")
    press(page, "[value=agree]")
    press(page, f"#item-{second.public_id} button")
    press(page, "#form-now [value=unanimity]")
    actions.note_arrival(holder=board.titulars[7], **worlds_floor.noting(board, session, AT))
    page.context.set_offline(False)

    wait_for(page, "#refusals", "Se enviará el informe.")
    page.get_by_role("button", name="Corregir la anotación").click()
    expect(page.locator(":focus")).to_have_value("Se enviará el informe.")
    page.select_option("#agree-responsible", index=1)
    page.click("[value=agree]")
    wait_for(page, "#refusals", "Aprobado por unanimidad")
    page.get_by_role("button", name="Enviar de nuevo").click()
    wait_for(page, "#line", "Todo guardado")
    until(lambda: not page.locator("#log .is-waiting").count())

    assert [(one.item, str(one.due_on)) for one in session.agreements.all()] == [(first, "2023-07-01")]
    assert [(one.item, one.yes) for one in session.votes.all()] == [(second, 8)]
    assert [one.kind for one in session.log.all()][9:] == ["item", "agreement", "item", "voting", "result"]


def test_without_a_line_the_roll_is_called_again_on_another_day(board: SimpleNamespace, visit: Visit) -> None:
    session = worlds_floor.opened(board, AT)
    actions.suspend_session(**worlds_floor.noting(board, session, AT))
    page = visit(session.address("console"), cookies=cookies_of(board.keeper))
    wait_for(page, "#line", "Todo guardado")
    page.context.set_offline(True)
    wait_for(page, "#line", "Sin conexión")
    wait_for(page, "#quorum", "7 de 9")

    page.evaluate("localStorage.drift = Number(localStorage.drift) + 24 * 3600 * 1000")

    wait_for(page, "#now", "Pasa lista de nuevo")
    for one in board.titulars[:2]:
        press(page, f"#who-{one.public_id} [value=arrive]")
    wait_for(page, "#quorum", "2 de 9")
    page.emulate_media(media="print")
    expect(page.locator(".console summary:visible")).to_have_count(0)
    expect(page.locator("#roll")).to_be_visible()


def test_a_page_opened_the_day_before_offers_no_note_until_the_day_and_then_needs_no_line(
    board: SimpleNamespace, chromium: Browser, line: Line, tmp_path: Path
) -> None:
    session = worlds.called(board, AT + timedelta(days=1))
    context, page = start_browser(chromium, tmp_path, cookies_of(board.keeper), line.url + session.address("console"))
    wait_for(page, "#line", "Todo guardado")
    wait_for(page, "#early", "no se puede anotar nada antes")
    expect(page.locator("#desk")).to_be_hidden()

    line.is_cut = True
    wait_for(page, "#line", "Sin conexión")
    page.evaluate("localStorage.drift = Number(localStorage.drift) + 24 * 3600 * 1000")
    press(page, f"#who-{board.titulars[0].public_id} [value=arrive]")
    expect(page.locator("#early")).to_be_hidden()
    context.close()
