"""The regular stretches of a long XML part, read by patterns and column by column; the parser gets all the rest.

Programs write a million rows in one way. A stretch is taken only if the pattern accounts for every character of it
(decision 0017): one cell that is written otherwise, and the careful reader reads the stretch.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache

from tequio.tables.limits import Limits
from tequio.tables.reading import archive
from tequio.tables.reading.grid import letters_of

WIDEST = 256  # columns of a pattern
_LONGEST = 1 << 18  # bytes that are held back while an element does not end
_CONTROL = bytes(code for code in range(32) if code not in {9, 10, 13})
_DECLARATION = re.compile(
    rb"(?:\xef\xbb\xbf)?(?:<\?xml version=.1\.0.(?: encoding=.utf-8.)?(?: standalone=.\w+.)? ?\?>)?", re.IGNORECASE
)
_ODD_ENTITY = re.compile("&(?!(?:amp|lt|gt|quot|apos|#[0-9]{1,7}|#x[0-9A-Fa-f]{1,6});)")
_NUMBERED = re.compile("(&#x?[0-9A-Fa-f]+;)")
_VALUE = r'(?:<v>|<is><t(?: xml:space="preserve"|)>)([^<]*+)(?:</v>|</t></is>)'
_ATTRIBUTE = re.compile(r' ([A-Za-z][\w:]*)="([\w.:+ -]*)"', re.ASCII)


def skim(
    chunks: Iterator[bytes], limits: Limits, tag: str, count_ended: Callable[[], int], take: Callable[[str], bool]
) -> Iterator[bytes]:
    """Yield the bytes of a part for the parser, but for the stretches of whole elements that `take` takes.

    `count_ended` tells how many of these elements the parser has ended: it must stand between two of them.
    """
    opening, closing = f"<{tag}".encode(), f"</{tag}>".encode()
    rest, begun, is_between, is_first = b"", 0, False, True
    is_plain = limits.most_cell > 2 * _LONGEST
    for chunk in chunks:
        data = rest + chunk
        cut = data.rfind(closing)
        if cut < 0 and len(data) < _LONGEST:
            rest = data
            continue
        end = cut + len(closing) if cut >= 0 else len(data.rstrip(b"<")) or len(data)
        block, rest = data[:end], data[end:]
        if is_plain and is_between and count_ended() == begun and (text := _plain_text(block)) and take(text):
            yield b""
            continue
        # Behind a comment, an instruction or another encoding, the same bytes may mean something else.
        declared = _DECLARATION.match(block) if is_first else None
        after = block[declared.end() :] if declared else block
        is_plain = is_plain and not (b"<!" in after or b"<?" in after or b"\0" in after or after.endswith(b"<"))
        begun += block.count(opening)
        is_between, is_first = cut >= 0, False
        yield block
    yield rest


def _plain_text(block: bytes) -> str:
    """Return a stretch as a parser would see it, "" where it has what only a parser can judge."""
    if len(block.translate(None, _CONTROL)) != len(block):
        return ""
    try:
        text = block.decode()
    except UnicodeDecodeError:
        return ""
    if "&" in text and _ODD_ENTITY.search(text):
        return ""
    return text.replace("\r\n", "\n").replace("\r", "\n") if "\r" in text else text


def resolve(texts: Sequence[str]) -> Sequence[str]:
    """Return texts with their references (&amp;, &#10;) as the characters that they stand for."""
    joined = "\0".join(texts)
    if "&" not in joined:
        return texts
    for name, character in [("&lt;", "<"), ("&gt;", ">"), ("&quot;", '"'), ("&apos;", "'")]:
        joined = joined.replace(name, character)
    pieces = _NUMBERED.split(joined)
    pieces[1::2] = map(_resolve_number, pieces[1::2])
    return "".join(pieces).replace("&amp;", "&").split("\0")


@lru_cache(maxsize=1024)
def _resolve_number(reference: str) -> str:
    code = int(reference[3:-1], 16) if reference[2] == "x" else int(reference[2:-1])
    if not (code in {9, 10, 13} or 0x20 <= code < 0xD800 or 0xE000 <= code < 0xFFFE or 0xFFFF < code < 0x110000):
        raise archive.broken_file()
    return "&amp;" if code == ord("&") else chr(code)


@lru_cache(maxsize=8)
def row_pattern(width: int) -> re.Pattern[str]:
    """Return the pattern of a row: number and attributes; attributes, formula and value of each cell; or the rest."""
    formula = r"<(f)(?: [^<>/]*+|)(?:/>|>[^<]*+</f>)"
    return _compile_row([rf"([^<>/]*+)(?:>(?:{formula}|)(?:{_VALUE}|<v ?/>|)</c>|/>)"] * width)


def same_row_pattern(heads: Sequence[str]) -> re.Pattern[str]:
    """Return a quicker one that gives values only: of cells without formulas, with these attributes in each column."""
    return _compile_row([f'(?:{re.escape(head)}>{_VALUE}</c>|(?: s="[0-9]++"|) ?/>)' for head in heads])


def _compile_row(cells: Sequence[str]) -> re.Pattern[str]:
    each = "".join(f'(?:<c r="{letters_of(column)}[0-9]++"{cell}|)' for column, cell in enumerate(cells))
    return re.compile(rf'\s*+<row r="([0-9]{{1,9}})"([^<>/]*+)(?:>{each}</row>|/>)|(.+)', re.DOTALL)


@lru_cache(maxsize=1024)
def read_attributes(written: str) -> dict[str, str] | None:
    """Return the attributes that follow a reference; None unless they are written in the plainest way."""
    found = dict(_ATTRIBUTE.findall(written))
    again = "".join(f' {name}="{value}"' for name, value in found.items())
    return found if again == written.rstrip(" ") and "r" not in found else None
