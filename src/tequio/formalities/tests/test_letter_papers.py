"""An issued letter, as its office writes it and as it leaves…"""

from __future__ import annotations

from datetime import datetime, time
from io import BytesIO
from types import SimpleNamespace

import docx
import pikepdf
import pytest
from django.test import Client

from tequio.formalities.correspondence import actions, words
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.tests import worlds_letters as worlds
from tequio.formalities.tests import worlds_signing
from tequio.paper.pdf import find_words, read_pages
from tequio.people.tests import test_image as image
from tequio.people.tests import worlds as people


@pytest.fixture
def world(db: None, at: datetime, client: Client) -> SimpleNamespace:
    made = people.nuevo_leon(at)
    client.force_login(made.coordination.user)
    return made


def test_has_the_order_of_an_official_letter_and_the_logo_of_its_government(world, at, client) -> None:
    image.change(world, at, upload=image.picture())
    text = "Hola\tmundo\x0b#emph[x] " + "w" * 200
    letter = worlds.issued(world, at, worlds.unit(world, at), text=text, copies="c.c.p. Archivo\nCcpal")
    address = letter.get_absolute_url().rstrip("/")

    made = client.get(f"{address}.pdf").content
    [read] = (" ".join(page.split()) for page in read_pages(BytesIO(made)))
    assert read.index(letter.number) < read.index("Asunto") < read.index(letter.place) < read.index(letter.addressee)
    assert "Hola mundo #emph[x]" in read
    assert "C.c.p. Archivo C.c.p. Ccpal" in read
    with pikepdf.open(BytesIO(made)) as opened:
        [page] = opened.pages
        assert max(box[2] for box in find_words(page)) < page.mediabox[2] - 60
        assert len(page.get_images()) == 1
    word = docx.Document(BytesIO(client.get(f"{address}.docx").content))
    assert word.tables[-1].rows[-1].cells[0].text == letter.sender
    assert len(word.inline_shapes) == 1


def test_and_an_acknowledgement_is_not_on_the_paper_of_whoever_sent_the_letter(world, at, client) -> None:
    letter = worlds.registered(world, at)
    said = {"office": "Ventanilla", "on": letter.dated_on, "time": time(9)}
    actions.stamp_letter(letter=letter, values=said, actor=world.coordination, at=at)

    [text] = read_pages(BytesIO(client.get(letter.address("stamped_copy")).content))

    assert text.index("Acuse de recibo") < text.index("Ventanilla") < text.index(letter.sender)


def test_reads_as_spanish_whatever_fills_its_template() -> None:
    values = {"a": "el Comité", "b": "El Salto", "c": "abrir datos."}

    filled = words.fill_placeholders("De {a}, a {a}, ante {a}, para {a}, de {b}: {c}. {d}.", values)

    assert filled == "Del Comité, al Comité, ante el Comité, para el Comité, de El Salto: abrir datos. {d}."


@pytest.mark.postgres
def test_is_asked_for_with_the_words_around_each_gap(world, at, client) -> None:
    unit, pasted = worlds.unit(world, at), "Hasta el {fecha\u00a0límite}, <b>sin</b> falta.\n{lista}"
    said = {"name": "Aviso", "subject": "Aviso: {lista larga}", "text": pasted}
    template = actions.save_template(jurisdiction=world.jurisdiction, values=said, actor=world.coordination, at=at)
    address = f"/nl/oficios/plantillas/{template.public_id}/redactar/"
    sent = {"unit": unit.pk, "sender": "A", "addressee": "B", "fill_fecha_limite": "lunes", "fill_lista": "1\n2"}

    assert "Hasta el ____, &lt;b&gt;sin&lt;/b&gt; falta." in client.get(address).text
    assert "Asunto: " in client.post(address, sent | {"fill_lista_larga": "x" * 500}).text
    client.post(address, sent | {"fill_lista_larga": "a\nb", "legal_basis": "artículo 1"})
    assert Letter.objects.values_list("subject", "legal_basis").get() == ("Aviso: a b", "artículo 1")


def test_begins_as_the_last_one_of_its_office_and_is_not_answered_by_it(world, at, client) -> None:
    letter = worlds.issued(world, at, worlds.unit(world, at), place="Apodaca, N. L.")

    assert "Apodaca, N. L." in client.get("/nl/oficios/redactar/").text
    assert "?responde=" not in client.get(letter.get_absolute_url()).text
    assert "?responde=" in client.get(worlds.registered(world, at).get_absolute_url()).text


@pytest.mark.slow
@pytest.mark.postgres
def test_leads_to_its_signature_sheet_which_says_when_it_was_voided(world, at, client) -> None:
    who, letter = {"actor": world.coordination, "at": at}, worlds.issued(world, at, worlds.unit(world, at))
    sheet = actions.request_signature(letter=letter, office=world.coordination.office, **who).instrument
    worlds_signing.sign_by_key(sheet.signatories.get(), world.coordination, at)

    shown = client.get(letter.get_absolute_url()).text
    assert f'href="{sheet.get_absolute_url()}"' in shown
    assert f'href="{sheet.address("instrument_signed")}"' in shown
    assert f'href="{letter.get_absolute_url()}"' in client.get(sheet.get_absolute_url()).text
    actions.void_letter(letter=letter, reason="Errata.", **who)
    assert "se canceló" in client.get(sheet.get_absolute_url()).text
    client.force_login(world.liaison.user)
    assert client.get(sheet.get_absolute_url()).status_code == 404
