"""From a file to actions, outside any transaction. What lies open on the way is in a folder that only we can read."""

from __future__ import annotations

import logging
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from itertools import islice
from pathlib import Path
from time import monotonic
from traceback import format_tb

from tequio.diagnostics.requests import actions, vocab
from tequio.diagnostics.requests.imports.cells import Unfit
from tequio.diagnostics.requests.imports.columns import ColumnFinder
from tequio.diagnostics.requests.imports.rows import RowReader
from tequio.diagnostics.requests.imports.tables import read_export
from tequio.diagnostics.requests.models import RequestImport
from tequio.diagnostics.requests.queries.counting import find_rules
from tequio.diagnostics.requests.sealing import open_matching, open_pieces, seal_matching
from tequio.diagnostics.requests.vocab import Failure, Stage
from tequio.diagnostics.requests.words import Sieve
from tequio.files import queries as files
from tequio.jobs.actions import give_way
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now

log = logging.getLogger("tequio.diagnostics")

_FOLDER = "requests-"
_Clock = Callable[[], datetime]


def read_import(
    waiting: RequestImport,
    path: Path | None = None,
    *,
    tell: Callable[[int], object] = int,
    clock: _Clock = now,
    finder: ColumnFinder | None = None,
) -> RequestImport:
    """Read a file of this machine, or else the sealed one, and `tell` how many rows were read so far.

    One that was begun before took its worker down, and is not tried again.
    """
    failure: str = Failure.INTERRUPTED
    question, finder = "", finder or ColumnFinder(open_matching(waiting.salt, waiting.matching))
    try:
        if batch := actions.begin_reading(batch=waiting, actor=SYSTEM, at=clock()):
            with _open_scratch(batch) as scratch:
                for count in _keep_export(batch, path or _unseal_export(batch, scratch), scratch, clock, finder):
                    tell(count)
            failure = ""
    except Unfit as unfit:
        failure = unfit.failure
        question = seal_matching(waiting.salt, finder.ask()) if failure in vocab.OF_COLUMNS else ""
    except Exception as error:  # its message may quote a cell: only where it happened is told
        where = "".join(format_tb(error.__traceback__))
        log.warning("import %s broke down with %s\n%s", waiting.public_id, type(error).__name__, where)
    finally:
        ended = actions.end_import(batch=waiting, failure=failure, actor=SYSTEM, at=clock(), question=question)
    clear_import(ended, clock)
    remove_scratches()
    return ended


def clear_import(batch: RequestImport, clock: _Clock = now) -> None:
    """Delete the rows of an import that failed or was undone, some at a time."""
    while actions.clear_rows(batch=batch, actor=SYSTEM, at=clock()):
        pass


def remove_scratches() -> None:
    """Remove what killed readings left on this machine."""
    for folder in files.incoming_folder().glob(f"{_FOLDER}*"):
        if not RequestImport.objects.filter(public_id=folder.name.removeprefix(_FOLDER), stage=Stage.READING).exists():
            shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def _open_scratch(batch: RequestImport) -> Iterator[Path]:
    folder = files.incoming_folder() / f"{_FOLDER}{batch.public_id}"
    folder.mkdir(mode=0o700)
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _unseal_export(batch: RequestImport, scratch: Path) -> Path:
    with files.open_held(batch.sealed) as sealed, (scratch / "export").open("wb") as plain:
        plain.writelines(open_pieces(batch.salt, sealed))
    return scratch / "export"


def _keep_export(batch: RequestImport, path: Path, scratch: Path, clock: _Clock, finder: ColumnFinder) -> Iterator[int]:
    place = batch.jurisdiction
    reader = RowReader(find_rules(place).secret, Sieve(batch.terms), place, place.day_of(clock()))
    rows = ((row, reader.sift_row(row, cells)) for row, cells in read_export(path, scratch, _Pause(), finder))
    while batch.is_moving and (some := list(islice(rows, vocab.AT_ONCE))):
        if batch.read + len(some) > vocab.MOST_ROWS:
            raise Unfit(Failure.TOO_LARGE)
        batch = actions.keep_rows(batch=batch, rows=some, actor=SYSTEM, at=clock())
        if not batch.taken and batch.read > vocab.MOST_UNTAKEN:
            raise Unfit(Failure.EMPTY)
        yield batch.read


class _Pause:
    """Gives other jobs a turn, at most five times a second."""

    next_at = 0.0

    def __call__(self) -> None:
        if monotonic() >= self.next_at:
            give_way()
            self.next_at = monotonic() + 0.2
