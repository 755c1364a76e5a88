"""How a witness hears that it is to stop: SIGTERM or Ctrl-C.

A handler runs between any two steps of the main thread, so it takes no lock: `threading.Event.set` would wait for
ever for the one that `wait` holds.
"""

from __future__ import annotations

import math
import signal
import time
from types import FrameType
from typing import Self

LOOK = 0.1  # seconds between two looks at whether it was told


class Stop:
    """Hears the signals inside a `with`, and then leaves them to whoever heard them before."""

    is_told = False

    def __enter__(self) -> Self:
        self._before = {one: signal.signal(one, self._hear) for one in (signal.SIGTERM, signal.SIGINT)}
        return self

    def __exit__(self, *_error: object) -> None:
        for one, handler in self._before.items():
            signal.signal(one, handler)

    def _hear(self, _number: int, _frame: FrameType | None) -> None:
        self.is_told = True

    def wait(self, seconds: float = math.inf) -> bool:
        """Let so many seconds pass, unless it is told to stop; tell whether it was."""
        last = time.monotonic() + seconds
        while not self.is_told and (left := last - time.monotonic()) > 0:
            time.sleep(min(LOOK, left))
        return self.is_told
