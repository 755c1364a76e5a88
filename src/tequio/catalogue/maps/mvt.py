"""Writing a Mapbox Vector Tile 2.1 of one layer: protocol buffers by hand, a column at a time.

A tile has tens of thousands of small numbers. Their bytes are looked up, and what is done for each is left to `map`.
"""

from __future__ import annotations

import math
import struct
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import chain, repeat
from operator import add
from typing import Any

MEDIA_TYPE = "application/vnd.mapbox-vector-tile"
EXTENT = 4096  # units of the side of a tile
POINT, LINE, AREA = 1, 2, 3
Spot = tuple[int, int]  # to the right, and down
_MOVE, _LINE_TO, _CLOSE = 1, 2, 7
_SHORT = 1 << 14  # numbers below it take two bytes at most
# What begins a field: its number, and how it is written. Of a tile, a layer, a feature and a value.
_LAYER = b"\x1a"
_VERSION, _NAME, _FEATURE, _KEY, _VALUE, _EXTENT = b"\x78", b"\x0a", b"\x12", b"\x1a", b"\x22", b"\x28"
_ID, _TAGS, _TYPE, _GEOMETRY = b"\x08", b"\x12", b"\x18", b"\x22"
_TEXT, _DOUBLE, _SIGNED, _TRUTH = b"\x0a", b"\x19", b"\x30", b"\x38"


def write_tile(name: str, ids: Sequence[int], shapes: Iterable[bytes], cells: Mapping[str, Sequence[Any]]) -> bytes:
    """Return a tile. Each feature has an id, what `write_points` or `write_shape` gave, and a cell in each column.

    The cells of a column are all texts, truths, floats or integers of 64 bits. None, NaN and infinity are left out.
    """
    tags, values = _write_tags(list(cells.values()), len(ids))
    heads = map(_list_heads(_TAGS).__getitem__, map(len, tags))
    features = list(map(b"".join, zip(repeat(_ID), _write_numbers(ids), heads, tags, shapes)))
    layer = [
        _VERSION + b"\x02",
        _write_fields(_NAME, [name.encode()]),
        _write_fields(_FEATURE, features),
        _write_fields(_KEY, [key.encode() for key in cells]),
        *values,
        _EXTENT + _write_number(EXTENT),
    ]
    return b"".join([_LAYER, _write_number(sum(map(len, layer))), *layer])


def write_points(across: Iterable[int], down: Iterable[int]) -> list[bytes]:
    """Return the shapes of features that are one point each, no farther from their tile than its side."""
    steps, starts = _list_steps(), _list_starts()
    return [starts[y][x] + steps[y] for x, y in zip(across, down, strict=True)]


def write_shape(kind: int, runs: Iterable[Sequence[Spot]]) -> bytes:
    """Return the shape of a feature: one run of points, its lines, or its rings, which are open and wound already."""
    steps, x, y = _list_steps(), 0, 0
    pieces = []
    for run in runs:
        moves = []
        for to_x, to_y in run:
            moves.append(steps[to_x - x] + steps[to_y - y])
            x, y = to_x, to_y
        if kind == POINT:
            pieces += [_write_number(len(run) << 3 | _MOVE), *moves]
        else:
            pieces += [bytes([1 << 3 | _MOVE]), moves[0], _write_number((len(run) - 1) << 3 | _LINE_TO), *moves[1:]]
        if kind == AREA:
            pieces.append(bytes([1 << 3 | _CLOSE]))
    geometry = b"".join(pieces)
    return _TYPE + bytes([kind]) + _list_heads(_GEOMETRY)[len(geometry)] + geometry


