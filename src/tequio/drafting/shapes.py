"""A paragraph's plain words beside its shape: how one follows from the other."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from tequio.drafting.vocab import Line, Style
from tequio.paper import richtext
from tequio.paper.manuscripts import shaping
from tequio.paper.richtext import PictureLine, Run

_SIGN = re.compile(r"[*^~\[]")
_BLANKS = re.compile(" {2,}")


def shape_line(line: Line) -> Line:
    """Return a line with the words that its shape says; one that turns out to be plain has no shape."""
    if picture := find_picture(line):
        words = picture.text + (picture.credit and f" ({picture.credit})")
        return replace(line, text=words, shaped=richtext.write_picture(picture))
    cells = [_tidy_runs(cell) for cell in parse_cells(line)]
    is_plain = all(run == Run(run.text) for cell in cells for run in cell)
    shaped = "" if is_plain else "\t".join(map(richtext.write_runs, cells))
    return replace(line, text="\t".join(map(shaping.spell_cell, cells)), shaped=shaped)


def _tidy_runs(runs: Iterable[Run]) -> tuple[Run, ...]:
    """Give what is raised or lowered its own letters where it has some: m² stays m² wherever it is copied to.

    Addresses are in ASCII, as they come back from a file.
    """
    found = []
    for run in runs:
        spelled = richtext.spell_words([Run("x"), run])[1:] if run.shift else run.text
        has_letters = spelled != run.text and len(spelled) == len(run.text) and not run.text.isalpha()
        kept = replace(run, text=spelled, shift=0) if has_letters else run
        found.append(replace(kept, address=richtext.encode_address(run.address), footnote=_tidy_runs(run.footnote)))
    return tuple(replace(run, text=_BLANKS.sub(" ", run.text)) for run in shaping.trim_runs(found))


def parse_cells(line: Line) -> list[tuple[Run, ...]]:
    """Return the runs of each cell of a line that is no picture; only a row has several."""
    if line.shaped:
        return [richtext.parse_line(cell) for cell in line.shaped.split("\t")]
    return [(Run(cell),) for cell in line.text.split("\t")]


def write_cells(line: Line) -> list[str]:
    """Return each cell of a line in the notation: in plain words, a star stays a star."""
    if line.shaped or not may_shape(line.text):
        return (line.shaped or line.text).split("\t")
    return list(map(richtext.escape_text, line.text.split("\t")))


def may_shape(typed: str) -> bool:
    """Say whether what was typed has a sign of the notation. Without one, a backslash in it is a backslash."""
    return bool(_SIGN.search(typed))


def find_picture(line: Line) -> PictureLine | None:
    """Return the picture that a line is, if it is one."""
    return richtext.parse_picture(line.shaped) if line.style == Style.PICTURE else None


def rename_pictures(lines: Iterable[Line], references: Mapping[str, str]) -> list[Line]:
    """Return lines in which some pictures have another reference."""
    return [
        replace(one, shaped=shaping.rename_pictures(one.shaped, references)) if one.style == Style.PICTURE else one
        for one in lines
    ]


def spell_with_addresses(line: Line) -> str:
    """Return the words of a line and after them where its links lead, so that a change of either is seen."""
    if "](" not in line.shaped or line.style == Style.PICTURE:
        return line.text
    addresses = dict.fromkeys(address for cell in parse_cells(line) for address in _list_addresses(cell))
    return " ".join([line.text, *(f"({address})" for address in addresses)])


def _list_addresses(runs: Sequence[Run]) -> Iterator[str]:
    for run in runs:
        yield from [run.address] if run.address else _list_addresses(run.footnote)
