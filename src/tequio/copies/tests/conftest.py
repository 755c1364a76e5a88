"""A web of our own: names are resolved by a table, and every connection ends at one local server."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from unittest.mock import Mock

import pytest

from tequio.copies.tests.worlds import PAGE, URL
from tequio.files.tests.conftest import folder
from tequio.kit import reach

__all__ = ["folder"]


class Answering(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = f"http://{self.headers['Host']}{self.path}"
        self.server.asked.append(url)
        self.server.agent = self.headers["User-Agent"]
        self.server.cookies[url] = self.headers["Cookie"]
        said = self.server.pages.get(url, (404, {}, b""))
        status, headers, body = (200, {"Content-Type": "text/html"}, said) if isinstance(said, bytes) else said
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        with suppress(OSError):
            self.wfile.writelines([body] if isinstance(body, bytes) else body)

    def log_message(self, *args: object) -> None:
        """Say nothing."""


@pytest.fixture
def web(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """The server, with its `pages`, its `hosts`, and what was `asked`. Their numbers are judged, never dialled."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), Answering)
    server.pages, server.asked, server.cookies = {URL: PAGE}, [], {}
    server.hosts = {"sitio.example": "11.0.0.1", "otro.example": "11.0.0.2", "dentro.example": "10.0.0.1"}

    def resolve(host: str, port: int, **_more: Any) -> list[Any]:
        if host not in server.hosts:
            raise socket.gaierror
        return [(0, 0, 0, "", (server.hosts[host], port))]

    def connect(_address: Any, timeout: float) -> socket.socket:
        return socket.create_connection(server.server_address, timeout)

    same = {name: getattr(socket, name) for name in ("gaierror", "socket", "SHUT_RDWR")}
    monkeypatch.setattr(reach, "socket", Mock(getaddrinfo=resolve, create_connection=connect, **same))
    threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()
