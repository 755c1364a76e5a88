"""polars, pandas, DuckDB, GDAL, frictionless and csvw read the files of a version, and its Parquet in place."""

from __future__ import annotations

import csv
import io
import json
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from datetime import date, datetime
from decimal import Decimal
from types import SimpleNamespace
from typing import Any
from urllib.parse import unquote, urlsplit

import csvw
import frictionless
import jsonschema
import pandas as pd
import polars as pl
import pytest
import shapely

from tests.chance import IS_SOAK
from tests.cli.installation import installation
from tests.cli.test_serve import serving
from tests.interop.duckdb_client import run_sql
from tests.interop.hard import DIRTY, connect_narrowly, publish_tables, relay, write_cells
from tests.interop.served import Demo, Published, fetch
from tests.programs import find_reference, need, run
from tests.waiting import until

pytestmark = [pytest.mark.slow, pytest.mark.one_database]
ROWS = 1_000_000 if IS_SOAK else 80_000  # of the large table: 110 MB of Parquet, or 9
Rows = list[dict[str, Any]]
_READ: dict[str, Callable[[str], Any]] = {
    "integer": int,
    "number": float,
    "date": date.fromisoformat,
    "datetime": datetime.fromisoformat,
    "boolean": "true".__eq__,
    "string": str,
}


@pytest.fixture(scope="module")
def hard(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SimpleNamespace]:
    """A site with the defaults of `tequio serve`: its `url`, and the paths of `dirty` and `large`."""
    with installation(folder := tmp_path_factory.mktemp("hard"), "hard", on="") as site:
        site.run("migrate")
        paths = publish_tables(site, folder, ROWS)
        with serving(site) as (_server, url):
            yield SimpleNamespace(url=url.rstrip("/"), **paths)


@pytest.fixture(scope="module")
def tables(demo: Demo, hard: SimpleNamespace) -> list[tuple[str, Rows]]:
    """The address that is always current of some tables, and their typed rows."""
    dirty = [dict(zip(DIRTY, row, strict=True)) for row in zip(*DIRTY.values(), strict=True)]
    some = [(one.url, type_rows(one.url, read_text(one.url))) for one in demo.tables[: None if demo.is_whole else 3]]
    return [(drop_number(url), rows) for url, rows in [(hard.url + hard.dirty, round_rows(dirty)), *some]]


def drop_number(url: str) -> str:
    return url.rstrip("/").rpartition("/")[0] + "/"


def read_text(url: str) -> Rows:
    return list(csv.DictReader(io.StringIO(fetch(f"{url}datos.csv").decode(), newline="")))


def type_rows(url: str, rows: Rows) -> Rows:
    """Read cells of text as the version's schema says."""
    ways = {one["name"]: _READ[one["type"]] for one in json.loads(fetch(f"{url}schema.json"))["fields"]}
    return [{name: ways[name](cell) if cell else None for name, cell in row.items()} for row in rows]


def round_rows(rows: Any) -> Rows:
    return [{name: float(one) if isinstance(one, Decimal) else one for name, one in row.items()} for row in rows]


def test_polars_reads_the_parquet_with_its_types_and_the_csv(tables: list[tuple[str, Rows]]) -> None:
    for url, rows in tables:
        assert round_rows(pl.scan_parquet(f"{url}datos.parquet").collect().to_dicts()) == rows
        text = pl.scan_csv(f"{url}datos.csv", infer_schema=False).collect()
        undoubled = text.rename(lambda name: name.replace('""', '"'))  # polars leaves the quotes of a name doubled
        assert type_rows(url, undoubled.to_dicts()) == rows


def test_pandas_reads_the_parquet_the_csv_and_the_workbook(tables: list[tuple[str, Rows]]) -> None:
    for url, rows in tables:
        frame = pd.read_parquet(f"{url}datos.parquet")
        assert round_rows(frame.astype(object).where(frame.notna(), None).to_dict("records")) == rows
        assert type_rows(url, pd.read_csv(f"{url}datos.csv", dtype=str, na_filter=False).to_dict("records")) == rows
    book = pd.read_excel(f"{tables[0][0]}datos.xlsx", engine="openpyxl", dtype=object)
    assert book["Clave municipio"].dropna().tolist() == ["01001", "19039", "00007"]


def test_duckdb_reads_the_parquet_and_the_csv(tables: list[tuple[str, Rows]]) -> None:
    for url, rows in tables:
        assert type_rows(url, run_sql(f"FROM '{url}datos.parquet'")) == rows
        assert type_rows(url, run_sql(f"FROM read_csv('{url}datos.csv', all_varchar = true)")) == rows


def test_frictionless_checks_hash_and_rows_and_reads_them_typed(tables: list[tuple[str, Rows]]) -> None:
    for url, rows in tables:
        package = frictionless.Package(f"{url}datapackage.json")
        report = package.validate()

        assert report.valid, report.flatten(["type", "message"])
        assert (report.task.stats["rows"], f"sha256:{report.task.stats['sha256']}") == (
            len(rows),
            package.resources[0].hash,
        )
        assert round_rows(package.get_table_resource("datos").read_rows()) == rows
    assert json.loads(
        run(sys.executable, "-m", "frictionless", "validate", "--json", f"{tables[0][0]}datapackage.json")
    )["valid"]


