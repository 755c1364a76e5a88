"""Writing a Mapbox Vector Tile 2.1 of one layer: protocol buffers by hand.

Points are many, so nothing is done for each but to number its cells. All their features get the same length, since a
varint may end in groups of zero bits; then they are written a *lane* at a time: the same byte of every feature.

The cells of a column are all texts, truths, floats or integers of 64 bits. None, NaN and infinity are left out.
"""

from __future__ import annotations

import math
import struct
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from io import BytesIO
from itertools import count
from typing import Any

MEDIA_TYPE = "application/vnd.mapbox-vector-tile"
EXTENT = 4096  # units of the side of a tile
POINT, LINE, AREA = 1, 2, 3
Spot = tuple[int, int]  # to the right, and down
Cells = Mapping[str, Sequence[Any]]  # by column
_MOVE, _LINE_TO, _CLOSE = 1, 2, 7
_SAMPLE = 1_000  # cells
_LEFT_OUT = -1  # the number of a cell without a value
# What begins a field: its number, and how it is written. Of a tile, a layer, a feature and a value.
_LAYER = b"\x1a"
_VERSION, _NAME, _FEATURE, _KEY, _VALUE, _EXTENT = b"\x78", b"\x0a", b"\x12", b"\x1a", b"\x22", b"\x28"
_ID, _TAGS, _TYPE, _GEOMETRY = b"\x08", b"\x12", b"\x18", b"\x22"
_TEXT, _DOUBLE, _SIGNED, _TRUTH = b"\x0a", b"\x19", b"\x30", b"\x38"
_ONE_POINT = _TYPE + bytes([POINT]) + _GEOMETRY + bytes([5, 1 << 3 | _MOVE])  # and two steps of two bytes
Lane = bytes | int  # a byte of each feature, or the one that all have


