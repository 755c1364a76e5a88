"""Room for deep calls, such as those of templates, queries and imports (decision 0049)."""

from __future__ import annotations

from collections.abc import Callable


def reserve_stack[**P, T](function: Callable[P, T]) -> Callable[P, T]:
    """Return the same function, whose calls share one large block of stack. It also serves as a middleware.

    CPython keeps frames in blocks of 16 kB, and asks the kernel for one at every call across a block's end.
    A frame of just over 256 kB gets a block of twice that; what is never touched takes no memory.
    """

    def call(*args: P.args, **kwargs: P.kwargs) -> T:
        return function(*args, **kwargs)

    call.__code__ = call.__code__.replace(co_stacksize=2**15)
    return call
