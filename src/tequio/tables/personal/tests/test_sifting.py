"""What makes the search fast loses nothing: not by its hints, nor by what a check already knows of a column."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables.personal.kinds import KINDS, Kind
from tequio.tables.personal.scan import scan
from tequio.tables.personal.tests import made_up
from tequio.tables.personal.tests.made_up import table
from tequio.tables.rules.local import Local
from tequio.tables.tests.brought import bring
from tests.chance import tries

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind.unnamed], ids=lambda kind: kind.code)
@tries(25)
@given(data=st.data())
def test_a_hint_is_wherever_its_shape_is(kind: Kind, data: st.DataObject) -> None:
    text = data.draw(st.from_regex(re.compile(kind.unnamed.replace(r"\b", "")), fullmatch=True))

    assert kind.hint
    assert re.search(kind.hint.replace(r"\b", ""), text)


@pytest.mark.parametrize(
    ("kind", "cell"),
    [("curp", made_up.a_curp(1)), ("email", "1@b.test"), ("email", "$ a@b.test"), ("telephone", "+528123456789")],
)
@pytest.mark.parametrize("others", ["i", "'$' || i || '.50'", "'2025-01-0' || i % 9 + 1", "'Sin novedad ' || i % 3"])
def test_one_cell_among_thousands_is_found_in_its_row(kind: str, cell: str, others: str) -> None:
    with table({"nada": []}) as connection:
        connection.execute(
            f"CREATE TABLE many AS SELECT CASE WHEN i = 11111 THEN ? ELSE ({others})::VARCHAR END AS dato "
            "FROM range(12000) AS numbers(i)",
            [cell],
        )
        [one] = scan(connection, "many", few=Local(connection, "many").few(["dato"]))

    assert (one.kind, one.cells, one.filled, one.rows) == (kind, 1, 12_000, (11_112,))


def test_a_check_finds_a_person_in_a_column_of_numbers() -> None:
    cells = [made_up.an_email(1) if n == 150 else str(n) for n in range(200)]

    [one] = bring("cantidad,otra\n" + "".join(f"{cell},1\n" for cell in cells)).said("personal-email")

    assert (one.column, [at.row for at in one.examples]) == ("cantidad", [152])


@pytest.mark.parametrize(
    ("others", "cell", "kind"),
    [
        ("330000000000000000 + i * 7", f"cuenta {made_up.a_clabe(1)}", "clabe"),
        ("(20000000 + i) || '-' || i % 3", "RUT 12345678-5", "rut"),
        ("'Lote ' || translate(i::VARCHAR, '0123456789', 'ABCDEFGHIJ')", f"de la C. {made_up.a_name(1)}", "name"),
    ],
)
def test_serial_numbers_and_things_are_only_tried_and_hide_nobody(others: str, cell: str, kind: str) -> None:
    with table({"nada": []}) as connection:
        connection.execute(
            f"CREATE TABLE many AS SELECT CASE WHEN i = 11111 THEN ? ELSE ({others})::VARCHAR END AS dato "
            "FROM range(12000) AS numbers(i)",
            [cell],
        )
        [one] = scan(connection, "many", most=100)

    assert (one.kind, one.cells, one.unchecked, one.rows) == (kind, 1, 0, (11_112,))


def test_thousands_of_unannounced_people_are_all_counted() -> None:
    with table({"dato": [made_up.a_name(n) for n in range(64)]}) as connection:
        connection.execute("CREATE TABLE many AS SELECT dato FROM data, range(192)")
        [one] = scan(connection, "many")

    assert (one.kind, one.cells) == ("name", 64 * 192)


@pytest.mark.parametrize(("most", "cells", "unchecked"), [(100, 17, 0), (10, 17, 0), (4, 17, 1)])
def test_addresses_of_one_domain_are_judged_together_and_keep_their_rows(most: int, cells: int, unchecked: int) -> None:
    mails = [f"ana.{n}@b.test" for n in range(20)]
    mails[1], mails[3], mails[4], mails[19] = "a..b@b.test", "ana@example.gob.mx", "luis@c.test", "x..@b.test"
    with table({"correo": [*mails]}) as connection:
        personal, official = scan(connection, most=most)

    assert (personal.cells, personal.unchecked, personal.rows) == (cells, unchecked, (1, 3, 5, 6, 7))
    assert (official.cells, official.rows, official.official) == (1, (4,), True)


def test_a_column_that_announces_one_kind_is_searched_for_the_others() -> None:
    with table({"correo": ["ana@b.test", f"luis@b.test, {made_up.a_curp(1)}"]}) as connection:
        assert {(one.kind, one.cells) for one in scan(connection)} == {("email", 2), ("curp", 1)}
