"""A bucket that keeps old versions keeps what was erased: the doctor says so."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from datetime import datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.config.ops.checks import files as checks
from tequio.config.ops.finding import Level
from tequio.files import bucket
from tequio.kit import clock
from tests.s3 import KEYS

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, at: datetime) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, at)


@pytest.fixture
def store(monkeypatch: Any) -> Iterator[dict[str, str]]:
    """Answer every PUT as S3 does, with the headers that this gives: our real store for tests has no versions."""
    headers = {"ETag": '"1"', "Content-Length": "0"}

    class Store(BaseHTTPRequestHandler):
        def do_PUT(self) -> None:
            self.send_response_only(200)
            for name, value in headers.items():
                self.send_header(name, value)
            self.end_headers()

    with ThreadingHTTPServer(("127.0.0.1", 0), Store) as server:
        for name, value in (KEYS | {"AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.server_port}"}).items():
            monkeypatch.setenv(name, value)
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        bucket._open_store.cache_clear()
        yield headers
        bucket._open_store.cache_clear()
        server.shutdown()


def test_the_doctor_warns_of_a_bucket_that_keeps_what_was_erased(
    world: SimpleNamespace, at: datetime, settings: Any, store: dict[str, str]
) -> None:
    erase_version(version=worlds.published(world, at, rows("Cine")).current, reason="Un domicilio.", **world.by)
    settings.FILES_BUCKET = {"bucket": "tequio", "prefix": "nl"}
    assert list(checks.check_versions()) == []
    store["x-amz-version-id"] = "3HL4kqtJlcpXroDTDmJ"

    with clock.frozen(at):
        (soon,) = checks.check_versions()
    with clock.frozen(at + 2 * checks.AFTER_ERASURE):
        (later,) = checks.check_versions()

    assert (soon.level, later.level) == (Level.WARNING, Level.FINE)
    assert "NoncurrentVersionExpiration" in str(soon)
