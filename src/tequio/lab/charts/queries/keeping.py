"""What was drawn of a version is kept beside its answers, and forgotten with them."""

from __future__ import annotations

import hashlib
import threading
from collections.abc import Callable
from weakref import WeakValueDictionary

from django.db.models import prefetch_related_objects
from django.utils.translation import get_language

from tequio.catalogue.queries.copies import find_written, keep_written
from tequio.catalogue.queries.datasets import has_rows
from tequio.lab.questions.models import Asking
from tequio.tables.query.keeping import Written

_TURNS: WeakValueDictionary[str, threading.Lock] = WeakValueDictionary()
_CHOOSING = threading.Lock()


def make_once(asking: Asking, what: object, make: Callable[[], bytes], *, visitor: str) -> bytes:
    """Return what `make` makes of a question; `what` is all else that it depends on. Who comes meanwhile waits for it.

    Nobody waits here for a visitor's SQL, which may be slow on purpose: the sandbox shares out those turns.
    """
    version = asking.version
    if not has_rows(version):
        return make()
    key = _name_drawing(asking, what)
    with _CHOOSING:
        turn = threading.Lock() if visitor and asking.sql else _TURNS.setdefault(key, threading.Lock())
    with turn:
        if not (written := find_written(version, key)):
            keep_written(version, key, written := Written(key, make()))
    return written.content


def _name_drawing(asking: Asking, what: object) -> str:
    """Rows never change; the words of their columns, of their dataset and of its place may be corrected."""
    version, dataset = asking.version, asking.version.dataset
    prefetch_related_objects([version], "columns")
    words = [(one.title, one.unit, one.role) for one in version.columns.all()]
    said = (version.public_id, dataset.title, dataset.jurisdiction.name, words, asking.query, what, get_language())
    return hashlib.sha256(repr(said).encode()).hexdigest()
