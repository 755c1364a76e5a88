"""Data Packages in: read as declared, keys between resources, and nothing from outside them."""

from __future__ import annotations

import csv
import hashlib
import io
import json
import zipfile
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables import checked
from tequio.tables.finding import Severity
from tequio.tables.limits import DEFAULT, Unreadable
from tequio.tables.packages import declared
from tests.chance import tries

AREAS = b"nombre,clave\nObras,01\nSalud,02\n"


def make_package(folder: Path, resources: list[dict[str, Any]], files: dict[str, bytes]) -> Path:
    for name, data in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(data)
    folder.mkdir(exist_ok=True)
    (folder / "datapackage.json").write_text(json.dumps({"resources": resources}))
    return folder / "datapackage.json"


def make_one(folder: Path, content: bytes, **said: Any) -> Path:
    return make_package(folder, [{"name": "t", "path": "t.csv", **said}], {"t.csv": content})


def read_table(path: Path, part: str = "") -> list[list[str | None]]:
    with checked.load_file(path, part=part) as table:
        return [[*table.columns], *map(list, table.read_rows(table.columns))]


def grave_codes(verdict: checked.Verdict) -> list[str]:
    return sorted(one.code for one in verdict.findings if one.severity is not Severity.NOTE)


def judge_one(path: Path) -> list[str]:
    (verdict,) = checked.check_files([path])
    return grave_codes(verdict)


def name_fields(*names: str) -> list[dict[str, Any]]:
    return [{"name": one} for one in names]


@pytest.mark.slow
@pytest.mark.parametrize("form", ["descriptor", "folder", "zip", "zip of a folder"])
def test_each_resource_is_checked_with_its_keys(form: str, tmp_path: Path) -> None:
    keys = [
        {"fields": "area", "reference": {"resource": "areas", "fields": "clave"}},
        {"fields": ["madre"], "reference": {"fields": ["id"]}},
    ]
    resources: list[dict[str, Any]] = [
        {"name": "areas", "path": "areas.csv", "hash": hashlib.md5(AREAS).hexdigest(), "bytes": len(AREAS)},
        {"name": "obras", "path": "data/obras.csv", "schema": "obras.json"},
        {"name": "informe", "path": "informe.pdf"},
    ]
    files = {
        "areas.csv": AREAS,
        "data/obras.csv": b"id,area,madre\n1,01,\n2,03,1\n3,02,9\n",
        "obras.json": json.dumps({"fields": name_fields("id", "area", "madre"), "foreignKeys": keys}).encode(),
        "informe.pdf": b"%PDF-1.7",
    }
    descriptor = make_package(tmp_path / "p", resources, files)
    with zipfile.ZipFile(tmp_path / "p.zip", "w") as packed:
        for name in (*files, "datapackage.json"):
            packed.write(tmp_path / "p" / name, name if form == "zip" else f"p/{name}")
    path = {"descriptor": descriptor, "folder": descriptor.parent}.get(form, tmp_path / "p.zip")

    areas, works, report = checked.check_files([path])

    assert grave_codes(areas) == []
    assert {(one.column, one.examples[0].row) for one in works.findings if one.code == "not-in-catalogue"} == {
        ("area", 3),
        ("madre", 4),
    }
    assert [one.code for one in report.findings] == ["not-a-table"]
    assert read_table(path, "areas") == read_table(path, "areas.csv")
    with pytest.raises(Unreadable, match="areas, obras"):
        checked.check_file(path)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "said"),
    [
        ("a;b\n1,5;año\nTotal;\n".encode("cp850"), {"encoding": "IBM850", "dialect": {"delimiter": ";"}}),
        ("a;b\n1,5;año\nTotal;\n".encode("cp1252"), {}),
        ("a\tb\n1,5\taño\nTotal\t\n".encode("utf-16"), {"encoding": "utf-16", "format": "tsv"}),
        (
            "a, b\n'1,5', año\nTotal, \\N\n",
            {"dialect": {"quoteChar": "'", "skipInitialSpace": True, "nullSequence": "\\N"}},
        ),
        ('#x\na,b\n# "y\n1|,5,año\nTotal,\n', {"dialect": {"commentChar": "#", "escapeChar": "|"}}),
        (
            "Título\na|b\nm|m\n1,5|año\nTotal|\n",
            {"dialect": {"headerRows": [2], "commentRows": [3], "csv": {"delimiter": "|"}}},
        ),
        ('"1,5",año\nTotal,\n', {"dialect": {"header": False}, "schema": {"fields": name_fields("a", "b")}}),
    ],
)
def test_a_text_is_read_as_it_is_declared(content: bytes | str, said: dict[str, Any], tmp_path: Path) -> None:
    path = make_one(tmp_path, content.encode() if isinstance(content, str) else content, **said)

    assert read_table(path) == [["a", "b"], ["1,5", "año"], ["Total", None]]


