"""Telling how far long work has come: a bar on a terminal, a line per step anywhere else."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from rich.progress import Progress as Bars
    from rich.progress import TaskID


class Progress(Protocol):
    """Whoever works says what it is at and how far: `progress("Copying files", 3, 120)`; total 0 is unknown.

    What stands before a colon is the stage, which has one bar; what stands after it is only shown in passing.
    """

    def __call__(self, what: str, done: int = 0, total: int = 0, /) -> None: ...


def silent(what: str, done: int = 0, total: int = 0, /) -> None:
    """Say nothing."""


@contextmanager
def show_progress(*, quiet: bool = False) -> Iterator[Progress]:
    """Show progress on standard error while the work lasts."""
    if quiet:
        yield silent
    elif sys.stderr.isatty():
        from rich.console import Console
        from rich.progress import BarColumn, TextColumn, TimeElapsedColumn
        from rich.progress import Progress as Bars

        stage, count = TextColumn("{task.description}"), TextColumn("{task.fields[count]}")
        with Bars(stage, BarColumn(), count, TimeElapsedColumn(), console=Console(stderr=True)) as bars:
            yield _Drawn(bars)
    else:
        yield _Printed()


class _Drawn:
    def __init__(self, bars: Bars) -> None:
        self.bars = bars
        self.tasks: dict[str, TaskID] = {}

    def __call__(self, what: str, done: int = 0, total: int = 0, /) -> None:
        stage = what.split(":")[0]
        if stage not in self.tasks:
            self.tasks[stage] = self.bars.add_task(what, total=total or None, count="")
        count = f"{done}/{total}" if total else ""
        self.bars.update(self.tasks[stage], description=what, completed=done, total=total or None, count=count)


class _Printed:
    def __init__(self) -> None:
        self.said: set[str] = set()

    def __call__(self, what: str, done: int = 0, total: int = 0, /) -> None:
        stage = what.split(":")[0]
        if stage not in self.said:
            self.said.add(stage)
            sys.stderr.write(f"{stage}…\n")
            sys.stderr.flush()
