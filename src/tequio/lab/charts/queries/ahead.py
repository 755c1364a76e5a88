"""A page of several charts is drawn from both ends: while the engine answers one, Python draws another."""

from __future__ import annotations

import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from django.db import connections
from django.utils import translation

from tequio.catalogue.queries.copies import database_path
from tequio.lab.charts.queries.figures import draw_figure
from tequio.lab.questions.models import Asking

_HELPER = threading.Lock()  # one in a process: with more readers, the processors have work already


@contextmanager
def draw_ahead(charts: Iterable[tuple[Asking, str]]) -> Iterator[None]:
    """Draw some questions in their shapes, the last first, for as long as the block lasts; it finds them kept.

    Their versions come with dataset, place and columns. What needs the sandbox or a new copy is left to the block.
    """
    left = [(asking, shape) for asking, shape in charts if not asking.sql and database_path(asking.version).exists()]
    if len(left) < 2 or not _HELPER.acquire(blocking=False):
        yield
        return
    is_over = threading.Event()
    helper = threading.Thread(target=_draw_backwards, args=(left[1:], translation.get_language(), is_over))
    try:
        helper.start()
        yield
    finally:
        is_over.set()
        if helper.is_alive():
            helper.join()
        _HELPER.release()


def _draw_backwards(charts: list[tuple[Asking, str]], language: str, is_over: threading.Event) -> None:
    try:
        with translation.override(language):
            for asking, shape in reversed(charts):
                if is_over.is_set() or draw_figure(asking, shape).is_passing:
                    break
    finally:
        connections.close_all()  # it opens one only where a copy went away meanwhile
