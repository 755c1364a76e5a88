"""How the demo tells training: the sum of what its subjects tell."""

from __future__ import annotations

from collections.abc import Callable

TELLERS: dict[str, Callable[..., None]] = {
}
