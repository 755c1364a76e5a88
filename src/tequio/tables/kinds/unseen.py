"""What stands in a cell and cannot be seen: how it is taken out of a value, and how it is told to people."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import combinations

from tequio.kit.tongue import Phrase
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.patterns import compile_lazily

SOFT_HYPHEN = "\u00ad"
SPACES = "\u00a0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000"
# Not U+202E, which shows digits in another order than they are stored.
_DIRECTIONS = "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u2066\u2067\u2068\u2069"
WITHOUT_WIDTH = f"{SOFT_HYPHEN}\u180e\u200b\u200c\u200d\u2060\ufeff{_DIRECTIONS}"
UNSEEN = f"[{SPACES}{WITHOUT_WIDTH}]"
# The apostrophe by which a spreadsheet is told that a code or a number is text. Python, RE2 and Java read it alike.
MARKED = "'[-−–+$€(A-Z./]*(?: [-(]?)?[0-9][^']*"
_MARKED = compile_lazily(MARKED)
_PLAIN = str.maketrans(SPACES, " " * len(SPACES), WITHOUT_WIDTH)
_TWINS = str.maketrans(
    "АВЕКМНОРСТХУІЈЅаеорсухіјѕΑΒΕΖΗΙΚΜΝΟΡΤΥΧο‐‑‒–−’", "ABEKMHOPCTXYIJSaeopcyxijsABEZHIKMNOPTYXo-----'"
)
_NAMES = {
    **dict.fromkeys(SPACES, _("a space of another width")),
    **dict.fromkeys(WITHOUT_WIDTH, _("a character without width")),
    **dict.fromkeys(_DIRECTIONS, _("a mark of writing direction")),
    **dict.fromkeys("\u00a0\u202f", _("a no-break space")),
    **dict.fromkeys("‐‑‒–−", _("a dash that is no hyphen")),
    **dict.fromkeys("\r\n", _("a line break")),
    "\t": _("a tab"),
    "’": _("a curly apostrophe"),
    SOFT_HYPHEN: _("a soft hyphen"),
}
_SCRIPTS = {"CYRILLIC": _("a Cyrillic letter"), "GREEK": _("a Greek letter")}
_SPACINGS = {r"\A ": _("a space at the beginning"), r" \Z": _("a space at the end"), "[^ ]  +[^ ]": _("a double space")}
_MOST_NAMED = 4
Oddity = tuple[str, str]  # what it is, and its code point if it is one character


def drop_unseen(text: str) -> str:
    """Return a text as it is seen: with plain spaces, and none at its ends."""
    return (text if text.isascii() else text.translate(_PLAIN)).strip(" ")


def tidy_cell(text: str) -> str:
    """Return a cell as it is seen, and without the apostrophe of '01000."""
    seen = drop_unseen(text)
    return seen[1:] if seen[:1] == "'" and _MARKED.fullmatch(seen) else seen


def look_of(text: str) -> str:
    """Return the same for all texts that a reader cannot tell apart."""
    if not text.isascii():
        text = unicodedata.normalize("NFC", unicodedata.normalize("NFD", drop_unseen(text)).translate(_TWINS))
    return " ".join(text.split())


def spell_difference(texts: Iterable[str]) -> str:
    """Return a sentence on how those of some texts differ that look the same; "" if no two do."""
    alike: dict[str, list[str]] = {}
    for text in dict.fromkeys(texts):
        alike.setdefault(look_of(text), []).append(text)
    found: list[Oddity] = []
    for first, second in (pair for group in alike.values() for pair in combinations(group[:10], 2)):
        ours, theirs = Counter(_find_oddities(first)), Counter(_find_oddities(second))
        found += list((ours - theirs) + (theirs - ours)) or list(ours)  # or the same, in another place
    return _say_oddities(_("What looks the same differs by: %(what)s."), found)


def spell_unseen(texts: Iterable[str]) -> str:
    """Return a sentence on what some texts hold that cannot be seen; "" if they hold nothing of the kind."""
    found = [one for text in texts for one in _find_oddities(text)]
    return _say_oddities(_("Hard to see in these cells: %(what)s."), found)


def _find_oddities(text: str) -> Iterator[Oddity]:
    yield from ((name, "") for pattern, name in _SPACINGS.items() for _found in re.finditer(pattern, text))
    for letter in text:
        point = f"U+{ord(letter):04X}"
        if letter in _NAMES:
            yield _NAMES[letter], point
        elif unicodedata.combining(letter):
            yield _("an accent that is stored apart from its letter"), point
        elif ord(bare := unicodedata.normalize("NFD", letter)[0]) in _TWINS:
            yield _SCRIPTS[unicodedata.name(bare).split()[0]], point
        elif unicodedata.normalize("NFC", letter) != letter or (letter.isspace() and letter != " "):
            yield _("an unusual character"), point


def _say_oddities(says: str, found: Iterable[Oddity]) -> str:
    named = list(dict.fromkeys(found))[:_MOST_NAMED]
    listed = ", ".join(f"%(at{at})s ({point})" if point else f"%(at{at})s" for at, (_name, point) in enumerate(named))
    names = {f"at{at}": Phrase(name) for at, (name, _point) in enumerate(named)}
    return Phrase(says, what=Phrase(listed, **names)) if named else ""
