"""How the demo tells the lab: the sum of its subjects' tellers."""

from __future__ import annotations

from collections.abc import Callable

from tequio.lab.initiatives import demo as initiatives

TELLERS: dict[str, Callable[..., None]] = {
    **initiatives.TELLERS,
}
