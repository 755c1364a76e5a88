"""Which files hold personal data: found in every shape in which people bring it, and no alarm over what is public."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest

from tequio.files import screening, sniff
from tequio.files.screening.finding import AT_ONCE, WHOLE, Depth, OutOfTime, Screened
from tequio.files.tests import makers, people
from tequio.files.vocab import Cause
from tequio.paper.tests.printed import PROGRAMS, printed
from tequio.tables.personal.tests import made_up
from tequio.tables.tests.brought import reference_table
from tests import waiting

NEIGHBOURS = people.neighbours()
TYPED = [f"{name}, {colony}, {made_up.a_telephone(n)}" for n, (name, colony, _number) in enumerate(NEIGHBOURS[1:])]
WRITTEN = [f"{name} 81 {2345 + n} {6789 - n}" for n, (name, _colony, _number) in enumerate(NEIGHBOURS[1:])]


def screen(folder: Path, name: str, content: bytes, depth: Depth = AT_ONCE) -> Screened:
    path = folder / "received"
    path.write_bytes(content)
    with path.open("rb") as file:
        kind = sniff.identify(name, file)
    return screening.screen(kind, path, depth)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("comas.csv", people.delimited(NEIGHBOURS)),
        ("excel.csv", people.delimited(NEIGHBOURS, ";", "cp1252")),
        ("marca.csv", people.delimited(NEIGHBOURS, "|", "utf-8-sig")),
        ("titulo.xlsx", people.workbook(NEIGHBOURS)),
    ],
)
def test_the_columns_of_a_directory_are_left_out(tmp_path: Path, name: str, content: bytes) -> None:
    found = screen(tmp_path, name, content)

    assert found.cause == ""
    assert list(found.left_out.values()) == [["Nombre", "Teléfono"]]
    assert [(one.kind, one.column, one.count) for one in found.found] == [
        ("name", "Nombre", 30),
        ("telephone", "Teléfono", 30),
    ]


@pytest.mark.slow
def test_victims_without_names_are_not_in_the_public_copy(tmp_path: Path) -> None:
    found = screen(tmp_path, "casos.csv", reference_table("victimas_sin_nombre.csv").read_bytes())

    assert found.left_out == {"": ["edad", "identidad_genero", "lugar_hecho", "modalidad", "fecha_hecho"]}
    assert {(one.kind, one.count) for one in found.found} == {("combination", 40)}


@pytest.mark.slow
def test_every_sheet_is_searched_the_hidden_one_too(tmp_path: Path) -> None:
    works = [["Obra", "Monto"], *([f"Calle {n}", str(n * 1000)] for n in range(20))]

    found = screen(tmp_path, "obras.xlsx", people.workbook(works, NEIGHBOURS, hides=True))

    assert found.left_out == {"Hoja 2": ["Nombre", "Teléfono"]}


@pytest.mark.slow
def test_people_whose_names_are_none_go_with_their_telephones(tmp_path: Path) -> None:
    rows = [["Nombre", "Colonia", "Teléfono"], *([f"Persona {n}", "Centro", f"81 0000 00{n:02}"] for n in range(30))]

    assert screen(tmp_path, "a.csv", people.delimited(rows)).left_out == {"": ["Nombre", "Teléfono"]}


def listed(*headings: str) -> list[list[str]]:
    """Return a list of people with these columns, each filled with what its name says."""
    cells = {
        "who": made_up.a_name,
        "reach": made_up.a_telephone,
        "bare": lambda n: made_up.a_telephone(n).replace(" ", ""),
        "home": lambda n: f"Hidalgo {n + 101}, Col. Mitras",
        "street": lambda n: f"Calle Hidalgo {n + 101}",
        "what": lambda n: ("Lectura", "Huerto")[n % 2],
        "sign": lambda _n: "x",
    }
    pairs = [heading.rpartition("=")[::2] for heading in headings]
    return [[name for name, _cell in pairs], *([cells[cell](n) for _name, cell in pairs] for n in range(12))]


# How people head the columns of an attendance list, a directory of neighbours or a padrón; "=" says what is in them.
LISTS = [
    "Vecina/o=who|Domicilio=home|Tema=what",
    "Vecino(a)=who|Colonia=what",
    "Vecin@=who|WhatsApp=bare",
    "Asistente=who|Contacto=bare|Tema=what",
    "Nombre=who|Firma=sign|Contacto=bare",
    "Nombre y apellidos=who|Cel.=bare",
    "Nombre=who|Tel. de contacto=reach",
    "Nombre=who|Datos=bare|Tema=what",
    "Participante=who|Dirección particular=home",
    "Beneficiaria=who|Calle y número=home|Apoyo=what",
    "Quién vino=who|Dónde vive=street",
    "Quién vino=who|Firma=sign",
    "Vecina=who|Cargo en el comité=what|Domicilio=home",
    "Nombre=who|Cargo=what|Domicilio particular=home",
]


def private_columns(rows: list[list[str]], headings: str) -> list[str]:
    """Return which columns of a list hold people, and how to reach them."""
    kinds = [heading.rpartition("=")[2] for heading in headings.split("|")]
    return [name for name, kind in zip(rows[0], kinds, strict=True) if kind not in ("what", "sign")]


@pytest.mark.slow
@pytest.mark.parametrize("headings", LISTS)
def test_a_list_of_people_is_known_however_it_is_headed(tmp_path: Path, headings: str) -> None:
    rows = listed(*headings.split("|"))

    found = screen(tmp_path, "lista.csv", people.delimited(rows))
    assert found.left_out == {"": private_columns(rows, headings)}
    assert screen(tmp_path, "lista.docx", people.docx("Taller", people.listed(rows))).cause == Cause.PERSONAL
    for program in PROGRAMS:
        assert screen(tmp_path, "lista.pdf", printed(program, rows, title="Taller")).cause == Cause.PERSONAL, program


OFFICIALS = ["Nombre=who|Cargo=what|Firma=sign", "Responsable=who|Actividad=what", "Nombre=who|Dependencia=what"]


@pytest.mark.slow
@pytest.mark.parametrize("headings", OFFICIALS)
def test_a_list_of_officials_is_public(tmp_path: Path, headings: str) -> None:
    rows = listed(*headings.split("|"))
    files = {"a.csv": people.delimited(rows), "a.docx": people.docx("Minuta", people.listed(rows))}

    for name, content in (files | {f"{one}.pdf": printed(one, rows) for one in PROGRAMS}).items():
        found = screen(tmp_path, name, content)
        assert (found.cause, found.left_out) == ("", {}), name


def test_a_minute_that_directors_sign_is_public(tmp_path: Path) -> None:
    signed = [line for n in range(8) for line in (f"Lic. {made_up.a_name(n)}", "Directora de Patrimonio")]
    minute = ["Minuta de la reunión con vecinos", "Asistentes", *signed, "Se acordó repetir el taller."]

    for name, content in {"a.docx": people.docx(*minute), "a.pdf": people.pdf(*minute)}.items():
        assert screen(tmp_path, name, content).cause == "", name


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("hoja.ods", people.ods(NEIGHBOURS)),
        ("lista.json", json.dumps([dict(zip(NEIGHBOURS[0], row, strict=True)) for row in NEIGHBOURS[1:]]).encode()),
        ("sin-encabezado.csv", people.delimited(NEIGHBOURS[1:])),
        ("lista.txt", "\n".join(["Nombre, colonia, teléfono", *TYPED]).encode()),
        ("lista.pdf", people.pdf("Líderes vecinales", *WRITTEN)),
        ("tabla.pdf", people.pdf("Líderes vecinales", people.listed(NEIGHBOURS))),
        ("lista.docx", people.docx("Líderes vecinales", *WRITTEN)),
        ("tabla.docx", people.docx("Líderes vecinales", people.listed(NEIGHBOURS))),
        ("sin-tabla.docx", people.docx("Asistieron:", *(row[0] for row in NEIGHBOURS[1:]))),
        ("una-curp.docx", people.docx("Se entregó el apoyo a", f"CURP {made_up.a_curp(3)}")),
        ("un-rfc.pdf", people.pdf(f"El proveedor, con RFC {made_up.an_rfc(3)}, firmó.")),
    ],
)
def test_where_no_column_can_be_cut_out_the_file_is_private(tmp_path: Path, name: str, content: bytes) -> None:
    found = screen(tmp_path, name, content)

    assert found.cause == Cause.PERSONAL
    assert found.found
    assert found.left_out == {}


def test_no_finding_holds_a_value(tmp_path: Path) -> None:
    headless = screen(tmp_path, "a.csv", people.delimited(NEIGHBOURS[1:]))
    told = json.dumps([headless.as_json(), screen(tmp_path, "b.pdf", people.pdf(*WRITTEN)).as_json()])

    assert not any(cell in told for row in NEIGHBOURS[1:] for cell in (row[0], row[2]))
    assert "81" not in told


OFFICES = [
    ["Módulo", "Dirección", "Teléfono"],
    *([f"Módulo {n}", f"Juárez {n}", f"81 2020 12{n}"] for n in range(10, 40)),
]
CONTACTS = [["Módulo", "Contacto"], *([row[0], row[2].replace(" ", "")] for row in OFFICES[1:])]
SERVANTS = [["Nombre", "Cargo", "Dependencia"], *([made_up.a_name(n), "Titular", "Cultura"] for n in range(20))]
MILESTONES = [["Hito", "Responsable", "Fin"], *([f"Taller {n}", made_up.a_name(n), "2023-06-01"] for n in range(20))]
WORKS = [["Folio", "Obra", "Monto"], *([f"81{23456789 + n}", f"Calle {n}", str(n)] for n in range(50))]
WIDE = [["Obra", *(f"Meta {one}" for one in "ABCDEF")], *([f"Calle {n}", *"123456"] for n in range(20))]
SIGNED = [[f"Elaboró: {made_up.a_name(1)}, tel. 81 2020 1210"]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("arriba.csv", people.delimited([*NEIGHBOURS[:7], [], *WIDE])),
        ("arriba.xlsx", people.workbook([*NEIGHBOURS[:7], [], *WIDE])),
        ("al-pie.xlsx", people.workbook([*WORKS, [], [f"Nota: se pagó a la CURP {made_up.a_curp(3)}"]])),
        ("mas-ancha.csv", people.delimited([*(row[1:] for row in WORKS), [], *NEIGHBOURS[:7]])),
    ],
)
def test_people_outside_the_table_keep_a_file_private(tmp_path: Path, name: str, content: bytes) -> None:
    found = screen(tmp_path, name, content)

    assert (found.cause, bool(found.found)) == (Cause.PERSONAL, True)


def test_the_telephones_of_a_second_table_go_with_its_names(tmp_path: Path) -> None:
    works = [["Obra", "Avance", "Meta"], *([f"Calle {n}", str(n), str(n + 9)] for n in range(20))]
    below = [NEIGHBOURS[0], *([name, colony, f"81234567{n}0"] for n, (name, colony, _) in enumerate(NEIGHBOURS[1:9]))]

    found = screen(tmp_path, "obras.xlsx", people.workbook([*works, [], *below]))

    assert found.left_out == {"Hoja 1": ["Obra", "Meta"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("firmada.xlsx", people.workbook([*WORKS, [], *SIGNED], title="Obras")),
        ("modulos.csv", people.delimited(OFFICES)),
        ("contactos.csv", people.delimited(CONTACTS)),
        ("directorio-oficial.csv", people.delimited(SERVANTS)),
        ("hitos.xlsx", people.workbook(MILESTONES, title="Plan de trabajo")),
        ("obras.csv", people.delimited(WORKS)),
        ("oficio.docx", people.docx(*people.LETTER)),
        ("oficio.pdf", people.pdf(*people.LETTER)),
        ("foto.jpg", makers.picture()),
        ("vacio.json", b"{}"),
    ],
)
def test_what_offices_publish_raises_no_alarm(tmp_path: Path, name: str, content: bytes) -> None:
    found = screen(tmp_path, name, content)

    assert (found.cause, found.left_out) == ("", {})


@pytest.mark.slow
@pytest.mark.skipif("TEQUIO_REFERENCE" not in os.environ, reason="the documents of real plans are not here")
def test_the_documents_of_real_plans_raise_no_alarm(tmp_path: Path) -> None:
    documents = sorted(Path(os.environ["TEQUIO_REFERENCE"], "spec", "sources").glob("*.txt"))

    assert documents
    for document in documents:
        found = screen(tmp_path, document.name, document.read_bytes())
        assert (found.cause, found.left_out) == ("", {}), document.name


@pytest.mark.slow
def test_what_is_larger_than_a_look_waits_and_is_searched_whole_later(tmp_path: Path) -> None:
    small = Depth(rows=10, bytes=500, pages=1, seconds=5)
    late = [["Folio", "Dato"], *([str(n), "sin dato"] for n in range(40)), ["41", f"CURP {made_up.a_curp(1)}"]]
    files = {"a.xlsx": people.workbook(late), "a.csv": people.delimited(late)}

    for name, content in files.items():
        monkey = screen(tmp_path, name, content, small)
        assert (monkey.cause, monkey.left_out) == (Cause.TOO_LARGE, {})
        assert list(screen(tmp_path, name, content, WHOLE).left_out.values()) == [["Dato"]]


def test_a_look_ends_in_time_and_says_why(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def never_ends(*_args: object, **_more: object) -> None:
        raise OutOfTime

    monkeypatch.setattr(screening, "open_tables", never_ends)

    assert screen(tmp_path, "a.csv", b"a,b\n1,2\n").cause == Cause.WAITING
    assert screen(tmp_path, "a.csv", b"a,b\n1,2\n", WHOLE).cause == Cause.TOO_LARGE


@pytest.mark.slow
@pytest.mark.parametrize("pause", [0, 0.3], ids=["within a statement", "between two"])
def test_a_table_that_is_asked_for_too_long_is_interrupted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, pause: float
) -> None:
    def scan_slowly(connection: Any, **_more: object) -> list[object]:
        waiting.moment(pause)
        connection.execute("SELECT max(hash(range)) FROM range(20_000_000_000)").fetchall()
        return []

    monkeypatch.setattr(screening, "scan", scan_slowly)
    short = Depth(rows=100_000, bytes=100_000_000, pages=1, seconds=0.05)

    assert screen(tmp_path, "notas.csv", b"Folio,Nota\n1,una\n2,otra\n", short).cause == Cause.TOO_LARGE


def test_a_file_that_cannot_be_read_is_shown_to_nobody(tmp_path: Path) -> None:
    broken = makers.docx().replace(b"PK\x01\x02", b"PK\x00\x00")
    path = tmp_path / "broken"
    path.write_bytes(broken)

    assert screening.screen(sniff.KINDS["docx"], path).cause == Cause.UNREAD


def test_a_scanned_paper_is_told_to_whoever_reviews_it(tmp_path: Path) -> None:
    found = screen(tmp_path, "acta.pdf", makers.pdf(pages=3))

    assert found.cause == ""
    assert [(one.kind, one.count) for one in found.found] == [("photograph", 3)]


@pytest.mark.slow
@pytest.mark.parametrize("person", [["José Luis", "Martínez"], ["Yatziri", "Canché"]])
def test_one_person_in_a_child_sheet_of_a_transparency_format_is_left_out(tmp_path: Path, person: list[str]) -> None:
    main = [["1", "10"], ["50001", "50002"], ["Tabla Campos"], ["Ejercicio", "Tabla_50002"], ["2025", "1"]]
    child = [["", "1", "1"], ["", "70101", "70102"], ["ID", "Nombre(s)", "Primer apellido"], ["1", *person]]

    found = screen(tmp_path, "formato.xlsx", people.workbook(main, child))

    assert found.left_out == {"Hoja 2": ["Nombre(s)", "Primer apellido"]}


def test_whoever_answers_for_a_supplier_is_no_official(tmp_path: Path) -> None:
    header = ["ID", "Nombre(s)", "Primer apellido", "Razón social de los proveedores y/o responsables"]
    child = [["", "1", "1", "2"], ["", "70101", "70102", "70103"], header, ["1", "Yatziri", "Canché", ""]]

    found = screen(tmp_path, "formato.xlsx", people.workbook(child))

    assert list(found.left_out.values()) == [["Nombre(s)", "Primer apellido"]]
