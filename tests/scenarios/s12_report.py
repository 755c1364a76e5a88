"""S12, step 8 · The final report is made of what the other steps left; nobody types a figure into it."""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

from tequio.gatherings.actions import add_lesson
from tequio.kit import clock
from tequio.plans.actions import save_deliverables
from tequio.training.tests import worlds as training
from tests.scenarios.test_s09_workshop import download, press, read, send

JULY = datetime(2024, 7, 15, 17, tzinfo=UTC)
WORDS = "La guía llegó más lejos de lo que esperábamos, aun con la veda."
LEARNED = "Conviene presentar la guía antes de la veda."
FUTURE = ("Actualizar la guía.", "Seguir con los talleres.", "Sumar municipios.", "Medir el uso de lo publicado.")
ASKED = {
    "Sujetos obligados": "Publiquen sin que se lo pidan.",
    "Sociedad civil": "Digan qué información les falta.",
    "Academia": "Estudien si sirve.",
    "Órganos garantes": "Reconozcan las buenas prácticas.",
}
DELIVERED = [{"step": f"Hito {n}", "title": f"Entregable {n}", "url": f"https://nl.example/{n}"} for n in range(1, 8)]
UNLINKED = {"step": "Hito 8", "title": "Memoria de los talleres", "url": ""}
FIGURES = {"Ejemplares entregados": "448", "Talleres y capacitaciones": "14"}
COUNTED = ("448 ejemplares", "su carta 7 instituciones", "se comprometieron 13 prácticas", "14 talleres")


def walk(world: SimpleNamespace) -> None:
    """The coordination at a desk, and then anybody on a telephone."""
    with clock.frozen(JULY):
        close_the_work(world)
        page = world.open("/nl/informes/nuevo/final/", world.coordination)
        send(page, about=world.lab.public_id)
        send(press(page, "(Cómo terminó)"), text=WORDS)
        lacking = press(page, "Lo que falta en el sitio").locator("aside details li", has_text="Liga de")
        (empty,) = lacking.all_text_contents()
        assert (UNLINKED["title"] in empty, "Vacía: no hay liga" in empty) == (True, True)
        assert WORDS not in world.open(page.url).content(), "a draft is for those who write it"
        send(press(page, "Publicar"))

        anybody_reads_it(world.open(page.url))
        world.check(page.url)


def close_the_work(world: SimpleNamespace) -> None:
    """Report on the workshops, and write down what was learned and delivered, by the actions behind those pages."""
    by: dict[str, Any] = {"actor": world.coordination, "at": JULY}
    for workshop in world.workshops:
        training.report(world, workshop, JULY)
    for lesson in (
        {"kind": "learning", "text": LEARNED},
        *({"kind": "recommendation", "text": text} for text in FUTURE),
        *({"kind": "recommendation", "text": text, "addressee": whom} for whom, text in ASKED.items()),
    ):
        values = lesson | {"source": world.lab.title, "said_on": JULY.date()}
        add_lesson(jurisdiction=world.jurisdiction, values=values, **by)
    save_deliverables(commitment=world.lab, rows=[*DELIVERED, UNLINKED], revision=None, reason="Se entregó.", **by)


def anybody_reads_it(page: Any) -> None:
    """The observable result: the page and the PDF say the same figures and the same words."""
    labels, values = (page.locator(f".figure-{part}").all_text_contents() for part in ("label", "value"))
    shown = dict(zip(labels, values, strict=True))
    assert {label: shown.get(label) for label in FIGURES} == FIGURES
    paper = download(page, "Descargar (PDF)")
    assert [label for label, value in FIGURES.items() if f"{value} {label}" not in paper] == []
    wanted = (
        WORDS,
        LEARNED,
        *COUNTED,
        *FUTURE,
        *ASKED,
        *ASKED.values(),
        *(one["title"] for one in (*DELIVERED, UNLINKED)),
    )
    for text in (read(page), paper):
        assert [one for one in (*wanted, "Vacía: no hay liga") if one not in text] == []
