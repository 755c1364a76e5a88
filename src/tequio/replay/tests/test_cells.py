"""An answer in JSON beside the CSV that the record cites."""

from __future__ import annotations

import csv
import io
import json

import pytest

from tequio.replay.cells import Cell, find_other_cell
from tests.chance import dice

CITED = b"clave,monto\n007,1.50\n008,\n"
FIRST = b'{"clave":"007","monto":1.5}'


@pytest.mark.parametrize(
    ("answer", "cell"),
    [
        (b'[%s,{"clave":"008","monto":null}]' % FIRST, None),
        (b'[%s,{"clave":"008","monto":0}]' % FIRST, Cell(3, "monto", "", "0")),
        (b'[%s,{"clave":8,"monto":null}]' % FIRST, Cell(3, "clave", "008", "8")),
        (b'[%s,{"monto":"008","clave":null}]' % FIRST, Cell(3, "clave", "008", "")),
        (b"[%s]" % FIRST, Cell(3, "clave", "008", "")),
        (b'[%s,{"clave":"008","monto":null},%s]' % (FIRST, FIRST), Cell(4, "clave", "", "007")),
        (b'[{"clave":"007","pago":1.5}]', Cell(1, "monto", "monto", "pago")),
        (b'[{"clave":[],"monto":{}}]', Cell(2, "clave", "007", "")),
        (b"<html>", Cell(1, "clave", "clave", "")),
    ],
)
def test_the_first_cell_that_differs_is_named(answer: bytes, cell: Cell | None) -> None:
    assert find_other_cell(CITED, answer) == cell


def test_any_table_is_its_own_answer_and_not_with_one_cell_changed() -> None:
    chance = dice(17)
    for _turn in range(200):
        names = [f"c{at}" for at in range(chance.randint(1, 3))]
        rows = [["".join(chance.choices('01.e-,"\n\rñ ', k=chance.randrange(5))) for _ in names] for _ in range(3)]
        csv.writer(cited := io.StringIO()).writerows([names, *rows])
        told = {"columns": [{"name": one} for one in names], "rows": rows}
        assert find_other_cell(cited.getvalue().encode(), json.dumps(told).encode()) is None

        row, place = chance.randrange(3), chance.randrange(len(names))
        was, rows[row][place] = rows[row][place], "x"
        found = find_other_cell(cited.getvalue().encode(), json.dumps(told).encode())
        assert found == (row + 2, names[place], was, "x")