def test_the_descriptors_are_those_of_data_package_2(tables: list[tuple[str, Rows]]) -> None:
    for name, profile in (("datapackage.json", "datapackage.json"), ("schema.json", "tableschema.json")):
        schema = json.loads(find_reference("schemas", "datapackage-2.0", profile).read_bytes())
        judge = jsonschema.Draft7Validator(schema, format_checker=jsonschema.FormatChecker())
        for url, _rows in tables:
            assert [one.message for one in judge.iter_errors(json.loads(fetch(url + name)))] == []
        assert not judge.is_valid({})


def test_csvw_finds_its_description_by_the_csv_and_reads_it_typed(
    tables: list[tuple[str, Rows]], hard: SimpleNamespace
) -> None:
    assert csvw.utils.request_head(f"{hard.url}{hard.dirty}datos.csv")[1][0].url.endswith("datos.csv-metadata.json")
    for url, rows in tables:
        described = csvw.CSVW(f"{url}datos.csv", validate=True)

        assert described.is_valid, [str(one.message) for one in described.warnings]
        days = {one.name for one in described.tables[0].tableSchema.columns if one.datatype.base == "date"}
        found = [
            {unquote(name): one and one.date() if name in days else one for name, one in row.items()}
            for row in described.tables[0]
        ]
        assert round_rows(found) == rows


def read_with_gdal(source: str) -> Rows:
    need("gdal-bin")
    return list(json.loads(run("ogr2ogr", "-f", "GeoJSON", "/vsistdout/", source))["features"])


def place_row(layer: Published, row: dict[str, str]) -> Any:
    where = {one["role"]: row[one["name"]] for one in layer.columns}
    if where.get("geometry"):
        return shapely.from_geojson(where["geometry"])
    return shapely.Point(float(where["longitude"]), float(where["latitude"])) if where.get("latitude") else None


def test_gdal_reads_the_csv_the_geojson_and_the_shapefile(demo: Demo) -> None:
    layers = [one for one in demo.tables if one.has_map]
    assert layers
    need("gdal-bin")
    for layer in layers[: None if demo.is_whole else 2]:
        url, rows = f"/vsicurl/{drop_number(layer.url)}", layer.read_csv()
        label = next(one["name"] for one in layer.columns if one["kind"] == "string" and one["role"] != "geometry")

        assert list(csv.DictReader(io.StringIO(run("ogr2ogr", "-f", "CSV", "/vsistdout/", f"{url}datos.csv")))) == rows
        for source, name in ((f"{url}datos.geojson", label), (f"/vsizip/{url}datos.shp.zip", label[:10])):
            found = read_with_gdal(source)
            assert [one["properties"][name] or "" for one in found] == [one[label] for one in rows]
            for one, row in zip(found, rows, strict=True):
                place = place_row(layer, row)
                assert shapely.geometry.shape(one["geometry"]).equals(place) if place else not one["geometry"]


def test_gdal_reads_a_dirty_shapefile(hard: SimpleNamespace) -> None:
    found = [one["properties"] for one in read_with_gdal(f"/vsizip//vsicurl/{hard.url}{hard.dirty}datos.shp.zip")]

    expected = {
        "nota_b_x_b": 'nota <b>"x"</b>',
        "clave_muni": "clave_municipio",
        "ano": "_año",
        "monto_en": "monto, en $",
    }
    assert {short: [row[short] for row in found] for short in expected} == {
        short: DIRTY[name] for short, name in expected.items()
    }
    assert [row["fecha_alta"] for row in found] == [one and str(one) for one in DIRTY["fecha.alta"]]


def sum_with_polars(url: str) -> int:
    return int(pl.scan_parquet(url).select(pl.col("numero").sum()).collect().item())


def sum_with_duckdb(url: str) -> int:
    return int(run_sql(f"SELECT sum(numero) AS total FROM '{url}'")[0]["total"] or 0)


def take_all_with_polars(url: str) -> list[str]:
    return list(pl.scan_parquet(url).collect().drop("numero").row(-1))


def take_all_with_duckdb(url: str) -> list[Any]:
    return list(run_sql(f"SELECT arg_max(COLUMNS(* EXCLUDE numero), numero) FROM '{url}'")[0].values())


@pytest.mark.parametrize("ask", [sum_with_polars, sum_with_duckdb])
def test_one_column_moves_a_small_part_of_the_parquet(hard: SimpleNamespace, ask: Callable[[str], int]) -> None:
    size = len(fetch(f"{hard.url}{hard.large}datos.parquet"))

    with relay(hard.url) as line:
        assert ask(f"{line.url}{drop_number(hard.large)}datos.parquet") == sum(range(ROWS))

    sys.stdout.write(f"{line.carried} of {size} bytes\n")
    assert size > 90 * ROWS
    assert 0 < line.carried < size / 20


@pytest.mark.parametrize("ask", [take_all_with_polars, take_all_with_duckdb])
def test_a_distant_reader_gets_all_while_slow_clients_have_every_turn(
    hard: SimpleNamespace, ask: Callable[[str], Any]
) -> None:
    with ExitStack() as stack:

        def begin_download() -> bytes:
            slow = stack.enter_context(connect_narrowly(urlsplit(hard.url).port))
            slow.sendall(f"GET {hard.large}datos.csv HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())
            return slow.recv(12)[-3:]

        for _turn in range(3):  # the server may not have noticed yet that another test's clients hung up
            until(lambda: begin_download() == b"200")
        assert begin_download() == b"503"
        line = stack.enter_context(relay(hard.url, speed=8_000_000))

        found = ask(f"{line.url}{hard.large}datos.parquet")

        assert b"<h1" in fetch(hard.url + hard.dirty)
    assert found == write_cells(ROWS - 1)
