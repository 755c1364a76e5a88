"""Tables as offices of other countries name their columns. All persons and numbers are made up."""

from __future__ import annotations

import pytest

from tequio.tables.tests.brought import bring

pytestmark = pytest.mark.slow


def alarms(header: str, rows: list[str]) -> set[tuple[str, str]]:
    found = bring("\n".join([header, *rows, ""]))
    return {(one.code, one.column) for one in found.findings if one.code in found.grave and "personal" in one.code}


@pytest.mark.parametrize(
    ("name", "number"), [("teléfono", "612 345 67{}"), ("Fono", "+56 9 8765 432{}"), ("celular", "8712-345{}")]
)
def test_a_column_of_telephones_is_known_in_any_country(name: str, number: str) -> None:
    assert alarms(f"folio,{name}", [f"{one},{number.format(one)}" for one in range(4)]) == {
        ("personal-telephone", name)
    }


@pytest.mark.parametrize("name", ["hogares con teléfono", "teléfonos móviles", "tel_fijos"])
def test_a_count_of_telephones_is_nobodys(name: str) -> None:
    assert not alarms(f"año,{name}", [f"202{one},1234567{one}" for one in range(4)])


@pytest.mark.parametrize(
    ("name", "key", "code"), [("RUCPROVEEDOR", "1012345678{}", "ruc"), ("NRODNI", "4123456{}", "document")]
)
def test_a_key_is_announced_by_a_name_without_spaces(name: str, key: str, code: str) -> None:
    assert alarms(f"item,{name}", [f"{one},{key.format(one)}" for one in range(4)]) == {(f"personal-{code}", name)}


def test_missing_persons_at_a_point_of_the_map_are_singled_out() -> None:
    rows = [f"-0.21{one}37,-78.51{one}21,{14 + one},{'HM'[one % 2]},Extravío" for one in range(8)]
    found = alarms("Latitud,Longitud,Edad,Sexo,Motivo desaparición", rows)
    assert ("personal-combination", "Latitud, Edad, Sexo, Motivo desaparición") in found


def test_a_few_names_in_many_rows_are_classes_unless_they_are_given_names() -> None:
    places = ["Montevideo", "Canelones", "San José", "Rivera", "Durazno", "Tacuarembó", "Paysandú"]
    given = ["María", "José", "Juan", "Rosa", "Pedro", "Ana", "Luis"]
    assert not alarms("nombre,edad", [f"{places[one % 7]},{one % 90}" for one in range(210)])
    assert alarms("nombre,edad", [f"{given[one % 7]},{one % 90}" for one in range(210)]) == {
        ("personal-name", "nombre")
    }


def test_the_name_of_a_place_is_known_when_it_is_cut_short() -> None:
    assert not alarms("PROVINCI,votos", ["FRANCISCO MORALES,12", "PEDRO HERNANDEZ,15", "AZUAY,3"])
