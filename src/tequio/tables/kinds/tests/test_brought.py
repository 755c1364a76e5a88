"""Columns as people bring them: codes stay codes, values keep their meaning, and “no value” is the column's own."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from datetime import date, datetime, timedelta

import pytest

from tequio.tables.finding import Severity
from tequio.tables.tests.brought import Brought, bring, reference_table

pytestmark = pytest.mark.slow


def brought(columns: dict[str, Sequence[str]]) -> Brought:
    """Check and convert a table of some columns, behind one that tells its rows apart."""
    text = io.StringIO()
    rows = ([f"r{n}", *cells] for n, cells in enumerate(zip(*columns.values(), strict=True)))
    csv.writer(text).writerows([["fila", *columns], *rows])
    return bring(text.getvalue())


def graves(found: Brought) -> set[tuple[str, str]]:
    grave = [one for one in found.findings if one.severity is not Severity.NOTE]
    return {(one.column, one.code) for one in grave if "personal" not in one.code}


def losses(found: Brought) -> set[tuple[str, str]]:
    return {(one.column, one.code) for one in found.findings if one.is_loss}


@pytest.mark.parametrize(
    ("name", "column", "said"),
    [
        ("clave-con-espacio", "Clave", {}),
        ("clave-sin-cero", "clave_municipio", {"zeros-lost": 7}),
        ("clave_guiones", "clave", {}),
        ("coicop", "clave", {}),
        ("cuenta_espacio", "clave", {}),
        ("cumplido", "cumplido", {}),
        ("errores-de-excel", "clave", {"spreadsheet-errors": 3}),
        ("exponente", "cuenta", {"digits-lost": 9}),
        ("funcional", "clave", {}),
        ("monedas", "monto", {"mixed-currencies": 1}),
        ("no_aplica", "respuesta", {}),
        ("numeracion", "hito", {}),
        ("numero_exterior", "numero", {}),
        ("porcentaje_mixto", "avance", {"mixed-scales": 1}),
    ],
)
def test_a_reference_column_stays_as_it_is_written(name: str, column: str, said: dict[str, int]) -> None:
    path = reference_table(f"{name}.csv")
    lines = path.read_text(encoding="utf-8-sig").splitlines()

    found = bring(path)

    assert found.kinds[column] == "string"
    assert found.cells(column) == [row[column] for row in csv.DictReader(lines, delimiter=",;"[";" in lines[0]])]
    assert {code: found.said(code)[0].count for _column, code in graves(found)} == said


@pytest.mark.parametrize(
    ("name", "column", "kind", "last", "codes"),
    [
        ("dia-de-la-semana.csv", "fecha", "date", ["2017-02-04", "2017-02-14"], {"weekday-changed"}),
        ("fecha-serial.xlsx", "fecha de recepción", "integer", ["45446"], {"serial-days"}),
        ("igual.csv", "cp", "string", ["01000", "06700", "06140"], set()),
        ("monto-con-exponente.csv", "monto", "integer", ["100000"], set()),
        ("mysql_N.csv", "monto", "integer", ["", "100", "200"], set()),
        ("mysql_N.csv", "fecha", "date", ["2024-01-05", "", "2024-02-07"], set()),
        ("r_1e05.csv", "poblacion", "integer", ["100000", "123456", "200000", "98765"], set()),
        ("zonas.csv", "inicio", "datetime", ["2024-04-07 05:30:00"] * 3, {"in-utc"}),
    ],
)
def test_a_reference_column_is_read(name: str, column: str, kind: str, last: list[str], codes: set[str]) -> None:
    found = bring(reference_table(name))

    assert (found.kinds[column], found.cells(column)[-len(last) :], found.grave) == (kind, last, codes)


def test_what_a_spreadsheet_or_an_export_did_to_a_column_is_said() -> None:
    found = brought(
        {
            "cp": ["1000", "64000", "6700", "44100"],
            "lugar": ["01001", "9002", "14039", "19039"],
            "tarjeta": ["4.15231E+15", "5,57907E+15", "4.15232E+15", "4.15233E+15"],
            "dato": ["190000000001", "1.9E+11", "190000000003", "190000000004"],
            "fecha_pago": ["45303", "45316", "44927", "45000"],
            "Vencimiento": ["45303.5", "45316.25", "44927.75", "45000.125"],
            "importe": ["5", "#DIV/0!", "#N/A", "7"],
            "programa": ["Becas", "#¡VALOR!", "#1 en ventas", "#etiqueta"],
            "cuenta": ['="0012"', '="0340"', "77", '=""'],
            "zona": ['="007"', '="A 01"', '="=1+1"', '="9"'],
            "nota": ["\\N", "NULL", "ninguna", "otra"],
            "costo": ["1.5", "\\N", "2.25", "3"],
        }
    )

    assert graves(found) == {
        ("cp", "zeros-lost"),
        ("lugar", "zeros-lost"),
        ("tarjeta", "digits-lost"),
        ("dato", "digits-lost"),
        ("fecha_pago", "serial-days"),
        ("Vencimiento", "serial-days"),
        ("importe, programa", "spreadsheet-errors"),
    }
    assert [one.row for one in found.said("spreadsheet-errors")[0].examples] == [3, 3, 4]
    assert ("importe, programa", "spreadsheet-errors") in losses(found)
    assert found.cells("cp") == ["1000", "64000", "6700", "44100"]
    assert found.cells("dato")[1] == "1.9E+11"
    assert found.cells("importe") == ["5", "", "", "7"]
    assert found.cells("cuenta") == ["0012", "0340", "77", ""]
    assert found.cells("zona") == ["007", "A 01", '="=1+1"', "9"]
    assert found.cells("nota") == ["", "NULL", "ninguna", "otra"]
    assert found.cells("costo") == ["1.50", "", "2.25", "3.00"]


def test_values_keep_their_meaning_or_it_is_said() -> None:
    found = brought(
        {
            "pago": ["$100.00", "US$20.00", "$5.50"],
            "precio": ["S/ 10.50", "12.00 €", "S/ 3.00"],
            "avance": ["45 %", "30", "100 %"],
            "logro": ["0.5", "12.5%", "1"],
            "cuota": ["Q1,200.50", "Q35.00", "(Q7.25)"],
            "cuota_usd": ["USD 5", "USD 7", "-USD 9"],
            "tasa": ["1.5e-03", "2e-04", "0.25"],
            "aforo": ["3e+06", "1.2e+07", "15"],
            "hora": ["2024-01-01 00:30:00+01", "2024-01-01T05:00:00.25+05:30", "2023-12-31 20:00-0330"],
            "alta": ["2024-01-01T10:00:00.123456Z", "2024-01-02T10:00:00Z", "2024-01-03T10:00:00+00:00"],
            "baja": ["2024-01-01T10:00:00-06:00", "2024-01-01 10:00:00", "2024-01-02 10:00:00"],
        }
    )

    assert losses(found) == {("cuota", "unit-dropped"), ("hora", "in-utc")}
    assert graves(found) - losses(found) == {
        ("pago", "mixed-currencies"),
        ("precio", "mixed-currencies"),
        ("avance", "mixed-scales"),
        ("logro", "mixed-scales"),
    }
    assert {found.kinds[one] for one in ("pago", "precio", "avance", "logro", "baja")} == {"string"}
    assert found.cells("cuota") == ["1200.50", "35.00", "-7.25"]
    assert found.cells("cuota_usd") == ["5", "7", "-9"]
    assert found.cells("tasa") == ["0.0015", "0.0002", "0.2500"]
    assert found.cells("aforo") == ["3000000", "12000000", "15"]
    assert found.cells("hora") == ["2023-12-31 23:30:00", "2023-12-31 23:30:00.25", "2023-12-31 23:30:00"]
    assert found.cells("alta")[0] == "2024-01-01 10:00:00.123456"


def test_no_value_is_the_columns_own() -> None:
    kept = {
        "pais": ["MX", "NA", "AR", "ND"],
        "hemisferio": ["N", "S", "N", "S"],
        "respuesta": ["Sí", "No", "No aplica", "Sí"],
        "estado": ["Sí", "No", "Parcial", "-"],
        "causa": ["Se desconoce", "No especificado", "S/D", "Otra"],
    }
    typed = {
        "edad": ["No aplica", "Se desconoce", "30", "41"],
        "hijos": ["confidencial", "", "2", "3"],
        "dias": ["S/D", "sin dato", "", "3"],
        "prorroga": ["sí", "N/D", "no", "no"],
    }

    found = brought({**kept, **typed})

    assert {one: found.cells(one) for one in kept} == kept
    assert losses(found) == {("edad", "missing-words-merged"), ("hijos", "missing-words-merged")}
    assert graves(found) == {*losses(found), ("", "figures-withheld")}
    assert [found.kinds[one] for one in typed] == ["integer", "integer", "integer", "boolean"]
    assert "pais" not in {one.column for one in found.findings}


def test_a_weekday_beside_a_date_settles_day_and_month() -> None:
    dates = ["02/01/2017", "03/01/2017", "04/02/2017"]

    month_first = brought({"fecha": dates, "dia": ["Miércoles", "Miércoles", "Domingo"]})
    day_first = brought({"fecha": dates, "dia": ["lun", "mar", "sáb"]})
    of_another = brought({"fecha": ["2017-01-13", "2017-01-14", "2017-01-15"], "descanso": ["lunes"] * 3})
    changed = brought({"fecha": ["2017-01-02", "2017-01-13", "2017-01-14"], "day": ["Wed", "Fri", "Sat"]})

    assert (month_first.cells("fecha"), month_first.grave) == (["2017-02-01", "2017-03-01", "2017-04-02"], set())
    assert (day_first.cells("fecha"), day_first.grave) == (["2017-01-02", "2017-01-03", "2017-02-04"], set())
    assert of_another.grave == set()
    assert [(one.count, one.examples[0].row) for one in changed.said("weekday-changed")] == [(1, 2)]


def test_other_columns_show_which_mark_is_which() -> None:
    cells = ["1.234", "15.678"]

    alone, beside = brought({"dato": cells}), brought({"dato": cells, "otro": ["0,5", "12,25"]})

    assert (alone.cells("dato"), losses(alone)) == (cells, {("dato", "ambiguous-marks")})
    assert (beside.cells("dato"), beside.grave) == (["1234", "15678"], set())


ROWS, FAR = 4_400, 4_321  # a row that no sample takes


def test_one_cell_outside_the_sample_is_judged_with_its_column() -> None:
    def but(usual: str, one: str) -> list[str]:
        return [one if n == FAR else usual.format(n=n + 100, few=n % 9 + 1) for n in range(ROWS)]

    # What is usual, the one cell, and what the first cell and that one become.
    cases = {
        "cero": ("{n}", "007", "100", "007"),
        "largo": ("{n}", "4152313412345678", "100", "4152313412345678"),
        "corto": ("{n}", "1.23E+11", "100", "1.23E+11"),
        "casa": ("{n}", "45-A", "100", "45-A"),
        "coma": ("{n}", "2,5", "100.0", "2.5"),
        "miles": ("{few}.250", "1.234.567", "1250", "1234567"),
        "escala": ("{n}.5", "0.125", "100.500", "0.125"),
        "plan": ("{few}.1", "1.10", "1.1", "1.10"),
        "divisa": ("${n}", "50 USD", "$100", "50 USD"),
        "parte": ("{few}%", "0.3", "1%", "0.3"),
        "mes": ("0{few}/02/2024", "03/25/2024", "2024-01-02", "2024-03-25"),
        "dia": ("0{few}/02/2024", "25/03/2024", "2024-02-01", "2024-03-25"),
        "iso": ("2024-01-0{few}", "03/04/2024", "2024-01-01", "2024-04-03"),
        "reloj": ("2024-01-0{few}", "2024-01-05 10:30", "2024-01-01 00:00:00", "2024-01-05 10:30:00"),
        "huso": ("2024-01-01 0{few}:00", "2024-01-05 10:30-06:00", "2024-01-01 01:00", "2024-01-05 10:30-06:00"),
        "texto": ("cosa {few}", "#REF!", "cosa 1", "#REF!"),
        "clave": ("0{few}001", "1001", "01001", "1001"),
        "palabra": ("{n}", "treinta", "100", ""),
    }
    columns = {name: but(usual, one) for name, (usual, one, _first, _then) in cases.items()}

    found = brought({**columns, "hecho": ["Parcial" if n == FAR else ("Sí", "No")[n % 3 > 0] for n in range(ROWS)]})

    assert {name: (found.cells(name)[0], found.cells(name)[FAR]) for name in cases} == {
        name: case[2:] for name, case in cases.items()
    }
    assert found.cells("hecho")[FAR] == "Parcial"
    assert graves(found) == {
        ("corto", "digits-lost"),
        ("coma", "decimal-commas"),
        ("divisa", "mixed-currencies"),
        ("parte", "mixed-scales"),
        ("iso", "ambiguous-order"),
        ("texto", "spreadsheet-errors"),
        ("clave", "zeros-lost"),
        ("palabra", "not-a-value"),
    }
    assert ("palabra", "not-a-value") in losses(found)


def test_more_moments_than_python_is_shown_are_read_in_sql() -> None:
    moments = [
        datetime.combine(date(2023, 1, 13), datetime.min.time()) + timedelta(minutes=7 * n) for n in range(10_500)
    ]
    columns = {
        "zona": [f"{one - timedelta(hours=6):%Y-%m-%dT%H:%M:%S}.000-06:00" for one in moments],
        "tarde": [f"{one:%d/%m/%Y %I:%M:%S} {'ap'[one.hour >= 12]}. m." for one in moments],
        "corta": [f"{one:%m/%d/%y %H:%M}" for one in moments],
    }

    found = brought(columns)

    assert all(found.cells(name) == list(map(str, moments)) for name in columns)
    assert graves(found) == {("zona", "in-utc"), ("corta", "ambiguous-years")}


def test_three_decimals_do_not_become_thousands_in_silence() -> None:
    shares = ["13.234", "22.345", "33.456", "41.007"]

    found = brought(
        {
            "peso_kg": ["3.250", "2.980", "3", "3.100"],
            "Población (%)": shares,
            "casos x 100000": shares,
            "visitas": ["1.200", "987", "15.340", "12"],
            "población": shares,
        }
    )

    doubted = ("peso_kg", "casos x 100000", "población")
    assert losses(found) == graves(found) == {(name, "ambiguous-marks") for name in doubted}
    assert found.cells("Población (%)") == found.cells("casos x 100000") == shares
    assert (found.cells("visitas")[0], found.cells("población")[0]) == ("1200", "13234")


def test_what_only_looks_like_a_date_or_a_decimal_stays_as_it_is_written() -> None:
    kept = {
        "partida": ["2111.1.1", "2111.1.2", "3111.2.1"],
        "cuenta": ["01-02-1234", "01-03-4567", "02-01-5555"],
        "sitio": ["5 de Mayo 1203", "16 de Septiembre 1045", "20 de Noviembre 3312"],
        "sesion": ["15/01/2024 10:00-12:00", "16/01/2024 9:00-11:00", "17/01/2024 16:00-17:30"],
        "meta": ["16.10", "16.6", "5.5"],
    }
    typed = {
        "fecha": ["13/08/1521", "27/09/1621", "16/09/1710"],
        "vigente": ["9999-12-31", "0001-01-01", "2024-05-01"],
        "envio": ["2024-01-15 01:00-06:00", "2024-01-15 23:30-06:00", "2024-01-16 10:00-06:00"],
        "largo": ["16.10", "16.6", "5.75"],
    }

    found = brought({**kept, **typed})

    assert {one: found.cells(one) for one in kept} == kept
    assert [found.kinds[one] for one in typed] == ["date", "date", "datetime", "number"]


def test_no_aplica_and_no_disponible_are_not_merged_in_silence() -> None:
    found = brought({"dato": ["5", "NA", "ND", "7"], "otro": ["5", "NA", "NaN", ""]})

    assert losses(found) == {("dato", "missing-words-merged")}


@pytest.mark.parametrize(
    ("columns", "amounts"),
    [
        ({"moneda": ["MXN", "USD", "MXN"], "monto": ["$1.50", "$2", "$3"], "cantidad": ["1", "2", "3"]}, ["monto"]),
        ({"Tipo de moneda": ["Pesos mexicanos", "Dólares", "Euros"], "Importe": ["1", "2", "3"]}, ["Importe"]),
        ({"moneda": ["Dólares ($)", "USD", "USD"], "monto": ["1", "2", "3"]}, []),
        ({"moneda": ["MXN", "Pesos", "N/A"], "monto": ["1", "2", "3"]}, []),
        ({"moneda": ["MXN", "USD", "EUR"], "monto_mxn": ["1", "2", "3"], "tipo_cambio": ["1", "17.2", "19"]}, []),
    ],
)
def test_a_currency_that_varies_beside_amounts_is_said(columns: dict[str, Sequence[str]], amounts: list[str]) -> None:
    found = brought(columns)

    assert [one.values["amounts"] for one in found.said("currency-varies")] == amounts
    assert losses(found) == set()
