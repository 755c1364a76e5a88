"""Which languages lie in a home. The settings ask, so this reads no more than each header, and never fails."""

from __future__ import annotations

import hashlib
import os
import re
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from django.conf.locale import LANG_INFO

from tequio.config.languages import po
from tequio.kit.tongue import Phrase, gettext_noop

FOLDER = "locale"  # in the home
CATALOGUE = Path("LC_MESSAGES", "django.po")
NAME = "X-Language-Name"
LARGEST = 20_000_000
_HEADER_WITHIN, _LONGEST_NAME = 16_000, 40
# Five signs at most: the tables keep a reader's language in so many.
_LOCALE = re.compile(r"[a-z]{2}(_[A-Z]{2})?|[a-z]{3}")
_OURS = ("es", "es_MX", "en")


class Unusable(Exception):
    """Why a whole folder is no language, and what to do; its one argument is a Phrase."""


@dataclass(frozen=True)
class Language:
    """A folder of words: its `locale` (pt_BR), what its speakers call it, and the hash of its catalogue."""

    locale: str
    name: str
    file: Path
    digest: str

    @property
    def code(self) -> str:
        """As browsers and Django write it: pt-br."""
        return self.locale.lower().replace("_", "-")


def list_folders(root: Path) -> list[Path]:
    """Return the folders that somebody may have meant as languages."""
    try:
        return sorted(one for one in root.iterdir() if os.path.isdir(one) and not one.name.startswith("."))
    except OSError:
        return []


def find_languages(root: Path) -> list[Language]:
    """Return the languages that can be offered; `tequio doctor` says why the other folders cannot."""
    found = []
    for folder in list_folders(root):
        with suppress(Unusable):
            found.append(open_language(folder))
    return found


def open_language(folder: Path) -> Language:
    """Return the language of a folder; raise Unusable if it is none."""
    check_locale(folder.name)
    file = folder / CATALOGUE
    body = read_catalogue(file)
    header = po.read_header(po.read_entries(body[:_HEADER_WITHIN].decode(errors="replace")))
    if header is None:
        says = gettext_noop("%(file)s has no header. Save it as UTF-8, or begin it anew with `tequio language write`.")
        raise Unusable(Phrase(says, file=str(file)))
    name = "".join(filter(str.isprintable, header.get(NAME, "")))[:_LONGEST_NAME] or name_language(folder.name)
    return Language(folder.name, name, file, hashlib.sha256(body).hexdigest())


def check_locale(locale: str) -> None:
    """Raise Unusable unless a name is one that a folder of words may have."""
    if locale in _OURS:
        says = gettext_noop("“%(name)s” comes with the program. For another region's words, name it: es_CO, en_GB.")
    elif not _LOCALE.fullmatch(locale):
        says = gettext_noop("“%(name)s” is no code of a language. Call its folder like fr, pt_BR or nah.")
    else:
        return
    raise Unusable(Phrase(says, name=locale))


def read_catalogue(file: Path) -> bytes:
    """Return the bytes of a catalogue; raise Unusable if there is none to read."""
    try:
        if file.is_file() and file.stat().st_size <= LARGEST:
            return file.read_bytes()
    except OSError as error:
        says = gettext_noop("%(file)s cannot be read: %(why)s.")
        raise Unusable(Phrase(says, file=str(file), why=str(error.strerror))) from None
    says = gettext_noop("There is no catalogue of at most 20 MB in %(file)s. `tequio language write` begins one.")
    raise Unusable(Phrase(says, file=str(file)))


def name_language(locale: str) -> str:
    """Return what its speakers call a language that Django knows; else its code."""
    code = locale.lower().replace("_", "-")
    if code not in LANG_INFO and (whole := LANG_INFO.get(code[:2]) if "-" in code else None):
        name = f"{whole.get('name_local', code[:2])} ({locale[3:]})"
    else:
        name = LANG_INFO[code].get("name_local", locale) if code in LANG_INFO else locale
    return name[:1].upper() + name[1:]
