"""A report is acted on: personal data are decided, losses accepted, versions compared; only then is anything public."""

from __future__ import annotations

import io
import json
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import openpyxl
import pytest
from django.test import Client
from django.urls import reverse

from tequio.catalogue.models import Version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import DIRTY, check_here, make_curp, send_file, write_people
from tequio.catalogue.uploads import actions
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import Stage
from tequio.files import queries as files
from tequio.files import storage
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as places
from tequio.tables import engine
from tequio.tables.reading.tests.makers import workbook_of
from tests.browser import Visit, axe, overflow

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
DROP = [{"column": "curp", "do": "drop"}]
MAILS = "unidad_id,contacto\n" + "".join(f"{n},persona{n}@example.org\n" for n in range(12))
HOMES = "edad,sexo,colonia,diagnostico\n" + "".join(
    f"{18 + n * 7 % 41},{'Mujer' if n % 3 else 'Hombre'},Zona {'ABC'[n % 7 % 3]},Asma\n" for n in range(60)
)
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def world() -> Any:
    with clock.frozen(AT):
        made = places.nuevo_leon(AT)
        made.dataset = worlds.draft(made, AT)
        made.client = Client()
        made.client.force_login(made.liaison.user)
        yield made


def check(world: Any, content: str | bytes, **more: Any) -> Upload:
    return check_here(send_file(world, world.dataset, AT, content, **more), AT)


def decide(world: Any, upload: Upload, decisions: list[Any]) -> Upload:
    return check_here(actions.decide_upload(upload=upload, decisions=decisions, actor=world.liaison, at=AT), AT)


def publish(world: Any, upload: Upload) -> Version:
    return actions.publish_upload(upload=upload, actor=world.liaison, at=AT)


def post(world: Any, upload: Upload, tail: str = "", **data: Any) -> Any:
    shown = f"{upload.turn}-{upload.compared_with_id or 0}"
    return world.client.post(upload.get_absolute_url() + tail, {"shown": shown, **data})


def read_page(world: Any, upload: Upload) -> str:
    return " ".join(world.client.get(upload.get_absolute_url()).text.split())


def read_stored(version: Version) -> dict[str, Any]:
    """Return all that is stored of a version: its CSV, and the rows and metadata of each Parquet."""
    found: dict[str, Any] = {"told": [version.quality, version.changes, list(version.columns.values())]}
    for one in version.distributions.all():
        with files.hold_path(one.blob) as path, engine.open_database(scratch=files.incoming_folder()) as reader:
            if one.shape == "csv":
                found["csv"] = Path(path).read_text()
            else:
                found[one.shape] = reader.execute("FROM read_parquet(?)", [str(path)]).fetchall()
                found[f"{one.shape} about"] = reader.execute("FROM parquet_kv_metadata(?)", [str(path)]).fetchall()
    return found


def test_curps_stop_a_file_and_once_dropped_nothing_of_them_is_left(
    world: Any, django_capture_on_commit_callbacks: Any
) -> None:
    upload = check(world, write_people() + f"{make_curp(20)},Arte,1,de más\n")

    assert (upload.stage, Version.objects.count()) == (Stage.UNDECIDED, 0)
    assert "12 celdas" in read_page(world, upload)
    assert "XAXX" not in read_page(world, upload) + json.dumps([upload.report, upload.faults])
    with pytest.raises(Denied):
        publish(world, upload)
    assert post(world, upload, "columnas/").status_code == 422
    assert post(world, upload, "columnas/", do0="keep", because0=" ").status_code == 422
    assert Upload.objects.get().stage == Stage.UNDECIDED

    post(world, upload, "columnas/", do0="drop")
    upload = check_here(upload, AT)
    assert "XAXX" not in read_page(world, upload) + json.dumps([upload.report, upload.faults])
    with django_capture_on_commit_callbacks(execute=True):
        post(world, upload, accepts_losses="on")

    version = Version.objects.get(number=1)
    stored = read_stored(version)
    assert not any(word in repr(stored) for word in ("XAXX", "curp", upload.sha256))
    assert (version.source_sha256, version.quality["treatment"]["dropped"]) == ("", 1)
    # The file was in the order of its CURPs: neither the rows nor their numbers tell that order.
    assert stored["parquet"] == sorted(stored["parquet"])
    assert stored["rows.parquet"] == [(number,) for number in range(2, 14)]
    assert (Upload.objects.get().report, storage.holds(upload.sha256)) == ({}, False)


