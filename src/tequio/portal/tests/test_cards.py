"""An answer leaves the site as a card or a picture, with its date and its source; nothing else may be framed."""

# ruff: noqa: F811 - fixtures of the neighbour

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html
from PIL import Image

from tequio.kit import clock
from tequio.people.models import Institution
from tequio.plans import actions as drafting
from tequio.plans.models import Commitment
from tequio.plans.tests import worlds
from tequio.portal import picture
from tequio.portal.queries.cards import find_card
from tequio.portal.tests.test_remembered_pages import memory, world  # noqa: F401 - fixtures
from tequio.tracking import queries as tracking
from tequio.tracking.tests import worlds as following
from tequio.web.loom import Row, Thread

pytestmark = pytest.mark.one_database


def pages_of(world: SimpleNamespace) -> list[str]:
    return ["/nl/", *(one.get_absolute_url() for one in (world.lab, world.plan, world.institutions.culture))]


def read(address: str) -> Any:
    return html.fromstring(Client().get(address).content.decode())


@pytest.mark.slow
def test_each_of_the_four_pages_leads_to_its_own_card_and_names_its_picture(world: SimpleNamespace) -> None:
    for address in pages_of(world):
        own = read(address)
        assert own.xpath('//meta[@property="og:image"]/@content')[0].endswith(f"{address}tarjeta.png")
        assert f"{address}compartir/" in own.xpath("//a/@href")
        frame = html.fromstring(read(f"{address}compartir/").findtext(".//textarea"))
        assert frame.get("src") == f"http://testserver{address}tarjeta/"
        card = read(frame.get("src"))
        assert "Al 12 de junio de 2023. Fuente: Gobierno abierto, Nuevo León." in card.text_content()
        assert card.xpath("//a/@href") == [address]
        assert card.xpath("//form | //script") == []
        assert card.xpath('//*[@role="img"]')
        assert Image.open(BytesIO(Client().get(f"{address}tarjeta.png").content)).size == (1200, 630)


def test_a_card_says_what_the_page_says(world: SimpleNamespace, at: datetime) -> None:
    verdict = tracking.verdicts_of([world.lab], at=at)[world.lab.pk]
    card = read(f"{world.lab.get_absolute_url()}tarjeta/")

    assert f"{verdict.summary} {verdict.who_answers}" in " ".join(card.text_content().split())
    assert len(card.xpath('//*[@role="img"]/i')) == verdict.steps


def test_only_a_card_may_be_framed_also_when_it_is_remembered(world: SimpleNamespace, memory: Any) -> None:
    address = world.lab.get_absolute_url()
    made, remembered = Client().get(f"{address}tarjeta/"), Client().get(f"{address}tarjeta/")
    held = Client(headers={"if-none-match": made["ETag"]}).get(f"{address}tarjeta/")

    assert held.status_code == 304
    for answer in (made, remembered, held):
        assert {"frame-ancestors *", "form-action 'none'"} <= set(answer["Content-Security-Policy"].split("; "))
        assert not answer.has_header("X-Frame-Options")
        assert not answer.cookies
    for other in (address, f"{address}compartir/", "/atlantis/tarjeta/"):
        answer = Client().get(other)
        assert "frame-ancestors 'none'" in answer["Content-Security-Policy"]
        assert answer["X-Frame-Options"] == "DENY"


@pytest.mark.slow
def test_a_picture_is_drawn_again_only_after_a_fact_or_a_night(world, memory, at: datetime, monkeypatch) -> None:
    address = f"{world.lab.get_absolute_url()}tarjeta.png"
    first = Client().get(address).content
    with monkeypatch.context() as patched:
        patched.setattr("tequio.portal.views.cards.draw_card", None)
        assert Client().get(address).content == first

    following.report(worlds.milestone(world.lab, "Inventario"), "in-progress", world.liaison, at)
    second = Client().get(address).content
    with clock.frozen(at + timedelta(days=1)):
        assert len({first, second, Client().get(address).content}) == 3


def test_what_is_not_public_has_no_card_for_anybody(world: SimpleNamespace, at: datetime, client_of: Any) -> None:
    drafting.withdraw_commitment(commitment=world.lab, reason="Error.", actor=world.coordination, at=at)
    Institution.objects.with_unlisted().filter(pk=world.institutions.culture.pk).update(is_listed=False)
    inside = client_of(world.coordination)

    for thing in (world.lab, world.institutions.culture):
        assert b"compartir/" not in inside.get(thing.get_absolute_url()).content
        for tail in ("compartir/", "tarjeta/", "tarjeta.png"):
            assert inside.get(thing.get_absolute_url() + tail).status_code == 404
    assert world.lab.title not in read("/nl/tarjeta/").text_content()


def test_a_card_that_was_embedded_survives_another_title_which_stays_text(world: SimpleNamespace) -> None:
    old, title = world.lab.get_absolute_url(), '"><script>alert(1)</script> & más'
    Commitment.objects.filter(pk=world.lab.pk).update(title=title)

    card = html.fromstring(Client().get(f"{old}tarjeta/", follow=True).content.decode())
    offer = html.fromstring(Client().get(f"{old}compartir/", follow=True).content.decode())

    assert card.findtext(".//h1") == title
    code = offer.findtext(".//textarea")
    assert html.fromstring(code).get("title") == title
    assert code in offer.xpath("//@data-copy")


@pytest.mark.slow
@pytest.mark.parametrize("title", ["palabra " * 400, "x" * 3000, "Ñuu Savi: kɨvɨ ꞌa 🌽\n“dos”"])
@pytest.mark.parametrize("steps", [1, 1500])
def test_no_title_and_no_number_of_steps_runs_over_the_margin(world, at: datetime, title: str, steps: int) -> None:
    card = find_card(world.jurisdiction, "compromisos", world.lab.public_id, at=at)
    assert card is not None
    rows = [Row("", [Thread("stuck", "", is_late=True)] * steps)]

    drawn = picture.draw_card(replace(card, title=title, detail=title, answerers=title, rows=rows), site="x.example")

    margin = Image.open(BytesIO(drawn)).crop((picture.RIGHT + 4, 40, picture.WIDTH, picture.FOOT - 1))
    assert len(margin.getcolors() or ()) == 1
