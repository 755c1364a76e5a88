"""In which encoding a file of text is written: those in which files in Spanish are found.

A byte order mark decides; else UTF-8 if all of it is valid; else whichever of cp1252, mac_roman and cp850 gives the
most Spanish and the least of anything else. The libraries for this guess languages that nobody here writes.

Some files have been glued together from two systems: UTF-8, with lines of another encoding among them. Each line is
then read in its own; in a line of UTF-8 that somebody mended with another program, only the stray bytes are.
"""

from __future__ import annotations

import codecs
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from tequio.tables.patterns import compile_lazily

SINGLE_BYTE = ("cp1252", "mac_roman", "cp850")
_SPANISH = frozenset("áéíóúüñÁÉÍÓÚÜÑ¿¡ºª°")
_ALSO = frozenset("€“”‘’–—…•«»·´²³½¼¾×÷§©®ç\u00a0")
# Latin letters and punctuation in UTF-8: bytes that stand side by side in no other encoding.
_SURELY_UTF8 = re.compile(rb"[\xc2\xc3][\x80-\xbf]|\xe2[\x80-\x84][\x80-\xbf]")
_WITH_NEIGHBOURS = compile_lazily(r"[^\x00-\x7f](?<=(...))(?=(.))", re.DOTALL)  # two before it, itself, and the next
_NOT_IN_WORDS = frozenset("€•«»·²³½¼¾×÷§©®")
_ESCAPED = compile_lazily("[\udc80-\udcff]")
_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),  # which begins as that of UTF-16
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)


@dataclass(frozen=True, slots=True)
class Encoding:
    """How bytes become text. `mark` is the byte order mark to leave out; `other` reads the lines that are no UTF-8."""

    name: str
    mark: bytes = b""
    other: str = ""

    @property
    def is_utf8(self) -> bool:
        """Tell whether the bytes are UTF-8 from the first to the last."""
        return self.name == "utf-8" and not self.other


def detect_mark(head: bytes) -> Encoding | None:
    """Return what a byte order mark says, or the zeros that UTF-16 leaves beside Latin letters without one."""
    for mark, name in _MARKS:
        if head.startswith(mark):
            times = 1  # each program that saved it may have added one
            while head.startswith(mark, times * len(mark)):
                times += 1
            return Encoding(name, mark * times)
    if len(head) >= 8 and b"\0" in head:
        even, odd = head[0::2].count(0) / len(head[0::2]), head[1::2].count(0) / len(head[1::2])
        if max(even, odd) > 0.7 and min(even, odd) < 0.1:
            return Encoding("utf-16-be" if even > odd else "utf-16-le")
    return None


def guess_encoding(lines: Iterable[bytes]) -> Encoding:
    """Choose for lines that hold some byte which is not UTF-8; lines of plain ASCII say nothing and may be left out."""
    foreign: list[bytes] = []
    valid = 0
    for line in lines:
        try:
            line.decode("utf-8")
        except UnicodeDecodeError:
            foreign.append(line)
        else:
            valid += not line.isascii()
    mended = [line for line in foreign if _SURELY_UTF8.search(line)]
    valid += len(mended) * 2 > len(foreign)
    whole = b"\n".join(line for line in foreign if not _SURELY_UTF8.search(line))
    best = max(
        SINGLE_BYTE,
        key=lambda name: score(whole.decode(name, "replace")) + sum(score(_decode_strays(one, name)) for one in mended),
    )
    # One accent that is valid UTF-8 is no accident: two Latin letters that make one are not written side by side.
    return Encoding("utf-8", other=best) if valid else Encoding(best)


def score(text: str) -> int:
    """Tell how much like Spanish the letters beyond ASCII are; more is better."""
    total = 0
    for ((first, before, letter), after), times in Counter(_WITH_NEIGHBOURS.findall(f"  {text} ")).items():
        if letter in "¿¡°" and before.isalpha():  # “N°” may be; “D¡az” is “Díaz”
            continue
        if letter in _SPANISH:
            # “MÚxico” in one reading is “México” in another: an accent has the case of its word, but for the initial.
            like = after if before.isupper() and not first.isalpha() else before
            total += times if letter.isupper() == like.isupper() or not like.isalpha() else -times
        elif letter not in _ALSO or (letter in _NOT_IN_WORDS and before.isalpha() and after.isalpha()):
            total -= 3 * times
    return total


def decode_lines(lines: Iterable[bytes], encoding: Encoding) -> Iterator[tuple[str, bool]]:
    """Yield each line as text, and whether it was read in the other encoding. No byte is lost: what an encoding leaves
    undefined becomes the control character of the same number."""
    for line in lines:
        try:
            yield line.decode(encoding.name), False
        except UnicodeDecodeError:
            is_mended = encoding.other and _SURELY_UTF8.search(line)
            yield (_decode_strays if is_mended else _decode_line)(line, encoding.other or encoding.name), True


def _decode_strays(line: bytes, name: str) -> str:
    text = line.decode("utf-8", "surrogateescape")
    return _ESCAPED.sub(lambda found: _decode_byte(found[0].encode("utf-8", "surrogateescape"), name), text)


def _decode_line(line: bytes, name: str) -> str:
    try:
        return line.decode(name)
    except UnicodeDecodeError:
        # cp1252 leaves five bytes without a letter.
        return "".join(_decode_byte(line[at : at + 1], name) for at in range(len(line)))


def _decode_byte(byte: bytes, name: str) -> str:
    try:
        return byte.decode(name)
    except UnicodeDecodeError:
        return chr(byte[0])
