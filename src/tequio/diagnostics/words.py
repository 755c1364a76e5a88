"""Topics as institutions write them: told apart, held against each other, and never a person. Pure."""

from __future__ import annotations

import re

from tequio.kit.canonical import hash_text
from tequio.kit.words import EMPTY, root, split_words
from tequio.tables.personal import kinds

_BULLET = re.compile(r"^(?:[-–—•·*]+|\(?\d{1,2}[.)-]+(?!\d)|[a-z]\))\s*")
# Ten digits or more are a telephone, an account or the folio of a request; two years are eight.
_NUMBER = r"\d(?:[ ()-]{0,2}\d){9}"
_YEARS = re.compile(r"\b(?:19|20)\d\d\b(?=[ -]+(?:19|20)\d\d\b)")
_IDENTITY = re.compile("|".join((r"\w@\w", _NUMBER, kinds.CURP.unnamed, kinds.RFC.unnamed)), re.IGNORECASE)


def split_topics(text: str) -> dict[str, str]:
    """Return the topics of an answer as they are written, each once, by what its other spellings have in common.

    Lines and semicolons part them; commas only where there is neither.
    """
    parts = re.split(r"[\n;]", text.strip())
    found: dict[str, str] = {}
    for part in parts if len(parts) > 1 else text.split(","):
        wording = _BULLET.sub("", " ".join(part.split())).strip(" .,")
        if roots := {root(word) for word in split_words(wording) if word not in EMPTY}:
            found.setdefault(hash_text(" ".join(sorted(roots)))[:16], wording)
    return found


def holds_identity(text: str) -> bool:
    """Tell whether a text has a mail address, a telephone, a folio, a CURP or an RFC."""
    return bool(_IDENTITY.search(_YEARS.sub("", text)))
