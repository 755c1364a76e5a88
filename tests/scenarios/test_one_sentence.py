"""A commitment, an institution and a place each have one sentence, which is the same wherever it stands."""

from __future__ import annotations

import csv
import io
import re
import zipfile
from collections.abc import Iterator
from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import pypdfium2
import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.kit import clock
from tequio.notices.letters import send_digest
from tequio.notices.models import Reader
from tequio.plans import actions as plans
from tequio.plans.tests.worlds import add_drafts, publish
from tequio.portal import dataset, index, picture
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow

MONDAY, LATER = datetime(2023, 6, 12, 15, 0, tzinfo=UTC), datetime(2025, 6, 12, 15, 0, tzinfo=UTC)


@pytest.fixture
def world(db: None) -> Iterator[SimpleNamespace]:
    """Of the seven steps of its lab, one is verified, one under way, and nobody reported on the rest."""
    made = worlds.nuevo_leon(MONDAY)
    worlds.finish(worlds.milestone(made.lab, "Reglas"), made.liaison, made.coordination, MONDAY)
    worlds.report(worlds.milestone(made.lab, "Directorio"), "in-progress", made.liaison, MONDAY)
    with clock.frozen(LATER):
        yield made


def squeeze(text: str) -> str:
    return " ".join(text.split())


def read_page(url: str) -> str:
    return squeeze(html.fromstring(Client().get(url).text).xpath("string(//main)"))


def ask_api(kind: str, thing: Any) -> dict[str, Any]:
    return dict(Client().get(f"/api/v1/{kind}/{thing.public_id}/summary").json())


def read_picture(url: str) -> str:
    """Return the lines that are drawn, after they were broken and cut."""
    drawn, break_lines = [], picture.break_lines
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(picture, "break_lines", lambda *asked: drawn.extend(lines := break_lines(*asked)) or lines)
        Client().get(f"{url}tarjeta.png")
    return squeeze(" ".join(drawn))


def read_digest(urn: str) -> str:
    reader = Reader.objects.create(
        address=f"vecina{Reader.objects.count()}@example.org", told_at=MONDAY, language="es-mx"
    )
    reader.follows.create(subject=urn, asked_at=MONDAY, confirmed_at=MONDAY, since_entry=0)
    send_digest.call(reader=reader.pk, after=0, until=10**9)
    return squeeze(str(mail.outbox[-1].body))


def read_table(world: SimpleNamespace, name: str) -> str:
    with zipfile.ZipFile(io.BytesIO(), "w") as book:
        dataset.write_place(book, world.jurisdiction, site="http://testserver", at=LATER)
        (path,) = (one for one in book.namelist() if one.rpartition("/")[2] == name)
        return " ".join(row["summary"] for row in csv.DictReader(io.StringIO(book.read(path).decode("utf-8-sig"))))


def read_shared(url: str, urn: str) -> dict[str, str]:
    """Return what all three kinds have."""
    return {
        "page": read_page(url),
        "open graph": html.fromstring(Client().get(url).text).xpath(
            "string(//meta[@property='og:description']/@content)"
        ),
        "card": read_page(f"{url}tarjeta/"),
        "picture": read_picture(url),
        "digest": read_digest(urn),
    }


def list_lacking(sentence: str, places: dict[str, str]) -> dict[str, str]:
    return {name: text for name, text in places.items() if sentence not in text}


@pytest.mark.parametrize(
    ("until", "end"),
    [
        (None, "Su paso más atrasado lleva 804 días de atraso. Cifras al 12 de junio de 2025."),
        (date(2023, 4, 10), "lleva 10 días de atraso. Con información hasta el 10 de abril de 2023."),
    ],
)
def test_a_commitment(world: SimpleNamespace, until: date | None, end: str) -> None:
    plans.close_reporting(plan=world.plan, on=until, source="Informe.", actor=world.coordination, at=LATER)
    index.rebuild()
    lab, slug = world.lab, world.jurisdiction.slug
    sentence = ask_api("commitments", lab)["summary"]
    paper = Client().get(reverse("plans:summary_pdf", args=[slug, lab.public_id, lab.slug]))
    places = read_shared(lab.get_absolute_url(), lab.urn) | {
        "front page": read_page("/?page=1"),
        "place": read_page(f"/{slug}/"),
        "plan": read_page(world.plan.get_absolute_url()),
        "late": read_page("/atrasados/"),
        "search": read_page(f"/buscar/?q={lab.title}"),
        "summary": read_page(f"{lab.get_absolute_url()}resumen/tarjeta/"),
        "paper": squeeze(" ".join(one.get_textpage().get_text_range() for one in pypdfium2.PdfDocument(paper.content))),
        "late file": Client().get("/atrasados.csv").getvalue().decode(),
        "download": read_table(world, "compromisos.csv"),
    }

    assert sentence.endswith(end)
    assert list_lacking(sentence, places) == {}


def test_an_institution(world: SimpleNamespace) -> None:
    body = world.liaison.office.institution
    said = ask_api("institutions", body)
    places = read_shared(body.get_absolute_url(), body.urn)
    places["directory"] = read_page(reverse("people:institutions", args=[world.jurisdiction.slug]))

    whole, *parts = map(int, re.findall(r"\d+", said["summary"].partition("Cifras al 12 de junio de 2025.")[0]))
    assert whole == sum(parts) == sum(said["milestones"].values())
    assert len(parts) == 3
    assert list_lacking(said["summary"], places) == {}


def test_a_place_counts_all_its_plans_on_its_page_as_on_the_front_page(world: SimpleNamespace) -> None:
    past = add_drafts(SimpleNamespace(**vars(world)), MONDAY)
    publish(past, MONDAY)
    plans.close_reporting(plan=past.plan, on=date(2024, 1, 1), source="Informe.", actor=world.coordination, at=LATER)
    place = world.jurisdiction
    said = ask_api("jurisdictions", place)
    places = read_shared(f"/{place.slug}/", place.urn) | {"front page": read_page("/?page=1")}

    assert said["commitments"] == {
        "kept": 0,
        "claimed": 0,
        "late": 1,
        "late_unreported": 1,
        "unreported": 2,
        "other": 0,
    }
    assert said["summary"].endswith("De 2 no hay informes aquí. Cifras al 12 de junio de 2025.")
    assert list_lacking(said["summary"], places) == {}


def test_a_plan_counts_its_steps_in_parts_that_add_up_as_its_chart_does(world: SimpleNamespace) -> None:
    url, said = world.plan.get_absolute_url(), ask_api("plans", world.plan)
    page = html.fromstring(Client().get(url).text)
    places = read_shared(url, world.plan.urn)

    assert squeeze(page.find_class("progress")[0].text_content()).startswith(
        "1 de 21 pasos verificados. Los demás: 1 atrasado y 19 que vencieron sin informe."
    )
    assert page.xpath("string(//*[@id='en-el-tiempo']/h2)").endswith("21 pasos; 1 está terminado y verificado")
    assert "%" not in read_page(url)
    assert list_lacking(said["summary"], places) == {}


def test_weighted_progress_adds_up_and_unknown_is_no_zero(world: SimpleNamespace) -> None:
    def read_progress(one: Any) -> str:
        url = reverse("tracking:commitment_progress", args=[world.jurisdiction.slug, one.public_id, one.slug])
        return squeeze(html.fromstring(Client().get(url).text).find_class("progress")[0].text_content())

    assert (
        read_progress(world.lab)
        == "Avance ponderado: 14 % verificado · 15 % por hacer · 71 % sin informe (haya llegado o no su fecha)"
    )
    assert read_progress(world.sheet) == "Sin informe: no se conoce su avance."
