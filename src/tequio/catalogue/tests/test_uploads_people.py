"""One answer for all columns that single people out, and one for all names of public servants."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tequio.catalogue.demo.requests import write_requests
from tequio.catalogue.explorer.fields import make_fields
from tequio.catalogue.tests.test_uploads_report import AT, check, post, publish, read_page, read_stored, world
from tequio.catalogue.tests.worlds_checking import check_here, make_curp
from tequio.catalogue.uploads import actions
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import Stage
from tequio.tables.personal.tests.made_up import a_name, a_telephone
from tequio.tables.tests.brought import reference_table
from tests.browser import Visit, axe, overflow

__all__ = ["world"]
pytestmark = [pytest.mark.slow, pytest.mark.django_db]

PATIENTS = "a,b,c,d\n" + "".join(
    f"{20 + n * 7 % 29},{'HM'[n % 2]},{('Celaya', 'Irapuato', 'Silao')[n % 3]},2024-{n % 11 + 1:02}-{n % 27 + 1:02}\n"
    for n in range(60)
)


def write_payroll(**more: Any) -> str:
    rows = [
        [*a_name(n * 9).rsplit(" ", 2), "Analista", str(9000 + n), *(make(n) for make in more.values())]
        for n in range(20)
    ]
    header = ["Nombre(s)", "Primer apellido", "Segundo apellido", "Cargo", "Sueldo", *more]
    return "".join(",".join(row) + "\n" for row in (header, *rows))


def answer(world: Any, upload: Upload, **data: Any) -> Upload:
    assert post(world, upload, "columnas/", **data).status_code == 302
    return check_here(upload, AT)


def list_open(upload: Upload) -> list[str]:
    return [one["column"] for one in upload.report["suspects"] if one["is_open"]]


def test_what_was_promised_of_a_coarser_table_is_what_is_left(world: Any) -> None:
    upload = check(world, PATIENTS)
    assert "60 de 60 filas son únicas" in read_page(world, upload)

    assert [one["code"] for one in upload.report["coarsenings"]] == ["years", "months"]
    assert "Esto no basta para publicar. En rangos de diez: a. Solo año y mes: d." in read_page(world, upload)
    promised = upload.report["coarsenings"][1]["text"]["en"].split(": ")[-1].split()[0]
    upload = answer(world, upload, together="months")
    assert upload.stage == Stage.UNDECIDED
    assert f"de {promised} filas" in read_page(world, upload)

    upload = answer(world, upload, together="years", do0="bands", do1="leave", do2="leave", do3="month")
    assert set(read_stored(publish(world, upload))["parquet"]) == {
        (band, sex, 2024) for band in ("20 a 29", "30 a 39", "40 a 49") for sex in "HM"
    }


VISITS = "Folio,Grupo de edad,Sexo,Colonia,Atención,Diagnóstico\n" + "".join(
    f"{n + 1},{('15 a 19', '20 a 24', '25 a 29')[n % 3]},{'HM'[n % 2]},Sector {n % 7},"
    f"2024-{n % 11 + 1:02}-{n % 27 + 1:02},Asma\n"
    for n in range(60)
)


def test_ranges_of_age_wait_for_a_decision_which_leaves_out_the_folio_and_shows_years_as_years(world: Any) -> None:
    upload = check(world, VISITS)
    assert upload.stage == Stage.UNDECIDED
    assert "Solo el año: Atención. Se quita: Colonia, Folio." in read_page(world, upload)

    version = publish(world, answer(world, upload, together="years"))

    assert set(read_stored(version)["parquet"]) == {
        (ages, sex, 2024, "Asma") for ages in ("15 a 19", "20 a 24", "25 a 29") for sex in "HM"
    }
    assert "rows-repeated" not in [one["code"] for one in version.quality["findings"]]
    assert [one.show(2024) for one in make_fields(version.columns.all()) if one.is_year] == ["2024"]


def test_a_folio_that_is_kept_beside_coarser_columns_is_warned_of(world: Any) -> None:
    upload = answer(world, check(world, VISITS), do1="leave", do2="leave", do3="drop", do4="year", do5="leave")

    assert "La columna «Folio» parece un folio" in read_page(world, upload)


def test_the_requests_of_the_demo_single_nobody_out(world: Any, tmp_path: Path) -> None:
    write_requests(tmp_path / "solicitudes.csv", rows=3_000)

    assert check(world, (tmp_path / "solicitudes.csv").read_bytes()).report["suspects"] == []


def test_one_reason_keeps_the_combination_and_nothing_else(world: Any) -> None:
    lines = PATIENTS.splitlines()
    upload = check(world, "\n".join([f"{lines[0]},e", *(f"{one},{make_curp(n)}" for n, one in enumerate(lines[1:]))]))

    refused = post(world, upload, "columnas/", together="keep").context["deciding"]
    assert sorted(refused.errors) == ["because", "do4"]
    assert answer(world, upload, together="keep", because="Lo aprobó el comité.", do4="drop").stage == Stage.READY


def read_verdict(world: Any, upload: Upload) -> tuple[str, str]:
    told = world.client.get(upload.get_absolute_url()).context
    return told["kind"], " ".join(told["personal"])


def test_people_who_are_kept_are_warned_of_and_can_be_published(world: Any) -> None:
    upload = answer(world, check(world, PATIENTS), together="keep", because="Lo aprobó el comité.")

    page = read_page(world, upload)
    assert (read_verdict(world, upload)[0], "está limpio" in page) == ("warning", False)
    assert "columnas con datos personales: a, b, c, d." in page
    assert "sin su nombre: 60 de 60." in page
    assert (upload.is_clean, upload.report["findings"]) == (True, [])
    assert publish(world, upload).quality["findings"] == []


def test_the_warning_counts_the_rows_that_are_alone_after_the_changes(world: Any) -> None:
    upload = answer(world, check(world, reference_table("victimas_sin_nombre.csv").read_bytes()), together="months")

    upload = answer(world, upload, together="keep", because="Lo aprobó el comité.", do1="bands", do5="month")

    assert "sin su nombre: 38 de 40." in read_verdict(world, upload)[1]


@pytest.mark.parametrize(
    "given", [{"together": "years", "do1": "keep", "because1": "Ley"}, {"together": "keep", "because": "Ley", "by": 1}]
)
def test_a_kept_column_that_singles_nobody_out_any_more_is_not_warned_of(world: Any, given: Any) -> None:
    assert read_verdict(world, answer(world, check(world, PATIENTS), **given)) == ("success", "")


def test_every_kind_of_kept_column_is_named_and_none_that_is_left_out(world: Any) -> None:
    upload = check(world, write_payroll(CURP=make_curp, Celular=a_telephone))

    upload = answer(world, upload, names_officials="on", do5="drop", do6="keep", because6="Es de la oficina.")

    assert read_verdict(world, upload)[1].endswith(": Nombre(s), Primer apellido, Segundo apellido, Celular.")


def test_the_names_of_officials_take_one_decision_which_the_next_file_takes_over(world: Any) -> None:
    upload = check(world, write_payroll())
    assert list_open(upload) == ["Nombre(s)", "Primer apellido", "Segundo apellido"]

    upload = answer(world, upload, names_officials="on")
    assert (upload.stage, upload.decisions) == (Stage.READY, [{"do": "officials"}])
    assert "personas servidoras públicas" in read_page(world, upload)
    publish(world, upload)

    assert check(world, write_payroll()).stage == Stage.READY
    assert list_open(check(world, write_payroll(Nombre=a_name))) == ["Nombre"]


def test_that_decision_frees_no_key_no_telephone_and_no_other_person(world: Any) -> None:
    text = write_payroll(CURP=make_curp, Celular=a_telephone, Beneficiario=a_name)
    upload = check(world, text.replace("\nMaría,", f"\n{make_curp(1)},", 1))

    refused = post(world, upload, "columnas/", names_officials="on").context["deciding"]
    assert sorted(refused.errors) == ["do0", "do5", "do6", "do7"]
    decide = [{"do": "officials"}]
    upload = check_here(actions.decide_upload(upload=upload, decisions=decide, actor=world.liaison, at=AT), AT)
    assert list_open(upload) == ["Nombre(s)", "CURP", "Celular", "Beneficiario"]


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_a_liaison_chooses_one_way_for_the_whole_table(world: Any, visit: Visit) -> None:
    upload = check(world, PATIENTS)
    page = visit(upload.get_absolute_url(), cookies={name: one.value for name, one in world.client.cookies.items()})
    assert (axe(page), overflow(page)) == ([], 0)

    page.get_by_label("seguirían siendo únicas: 0 de 60").check()
    page.click("text=Aplicar y revisar otra vez")
    with page.expect_navigation():
        check_here(upload, AT)

    page.get_by_text("Publicar esta versión").first.wait_for()


@pytest.mark.soak
def test_one_button_leaves_out_what_nobody_decided_on_and_keeps_the_rest(world: Any) -> None:
    upload = check(world, write_payroll(CURP=make_curp, Celular=a_telephone))
    assert 'name="drops_rest"' in read_page(world, upload)

    upload = answer(world, upload, names_officials="on", drops_rest="1")

    assert [one.name for one in upload.version.columns.all()][2:] == ["Segundo apellido", "Cargo", "Sueldo"]
