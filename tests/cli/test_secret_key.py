"""Changing the secret key of a site, as an operator does."""

from __future__ import annotations

import stat
import subprocess
import sys
from pathlib import Path

import pytest

from tests.cli.installation import Installation, installation

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

LOOK = """
from tequio.config.ops import doctor
print([one.level.value for one in doctor.examine() if one.check == "secret"])
"""
SEAL = "from tequio.people import tasks; tasks.seal_second_steps.func()"


def test_a_new_secret_key_takes_over_without_locking_anybody_out(tmp_path: Path, peopled: Installation) -> None:
    with installation(tmp_path, "rekeyed", like=peopled) as site:
        present, old = site.home / "secret", site.home / "secret.old"
        assert site.tell(LOOK) == "[]\n"
        before = [present.read_text()]
        for _ in range(2):
            site.run("new-secret-key")
            assert old.read_text().split() == before
            before.insert(0, present.read_text())
        assert len(set(before)) == 3
        assert {stat.S_IMODE(one.stat().st_mode) for one in (present, old)} == {0o600}

        assert site.tell(LOOK) == "['warning']\n", "the coordination's second step needs the first key"
        site.run("backup", str(tmp_path / "copy.tar"), "--with-secret")
        site.tell(SEAL)
        assert site.tell(LOOK) == "['fine']\n"
        old.unlink()
        assert site.tell(LOOK) == "[]\n"

        site.run("restore", str(tmp_path / "copy.tar"), "--force")
        assert site.tell(LOOK) == "['warning']\n", "a backup brings the old keys that it needs"
        old.unlink()
        assert site.tell(LOOK) == "['fault']\n"


def test_a_key_from_the_environment_is_changed_there(tmp_path: Path, blank: Installation) -> None:
    with installation(tmp_path, "elsewhere", like=blank) as site:
        assert "TEQUIO_SECRET_KEY_FALLBACKS" in site.run("new-secret-key", code=1, TEQUIO_SECRET_KEY="x" * 50)
        assert not (site.home / "secret.old").exists()


def test_commands_that_begin_at_once_on_a_new_machine_take_one_key(tmp_path: Path) -> None:
    ask = "from tequio.config.given import kept; from pathlib import Path; print(kept.make_secret(Path('new')))"
    started = [
        subprocess.Popen([sys.executable, "-c", ask], cwd=tmp_path, stdout=subprocess.PIPE, text=True)
        for _each in range(6)
    ]

    keys = {process.communicate()[0].strip() for process in started}

    assert keys == {(tmp_path / "new/secret").read_text()}
    assert [one.name for one in (tmp_path / "new").iterdir()] == ["secret"]
