"""A file that is beyond the bounds, or holds no table, is refused in words."""

from __future__ import annotations

import struct
import zipfile
from pathlib import Path

import pytest

from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import archive, geo, jsonfast, jsons, skimming, workbook
from tequio.tables.reading.delimited import open_delimited
from tequio.tables.reading.tests.makers import ods_cell, ods_of, package_of, raw_xlsx, whole
from tequio.tables.reading.tests.test_geo import geopackage
from tequio.tables.reading.tests.test_xls import cells, record, xls_of
from tequio.tables.reading.wkb import Wkb

ROW = "<row><c><v>1</v></c><c><v>2</v></c></row>"


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ('{"a": 1, "b": 2}\n{"c": 3}\n', "more than 2 columns"),
        ('{"columns": ["a", "b", "c"], "data": [[1, 2, 3]]}', "more than 2 columns"),
        ("[[1, 2, 3]]", "more than 2 columns"),
        ('{"a": [1], "b": [2], "c": [3]}', "no single list"),
        (f'{{"a": "{"x" * 30}", "b": "{"y" * 30}"}}', "no list of records"),
        ("7", "no list of records"),
    ],
)
def test_json_that_is_too_wide_or_no_list(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, text: str, words: str
) -> None:
    monkeypatch.setattr(jsons, "_MOST_LISTS", 2)
    (path := tmp_path / "t.json").write_text(text)
    with pytest.raises(Unreadable, match=words):
        jsons.read(path, limits=Limits(most_columns=2, most_line=60))


def test_the_quick_reader_leaves_odd_json_to_the_careful_one(tmp_path: Path) -> None:
    for text in ('{"a": [1]}\n', "7\n", '{"\\u0000": {"a": 1}}\n', '{"the records": [{"a": 1}, {"a": 2}]}'):
        (path := tmp_path / "t.json").write_text(text)
        assert jsonfast.read(path, scratch=tmp_path, is_lines=text.endswith("\n")) is None


@pytest.mark.parametrize(
    "bound", ["package._MOST_PARTS", "xlsx._MOST_FORMATS", "xlsxparts._MOST_SPANS", "ods._MOST_SPANS", "odstyles._MOST"]
)
def test_a_workbook_of_too_many_parts_styles_or_merged_cells(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, bound: str
) -> None:
    if bound.startswith("ods"):
        row = f"<table:table-row>{ods_cell('a', number_columns_spanned='2')}</table:table-row>"
        path = ods_of(tmp_path / "t.ods", ("Hoja", row))
    else:
        path = raw_xlsx(tmp_path / "t.xlsx", ROW, styles="<cellXfs><xf/></cellXfs>", after='<mergeCell ref="A2:B2"/>')
    assert list(map(whole, workbook.read_all(path)))
    monkeypatch.setattr(f"tequio.tables.reading.{bound}", 0)
    with pytest.raises(Unreadable, match=r"workbook (is too big|has too many parts)"):
        list(map(whole, workbook.read_all(path)))


def test_a_workbook_of_too_many_cells_texts_or_bytes(tmp_path: Path) -> None:
    for path, limits in (
        (raw_xlsx(tmp_path / "a.xlsx", ROW), Limits(most_cells=1)),
        (raw_xlsx(tmp_path / "b.xlsx", ROW, shared=f"<sst>{'<si><t>a</t></si>' * 3}</sst>"), Limits(most_cells=2)),
        (xls_of(tmp_path / "c.xls", {"Hoja": b""}), Limits(most_unpacked=100)),
    ):
        with pytest.raises(Unreadable, match="workbook is too big"):
            whole(workbook.read(path, limits=limits))


def test_what_has_a_password(tmp_path: Path) -> None:
    with zipfile.ZipFile(path := ods_of(tmp_path / "t.ods"), "a") as package:
        package.writestr("META-INF/manifest.xml", "<manifest><encryption-data/></manifest>")
    with pytest.raises(Unreadable, match="password"):
        workbook.read(path)
    entry = zipfile.ZipInfo("t.csv")
    entry.flag_bits = 1
    with pytest.raises(Unreadable, match="password"):
        archive.refuse_sealed(entry)


def test_a_character_that_no_workbook_can_hold() -> None:
    assert skimming.resolve(["a&#241;o"]) == ["año"]
    with pytest.raises(Unreadable, match="damaged"):
        skimming.resolve(["a&#0;o"])


def test_a_quotation_mark_does_not_swallow_a_thousand_rows(tmp_path: Path) -> None:
    rows = "1,obra\n" * 1100
    (path := tmp_path / "t.csv").write_text(f'folio,nota\n{rows}2,"tubo\n{rows}3,de media"\n')
    assert len(list(open_delimited(path, scratch=tmp_path, limits=Limits()).rows())) == 2202


def test_a_layer_that_the_map_lacks_and_shapes_without_an_end(tmp_path: Path) -> None:
    with pytest.raises(Unreadable, match="no layer of this name"):
        geo.read(package_of(tmp_path / "m.zip", {"calles.shp": "", "calles.dbf": ""}), layer="parques")
    with pytest.raises(ValueError, match="nested too deeply"):
        Wkb(struct.pack("<BII", 1, 7, 1) * 22).geometry()
    with pytest.raises(ValueError, match="cut short"):
        Wkb(struct.pack("<BII", 1, 2, 1 << 31)).geometry()


@pytest.mark.slow
def test_a_map_that_is_too_wide(tmp_path: Path) -> None:
    with pytest.raises(Unreadable, match="more than 3 columns"):
        geo.read(geopackage(tmp_path / "m.gpkg", "calles"), limits=Limits(most_columns=3))


@pytest.mark.slow
def test_an_old_workbook_of_too_many_merged_cells(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    merged = record(0xE5, struct.pack("<5H", 1, 1, 1, 0, 1))
    path = xls_of(tmp_path / "t.xls", {"Hoja": cells([["a", "b"], [1, None]]) + merged})
    monkeypatch.setattr("tequio.tables.reading.xls._MOST_SPANS", 0)
    with pytest.raises(Unreadable, match="workbook is too big"):
        whole(workbook.read(path))


@pytest.mark.slow
def test_a_file_whose_reader_dies(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    layer, book = geopackage(tmp_path / "m.gpkg", "calles"), xls_of(tmp_path / "t.xls", {"Hoja": cells([["a"], [1]])})
    monkeypatch.setattr("sys.executable", "false")
    for read, path, code in ((geo.read, layer, "broken"), (workbook.read, book, "xls")):
        with pytest.raises(Unreadable) as raised:
            read(path)
        assert raised.value.code == code