def test_headers_of_several_rows_inline_rows_and_several_files(tmp_path: Path) -> None:
    resources: list[dict[str, Any]] = [
        {"name": "heads", "path": "h.csv", "dialect": {"headerRows": [1, 2], "headerJoin": "-"}},
        {"name": "arrays", "data": [["a", "b"], ["1.10", True]]},
        {"name": "objects", "data": [{"a": "1.10"}, {"b": [1]}]},
        {"name": "parts", "path": ["1.csv", "2.csv", "3.csv"]},
    ]
    files = {"h.csv": b"fruta,\nid,tipo\n1,pera\n", "1.csv": b"a,b\n1,2", "2.csv": b"a,b\n3,4\n", "3.csv": b"5,6\n"}
    path = make_package(tmp_path, resources, files)
    path.write_text(path.read_text().replace('"1.10"', "1.10"))

    assert read_table(path, "heads") == [["fruta-id", "fruta-tipo"], ["1", "pera"]]
    assert read_table(path, "arrays") == [["a", "b"], ["1.10", "true"]]
    assert read_table(path, "objects") == [["a", "b"], ["1.10", None], [None, "[1]"]]
    assert read_table(path, "parts") == [["a", "b"], ["1", "2"], ["3", "4"], ["5", "6"]]


@pytest.mark.parametrize(
    ("said", "codes"),
    [
        ({"hash": f"SHA256:{hashlib.sha256(AREAS).hexdigest().upper()}"}, []),
        ({"hash": "sha256:00", "bytes": 3}, ["package-bytes", "package-hash"]),
        ({"hash": "crc32:00"}, ["hash-not-checked"]),
        ({"path": "https://example.invalid/t.csv"}, ["package-remote"]),
        ({"schema": "https://example.invalid/t.json"}, ["package-remote"]),
        ({"path": "../beside.csv"}, ["package-path"]),
        ({"path": "link.csv"}, ["package-path"]),
        ({"path": ".hidden/t.csv"}, ["package-path"]),
        ({"path": "gone.csv"}, ["package-file-lacking"]),
        ({"encoding": "utf-32"}, ["package-encoding"]),
        ({"encoding": "rot13"}, ["package-unsupported"]),
        ({"dialect": {"delimiter": "||"}}, ["package-unsupported"]),
        ({"dialect": {"headerRows": "1"}}, ["package-descriptor"]),
        ({"schema": {"fields": name_fields("clave", "nombre")}}, ["column-order"]),
        ({"schema": {"fields": name_fields("clave", "nombre"), "fieldsMatch": "equal"}}, []),
        ({"schema": {"fields": name_fields("nombre")}}, ["column-extra"]),
        ({"schema": {"fields": name_fields("nombre", "cve")}}, ["column-misnamed"]),
        ({"schema": {"fields": [{"name": "nombre"}, {"name": "clave", "type": "duration"}]}}, ["rule-not-checked"]),
        ({"schema": {"fields": [{"name": "nombre", "constraints": {"pattern": "a{5000}"}}]}}, ["rules-failed"]),
        ({"schema": {"fields": [7]}}, ["rules-field"]),
    ],
    ids=str,
)
def test_what_is_wrong_or_not_supported_is_said(said: dict[str, Any], codes: list[str], tmp_path: Path) -> None:
    path = make_one(tmp_path / "p", AREAS, **said)
    (tmp_path / "beside.csv").write_bytes(AREAS)
    (tmp_path / "p" / "link.csv").symlink_to(tmp_path / "beside.csv")

    assert judge_one(path) == codes


