"""Lend the processes that share the tests Debian's mimalloc: they ask for pages a tenth faster.

What a test starts (a server, a command, a browser) takes its memory as it does on a site.
"""

from __future__ import annotations

import os
from ctypes.util import find_library

from tests.debian import install

_LENT = {"LD_PRELOAD": "libmimalloc.so.2", "MIMALLOC_LARGE_OS_PAGES": "1", "PYTHONMALLOC": "malloc"}


def lend() -> dict[str, str]:
    """Return what to add to pytest's environment: nothing where it is missing, or the shell has made its choice."""
    if _LENT.keys() & os.environ.keys():
        return {}
    if not find_library("mimalloc"):
        install("libmimalloc2.0")
    return _LENT if find_library("mimalloc") == _LENT["LD_PRELOAD"] else {}


def keep_from_children() -> None:
    """Take it out of the environment of a process that runs tests, which has loaded it by now."""
    if "PYTEST_XDIST_WORKER" in os.environ and _LENT.items() <= os.environ.items():
        for name in _LENT:
            del os.environ[name]
