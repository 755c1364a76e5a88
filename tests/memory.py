"""Spend no time on Python's own housekeeping: a pytest plugin, loaded first.

Python looks for rubbish seldom, and never among thousands of modules that stay. And it keeps the frames of a test's
calls in one large piece of memory: it takes them in pieces of 16 kB otherwise, and gives each back when it is empty, so
that a call on the border costs two system calls, each time.
"""

from __future__ import annotations

import atexit
import fcntl
import gc
import os
import sys
from collections.abc import Generator, Iterator
from typing import Any
from unittest.mock import patch

import pytest

from tests.warm import ALLOCATORS

gc.disable()
atexit.register(gc.unfreeze)  # some libraries complain of whatever is still there when Python ends


def pytest_cmdline_main(config: pytest.Config) -> int:
    """Run the session below a frame so large that all calls find room beside it."""
    others = config.pluginmanager.subset_hook_caller("pytest_cmdline_main", [sys.modules[__name__]])
    return others(config=config)


pytest_cmdline_main.__code__ = pytest_cmdline_main.__code__.replace(co_stacksize=2**17)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_setupnodes() -> None:
    """Choose the allocators of the processes that share the tests."""
    os.environ.update(ALLOCATORS)


def pytest_sessionstart() -> None:
    """Let what a test starts use the usual allocators, as on a site."""
    for name in ALLOCATORS if "PYTEST_XDIST_WORKER" in os.environ else ():
        os.environ.pop(name, None)


@pytest.fixture(scope="session", autouse=True)
def memory_kept() -> Iterator[None]:
    """Give no memory back after a job or a download: the next test would ask for it again."""
    with patch("tequio.jobs.worker.release_memory"), patch("tequio.web.keeper.release_memory"):
        yield


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator[None, Any, Any]:
    """Let one process rewrite the assertions of a file, while the others wait for its bytecode."""
    if not isinstance(collector, pytest.Module):
        return (yield)
    with collector.path.open() as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        return (yield)


def pytest_collection_finish() -> None:
    """Leave what is there now out of every later search."""
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
    gc.enable()


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Do the same with what each file leaves alive."""
    if nextitem and nextitem.path != item.path:
        gc.collect()
        gc.freeze()
