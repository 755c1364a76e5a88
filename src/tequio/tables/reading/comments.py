"""What “#” means at the top of a file: a comment, a header that is written as one, or “number”."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import takewhile

from tequio.tables.kinds.names import Name
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled
from tequio.tables.reading.likeness import could_name, is_usual_name, named_columns


def is_comment(row: Cells) -> bool:
    """Say whether a row begins with “#”."""
    return bool(row) and text_of(row[0]).startswith("#")


def is_remark(rows: Sequence[Cells], index: int, width: int) -> bool:
    """Say whether a row that begins with “#” is a comment above the header, and not the header itself or data."""
    row = rows[index]
    if not is_comment(row) or not re.match(r"#+\s*[^\W\d]", text_of(row[0])):
        return False
    following = takewhile(lambda one: is_comment(one) or not where_filled(one), rows[index + 1 :])
    if is_sentence(row) and any(len(one) == width and could_name(one) and not is_sentence(one) for one in following):
        return True  # the header is a comment too
    below = [one for one in rows[index + 1 :] if where_filled(one) and not is_comment(one)]
    if len(below) < 2 or not could_name(below[0]):
        return False
    return bool(named_columns(below[0], below[1:])) or len(where_filled(row)) != width == len(where_filled(below[0]))


def is_sentence(row: Cells) -> bool:
    """Say whether the cells of a row are parts of a sentence: it has a colon, or spaces after its commas."""
    return any(cell and (cell.startswith(" ") or ":" in cell) for cell in row)


def uncomment_name(name: str, cells: Sequence[str], *, has_comments: bool) -> str:
    """Return the first name without the sign of a comment, unless that may say “number of”: “# contrato”."""
    found = re.fullmatch(r'#+(\s*)(?!del? |of )("?)([^\W\d].*?)\2', name, re.IGNORECASE)
    if not found:
        return name
    words = Name.from_header(found[3])
    is_named = "_" in name or is_usual_name(found[3]) or words.is_code() or words.is_day or words.words == ("id",)
    are_numbered = any(re.search(r"\d", cell) and kind_of(cell) not in ("year", "date") for cell in cells)
    return found[3] if has_comments or is_named or not found[1] or not are_numbered else name
