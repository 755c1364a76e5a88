"""What a citizen reads of a dataset, and how its institution says what the columns mean."""

from __future__ import annotations

import html
import re
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import lxml.html
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_reading import ODD, open_browser
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.days import write_day
from tequio.notices.tasks import tell_readers
from tequio.notices.vocab import Rhythm
from tequio.people.tests import worlds as places
from tequio.record import queries as record
from tests.browser import Look
from tests.smtp import Mailbox

AT = datetime(2024, 6, 25, 3, 0, tzinfo=UTC)  # still the 24th in Monterrey
MORE = worlds.REQUESTS + "A-007,2023-06-01,Salud,Mujer,3\n"
WIDE = "\n".join(",".join(f"{start}{n}" for n in range(35)) for start in ("c", "1", "2")) + "\n"
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def world() -> Any:
    with clock.frozen(AT):
        yield places.nuevo_leon(AT)


def read(url: str, who: Any = None, status: int = 200) -> str:
    answer = open_browser(who).get(url)
    assert answer.status_code == status
    (main,) = lxml.html.fromstring(answer.text).xpath("//main")
    return " ".join(" ".join(main.itertext()).split())


def locate_form(version: Version) -> str:
    return reverse("catalogue:change_columns", args=["nl", version.dataset.public_id, version.public_id])


def open_form(client: Client, url: str) -> dict[str, str]:
    (form,) = lxml.html.fromstring(client.get(url).text).xpath("//main//form")
    return {name: (value or "").removeprefix("\n") for name, value in form.fields.items()}


def test_a_citizen_learns_what_it_is_who_answers_how_good_it_is_and_how_to_cite_it(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, AT)
    version = dataset.current

    said = read(dataset.get_absolute_url())

    for words in (
        "6 filas , publicadas el 24 de junio de 2024.",
        "Unidad de Transparencia",
        "Desagregado por sexo",
        "A-002 16/01/2023 Salud Hombre 12",
        "tema Texto Salud 3 Obra pública 2 Educación 1",
        "¿Están completos? 97 % Celdas que traen un dato: 29 de 30.",
        "(2024). Solicitudes de información (versión 1, 24 de junio de 2024) [Conjunto de datos].",
        f"{version.get_absolute_url()} ",
        f"(SHA-256) {version.sha256}",
        "Su publicación quedó anotada ahí",
    ):
        assert words in said
    assert "no son datos abiertos" not in said
    assert "Retirar" not in said
    page = Client().get(dataset.get_absolute_url()).text
    assert 'aria-label="De 4 a 20.' in page
    for link in re.findall(r'href="(/[^"#]*)', page.partition("<main")[2].partition("</main>")[0]):
        answer = Client().get(html.unescape(link), follow="/graficar/" in link)  # the maker leads to a first chart
        assert (answer.status_code, link) == (200, link)
        assert b"".join(answer)


def test_what_cannot_be_shown_is_said_in_words(world: SimpleNamespace) -> None:
    rows = "".join(f"F{n},{('Activo', 'Activo ')[n % 2]},${n}.50,{'NA' if n == 3 else 'Bien'}\n" for n in range(20))
    dataset = worlds.published(world, AT, f"folio,estatus,costo,nota\n{rows}")
    column = dataset.versions.get().columns.get(name="estatus")
    assert column.summary["common"] == [{"value": "Activo", "count": 20}]
    column.summary |= {"distinct": 2, "common": [{"value": one, "count": 10} for one in ("Activo", "Activo ")]}
    column.save()  # as earlier releases published it

    said = read(dataset.get_absolute_url())

    assert "Activo 10 Activo (con espacios de más) 10" in said
    assert "Hay 1 observación que no se muestra, porque podría revelar contenido del archivo original." in said
    assert "original. Columnas: costo." in said
    assert "Bien 19 NA 1" in said
    assert "«nota»: algunas celdas traían palabras que pueden significar «sin dato»." in said


@pytest.mark.parametrize(("text", "name"), [(worlds.REQUESTS, "CSV"), (worlds.PARKS, "GeoJSON")], ids=["table", "map"])
def test_qgis_is_given_the_address_of_the_table_or_the_map(world: SimpleNamespace, text: str, name: str) -> None:
    dataset = worlds.published(world, AT, text)

    page = lxml.html.fromstring(Client().get(dataset.get_absolute_url()).text)

    (address,) = page.xpath("//details[summary='QGIS']//@data-copy")
    assert address.endswith(f"{dataset.current.get_absolute_url()}datos.{name.lower()}")


