"""What people paste and write is read like the clean thing, or refused by its line."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.diagnostics.imports import Listed, read_list
from tequio.diagnostics.words import holds_identity, split_topics
from tequio.kit.policy import Refused
from tests.chance import tries

CLEAN = [Listed("Secretaría de Movilidad, Agua y Obras", "ut@nl.example"), Listed("911 Nuevo León")]
NAME = CLEAN[0].name


@pytest.mark.parametrize(
    "pasted",
    [
        f"{NAME}, ut@nl.example\n911 Nuevo León",
        f"\ufeff1. {NAME} <UT@NL.example>\r\n\r\n2) 911  Nuevo León\r\n",
        f"ut@nl.example;{NAME}\n;;\n;911 Nuevo León",
        f'Padrón 2023\n\nInstitución,Correo\n"{NAME}",ut@nl.example\n911 Nuevo León,',
        f"Nombre,Correo\n{NAME},ut@nl.example\n911 Nuevo León,",
        f"\tNombre\tSujeto obligado\tCorreo\n1\tAlguien\t{NAME}\tmailto:ut@nl.example\n2\t\t911 Nuevo León\t",
        f"1\t{NAME}\t81 0000 0000\tut@nl.example\n2\t911 Nuevo León",
        f"| {NAME} | ut@nl.example |\n|---|---|\n| 911 Nuevo León | |",
        'Institución\tCorreo\n"Secretaría de Movilidad,\nAgua y Obras"\tut@nl.example\n911 Nuevo León',
        f"Clave\tDependencia o entidad\tCorreo de contacto\nA1\t{NAME}\tut@nl.example\nA2\t911 Nuevo León",
        f"Padrón 2023\nDependencia\n{NAME} ut@nl.example\nDependencia\n911 Nuevo León\nTotal: 2",
        f"No\tOrganismo\tCorreo\n1\t{NAME}\tut@nl.example\tUT@nl.example\n2\t911 Nuevo León\n3\t\t\n\tTotal\t2",
        f"{NAME}\tDependencia\tut@nl.example\n911 Nuevo León\tOrganismo",
    ],
)
def test_a_list_reads_the_same_however_it_was_copied(pasted: str) -> None:
    assert read_list(pasted) == CLEAN


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ("Museo, museo@", "no es una dirección"),
        ("museo@nl.example", "falta el nombre"),
        ("Museo a@nl.example b@nl.example", "varias direcciones"),
        ("M" * 201, "demasiado largo"),
    ],
)
def test_what_cannot_be_read_is_refused_by_its_line(line: str, why: str) -> None:
    with pytest.raises(Refused, match=f"Renglón 3: .*{why}"):
        read_list(f"Archivo\n\n{line}")
    with pytest.raises(Refused, match=f"Renglón 3: .*{why}"):
        read_list(f'"Archivo\nGeneral"\n{line}')


@pytest.mark.slow
@tries(100)
@given(
    st.lists(st.tuples(st.from_regex(r"Museo [a-zñ]{1,9}(, [a-zé]{1,9})?", fullmatch=True), st.booleans()), max_size=8),
    st.sampled_from(["\t", ";", ", ", " ", " - "]),
    st.sampled_from(["\n", "\r\n", "\n\n"]),
)
def test_what_is_written_down_is_read_back(rows: list[tuple[str, bool]], mark: str, end: str) -> None:
    wanted = [Listed(name, f"u{n}@nl.example" if has_mail else "") for n, (name, has_mail) in enumerate(rows)]
    assert read_list(end.join(f"{one.name}{mark}{one.email}" for one in wanted)) == wanted


@pytest.mark.slow
@tries(200)
@given(st.text(st.sampled_from('ab1@.,;"<>\t\n\r \x00é\u2028'), max_size=40))
def test_no_text_breaks_the_readers_or_leaves_an_address_in_a_name(text: str) -> None:
    assert all(split_topics(text).values())
    try:
        found = read_list(text)
    except Refused:
        return
    assert all(one.name and "@" not in one.name for one in found)


def test_spellings_of_a_topic_are_one_and_two_topics_are_not() -> None:
    keys = list(split_topics("Obra pública, licitación de obras"))
    assert len(keys) == 2
    assert list(split_topics("1. OBRAS PUBLICAS.\n\n- las obras, licitaciones; obra publica")) == keys


@pytest.mark.parametrize("text", ["a@b.example", "tel. (81) 0000-0000", "folio 191234523000123", "xexx010101hnexxxa4"])
def test_what_tells_who_asked_is_found(text: str) -> None:
    assert holds_identity(f"Nómina, {text}")
    assert not holds_identity("Presupuesto 2021 2022 2023; artículo 95, fracción 12")
