"""Where personal data may stand on a page, for whoever blacks it out. Nothing that it returns holds a value.

Tesseract takes O for 0 and I for 1, loses and splits characters, and its Spanish has no @: shapes are matched loosely.
"""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate
from string import ascii_uppercase, digits
from typing import Any

from tequio.files.screening.texts import MANY
from tequio.paper.package import Package
from tequio.paper.pdfs import boxes
from tequio.paper.pdfs.boxes import Box, Words
from tequio.tables.mexico import clabe, curp, telephone

MOST = 300  # hints of a page
_MARGIN = 4  # thousandths of a page around what was read
_LONGEST = 6  # words in which one value is written, or split
_FIRM = 1  # faults with which a find may still withhold a file
_ALIKE = ("0OQD", "1IL", "1TJ", "2Z", "4A", "5S", "6G", "7T", "8B", "9S")
_PATTERNS = ("1ILTJ", "0OQDC", "4A", "8BE", "MNHW")  # what rows of bars, rings or figures are read as
_STROKES = str.maketrans("¡!|[]ÍÓÁÉÚÑ$", "IIIIJIOAEUXS")
_AS_DIGITS = str.maketrans("OoQDIl|!¡SsBZ", "0000111115582")
_LABEL = re.compile(r"^[^\W\d]{3,9}\.?:|^(?i:tel|cel)\.")
_DIALLED = re.compile(r"(?:\+?521? ?|0(?:1|44|45) ?)?((?:[3-9]\d|2[1-9])[\d ]{7,13})")
_GROUPS = ({2, 4, 6, 8}, {3, 6, 8})  # after which digits people leave a gap
_DOMAIN = re.compile(r"(?i)\w[.,](?:com|go[bv]|org|edu|net|mx|es)\W*$")
_USER = re.compile(r"[a-z¡][\w.-]+ ?[A-Z\d@©®&€(')]{0,2}")  # and what its @ became
# What no address of a web page has: an @, what it is misread as, or a firm that gives out mailboxes.
_MAILED = re.compile(r"[@©®&€_]|\w[(']|[a-z\d][A-Z]+[a-z]|[a-z]\d+[a-z]{3}|gmai|hotmai|outloo|yaho|iclou")
_ADDRESS = re.compile(r"(?i)https?:|www|/")
_TOLD = re.compile(r"(?i)\b(?:tel[eé]fonos?|tels?|cel(?:ular)?|whatsapp)\b")


def _write_shape(*places: str) -> list[set[str]]:
    """Return what may be read at each place of a key."""
    return [set(one).union(*(alike for alike in _ALIKE if set(alike) & set(one))) for one in places]


_LETTER, _CONSONANT = ascii_uppercase, "BCDFGHJKLMNPQRSTVWXYZ"
_BORN = (digits, digits, "01", digits, "0123", digits)
_NAME = (_LETTER, "AEIOUX", _LETTER, _LETTER)
_STATE = ["".join(letters) for letters in zip(*curp.STATE_CODES, strict=True)]
# Each key with its shape, and how many characters may be wrong, lost or too many.
_KEYS = {
    "curp": (_write_shape(*_NAME, *_BORN, "HMX", *_STATE, *[_CONSONANT] * 3, digits + _LETTER, digits), 3),
    "ine": (_write_shape(*[_LETTER] * 6, *_BORN, "0123", digits, "HM", *[digits] * 3), 2),
    "rfc": (_write_shape(*_NAME, *_BORN, digits + _LETTER, digits + _LETTER, digits + "A"), 0),
}
# Letters that must have been read as letters: a word before a long number is no key.
_LETTERED = {"curp": r"[A-Z].*\d.*[A-Z].*[A-Z]{2}", "ine": r"[A-Z]{2}.*\d.?[HM].{2,4}$", "rfc": r"[A-Z]{2}"}


@dataclass(frozen=True)
class Hinted:
    """Hints by page, each a `kind` and a `box`; whether all was read; whether the scans seem to list people's data."""

    pages: dict[str, list[dict[str, Any]]]
    is_whole: bool = True
    is_grave: bool = False


def find_hints(copy: bytes, pages: Mapping[str, bool], tesseract: str) -> Hinted:
    """Read some pages of a public copy, named as `find_scans` does; `pages` says of each whether it is a scan."""
    found, contacts, is_grave = {}, set[str](), False
    for page, lines in _read_pages(copy, pages, tesseract):
        matched = match_lines(lines)
        found[page] = [{"kind": kind, "box": box} for kind, _value, box, _is_firm in matched]
        if pages[page]:
            firm = {value: kind for kind, value, _box, is_firm in matched if is_firm}
            is_grave |= any(kind in _KEYS for kind in firm.values())
            contacts |= firm.keys()
    hinted = {page: hints for page, hints in found.items() if hints}
    return Hinted(hinted, len(found) == len(pages), is_grave or len(contacts) >= MANY)


def _read_pages(copy: bytes, pages: Mapping[str, bool], tesseract: str) -> Iterator[tuple[str, list[Words]]]:
    if copy.startswith(b"%PDF-"):
        asked = {int(page): is_scan for page, is_scan in pages.items()}
        yield from ((str(page), lines) for page, lines in boxes.read_words(copy, asked, tesseract).items())
        return
    until, package = time.monotonic() + boxes.SECONDS, Package(copy) if copy.startswith(b"PK") else None
    for page in pages if tesseract else ():
        if time.monotonic() < until:
            read = boxes.read_words(package.read(page) if package else copy, {1: True}, tesseract)
            yield from ((page, lines) for lines in read.values())


