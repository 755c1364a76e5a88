"""What the command line asks of this room: the search's index, the tally and the download, made again."""

from __future__ import annotations

from tequio.kit import clock
from tequio.portal import dataset, index, tally


def rebuild_search() -> int:
    """Make the index again from what is public, and return how many things are found."""
    return index.rebuild()


def lacks_index() -> bool:
    """Tell whether the index was never made, or only half of it came back with a backup."""
    return index.is_lacking()


def discard_download() -> None:
    """Delete the kept download of everything; whoever asks next has it written again."""
    dataset.discard_download()


def count_commitments() -> None:
    """Make the tally of all places where there is none, so that no visitor has to wait for it."""
    tally.fill_if_empty(clock.now())
