"""Returning freed memory to the system. GNU's C library keeps it, apart for each thread; others are left alone."""

from __future__ import annotations

import ctypes
import gc

_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD, _M_ARENA_MAX = -1, -3, -8  # mallopt(3)
_GAPS, _SMALLEST_BLOCK = 2 << 20, 32  # bytes; the first is about what mallinfo2(3) calls free once a site is loaded


def limit_spare_memory() -> None:
    """Let threads reuse what others freed, and large blocks, such as a photo's, go back at once. Forks inherit it."""
    if hasattr(library := ctypes.CDLL(None), "malloc_trim"):
        for option, value in ((_M_ARENA_MAX, 2), (_M_MMAP_THRESHOLD, 2 << 20), (_M_TRIM_THRESHOLD, 4 << 20)):
            library.mallopt(option, value)


def fill_heap_gaps() -> None:
    """Take, for good, the small gaps that loading left in the heap; call it before a fork.

    A child would put its first small blocks there, such as SQLite's schema, and copy a page for each gap.
    """
    if hasattr(library := ctypes.CDLL(None), "malloc_trim"):
        for _block in range(_GAPS // _SMALLEST_BLOCK):
            library.malloc(1)


def release_memory() -> None:
    """Return what some long work has left unused."""
    if gc.get_freeze_count():  # else the search would read the whole program
        gc.collect()
    if hasattr(library := ctypes.CDLL(None), "malloc_trim"):
        library.malloc_trim(0)