def _write_tags(columns: Sequence[Sequence[Any]], features: int) -> tuple[list[bytes], list[bytes]]:
    """Return the tags of each feature, and the values that they count: each once, those of a type together."""
    by_type: dict[type, list[tuple[bytes, Sequence[Any]]]] = defaultdict(list)
    for number, column in enumerate(columns):
        if (first := next((cell for cell in column if cell is not None), None)) is not None:
            is_odd = isinstance(first, float) and not math.isfinite(sum(filter(None, column)))
            finite = [cell if math.isfinite(cell or 0) else None for cell in column] if is_odd else column
            by_type[type(first)].append((_write_number(number), finite))
    pairs: list[Iterable[bytes]] = []
    values, count = [], _count_up().__next__
    for kind, alike in by_type.items():
        numbered: dict[Any, bytes] = defaultdict(count, {None: b""})
        for key, column in alike:
            found = list(map(numbered.__getitem__, column))
            pairs += [repeat(key) if all(found) else [one and key for one in found], found]
        del numbered[None]
        values.append(_write_values(kind, list(numbered)))
    return list(map(b"".join, zip(*pairs, strict=False))) if pairs else [b""] * features, values


def _write_values(kind: type, values: list[Any]) -> bytes:
    if kind is bool:
        return _write_fields(_VALUE, [_TRUTH + bytes([one]) for one in values])
    if kind is int:
        signed = _write_numbers([one << 1 ^ one >> 63 for one in values])
        return _write_fields(_VALUE, [_SIGNED + one for one in signed])
    if kind is float:
        doubles = struct.pack(f"<{len(values)}d", *values)
        fields = bytearray(_write_fields(_VALUE, [_DOUBLE + bytes(8)]) * len(values))
        for byte in range(8):
            fields[3 + byte :: 11] = doubles[byte::8]
        return bytes(fields)
    return _write_fields(_VALUE, list(map(str.encode, values)), _TEXT)


def _write_fields(start: bytes, contents: list[bytes], within: bytes = b"") -> bytes:
    """Return a field for each content, which may stand `within` a field of its own."""
    pieces = contents * 2
    pieces[::2] = map(_list_heads(start, within).__getitem__, map(len, contents))
    pieces[1::2] = contents
    return b"".join(pieces)


class _Heads(dict[int, bytes]):
    """What stands before a content, by its length. Those of short contents are kept."""

    def __init__(self, start: bytes, within: bytes) -> None:
        self.start, self.within = start, within

    def __missing__(self, length: int) -> bytes:
        inner = self.within and self.within + _write_number(length)
        head = self.start + _write_number(len(inner) + length) + inner
        if length < _SHORT:
            self[length] = head
        return head


@cache
def _list_heads(start: bytes, within: bytes = b"") -> _Heads:
    return _Heads(start, within)


def _write_number(number: int) -> bytes:
    """Return a varint: seven bits a byte, the lowest first."""
    return bytes([number]) if number < 0x80 else bytes([number & 0x7F | 0x80]) + _write_number(number >> 7)


def _write_numbers(numbers: Iterable[int]) -> list[bytes]:
    whole, begun = _list_short()
    return [
        whole[one]
        if one < _SHORT
        else begun[one % _SHORT] + (whole[rest] if (rest := one >> 14) < _SHORT else _write_number(rest))
        for one in numbers
    ]


def _count_up() -> Iterator[bytes]:
    """Yield the varints from 0 on."""
    whole, begun = _list_short()
    return chain(whole, chain.from_iterable(map(add, begun, repeat(rest)) for rest in whole[1:]))


@cache
def _list_short() -> tuple[list[bytes], list[bytes]]:
    """Return the varints of short numbers, and the same bits as the beginning of a longer one."""
    return [_write_number(one) for one in range(_SHORT)], [_write_number(one + _SHORT)[:2] for one in range(_SHORT)]


@cache
def _list_steps() -> list[bytes]:
    """Return the zigzag varint of each step of less than two sides; those backwards are counted from the end."""
    whole, _begun = _list_short()
    return whole[::2] + whole[::-2]


@cache
def _list_starts() -> list[list[bytes]]:
    """Return the shape of a point up to its second step, by that and by its first: it begins with their length."""
    steps, begun = _list_steps(), _TYPE + bytes([POINT]) + _GEOMETRY
    by_length = {n: [begun + bytes([1 + len(one) + n, 1 << 3 | _MOVE]) + one for one in steps] for n in (1, 2)}
    return [by_length[len(one)] for one in steps]
