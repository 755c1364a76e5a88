"""A command that has ended keeps its exit code, though somebody presses Ctrl-C once more."""

from __future__ import annotations

import subprocess
import sys

import pytest

from tests.waiting import HANG

pytestmark = pytest.mark.slow

# Pressed at the last instant: as the process leaves or, after `manage`, while Python takes `finger` apart.
PRESSED_LATE = """
import os, runpy, signal
from tequio.config.cli import frame

class Finger:
    def __del__(self, write=os.write, press=signal.raise_signal, key=signal.SIGINT):
        write(1, b"pressed")
        press(key)

@frame.command("")
def interrupted() -> None:
    signal.raise_signal(signal.SIGINT)

signal.signal(signal.SIGINT, signal.default_int_handler)
os.finger = Finger()

def leave(code, really=os._exit):
    del os.finger
    really(code)

os._exit = leave
runpy.run_module("tequio.config.cli", run_name="__main__")
"""


@pytest.mark.parametrize(
    ("word", "code"), [("interrupted", 130), ("--help", 0), ("nonsense", 2), ("manage version", 0)]
)
def test_a_late_ctrl_c_changes_no_exit_code(word: str, code: int) -> None:
    done = subprocess.run(
        [sys.executable, "-c", PRESSED_LATE, *word.split()], capture_output=True, text=True, timeout=HANG, check=False
    )

    assert done.stdout.endswith("pressed")
    assert done.returncode == code, done.stderr
