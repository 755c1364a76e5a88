"""Reads the sheets of an old workbook (.xls, BIFF), which a child has taken apart: see xlschild.py.

The child reads with xlrd, which tells number formats, errors and hidden rows; python-calamine tells none of them.
"""

from __future__ import annotations

import marshal
import os
import struct
import subprocess
import sys
import tempfile
import weakref
from collections.abc import Iterator
from contextlib import ExitStack
from itertools import compress, islice
from pathlib import Path
from typing import Any

from tequio.kit import serial
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading import formats
from tequio.tables.reading.formats import Format
from tequio.tables.reading.grid import MOST_SURVEYED, Grid, GridSeen, Tab, Top, narrow
from tequio.tables.reading.layout import Span
from tequio.tables.reading.package import too_big
from tequio.tables.reading.runs import Stretch, as_grid, gather
from tequio.tables.reading.sniffing import unread_xls
from tequio.tables.reading.stored import Stored

_MEMORY = 1_000_000_000
_SECONDS = 8  # of processor, and one more for each _PER_SECOND bytes of the file
_PER_SECOND = 250_000
_MOST_SPANS = 200_000


class Xls:
    """An old workbook; close it."""

    def __init__(self, path: Path, limits: Limits = DEFAULT) -> None:
        self.limits = limits
        self._open = ExitStack()
        weakref.finalize(self, self._open.close)  # for those who look at a header and never read the rows
        self._file = self._open.enter_context(tempfile.TemporaryFile())  # noqa: SIM115
        said = self._run_child(path)
        self._sheets, self._from_1904 = said["sheets"], said["from_1904"]
        self.tabs = [Tab(number, *sheet[:2]) for number, sheet in enumerate(self._sheets, start=1)]
        self._ways: dict[int | str, tuple[str, Format]] = {
            key: ("n", formats.built_in(key) if key in serial.BUILT_IN else formats.read_format(code))
            for key, code in said["codes"].items()
        }
        self._ways |= {kind: (kind, formats.PLAIN) for kind in ["text", "b", "e"]}

    def close(self) -> None:
        """Remove what the child wrote."""
        self._open.close()

    def _run_child(self, path: Path) -> dict[str, Any]:
        """Return what the workbook holds. Nothing of our environment reaches the child but where modules are found."""
        size = path.stat().st_size
        if size > self.limits.most_unpacked:
            raise too_big()
        bounds = [_MEMORY, _SECONDS + size // _PER_SECOND, self.limits.most_cells, self.limits.most_unpacked]
        done = subprocess.run(  # noqa: S603 (our own module)
            [sys.executable, "-P", "-m", "tequio.tables.reading.xlschild", str(path.resolve()), *map(str, bounds)],
            stdin=subprocess.DEVNULL, stdout=self._file, stderr=subprocess.DEVNULL, check=False,
            env={"PYTHONPATH": os.pathsep.join(filter(None, sys.path)), "PYTHONUTF8": "1"},
        )  # fmt: skip
        if done.returncode:
            raise unread_xls()
        end = os.fstat(self._file.fileno()).st_size - 8
        [begin] = struct.unpack("<Q", os.pread(self._file.fileno(), 8, end))
        said = self._load(begin, end - begin)
        if said == "encrypted":
            raise Unreadable("encrypted", _("The file is protected with a password. Save it without one."))
        if isinstance(said, str):
            raise too_big() if said == "too-big" else unread_xls()
        return dict(said)

    def _load(self, begin: int, size: int) -> Any:
        return marshal.loads(os.pread(self._file.fileno(), size, begin))  # noqa: S302 (our own child wrote it)

    def tops(self, count: int) -> dict[Tab, Top | None]:
        """Return the first rows of each sheet; None for those that are not looked at."""
        found: dict[Tab, Top | None] = dict.fromkeys(self.tabs)
        for tab in self.tabs[:MOST_SURVEYED]:
            found[tab] = [(number, narrow(cells)) for number, cells in islice(self.rows(tab, GridSeen()), count)]
        return found

    def rows(self, tab: Tab, seen: GridSeen) -> Grid:
        """Yield the rows of a sheet that hold something."""
        return as_grid(self.stretches(tab, seen))

    def stretches(self, tab: Tab, seen: GridSeen) -> Iterator[Stretch]:
        """Yield the same rows, many at once."""
        blocks, hidden, merged, links, painted = self._sheets[tab.number - 1][2:]
        if len(merged) > _MOST_SPANS:
            raise too_big()
        for top, below, left, after in merged:
            if top < below and left < after:
                seen.spans.setdefault(top + 1, []).append(Span(top + 1, left, below, after - 1))
        seen.marks.hidden_columns.update(hidden)
        seen.marks.colours.painted = painted
        seen.links.is_expected = bool(links)
        for *corners, address in links:
            seen.links.add(Span(*corners), address)
        stored = Stored(seen, self._from_1904)
        for begin, size in blocks:
            numbers, given, marks = self._load(begin, size)
            for mark in marks:
                seen.marks.add(*mark)
            columns = []
            for column, (texts, keys) in enumerate(given):
                distinct = set(compress(keys, texts))
                ways = [self._ways.get(key, ("n", formats.PLAIN)) for key in (keys if len(distinct) > 1 else distinct)]
                columns.append(stored.read_column(texts, ways, numbers, column) if ways else texts)
            yield from gather(numbers, columns)