def test_the_way_from_the_desk_and_the_way_out_of_one_stray_curp_are_shown(world: Any) -> None:
    assert f'href="{reverse("catalogue:draft", args=["nl"])}">Publicar datos<' in world.client.get("/escritorio/").text
    stopped = check(world, worlds.REQUESTS.replace("Educación", make_curp(1)))

    page = world.client.get(stopped.get_absolute_url()).text

    assert stopped.stage == Stage.UNDECIDED
    assert "no tienes que perder la columna" in page
    assert "orden distinto" in world.client.get(check(world, worlds.REQUESTS).get_absolute_url()).text


@pytest.mark.postgres
def test_leaving_one_column_out_clears_no_other(world: Any) -> None:
    lines = write_people().splitlines()
    text = "".join(f"{line},{'correo' if not n else f'persona{n}@example.org'}\n" for n, line in enumerate(lines))

    upload = decide(world, check(world, text), DROP)

    assert (upload.stage, Version.objects.count()) == (Stage.UNDECIDED, 0)
    assert [one["column"] for one in upload.report["suspects"] if one["is_open"]] == ["correo"]


@pytest.mark.postgres
def test_decisions_carry_over_until_a_kept_column_holds_something_else(world: Any) -> None:
    keep = [{"column": "contacto", "do": "keep", "because": "Son los buzones de las unidades."}]
    publish(world, decide(world, check(world, MAILS), keep))

    again = check(world, MAILS + "12,persona12@example.org\n")
    other = check(world, MAILS + f"12,{make_curp(1)}\n")

    assert (again.stage, other.stage) == (Stage.READY, Stage.UNDECIDED)
    assert "Son los buzones de las unidades." in read_page(world, again)


@pytest.mark.postgres
def test_columns_that_single_people_out_are_made_coarser_or_counted(world: Any) -> None:
    upload = check(world, HOMES)
    assert {one["column"]: one["offers"] for one in upload.report["suspects"]}["edad"] == ["bands"]

    post(world, upload, "columnas/", do0="bands", do1="leave", do2="leave", do3="leave")
    upload = check_here(upload, AT)
    assert (upload.stage, Version.objects.count()) == (Stage.UNDECIDED, 0)
    assert "con eso basta: edad." in read_page(world, upload)

    post(world, upload, "columnas/", do0="drop", do1="leave", do2="leave", do3="leave")
    upload = check_here(upload, AT)
    assert upload.stage == Stage.READY
    assert upload.report["preview"][0] == ["Hombre", "Zona A", "Asma"]

    post(world, upload, "columnas/", by=["1"], do1="leave")
    upload = check_here(upload, AT)
    assert read_stored(publish(world, upload))["parquet"] == [("Hombre", 20), ("Mujer", 40)]
    assert Version.objects.count() == 1

    lacking = check(world, "edad,colonia\n30,Zona A\n31,Zona B\n")
    assert (lacking.stage, "«sexo»" in read_page(world, lacking).replace("“", "«").replace("”", "»")) == (
        Stage.UNDECIDED,
        True,
    )


def test_a_person_is_never_published_as_the_name_of_a_column(world: Any) -> None:
    upload = check(world, f"{make_curp(1)},programa,monto\nninguna,Arte,10\nninguna,Ciencia,20\n")

    assert (upload.stage, upload.report["refusal"]["code"]) == (Stage.REFUSED, "personal-in-header")


