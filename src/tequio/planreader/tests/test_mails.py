"""An e-mail says the same however it comes: forwarded, saved as a file, or with its lines broken."""

from __future__ import annotations

from email.message import EmailMessage

import pytest

from tequio.planreader.recognise import read
from tequio.planreader.tests.test_forms import only, told

BODY = "Título: Agua\nCompromiso: Medir la red.\nProblema: Nadie sabe cuánta hay.\n"
TOLD = {"title": "Agua", "text": "Medir la red.", "problem": "Nadie sabe cuánta hay."}


@pytest.mark.parametrize("sign", ["> ", ">> ", "> > "])
def test_a_quoted_message_is_read_where_it_is_only_passed_on(sign: str) -> None:
    quoted = "".join(sign + line for line in BODY.splitlines(keepends=True))

    assert told(only(read(f"Te lo paso.\n\n{quoted}".encode(), "correo"))) == TOLD
    assert told(only(read((BODY + quoted.replace("Agua", "Luz")).encode(), "correo"))) == TOLD


@pytest.mark.parametrize(
    "end",
    [
        "Enviado desde mi iPhone",
        "-- \nFulana",
        "Quedo atenta. Saludos.\nFulana",
        "Agradezco su atención.\nFulana",
        "Este correo es confidencial.",
        "Cualquier duda, quedo a tus órdenes.",
    ],
)
def test_what_closes_a_message_is_in_no_field(end: str) -> None:
    assert told(only(read(f"{BODY}\n{end}".encode(), "correo"))) == TOLD


@pytest.mark.parametrize(("coding", "charset"), [("quoted-printable", "iso-8859-1"), ("base64", "utf-8")])
def test_a_saved_message_is_decoded_and_its_attachment_told(coding: str, charset: str) -> None:
    message = EmailMessage()
    message.set_content(BODY, cte=coding, charset=charset)
    message.add_alternative(f"<p>{BODY}</p>", subtype="html")
    message.add_attachment("Situación actual: otra", filename="nota.txt")

    reading = read(message.as_bytes(), "correo.eml")

    assert told(only(reading)) == TOLD
    assert "embedded-not-read" in [finding.code for finding in reading.findings]


def test_a_saved_message_without_plain_text_is_refused() -> None:
    assert not read(b"Content-Type: text/html\n\n<p>Hola</p>", "correo.eml").is_read


@pytest.mark.parametrize("word", ["la", "Secretaría", "del", "marzo a"])
def test_a_milestone_may_be_broken_in_the_middle_of_a_phrase(word: str) -> None:
    item = "- Medir (marzo a junio de 2031), a cargo de la Secretaría del Agua".replace(f"{word} ", f"{word}\n")

    [milestone] = only(read(f"{BODY}Hitos:\n{item}".encode(), "correo")).milestones

    assert [one.agency and one.agency.text for one in milestone.responsible] == ["Secretaría del Agua"]
    assert [day and str(day.on) for day in (milestone.start, milestone.end)] == ["2031-03-01", "2031-06-01"]
