"""Places, posts and institutions raise no alarm, whoever they are called after; lists of people still do."""

from __future__ import annotations

import pytest

from tequio.tables.personal import email
from tequio.tables.personal.scan import scan
from tequio.tables.personal.tests import made_up
from tequio.tables.personal.tests.made_up import table
from tequio.tables.tests.brought import bring, reference_table

PEOPLE = [made_up.a_name(n * 9) for n in range(4)]
TELEPHONES = [made_up.a_telephone(n) for n in range(4)]
HOUSES = [f"Av. Hidalgo {n + 10}" for n in range(4)]
MAP = {"latitud": [f"25.686{n}" for n in range(4)], "longitud": [f"-100.316{n}" for n in range(4)]}
SCHOOLS = ["Primaria Rural", "Escuela Nueva", *PEOPLE[:2]]
TOWNS = [f"Cerro {word} {other}" for word in ("Alto", "Bajo", "Azul") for other in ("Norte", "Sur", "Viejo")]


def undecided(columns: dict[str, list[str]], *, is_wary: bool = False) -> set[str]:
    with table(columns) as connection:
        return {one.column for one in scan(connection, is_wary=is_wary) if one.needs_decision}


@pytest.mark.slow
def test_the_reference_file_of_municipalities_holds_no_personal_data() -> None:
    found = bring(reference_table("municipio-con-nombre.csv"))

    assert len(found.rows) == 10
    assert [one.code for one in found.findings if one.code.startswith("personal")] == []


QUIET: dict[str, dict[str, list[str]]] = {
    "localities": {"NOM_LOC": PEOPLE, **MAP},
    "streets": {"Calle": [f"Dr. {one}" for one in PEOPLE], "Nombre de la comuna": PEOPLE},
    "one among towns": {"columna_1": [*TOWNS, PEOPLE[0]]},
    "schools": {"nombre": SCHOOLS, "domicilio": HOUSES, "teléfono": TELEPHONES, **MAP},
    "museums": {"Museo": PEOPLE, "Dirección": HOUSES, "Tel.": TELEPHONES, "correo": ["info@example.org"] * 4, **MAP},
    "stops": {"id": list("1234"), "direccion": HOUSES, **MAP},
    "offices": {"Responsable": ["Cruz Roja", "Protección Civil", "Enlace Municipal"]},
    "invoices": {"Nro. documento": ["79123456"], "Proveedor": ["Aceros, SA de CV"], "Dirección": HOUSES[:1]},
    "cost centres": {"CC": ["79123456"], "Tipo de documento": ["Factura"], "Documento": ["79123457"]},
    "weapons": {"Arma empleada": ["ARMA BLANCA", "CONTUNDENTES"]},
    "a hospital in a text": {"texto": [f"Obras en el Hospital General Dr. {PEOPLE[0]} y su acceso"]},
}


@pytest.mark.slow
@pytest.mark.parametrize("name", QUIET)
def test_no_decision_is_needed_for(name: str) -> None:
    assert undecided(QUIET[name]) == set()


LISTS: dict[str, tuple[dict[str, list[str]], set[str]]] = {
    "neighbours": ({"nombre": PEOPLE, "dirección": HOUSES, **MAP}, {"nombre", "dirección", *MAP}),
    "pupils": ({"escuela": SCHOOLS, "nombre": PEOPLE, "teléfono": TELEPHONES}, {"nombre", "teléfono"}),
    "no heading": ({"columna_1": PEOPLE, "columna_2": HOUSES}, {"columna_1", "columna_2"}),
    "heads of schools": ({"escuela": SCHOOLS, "director": PEOPLE, "tel": TELEPHONES, **MAP}, {"director"}),
    "a mobile at a shop": ({"negocio": SCHOOLS, "celular": TELEPHONES}, {"celular"}),
    "one among suppliers": ({"proveedor": [*TOWNS, PEOPLE[0]]}, {"proveedor"}),
    "one among offices": ({"responsable": [*TOWNS, PEOPLE[0]]}, {"responsable"}),
    "people under a wrong heading": ({"cargo": PEOPLE}, {"cargo"}),
    "leaders": ({"Gestor de colonia": PEOPLE}, {"Gestor de colonia"}),
    "a document": ({"Nro. documento": ["79123456"], "sexo": ["F"]}, {"Nro. documento"}),
    "homes of cases": ({"folio": list("1234"), "dirección": HOUSES}, {"dirección"}),
    "homes with telephones": ({"tel": TELEPHONES, "dirección": HOUSES}, {"tel", "dirección"}),
    "a home in a remark": ({"folio": ["1"], "escuela": ["Rural"], "nota": ["Vivo en calle Hidalgo 12"]}, {"nota"}),
    "complaints at an office": (
        {"módulo": list("ABCD"), "queja": ["Bache"] * 4, "teléfono": TELEPHONES, "domicilio": HOUSES},
        {"teléfono", "domicilio"},
    ),
    "patients": ({"hospital": list("ABCD"), "diagnóstico": ["Asma"] * 4, "tel": TELEPHONES}, {"tel"}),
    "keys that a program took for numbers": (
        {"dni": ["23456789.0"], "cédula": ["79,123,456"], "rut": ["11111111.0"]},
        {"dni", "cédula", "rut"},
    ),
    "a document of a stated kind": ({"Tipo de identificación": ["CC"], "número_doc": ["79123456"]}, {"número_doc"}),
    "a document beside given names": ({"documento": ["79123456"], "nombres": PEOPLE[:1]}, {"documento", "nombres"}),
    "a Colombian document": ({"C.C.": ["79123456"], "sexo": ["F"]}, {"C.C."}),
    "births under short names": (
        dict.fromkeys(("FEC_NACI", "dt_nacimiento", "Nacimiento (dd/mm/aaaa)", "fecha nacional"), ["02/03/1984"]),
        {"FEC_NACI", "dt_nacimiento", "Nacimiento (dd/mm/aaaa)"},
    ),
    "an age in years": (
        {"su_edad_en_años": ["34", "45"], "sexo": ["F", "M"], "colonia": ["Centro", "Norte"]},
        {"su_edad_en_años", "sexo", "colonia"},
    ),
    "a key among towns": ({"municipio": [*TOWNS, made_up.a_curp(1)]}, {"municipio"}),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", LISTS)
def test_people_are_still_found_in(name: str) -> None:
    columns, expected = LISTS[name]

    assert undecided(columns) == expected


def test_other_governments_have_domains_of_their_own_too() -> None:
    assert all(email.is_official(f"example.{end}") for end in ("gob.cl", "gov.co", "gub.uy", "go.cr"))
    assert not email.is_official("gob.example.org")


def test_who_is_wary_gets_every_name_and_telephone() -> None:
    assert undecided({"Museo": PEOPLE, "Tel.": TELEPHONES}, is_wary=True) == {"Museo", "Tel."}
