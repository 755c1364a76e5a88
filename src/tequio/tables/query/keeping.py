"""Answers that are kept in memory, up to so many bytes."""

from __future__ import annotations

import threading
from collections import OrderedDict
from dataclasses import dataclass
from typing import Protocol


class _Sized(Protocol):
    @property
    def size(self) -> int: ...


@dataclass(frozen=True)
class Written:
    """An answer as it is sent, and its ETag."""

    tag: str
    content: bytes

    @property
    def size(self) -> int:
        """Its bytes in memory, about."""
        return len(self.content) + 1_000


class Kept[Result: _Sized]:
    """Answers by version and question, the least recently used of which go first."""

    def __init__(self, most: int) -> None:
        self._most = most
        self._size = 0
        self._lock = threading.Lock()
        self._results: OrderedDict[tuple[str, str], Result] = OrderedDict()

    def get(self, key: tuple[str, str]) -> Result | None:
        """Return an answer, if it is kept."""
        with self._lock:
            found = self._results.get(key)
            if found is not None:
                self._results.move_to_end(key)
            return found

    def add(self, key: tuple[str, str], result: Result) -> None:
        """Keep an answer, unless it would take a quarter of the room."""
        if (size := _weigh(key, result)) > self._most // 4:
            return
        with self._lock:
            if key in self._results:
                return
            self._results[key] = result
            self._size += size
            while self._size > self._most:
                self._size -= _weigh(*self._results.popitem(last=False))

    def list_versions(self) -> set[str]:
        """Return the versions of which something is kept."""
        with self._lock:
            return {name for name, _question in self._results}

    def drop(self, name: str) -> None:
        """Keep nothing of a version."""
        with self._lock:
            for key in [key for key in self._results if key[0] == name]:
                self._size -= _weigh(key, self._results.pop(key))


def _weigh(key: tuple[str, str], result: _Sized) -> int:
    return len(key[1]) + result.size
