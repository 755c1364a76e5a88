"""Plain records of JSON, read by DuckDB and believed only if verified; all else is left to jsons.py and jsonlines.py.

DuckDB would make 1.1 of 1.10, so numbers are put in quotes before it sees them. It forgives what JSON does not, so each
record must be of a pattern: objects of texts, numbers, true, false and null, and no lists. Their names are asked for
once for each different way in which records have them, and the records must be as many as the lines that were counted.
"""

from __future__ import annotations

import itertools
import json
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import duckdb

from tequio.tables import engine
from tequio.tables.finding import Finding
from tequio.tables.holding import spare_memory
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading import jsoncut, jsons
from tequio.tables.reading.jsonstream import Decoder, Where
from tequio.tables.reading.sheet import Row, Sheet, Written

_SAMPLE = 300  # records that tell which members are objects
_MOST_SHAPES = 2_000
_LONGEST = 500_000  # bytes of a record
_MARK = "the records"

_BLANK = r"[ \t\r]*"
_TEXT = r'"(?:[^"\\\x00-\x1f]|\\["\\/bfnrt]|\\u(?:[^0]|0[^0]|00[^0]|000[^0]))*"'  # without NUL
_NUMBER = r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?"
_NAME = rf"{_BLANK}{_TEXT}{_BLANK}:{_BLANK}"
_VALUE = rf"(?:\{{{_NAME})*(?:{_TEXT}|{_NUMBER}|true|false|null|\{{{_BLANK}\}}){_BLANK}(?:\}}{_BLANK})*"
_RECORD = rf"{_BLANK}\{{{_NAME}{_VALUE}(?:,{_NAME}{_VALUE})*"
# Where this matches inside a text, the quotes end that text before a digit, which is no JSON.
_BARE = rf'"{_BLANK}:{_BLANK}({_NUMBER})'


class _NotPlain(Exception):
    """The careful reader must read it."""


def read(path: Path, *, scratch: Path, is_lines: bool, limits: Limits = DEFAULT) -> Sheet | None:
    """Return what the careful reader would, or None where that is not sure."""
    scratch.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="records-", dir=scratch))
    lines = folder / "lines"
    try:
        with path.open("rb") as source, lines.open("wb") as target:
            cut = (jsoncut.copy_lines if is_lines else jsoncut.cut_list)(source, target)
        if cut is None:
            return None
        name, findings = ("", []) if is_lines else _read_around(cut, folder / "around", limits)
        header = _write_cells(lines, cut.lines, folder / "cells.parquet", limits)
    except _NotPlain, Unreadable, duckdb.Error, ValueError, RecursionError:
        return None
    finally:
        lines.unlink(missing_ok=True)
    cells = folder / "cells.parquet"
    return Sheet(name, header, Written(cells, cut.lines, path.stat().st_size, _read_back(cells, limits)), findings)


def _read_around(cut: jsoncut.Cut, path: Path, limits: Limits) -> tuple[str, list[Finding]]:
    """Let the careful reader judge the file with a mark for its records: return their list's name, and what is said."""
    if _MARK.encode() in cut.head + cut.tail:
        raise _NotPlain
    path.write_bytes(cut.head + json.dumps({_MARK: 1}).encode() + cut.tail)
    source, decoder = jsons.Records(path, limits), Decoder()
    lists = source.lists()
    ours = next((one for one in lists if _MARK in one.names and one.items == 1), None)
    if ours is None or not list(source.items(decoder)) or decoder.doubled:
        raise _NotPlain
    ours.items = ours.records = cut.lines
    if max(lists, key=jsons.List.worth) is not ours:
        raise _NotPlain
    return ours.name, jsons.list_findings(ours, lists)


