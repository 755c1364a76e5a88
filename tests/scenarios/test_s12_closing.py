"""S12 · The closing report, step 8. The figures are the demo's, on a small world."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.agreements.demo import tell_pledge
from tequio.kit import clock
from tequio.outreach.campaigns.demo import TELLERS as CAMPAIGNS
from tequio.outreach.tests.worlds import browse
from tequio.plans import actions as plans
from tequio.plans.tests.worlds import milestone
from tequio.reports.demo import tell_lessons, tell_photograph
from tequio.reports.tests import worlds as reports
from tequio.tracking.evaluations.actions import link_gathering
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds as tracking
from tests.house.sources import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

FEBRUARY, JULY = datetime(2024, 2, 28, 17, tzinfo=UTC), datetime(2024, 7, 31, 17, tzinfo=UTC)
PHASES = (("Planeación", date(2023, 1, 1), date(2023, 12, 1)), ("Socialización", date(2024, 1, 1), date(2024, 6, 1)))


def read_lines(folder: str, what: str) -> list[dict[str, Any]]:
    """Return what the demo says, of the first commitment instead of its own."""
    story = json.loads((ROOT / "demo" / folder / "nuevo-leon.json").read_bytes())
    return [line[3] | {"commitment": 1} for line in story if line[2] == what]


def read_page(client: Client, url: str) -> str:
    answer = client.get(url)
    assert answer.status_code == 200
    return " ".join(" ".join(html.fromstring(answer.text).xpath("//main//text()")).split())


def carry_out(world: SimpleNamespace) -> None:
    """Steps 1 to 5, and the roadmap with its evidence."""
    by = {"actor": world.coordination, "at": FEBRUARY}
    saved = {"commitment": world.lab, "revision": None, "reason": "Así se acordó.", **by}
    plans.save_roadmap(rows=[{"title": title, "start": start, "end": end} for title, start, end in PHASES], **saved)
    urls = [f"https://nl.example/{n}" if n != 5 else "" for n in range(1, 9)]
    rows = [{"step": f"Paso {n}", "title": f"Entregable {n}", "url": url} for n, url in enumerate(urls, start=1)]
    plans.save_deliverables(rows=rows, **saved)
    tracking.finish(milestone(world.lab, "Reglas"), world.liaison, world.coordination, FEBRUARY)
    shot = {"about": [1, 1], "title": "La firma", "credit": "Archivo de la mesa", "mark": "Muestra", "people": 3}
    tell_photograph(world.plan, shot, by | {"actor": world.liaison})
    tracking.accept(Evidence.objects.latest("pk"), world.coordination, FEBRUARY)
    for what in ("campaign", "launch", "handout"):
        CAMPAIGNS[what](world.plan, read_lines("campaigns", what)[0], by)
    link_gathering(commitment=world.lab, gathering=world.jurisdiction.gatherings.get(), **by)
    for letter in read_lines("agreements", "pledge"):
        tell_pledge(world.plan, letter, by | {"at": JULY})
    learned = {"commitment": 1, "kind": "learning", "rows": [["", "Una hoja de ruta ayuda."]]}
    for told in (learned, *read_lines("reports", "lessons_left")):
        tell_lessons(world.plan, told, by | {"at": JULY})


@pytest.mark.postgres
def test_the_final_report_is_assembled_and_an_empty_link_is_listed(site: str) -> None:
    with clock.frozen(JULY):
        world = tracking.nuevo_leon(FEBRUARY)
        carry_out(world)
        report = reports.write(world, reports.begin(world, JULY), JULY, presentation="Así cerramos el compromiso.")
        draft = read_page(browse(world.coordination), report.draft_url)
        report = reports.publish(world, report, JULY)
        stranger = browse()
        page = read_page(stranger, report.get_absolute_url())
        paper = reports.read_pdf(stranger.get(f"/nl/informes/{report.public_id}/version/1.pdf").getvalue())

    assert "Liga de «Entregable 5». Vacía" in draft
    assert "Liga de «Entregable 5»" not in page, "what is to be mended is for whoever writes"
    (left,) = read_lines("reports", "lessons_left")
    assert [bool(addressee) for addressee, _text in left["rows"]] == [False] * 4 + [True] * 4
    for text in (page, paper):
        said = (
            "Así cerramos el compromiso.",
            "31 de julio de 2024",
            "1. Planeación",
            "2. Socialización",
            "Fuente: Archivo de la mesa",
            "Museo Metropolitano de Monterrey",
            "Una hoja de ruta ayuda.",
            "Firmaron su carta 7 instituciones. En total se comprometieron 13 prácticas.",
            *(f"Paso {n} Entregable {n}" for n in range(1, 9)),
            "Entregable 5 Vacía",
            *(words for row in left["rows"] for words in row),
        )
        assert [one for one in said if one not in text] == []
        assert text.count("Museo Metropolitano") == 1, "a presentation is told once, though its gathering is linked too"
        assert {"448", "148", "300", "116"} <= set(text.split())
    figures = [
        one["values"] for part in report.editions.get().document["parts"] for one in part["blocks"] if "values" in one
    ]
    assert [[value for value, _label in row] for row in figures] == [["6", "448", "13"]], "what is overdue comes first"
