"""Dates of birth, and columns that single a person out together: found in rows of people, and not in counts."""

from __future__ import annotations

import pytest

from tequio.tables.personal.decisions import find_undecided, parse
from tequio.tables.personal.findings import COARSER
from tequio.tables.personal.scan import scan
from tequio.tables.personal.tests.made_up import table
from tequio.tables.personal.treatment import apply
from tequio.tables.tests.brought import bring, reference_table

pytestmark = pytest.mark.slow

PATIENTS = {
    "nacimiento": ["1984-03-02", "23/11/1991", "14 de julio de 1979", "30-Ene-2002", "19660909", "17/12/58"],
    "sexo": ["F", "M", "F", "M", "F", "M"],
    "colonia": ["Centro", "La Loma", "El Llano", "Centro", "San Juan", "La Loma"],
    "padecimiento": ["Asma", "Diabetes", "Asma", "Epilepsia", "Diabetes", "Asma"],
}


def alarms(text: str) -> dict[str, tuple[str, int]]:
    found = [one for one in bring(text).findings if one.code != COARSER]
    return {one.code: (one.column, one.count) for one in found if one.code.startswith("personal")}


def test_the_reference_file_needs_a_decision() -> None:
    assert alarms(reference_table("fecha-nacimiento.csv").read_text(encoding="utf-8")) == {
        "personal-birth": ("fecha_nacimiento", 6),
        "personal-combination": ("fecha_nacimiento, sexo, colonia, diagnostico", 6),
    }


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("F. Nac.,curso\n02/03/1984,A\n05/06/1990,B\n", {"personal-birth": ("F. Nac.", 2)}),
        ("matrícula,total,nacimiento\n17,2,1984-03-02\n17,5,1990-06-05\n", {"personal-birth": ("nacimiento", 2)}),
        (
            "matrícula,total,edad,sexo,colonia\n2020001,850,19,F,Centro\n2020001,850,20,F,Centro\n",
            {"personal-combination": ("edad, sexo, colonia", 2)},
        ),
        ("id,texto\n1,Nací el 2 de marzo de 1984 y pido copia\n2,Nada\n", {"personal-birth": ("texto", 1)}),
        (
            "Edad,Género,Barrio,Cantidad\n34,F,Centro,1\n34,F,Centro,1\n61,M,Sur,1\n",
            {"personal-combination": ("Edad, Género, Barrio", 1)},
        ),
        (
            "edad,sexo,municipio,VIH\n34,F,León,positivo\n61,M,Silao,negativo\n",
            {"personal-combination": ("edad, sexo, municipio, VIH", 2)},
        ),
    ],
)
def test_variants_are_found(text: str, expected: dict[str, tuple[str, int]]) -> None:
    assert alarms(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "edad,sexo,colonia,diagnostico,casos\n34,F,Centro,Asma,12\n61,M,Sur,Asma,30\n",
        "edad,sexo,colonia,2020\n" + "".join(f"{n},{s},{c},{n + 7}\n" for n in range(5) for s in "FM" for c in "AB"),
        "edad,sexo,colonia,x\n20 a 29,F,Centro,3\n60 y más,M,Sur,4\n",
        "fecha_nacimiento,sexo,municipio,nacimientos\n2024-01-01,F,León,31\n2024-01-02,F,León,28\n",
        "edad,sexo,municipio,respuesta\n34,F,León,sí\n61,M,Silao,no\n",
        "edad,sexo,colonia\n" + "34,F,Centro\n61,M,Sur\n" * 5,
        "especie,edad,sexo,colonia\nperro,3,H,Centro\ngato,5,M,Sur\n",
        "año de nacimiento,lugar de nacimiento\n1984,León\n1990,Silao\n",
    ],
)
def test_nobody_is_singled_out_in(text: str) -> None:
    assert alarms(text) == {}


def test_each_column_of_a_combination_is_decided_unless_only_counts_are_published() -> None:
    with table(PATIENTS) as connection:
        found = scan(connection)

    def undecided(*decisions: dict[str, object]) -> set[str]:
        return {one.column for one in find_undecided(found, parse(list(decisions)))}

    assert undecided() == set(PATIENTS)
    assert undecided({"column": "nacimiento", "do": "year"}, {"column": "colonia", "do": "drop"}) == {
        "sexo",
        "padecimiento",
    }
    assert undecided({"do": "aggregate", "by": ["sexo", "padecimiento"]}) == set()
    assert undecided({"do": "aggregate", "by": ["sexo", "nacimiento"]}) == {"nacimiento"}


def test_a_birth_becomes_its_year_however_it_is_written_and_no_century_is_invented() -> None:
    decisions = parse([{"column": "nacimiento", "do": "year"}, {"column": "colonia", "do": "drop"}])

    with table(PATIENTS) as connection:
        treated = apply(connection, "data", decisions, "public")
        years = [year for (year,) in connection.execute("SELECT nacimiento FROM public").fetchall()]
        left = scan(connection, "public")

    assert (years, treated.lost, left) == (["1984", "1991", "1979", "2002", "1966", None], {"nacimiento": 1}, [])