def _write_cells(lines: Path, count: int, to: Path, limits: Limits) -> list[str]:
    """Write the cells of so many records as Parquet, and return the names of their columns."""
    objects = _sample_objects(lines, limits)
    scan = f"read_ndjson_objects({engine.quote_text(str(lines))}, maximum_object_size={2 * _LONGEST})"
    with engine.open_database(scratch=to.parent / "spill", limits=limits) as opened:
        connection = spare_memory(opened, width=1, limits=limits)
        longest = min(_LONGEST, limits.most_line // 2)
        shapes = connection.execute(
            f"SELECT json_keys(json, {_pointers(objects)}), count(*) FROM {scan} WITH ORDINALITY "
            f"WHERE strlen(json) < {longest} AND regexp_full_match(json, {engine.quote_text(_RECORD)}) "
            f"GROUP BY 1 ORDER BY min(ordinality) LIMIT {_MOST_SHAPES}"
        ).fetchall()
        if sum(times for _keys, times in shapes) != count:
            raise _NotPlain
        found = (_find_cells(dict(zip(objects, keys, strict=True)), ()) for keys, _times in shapes)
        places = list(dict.fromkeys(itertools.chain.from_iterable(found)))
        names = [".".join(place) for place in places]
        if len(set(names)) < len(names) or len(names) > limits.most_columns:
            raise _NotPlain
        cells = ", ".join(_cell_sql(number, place, objects) for number, place in enumerate(places, 1))
        quoted = f"""SELECT regexp_replace(json, {engine.quote_text(_BARE)}, '":"\\1"', 'g') AS record FROM {scan}"""
        taken = f"SELECT record, json_extract_string(record, {_pointers(places)}) AS cells FROM ({quoted})"
        written = connection.execute(
            f"COPY (SELECT {cells} FROM ({taken})) TO {engine.quote_text(str(to))} "
            f"(FORMAT parquet, COMPRESSION uncompressed, ROW_GROUP_SIZE {engine.group_rows(8 * len(places))})"
        ).fetchall()
    if written != [(count,)]:
        raise _NotPlain
    return names


def _sample_objects(lines: Path, limits: Limits) -> list[Where]:
    """Return where the first records have objects; they themselves are the first."""
    found: dict[Where, None] = {}
    with lines.open("rb") as file:
        for _each in range(_SAMPLE):
            line = file.readline(_LONGEST)
            waiting: list[tuple[Where, object]] = [((), json.loads(line))] if line else []
            while waiting:
                where, value = waiting.pop()
                if isinstance(value, list) or len(where) >= limits.most_depth or len(found) > limits.most_columns:
                    raise _NotPlain
                if isinstance(value, dict):
                    found[where] = None
                    waiting += [((*where, key), one) for key, one in value.items()]
    if not found:
        raise _NotPlain
    return list(found)


def _find_cells(keys: Mapping[Where, Sequence[str] | None], where: Where) -> Iterator[Where]:
    """Yield where a record of some names has its cells, in their order."""
    names = keys.get(where)
    if not names:
        yield where
        return
    if len(set(names)) < len(names):
        raise _NotPlain
    for name in names:
        yield from _find_cells(keys, (*where, name))


def _cell_sql(number: int, place: Where, objects: Sequence[Where]) -> str:
    """Return a cell in SQL: nothing where other columns hold its members, and an error where none does."""
    cell = f"cells[{number}]"
    members = "NULL" if place in objects else "error('an object that the first records have not')"
    is_object = f"len(json_keys(record, {_pointers([place])})[1]) > 0"
    return (
        f"CASE WHEN starts_with({cell}, '{{') THEN CASE WHEN {is_object} THEN {members} ELSE {cell} END "
        f"ELSE nullif({cell}, '') END AS c{number}"
    )


def _pointers(places: Sequence[Where]) -> str:
    """Return a list of JSON pointers (RFC 6901) in SQL."""
    pointers = ("".join(f"/{key.replace('~', '~0').replace('/', '~1')}" for key in place) for place in places)
    said = ", ".join(engine.quote_text(one or "$") for one in pointers)
    if "\0" in said:
        raise _NotPlain
    said.encode()  # half a character raises a ValueError
    return f"[{said}]"


def _read_back(cells: Path, limits: Limits) -> Iterator[Row]:
    with engine.open_database(scratch=cells.parent / "spill", limits=limits) as connection:
        found = connection.execute("SELECT * FROM read_parquet(?)", [str(cells)])
        rows = itertools.chain.from_iterable(iter(lambda: found.fetchmany(5_000), []))
        yield from enumerate(map(list, rows), 1)
