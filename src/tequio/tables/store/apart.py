"""A version prepared in a process of its own, bounded in memory and time: whatever a file does to it, its parent lives.

The child reads `order.json` in its folder, says each step on a line, and leaves `answer.json`. All that it writes is in
that folder. It ends when its parent does: then its standard input closes.
"""

from __future__ import annotations

import errno
import json
import os
import resource
import select
import signal
import subprocess
import sys
import threading
import traceback
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

import duckdb

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import Unreadable
from tequio.tables.reports.mending import say_in_both
from tequio.tables.store import preparing
from tequio.tables.store.preparing import Asked, Prepared

SECONDS = 1_800
MEMORY = 4_000_000_000  # bytes of addresses; DuckDB holds itself to far fewer
_LOOK = 0.25  # seconds between two words with whoever waits
_COMMAND = (sys.executable, "-P", "-m", "tequio.tables.store.apart")
# What is the machine's fault, or may be: the same file is worth another try.
PASSING = {
    "no-disk": _("The disk of the site has no room to work on this table. Tell whoever looks after the site."),
    "crashed": _("The check broke down on this file. Try again; if it happens again, save the table as CSV."),
    "too-slow": _("The check took too long and was stopped. Split the table, or save it as CSV."),
    "no-memory": _("The check ran out of memory. Split the table into fewer columns or fewer rows."),
}


@dataclass(frozen=True)
class Outcome:
    """What became of a file: a version, or a report with a `refusal` {code, text}, or one with columns to decide on.

    `failure` tells an operator where the child broke down, without a word of the file.
    """

    report: Mapping[str, Any] = field(default_factory=dict)
    prepared: Prepared | None = None
    failure: str = ""


class Abandoned(Exception):
    """Nobody waits for the answer any more."""


def refuse_passing(code: str, failure: str = "") -> Outcome:
    """Return the outcome of a check that the machine could not finish."""
    return Outcome(_tell_refusal(Unreadable(code, PASSING[code])), failure=failure)


def prepare_apart(
    file: Path, into: Path, *, before: Path | None, asked: Asked, is_wanted: Callable[[str], bool]
) -> Outcome:
    """Do `prepare_version` in a child. `is_wanted` hears the step several times a second; its no raises Abandoned."""
    order = {"file": str(file), "before": before and str(before), "asked": asdict(asked)}
    answer = _ask_child(order, into, is_wanted)
    if isinstance(answer, Outcome):
        return answer
    if "sha256" not in answer:
        return Outcome(answer["report"], failure=answer.get("failure", ""))
    told: dict[str, Any] = answer | {"folder": into}
    return Outcome(answer["report"], Prepared(**told))


def compare_apart(
    before: Path, after: Path, key: Sequence[str], into: Path, *, meanwhile: Callable[[], None]
) -> tuple[dict[str, Any], list[Any]]:
    """Do `compare_versions` in a child, and `meanwhile` several times a second. Raises RuntimeError if it cannot."""

    def is_wanted(_step: str) -> bool:
        meanwhile()
        return True

    answer = _ask_child({"before": str(before), "after": str(after), "key": list(key)}, into, is_wanted)
    if isinstance(answer, Outcome) or "changes" not in answer:
        raise RuntimeError("two versions could not be compared")
    return answer["changes"], answer["examples"]


def _ask_child(order: Mapping[str, Any], folder: Path, is_wanted: Callable[[str], bool]) -> dict[str, Any] | Outcome:
    (folder / "order.json").write_text(json.dumps({**order, "seconds": SECONDS, "memory": MEMORY}))
    # No secret of the site reaches it.
    settings = {"PYTHONPATH": os.pathsep.join(filter(None, sys.path)), "PYTHONUTF8": "1", "TMPDIR": str(folder)}
    with subprocess.Popen(  # noqa: S603 (our own module)
        _COMMAND, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
        cwd=folder, env=settings, start_new_session=True,
    ) as child:  # fmt: skip
        try:
            _listen(child, is_wanted)
        except BaseException:
            os.killpg(child.pid, signal.SIGKILL)
            raise
        code = child.wait()
    if code == 0:
        answer: dict[str, Any] = json.loads((folder / "answer.json").read_text())
        return answer
    why = {-signal.SIGALRM: "too-slow", errno.ENOSPC: "no-disk"}.get(code, "crashed")
    return refuse_passing(why, f"the child ended with {code}")


def _listen(child: subprocess.Popen[bytes], is_wanted: Callable[[str], bool]) -> None:
    line, step = child.stdout.fileno() if child.stdout else -1, "reading"
    while True:
        if select.select([line], [], [], _LOOK)[0]:
            if not (said := os.read(line, 4096)):
                return
            step = said.split()[-1].decode()
        elif not is_wanted(step):
            raise Abandoned


def _tell_refusal(refusal: Unreadable) -> dict[str, Any]:
    return {"refusal": {"code": refusal.code, "text": say_in_both(refusal)}}


def do_order(order: Mapping[str, Any], folder: Path, *, tell: Callable[[str], object]) -> dict[str, Any]:
    """Do what the child is asked, and return its answer."""
    before = Path(order["before"]) if order["before"] else None
    if before and "after" in order:
        changes, examples = preparing.compare_versions(before, Path(order["after"]), order["key"])
        return {"changes": changes, "examples": examples}
    file, asked = Path(order["file"]), Asked(**order["asked"])
    try:
        made = preparing.prepare_version(file, folder, before=before, asked=asked, tell=tell)
    except preparing.Undecided as undecided:
        return {"report": undecided.report}
    except Unreadable as refusal:
        report = dict(refuse_passing("no-disk").report) if refusal.code == "no-disk" else _tell_refusal(refusal)
        with suppress(Unreadable):
            report["sheets"] = list(preparing.list_sheets(file))
        return {"report": report}
    return vars(made) | {"folder": ""}


def _tell_failure(error: Exception) -> dict[str, Any]:
    code = "no-memory" if isinstance(error, MemoryError | duckdb.OutOfMemoryException) else "crashed"
    if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
        code = "no-disk"
    where = "".join(traceback.format_tb(error.__traceback__))  # its message may quote a cell
    return {"report": refuse_passing(code).report, "failure": f"{type(error).__name__}\n{where}"}


def _end_with_parent() -> None:
    os.read(0, 1)
    os.killpg(0, signal.SIGKILL)


def _serve_order() -> None:
    folder = Path.cwd()
    order = json.loads((folder / "order.json").read_text())
    memory = min(one for one in (order["memory"], *resource.getrlimit(resource.RLIMIT_AS)) if one > 0)
    threading.Thread(target=_end_with_parent, daemon=True).start()
    resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    signal.setitimer(signal.ITIMER_REAL, order["seconds"])
    try:
        answer = do_order(order, folder, tell=lambda step: os.write(1, f"{step}\n".encode()))
    except Exception as error:
        answer = _tell_failure(error)
    try:
        (folder / "answer.json").write_text(json.dumps(answer))
    except OSError:
        os._exit(errno.ENOSPC)
    os._exit(0)


if __name__ == "__main__":
    _serve_order()
