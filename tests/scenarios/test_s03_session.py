"""S03 · The eighteenth session of Guanajuato's secretariat, from its three letters to an act that eight have signed.

Only the body and its nine seats come from actions. All else is done in the pages, by whoever keeps the body.
"""

from __future__ import annotations

import re
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

import pytest
from allauth.mfa.totp.internal import auth as totp
from django.urls import reverse
from playwright.sync_api import Page, expect

from tequio.formalities.tests.worlds_signing import make_pdf
from tequio.forum import actions as bodies
from tequio.forum.models import Body
from tequio.forum.tests.worlds_bodies import draft_body
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.people.tests import worlds
from tests.browser import LOOKS, Visit, axe, overflow
from tests.waiting import HANG

pytestmark = [pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

PLACE = "gto-s03"
ZONE = "America/Mexico_City"
CALLED, OPENED, CLOSED = (
    datetime(2020, 1, *when, tzinfo=ZoneInfo(ZONE)) for when in ((16, 13, 0), (18, 10, 0), (18, 11, 42))
)
SEATS = (
    "IACIP",
    "Poder Ejecutivo",
    "Poder Legislativo",
    "Poder Judicial",
    "Universidad de Guanajuato",
    "Municipio de León",
    "Gentileza es Unión, A.C.",
    "Colores del Rincón, A.C.",
    "Facilitación",
)
ABSENT = ("Poder Legislativo", "Municipio de León")
CONGRESS, COMMITTEE, INSTITUTE = "USAIL 598/2019-LXIV-LEG", "SEA-CPC/001/2020", "IACIP/PPI-79/2020"
LETTERS = (
    (CONGRESS, "2019-12-11", "Suplencia del Poder Legislativo", ""),
    (INSTITUTE, "2020-01-16", "Suplencia del IACIP", ""),
    (COMMITTEE, "2020-01-13", "Participación en Gobierno Abierto", "14:30"),
)
MATTERS = (
    "Documento del taller de futuro",
    "Seguimiento de los ejes temáticos",
    "Modificación de los Lineamientos",
    "Alcance de la difusión",
    "Reconocimiento de Prácticas Exitosas",
)
WORKSHOP = "Documento único del taller del 19 de noviembre de 2019"
BASIS = "los artículos II fracc. VI, 12, 13, 14, 15, 18 y 23 de los Lineamientos del Secretariado Técnico Local."
ORDINALS = ["Primero", "Segundo", "Tercero", "Cuarto", "Quinto", "Sexto", "Séptimo", "Octavo", "Noveno"]
SEND = "main form .buttons button.btn:not(.plain)"


@pytest.mark.soak
def test_the_eighteenth_session_ends_in_an_act_that_eight_have_signed(
    live_server: Any, visit: Visit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(totp, "yield_hotp_counters_from_time", lambda: [1])  # no code ends while the test runs
    with clock.frozen(CALLED):
        world = worlds.place(CALLED, slug=PLACE, name="Guanajuato", level="state", time_zone=ZONE)
        body = found_secretariat(world)
        cookies = {"sessionid": browser(world.coordination).cookies["sessionid"].value}
        for letter in LETTERS:
            desk = visit(reverse("formalities:register_letter", args=[PLACE]), cookies=cookies)
            file_letter(desk, *letter)
        route_letter(desk)
        for seat, number, title in (("IACIP", INSTITUTE, "Comisionado"), (ABSENT[0], CONGRESS, "Coordinadora")):
            nominate(visit(body.seats.get(label=seat).get_absolute_url(), cookies=cookies), number, title)
        prepare_and_call(visit(body.get_absolute_url(), cookies=cookies))
    with clock.frozen(OPENED):
        desk.reload()
        desk.click("text=Conducir la sesión")
        console = desk.url
        call_the_roll(desk)
        take_first_agreements(desk)
        take_last_agreements(desk)
        read_the_act(desk)
    with clock.frozen(CLOSED):
        desk.click("main a.btn[href$='/conducir/']")
        approve_and_close(desk)
        act = desk.url
        sign_the_act(desk)
        page = visit(act, look=LOOKS[0])
        anybody_reads_it(page)
        annex = urlsplit(page.get_attribute("#anexo-4 a", "href") or "").path
        assert visit(annex, look=LOOKS[0]).inner_text("h1") == "Suplencia del Poder Legislativo"
        congress = visit(body.seats.get(label=ABSENT[0]).get_absolute_url(), look=LOOKS[0])
        assert congress.locator(".accredited-holder h3").all_inner_texts() == ["Titular 3", "Coordinadora"]
        assert "8 de abril de 2019 – 18 de enero de 2020" in congress.inner_text(
            ".chain li:has(h3:text('Suplente anterior'))"
        )
        desk.goto(console)
        assert desk.locator("#desk button:enabled:visible, #undo:visible").count() == 0


def found_secretariat(world: SimpleNamespace) -> Body:
    by, since = {"actor": world.coordination, "at": CALLED}, datetime(2019, 4, 8, tzinfo=ZoneInfo(ZONE))
    body = draft_body(world, CALLED, kind="secretariat", name="Secretariado Técnico Local")
    for n, label in enumerate(SEATS, 1):
        seat = bodies.add_seat(body=body, values={"label": label, "sector": "government", "presides": n == 1}, **by)
        office = world.coordination.office if n == 1 else None
        bodies.seat_holder(seat=seat, values={"title": f"Titular {n}", "office": office, "since": since}, **by)
        if label == ABSENT[0]:
            earlier = {"capacity": "substitute", "title": "Suplente anterior", "since": since}
            bodies.seat_holder(seat=seat, values=earlier, **by)
    return bodies.WORKFLOW.publish(item=body, **by)


def send(desk: Page, **values: str) -> None:
    for name, value in values.items():
        desk.fill(f"main [name={name}]", value)
    desk.click(SEND)
    assert desk.locator("[aria-invalid=true]").count() == 0, desk.inner_text("main")


def choose(desk: Page, select: str, words: str) -> None:
    desk.select_option(select, desk.locator(f"{select} option", has_text=words).get_attribute("value"))


def file_letter(desk: Page, number: str, day: str, subject: str, hour: str) -> None:
    send(desk, number=number, dated_on=day, subject=subject, sender="Quien lo firma")
    desk.click("text=Sellar de recibido")
    send(desk, office="Oficialía de Partes", on=day, time=hour)


def route_letter(desk: Page) -> None:
    desk.click("a:text-is('Turnar')")
    send(desk, post="Personal del IACIP", on="2020-01-16", time="10:59")
    received, turned = desk.locator(".letter-stamp").all_inner_texts()
    assert re.search("13 de enero de 2020.*14:30", received)
    assert re.search("16 de enero de 2020.*10:59", turned)


def nominate(desk: Page, number: str, title: str) -> None:
    desk.click("text=Designar suplente")
    choose(desk, "[name=letter]", number)
    send(desk, title=title, basis="artículo 13 de los Lineamientos")


def prepare_and_call(desk: Page) -> None:
    desk.click("text=Preparar una sesión")
    send(desk, number="18", on="2020-01-18", hour="10:00", venue="Universidad de La Salle Bajío", room="Salón J-30")
    # Both nominations came first onto the agenda by themselves. That of the Congress is left for general matters.
    desk.click("a:has-text('Quitar: fracción I, inciso a)')")
    send(desk)
    for text in ("Se da cuenta del nombramiento del Comisionado", *MATTERS):
        desk.click("a:has-text('Agregar un inciso: fracción IV')")
        send(desk, text=text)
    add_paper(desk, "IV, inciso b)")
    desk.set_input_files("[name=upload]", {"name": "taller.txt", "mimeType": "text/plain", "buffer": b"Acuerdos"})
    send(desk, title=WORKSHOP)
    add_paper(desk, "V")
    choose(desk, "[name=letter]", COMMITTEE)
    send(desk, title=f"Oficio {COMMITTEE}")
    desk.click("text=Revisar y enviar la convocatoria")
    send(desk, short_notice="La fecha se acordó en la sesión anterior.")
    marks = desk.locator(".agenda-mark").all_inner_texts()
    assert marks == ["I.", "a)", "II.", "III.", "IV.", "a)", "b)", "c)", "d)", "e)", "f)", "V.", "VI."]


def add_paper(desk: Page, point: str) -> None:
    desk.click(f"a:has-text('Agregar un documento: fracción {point}') >> nth=0")


def wait_for(desk: Page, selector: str, words: str) -> None:
    expect(desk.locator(selector)).to_contain_text(words, timeout=HANG * 1000, use_inner_text=True)


def note(desk: Page, *keys: str, button: str = "") -> None:
    """Press keys or a button, and wait until one more note stands on the page."""
    before = desk.locator("#log > li").count()
    for key in keys:
        desk.keyboard.press(key)
    if button:
        desk.click(button)
    desk.locator(f"#log > li:nth-child({before + 1})").wait_for()


def arrive(desk: Page, who: str) -> None:
    note(desk, button=f"#roll .person:has([data-name]:has-text('{who}')) [value=arrive]")


def agree(desk: Page, text: str, *annexes: str, is_voted: bool = True) -> None:
    """Take a vote by unanimity, or none, and write the agreement: by the keyboard, but for its annexes."""
    if is_voted:
        note(desk, "u", "Enter")
        assert not desk.is_visible("[value=unanimity]"), "a second Enter would vote again"
    desk.keyboard.press("a")
    desk.keyboard.insert_text(text)
    if annexes and not desk.is_visible("#agree-papers"):
        desk.click("#form-agree > details > summary")
    for title in annexes:
        desk.check(f"#agree-papers label:has-text('{title}') input")
    note(desk, "Control+Enter")


def accredit(desk: Page, who: str) -> None:
    """Accredit a substitute whom no point names. The vote on the point is chosen already."""
    desk.click("#tool-accredit summary")
    choose(desk, "#accredit-who", who)
    note(desk, button="[value=accredit]")


def go_on(desk: Page, *cites: str) -> None:
    for cite in cites:
        note(desk, "s", "Enter")
        assert desk.inner_text("[data-cite]") == f"· fracción {cite}"


def call_the_roll(desk: Page) -> None:
    wait_for(desk, "#line", "Todo guardado")
    for n, label in enumerate(SEATS, 1):
        if label not in ABSENT:
            arrive(desk, f"Titular {n}")
    for who in ("Comisionado", "Coordinadora"):
        arrive(desk, who)
    wait_for(desk, "#quorum", "7 de 9, se necesitan 5")
    note(desk, "s", "Enter")


def take_first_agreements(desk: Page) -> None:
    go_on(desk, "I", "I, inciso a)")
    assert "la suplencia queda acreditada" in desk.inner_text("#now")
    note(desk, "u", "Enter")
    wait_for(desk, "#log", "Acreditación")
    assert "la suplencia queda acreditada" not in desk.inner_text("#now")
    go_on(desk, "II")
    desk.click("#tool-matter > summary")
    desk.fill("#matter-text", "Oficios del Comité y del Congreso")
    desk.keyboard.press("Control+Enter")
    desk.locator("#form-item li:has(b:text-is('a)'))", has_text="Oficios del Comité").wait_for()
    go_on(desk, "III")
    agree(desk, f"Se aprueba el orden del día. El oficio {CONGRESS} se tratará en asuntos generales.")
    for n in range(1, 5):
        desk.click("#tool-guest summary")
        desk.fill("#guest-title", f"Integrante {n}")
        desk.fill("#guest-institution", "Comité de Participación Ciudadana")
        note(desk, "Enter")
    agree(desk, "Se da la bienvenida a cuatro integrantes del Comité de Participación Ciudadana.", is_voted=False)
    go_on(desk, "IV", "IV, inciso a)")
    agree(desk, "Se reconoce al Comisionado como suplente, conforme al artículo 13.")
    wait_for(desk, "#quorum", "7 de 9")


def take_last_agreements(desk: Page) -> None:
    go_on(desk, "IV, inciso b)")
    agree(desk, "Se aprueba el documento único del taller de futuro.", WORKSHOP)
    go_on(desk, "IV, inciso c)")
    agree(desk, "El formato de seguimiento recibirá observaciones hasta el 31 de enero.")
    for letter, text in zip("def", MATTERS[2:], strict=True):
        go_on(desk, f"IV, inciso {letter})")
        agree(desk, f"Se toma conocimiento: {text}.", is_voted=False)
    go_on(desk, "V", "V, inciso a)")
    agree(desk, "Se toma nota del interés del Comité, y se reconoce a la suplente del Congreso.", COMMITTEE)
    accredit(desk, "Coordinadora")
    wait_for(desk, "#quorum", "8 de 9")
    go_on(desk, "VI")
    assert desk.evaluate("document.activeElement.id") == "now", "one Enter too many would approve the act unread"
    wait_for(desk, "#line", "Todo guardado")


def read_the_act(desk: Page) -> None:
    desk.click("text=Escribir en el acta")
    desk.get_by_label("Fundamento").fill(BASIS)
    send(desk)
    desk.click("text=Leerla en voz alta")
    assert "Noveno" in desk.inner_text(".aloud")


def approve_and_close(desk: Page) -> None:
    wait_for(desk, "#line", "Todo guardado")
    note(desk, "u", "Enter")
    desk.click("#tool-close summary")
    note(desk, button="[value=close]")
    desk.click("text=Pasar al acta")
    desk.click("text=Publicar el acta para firma")
    send(desk)


def sign_the_act(desk: Page) -> None:
    desk.click("text=Leer y firmar")
    send(desk, one_time_password=totp.format_hotp_value(totp.hotp_value(worlds.SECRET, 1)))
    desk.click("text=Agregar firmas en papel")
    desk.set_input_files("[name=upload]", {"name": "firmas.pdf", "mimeType": "application/pdf", "buffer": make_pdf()})
    send(desk)
    assert desk.locator("[name=numbers]").count() == 7
    for line in desk.locator("[name=numbers]").all():
        line.check()
    send(desk)
    desk.check("[name=shows_personal_data][value=no]")
    send(desk)


def anybody_reads_it(page: Page) -> None:
    """The observable result, on a telephone and without an account."""
    said = " ".join(page.inner_text("main").split())
    assert page.locator(".act p[id^=acuerdo-] > strong").all_text_contents() == [f"Acuerdo {one}. " for one in ORDINALS]
    stated = re.split(rf"Acuerdo (?:{'|'.join(ORDINALS)})\. ", said)[1:]
    assert [n for n, one in enumerate(stated, 1) if "De carácter informativo" in one] == [2, 6, 7, 8]
    # The institute counts once with its substitute, guests never, and the Congress only once hers is accredited.
    assert re.findall(r"a favor, (\d+); en contra, 0", said) == ["7"] * 6 + ["8"]
    assert said.count("del Comité de Participación Ciudadana, con carácter de persona invitada") == 4
    quorum = page.locator(".act table").first.locator("tbody th").all_text_contents()
    assert quorum == [one for one in SEATS if one not in ABSENT]
    assert "quórum legal y se abrió la sesión a las 10:00 horas" in said
    assert "concluida la sesión a las 11:42 horas del 18 de enero de 2020" in said
    assert f"Lo anterior, con fundamento en {BASIS}" in said
    assert [one.splitlines()[0] for one in page.locator(".annexes > li").all_inner_texts()] == [
        f"Anexo 1. Oficio {INSTITUTE}",
        f"Anexo 2. {WORKSHOP}",
        f"Anexo 3. Oficio {COMMITTEE}",
        f"Anexo 4. Oficio {CONGRESS}",
    ]
    assert page.locator(".act h2").last.inner_text() == "Hoja de firmas de la décima octava sesión ordinaria"
    sheet = page.locator("table.sheet tbody td:first-of-type").all_text_contents()
    assert sheet == [one for one in SEATS if one != "Municipio de León"]
    assert (said.count("Firmó aquí, con verificación en dos pasos"), said.count("Firmó en papel")) == (1, 7)
    assert "Esta acta es definitiva" in said
    assert (axe(page), overflow(page)) == ([], 0)
