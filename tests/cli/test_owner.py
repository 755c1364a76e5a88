"""Root looks after a site without taking it from the account that serves it."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from tests.cli.installation import Installation

pytestmark = [pytest.mark.slow, pytest.mark.one_database]
NOBODY = 65534


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a site to another account")
def test_what_root_does_belongs_to_whom_the_site_belongs_to(blank: Installation) -> None:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        place = Installation(Path(folder) / "home")
        shutil.copytree(blank.home, place.home)
        subprocess.run(["chown", "-R", f"{NOBODY}:{NOBODY}", place.home], check=True)
        (place.home / "static" / ".stamp").write_text("another version's")

        place.run("migrate")
        place.run("recovery-key")

        assert {one.stat().st_uid for one in place.home.rglob("*")} == {NOBODY}


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a site to another account")
def test_a_backup_into_roots_folder_is_refused_with_a_path_that_works(peopled: Installation) -> None:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        place = Installation(Path(folder) / "home", peopled.database_url)
        shutil.copytree(peopled.home, place.home)
        subprocess.run(["chown", "-R", f"{NOBODY}:{NOBODY}", place.home], check=True)

        said = place.run("backup", f"{folder}/before.tar", code=1)

        assert f"{folder} is closed to the account nobody" in said
        assert f"also for root: give it access, or use a path in {place.home}" in said
        assert "Backed up" in place.run("backup", str(place.home / "before.tar"))
