"""No depth of calls is dearer than another."""

import resource
from concurrent.futures import ThreadPoolExecutor

from tequio.kit.stack import reserve_stack


def descend(depth):
    for _time in range(200 if depth else 0):
        descend(0)
    return depth and 1 + descend(depth - 1)


def count_faults(depth):
    before = resource.getrusage(resource.RUSAGE_THREAD).ru_minflt
    assert descend(depth) == depth
    return resource.getrusage(resource.RUSAGE_THREAD).ru_minflt - before


def test_deep_calls_do_not_ask_the_kernel_each_time():
    with ThreadPoolExecutor() as pool:  # a test's own thread has a reserve already
        assert pool.submit(reserve_stack(count_faults), depth=600).result() < 200
