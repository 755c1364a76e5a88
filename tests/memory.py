"""Spend no time on Python's own housekeeping: a pytest plugin, loaded first.

Python looks for rubbish seldom, and never among thousands of modules that stay. And it keeps the frames of a test's
calls in one large piece of memory: it takes them in pieces of 16 kB otherwise, and gives each back when it is empty, so
that a call on the border costs two system calls, each time.
"""

from __future__ import annotations

import atexit
import gc
import os
import sys
import sysconfig

import pytest

# Python's other allocator, on huge pages. It is read when a process starts: only those that share the tests get it.
ALLOCATOR = {"PYTHONMALLOC": "mimalloc", "MIMALLOC_ALLOW_LARGE_OS_PAGES": "1"}

gc.disable()
atexit.register(gc.unfreeze)  # some libraries complain of whatever is still there when Python ends


def pytest_cmdline_main(config: pytest.Config) -> int:
    """Run the session below a frame so large that all calls find room beside it."""
    others = config.pluginmanager.subset_hook_caller("pytest_cmdline_main", [sys.modules[__name__]])
    return others(config=config)


pytest_cmdline_main.__code__ = pytest_cmdline_main.__code__.replace(co_stacksize=2**17)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_setupnodes() -> None:
    """Choose the allocator of the processes that start now."""
    if sysconfig.get_config_var("WITH_MIMALLOC"):
        os.environ.update(ALLOCATOR)


def pytest_sessionstart() -> None:
    """Let what a test starts use the usual allocator, as on a site."""
    for name in ALLOCATOR if "PYTEST_XDIST_WORKER" in os.environ else ():
        os.environ.pop(name, None)


def pytest_collection_finish() -> None:
    """Leave what is there now out of every later search."""
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
    gc.enable()


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Do the same with what each file leaves alive: Tequio's worker makes a whole search after its jobs."""
    if nextitem and nextitem.path != item.path:
        gc.collect()
        gc.freeze()
