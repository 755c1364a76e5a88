"""Spend no time on Python's own housekeeping: a pytest plugin, loaded first.

Python looks for rubbish seldom, and never among thousands of modules that stay. And it keeps the frames of a test's
calls in one large piece of memory: it takes them in pieces of 16 kB otherwise, and gives each back when it is empty, so
that a call on the border costs two system calls, each time.
"""

from __future__ import annotations

import atexit
import gc
import sys

import pytest

gc.disable()
atexit.register(gc.unfreeze)  # some libraries complain of whatever is still there when Python ends


def pytest_cmdline_main(config: pytest.Config) -> int:
    """Run the session below a frame so large that all calls find room beside it."""
    others = config.pluginmanager.subset_hook_caller("pytest_cmdline_main", [sys.modules[__name__]])
    return others(config=config)


pytest_cmdline_main.__code__ = pytest_cmdline_main.__code__.replace(co_stacksize=2**17)


def pytest_collection_finish() -> None:
    """Leave what is there now out of every later search."""
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
    gc.enable()
