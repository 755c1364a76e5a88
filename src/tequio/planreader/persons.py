"""Names of persons: never an institution, a unit or a post, wherever they stand."""

from __future__ import annotations

import re

from tequio.paper.text import flat
from tequio.planreader import lexicon
from tequio.tables.mexico.name_words import GIVEN
from tequio.tables.mexico.names import is_name, likelihood

_TITLES = (
    r"lic(?:da)?|licenciad[oa]|ing|ingenier[oa]|mtr[oa]|maestr[oa]|dra?|doctora?|arq|arquitect[oa]|prof(?:a|r|ra)?|"
    r"profesora?|psic|bi[oó]l|qu[ií]m|antrop|mvz|dip|mgd[oa]|sra?|srta|c\.\s?p|c(?=\.)"
)
_NAME = r"[A-ZÁÉÍÓÚÜÑ][\w'’-]+"
_PERSON = re.compile(
    rf"(?<![\w.])(?<!\bA\.\s)(?i:{_TITLES})\.?\s+(?P<name>{_NAME}(?:\s+(?:(?:de|del|la|las|los|y)\s+)*{_NAME}){{1,5}})"
)
_CUES = (
    r"a trav[eé]s del?|por conducto del?|representad[oa] por|a cargo del?|con|at(?:enci[oó]|['’]?)n|"
    r"contacto|enlace|titular|responsable|representante"
)
_UNTITLED = re.compile(
    rf"(?:^|(?<=[,;:(/–—])|(?<=\s-)|(?<=\.\s)|\b(?i:{_CUES})\s)\s{{0,4}}"
    rf"(?P<name>{_NAME}(?: (?:(?:de|del|la|las|los) ){{0,2}}{_NAME}){{1,5}})"
)
_ANNOUNCING = re.compile(rf"(?:\.? ?\b(?:{_CUES})(?: la| el)?)?[\s(,;:/–—-]*$", re.IGNORECASE)
_FORM = re.compile(r",? (?:A\. ?C|S\. ?[AC]|I\. ?A\. ?P)\b")
_SPEAKS_FOR = re.compile(r"(?:a trav[eé]s de|representad[oa] por|(?:enlace|contacto|titular):)\s+$", re.IGNORECASE)
_LONGEST_CUE = 40


def find_person(text: str) -> re.Match[str] | None:
    """Return where a text names a person; what follows a title may also be a post, or what an institution is."""
    found = (match for match in _PERSON.finditer(text) if not _is_something_else(flat(match["name"])))
    return next(found, None)


def find_named(text: str) -> re.Match[str] | None:
    """Return where words about a party name a person: with a title, or with a given name behind a sign or a cue."""
    untitled = next(
        (match for match in _UNTITLED.finditer(text) if _is_called(match) and not _FORM.match(text, match.end())),
        None,
    )
    return min(filter(None, (find_person(text), untitled)), key=lambda match: match.start(), default=None)


def end_before_person(text: str) -> int:
    """Return where the words before a person end, without those that announce her: ", a través de"."""
    cue = _ANNOUNCING.search(text, max(0, len(text) - _LONGEST_CUE))
    end = cue.start() + cue[0].startswith(".") if cue else len(text)
    return len(text[:end].rstrip(" (,;:/–—-"))


def _is_called(match: re.Match[str]) -> bool:
    """Tell a name by its first word or by the cue before it, since no list has every surname."""
    name, words = match["name"], flat(match["name"]).split()
    if _is_something_else(flat(name)) or not likelihood(name):
        return False
    is_full = len(words) > 2
    if _SPEAKS_FOR.search(match.string, max(0, match.start() - _LONGEST_CUE), match.start("name")) and name.istitle():
        return True
    return is_name(name) or (words[0] in GIVEN and (is_full or match.start() > 0))


def is_person(text: str) -> bool:
    """Tell whether a text begins with a person's name, with a title or without one."""
    titled = find_named(text)
    return is_name(text.strip(" .,;")) or (titled is not None and not text[: titled.start()].strip())


def _is_something_else(name: str) -> bool:
    return bool(lexicon.POST.match(name) or lexicon.ORGANISATION.match(name))
