r"""TEQUIO_LOG: what is written to the console, and how. One event is one line, also an exception with its traceback.

    2027-01-31T09:15:02.123-06:00 WARNING tequio.jobs the mail server did not answer

Line ends within an event are written as `\n`: `journalctl -u tequio -o cat | sed 's/\\n/\n/g'` unfolds them. Whoever
reads in a terminal gets them as they are. No line holds an e-mail address, a password of an address, or a secret link.
"""

from __future__ import annotations

import logging
import os
import re
import stat
import sys
import threading
from datetime import datetime
from pathlib import Path
from types import TracebackType
from typing import Any

GRANIAN = Path(__file__).with_name("granian.json")  # the same lines, for what the web server itself says
_CONTROL = re.compile(r"[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029]")
# Whoever stands before an @, and the part of a path that only its owner knows: long, with digits and capitals.
_PERSON = re.compile(r"[^\s@/:'\"<>()\[\]{},;=]+@(?=[\w\[])")
_SECRET = re.compile(r"(?<=/)(?=[^/\s]*[0-9])(?=[^/\s]*[A-Z])[\w:.~=%-]{20,}")
_GROUP = re.compile(r"\(\?P(<\w+>)(?:[^()]|\([^()]*\))*\)")  # of an address's pattern: its name says enough
# What the journal of systemd calls the levels (sd-daemon(3)).
_PRIORITIES = {logging.DEBUG: 7, logging.INFO: 6, logging.WARNING: 4, logging.ERROR: 3, logging.CRITICAL: 2}


class LineFormatter(logging.Formatter):
    """Writes an event in one line, without what is nobody's business."""

    def __init__(self) -> None:
        super().__init__("%(asctime)s %(levelname)s %(name)s %(message)s")
        self.unfolds = sys.stderr.isatty()
        self.tells_priority = _is_journal(2)

    def formatTime(self, record: logging.LogRecord, datefmt: str | None = None) -> str:
        """Write the instant with its offset from UTC: the processes of a site may live in different zones."""
        return datetime.fromtimestamp(record.created).astimezone().isoformat(timespec="milliseconds")

    def format(self, record: logging.LogRecord) -> str:
        """Return the event as it is written."""
        text = _SECRET.sub("…", _PERSON.sub("…@", _name_route(super().format(record), record)))
        if not self.unfolds:
            text = _CONTROL.sub(lambda found: found[0].encode("unicode_escape").decode(), text)
        return f"<{_PRIORITIES.get(record.levelno, 5)}>{text}" if self.tells_priority else text


def configure_logging(level: str) -> dict[str, Any]:
    """Return Django's LOGGING: our own events from a level on, and the warnings of everybody else."""
    return {
        "version": 1,
        "disable_existing_loggers": False,
        "formatters": {"line": {"()": f"{__name__}.LineFormatter"}},
        "handlers": {"stderr": {"class": "logging.StreamHandler", "formatter": "line"}},
        "root": {"handlers": ["stderr"], "level": "WARNING"},
        "loggers": {"tequio": {"level": level.upper() if level.upper() in logging.getLevelNamesMapping() else "INFO"}},
    }


def log_crashes() -> None:
    """Let what ends this process, or a thread of it, be an event like others."""
    log = logging.getLogger("tequio")

    def note_crash(kind: type[BaseException], error: BaseException, trace: TracebackType | None) -> None:
        log.critical("this process ends: %s", error, exc_info=(kind, error, trace))

    def note_thread(crash: threading.ExceptHookArgs) -> None:
        log.error("a thread ended: %s", crash.exc_value, exc_info=crash.exc_value)

    sys.excepthook, threading.excepthook = note_crash, note_thread


def _name_route(text: str, record: logging.LogRecord) -> str:
    """Name the kind of address instead of the address, where it leads to a page: some hold a secret."""
    request = getattr(record, "request", None)
    path, match = getattr(request, "path", ""), getattr(request, "resolver_match", None)
    if not match or len(path) <= 1:
        return text
    return text.replace(path, "/" + re.sub(r"[\\^$]", "", _GROUP.sub(r"\1", match.route)))


def _is_journal(descriptor: int) -> bool:
    """Tell whether the journal of systemd listens: it gives a socket, and no pipe or file."""
    try:
        return stat.S_ISSOCK(os.fstat(descriptor).st_mode)
    except OSError:
        return False
