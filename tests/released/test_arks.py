"""The ark that a release wrote…"""

from __future__ import annotations

import csv
import os
import shutil
from pathlib import Path
from typing import Any

import pytest

from tequio.tlog.policy import Policy
from tests.cli.installation import Installation, installation
from tests.cli.test_continuing import HEIR, WORK
from tests.released.conftest import ask, since
from tests.released.looking import opened

pytestmark = [pytest.mark.slow, since("v2"), pytest.mark.one_database]


@pytest.fixture
def key(samples: Path) -> str:
    """The key of its log, as the site gave it."""
    (found,) = Policy.parse((samples / "home" / "log" / "policy.txt").read_text()).keys
    return str(found)


def test_verifies_until_a_file_is_changed(samples: Path, key: str, tmp_path: Path) -> None:
    ark = shutil.copytree(samples / "ark", tmp_path / "ark", copy_function=os.link)
    machine = Installation(tmp_path / "none")

    assert "none was changed" in machine.run("ark", "verify", str(ark), "--key", key)

    changed = ark / "data" / "herencia" / "plans.milestone.ndjson"
    body = changed.read_bytes()
    changed.unlink()  # a link to the sample
    changed.write_bytes(body.replace(b"2023", b"2024", 1))

    assert changed.name in machine.run("ark", "verify", str(ark), "--key", key, code=1)


def test_founds_a_site_where_the_work_goes_on(
    samples: Path, key: str, site: Installation, frozen: dict[str, Any], tmp_path: Path
) -> None:
    data = samples / "ark" / "data"
    with (data / "direcciones.csv").open(encoding="utf-8") as listed:
        paths = [row["address"] for row in csv.DictReader(listed) if row["address"].startswith("/nl/")][::40]
    with installation(tmp_path, "heir") as heir:
        shutil.copytree(site.home / "static", heir.home / "static")  # collected once is enough

        assert heir.answer("ark", "continue", str(samples / "ark"), *HEIR, "--key", key)["jurisdiction"] == "nl"

        with opened(heir) as database:
            for table in (data / "herencia").glob("*.*.ndjson"):
                (count,) = database.execute(f"SELECT count(*) FROM {table.stem.replace('.', '_')}").fetchone()
                assert count >= len(table.read_bytes().splitlines()), table.name
        page = heir.tell(WORK).strip()
        heir.run("record", "sequence", "--once")
        assert heir.answer("record", "check") == []
        answers = ask("walking.py", heir, {"at": frozen["at"], "paths": [page, *paths]})
    assert len(answers) > 20
    assert [one["path"] for one in answers if one["status"] >= 400] == []