def write_points(name: str, ids: Sequence[int], across: Sequence[int], down: Sequence[int], cells: Cells) -> bytes:
    """Return a tile of points, none farther from it than its side. Ids are below 2^28."""
    columns, values, most = _number_cells(cells)
    tags: list[Lane] = []
    gaps: dict[int, bytes] = {}  # of a lane of tags: 255 for the features that do without it
    for key, numbers in columns.items():
        packed = _pack(numbers)
        pair = [*_write_number(key), *_spread(packed, most)]
        if 255 in (gap := packed[3::4]):
            gaps |= dict.fromkeys(range(len(tags), len(tags) + len(pair)), gap)
        tags += pair
    steps = [lane for axis in (across, down) for lane in _spread(_pack(axis), 2 * EXTENT, is_signed=True)]
    lacking = [one // 255 for one in map(sum, zip(*gaps.values(), strict=True))]
    body = [*_ID, *_spread(_pack(ids), max(ids)), *_ONE_POINT, *steps, *_TAGS, *_measure(tags, lacking), *tags]
    lanes = [*_FEATURE, *_measure(body, lacking), *body]
    features = _weave(lanes, len(ids))
    if gaps:
        # With its gap as a second byte, what is to go is a letter that Latin-1 has not.
        wide = bytearray(2 * len(features))
        wide[::2] = features
        for lane, gap in gaps.items():
            wide[2 * (len(lanes) - len(tags) + lane) + 1 :: 2 * len(lanes)] = gap
        features = wide.decode("utf-16-le").encode("latin-1", "ignore")
    return _write_layer(name, features, cells, values)


def write_shapes(name: str, ids: Sequence[int], shapes: Sequence[bytes], cells: Cells) -> bytes:
    """Return a tile of what `write_shape` gave."""
    columns, values, _most = _number_cells(cells)
    keys, features = [_write_number(key) for key in columns], []
    for number, shape, *row in zip(ids, shapes, *columns.values(), strict=True):
        tags = b"".join([key + _write_number(one) for key, one in zip(keys, row, strict=True) if one != _LEFT_OUT])
        features.append(_ID + _write_number(number) + shape + _TAGS + _write_number(len(tags)) + tags)
    return _write_layer(name, _write_fields(_FEATURE, features), cells, values)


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
    return _TYPE + bytes([kind]) + _GEOMETRY + _write_number(len(geometry)) + geometry


def _write_layer(name: str, features: bytes, keys: Iterable[str], values: list[bytes]) -> bytes:
    begun = _VERSION + b"\x02" + _write_fields(_NAME, [name.encode()]) + _EXTENT + _write_number(EXTENT)
    layer = [begun, features, _write_fields(_KEY, [key.encode() for key in keys]), *values]
    return b"".join([_LAYER, _write_number(sum(map(len, layer))), *layer])


def _number_cells(cells: Cells) -> tuple[dict[int, Sequence[int]], list[bytes], int]:
    """Return the number of each cell's value, by that of its column; the values; and how many they are.

    Equal values are written once, as the specification advises, but for a column in which hardly any repeats.
    """
    by_type: dict[type, dict[int, Sequence[Any]]] = defaultdict(dict)
    columns: dict[int, Sequence[int]] = {}
    values, written = [], 0
    for key, column in enumerate(map(_keep_finite, cells.values())):
        if _is_varied(column):
            columns[key] = range(written, written := written + len(column))
            values.append(_write_values(type(column[0]), column))
        elif (first := _find_value(column)) is not None:
            by_type[type(first)][key] = column
    counter = count(written)
    for kind, alike in by_type.items():
        numbered: dict[Any, int] = defaultdict(counter.__next__, {None: _LEFT_OUT})
        columns |= {key: list(map(numbered.__getitem__, column)) for key, column in alike.items()}
        del numbered[None]
        values.append(_write_values(kind, list(numbered)))
    return dict(sorted(columns.items())), values, next(counter)


def _find_value(column: Sequence[Any]) -> Any:
    return next((cell for cell in column if cell is not None), None)


def _keep_finite(column: Sequence[Any]) -> Sequence[Any]:
    is_odd = isinstance(_find_value(column), float) and not math.isfinite(sum(filter(None, column)))
    return [cell if math.isfinite(cell or 0) else None for cell in column] if is_odd else column


def _is_varied(column: Sequence[Any]) -> bool:
    """Whether a long column lacks no value, and hardly repeats one in its beginning."""
    return len(set(column[:_SAMPLE])) >= _SAMPLE * 0.995 and None not in column


def _write_values(kind: type, values: Sequence[Any]) -> bytes:
    if kind is bool:
        return _write_fields(_VALUE, [_TRUTH + bytes([one]) for one in values])
    if kind is float:
        doubles = struct.pack(f"<{len(values)}d", *values)
        return _weave([*_VALUE, 9, *_DOUBLE, *(doubles[byte::8] for byte in range(8))], len(values))
    if kind is int:
        signed = [one << 1 ^ one >> 63 for one in values]
        if (most := max(signed)) >> 28:
            return _write_fields(_VALUE, [_SIGNED + _write_number(one) for one in signed])
        lanes = _spread(_pack(signed), most)
        return _weave([*_VALUE, 1 + len(lanes), *_SIGNED, *lanes], len(values))
    return _write_fields(_VALUE, list(map(str.encode, values)), _TEXT)


def _write_fields(start: bytes, contents: list[bytes], within: bytes = b"") -> bytes:
    """Return a field for each content, which may stand `within` a field of its own."""
    lengths, heads = list(map(len, contents)), {}
    for length in set(lengths):
        inner = within and within + _write_number(length)
        heads[length] = start + _write_number(len(inner) + length) + inner
    pieces = contents * 2
    pieces[::2], pieces[1::2] = map(heads.__getitem__, lengths), contents
    (joined := BytesIO()).writelines(pieces)  # `join` would take 80 bytes of memory for each
    return joined.getvalue()


def _write_number(number: int) -> bytes:
    """Return a varint: seven bits a byte, the lowest first; the eighth says that more follow."""
    return bytes([number]) if number < 0x80 else bytes([number & 0x7F | 0x80]) + _write_number(number >> 7)


def _pack(numbers: Sequence[int]) -> bytes:
    return struct.pack(f"<{len(numbers)}i", *numbers)


def _spread(packed: bytes, most: int, *, is_signed: bool = False) -> list[bytes]:
    """Return the lanes of varints that are all as long as that of `most`. As one long number, all move at once."""
    width, numbers = len(_write_number(most)), int.from_bytes(packed, "little")
    if width > 4:
        raise ValueError(f"{most} has more than 28 bits")
    ones = int.from_bytes(b"\1\0\0\0" * (len(packed) // 4), "little")
    if is_signed:  # zigzag: the sign goes to the lowest bit
        numbers = (numbers << 1 & ones * 0xFFFFFFE) ^ (numbers >> 31 & ones) * 0xFFFFFFF
    lowest = ones * 0x7F
    groups = sum((numbers & lowest << 7 * group) << group for group in range(width)).to_bytes(len(packed), "little")
    goes_on = bytes(range(0x80, 0x100)) * 2
    return [groups[group::4].translate(goes_on if group < width - 1 else None) for group in range(width)]


def _measure(lanes: Sequence[Lane], lacking: list[int]) -> Sequence[Lane]:
    """Return the lanes that say how long some others are in each feature, which may lack so many of their bytes."""
    whole = len(lanes)
    return _spread(_pack([whole - one for one in lacking]), whole) if lacking else _write_number(whole)


def _weave(lanes: Sequence[Lane], features: int) -> bytes:
    woven = bytearray(lane if isinstance(lane, int) else 0 for lane in lanes) * features
    for at, lane in enumerate(lanes):
        if not isinstance(lane, int):
            woven[at :: len(lanes)] = lane
    return bytes(woven)


@cache
def _list_steps() -> list[bytes]:
    """Return the zigzag varint of each step of less than two sides; those backwards are counted from the end."""
    return [_write_number(one) for one in (*range(0, 4 * EXTENT, 2), *range(4 * EXTENT - 1, 0, -2))]
