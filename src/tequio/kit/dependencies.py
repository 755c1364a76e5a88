"""What a result was made from: the queries that were run for it, and how long the time that it read holds."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from math import inf
from typing import Any

# A query with its parameters, packed; the tables that it names; and the hash of the rows that it brought.
# A page pickles and unpickles hundreds, which takes a named tuple several times as long.
Read = tuple[bytes, frozenset[str], bytes]


@dataclass
class Dependencies:
    """A result holds while each of its `reads` brings the same rows, and not past `until`, a POSIX time."""

    reads: list[Read] = field(default_factory=list)
    until: float = inf
    # What the results inside one another have learned of the database, until one of them writes.
    shared: dict[Any, Any] = field(default_factory=dict)


current: ContextVar[Dependencies | None] = ContextVar("dependencies", default=None)


@contextmanager
def collect() -> Iterator[Dependencies]:
    """Collect what a block depends on. A block around it depends on that too."""
    found = Dependencies(shared=outer.shared if (outer := current.get()) else {})
    token = current.set(found)
    try:
        yield found
    finally:
        current.reset(token)
        depend_on(found.reads, until=found.until)


@contextmanager
def ignore() -> Iterator[None]:
    """Let nothing depend on what a block reads."""
    token = current.set(None)
    try:
        yield
    finally:
        current.reset(token)


def depend_on(reads: Iterable[Read] = (), *, until: float = inf) -> None:
    """Add to what the result that is being made depends on, if there is one."""
    if found := current.get():
        found.until = min(found.until, until)
        found.reads += reads


def forbid_caching() -> None:
    """Say that the result depends on something else, such as a cookie, a folder or chance."""
    depend_on(until=-inf)


def is_cacheable() -> bool:
    """Tell whether a result is being made that may still be cached."""
    found = current.get()
    return found is not None and found.until > -inf
