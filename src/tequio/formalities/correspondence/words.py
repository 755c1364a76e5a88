"""The words of a letter: placeholders that are filled in, and what its public version goes without."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import partial

from tequio.kit.text import fold, tidy
from tequio.tables.personal import kinds
from tequio.tables.personal.suspicion import Verdict

GAP = "[…]"
# {nombre del suplente}, also between double braces. It is a name and nothing else: nothing is computed.
_PLACEHOLDER = re.compile(r"\{\{? ?(\w[\w ]{0,79})\}\}?")
# The same, with the preposition before it and the full stop after it.
_SET_IN = re.compile(rf"(\b(?:[Dd]e|[Aa]) )?{_PLACEHOLDER.pattern}(\.?)")
_ODD_SPACE = re.compile(r"[^\S\n]+")
_NO_WIDTH = dict.fromkeys(map(ord, "\u00ad\u200b\u2060\ufeff"))
_BRACE = re.compile(r"\{[^{}\n]{0,30}\}?|[^{}\s]{0,30}\}")
_CC = re.compile(r"^c\. ?c\. ?(?:e\. ?)?p\b[.:\s-]*|^ccp\b[.:\s-]*", re.IGNORECASE)
_PRIVATE = [
    (kind, re.compile(kind.unnamed))
    for kind in (kinds.EMAIL, kinds.CURP, kinds.INE, kinds.RFC, kinds.CLABE, kinds.TELEPHONE)
]
_ANYWHERE = kinds.Place(named=False, official=False, counting=False)
_MAIL = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+")


def tidy_pasted(text: str) -> str:
    """Return a text with plain spaces and line breaks, whichever Word or a PDF put between its words."""
    return tidy(_ODD_SPACE.sub(" ", "\n".join(text.translate(_NO_WIDTH).splitlines())))


def name_placeholder(written: str) -> str:
    """Return the name of a placeholder, whatever its accents, case and spaces."""
    return fold(written.replace("_", " ")).replace(" ", "_")


def find_placeholders(texts: Iterable[str]) -> dict[str, str]:
    """Return the placeholders of some texts in their order: each by its name, as it was first written."""
    found: dict[str, str] = {}
    for text in texts:
        for written in _PLACEHOLDER.findall(text):
            found.setdefault(name_placeholder(written), written.strip())
    return found


def find_stray_brace(text: str) -> str:
    """Return the first piece of a text with a brace that makes no placeholder; empty if there is none."""
    found = _BRACE.search(_PLACEHOLDER.sub("", text))
    return found[0] if found else ""


def fill_placeholders(text: str, values: Mapping[str, str]) -> str:
    """Put each value where its placeholder stands, once: what a value says is never read again."""
    return _SET_IN.sub(partial(_set_in, values), text)


def _set_in(values: Mapping[str, str], found: re.Match[str]) -> str:
    """Write "del Comité" and "al taller", as Spanish does, and one full stop."""
    before, written, stop = found.groups("")
    if (value := values.get(name_placeholder(written))) is None:
        return found[0]
    if before and value.startswith("el "):
        before, value = f"{before.strip()}l", value.removeprefix("el")
    return before + value + ("" if value.endswith(".") else stop)


def quote_placeholder(name: str, texts: Iterable[str]) -> str:
    """Return the words around a placeholder, where it first stands among others; empty if it always stands alone."""
    for line in "\n".join(texts).splitlines():
        for found in _PLACEHOLDER.finditer(line):
            if name_placeholder(found[1]) == name and found[0] != line.strip():
                before, after = (_PLACEHOLDER.sub("…", one) for one in (line[: found.start()], line[found.end() :]))
                return f"{' '.join(before.split(' ')[-6:])}____{' '.join(after.split(' ')[:4])}"
    return ""


def list_copies(text: str) -> list[str]:
    """Return who gets a copy, without the "C.c.p." that they were pasted with: whoever shows them writes it."""
    return [who for line in text.splitlines() if (who := _CC.sub("", line.strip()))]


def cut_private(text: str) -> str:
    """Return a text with a gap for each mail address, telephone, account and key of a person. Names stay."""
    text = _MAIL.sub(GAP, text)
    for kind, shape in _PRIVATE:
        text = shape.sub(partial(_leave_gap, kind), text)
    return text


def _leave_gap(kind: kinds.Kind, found: re.Match[str]) -> str:
    is_private = kind.judge(found[0], _ANYWHERE) >= Verdict.POSSIBLE
    return found[0].replace(found[0].strip(), GAP) if is_private else found[0]
