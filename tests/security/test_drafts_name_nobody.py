"""What a private draft names stays private: no page, file, list for programs or entry tells it to a stranger."""

from __future__ import annotations

from collections.abc import Iterator
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile, is_zipfile

import pytest

from tequio.paper.tests import papers
from tequio.plans import actions
from tequio.portal import index
from tequio.record import queries as record
from tests.contracts.test_pages import ROWS, asked
from tests.house.sources import nobody

pytestmark = [pytest.mark.slow, pytest.mark.one_database]

BODY, POST, PERSON = "Consejo Quetzalcóatl", "Jefatura Xocoyote", "Ing. Tonatiuh Inventado"
LEFT = "Oficio que firma Citlalmina"  # which no field takes
FORM = (
    LEFT,
    "Ficha",
    "1. Título del compromiso",
    [["Un borrador importado"]],
    "2. Compromiso",
    [["Publicar lo que hay."]],
    "3. Periodo de tiempo",
    [["01/2031 - 12/2031"]],
    "4. Institución o actor clave responsable de la implementación",
    [["Institución", "Nombre", "Cargo", "Correo"], [BODY, PERSON, POST, "tonatiuh@consejo.example"]],
    "7. Problema público",
    [["No se sabe."]],
    "8. Situación actual",
    [["Nadie lo midió."]],
    "12. Acción",
    [["Medir."]],
)


TOLD = (BODY, POST, PERSON, LEFT)


@pytest.fixture
def imported(world: SimpleNamespace) -> SimpleNamespace:
    """Let the coordination import a form into a plan that nobody sees."""
    by = {"actor": world.coordination, "at": world.at}
    body = papers.as_docx(FORM)
    document = actions.keep_document(jurisdiction=world.jurisdiction, body=body, name="ficha.docx", **by)
    [world.imported] = actions.confirm_document(document=document, plan=world.draft_plan, **by)
    return world


def find_told(world: SimpleNamespace) -> Iterator[str]:
    """Say which addresses tell a stranger whom the draft names."""
    stranger = world.ask("anonymous")
    for row in ROWS:
        if row["method"] == "GET" and row["anonymous"] == "200":
            address, sent = asked(row, world)
            response = stranger.get(address, sent)
            words = _read_words(b"".join(response) if response.streaming else response.content)
            yield from (f"{address} tells {one}" for one in TOLD if one in words)


def _read_words(body: bytes) -> str:
    if not is_zipfile(BytesIO(body)):
        return body.decode("utf-8", "replace")
    with ZipFile(BytesIO(body)) as parts:
        return "".join(parts.read(name).decode("utf-8", "replace") for name in parts.namelist())


def test_no_page_and_no_entry_tells_a_stranger_whom_a_private_draft_names(imported: SimpleNamespace) -> None:
    assert LEFT in [piece.text.splitlines()[0] for piece in imported.imported.leftovers.all()]
    nobody(find_told(imported))

    index.rebuild()
    for word in ("Quetzalcóatl", "Xocoyote", "Tonatiuh", "Citlalmina"):
        assert imported.ask("anonymous").get("/buscar.json", {"q": word}).json()["results"] == [], word

    said = " ".join(bytes(entry.entry).decode() for entry in record.feed())

    assert not [one for one in TOLD if one in said]
