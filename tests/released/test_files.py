"""What a release wrote…"""

from __future__ import annotations

import csv
import shutil
from io import BytesIO
from pathlib import Path
from typing import Any

import docx
import pytest

from tequio.paper import reading
from tequio.tables import loading
from tequio.tables.assessment import assess
from tequio.tables.query.sandbox import Sandbox
from tequio.tables.reading.opening import open_table
from tequio.tables.store.exporting import as_csv
from tequio.tables.store.publishing import publish
from tequio.tables.store.reopening import reopened
from tequio.tlog import checkpoint, verify
from tequio.tlog.folder import Folder
from tequio.tlog.policy import Policy
from tequio.tlog.tiles import audit
from tests.cli.installation import Installation, installation
from tests.released.conftest import ask, since
from tests.released.monitor import has_source

pytestmark = pytest.mark.slow

ASKED = "SELECT municipio, count(*) AS obras, sum(monto) AS monto FROM data GROUP BY municipio ORDER BY municipio"


def rows(file: Path) -> list[dict[str, str]]:
    with file.open(encoding="utf-8-sig", newline="") as opened:
        return list(csv.DictReader(opened))


def test_is_a_table_that_opens_and_answers(samples: Path, tmp_path: Path) -> None:
    (database,) = (samples / "table" / "version").glob("*.duckdb")
    parquet = database.with_suffix(".parquet")

    as_csv(database, tmp_path / "now.csv")
    with Sandbox(workers=1) as sandbox:
        answer = sandbox.ask(database, ASKED)
    with reopened(parquet, scratch=tmp_path) as connection:
        found = connection.execute(ASKED).fetchall()

    assert rows(tmp_path / "now.csv") == rows(samples / "table" / "version.csv")
    assert answer.columns == ("municipio", "obras", "monto")
    assert [(place, int(count)) for place, count, _sum in found] == [("Apodaca", 66), ("García", 67), ("Monterrey", 67)]
    assert [tuple(map(str, row)) for row in answer.rows] == [tuple(map(str, row)) for row in found]


def test_is_a_table_that_opens_without_its_database(samples: Path, tmp_path: Path) -> None:
    (database,) = (samples / "table" / "version").glob("*.duckdb")
    parquet = database.with_suffix(".parquet")
    shutil.copy(parquet, tmp_path)

    as_csv(tmp_path / f"{parquet.stem}.duckdb", tmp_path / "now.csv")

    assert rows(tmp_path / "now.csv") == rows(samples / "table" / "version.csv")


def test_is_read_typed_and_published_alike(samples: Path, tmp_path: Path) -> None:
    with loading.loaded(open_table(samples / "table" / "obras.csv", scratch=tmp_path), scratch=tmp_path) as table:
        version = publish(table, assess(table), tmp_path / "version", source="0" * 64, sort=())

    as_csv(version.database, tmp_path / "now.csv")

    # The first release emptied “n/d” in a column of text, where it now stays as the file has it.
    then = [{**row, "estado": row["estado"] or "n/d"} for row in rows(samples / "table" / "version.csv")]
    assert rows(tmp_path / "now.csv") == then
    assert version.rows == 200


def test_is_a_log_whose_every_file_verifies(samples: Path) -> None:
    log = Folder(samples / "home" / "log")
    policy = Policy.parse(log.read("policy.txt").decode())

    stated, _note = checkpoint.opened(log.read("checkpoint"), policy.keys)

    assert stated.size > 50
    assert audit(log, stated.size) == stated.root


def test_is_a_bundle_that_proves_what_it_proved(samples: Path) -> None:
    judged = verify.verify_path(samples / "bundle.zip")

    assert judged.exit_code == 0, judged.lines()


@pytest.mark.one_database
def test_is_a_record_that_the_site_still_keeps_to(
    site: Installation, samples: Path, frozen: dict[str, Any], tmp_path: Path
) -> None:
    origin = (samples / "home" / "log" / "checkpoint").read_text().splitlines()[0]
    told = {"at": frozen["at"], "origin": origin, "folder": str(tmp_path / "monitor"), "pages": 10}

    found = ask("watching.py", site, told)

    assert found["code"] == 0, found["lines"]


@since("v2")
@pytest.mark.one_database
def test_is_a_record_that_names_changed_attendance_and_scores(
    upgraded: Installation, samples: Path, frozen: dict[str, Any], tmp_path: Path
) -> None:
    origin = (samples / "home" / "log" / "checkpoint").read_text().splitlines()[0]
    told = {"at": frozen["at"], "origin": origin, "folder": str(tmp_path / "monitor"), "pages": 0}
    with installation(tmp_path / "altered", "altered", like=upgraded) as altered:
        altered.tell(
            "from tequio.forum.floor.models import Step\n"
            "from tequio.practices.scoring.models import ScoreFile\n"
            "came = Step.objects.filter(kind='arrival', session__act__frozen_at__isnull=False).earliest('pk')\n"
            "Step.objects.filter(pk=came.pk).update(is_struck=True)\n"
            "ScoreFile.objects.update(text='{}')"
        )

        found = ask("watching.py", altered, told)

    accused = [line for line in found["lines"] if line.startswith("SAYS OTHERWISE")]
    named = ("attendance:", "quorum › seats in the list of attendance:", "published scores:")
    assert [sum(f"”, {one}" in line for line in accused) for one in named] == [1, 1, 1], accused


@since("v2")
@pytest.mark.soak
@pytest.mark.one_database
def test_is_a_record_that_its_own_monitor_finds_kept_after_the_upgrade(
    release: str, site: Installation, frozen: dict[str, Any]
) -> None:
    if not has_source(release):
        pytest.skip("this clone lacks the commit of the release")
    told = {"at": frozen["at"], "origin": site.environment["TEQUIO_LOG_ORIGIN"], "pages": 60, "release": release}

    found = ask("watching.py", site, told)

    assert found["code"] == 0, "\n".join(found["lines"])
    assert "Everything that was compared agrees." in found["lines"]


@pytest.mark.parametrize("kind", ["docx", "txt"])
def test_is_read_out_of_a_document_line_by_line(kind: str) -> None:
    paper = docx.Document()
    paper.add_heading("Ficha de compromiso")
    paper.add_paragraph("Abrir los datos de obra pública.")
    body = BytesIO()
    paper.save(body)
    data = {"docx": body.getvalue(), "txt": "Ficha de compromiso\nAbrir los datos de obra pública.".encode("latin-1")}

    document = reading.read(data[kind])

    assert [line.text for line in document.lines if line.text] == [
        "Ficha de compromiso",
        "Abrir los datos de obra pública.",
    ]
