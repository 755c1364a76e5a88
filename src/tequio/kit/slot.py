"""A place where a lower room lets a higher one speak. Rooms fill the slots below them in their `slots.py`."""

from __future__ import annotations

from collections.abc import Callable, Iterator


class Slot[**P, T]:
    """An ordered list of functions of one signature; asking it gives the answer of each."""

    def __init__(self, name: str) -> None:
        self.name = name
        self._fillers: list[Callable[P, T]] = []
        self._apps: dict[Callable[P, T], str] = {}
        self._last: list[Callable[P, T]] = []

    def fill(self, *fillers: Callable[P, T]) -> None:
        """Set who speaks here, replacing whoever did."""
        self._fillers, self._last = list(fillers), []

    def add(self, *fillers: Callable[P, T]) -> None:
        """Let more speak here, after those who already do."""
        self._fillers = sorted([*self._fillers, *fillers], key=lambda one: one in self._last)

    def add_last(self, filler: Callable[P, T]) -> None:
        """Add one that seldom has the answer, behind all that come later too: a lazy caller mostly stops before it."""
        self._last.append(filler)
        self.add(filler)

    def add_if_used(self, filler: Callable[P, T], app: str = "") -> None:
        """Add one that has nothing to say while its app (or that `app`) is off or has no rows: then it is not asked."""
        self.add(filler)
        self._apps[filler] = app or filler.__module__.split(".")[1]

    def __iter__(self) -> Iterator[Callable[P, T]]:
        if not self._apps:
            return iter(self._fillers)
        unused = set[str]().union(*unused_apps.ask({*self._apps.values()}))
        return (one for one in self._fillers if self._apps.get(one) not in unused)

    def ask(self, *args: P.args, **kwargs: P.kwargs) -> list[T]:
        """Return the answers from the ground up."""
        return [filler(*args, **kwargs) for filler in self]

    def ask_lazily(self, *args: P.args, **kwargs: P.kwargs) -> Iterator[T]:
        """Yield the same answers one by one, for a caller that may not need them all."""
        return (filler(*args, **kwargs) for filler in self)


# Given the names of some apps, answers those that are switched off or have no rows.
unused_apps: Slot[[set[str]], set[str]] = Slot("kit.unused_apps")
