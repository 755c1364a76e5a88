"""Spend no time on Python's own housekeeping: a pytest plugin, named before all others.

Python looks for rubbish seldom, and never among thousands of modules that stay. And it keeps the frames of a test's
calls in one large piece of memory: it takes them in pieces of 16 kB otherwise, and gives each back when it is empty, so
that a call on the border costs two system calls, each time.
"""

from __future__ import annotations

import atexit
import gc
from collections.abc import Callable
from functools import partial

import pytest

from tests import allocator

allocator.keep_from_children()
gc.disable()
atexit.register(gc.unfreeze)  # some libraries complain of whatever is still there when Python ends


def _with_room(run: Callable[[], None]) -> None:
    """Run something; this function asks for so much room that the calls below it find theirs beside it."""
    run()


_with_room.__code__ = _with_room.__code__.replace(co_stacksize=2**17)


def pytest_itemcollected(item: pytest.Item) -> None:
    """Give the test room."""
    item.runtest = partial(_with_room, item.runtest)


def pytest_collection_finish() -> None:
    """Leave what is there now out of every later search."""
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
    gc.enable()
