"""The recipes on a dataset's page: what each button copies is given to its program, and must yield the signed rows.

Excel runs on no machine that tests: LibreOffice Calc stands in for it.
"""

from __future__ import annotations

import csv
import json
import sys
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import feedparser
import pytest
from lxml import html
from owslib.ogcapi.features import Features
from python_calamine import CalamineWorkbook
from rdflib import Graph

from tests.interop.duckdb_client import run_sql
from tests.interop.served import Demo, Published, fetch
from tests.programs import need, run, run_qgis

pytestmark = pytest.mark.slow

Rows = list[dict[str, Any]]
_TRUTHS = {"true": True, "false": False, "1.0": True, "0.0": False}  # Calc keeps them as numbers


@pytest.fixture(params=["this version", "the newest"])
def is_newest(request: pytest.FixtureRequest) -> bool:
    return request.param == "the newest"


def choose_tables(demo: Demo, is_newest: bool) -> list[Published]:
    """Return a table with places and keys that begin with zeros, and one without places; in a soak, all."""
    mapped = max((one for one in demo.tables if one.has_map), key=lambda one: one.rows)
    if is_newest:
        return [mapped]
    return demo.tables if demo.is_whole else [mapped, next(one for one in reversed(demo.tables) if not one.has_map)]


def find_recipe(table: Published, program: str) -> Any:
    (fold,) = html.fromstring(fetch(table.url).decode()).xpath(f"//*[@id='recipes']//details[summary='{program}']")
    return fold


def copy_recipe(table: Published, program: str, is_newest: bool) -> str:
    """Return what the button copies, which is what the page shows; changed as the page says for the newest version."""
    fold = find_recipe(table, program)
    (copied,) = fold.xpath(".//@data-copy")
    assert copied in fold.text_content()
    return copied.replace(table.url, urljoin(table.url, "..")) if is_newest else copied


def assert_same(table: Published, got: Rows, *, without: tuple[str, ...] = ()) -> None:
    """Compare every cell: text letter by letter, numbers by their value."""
    truth = table.read_csv()
    assert len(got) == len(truth) == table.rows, table.title
    for column in table.columns:
        if column["role"] not in without:
            cells = [[_read_cell(row[column["name"]], column["kind"]) for row in rows] for rows in (got, truth)]
            wrong = [pair for pair in zip(*cells, strict=True) if pair[0] != pair[1]]
            assert wrong[:3] == [], (table.title, column["name"])


def _read_cell(cell: Any, kind: str) -> Any:
    if cell in (None, ""):
        return None
    if kind in ("integer", "number", "year"):
        return Decimal(str(cell))
    if isinstance(cell, date):
        return cell.isoformat()
    return _TRUTHS[str(cell).lower()] if kind == "boolean" else cell


def read_csv(path: Path) -> Rows:
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def test_python(demo: Demo, is_newest: bool, tmp_path: Path) -> None:
    for table in choose_tables(demo, is_newest):
        lines = copy_recipe(table, "Python", is_newest)

        run(sys.executable, "-c", f"{lines}\ndatos.to_csv('got.csv', index=False)", folder=tmp_path)

        assert_same(table, read_csv(tmp_path / "got.csv"))


@pytest.mark.soak
def test_r(demo: Demo, is_newest: bool, tmp_path: Path) -> None:
    need("r-base-core")
    for table in choose_tables(demo, is_newest):
        lines = copy_recipe(table, "R", is_newest)
        (tmp_path / "recipe.R").write_text(f'{lines}\nwrite.csv(datos, "got.csv", row.names = FALSE, na = "")\n')

        run("Rscript", "recipe.R", folder=tmp_path)

        assert_same(table, read_csv(tmp_path / "got.csv"))


