# ruff: noqa: T201 — a command prints
"""Serve a site on this machine, and hold it against its public log as a stranger would.

    TEQUIO_HOME=… python tests/released/watching.py < told.json

`told.json` holds the instant of its story, the name of its log and a folder to remember in. With a `release`, it is
that release's monitor that looks.
"""

from __future__ import annotations

import json
import os
import sys
import threading
from datetime import datetime
from pathlib import Path
from wsgiref.simple_server import WSGIRequestHandler, make_server

from monitor import run_monitor


class Quiet(WSGIRequestHandler):
    """Answers without writing each line down."""

    def log_message(self, format: str, *args: object) -> None:
        pass


def main() -> None:
    """Print the exit code of the monitor, and what it found."""
    told = json.load(sys.stdin)
    with make_server("127.0.0.1", 0, None, handler_class=Quiet) as server:
        url = f"http://127.0.0.1:{server.server_port}"
        os.environ |= {"TEQUIO_BASE_URL": url, "TEQUIO_LOG_ORIGIN": told["origin"]}
        from tequio import __version__
        from tequio.config.wsgi import application
        from tequio.kit import clock
        from tequio.replay.monitor import Asked, watch

        server.set_app(application)
        threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        asked = Asked(pages=told["pages"], per_minute=100_000)
        with clock.frozen(datetime.fromisoformat(told["at"])):
            if "release" in told:
                words = [url, "--pages", str(told["pages"])]
                done = run_monitor(told["release"], words, told["at"], capture_output=True, text=True)
                answer = {"code": done.returncode, "lines": (done.stdout + done.stderr).splitlines()}
            else:
                found = watch(url, Path(told["folder"]), asked, edition=__version__, now=clock.now)
                answer = {"code": found.exit_code, "size": found.size, "lines": found.lines()}
        server.shutdown()
    print(json.dumps(answer))


if __name__ == "__main__":
    main()
