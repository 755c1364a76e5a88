"""Files as people bring them: their header is found, what is no data is named, and no row of data is taken out."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.tables import loading
from tequio.tables.finding import Severity
from tequio.tables.reading.opening import open_table
from tequio.tables.reading.tests.makers import workbook_of
from tequio.tables.tests.brought import bring, reference_table
from tequio.tables.tests.reading_text import Read, read_file

GROUPS = "Julio / S1,Julio / S2,Agosto / S1,Agosto / S2"


def lost(table: Read) -> dict[str, list[int]]:
    """Return the rows that findings name as lost, which must be warned of, with their words, and be aside."""
    losses = [one for one in table.findings if one.is_loss]
    assert all(one.severity is not Severity.NOTE and all(at.text for at in one.examples) for one in losses)
    assert sorted(at.row for one in losses for at in one.examples) == [number for number, _cells in table.aside]
    return {one.code: [at.row for at in one.examples] for one in losses}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "columns", "rows", "first", "aside"),
    [
        ("ancho-fijo.txt", "columna_1", 12, "0200119001LUNA PRADO ALBA               F1907", {}),
        ("columna_sin_nombre.csv", "Hito,Responsable,columna_3,Evidencia", 3, "Taller", {}),
        ("coma-sin-comillas.csv", "folio,dependencia,costo", 3, "1", {"long-rows": [3]}),
        ("comentarios.csv", "Clave,Política,Descripción", 5, "1", {"comment-rows": [2, 5]}),
        ("doble_bom.csv", "id,nombre", 2, "1", {}),
        ("encabezado-corto.csv", "folio,dependencia,monto,columna_4,columna_5", 8, "1", {}),
        ("fila-de-unidades.csv", "obra,fecha,costo", 10, "Puente", {"units-row": [2]}),
        ("fila-sobrante.csv", "folio,edad,municipio,fecha", 14, "1", {"stray-row": [16]}),
        ("rotulo-al-final.csv", "municipio,casos,altas,bajas", 14, "Pueblo 1", {"footer-row": [18]}),
        ("ultima_actividad.csv", "actividad,responsable,inicio,fin", 3, "Taller", {}),
        ("ultimo_hito_acento.csv", "hito,responsable,inicio,termino,avance", 3, "Diagnóstico de archivos", {}),
        ("encabezado_grupos_sin_titulo.xlsx", f"Actividad,Responsable,{GROUPS}", 3, "Taller", {}),
        (
            "encabezado_grupos_texto.xlsx",
            f"Plan de trabajo / Actividad,Plan de trabajo / Responsable,{GROUPS}",
            3,
            "Taller",
            {},
        ),
        (
            "matriz_responsables.xlsx",
            "Compromiso,Responsable / Gobierno,Responsable / Sociedad civil,Evidencia",
            3,
            "Datos abiertos",
            {},
        ),
        ("rotulos-entre-filas.xlsx", "Edad,2019,2020", 12, "0", {"section-row": [2, 9]}),
        ("dos_tablas.xlsx", "Compromiso,Avance", 2, "Datos", {"second-table": [5, 6, 7]}),
    ],
)
def test_a_reference_file(name: str, columns: str, rows: int, first: str, aside: dict[str, list[int]]) -> None:
    table = read_file(reference_table(name))

    assert (table.columns, len(table.rows), table.rows[0][0], lost(table)) == (columns.split(","), rows, first, aside)


def test_the_reference_file_with_a_stray_byte_is_converted_with_all_its_accents() -> None:
    brought = bring(reference_table("byte-suelto.csv"))

    assert brought.rows[2] == ["3", "Tesorería Municipal", "Pensión del año"]
    assert brought.grave == {"mixed-encodings"}


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "brought"


def read(file: Path, text: str | bytes) -> Read:
    """Read a text in which “¶” ends a line."""
    file.write_bytes(text.replace("¶", "\n").encode() if isinstance(text, str) else text)
    return read_file(file)


ASIDE = {
    "comments without separators": ("a,b,c¶1,2,3¶# revisado¶4,5,6¶#fin", {"comment-rows": [3, 5]}),
    "a comment with commas": ("a,b¶x,2¶# ojo, faltan datos, de mayo¶y,5", {"comment-rows": [3]}),
    "units in brackets": ("sitio,lluvia,temp¶,(mm),°C¶Norte,1,20¶Sur,2,21", {"units-row": [2]}),
    "units and a label": ("obra,costo,avance¶Unidad,miles de pesos,%¶Pozo,1,20¶Aula,2,21", {"units-row": [2]}),
    "numbers of columns": ("c,a,b,d¶,1,2,3¶x,10,20,30¶y,11,21,32", {"units-row": [2]}),
    "formulas of columns": ("c,a,b,d¶c,1,2,3 = (1 + 2 )¶x,10,20,30¶y,11,21,32", {"units-row": [2]}),
    "letters of columns": ("c,m,n,o¶,(a),(b),c=a+b¶x,10,20,30¶y,11,21,32", {"units-row": [2]}),
    "data that count up": ("c,a,b,d¶w,1,2,3¶x,10,20,30¶y,11,21,32", {}),
    "a merged note": ("a,b,c¶x,1,2¶y,3,4¶a/,Incluye las brechas.,Incluye las brechas.", {"footer-row": [4]}),
    "a quoted oath": (
        "a,b,c,d¶x,1,2,3¶y,3,4,5¶“Bajo protesta de decir verdad”¶Enlace,,Titular,",
        {"footer-row": [4, 5]},
    ),
    "tags": ("lugar,gente¶#adm1+name,#affected¶León,3¶Silao,4", {"units-row": [2]}),
    "a second row of names": ("id,monto¶Identificador,Importe pagado¶1,20¶2,21", {"units-row": [2]}),
    "zeros left behind": ("a,b,c,d¶1,x,2,y¶2,x,3,y¶,,0.00,¶,,0,", {"stray-row": [4, 5]}),
    "the end mark of DOS": ("folio,lugar¶1,Abasolo¶2,Romita¶\x1a", {"stray-row": [4]}),
    "a label below a blank line": ("a,b,c¶x,1,2¶y,3,4¶¶Dirección de Obras", {"footer-row": [5]}),
    "a label below a blank row": ("a,b¶x,1¶y,3¶,¶,Zona sur", {"footer-row": [5]}),
    "a source with a comma": ("a,b¶x,1¶y,3¶Fuente: INEGI, Censo, 2020", {"footer-row": [4]}),
    "an abbreviation above the source": ("a,b¶x,1¶y,3¶Ha: Hectárea.,¶Fuente: SIAP,", {"footer-row": [4, 5]}),
    "a count of the rows": ("id,a¶" + "".join(f"{n}0,x¶" for n in range(1, 8)) + "¶7,estatales", {"totals-row": [10]}),
    "signatures": ("a,b,c,d¶x,1,2,3¶y,3,4,5¶Elaboró,,Autorizó,¶Enlace,,Titular,", {"footer-row": [4, 5]}),
    "a total with a dash": ("a,b,c¶x,1,2¶y,3,4¶Total,4,-", {"totals-row": [4]}),
    "headings over numbers": ("edad,n¶Hombres,¶0,5¶1,6¶Mujeres,¶0,7¶1,8", {"section-row": [2, 5]}),
    "headings over words": ("m,a,b¶Norte,,¶x,1,2¶y,3,4¶Sur,,¶z,5,6¶w,7,8", {"section-row": [2, 5]}),
    "headings in capitals": ("m,a¶NORTE¶León,1¶SUR¶Silao,5¶Romita,7", {"section-row": [2, 4]}),
    "years as headings": ("mes,a,b¶2019,,¶enero,1,2¶febrero,3,4¶2020,,¶enero,5,6", {"section-row": [2, 5]}),
    "the header again": ("id,monto¶1,2¶3,4¶\ufeffid,monto¶5,6¶¶ID,MONTO¶7,8", {"header-repeated": [4, 7]}),
    "subtotals": (
        "m,a,b¶x,1,2¶y,3,4¶Subtotal,4,6¶z,5,6¶w,7,8¶Subtotal,12,14¶Total,16,20",
        {"subtotal-rows": [4, 7], "totals-row": [8]},
    ),
    "totals of groups": ("z,m,a¶N,x,1.5¶N,y,3¶Total N,,4.5¶S,z,5¶Total S,,5", {"subtotal-rows": [4, 6]}),
    "a second table": ("m,a¶x,1¶y,2¶¶Institución,Monto¶p,3¶q,4", {"second-table": [5, 6, 7]}),
    "a wider one with a title": (
        "m,a¶x,1¶y,2¶Total,3¶¶Cuadro 2¶año,meta,logro¶2020,3,4¶2021,4,5",
        {"second-table": [6, 7, 8, 9], "totals-row": [4]},
    ),
    "a narrower one of words": (
        "m,a,b¶x,1,2¶y,2,3¶,,¶Sigla,Significado,¶m,municipio,¶a,altas,",
        {"second-table": [5, 6, 7]},
    ),
    "one of words alone": ("tarea,quién¶a,b¶c,d¶¶Institución,Enlace¶e,f", {"second-table": [5, 6]}),
    "a comma too many": ("a,b,c¶1,x,2¶2,Agua, Luz,3¶3,z,4", {"long-rows": [3]}),
    "one where lines end with a separator": ("a,b¶1,x,¶2,Agua, Luz,¶3,z,", {"long-rows": [3]}),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", ASIDE)
def test_what_is_no_data_is_set_aside_and_named(file: Path, case: str) -> None:
    text, expected = ASIDE[case]

    table = read(file, text)

    assert lost(table) == expected
    filled = [number for number, line in enumerate(text.split("¶"), start=1) if line.strip(",")]
    assert sorted([*table.numbers, *dict(table.aside)]) == filled[1:]


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        "colonia,a,b¶Centro,1,2¶Roma,3,4¶Fuentes Brotantes,,",
        "documento,a,b¶Acta,1,2¶Oficio,3,4¶Nota informativa,,",
        "tarea,quién,a,b¶Taller,Archivo,1,2¶Mesa,Archivo,3,4¶Elaboración del manual,,,",
        "tarea,quién,a,b¶Taller,Archivo,1,2¶Mesa,Archivo,3,4¶Responsable de datos nombrado,Archivo,,",
        "empresa,monto¶Cable,10¶Fibra,20¶Total Play,30¶Radio,5",
        "etiqueta,n,m¶#agua,1,2¶#luz,,¶#obra,3,4",
        "puesto,n,m¶uno,1,2¶#2,,¶tres,3,4¶# de casos,5,6",
        "m,a,b¶León,1,2¶Romita,,¶Silao,3,4¶Celaya,5,6¶Ocampo,,¶Tarimoro,7,8",
        "oficio,a¶Nota 1,1¶Nota 2,2¶Nota 3,",
        "id,texto¶1,hola¶2,uno que¶sigue aquí¶3,otro",
        "m,a,nota¶León,uno,p¶Silao,dos,q¶¶Romita,tres,¶Celaya,cuatro,¶Ocampo,cinco,",
        "m,a,b¶Abasolo,,¶León,1,2¶Silao,3,4",
        "obra,fecha,costo¶Pozo,pendiente,N/D¶Aula,01/02/2024,3¶Vado,02/02/2024,4",
        "insumo,unidad,costo¶Arena,kg,¶Cal,kg,3¶Agua,litros,4",
        "m,a¶León,1¶Silao,2¶¶Romita,Pendiente¶Celaya,3¶Ocampo,4",
        "m,a¶León,uno¶Silao,dos¶¶Romita,tres¶Celaya,cuatro¶Ocampo,cinco",
        "m,a,b¶León,1,2¶Silao,3,4¶Romita,0,0",
        "m,a,b¶¶León,1,2¶¶Silao,3,4¶¶Celaya,3,4¶¶Romita,,",
        "nombre,ciudad,,nota¶Taller,León,Red,¶Mesa,Silao,,Acta",
        "nombre,,ciudad¶Taller,Red,León¶Mesa,Foro,Silao¶Aula,Coro,Celaya",
        "nota¶#uno¶Total¶nota¶Fuente: x",
    ],
)
def test_rows_that_only_look_so_stay(file: Path, text: str) -> None:
    table = read(file, text)

    assert table.numbers == [number for number, line in enumerate(text.split("¶"), start=1) if line][1:]
    assert not lost(table)
    assert not table.said("lone-rows") + table.said("total-among-rows")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "code", "rows"),
    [
        ("m,a,b¶León,1,2¶Zona Norte,,¶Celaya,5,6¶Zona Sur,,¶Silao,7,8", "lone-rows", [3, 5]),
        ("m,a¶Nacional,6¶x,1¶y,2¶z,3", "total-among-rows", [2]),
        ("m,a¶x,1¶y,2¶z,3¶,6", "total-among-rows", [5]),
        ("sexo,año,n¶H,2020,1¶M,2020,2¶Total,2020,3¶H,2021,2¶M,2021,2¶Total,2021,4", "total-among-rows", [4, 7]),
        ("lugar,sexo,n¶A,H,1¶A,M,2¶A,Total,3¶B,H,2¶B,M,2¶B,Total,4", "total-among-rows", [4, 7]),
    ],
)
def test_what_may_be_data_stays_and_is_warned_of(file: Path, text: str, code: str, rows: list[int]) -> None:
    table = read(file, text)

    assert (len(table.rows), lost(table)) == (text.count("¶"), {})
    assert [at.row for one in table.said(code) for at in one.examples] == rows


HEADERS = {
    "a short one over words that differ": ("a,b¶x,y,z,w,v¶p,q,r,s,t", "a,b,columna_3,columna_4,columna_5", 2),
    "a series": ('"","a"¶"1","x"¶"2","y"', "columna_1,a", 2),
    "years over numbers like them": ("m,2010,2020¶x,1950,2010¶y,1990,2005", "m,2010,2020", 2),
    "questions over keys": ("P101,P102,P103¶A101,x,y¶B102,u,v", "P101,P102,P103", 2),
    "a group over each of its columns": ("m,H,H¶,2019,2020¶x,1,2¶y,3,4", "m,H / 2019,H / 2020", 2),
    "an official form": (
        "4333,,,¶TÍTULO,CORTO,,¶Obras,F1,,¶1,4,2,6¶331,332,333,334¶Tabla Campos,,,¶Año,Día,Área,Monto¶"
        "2024,01/02/2024,x,5¶2024,02/02/2024,y,6",
        "Año,Día,Área,Monto",
        2,
    ),
    "fixed width with commas": ("LUGAR     MONTO¶León   1,200.00¶Silao  3,400.00¶Romita   500.00", "LUGAR,MONTO", 3),
    "names with commas": ("PINO, ALTO     F19¶ROBLE, BAJO    M14¶OLMO, GRIS     F21", "columna_1", 3),
    "padded cells": ("a   ,  b¶x   ,  1¶yy  ,  2¶z   ,  3", "a,b", 3),
    "a short header": ("a,b¶x,1,p¶y,2,q¶z,3,r", "a,b,columna_3", 3),
    "a short header over words": ("a;b¶x;u;p;k¶y;u;p;l¶z;u;p;m", "a,b,columna_3,columna_4", 3),
    "a folio is no name of a row": ("folio,b¶1,x,5¶2,y,6¶3,z,7", "folio,b,columna_3", 3),
    "R's numbers of rows": ('"id","m"¶"1",7,"x"¶"3",8,"y"', "columna_1,id,m", 2),
    "R's without quotes": ("m\tn¶1\tx\t5¶2\ty\t6", "columna_1,m,n", 2),
    "separators at the end": ("a,b,,¶x,1,,¶y,2,,", "a,b", 2),
    "only those of the rows": ("a,b¶x,1,¶y,2,", "a,b", 2),
    "a line for Excel": ("sep=;¶a;b, c¶x, y;1,5¶z, w;2,5", "a,b, c", 2),
    "comments above": ("# Censo, 2020¶# Versión 2¶m,n¶x,1¶y,2", "m,n", 2),
    "a header as a comment": ("# Censo¶# m,n¶x,1¶y,2", "m,n", 2),
    "a number of something": ("# de casos,n¶5,1¶6,2", "# de casos,n", 2),
    "groups in a text": (
        ",,Julio,,Agosto,¶Tarea,Quién,S1,S2,S1,S2¶a,b,x,,,¶c,d,,x,,¶e,f,,,,x",
        f"Tarea,Quién,{GROUPS}",
        3,
    ),
    "a group of words": ("Meta,Quién,¶,Estado,Red¶a,b,c¶d,e,f", "Meta,Quién / Estado,Quién / Red", 2),
    "no header, and persons": (
        "María López Pérez,León¶Juan García Ruiz,Silao¶Ana Torres Díaz,Celaya",
        "columna_1,columna_2",
        3,
    ),
    "no header, and keys": ("AB-1001,uno¶AB-1002,dos¶AB-1003,tres", "columna_1,columna_2", 3),
    "no header, and gaps": ("1,León,N/D,x¶2,Silao,3,¶3,Celaya,4,", "columna_1,columna_2,columna_3,columna_4", 3),
    "no header, one column": ("a@example.org¶b@example.org¶c@example.org", "columna_1", 3),
    "fixed width": (
        "Padrón¶MUNICIPIO     FECHA ALTA   MONTO¶---------     ----------   -----¶San Felipe    01/02/2024    1200¶"
        "León          02/02/2024      80¶Silao         03/02/2024     450",
        "MUNICIPIO,FECHA ALTA,MONTO",
        3,
    ),
    "fixed width without names": ("001PINO ALTO      F20¶002ROBLE          M31¶003ENCINO CHICO   F45", "columna_1", 3),
    "fixed width of words": (
        "PINO ALTO      NORTE   12¶ROBLE          SUR     31¶ENCINO         SUR      5",
        "columna_1",
        3,
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", HEADERS)
def test_the_columns_are_named(file: Path, case: str) -> None:
    text, columns, rows = HEADERS[case]

    table = read(file, text)

    assert (",".join(table.columns), len(table.rows), lost(table)) == (columns, rows, {})
    assert bool(table.said("column-without-name")) == ("columna_" in columns)


def test_fixed_width_is_cut_by_its_columns_and_a_line_out_of_them_is_told(file: Path) -> None:
    lines = ["lugar       monto", *["San Felipe   1200", "León           80"] * 600, "Dolores Hidalgo 5"]

    table = read(file, "¶".join(lines))

    assert table.rows[:2] == [("San Felipe", "1200"), ("León", "80")]
    assert table.rows[-1] == ("Dolores Hidalgo 5", None)
    assert [at.row for one in table.said("out-of-columns") for at in one.examples] == [1202]


@pytest.mark.slow
@pytest.mark.parametrize(
    "data",
    [
        b"n,dicho\n1,\xc2\xbfQu\xc3\xa9 a\xf1o?\n",
        "n,dicho\n1,¿Qué a".encode() + "ñ".encode("mac_roman") + "o?\n2,Sí\n".encode(),
        "\ufeff\ufeff\ufeffn,dicho\n1,¿Qué año?\n".encode(),
        "\ufeffn,dicho\n1,¿Qué año?\n".encode("utf-16"),
        "n,dicho\n1,¿Qué año?\n".encode("utf-32"),
        "n,dicho\r1,¿Qué año?\r".encode("mac_roman"),
    ],
    ids=["a stray byte", "one of a Mac", "three marks", "two of UTF-16", "UTF-32", "an old Mac"],
)
def test_every_letter_is_read_in_its_encoding(file: Path, data: bytes) -> None:
    table = read(file, data)

    assert (table.columns, table.rows[0]) == (["n", "dicho"], ("1", "¿Qué año?"))


@pytest.mark.slow
def test_many_subtotals_are_counted_in_one_finding_and_all_kept_aside(file: Path) -> None:
    table = read(file, "m,a¶" + "¶".join(f"x,{n}¶y,1¶Subtotal,{n + 1}¶," for n in range(1, 61)))

    assert [one.count for one in table.findings if one.is_loss] == [60]
    assert table.aside == [(4 * n, ["Subtotal", str(n + 1)]) for n in range(1, 61)]


def test_a_narrow_table_above_a_wide_one_is_no_title(file: Path) -> None:
    table = read(file, "m,a¶x,1¶y,2¶¶p,q,r,s,t¶z,1,2,3,4¶w,5,6,7,8¶v,5,6,7,8")

    (said,) = [one for one in table.findings if one.is_loss]
    assert (said.code, [at.text for at in said.examples]) == ("table-above", ["m | a", "x | 1", "y | 2"])


def test_a_header_that_goes_on_below_its_end_is_whole_on_every_page(file: Path) -> None:
    page = "EN:,,,¶estado,conjunto,,¶,,2016,2015¶Colima,Las Palmas,si,¶,El Roble,si,si¶,Los Pinos,,si"
    table = read(file, f"{page}¶{page}")

    assert (list(table.columns), lost(table)) == (["estado", "conjunto", "2016", "2015"], {"header-repeated": [8, 9]})
    assert [at.row for one in table.said("lone-rows") for at in one.examples] == [7]


def test_a_summary_of_one_row_above_a_table_is_no_title(file: Path) -> None:
    table = read(file, "esperadas,capturadas,avance¶5707,5667,99.3¶¶p,q,r,s,t,u¶z,1,2,3,4,5¶w,5,6,7,8,9")

    assert [one.code for one in table.findings if one.is_loss] == ["table-above"]


def test_a_sheet_sets_aside_what_a_text_does_and_its_merged_headings(tmp_path: Path) -> None:
    rows: list[list[object]] = [
        ["m", "a", "b"],
        ["x", 1, 2],
        ["Costa"],
        ["y", 3, 4],
        [],
        ["Año", "Meta"],
        [2020, 5],
        ["Fuente: x"],
    ]

    table = read_file(workbook_of(tmp_path / "x.xlsx", rows, lambda sheet: sheet.merge_cells("A3:C3")))

    assert table.numbers == [2, 4]
    assert lost(table) == {"section-row": [3], "second-table": [6, 7], "footer-row": [8]}
    assert len(table.said("section-row")) == 1


def test_the_records_of_json_are_all_data(file: Path) -> None:
    table = read(file, '[{"m": "x", "a": 1}, {"m": "# y"}, {"m": "z", "a": 2}, {"m": "Total", "a": 3}]')

    assert (len(table.rows), table.aside) == (4, [])


def test_whoever_searches_a_file_is_given_its_second_table(file: Path, tmp_path: Path) -> None:
    file.write_text("m,a\nx,1\ny,2\n\nNombre,Teléfono\np,3\nq,4\n", encoding="utf-8")

    with loading.load_table(open_table(file, scratch=tmp_path), scratch=tmp_path, keeps_inner=True) as table:
        assert [m for (m,) in table.read_rows(["m"])] == ["x", "y", "Nombre", "p", "q"]


@pytest.mark.parametrize("text", ["a,b¶x,1,p¶y,2,q", "a,b¶x,1,¶y,2,", "e,n¶Hombres,¶0,5¶1,6", "sep=;¶a;b¶x;1¶y;2"])
def test_these_need_no_careful_reader(file: Path, text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr("tequio.tables.reading.delimited.Delimited.rows")

    assert len(read(file, text).rows) == 2


def test_lines_of_dashes_are_no_data_but_dashes_beside_a_name_are(tmp_path: Path) -> None:
    (file := tmp_path / "a.csv").write_text(
        "id,puesto,sueldo\n1,a,70\n2,b,---\nTotal Depto,,  -----\n3,c,51\n,,=====\n4,d,33"
    )

    assert lost(read_file(file)) == {"rule-rows": [4, 6]}
