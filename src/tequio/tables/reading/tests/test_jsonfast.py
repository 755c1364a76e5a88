"""DuckDB reads JSON exactly as the careful reader does, or leaves it to that one."""

from __future__ import annotations

import json
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables import loading
from tequio.tables.reading import jsoncut, jsonfast, jsonlines, jsons
from tequio.tables.reading.opening import open_table
from tequio.tables.reading.sheet import Sheet, Written
from tests.chance import tries


def is_read_fast(content: str | bytes, *, is_lines: bool) -> bool:
    """Tell whether DuckDB was believed; if so, it must have said what the careful reader says."""
    with TemporaryDirectory() as place:
        (path := Path(place, "x")).write_bytes(content.encode() if isinstance(content, str) else content)
        fast = jsonfast.read(path, scratch=Path(place), is_lines=is_lines)
        if fast is not None:
            assert all_of(fast) == all_of((jsonlines if is_lines else jsons).read(path))
        return fast is not None


def all_of(sheet: Sheet) -> tuple[Any, ...]:
    return sheet.name, sheet.header, list(sheet.rows), sheet.findings


def join_records(records: list[str], *, is_lines: bool) -> str:
    return "\n".join(records) if is_lines else f"[{', '.join(records)}]"


PLAIN = [
    '{"n": 1.10, "e": 1e5, "largo": 123456789012345678901234, "cero" : -0, "z":1E+400}',
    '{"tarde": true, "n": null, "e": "", "N": "mayúscula", "o": {"p": {"q": 0.50}, "r": {}}}',
    '{"o": null, "a/b~c": "{no es objeto", "*": "[ni lista]", "it\'s": "\\ud83d\\ude00\\n\\"", "$": "NaN"}',
    '{"o": {"r": 7, "0": false}, "": 1}',
]
ODD = [
    '{"a": 1, "a": 2}', '{"o": {"p": 1, "p": 2}}', '{"a": 1, "\\u0061": 2}', '{"o.p": 1, "o": {"p": 2}}',
    '{"a": "\\u0000"}', '{"a": "\\ud800"}', '{"a": NaN}', '{"a": 01}', '{"a": 1.}', '{"a": 1,}', '{"a": "x\ny"}',
    '{"a": "\\":12,"}', '{"a": 1} {"a": 2}', '{"a": 1}\f', "{}", "7", "", '{"a": [1.10]}', '{"a": 1',
]  # fmt: skip


@pytest.mark.parametrize("is_lines", [True, False])
def test_plain_records_are_read_fast_with_every_digit(is_lines: bool) -> None:
    assert is_read_fast(join_records(PLAIN, is_lines=is_lines), is_lines=is_lines)


@pytest.mark.slow
@pytest.mark.parametrize("is_lines", [True, False])
def test_what_is_odd_behind_the_sample_is_left_to_the_careful_reader(
    is_lines: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(jsonfast, "_SAMPLE", 1)
    first = '{"a": 0, "o": {"p": 0}}'
    texts = {odd: join_records([first, odd, first], is_lines=is_lines) for odd in [*ODD, '{"a": {"b": 1}}']}

    assert [odd for odd, text in texts.items() if is_read_fast(text, is_lines=is_lines)] == []
    assert not is_read_fast(join_records([first, '{"a": "ñ"}'], is_lines=is_lines).encode("cp1252"), is_lines=is_lines)


@pytest.mark.parametrize(
    ("around", "is_fast"),
    [
        ('\ufeff{"ok": true, "result": {"records": [\r\n%s\r\n], "fields": [{"id": "a"}]}}', True),
        ('{"bajas": [{"b": 1}], "altas": [%s], "total": 9}', True),
        ('{"otros": [%s], "datos": [{"b": 1}]}', False),
        ('{"datos": 1, "datos": [%s]}', False),
        ("[[%s]]", False),
        ("[%s,]", False),
        ("[%s] y más", False),
        ("[%s", False),
    ],
)
def test_what_stands_around_the_records_is_judged_with_care(
    around: str, is_fast: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(jsoncut, "_HEAD", 60)
    monkeypatch.setattr(jsoncut, "_PIECE", 37)

    assert is_read_fast(around % ",\n  ".join(['{"a": {"b": 1.0} }'] * 20), is_lines=False) == is_fast


NAMES = st.sampled_from(["a", "A", "b", "a.b", "0", "", "ñ", "x/y", '":1', "*"]).map(json.dumps)
SCALARS = st.one_of(
    st.sampled_from(["1.10", "1e5", "-0", "12345678901234567890123", "true", "null", '""', "{}"]),
    st.text('a1 :,{}]"\\\n\0é', max_size=5).map(json.dumps),
)


def objects_of(values: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    members = st.dictionaries(NAMES, values, min_size=1, max_size=3)
    return members.map(lambda made: "{" + ",".join(f"{name}: {value}" for name, value in made.items()) + "}")


@pytest.mark.slow
@tries(20)
@given(st.lists(objects_of(st.recursive(SCALARS, objects_of, max_leaves=3)), min_size=1, max_size=4), st.booleans())
def test_both_readers_agree_on_any_records(records: list[str], is_lines: bool) -> None:
    is_fast = is_read_fast(join_records(records, is_lines=is_lines), is_lines=is_lines)

    assert is_fast or any(mark in "".join(records) for mark in ("\\", '"a.b"', '":1', '" :', "]", ",{"))


@pytest.mark.slow
def test_a_large_file_is_loaded_as_the_careful_reader_would(tmp_path: Path) -> None:
    records = [f'{{"id": {row}, "ID": "x", "lugar": {{"monto": {row}.10}}}}' for row in range(5_000)]
    records[7] = '{"id": null}'
    (path := tmp_path / "x").write_text(join_records(records, is_lines=False))
    fast = open_table(path, scratch=tmp_path)
    assert isinstance(fast.rows, Written)

    told = []
    for sheet in (fast, jsons.read(path)):
        with loading.load_table(sheet, scratch=tmp_path) as table:
            rows = table.connection.execute("SELECT rowid, * FROM data").fetchall()
            told.append((table.columns, table.rows, table.findings, [(table.number(at), *row) for at, *row in rows]))

    assert told[0] == told[1]
    assert told[0][3][7] == (9, "8", "x", "8.10")
