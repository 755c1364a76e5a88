"""Which bytes of a file a request asks for (RFC 9110, section 14)."""

from __future__ import annotations

import re

_LONGEST = 1000  # signs of a header that is read
_ONE = re.compile(r"([0-9]+)-([0-9]*)|-([0-9]+)")


def read_range(header: str, size: int) -> range | None:
    """Return the bytes that a `Range` asks of a file: empty if it has none of them, None if the answer is all of it.

    A server may ignore the header. This one does where it is malformed, or names ranges that do not join into one.
    """
    unit, _sign, listed = header.strip(" \t").partition("=")
    if unit.lower() != "bytes" or len(header) > _LONGEST or not size:
        return None
    asked = [_read_one(text, size) for each in listed.split(",") if (text := each.strip(" \t"))]
    if not asked or None in asked:
        return None
    first, *others = sorted(filter(None, asked), key=lambda one: one.start) or [range(0)]
    for one in others:
        if one.start > first.stop:
            return None
        first = range(first.start, max(first.stop, one.stop))
    return first


def _read_one(text: str, size: int) -> range | None:
    if not (found := _ONE.fullmatch(text)):
        return None
    first, last, suffix = found.groups()
    if suffix:
        return range(max(0, size - int(suffix)), size)
    if last and int(last) < int(first):
        return None
    return range(int(first), min(size, int(last) + 1) if last else size)
