"""A forked child shares its parent's memory."""

import platform
import subprocess
import sys

import pytest

# Leaves a small gap in each of 2,000 pages, and prints how many pages a child copies to allocate as many small blocks.
_FORK = """
import ctypes, os, resource, sys
from tequio.kit.memory import fill_heap_gaps
library = ctypes.CDLL(None)
library.malloc.restype = ctypes.c_void_p
for gap, _kept in [(library.malloc(200), library.malloc(4000)) for _page in range(2000)]:
    library.free(ctypes.c_void_p(gap))
if sys.argv[1:]:
    fill_heap_gaps()
if not os.fork():
    before = resource.getrusage(resource.RUSAGE_SELF).ru_minflt
    for _block in range(2000):
        library.malloc(200)
    print(resource.getrusage(resource.RUSAGE_SELF).ru_minflt - before)
"""


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="other C libraries are left alone")
def test_a_child_copies_no_page_for_the_gaps_in_its_parents_heap() -> None:
    left, filled = (int(subprocess.check_output([sys.executable, "-c", _FORK, *fill])) for fill in ([], ["fill"]))

    assert left > 4 * filled
