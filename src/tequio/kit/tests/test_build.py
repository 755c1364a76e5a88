"""A page of one build never stands for a page of another."""

from __future__ import annotations

from pathlib import Path

import pytest

import tequio
from tequio.kit.build import identify_build


def test_a_build_is_known_by_what_its_files_say(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def identify() -> str:
        return identify_build.__wrapped__()

    monkeypatch.setattr(tequio, "__path__", [str(tmp_path)])
    style = tmp_path / "web" / "tequio.css"
    style.parent.mkdir()
    style.write_text("a")
    first = identify()

    (tmp_path / "web" / "tests").mkdir()
    (tmp_path / "web" / "tests" / "test_web.py").write_text("b")
    (tmp_path / "web" / ".#tequio.css").symlink_to("an editor's lock")
    assert identify() == first
    style.write_text("b")
    assert identify() != first
