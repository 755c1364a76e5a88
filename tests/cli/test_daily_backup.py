"""The backup of every day: from cron, with its date, and never more than the disk holds."""

from __future__ import annotations

import fcntl
import resource
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from tequio.config.given import kept
from tequio.config.ops import archive
from tests.cli.installation import Installation, installation

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database")]
TEQUIO = str(Path(sys.executable).with_name("tequio"))


@pytest.fixture
def site(peopled: Installation, tmp_path: Path) -> Iterator[Installation]:
    """A site that keeps its settings in its home."""
    with installation(tmp_path, "site", like=peopled) as made:
        kept.keep_settings(made.home, {"DATABASE_URL": made.database_url})
        yield made


def from_cron(site: Installation, **limits: int) -> subprocess.CompletedProcess[str]:
    """Back up as cron does: from another folder, and with no environment but the home."""

    def limit() -> None:
        for name, value in limits.items():
            resource.setrlimit(getattr(resource, name), (value, value))

    command = ["env", "-i", f"TEQUIO_HOME={site.home}", TEQUIO, "backup"]
    return subprocess.run(command, cwd="/", capture_output=True, text=True, preexec_fn=limit)


@pytest.mark.soak
def test_cron_makes_a_dated_backup_of_the_database_that_the_home_names(site: Installation) -> None:
    made = from_cron(site)

    assert made.returncode == 0, made.stderr
    (file,) = (site.home / "backups").iterdir()
    assert file.match("nl-????-??-??-??????.tar")
    assert str(file) in made.stdout
    with archive.open_backup(file) as held:
        held.verify_members()
        assert sum(held.manifest.rows.values()) > 500
        assert held.manifest.database == ("postgresql" if site.database_url else "sqlite")
    assert levels(site) == ["warning", "fine"], "there is a backup, and no recovery key"
    site.run("recovery-key")
    assert levels(site) == ["warning"], "the backup does not open with it"
    site.run("backup")
    assert levels(site) == ["fine"]


def levels(site: Installation) -> list[str]:
    """Return how the doctor finds the backups."""
    return [one["level"] for one in site.answer("doctor", code=1) if one["check"] == "backup"]


@pytest.mark.one_database
def test_a_backup_that_does_not_fit_says_so_and_leaves_nothing(site: Installation) -> None:
    made = from_cron(site, RLIMIT_FSIZE=100_000)

    assert made.returncode == 1
    assert made.stderr.splitlines()[-1].startswith("tequio: The backup does not fit")
    assert "Traceback" not in made.stderr
    assert list((site.home / "backups").iterdir()) == []


@pytest.mark.one_database
def test_the_oldest_go_and_what_others_put_there_stays(site: Installation) -> None:
    folder = site.home / "backups"
    first = site.answer("backup")["file"]
    others = ("nl-2020-01-01-000000.tar", "nl-before-upgrade.tar", "gto-2020-01-01-000000.tar", "notes.txt")
    for name in others:
        (folder / name).write_text("mine")
    (folder / ".nl-2020-01-01-000000.tar.x.partial").write_text("killed")
    older = folder / "nl-2021-01-01-000000.tar"
    Path(first).rename(older)

    second = site.answer("backup", "--keep", "1")["file"]

    assert {one.name for one in folder.iterdir()} == {*others, Path(second).name}
    assert site.answer("backup", str(folder), "--keep", "2")["file"] != second
    assert Path(second).exists()


@pytest.mark.one_database
def test_a_backup_without_all_files_takes_nobodys_place(site: Installation) -> None:
    first = site.answer("backup")["file"]
    next(site.home.glob("files/??/??/*")).unlink()

    assert site.answer("backup", "--keep", "1", code=1)["missing"]

    assert Path(first).exists()


@pytest.mark.one_database
def test_there_are_never_two_at_once(site: Installation) -> None:
    with (site.home / "backing-up").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        assert "Another backup" in site.run("backup", code=1)
        site.run("backup", str(site.home / "by-hand.tar"))


@pytest.mark.one_database
def test_what_gets_smaller_is_compressed_and_the_rest_is_not(site: Installation, tmp_path: Path) -> None:
    site.run("record", "sequence", "--once")
    file = Path(site.answer("backup")["file"])

    with tarfile.open(file) as backup:
        names = set(backup.getnames())
    assert any(name.startswith("log/tile/entries/") and name.endswith(".gz") for name in names)
    assert any(name.startswith("files/") and not name.endswith(".gz") for name in names), "a picture is not"