def test_it_warns_of_a_late_update_a_closed_licence_and_data_without_sex(world: SimpleNamespace) -> None:
    more = {"frequency": "monthly", "licence": "cc-by-nc-sa-4.0", "by_sex": "no", "sex_plan": "Se pedirá en 2025."}
    dataset = worlds.published(world, AT, **more)

    with clock.frozen(AT + timedelta(days=(dataset.due_on - AT.date()).days + 1)):
        on_the_day = read(dataset.get_absolute_url())
    with clock.frozen(AT + timedelta(days=100)):
        late = read(dataset.get_absolute_url())

    assert "Debía actualizarse" not in on_the_day
    assert f"Debía actualizarse a más tardar el {write_day(dataset.due_on)}" in late
    assert "no son datos abiertos" in late
    assert "Sin desagregar por sexo Se pedirá en 2025." in late


@pytest.mark.postgres
def test_each_version_has_its_own_proof_and_says_what_became_of_it(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, AT)
    first, second = dataset.current, worlds.publish(world, dataset, AT, MORE, note="Trae junio.")
    third = worlds.publish(world, dataset, AT, ODD)
    entries = record.entries_of(dataset.urn).filter(type="catalogue.version-published")
    assert "Esta no es la versión vigente" in read(second.get_absolute_url())

    erase_version(version=third, reason="Traía nombres.", actor=world.liaison, at=AT)
    withdraw_version(version=first, reason="Faltaba junio.", actor=world.liaison, at=AT)

    for version, entry in zip((third, second, first), entries, strict=True):
        assert f"/registro/{entry.event_id}/" in Client().get(version.get_absolute_url()).text
    erased, listed = (
        read(third.get_absolute_url(), status=410),
        read(reverse("catalogue:versions", args=first.address[:2])),
    )
    assert "Traía nombres." in erased
    assert third.sha256 in erased
    assert not re.search("Peñón|clave_municipio", erased + listed)
    assert "A-002" not in read(first.get_absolute_url())
    assert "Versión 2 Vigente Filas: 7 Trae junio. Filas agregadas: 1 Filas quitadas: 0" in listed
    assert "Versión 1 Retirada" in listed
    withdraw_version(version=second, reason="Tampoco.", actor=world.liaison, at=AT)
    assert "sus versiones se retiraron o se borraron" in read(dataset.get_absolute_url())


def test_whoever_follows_it_hears_of_a_new_version(world: SimpleNamespace, smtp: Mailbox) -> None:
    dataset, visitor = worlds.published(world, AT), Client()
    visitor.post(f"/seguir/dataset/{dataset.public_id}/", {"email": "vecina@example.org", "rhythm": Rhythm.AT_ONCE})
    worker.drain()
    visitor.post(re.search(r"/avisos/confirmar/\S+", smtp.mails[-1].get_body(("plain",)).get_content())[0])

    worlds.publish(world, dataset, AT, MORE)
    with clock.frozen(AT + timedelta(hours=1)):
        tell_readers.call()
        worker.drain()

    assert "publicó la versión 2" in smtp.mails[-1].get_body(("plain",)).get_content()


def test_a_draft_tells_its_institution_what_comes_next_and_nobody_else_anything(world: SimpleNamespace) -> None:
    dataset = worlds.draft(world, AT)

    assert "Lo que sigue: sube su archivo" in read(dataset.get_absolute_url(), world.liaison)
    for url in (dataset.get_absolute_url(), reverse("catalogue:versions", args=["nl", dataset.public_id])):
        assert open_browser(world.other_liaison).get(url).status_code == 404


@pytest.mark.postgres
def test_names_and_cells_stay_text_and_more_columns_cost_no_more_queries(world: SimpleNamespace) -> None:
    odd, wide = (worlds.published(world, AT, text, title="<i>Título</i>").current for text in (ODD, WIDE))
    costs = []
    for version in (odd, odd, wide):
        urls = [version.get_absolute_url(), f"{version.get_absolute_url()}diccionario/", locate_form(version)]
        client = open_browser(world.liaison)
        with CaptureQueriesContext(connection) as asked:
            pages = "".join(client.get(one).text for one in urls)
        costs.append(len(asked))
        assert not re.search("<b>|<i>|<script>x", pages)

    assert costs[1] == costs[2]
    assert "#3 <script>x</script> 19039 2024 -0.25 31/12/1899" in read(odd.get_absolute_url())
    assert "Son 12 de sus 35 columnas" in read(wide.get_absolute_url())
    assert re.findall(r"c\d+ Número", read(f"{wide.get_absolute_url()}diccionario/?q=C34")) == ["c34 Número"]


