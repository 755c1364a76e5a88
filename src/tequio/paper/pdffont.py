"""The fonts of a PDF: which letters its codes are, and how wide each is.

A font says which letters its codes are in a table of its own (ISO 32000-2, 9.10), or by the names of its glyphs. Where
it says neither, only people can read the page. Widths are in parts of the letter's size (9.2.4).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from html.entities import name2codepoint
from struct import unpack
from typing import Any

import pikepdf
from pikepdf import Name

from tequio.paper.package import Unreadable

_SECTION = re.compile(rb"begin(bfchar|bfrange)(.*?)end\1", re.DOTALL)
_CHAR = re.compile(rb"<([0-9A-Fa-f\s]+)>\s*<([0-9A-Fa-f\s]*)>")
_RANGE = re.compile(rb"<([0-9A-Fa-f\s]+)>\s*<([0-9A-Fa-f\s]+)>\s*(?:<([0-9A-Fa-f\s]*)>|\[([^\]]*)\])")
_ITEM = re.compile(rb"<([0-9A-Fa-f\s]*)>")
_SPACE = re.compile(rb"\s+")
_MOST_CODES = 140_000  # in all the ranges of a list: each code of two bytes may be named twice
_SIGNS = (
    "space zero one two three four five six seven eight nine period comma colon hyphen at parenleft parenright slash"
    " underscore plus"
)
_GLYPHS = {name: chr(code) for name, code in name2codepoint.items()} | dict(
    zip(_SIGNS.split(), " 0123456789.,:-@()/_+", strict=True)
)

# Files leave out the fonts that every reader has. This is Helvetica, in thousandths; the others are near it.
_HELVETICA = {
    222: "ijl", 278: " !,./:;I[]ft", 333: "()-r", 500: "Jcksvxyz", 584: "+<=>", 611: "FTZ", 667: "&ABEKPSVXY",
    722: "CDHNRUw", 778: "GOQ", 833: "Mm", 944: "W", 1015: "@",
}  # fmt: skip
_COMMON = 0.556  # all others, the digits too
_LETTERS = {ord(letter): width / 1000 for width, letters in _HELVETICA.items() for letter in letters}

Decode = Callable[[bytes], str]


@dataclass(frozen=True)
class Font:
    """How the codes of a font are read, and how far each moves the pen."""

    decode: Decode
    widths: Mapping[int, float]
    other: float = _COMMON  # the width of a code that is not among them
    has_pairs: bool = False  # two bytes are a code

    def measure(self, codes: bytes) -> tuple[float, int, int]:
        """Return how wide a text is, how many letters it has, and how many of them are stretched as spaces."""
        each: Sequence[int] = unpack(f">{len(codes) // 2}H", codes[: len(codes) // 2 * 2]) if self.has_pairs else codes
        width = sum(self.widths.get(code, self.other) for code in each)
        return width, len(each), 0 if self.has_pairs else codes.count(32)


def read_font(font: Any) -> Font:
    """Read a font as the resources of a page name it; None is one that every reader has."""
    decode = _decoder_of(font)
    try:
        return _read_widths(font, decode)
    except TypeError, ValueError, AttributeError, LookupError:  # its letters can be read all the same
        return Font(decode, _LETTERS, has_pairs=font.get(Name.Subtype) == Name.Type0)


def _read_widths(font: Any, decode: Decode) -> Font:
    if font is not None and font.get(Name.Subtype) == Name.Type0:
        inner = font[Name.DescendantFonts][0]
        other = float(inner.get(Name.DW, 1000)) / 1000
        return Font(decode, dict(_read_pair_widths(inner.get(Name.W, []))), other, has_pairs=True)
    if font is None or (widths := font.get(Name.Widths)) is None:
        return Font(decode, _LETTERS)
    unit = float(font[Name.FontMatrix][0]) if font.get(Name.Subtype) == Name.Type3 else 0.001
    first = int(font.get(Name.FirstChar, 0))
    return Font(decode, {first + place: float(width) * unit for place, width in enumerate(widths)})


def _read_pair_widths(listed: Any) -> Iterator[tuple[int, float]]:
    """Read "from this code on, these widths" and "from this code to that one, this width"."""
    rest, count = iter(listed), 0
    for first in rest:
        second = next(rest, 0)
        if isinstance(second, pikepdf.Array):
            yield from ((int(first) + place, float(width) / 1000) for place, width in enumerate(second))
            continue
        count += max(0, int(second) - int(first))
        if count > _MOST_CODES:
            raise Unreadable("too-many")
        width = float(next(rest, 0)) / 1000
        yield from ((code, width) for code in range(int(first), int(second) + 1))


def _decoder_of(font: Any) -> Decode:
    """Return how the codes of a font are read."""
    if font is None:
        return _decode_latin
    if isinstance(table := font.get(Name.ToUnicode), pikepdf.Stream):
        letters, width = _read_table(table.read_bytes())
        return partial(_decode_codes, letters, width)
    if font.get(Name.Subtype) == Name.Type0:
        return lambda _codes: ""
    encoding = font.get(Name.Encoding)
    changed = _read_differences(encoding.get(Name.Differences, [])) if isinstance(encoding, pikepdf.Dictionary) else {}
    return partial(_decode_latin, changed=changed)


def _decode_latin(codes: bytes, changed: dict[int, str] | None = None) -> str:
    text = codes.decode("cp1252", "replace")
    return "".join(changed.get(code, letter) for code, letter in zip(codes, text, strict=True)) if changed else text


class _Letters(dict[int, str]):
    """What each code says; one that the table does not have says nothing."""

    def __missing__(self, code: int) -> str:
        return ""


def _decode_codes(letters: _Letters, width: int, codes: bytes) -> str:
    return codes.decode("utf-16-be" if width > 1 else "latin-1", "replace").translate(letters)


def _read_differences(listed: Any) -> dict[int, str]:
    """Read a list of "from this code on, these glyphs"."""
    code, found = 0, {}
    for one in listed:
        if isinstance(one, Name):
            found[code] = _GLYPHS.get(str(one)[1:], str(one)[1:] if len(str(one)) == 2 else "")
            code += 1
        else:
            code = int(one)
    return found


def _read_table(table: bytes) -> tuple[_Letters, int]:
    """Return which letters each code is, and how many bytes a code has."""
    letters = _Letters()
    width, count = 1, 0
    for kind, body in _SECTION.findall(table):
        if kind == b"bfchar":
            for code, text in _CHAR.findall(body):
                width = max(width, len(_SPACE.sub(b"", code)) // 2)
                letters[int(_SPACE.sub(b"", code), 16)] = _utf16(text)
            continue
        for first, last, start, each in _RANGE.findall(body):
            width = max(width, len(_SPACE.sub(b"", first)) // 2)
            low, high = int(_SPACE.sub(b"", first), 16), int(_SPACE.sub(b"", last), 16)
            count += max(0, high - low)
            if count > _MOST_CODES:
                raise Unreadable("too-many")
            texts = [_utf16(one) for one in _ITEM.findall(each)] or _following(_utf16(start), high - low + 1)
            letters.update(zip(range(low, high + 1), texts, strict=False))
    return letters, width


def _following(first: str, count: int) -> list[str]:
    """Return so many texts, each with the last letter after the one before."""
    return [first[:-1] + chr(min(ord(first[-1]) + more, 0x10FFFF)) for more in range(count)] if first else []


def _utf16(digits: bytes) -> str:
    return bytes.fromhex(_SPACE.sub(b"", digits).decode()).decode("utf-16-be", "replace")