@pytest.mark.postgres
def test_a_dirty_file_tells_what_and_where_and_its_losses_must_be_accepted(world: Any) -> None:
    upload = check(world, DIRTY)

    rows = {one["code"]: [at["row"] for at in one["examples"]] for one in upload.report["findings"]}
    assert (rows["not-a-value"], rows["spaces-at-ends"], rows["long-rows"]) == ([68], [], [69])
    assert not upload.is_clean
    assert "<code>muchos</code>" in read_page(world, upload)
    book = openpyxl.load_workbook(io.BytesIO(world.client.get(f"{upload.get_absolute_url()}revision.xlsx").content))
    (line,) = list(book.worksheets[1].iter_rows(min_row=2))
    assert [one.value for one in line if one.comment] == ["salud ", "muchos"]
    assert line[0].value == 68
    with pytest.raises(Refused):
        publish(world, upload)

    post(world, upload, accepts_losses="on", note="Primera entrega.")

    version = Version.objects.get(number=1, note="Primera entrega.")
    told = json.dumps(version.quality, ensure_ascii=False)
    assert all(one["text"]["es"] != one["text"]["en"] for one in version.quality["findings"])
    assert not any(cell in told for cell in ("muchos", "salud", "de más"))


def test_another_sheet_is_chosen_and_the_next_workbook_is_read_there(world: Any) -> None:
    book = openpyxl.Workbook()
    for sheet, head in ((book.active, ["tema", "casos"]), (book.create_sheet("1"), ["zona", "monto", "obras"])):
        for row in (head, *([f"x{n}", n, n][: len(head)] for n in range(4))):
            sheet.append(row)
    book.save(written := io.BytesIO())
    upload = check(world, written.getvalue())
    assert upload.losses
    assert "--part" not in read_page(world, upload)

    post(world, upload, "revisar/", sheet="1")

    assert check_here(upload, AT).report["columns"] == ["zona", "monto", "obras"]
    assert check(world, written.getvalue()).report["sheet"] == "1"


def test_a_merged_amount_is_shown_with_advice_and_must_be_accepted(world: Any, tmp_path: Path) -> None:
    rows: list[list[object]] = [["Obra", "Partida", "Monto"], ["A", "Cal", 900], ["A", "Arena"], ["B", "Tubo", 400]]

    upload = check(
        world,
        workbook_of(
            tmp_path / "x", rows, lambda sheet: [sheet.merge_cells(one) for one in ("A2:A3", "C2:C3")]
        ).read_bytes(),
    )

    page = read_page(world, upload)
    assert "una cifra está combinada en varias celdas" in page
    assert "Separa esas celdas" in page
    with pytest.raises(Refused):
        publish(world, upload)
    post(world, upload, accepts_losses="on")
    public = Client().get(world.dataset.get_absolute_url()).text
    assert "aparece solo en la primera" in public
    assert "combinada con otra" in public


def test_the_names_in_a_child_table_of_a_transparency_format_wait_for_a_decision(world: Any) -> None:
    upload = check(world, ",1,1\n,70101,70102\nID,Nombre(s),Primer apellido\n1,Yatziri,Canché\n")

    assert upload.report["columns"] == ["ID", "Nombre(s)", "Primer apellido"]
    with pytest.raises((Denied, Refused), match="personales"):
        publish(world, upload)


@pytest.mark.postgres
def test_places_get_their_roles_and_a_length_is_no_longitude(world: Any) -> None:
    points = [
        {"type": "Feature", "properties": {"cve_ent": "19", "cvegeo": f"1903{n}", "genero": "Rock"}}
        | {"geometry": {"type": "Point", "coordinates": [-100.3 + n / 10, 25.6]}}
        for n in range(3)
    ]
    mapped = check(world, json.dumps({"type": "FeatureCollection", "features": points}))
    roads = check(world, "camino,longitud\nNorte,12.5\nSur,8.1\n")

    assert dict(mapped.version.columns.values_list("name", "role")) == {
        "cve_ent": "inegi-state",
        "cvegeo": "inegi-municipality",
        "genero": "",
        "latitud": "latitude",
        "longitud": "longitude",
    }
    assert not roads.version.columns.exclude(role="").exists()


