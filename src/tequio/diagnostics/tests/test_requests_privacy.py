"""Who asked is stored nowhere:…"""

from __future__ import annotations

import logging
import re
from datetime import datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.diagnostics.requests import actions, tasks
from tequio.diagnostics.requests.models import InformationRequest, RequestImport
from tequio.diagnostics.requests.words import Sieve, make_term, outline_name, read_groups, read_own_terms
from tequio.diagnostics.tests.worlds_requests import HEADER, draft, make_rows, name_topic, write_csv
from tequio.files.models import Blob
from tequio.files.queries import incoming_folder
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.tables.mexico.name_words import GIVEN, SURNAMES
from tequio.web.forms import UNKEPT

pytestmark = pytest.mark.postgres

FORM = "/nl/solicitudes/importar/"
# All invented.
PLANTED = (
    "Xóchitl Quirarte",
    "yaretzi zubizarreta",
    "Luz Calles Puente",
    "quirarte@correo.example",
    "8155501234",
    "QUZX800101MNLRBC09",
)
TRACES = re.compile(
    r"(?:\bx|xo|[fb]3|(?<![a-z0-9_-]))chitl|quirarte|yaretzi|zubizarreta"
    r"|\bluz\b|\bcalles?\b|\bpuente?\b(?! pea| veh)|8155501234|quzx800|191110023",
    re.I,
)
OURS = Sieve(read_own_terms())


@pytest.fixture
def browser(world: SimpleNamespace, settings: Any, tmp_path: Path, caplog: Any, monkeypatch: Any) -> Client:
    """The coordination's, on a site whose home is empty, where uploads pass the disk and all is logged."""
    settings.HOME, settings.FILES_ROOT, settings.FILE_UPLOAD_MAX_MEMORY_SIZE = tmp_path, tmp_path / "files", 10
    settings.FILE_UPLOAD_TEMP_DIR = incoming_folder()
    monkeypatch.setattr(logging.getLogger("tequio"), "propagate", True)
    caplog.set_level(logging.DEBUG, "tequio")
    client = Client(headers={"Sec-Fetch-Mode": "navigate"})
    client.force_login(world.coordination.user)
    return client


def fill_form(browser: Client, content: bytes) -> dict[str, Any]:
    name = re.findall(r'name="sent_once" value="([^"]+)', browser.get(FORM).text)[-1]
    return {"sent_once": name, UNKEPT: SimpleUploadedFile("de-quirarte.csv", content)}


def plant_identities(often: int = 1) -> bytes:
    rows = make_rows(often, f"Soy {', '.join(PLANTED)} y pido los sueldos")
    for identity in PLANTED:
        for column, row in enumerate(make_rows(len(HEADER), "Sueldos")):
            rows.append([*row[:column], identity, *row[column + 1 :], identity])
    return write_csv([[*HEADER, PLANTED[1]], *rows], [f"Descargado por {PLANTED[0]}"])


def list_files(home: Path) -> list[Path]:
    return [one for one in home.rglob("*") if one.is_file() and one.stat().st_size]


def find_traces(home: Path, *texts: str) -> list[str]:
    """Search every table, every byte of the home, and some texts; base64 would spell a short word by chance."""
    found = [*texts, *(f"{one} {one.read_text('latin-1')}" for one in list_files(home))]
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            cursor.execute(f'SELECT * FROM "{table}"')
            found.append(str(cursor.fetchall()))
    return TRACES.findall(re.sub(r"(?i)-luz-", "", "\n".join(found)))


def test_a_trace_is_found_in_any_spelling_but_not_in_five_letters_of_a_cipher() -> None:
    spelled = ("Xóchitl", "XOCHITL", "XÃ³chitl", r"X\u00f3chitl", "X%C3%B3chitl", "xchitl", "|chitl|", *PLANTED)

    assert [one for one in spelled if not TRACES.search(one)] == []
    assert not TRACES.search("gAAAAk9CHitLw-QuZx8r")