def test_an_absolute_path_is_not_read_even_inside_the_package(tmp_path: Path) -> None:
    assert judge_one(make_one(tmp_path, AREAS, path=str(tmp_path / "t.csv"))) == ["package-path"]


def test_a_key_to_what_is_not_there_is_an_error(tmp_path: Path) -> None:
    keys = [{"fields": ["clave"], "reference": {"resource": "otra", "fields": ["clave"]}}]
    path = make_one(tmp_path, AREAS, schema={"fields": name_fields("nombre", "clave"), "foreignKeys": keys})

    assert judge_one(path) == ["foreign-key-unchecked"]


@pytest.mark.parametrize(
    ("way", "kind", "least"), [("%m/%d/%y", "date", "2005-03-04"), ("%y/%m/%d", "string", "03/04/05")]
)
def test_a_date_is_read_by_its_pattern_or_stays_text(way: str, kind: str, least: str, tmp_path: Path) -> None:
    path = make_one(tmp_path, b"d\n03/04/05\n", schema={"fields": [{"name": "d", "type": "date", "format": way}]})

    (column,) = checked.check_file(path).columns

    assert (column.reading.kind, column.least) == (kind, least)


@pytest.mark.parametrize(
    "text", ["", "[]", '{"resources": []}', '{"resources": [{"name": "\\ud800"}]}', "[" * 99_999], ids=len
)
def test_a_descriptor_that_is_none_is_refused(text: str, tmp_path: Path) -> None:
    (tmp_path / "datapackage.json").write_text(text)

    assert judge_one(tmp_path) == ["package-descriptor"]


@tries(60)
@given(
    st.lists(st.lists(st.text("añ,;|'\" \r\n", max_size=4), min_size=2, max_size=2), max_size=5),
    st.sampled_from(",;|"),
    st.sampled_from("'\""),
    st.sampled_from(["utf-8", "utf-16", "cp1252"]),
)
def test_rows_come_back_in_any_dialect(rows: list[list[str]], delimiter: str, quote: str, encoding: str) -> None:
    text = io.StringIO()
    csv.writer(text, delimiter=delimiter, quotechar=quote).writerows([["a", "b"], *rows])
    with TemporaryDirectory() as folder:
        (file := Path(folder) / "t").write_bytes(text.getvalue().encode(encoding))
        dialect = {"delimiter": delimiter, "quoteChar": quote, "commentChar": "#"}

        sheet = declared.read_text(file, encoding, dialect, Path(folder), DEFAULT)

        assert [[cell or "" for cell in cells] for _number, cells in sheet.rows] == rows


def test_the_header_of_a_later_file_is_no_row_and_its_order_counts(tmp_path: Path) -> None:
    files = {"1.csv": b"\xef\xbb\xbfa,b\nx,y\n", "2.csv": b'"a","b"\r\nv,w\n', "3.csv": b"b,a\nu,t\n"}
    resources = [{"name": "same", "path": ["1.csv", "2.csv"]}, {"name": "changed", "path": ["1.csv", "3.csv"]}]
    path = make_package(tmp_path, resources, files)

    assert read_table(path, "same") == [["a", "b"], ["x", "y"], ["v", "w"]]
    with pytest.raises(Unreadable) as refused:
        read_table(path, "changed")
    assert refused.value.code == "package-columns"


@pytest.mark.slow
@pytest.mark.parametrize(("way", "codes"), [("%m/%d/%Y", ["mixed-order"]), ("%d/%m/%Y", [])])
def test_a_date_against_its_declared_order_is_said(way: str, codes: list[str], tmp_path: Path) -> None:
    schema = {"fields": [{"name": "id"}, {"name": "f", "type": "date", "format": way}]}

    assert judge_one(make_one(tmp_path, b"id,f\na,01/02/2024\nb,13/02/2024\n", schema=schema)) == codes
