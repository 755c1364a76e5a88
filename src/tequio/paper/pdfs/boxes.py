"""Places on the pages of a stranger's file: where words stand, and a page with black boxes. See painter.py."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from PIL import Image

Box = Sequence[int]  # left, top, right and bottom, in thousandths of a page as it is shown
Words = list[tuple[str, Box]]  # a line
WHOLE = 1000
SECONDS = 120
_COMMAND = (sys.executable, "-P", "-m", "tequio.paper.pdfs.painter")


def paint_boxes(picture: Image.Image, boxes: Sequence[Box]) -> None:
    """Overwrite with black every pixel that a box touches."""
    width, height = picture.size
    for left, top, right, bottom in boxes:
        far = -(-right * width // WHOLE), -(-bottom * height // WHOLE)
        picture.paste("black", (left * width // WHOLE, top * height // WHOLE, *far))


def paint_pages(pdf: bytes, boxes: Mapping[int, Sequence[Box]]) -> dict[int, tuple[bytes, tuple[float, float]]]:
    """Return some pages as JPEG with black boxes, each with its size in points. Raises TimeoutError unless all."""
    with _ask_painter(pdf, {"paint": dict(boxes)}) as answers:
        if len(answers) < len(boxes):
            raise TimeoutError("a page could not be painted")
        return {
            number: (path.with_suffix(".jpg").read_bytes(), tuple(json.loads(path.read_bytes())))
            for number, path in answers.items()
        }


def read_words(content: bytes, pages: Mapping[int, bool], tesseract: str) -> dict[int, list[Words]]:
    """Return the lines of as many pages of a PDF as time allows; a picture is page 1.

    `pages` says of each whether Tesseract reads it too.
    """
    with _ask_painter(content, {"read": {**pages}, "tesseract": tesseract}) as answers:
        return {number: json.loads(path.read_bytes()) for number, path in answers.items()}


@contextmanager
def _ask_painter(content: bytes, order: Mapping[str, object]) -> Iterator[dict[int, Path]]:
    """Lend the answers, by page. The child gets no secret, and leaves nothing behind."""
    with tempfile.TemporaryDirectory(prefix="tequio-boxes-") as folder:
        Path(folder, "file").write_bytes(content)
        Path(folder, "order").write_text(json.dumps(order))
        modules = os.pathsep.join(map(os.path.abspath, filter(None, sys.path)))
        settings = {"PYTHONPATH": modules, "TMPDIR": folder, "OMP_THREAD_LIMIT": "1"}  # the last is Tesseract's
        with subprocess.Popen(  # noqa: S603 (our own module)
            _COMMAND, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            cwd=folder, env=settings, start_new_session=True,
        ) as child:  # fmt: skip
            try:
                with suppress(subprocess.TimeoutExpired):
                    child.wait(SECONDS)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(child.pid, signal.SIGKILL)
        yield {int(path.stem): path for path in Path(folder).glob("*.json")}
