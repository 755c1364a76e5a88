"""`tequio data check --spark`, on Sail in this process or the cluster that TEQUIO_TEST_SPARK names (sc://…)…"""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner

from tequio.config.cli.whole import app
from tequio.tables.checked import Terms, check_file
from tequio.tables.rules import schema
from tequio.tables.rules.tests import test_spark
from tequio.tables.rules.tests.test_rules import BROKEN
from tequio.tables.tests import planted

SIZE = 100_000_000 if os.environ.get("TEQUIO_SOAK") else 2_000_000
pytestmark = [pytest.mark.slow, test_spark.pytestmark]
address = test_spark.address


def check(*words: object) -> Any:
    return CliRunner().invoke(app, ["data", "check", *map(str, words)], catch_exceptions=False)


def test_every_rule_has_the_same_count_on_spark_on_duckdb_and_as_planted(address: str, tmp_path: Path) -> None:
    path = tmp_path / "solicitudes.csv"
    told = planted.write(path, most_bytes=SIZE)
    (rules := tmp_path / "rules.json").write_text(json.dumps(planted.SCHEMA))

    ran = check(path, "--rules", rules, "--json", "--spark", address, "--junit", tmp_path / "report.xml")
    near = check_file(path, Terms(schema.parse(planted.SCHEMA), is_personal=False))

    far = json.loads(ran.stdout)
    counts = {one["name"]: one["count"] for one in far["rules"]}
    assert counts == {one.rule.name: one.count for one in near.results}
    planned = {rule: sum(told.counts[one] for one in defects) for rule, defects in BROKEN.items()}
    assert {rule: count for rule, count in counts.items() if count} == {r: n for r, n in planned.items() if n}
    assert far["rows"] == near.rows == told.rows
    assert ran.exit_code == 1
    assert "<failure" in (tmp_path / "report.xml").read_text()


def test_each_file_that_a_cluster_cannot_read_is_told(address: str, tmp_path: Path) -> None:
    (tmp_path / "windows.csv").write_bytes("clave,nombre\n1,Año\n".encode("cp1252"))
    (tmp_path / "wide.csv").write_bytes("clave,nombre\n1,Año\n".encode("utf-16"))
    names = ("windows.csv", "wide.csv", "book.xlsx", "none.csv")

    ran = check(*(f"file://{tmp_path / one}" for one in names), "--json", "--spark", address)

    *codes, missing = (one["findings"][0]["code"] for one in json.loads(ran.stdout))
    assert codes == ["broken-letters", "spark-encoding", "spark-format"]
    assert missing in ("spark-no-file", "spark-failed")  # Sail finds no rows, Spark no path
