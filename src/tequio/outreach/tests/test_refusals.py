"""Campaigns, the inbox and the reports of social networks say why they refuse something."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime, timedelta
from functools import partial
from typing import Any

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import translation

from tequio.kit import clock
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.campaigns.imports import read_copies
from tequio.outreach.campaigns.models import Bulletin, Campaign
from tequio.outreach.inbox import actions as inbox
from tequio.outreach.inbox.forms import BringForm, ReplyForm
from tequio.outreach.inbox.models import Message
from tequio.outreach.inbox.vocab import Arrival
from tequio.outreach.media.models import Appearance
from tequio.outreach.social import actions as social
from tequio.outreach.social.forms import ImportForm
from tequio.outreach.social.imports import opening
from tequio.outreach.tests.worlds import browse
from tequio.outreach.tests.worlds_campaigns import draft
from tequio.outreach.tests.worlds_social import YEAR
from tequio.people.tests import worlds as people
from tequio.web.templatetags.tequio import is_optional
from tests.refusals import refused

FIGURE = b"Impresiones: 1250\n"


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = people.nuevo_leon(at)
    world.by = {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        yield world


def test_a_bulletin_or_an_appearance_has_a_day_that_can_be(world: Any, at: datetime) -> None:
    with refused("Check the year", "on"):
        draft(world, Bulletin, at, campaign=draft(world, Campaign, at), on=date.max)
    note = partial(WORKFLOW.draft, kind=Appearance, jurisdiction=world.jurisdiction, **world.by)
    said = {"title": "Abren datos", "outlet": "Diario de Prueba", "appeared_on": at.date()}
    with refused("in the future", "appeared_on"):
        note(values=said | {"appeared_on": at.date() + timedelta(days=1)})
    note(values=said)


def test_the_copies_handed_out_are_not_pasted_on_one_endless_line() -> None:
    with translation.override("en"), pytest.raises(ValidationError, match="A line is too long"):
        read_copies("Bibliotecas; 25; " * 60)


def test_a_message_has_words_that_fit_and_a_link_to_the_web(world: Any, at: datetime) -> None:
    for arrival, field, words in (
        (Arrival("x", at, " "), "text", "has no text"),
        (Arrival("x", at, "Hola", link="ftp://example.org/1"), "link", "must be a web address"),
        (Arrival("x", at, "Hola", author="a" * 251), "author", "more than 250 characters"),
    ):
        with refused(words, field):
            inbox.enter_messages(jurisdiction=world.jurisdiction, arrivals=[arrival], **world.by)


def test_a_message_goes_to_the_team_and_is_either_answered_or_set_aside(world: Any, at: datetime) -> None:
    by = {"jurisdiction": world.jurisdiction, **world.by}
    inbox.enter_messages(arrivals=[Arrival("x", at, "¿Hay talleres?")], **by)
    handle = partial(inbox.handle_messages, chosen=[Message.objects.get()], **by)
    with refused("a role in the team", "office"):
        handle(values={"office": world.liaison.office})
    with refused("reply that was given", "reply"):
        handle(values={"answered_at": at})
    with refused("not both", "dismissal"):
        handle(values={"reply": "Sí.", "dismissal": "spam"})
    address = reverse("outreach:inbox_sort", args=["nl"])
    assert "Marca algunos mensajes" in browse(world.coordination).post(address, {"dismissal": "spam"}, follow=True).text
    assert Message.objects.get().fate == "waiting"


def test_a_file_of_messages_is_read_whole_or_not_at_all(
    world: Any, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    def bring(name: str, text: str) -> Any:
        form = BringForm(
            {"network": "x"}, {"upload": SimpleUploadedFile(name, text.encode())}, place=world.jurisdiction, at=at
        )
        assert form.is_valid()
        return form.arguments["arrivals"]

    monkeypatch.setattr("tequio.outreach.inbox.imports.table.MOST_ROWS", 2)
    head, row = "Fecha,Mensaje,Respuesta\n", "2023-06-01,Hola,\n"
    assert len(bring("mensajes.csv", head + row * 2)) == 2
    for text, words in (
        (head + row * 3, "Up to 2 messages"),
        ("%PDF-1.7\n", "This is a PDF"),
        (row * 2, "needs the headings"),
        (head + row + "2023-06-01,Hola,,vecina\n", "Line 3: A cell has a broken formula, or stands under no heading"),
        (head + "2023-06-01,Hola,Gracias\n", "Line 2: The reply lacks its date"),
    ):
        with refused(words):
            bring("mensajes.csv", text)
    with refused("up to 10 MB", "upload"):
        bring("mensajes.csv", "a" * 10_000_001)
    with refused("automatic reply", "upload"):
        bring("correo.eml", "From: vecina@example.org\nAuto-Submitted: auto-replied\n\nVuelvo el lunes.")


def test_a_report_has_a_title_few_sources_and_only_its_own_rows(world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tequio.outreach.social.vocab.MOST_SOURCES", 1)
    first, second = (opening.read_sources([], FIGURE.decode(), network) for network in ("x", "facebook"))
    bring = partial(social.import_report, jurisdiction=world.jurisdiction, sources=first, period=YEAR, **world.by)
    with refused("Write something", "title"):
        bring(title=" ")
    report, unknown = bring(title="Un año en redes"), "0" * 12
    with refused("too much for one report", "uploads"):
        social.add_sources(report=report, sources=second, **world.by)
    assert report.sources.count() == 1
    with refused("Somebody else saved"):
        social.correct_figure(report=report, id=unknown, value="3", **world.by)
    address = reverse("outreach:social_figure", args=["nl", report.public_id, unknown])
    assert browse(world.coordination).get(address).status_code == 404


@pytest.mark.parametrize(
    ("limit", "most", "files", "words"),
    [
        ("MOST_SOURCES", 1, [FIGURE, FIGURE], "at most 1 files"),
        ("MOST_MEGABYTES", 0, [FIGURE], "up to 0 MB in total"),
        ("MOST_FIGURES", 1, [FIGURE, FIGURE], "“2.csv” is too long"),
        ("MOST_ROWS", 1, [FIGURE + b"\n" * 10], "“1.csv” is too long"),
        ("_LIMITS", replace(opening._LIMITS, most_cells=3), [b"Impresiones,,,12\n"], "“1.csv” is too long"),
    ],
)
def test_the_exports_of_networks_have_a_limit(
    limit: str, most: Any, files: list[bytes], words: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def read() -> Any:
        return opening.read_sources([SimpleUploadedFile(f"{n}.csv", one) for n, one in enumerate(files, 1)], "", "x")

    assert len(read()) == len(files)
    monkeypatch.setattr(opening, limit, most)
    with refused(words, "uploads"):
        read()


def test_a_line_with_words_in_place_of_a_number_or_a_change_is_listed_as_unread() -> None:
    text = b"Alcance\t900\tmucho\nIndicador\tFacebook\tInstagram\nSeguidores\t40\tpocos\n"
    reading = opening.read_source("informe", FIGURE + text, "x")
    assert {"Alcance · 900 · mucho", "Seguidores · 40 · pocos"} <= {line for _number, line in reading.unread}
    assert [one.value for one in reading.figures] == ["1250", "40"]


def test_one_export_alone_can_hold_too_many_figures(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(opening, "MOST_FIGURES", 1)
    with refused("“informe” is too long", "uploads"):
        opening.read_source("informe", FIGURE + b"Alcance: 900\n", "x")


def test_what_may_be_demanded_is_not_called_optional() -> None:
    assert [one.name for one in ImportForm(None) if is_optional(one)] == ["network"]
    assert "reply" in ReplyForm.NEEDED
