"""The command `tequio`."""

import atexit
import gc
import os
import signal
import sys
from pathlib import Path

from tequio.kit import renames
from tequio.kit.stack import reserve_stack


def main() -> None:
    """Run the command line. The commands for tables and texts are typed often and wait for no other (decision 0027)."""
    words = renames.respelled(sys.argv[1:])
    if words[:1] in (["data"], ["plain"]):
        # Modules come in and none goes: to look for rubbish among them is time lost.
        gc.set_threshold(200_000)
        sys.setswitchinterval(0.0001)  # a thread that comes back from DuckDB would wait 5 ms for each other one
        if _is_plain_check(words):
            sys.exit(_check_plainly(words[2:]))
        from tequio.config.cli import data, plain
    else:
        from tequio.config.cli import whole
    from tequio.config.cli.frame import app
    from tequio.config.cli.quick import NO_HELP

    app(words, prog_name="tequio", default_map=NO_HELP)


def _is_plain_check(words: list[str]) -> bool:
    """Tell whether the words are `data check` and files, in which there is nothing to parse."""
    files = words[2:] if words[:2] == ["data", "check"] else []
    return bool(files) and all(os.path.isfile(one) and not one.startswith("-") for one in files)


def _check_plainly(files: list[str]) -> int:
    from tequio.config.cli.console import REFUSED, run_work

    def check() -> int:
        from tequio.config.cli.data_checking import run_plain_check

        return run_plain_check(list(map(Path, files)))

    try:
        return run_work(check, check)
    except BrokenPipeError:  # whoever read the report has enough
        return REFUSED


def run() -> None:
    """Run it as a process of its own. At its end Python need not take its modules apart (decision 0027)."""
    codes: list[int] = []
    atexit.register(_leave, codes)  # the first is called last, when all threads and other handlers have ended
    try:
        reserve_stack(main)()
    except SystemExit as end:
        if sys.argv[1:2] != ["manage"] and isinstance(end.code, int):
            codes.append(end.code)
        raise


def _leave(codes: list[int]) -> None:
    # From here on Python handles no signal: one more Ctrl-C would kill it, and the exit code would be lost.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    if not codes:
        return
    try:
        for stream in filter(None, (sys.stderr, sys.stdout)):
            stream.flush()
    except OSError:
        os._exit(codes[0] or 1)
    os._exit(codes[0])
