"""Any PDF, read as a word processor's file of the same document would be. A child process opens it: see child.py."""

from __future__ import annotations

import os
import re
import select
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tequio.paper import blocks
from tequio.paper.package import REASONS, Unreadable
from tequio.paper.pdfs.stored import MOST_PAGES, read_content
from tequio.paper.text import Document, Remark

Progress = Callable[[int, int], object]
SECONDS = 1_200  # for a whole file: a scanned page takes some
SECONDS_A_PAGE = 120
SECONDS_TO_OPEN = 20
_MOST_ANSWER = 16 * 1024 * 1024
_COMMAND = (sys.executable, "-P", "-m", "tequio.paper.pdfs.child")
_PAGE = re.compile(rb"page (\d{1,4}) (\d{1,4})")


def is_pdf(data: bytes) -> bool:
    """Say whether a file begins as a PDF does; viewers forgive some bytes before that."""
    return data.startswith(b"%PDF-") or (
        not data.startswith(b"PK")
        and re.search(rb"%PDF-\d\.\d\s*[\r\n]", data[:1024]) is not None
        and b"endobj" in data
    )


def check(data: bytes) -> int:
    """Return the number of pages, at once. Raises Unreadable for a password, for damage and for too many pages."""
    return _ask_child(data, "check", None, SECONDS_TO_OPEN)[0]


def extract(data: bytes, on_progress: Progress | None = None, *, seconds: int = SECONDS) -> bytes:
    """Return what a PDF says, as JSON for `load`. `on_progress` hears the pages done, and all. Raises Unreadable."""
    extracted = _ask_child(data, "read", on_progress, seconds)[1]
    read_content(extracted)
    return extracted


def load(extracted: bytes) -> Document:
    """Return the document that `extract` wrote down. Raises Unreadable."""
    content, pages = read_content(extracted)
    document = blocks.document(content, "pdf")
    if len(document.lines) > blocks.MOST_LINES:
        raise Unreadable("pdf-too-heavy")
    if not content.pictured:
        return replace(document, pages=pages)
    line = next((one.number for one in document.lines if one.box and one.box.page >= content.pictured[0]), 1)
    said: dict[str, str | int] = {"count": len(content.pictured), "pages": ", ".join(map(str, content.pictured))}
    return replace(document, pages=pages, remarks=(*document.remarks, Remark("picture-on-page", line, said)))


def read(data: bytes) -> Document:
    """Read a PDF. Raises Unreadable."""
    return load(extract(data))


def find_tesseract() -> str | None:
    """Return the program that reads scans, if it is installed with its Spanish."""
    program = shutil.which("tesseract")
    if program is None:
        return None
    try:
        done = subprocess.run(  # noqa: S603 (a program of the system)
            [program, "--list-langs"], stdin=subprocess.DEVNULL, capture_output=True, check=False, timeout=10, env={}
        )
    except OSError, subprocess.SubprocessError:
        return None
    return program if b"spa" in done.stdout.split() else None


def _ask_child(data: bytes, wanted: str, on_progress: Progress | None, seconds: int) -> tuple[int, bytes]:
    """Return the number of pages and the JSON. The child gets no secret, and leaves nothing behind."""
    tesseract = find_tesseract() if wanted == "read" else None
    with tempfile.TemporaryDirectory(prefix="tequio-pdf-") as folder:
        Path(folder, "file.pdf").write_bytes(data)
        modules = os.pathsep.join(map(os.path.abspath, filter(None, sys.path)))
        settings = {"PYTHONPATH": modules, "TMPDIR": folder, "OMP_THREAD_LIMIT": "1"}  # the last is Tesseract's
        with subprocess.Popen(  # noqa: S603 (our own module)
            [*_COMMAND, "file.pdf", wanted, str(seconds), tesseract or ""],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            cwd=folder, env=settings, start_new_session=True,
        ) as child:  # fmt: skip
            try:
                pages, answer = _listen(child.stdout.fileno() if child.stdout else -1, on_progress)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(child.pid, signal.SIGKILL)
    word, _, rest = answer.partition(b"\n")
    if word == b"content" or wanted == "check" and pages and not word:
        return pages, rest
    if (code := word.removeprefix(b"refused ").decode("ascii", "replace")) in REASONS:
        raise Unreadable(code)
    raise Unreadable("pdf-too-heavy" if pages else "pdf-broken")


def _listen(line: int, on_progress: Progress | None) -> tuple[int, bytes]:
    """Return the number of pages, and all that the child says after its progress."""
    pages, done, heard = 0, -1, bytearray()
    while select.select([line], [], [], SECONDS_A_PAGE if pages else SECONDS_TO_OPEN)[0]:
        if not (more := os.read(line, 1 << 16)):
            return pages, bytes(heard)
        heard += more
        while (found := _PAGE.match(heard)) and heard[found.end() : found.end() + 1] == b"\n":
            before, done, pages = done, int(found[1]), int(found[2])
            if not before < done <= pages <= MOST_PAGES:
                raise Unreadable("pdf-broken")
            del heard[: found.end() + 1]
            if on_progress:
                on_progress(done, pages)
        if len(heard) > _MOST_ANSWER:
            break
    raise Unreadable("pdf-too-heavy")
