"""How every test waits for what happens elsewhere: until it has happened, however long this machine takes."""

from __future__ import annotations

import time
from collections.abc import Callable

HANG = 300.0  # seconds; nothing is that slow: only what will never happen takes longer


def until[Said](happened: Callable[[], Said]) -> Said:
    """Return what `happened` says as soon as it says something true."""
    last = time.monotonic() + HANG
    while not (said := happened()):
        assert time.monotonic() < last, f"it has not happened in {HANG:g} seconds"
        time.sleep(0.01)
    return said


def moment(seconds: float) -> None:
    """Let some time pass, for a test that strikes at any instant or drips: nobody may hope that something happens."""
    time.sleep(seconds)
