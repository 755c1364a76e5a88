"""Names of persons: never an institution, a unit or a post, wherever they stand."""

from __future__ import annotations

import re

from tequio.paper.text import flat
from tequio.planreader import lexicon
from tequio.tables.mexico.names import is_name

_TITLES = (
    r"lic(?:da)?|licenciad[oa]|ing|ingenier[oa]|mtr[oa]|maestr[oa]|dra?|doctora?|arq|arquitect[oa]|prof(?:a|r|ra)?|"
    r"profesora?|psic|bi[oó]l|qu[ií]m|antrop|mvz|dip|mgd[oa]|sra?|srta|c\.\s?p|c(?=\.)"
)
_NAME = r"[A-ZÁÉÍÓÚÜÑ][\w'’-]+"
_PERSON = re.compile(
    rf"(?<![\w.])(?<!\bA\.\s)(?i:{_TITLES})\.?\s+(?P<name>{_NAME}(?:\s+(?:(?:de|del|la|las|los|y)\s+)*{_NAME}){{1,5}})"
)


def find_person(text: str) -> re.Match[str] | None:
    """Return where a text names a person; what follows a title may also be a post, or what an institution is."""
    found = (match for match in _PERSON.finditer(text) if not _is_something_else(flat(match["name"])))
    return next(found, None)


def is_person(text: str) -> bool:
    """Tell whether a text begins with a person's name, with a title or without one."""
    titled = find_person(text)
    return is_name(text.strip(" .,;")) or (titled is not None and not text[: titled.start()].strip())


def _is_something_else(name: str) -> bool:
    return bool(lexicon.POST.match(name) or lexicon.ORGANISATION.match(name))
