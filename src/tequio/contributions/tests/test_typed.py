"""Personal data in what is typed are pointed out before anything is saved, and masked unless they are an office's."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from django.urls import reverse
from lxml import html

from tequio.contributions.forms import AnswerForm, ContributionForm
from tequio.contributions.models import Contribution, thread_url
from tequio.contributions.tests import worlds
from tequio.web.screening import LONGEST
from tests.dumping import dump_database

REFERENCE = os.environ.get("TEQUIO_REFERENCE")
CURP, TELEPHONE, MAIL = "QEZE850314MNLWRN09", "(81) 1234-5678", "zenaida@correo.example"
TYPED = f"Soy {CURP}, tel {TELEPHONE}, {MAIL}"


def send(client, world, **sent):
    return client.post(thread_url(world.jurisdiction, world.leaf.urn), {"kind": "question", **sent})


def read_form(answer, *ticked):
    """Return what a browser sends of a form that came back, with the boxes of some data ticked."""
    (form,) = html.fromstring(answer.text).xpath("//form[.//input[contains(@name, '-pointed')]]")
    boxes = [one.name for datum in ticked for one in form.xpath(".//label[contains(., $it)]/input", it=datum)]
    return {name: value.lstrip("\n") for name, value in form.form_values()} | dict.fromkeys(boxes, "on")


def is_kept(datum):
    return datum in dump_database()


@pytest.mark.skipif(not REFERENCE, reason="TEQUIO_REFERENCE is not set: the inputs are not here")
def test_the_reference_comment_is_pointed_out_before_anything_is_published(world, client):
    typed = Path(REFERENCE, "inputs", "typed", "comment-personal.txt").read_text().strip()

    answer = send(client, world, text=typed)

    (error,) = html.fromstring(answer.text).xpath("//*[@id='id_text_error']")
    assert f"CURP {CURP}, teléfono 8112345678, correo {MAIL}" in error.text_content()
    assert (answer.status_code, read_form(answer)["text"], Contribution.objects.count()) == (422, typed, 0)
    assert send(client, world, **read_form(answer)).status_code == 302
    assert Contribution.objects.get().text == "¿Cuándo publican el padrón? Soy Zenaida, CURP [•••], tel [•••], [•••]"


def test_sent_again_it_is_masked_and_kept_nowhere(world, client):
    answer = send(client, world, text=TYPED, name="Cel 5512345678", email="aviso@example.org")
    assert not Contribution.objects.exists()

    assert send(client, world, **read_form(answer)).status_code == 302

    one = Contribution.objects.get()
    assert (one.text, one.name, one.email) == ("Soy [•••], tel [•••], [•••]", "Cel [•••]", "aviso@example.org")
    assert is_kept(one.text)
    assert not any(map(is_kept, (CURP, TELEPHONE, MAIL, "5512345678")))


def test_only_what_an_office_can_have_is_left_on_its_authors_word(world, client):
    sent = read_form(send(client, world, text=TYPED), TELEPHONE)
    key = sent["text-pointed"].split(",")[0]

    send(client, world, **sent, **{f"text-office-{key}": "on"})

    assert Contribution.objects.get().text == f"Soy [•••], tel {TELEPHONE}, [•••]"


def test_another_mistake_loses_neither_the_words_nor_the_tick_and_another_datum_is_asked_about(world, client):
    wrong = send(client, world, **read_form(send(client, world, text=TYPED), MAIL) | {"email": "no"})
    sent = read_form(wrong) | {"email": ""}
    assert sent["text"] == TYPED

    more = send(client, world, **sent | {"text": f"{TYPED} o 33 1234 5678"})
    assert (more.status_code, Contribution.objects.count()) == (422, 0)

    send(client, world, **read_form(more))
    assert Contribution.objects.get().text == f"Soy [•••], tel [•••], {MAIL} o [•••]"


def test_an_edit_is_asked_only_about_what_is_new(world, client, at):
    one, token = worlds.ask(world, world.leaf, at, text=f"No contestan el {TELEPHONE}")
    url = reverse("contributions:edit", args=[token, one.public_id])

    assert client.post(url, {"text": f"Nadie contesta el {TELEPHONE}"}).status_code == 302
    client.post(url, read_form(client.post(url, {"text": TYPED})))

    assert worlds.again(one).text == f"Soy [•••], tel {TELEPHONE}, [•••]"


@pytest.mark.parametrize(
    ("text", "is_taken"),
    [
        ("Llame al 81 2020 1234 o escriba a datos@example.gob.mx o a datos@instituto.example.", True),
        (f"Su CURP {CURP} no está en el padrón.", False),
        ("Le marcamos a su celular 8112345678.", False),
        ("Deposite en la tarjeta 4111 1111 1111 1111.", False),
    ],
)
def test_an_office_is_stopped_only_by_what_is_not_usual_in_its_answers(text, is_taken):
    assert AnswerForm({"ruling": "answered", "text": text}, kind="question").is_valid() is is_taken


def test_what_is_too_long_to_be_searched_is_not_taken():
    form = ContributionForm({"kind": "question", "text": "a" * LONGEST + CURP})
    form.fields["text"].validators = []

    assert "text" in form.errors