@pytest.mark.postgres
def test_the_columns_of_an_unpublished_version_are_described_a_page_at_a_time(world: SimpleNamespace) -> None:
    version = worlds.keep(world, worlds.draft(world, AT), AT, WIDE)
    client, url = open_browser(world.liaison), f"{locate_form(version)}?next=/nl/"

    following = client.post(url, open_form(client, url) | {"title-0": "Primera", "more": "1"})["Location"]
    done = client.post(following, open_form(client, following) | {"unit-34": "pesos", "role-34": "latitude"})

    assert done["Location"] == "/nl/"
    first, *_others, last = version.columns.all()
    assert (first.title, last.unit, last.role) == ("Primera", "pesos", "latitude")


def test_a_public_dictionary_changes_with_a_reason_and_two_people_undo_nothing(world: SimpleNamespace) -> None:
    version = worlds.published(world, AT).current
    one, other, url = open_browser(world.liaison), open_browser(world.coordination), locate_form(version)
    stale = open_form(other, url)

    refused = one.post(url, open_form(one, url) | {"title-4": "Días de respuesta"})
    one.post(url, open_form(one, url) | {"title-4": "Días de respuesta", "reason": "Faltaba el título."})
    back = other.post(f"{url}?next=//otro.example/", stale | {"unit-4": "días hábiles", "reason": "Y su unidad."})

    assert (refused.status_code, "Días de respuesta" in refused.text) == (422, True)
    assert "Días de respuesta dias Número entero días hábiles" in read(back["Location"])
    assert open_browser(world.other_liaison).post(url, stale).status_code == 403


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_on_a_telephone_the_answer_comes_first_and_the_python_recipe_runs(
    world: SimpleNamespace, visit: Any, live_server: Any, settings: Any
) -> None:
    settings.BASE_URL = live_server.url
    page = visit(worlds.published(world, AT, ODD).get_absolute_url(), look=Look(320))
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.get_by_text("Python", exact=True).click()
    ran: dict[str, Any] = {}

    page.get_by_role("button", name="Copiar: Python").click()
    page.get_by_role("button", name="Copiado").wait_for()
    exec(copied := page.evaluate("navigator.clipboard.readText()"), ran)

    assert copied == page.locator("details[open] pre").inner_text()
    assert copied.count("\n") == 3
    page.evaluate("() => { navigator.clipboard.writeText = () => Promise.reject(new DOMException()) }")
    page.get_by_role("button", name="Copiar: Python").click()
    page.get_by_role("button", name="No se copió").wait_for()
    page.evaluate("scrollTo(0, 0)")
    buttons = page.locator(".dataset-answer .buttons").bounding_box()
    assert buttons["y"] + buttons["height"] <= 480
    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    assert sorted(ran["datos"]["clave_municipio"]) == ["01001", "01001", "11020", "19039"]


def test_no_two_buttons_that_copy_have_one_name(world: SimpleNamespace) -> None:
    version = worlds.published(world, AT, worlds.PARKS).current

    for url in (version.get_absolute_url(), reverse("catalogue:map", args=version.address), "/nl/datos/conectar/"):
        buttons = lxml.html.fromstring(Client().get(url).text).xpath("//*[@data-copy]")
        names = [one.get("aria-label") or one.text.strip() for one in buttons]

        assert len(set(names) - {"Copiar"}) == len(names) > 1


def test_recipes_hold_for_many_columns_for_one_and_for_years_as_names(world: SimpleNamespace) -> None:
    texts = (WIDE, "monto\n1\n2\n", "municipio,2020,2021\nApodaca,1,2\nGarcía,3,4\n")
    wide, single, years = (read(worlds.published(world, AT, one).get_absolute_url()) for one in texts)

    assert 'colClasses = c(rep("numeric", 35))' in wide
    assert "blank.lines.skip = FALSE" in single
    assert ["texto delimitado" in one for one in (wide, single, years)] == [False, True, True]


@pytest.mark.postgres
def test_each_fault_is_told_once_and_by_the_title_of_its_column(world: SimpleNamespace) -> None:
    dataset = worlds.published(world, AT, "n,mpio\n1,Monterrey\n2,Apodaca\n")
    version = dataset.current
    several = {"en": "Column “mpio”: several ways.", "es": "Columna «mpio»: de varias formas."}
    findings = [{"column": "mpio", "text": several}] * 2
    Version.objects.filter(pk=version.pk).update(quality=version.quality | {"findings": findings})
    version.columns.filter(name="mpio").update(title="Municipio")

    said = read(dataset.get_absolute_url())

    assert said.count("de varias formas") == 1
    assert "Columna «Municipio»: de varias formas." in said