@pytest.mark.slow
def test_planted_identities_reach_nothing(
    world: SimpleNamespace,
    at: datetime,
    browser: Client,
    tmp_path: Path,
    caplog: Any,
    django_capture_on_commit_callbacks: Any,
) -> None:
    content = plant_identities(1000)
    assert len(find_traces(tmp_path, content.decode())) > 10_000
    waiting = browser.post(FORM, fill_form(browser, content), follow=True)
    assert (waiting["Refresh"], len(list_files(tmp_path))) == ("5", 1)
    assert not Blob.objects.exists(), "so no backup takes it"
    assert find_traces(tmp_path, waiting.text) == []

    with django_capture_on_commit_callbacks(execute=True):
        worker.drain()
    batch = RequestImport.objects.get()
    name_topic(world, at, "Sueldos")
    report = actions.WORKFLOW.publish(item=draft(world, at), **world.by)
    below = ("preparar/", "instituciones/", f"{report.public_id}/temas.csv", f"{report.public_id}/carga.json")
    urls = [
        batch.get_absolute_url(),
        report.get_absolute_url(),
        "/api/v1/demands",
        *(f"/nl/solicitudes/{one}" for one in below),
    ]
    pages = [browser.get(url) for url in urls]

    assert {one.status_code for one in pages} == {200}
    assert (batch.taken, batch.salt, list_files(tmp_path)) == (1026, "", [])
    assert set(InformationRequest.objects.values_list("terms", flat=True)) == {"|sueldo|", ""}
    assert find_traces(tmp_path, caplog.text, *(one.text for one in pages)) == []


@pytest.mark.slow
@pytest.mark.parametrize("end", ["error", "rescued", "silent", "forgotten", "rekeyed"])
def test_nothing_stays_of_a_reading_that_breaks(
    world: SimpleNamespace, at: datetime, browser: Client, settings: Any, request: Any, end: str
) -> None:
    browser.post(FORM, fill_form(browser, plant_identities()))
    batch, log = RequestImport.objects.get(), request.getfixturevalue("caplog")
    if end == "error":
        request.getfixturevalue("monkeypatch").setattr(Sieve, "sift", lambda _self, text: int(text))
    elif end == "rekeyed":
        settings.SECRET_KEY = "another" * 8
    elif end != "forgotten":  # as a killed worker leaves it
        actions.begin_reading(batch=batch, **world.by)
        (folder := incoming_folder() / f"requests-{batch.public_id}").mkdir()
        (folder / "export").write_bytes(plant_identities())

    with (
        request.getfixturevalue("django_capture_on_commit_callbacks")(execute=True),
        clock.frozen(at + timedelta(hours=13)),
    ):
        tasks.sweep_imports.call() if end in ("silent", "forgotten") else tasks.run_import.call(batch.public_id)

    assert RequestImport.objects.get().failure == "interrupted"
    assert ("ValueError" in log.text) is (end == "error")
    assert (list_files(settings.HOME), find_traces(settings.HOME, log.text)) == ([], [])


def test_a_form_waits_without_its_file_which_may_be_sent_again(
    world: SimpleNamespace, browser: Client, settings: Any
) -> None:
    content = plant_identities()
    form = fill_form(browser, content)
    browser.logout()
    assert "envio" in browser.post(FORM, form)["Location"]
    assert list_files(settings.HOME) == []

    browser.force_login(world.coordination.user)
    for _twice in range(2):
        assert "/importaciones/" in browser.post(FORM, fill_form(browser, content))["Location"]
    settings.FILES_LIMIT = len(content) - 1
    assert "demasiado grande" in browser.get(browser.post(FORM, fill_form(browser, content))["Location"]).text


def test_no_name_passes_the_vocabulary_and_all_its_words_do(world: SimpleNamespace, at: datetime) -> None:
    names = sorted(GIVEN | SURNAMES | {"calles", "puente", "fuentes", "mercado", "plaza"})
    assert [one for one in names if OURS.sift(one) or outline_name(one) != "…"] == []
    words = [word for group in read_groups().values() for word in group]
    assert [one for one in words if f"|{make_term(one)}|" not in OURS.sift(f"¿{one.upper()}?")] == []
    actions.extend_vocabulary(jurisdiction=world.jurisdiction, words=[*words, "recibo de luz"], **world.by)
    for word in ("Luz", "juan pérez", "8155501234", "a@b.example", "que"):
        with pytest.raises(Refused):
            name_topic(world, at, "Tema", word)


def test_added_words_do_not_spell_a_name() -> None:
    sieve = Sieve(map(make_term, ["luz", "calles", "puente"]))

    assert sieve.sift("Soy Luz Calles del Puente") == sieve.sift("Las luces") != ""
    assert sieve.sift("Puentes y calles") == "|call|puent|"


@pytest.mark.slow
@given(
    st.lists(st.text("aeñÉ|.1 \u0301\n", max_size=12) | st.sampled_from(["agua", "potable", "de", "Becas", *PLANTED]))
)
def test_any_text_leaves_only_listed_terms(parts: list[str]) -> None:
    found = set(OURS.sift(" ".join(parts)).split("|")) - {""}

    assert found <= read_own_terms()
    assert "beca" in found or "Becas" not in parts