@pytest.mark.postgres
def test_of_two_uploads_at_once_the_second_is_compared_again_with_the_first(world: Any) -> None:
    worlds.publish(world, world.dataset, AT)
    older = check(world, worlds.REQUESTS.replace("Mujer,9", "Mujer,1"))
    ours = check(world, worlds.REQUESTS.replace("Mujer,9", "Mujer,8") + "A-007,2023-06-01,Salud,Mujer,3\n")
    theirs = check(world, "\n".join(worlds.REQUESTS.splitlines()[:4]), actor=world.coordination)
    assert [ours.version.changes[one] for one in ("key", "added", "removed", "changed")] == [["folio"], 1, 0, 1]
    assert ours.report["changed"] == [{"key": "A-001", "column": "dias", "before": "9", "after": "8"}]
    assert (ours.is_clean, theirs.is_clean) == (True, False)

    publish(world, ours)
    with pytest.raises(Denied):
        publish(world, theirs)
    worker.drain()
    post(world, theirs)  # the page that was opened before

    fresh = Upload.objects.get(pk=theirs.pk)
    assert (fresh.stage, fresh.version.changes["removed"]) == (Stage.READY, 4)
    assert "4 de las 7 filas" in read_page(world, fresh)
    assert Upload.objects.get(pk=older.pk).stage == Stage.REPLACED
    post(world, fresh)
    assert list(Version.objects.values_list("number", flat=True)) == [3, 2, 1]


@pytest.mark.postgres
def test_what_holds_a_version_back_is_said_and_a_discarded_one_leaves_nothing(world: Any) -> None:
    worlds.publish(world, world.dataset, AT)
    upload = check(world, worlds.REQUESTS)

    assert "Publicar esta versión" not in read_page(world, upload)
    assert "Ver la ruta de apertura" in read_page(world, upload)
    post(world, upload, "descartar/")

    assert (Upload.objects.get().stage, Version.objects.count()) == (Stage.CANCELLED, 1)
    assert read_stored(Version.objects.get())["csv"].count("\n") == 7


def test_a_page_that_waits_is_told_only_what_is_new(world: Any) -> None:
    upload = send_file(world, world.dataset, AT)

    def ask(step: int) -> Any:
        return world.client.get(upload.get_absolute_url(), {"paso": step}, headers={"HX-Request": "true"})

    assert 'href="?sola=1"' in read_page(world, upload)
    assert "Refresh" not in world.client.get(upload.get_absolute_url())
    assert world.client.get(upload.get_absolute_url(), {"sola": 1})["Refresh"] == "5"
    assert (ask(0).status_code, "HX-Refresh" in ask(0), ask(2).status_code) == (204, False, 200)
    check_here(upload, AT)
    assert ask(0)["HX-Refresh"] == "true"
    assert "Refresh" not in world.client.get(upload.get_absolute_url(), {"sola": 1})


def test_a_birthday_becomes_its_year_whatever_the_other_columns_are_called(world: Any) -> None:
    text = 'rowid,"a""b; --",fecha_nacimiento\n' + "".join(f"{n},=1+{n},{n + 13}/03/198{n}\n" for n in range(9))

    upload = decide(world, check(world, text), [{"column": "fecha_nacimiento", "do": "year"}])

    assert upload.report["preview"][1] == ["1", "=1+1", "1981"]
    assert "/03/" not in repr(read_stored(upload.version)) + json.dumps([upload.report, upload.faults])


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_a_liaison_watches_the_check_decides_and_publishes(world: Any, visit: Visit) -> None:
    upload = send_file(world, world.dataset, AT, write_people())
    page = visit(upload.get_absolute_url(), cookies={name: one.value for name, one in world.client.cookies.items()})
    page.get_by_text("espera su turno").wait_for()

    with page.expect_navigation():  # by itself
        check_here(upload, AT)
    assert (axe(page), overflow(page)) == ([], 0)
    page.get_by_label("Quitarla").check()
    page.click("text=Aplicar y revisar otra vez")
    with page.expect_navigation():
        check_here(upload, AT)
    assert (axe(page), overflow(page)) == ([], 0)
    page.click("text=Publicar esta versión")

    page.get_by_text("La versión 1 quedó publicada.").wait_for()
    assert [one.name for one in Version.objects.get(number=1).columns.all()] == ["programa", "monto"]


@pytest.mark.soak
def test_a_change_that_cannot_be_seen_is_spelled_out(world: Any) -> None:
    publish(world, check(world, "id,obra,tipo\n1,Red de agua,a\n2,Parque,b\n"))

    page = read_page(world, check(world, "id,obra,tip\u043e\n1,Red de\u00a0agua,a\n2,Parque,b\n"))

    assert "se distingue por: un espacio de no separación (U+00A0)." in page
    assert "se distingue por: una letra cirílica (U+043E)." in page
