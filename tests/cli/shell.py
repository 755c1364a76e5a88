"""Lines typed into a shell, at a terminal."""

from __future__ import annotations

import os
import pty
import signal
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from select import select

SILENCE = 1800  # seconds: downloads and the demo are quiet for long


def list_init_answers(address: str = "") -> list[str]:
    """Return what somebody types into `tequio init`, who has no mail server yet."""
    return ["Valle Claro", "state", "America/Mexico_City", "nl", "", "Contraloría", "ana@example.org", address, "", ""]


def run_lines(
    lines: str,
    environment: dict[str, str],
    *,
    folder: Path | None = None,
    prefix: Sequence[str] = (),
    answers: Sequence[str] = (),
    codes: Sequence[int] = (0,),
) -> str:
    """Run lines in bash, with answers typed ahead, and return the screen. A line that fails ends them."""
    # Not `set -e`, which overlooks a failure on the left of &&.
    script = "\n".join(line if line.endswith(("&&", "\\")) else f"{line} || exit" for line in lines.splitlines())
    screen, terminal = pty.openpty()
    os.write(screen, "".join(f"{answer}\n" for answer in answers).encode())
    shown = b""
    with subprocess.Popen(
        [*prefix, "bash", "-c", script],
        cwd=folder,
        env=environment | {"TERM": "dumb", "PAGER": "cat"},
        stdin=terminal,
        stdout=terminal,
        stderr=terminal,
        start_new_session=True,
    ) as shell:
        os.close(terminal)
        with suppress(OSError):  # how a terminal says that all have left it
            while select([screen], [], [], SILENCE)[0] and (piece := os.read(screen, 65536)):
                shown += piece
            os.killpg(shell.pid, signal.SIGKILL)
    os.close(screen)
    text = shown.decode(errors="replace").replace("\r\n", "\n")
    assert shell.returncode in codes, f"{lines}\nended with {shell.returncode}:\n{text[-4000:]}"
    return text