def match_lines(lines: Sequence[Words]) -> list[tuple[str, str, Box, bool]]:
    """Return what looks like a person's key or contact on a page: its kind, text and box, and whether it is firm."""
    is_told = any(_TOLD.search(text) for line in lines for text, _box in line)
    found: list[tuple[str, str, Box, bool]] = []
    for kind, words, faults in (one for line in lines for one in _match_line(line, is_told)):
        lefts, tops, rights, bottoms = zip(*(box for _text, box in words), strict=True)
        edges = min(lefts) - _MARGIN, min(tops) - _MARGIN, max(rights) + _MARGIN, max(bottoms) + _MARGIN
        box = [min(max(edge, 0), boxes.WHOLE) for edge in edges]
        if box[0] < box[2] and box[1] < box[3] and not is_covered(box, [one[2] for one in found]):
            found.append((kind, re.sub(r"\W", "", "".join(text for text, _box in words)), box, faults <= _FIRM))
        if len(found) == MOST:
            break
    return found


def is_covered(hint: Box, black: Sequence[Box]) -> bool:
    """Tell whether some boxes hide what a hint surrounds."""
    left, top, right, bottom = (edge + way * (_MARGIN + 1) for edge, way in zip(hint, (1, 1, -1, -1), strict=True))
    points = [(x, y) for x in (*range(left, right, 4), right) for y in (top, (top + bottom) // 2, bottom)]
    return all(any(one[0] <= x <= one[2] and one[1] <= y <= one[3] for one in black) for x, y in points)


def _match_line(line: Words, is_told: bool) -> Iterator[tuple[str, Words, int]]:
    """Yield the runs of words that are a value; of those that overlap, the one with the fewest faults."""
    texts = [_LABEL.sub("", text) for text, _box in line]
    runs = [
        (judged[1], start - end, start, end, judged[0])
        for start in range(len(line))
        for end in range(start + 1, min(start + _LONGEST, len(line)) + 1)
        if texts[start] and (judged := _judge_words(texts[start:end], is_told and _stands_alone(texts, start, end)))
    ]
    taken: list[tuple[int, int, str, int]] = []
    for faults, _length, start, end, kind in sorted(runs):
        if all(end <= first or last <= start for first, last, _kind, _faults in taken):
            taken.append((start, end, kind, faults))
    yield from ((kind, line[start:end], faults) for start, end, kind, faults in sorted(taken))


def _stands_alone(texts: Sequence[str], start: int, end: int) -> bool:
    """Tell whether some words have no number beside them, as they would in a row of figures."""
    return not any(text.isdigit() for text in (*texts[max(start - 1, 0) : start], *texts[end : end + 1]))


def _judge_words(words: Sequence[str], is_told: bool) -> tuple[str, int] | None:
    """Return which kind of value some words are, and with how many faults."""
    text = " ".join(words).strip(".,;:|")
    if _is_mail(words):
        return "email", 0
    if (count := sum(map(str.isdigit, text))) < 3:
        return None
    key = re.sub(r"[^A-Z\d]", "", text.upper().translate(_STROKES))
    if len(words) <= 3 and len(key) - count >= 3 and sum(map(str.islower, text)) <= 4 and not re.search("[/,]", text):
        near = [
            (kind, faults)
            for kind, (shape, most) in _KEYS.items()
            if abs(len(key) - len(shape)) <= most and re.search(_LETTERED[kind], key)
            if (faults := _count_faults(key, shape)) + (len(words) > 1) <= most
        ]
        if near and not _is_pattern(key):
            kind, faults = min(near, key=lambda one: one[1])
            return kind, faults if count >= 4 else max(faults, _FIRM + 1)  # a date read as letters is a guess
    return _judge_number(text, is_told) if count >= 6 else None


def _is_pattern(key: str) -> bool:
    """Tell whether a text repeats itself as a drawing does: few characters, or nearly all of one look."""
    return len(set(key)) < 6 or any(sum(map(key.count, alike)) > len(key) * 3 / 4 for alike in _PATTERNS)


def _is_mail(words: Sequence[str]) -> bool:
    """Tell whether a word is a mail address, or some that Tesseract parted at its @."""
    *user, last = words
    if _ADDRESS.search(last) or user and not _USER.fullmatch(" ".join(user)):
        return False
    if not _DOMAIN.search(last):
        return not user and re.search(r"\w@\w{3}", last) is not None
    is_parted = not user or not _MAILED.search(last[1:]) or not last[0].isalnum()
    return is_parted and _MAILED.search("".join(words)) is not None


def _judge_number(text: str, is_told: bool) -> tuple[str, int] | None:
    number = " ".join(re.sub(r"[().-]", " ", text.translate(_AS_DIGITS)).split())
    if re.fullmatch(r"[\d ]{18,24}", number) and clabe.is_valid(number.replace(" ", "")):
        return "clabe", 0
    if not (dialled := _DIALLED.fullmatch(number)) or re.search(r"\d{3}\.\d\d$", text):
        return None
    *gaps, length = accumulate(map(len, dialled[1].split()))
    if telephone.is_valid(dialled[1]) and any(set(gaps) <= one for one in _GROUPS):
        return "telephone", 0
    is_near = is_told and 9 <= length <= 11 and len(gaps) <= 2 and len(dialled[1].split()[-1]) > 3
    return ("telephone", 4) if is_near else None


def _count_faults(key: str, shape: Sequence[set[str]]) -> int:
    """Return the edit distance between what was read and the nearest text of a shape."""
    row = list(range(len(shape) + 1))
    for read in key:
        above, row = row, [row[0] + 1]
        for at, allowed in enumerate(shape):
            row.append(min(above[at] + (read not in allowed), above[at + 1] + 1, row[at] + 1))
    return row[-1]
