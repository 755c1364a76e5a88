"""A whole answer, read row by row and written as a file."""

from __future__ import annotations

import io
import json
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path

import openpyxl
import pytest
from python_calamine import CalamineWorkbook

from tequio.tables.query import writing
from tequio.tables.query.question import parse
from tequio.tables.query.refused import Refused
from tequio.tables.query.serving import Serving
from tequio.tables.query.tests import versions
from tequio.tables.store import files

INSTANT = datetime.fromisoformat("2024-03-05T10:30:15")


@pytest.mark.slow
@pytest.mark.parametrize("rows", [5, 130_000])
def test_rows_that_are_not_sorted_come_in_their_order_whatever_the_filter(tmp_path: Path, rows: int) -> None:
    path, folios = versions.make(tmp_path, rows=rows), [*range(129_990, 0, -130), 3, 1]
    question = parse({"columns": ["folio"], "filters": [{"column": "folio", "is": "in", "value": folios[-1000:]}]})
    wanted = [(one,) for one in sorted(folios[-1000:]) if one < rows]

    with Serving() as serving, serving.read_whole(path, question) as (columns, found):
        assert (columns, list(found)) == ((("folio", "BIGINT"),), wanted)
        assert list(serving.answer(path, question).rows) == wanted[:100]


def test_one_whole_answer_is_read_at_a_time_and_pages_go_on_beside_it(tmp_path: Path) -> None:
    path, question = versions.make(tmp_path), parse({})

    with Serving(slots=1, patience=0) as serving:
        with serving.read_whole(path, question):
            assert serving.answer(path, question).rows
            with pytest.raises(Refused, match="Too many people"), serving.read_whole(path, question):
                pass
        with serving.read_whole(path, question) as (_columns, rows):
            assert sum(1 for _row in rows) == 1_000


def test_a_number_is_also_looked_for_among_whole_numbers(tmp_path: Path) -> None:
    path = versions.make(tmp_path, query="FROM (VALUES (12, 'a'), (120, 'b'), (3, 'el 12')) AS t(folio, texto)")

    with Serving() as serving:
        assert serving.answer(path, parse({"search": "12"})).rows == ((12, "a"), (3, "el 12"))


def test_short_texts_of_a_serving_copy_stand_in_a_dictionary(tmp_path: Path) -> None:
    with files.engine.open_database(scratch=tmp_path) as connection:
        files.write_parquet(connection, versions.REQUESTS.format(rows=5_000), tmp_path / "v.parquet")

    database = files.provide_database(tmp_path / "v.duckdb")
    with files.engine.open_database(database, scratch=tmp_path, read_only=True) as connection:
        asked = "SELECT compression FROM pragma_storage_info('data') WHERE column_name = 'municipio'"
        assert ("Dictionary",) in connection.execute(asked).fetchall()


def test_two_readers_find_in_a_workbook_what_was_written() -> None:
    file = io.BytesIO()
    row = ["=A1", " <a>&", "007", True, -3, Decimal("1.50"), 0.25, date(2024, 3, 5), INSTANT]
    changed = [None, "a\x00b", "_x0041_", 10**17 + 1, date(1810, 9, 16), "🙂" * 20_000]

    writing.write_xlsx(file, ["=a"], [row, changed])

    _headings, first, second = (
        CalamineWorkbook.from_filelike(io.BytesIO(file.getvalue()))
        .get_sheet_by_index(0, load_merged_cells=False)
        .to_python()
    )
    assert first == row
    assert second[:6] == ["", "a b", "_x0041_", "100000000000000001", "1810-09-16", "🙂" * 16_383 + "…"]
    assert [one.data_type for one in openpyxl.load_workbook(file).active[2]] == list("sssbnnndd")


def test_json_loses_no_digit() -> None:
    file, long = io.BytesIO(), "12345678901234567.89"

    writing.write_json(file, {"total": 2}, [(Decimal("0.10"), Decimal(long)), (INSTANT, None)])

    assert json.loads(file.getvalue()) == {"total": 2, "rows": [[0.1, long], [INSTANT.isoformat(), None]]}