def test_duckdb(demo: Demo, is_newest: bool, tmp_path: Path) -> None:
    for table in choose_tables(demo, is_newest):
        first = run_sql(f"{copy_recipe(table, 'DuckDB', is_newest)}\nCOPY datos TO 'got.csv';", tmp_path)

        assert len(first) == min(10, table.rows)
        assert_same(table, read_csv(tmp_path / "got.csv"))


@pytest.mark.soak
def test_qgis(demo: Demo, is_newest: bool, tmp_path: Path) -> None:
    for table in choose_tables(demo, is_newest):
        address = copy_recipe(table, "QGIS", is_newest)
        source = (f"/vsicurl/{address}", "datos", "ogr")
        if "URI" not in find_recipe(table, "QGIS").text_content():  # it says to download the file
            (file := tmp_path / "datos.csv").write_bytes(fetch(address))
            source = (f"{file.as_uri()}?type=csv&detectTypes=no&geomType=none", "datos", "delimitedtext")
        script = f"""
import json
from qgis.PyQt.QtCore import QDate
layer = QgsVectorLayer(*{source!r})
assert layer.isValid()
rows = [(one.hasGeometry(), dict(zip(layer.fields().names(), one.attributes()))) for one in layer.getFeatures()]
print(json.dumps(rows, default=lambda cell: cell.toString("yyyy-MM-dd") if isinstance(cell, QDate) else None))
"""
        got = json.loads(run_qgis(script, tmp_path))

        assert any(is_placed for is_placed, _cells in got) == table.has_map
        where = ("latitude", "longitude", "geometry") if table.has_map else ()
        assert_same(table, [cells for _is_placed, cells in got], without=where)


@pytest.mark.soak
def test_a_spreadsheet_opens_the_file_and_the_address(demo: Demo, tmp_path: Path) -> None:
    need("libreoffice-calc-nogui")
    for table in choose_tables(demo, is_newest=False):
        (link,) = find_recipe(table, "Excel").xpath(".//a/@href")
        (file := tmp_path / f"downloaded{Path(link).suffix}").write_bytes(fetch(urljoin(table.url, link)))
        as_text = "/".join(f"{number + 1}/2" for number in range(len(table.columns)))
        from_web = (f"--infilter=CSV:44,34,76,1,{as_text}", copy_recipe(table, "Excel", is_newest=False))

        for opened in ((file,), from_web):
            run("soffice", "--headless", "--convert-to", "ods", *opened, folder=tmp_path, HOME=str(tmp_path))

        for saved in ("downloaded.ods", "datos.ods"):
            _headings, *rows = (
                CalamineWorkbook.from_path(tmp_path / saved).get_sheet_by_index(0, load_merged_cells=False).to_python()
            )
            names = [one["name"] for one in table.columns]
            assert_same(table, [dict(zip(names, row, strict=True)) for row in rows])


@pytest.mark.filterwarnings("ignore:ConjunctiveGraph is deprecated")  # within rdflib
@pytest.mark.parametrize("below", ["", "/nl"])
def test_every_address_for_the_whole_catalogue_answers_its_client(demo: Demo, below: str) -> None:
    shown = html.fromstring(fetch(f"{demo.url}{below}/datos/conectar/").decode())
    copied = {one.get("id"): one.xpath(".//@data-copy") for one in shown.xpath("//main//section")}
    known = [one for one in demo.datasets if below in ("", f"/{one.place}")]

    _program, *words = copied["ckan"][1].split()
    assert json.loads(run(Path(sys.executable).with_name("ckanapi"), *words))["count"] == len(known)
    assert copied["ckan"][0] == words[-1]
    assert len({len(Graph().parse(one)) for one in copied["dcat"]} - {0}) == 1
    assert known[0].title in fetch(f"{copied['oai'][0]}?verb=ListRecords&metadataPrefix=oai_dc").decode()
    assert feedparser.parse(*copied["atom"]).entries
    layers = [one for url in copied["layers"] for one in Features(url).feature_collections()]
    assert set(layers) == {one.public_id for one in known if one.has_map}
