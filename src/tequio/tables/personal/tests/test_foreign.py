"""Keys of persons of other countries are found; those of companies, and what is only called alike, are not."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from stdnum.es import nif

from tequio.tables.personal.findings import findings
from tequio.tables.personal.foreign import is_nif
from tequio.tables.personal.scan import scan
from tequio.tables.personal.tests.made_up import table


def suspect(column: str, *cells: str) -> list[tuple[str, int, str]]:
    with table({column: cells}) as connection:
        return [(one.kind, one.cells, "company" if one.official else one.confidence) for one in scan(connection)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("column", "cells", "kind", "how"),
    [
        ("RUT", ["12.345.678-5", "11111112-k"], "rut", "certain"),
        ("run_alumno", ["12345670", "9876540"], "rut", "likely"),
        ("dato", ["12.345.678-5"], "rut", "likely"),
        ("dato", ["12345678-5", "11111111-1", "22222222-2"], "rut", "certain"),
        ("texto", ["Pide copia, RUT: 12.345.678-5, por correo"], "rut", "certain"),
        ("NIF", ["12345678Z", "X1234567L", "12.345.678-Z"], "nif", "certain"),
        ("dato", ["12345678Z", "X1234567L", "11111111H"], "nif", "certain"),
        ("texto", ["con D.N.I. nº 12345678Z, expone"], "nif", "certain"),
        ("texto", ["con NIE X1234567L"], "nif", "certain"),
        ("CUIL", ["20-12345678-6", "20123456786"], "cuil", "certain"),
        ("dato", ["20-12345678-6"], "cuil", "likely"),
        ("DPI", ["1234 56789 0101", "1234567890101"], "cui", "certain"),
        ("texto", ["se identifica con DPI 1234567890101"], "cui", "certain"),
        ("RUC", ["10123456781"], "ruc", "certain"),
        ("DNI", ["12.345.678", "01234567"], "document", "likely"),
        ("texto", ["titular del DNI Nº 12.345.678."], "document", "likely"),
        ("Cédula de ciudadanía", ["1.023.456.780", "79123456"], "document", "likely"),
        ("cedula", ["1712345675"], "document", "certain"),
        ("C.I.", ["1.234.567-2"], "document", "certain"),
        ("Pasaporte", ["G12345678"], "document", "likely"),
        ("RUT proveedor", ["76.123.456-0", "96543210-8"], "rut", "company"),
        ("CUIT", ["30-12345678-1"], "cuil", "company"),
        ("RUC", ["20123456786", "1791234567001"], "ruc", "company"),
    ],
)
def test_a_key_is_found(column: str, cells: list[str], kind: str, how: str) -> None:
    assert suspect(column, *cells) == [(kind, len(cells), how)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("column", "cells"),
    [
        ("NIF", ["B12345674", "P2807900B"]),
        ("CUI", ["2345678", "2456789"]),
        ("Cédula profesional", ["1234567", "7654321"]),
        ("cedula_catastral", ["1234567890"]),
        ("Tipo de documento de identidad", ["DNI", "Pasaporte"]),
        ("DNI", ["812", "640.5"]),
        ("ci", ["0.1234567", "12.3456789"]),
        ("run", ["1", "2"]),
        ("expediente", [f"{20_240_001 + n}-{n % 3}" for n in range(60)]),
        ("expediente", ["12345678-5"]),
        ("lote", [f"{20_240_001 + n}A" for n in range(60)]),
        ("media", ["0.032180000118359719", "1.5"]),
    ],
)
def test_no_key_is_seen_in(column: str, cells: list[str]) -> None:
    assert suspect(column, *cells) == []


def test_persons_among_companies_are_told_apart_by_the_name_of_their_key() -> None:
    with table({"rut": ["12.345.678-5", "76.123.456-0"]}) as connection:
        said = [one.say() for one in findings(scan(connection))]

    assert said == [
        "Column “rut”: 1 cell holds the RUT of a person.",
        "Column “rut”: 1 cell holds the RUT of a company. It is not personal data.",
    ]


@given(st.from_regex(r"[0-9]{7,8}|[XYZKLM][0-9]{7}", fullmatch=True))
def test_the_letter_of_a_spanish_key_is_that_of_stdnum(number: str) -> None:
    keys = [number + letter for letter in "ABCDEFGHIJKLMNOPQRSTUVWXYZ"]

    assert list(filter(is_nif, keys)) == [key for key in keys if nif.is_valid(key.zfill(9))] != []
