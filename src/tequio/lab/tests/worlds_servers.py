"""A server of maps on this machine, which answers as a test says."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from unittest.mock import patch
from urllib.parse import parse_qsl

from tequio.kit import reach

WELLS = [
    {
        "type": "Feature",
        "properties": {"pozo": f"Pozo {n}", "clave": f"00{n}", "CVEGEO": "19039", "litros": n * 10},
        "geometry": {"type": "Point", "coordinates": [round(-100.41 + n / 50, 2), 25.61]},
    }
    for n in range(1, 6)
]


def collect(features: Any = WELLS, **more: Any) -> dict[str, Any]:
    """Return some features as GeoJSON."""
    return {"type": "FeatureCollection", "features": features, **more}


class _Answering(BaseHTTPRequestHandler):
    server: Any

    def do_GET(self) -> None:
        path, _mark, query = self.path.partition("?")
        self.server.asked.append(asked := dict(parse_qsl(query, keep_blank_values=True)))
        told = self.server.pages.get(path, 404)
        told = told(asked) if callable(told) else told
        body = told if isinstance(told, str | bytes) else json.dumps(told)
        self.send_response(told if isinstance(told, int) else 200)
        self.end_headers()
        with suppress(OSError):
            self.wfile.write(body.encode() if isinstance(body, str) else body)

    def log_message(self, *args: object) -> None:
        """Say nothing."""


@contextmanager
def serve_maps() -> Iterator[Any]:
    """Lend one at `url`. Each of its `pages` is a status, a body, JSON, or a function of the parameters."""
    server: Any
    with HTTPServer(("127.0.0.1", 0), _Answering) as server, patch.object(reach, "is_public", "127.0.0.1".__eq__):
        server.asked, server.pages, server.url = [], {}, f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.005]).start()
        try:
            yield server
        finally:
            server.shutdown()
