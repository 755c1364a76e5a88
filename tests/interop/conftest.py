"""The demo, served as `tequio demo` serves it: with 120 invented datasets, and with 1,000 under `make interop`.

It is set up once, and each process of tests serves a copy. TEQUIO_DEMO_URL names one that is served already.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.chance import IS_SOAK
from tests.demo import copy_demo
from tests.interop.served import Demo, fetch
from tests.ports import free_port
from tests.waiting import until

DATASETS = 1000 if IS_SOAK else 120  # more than a page of any harvest


@pytest.fixture(scope="package")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Demo]:
    """A demo to read from; no test changes it."""
    if served := os.environ.get("TEQUIO_DEMO_URL"):
        yield Demo(served.rstrip("/"))
        return
    home, port = copy_demo(tmp_path_factory, DATASETS).home, free_port()
    with subprocess.Popen(_command(home, port), stdout=subprocess.DEVNULL) as server:
        try:
            until(lambda: server.poll() is not None or _answers(port))
            assert server.poll() is None, "the demo ended before it answered"
            yield Demo(f"http://127.0.0.1:{port}")
        finally:
            server.terminate()


def _command(home: Path, port: int) -> list[str]:
    return [sys.executable, "-m", "tequio.config.cli", "demo", "--home", str(home), "--port", str(port)]


def _answers(port: int) -> bool:
    try:
        return bool(fetch(f"http://127.0.0.1:{port}/robots.txt"))
    except OSError:
        return False
