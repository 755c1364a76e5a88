"""A command line that was written for a release…"""

from __future__ import annotations

import json
import tarfile
from pathlib import Path
from typing import Any

import pytest

from tequio.config.version import read_version
from tests.cli.installation import Installation
from tests.released.conftest import ask

pytestmark = pytest.mark.slow


@pytest.mark.one_database
def test_does_what_it_did(site: Installation, samples: Path, tmp_path: Path) -> None:
    table, bundle = str(samples / "table" / "obras.csv"), str(samples / "bundle.zip")
    again = [str(tmp_path / name) for name in ("copy.csv", "copy.tar", "export", "witness")]
    lines: list[tuple[int, list[str]]] = [
        (0, ["version", "--json"]),
        (0, ["record", "state", "--json"]),
        (0, ["record", "check", "--json"]),
        (0, ["record", "verify", bundle, "--json"]),
        (0, ["search", "rebuild", "--json"]),
        (0, ["export", again[2], "--json"]),
        (0, ["backup", again[1], "--with-secret", "--json"]),
        (0, ["data", "query", table, "SELECT count(*) AS n FROM data", "--json"]),
        (0, ["data", "convert", table, again[0]]),
        (0, ["data", "diff", table, again[0], "--key", "clave", "--json"]),
        (0, ["data", "personal", table, "--json"]),
        (0, ["witness", "new", again[3], "--name", "testigo.example.org"]),
        (0, ["witness", "show", again[3], "--json"]),
        (2, ["restore"]),
        (1, ["restore", again[1]]),
    ]

    answers = ask("commanding.py", site, [words for _code, words in lines])

    assert [one["code"] for one in answers] == [code for code, _words in lines], answers
    said: dict[str, Any] = {
        " ".join(words[:2]): one["said"] for one, (_code, words) in zip(answers, lines, strict=True)
    }
    with tarfile.open(again[1]) as backup:
        assert json.load(backup.extractfile("manifest.json"))["tequio"] == read_version()
    assert json.loads(said["record check"]) == []
    assert json.loads(said["data query"]) == [{"n": 200}]
    assert [Path(one).suffix for one in json.loads(said["export " + again[2]])]
    assert {"rows", "files", "site", "made_at", "missing", "file"} <= set(json.loads(said[f"backup {again[1]}"]))
