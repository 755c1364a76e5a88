"""Copies the records of a JSON file one to a line, by its bytes alone: for jsonfast.py, which verifies each line.

A cut that falls inside a text leaves two lines that are no records, and so is never believed.
"""

from __future__ import annotations

import codecs
import re
from dataclasses import dataclass
from typing import BinaryIO

_PIECE = 1 << 20
_HEAD = 1 << 16  # bytes within which the list of records begins
_BEGIN = re.compile(rb"\[[ \t\r\n]*(?=\{)")
_END = re.compile(rb"\}[ \t\r\n]*\]")
_BETWEEN = re.compile(rb"\}[ \t]*,[ \t]*\{")
_ONE_LINE = bytes.maketrans(b"\r\n", b"\t\t")  # as blank between values, and as forbidden in a text


@dataclass(frozen=True)
class Cut:
    """How many lines were written, and what stands in the file before the first record and behind the last."""

    lines: int
    head: bytes = b""
    tail: bytes = b""


def copy_lines(source: BinaryIO, target: BinaryIO) -> Cut | None:
    """Copy a file that has a record a line; None if it has what DuckDB takes for blank, and JSON does not."""
    lines, last = 0, b"\n"
    piece = source.read(_PIECE).removeprefix(codecs.BOM_UTF8)
    while piece:
        if b"\v" in piece or b"\f" in piece:
            return None
        target.write(piece)
        lines, last = lines + piece.count(b"\n"), piece[-1:]
        piece = source.read(_PIECE)
    return Cut(lines + (last != b"\n"))


def cut_list(source: BinaryIO, target: BinaryIO) -> Cut | None:
    """Copy the records of the list that is still open a little way into the file, or else of the first."""
    held = source.read(_HEAD)
    closed = max((one.end() for one in _END.finditer(held)), default=0)
    begin = _BEGIN.search(held, closed) or _BEGIN.search(held)
    if begin is None:
        return None
    head, held, lines = held[: begin.end()], held[begin.end() :], 1
    while not (end := _END.search(held)):
        last = held.rfind(b"}")  # what follows it tells whether a record ends there, or the list
        place = last if last >= 0 else len(held)
        lines += _write_records(held[:place], target)
        piece = source.read(_PIECE)
        if not piece or len(held) - place > _PIECE:
            return None
        held = held[place:] + piece
    lines += _write_records(held[: end.start() + 1], target)
    tail = held[end.start() + 1 :] + source.read(_PIECE)
    return None if source.read(1) else Cut(lines, head, tail)


def _write_records(piece: bytes, target: BinaryIO) -> int:
    parted, cuts = _BETWEEN.subn(b"}\n{", piece.translate(_ONE_LINE))
    target.write(parted)
    return cuts
