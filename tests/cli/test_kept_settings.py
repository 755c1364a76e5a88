"""The settings that an installation keeps in its home serve every command that knows the home."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.config.given import kept
from tests.cli.installation import Installation

pytestmark = pytest.mark.slow

ASK = "from django.conf import settings; print(settings.BASE_URL, settings.SECOND_FACTOR_REQUIRED)"


def test_a_command_that_knows_the_home_knows_its_settings_and_the_environment_wins(tmp_path: Path) -> None:
    place = Installation(tmp_path / "home")
    kept.keep_settings(place.home, {"TEQUIO_BASE_URL": "https://gobierno.example", "TEQUIO_SECOND_FACTOR": "0"})

    assert place.run("manage", "shell", "--no-imports", "-c", ASK) == "https://gobierno.example False\n"
    said = place.run("manage", "shell", "--no-imports", "-c", ASK, TEQUIO_BASE_URL="https://otro.example")
    assert said == "https://otro.example False\n"


def test_a_setting_takes_the_place_of_its_old_line_and_the_rest_of_the_file_stays(tmp_path: Path) -> None:
    file = tmp_path / kept.FILE
    file.write_text("# Ours\r\nexport TEQUIO_LOG = 'INFO'\nTEQUIO_CONTACT=a@example.org\nLD_PRELOAD=evil.so\n")

    kept.keep_settings(tmp_path, {"TEQUIO_CONTACT": "b@example.org"})

    assert kept.read_settings(tmp_path) == {"TEQUIO_LOG": "INFO", "TEQUIO_CONTACT": "b@example.org"}
    assert file.read_text().startswith("# Ours\n")
    assert file.stat().st_mode & 0o077 == 0
