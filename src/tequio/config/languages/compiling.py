"""From a folder of words to what Django reads. The work is done when a catalogue or the program changed, not again."""

from __future__ import annotations

import json
import logging
import os
import shutil
import sys
from importlib import import_module
from pathlib import Path
from types import ModuleType

from django.conf import settings
from django.conf.locale import LANG_INFO

import tequio
from tequio.config.languages import faults, folders, formats, po
from tequio.config.languages.folders import Language
from tequio.kit.tongue import LOCALE
from tequio.tlog.folder import replace

log = logging.getLogger("tequio.languages")
MESSAGES = LOCALE / "messages.json"  # a build writes it: context, message, plural, its Spanish, its rooms


def read_messages() -> dict[str, po.Entry]:
    """Return all that this version says through gettext, each with its Spanish and its rooms as comments."""
    rows = json.loads(MESSAGES.read_bytes())
    found = (describe_message(id, spanish, rooms, plural, context) for context, id, plural, spanish, rooms in rows)
    return {one.key: one for one in found}


def describe_message(id: str, spanish: list[str], rooms: list[str], plural: str = "", context: str = "") -> po.Entry:
    """Return a message as a translator is handed it."""
    hints = [f"#. es: {' '.join(one.split())}" for one in spanish]
    return po.Entry(id, plural, context, comments=[*hints, f"#: {' '.join(rooms)}"])


def prepare_languages() -> None:
    """Make every added language ready. Whatever goes wrong is written into the log, and the site speaks on."""
    for locale in ("en", *(one.locale for one in settings.ADDED_LANGUAGES)):
        # Django asks for one module for each language, by this name.
        sys.modules[f"{settings.FORMAT_MODULE_PATH}.{locale}.formats"] = _choose_formats(locale)
    if not settings.ADDED_LANGUAGES or _is_guest():
        return
    for language in settings.ADDED_LANGUAGES:
        try:
            _compile_language(language)
        except (OSError, folders.Unusable) as error:
            log.warning("the words of %s could not be prepared, see `tequio doctor`: %s", language.locale, error)
    for gone in folders.list_folders(settings.WORDS_ROOT):
        if all(one.locale != gone.name for one in settings.ADDED_LANGUAGES):
            shutil.rmtree(gone, ignore_errors=True)


def is_prepared(language: Language) -> bool:
    """Tell whether what Django reads was made of this catalogue, by this program."""
    try:
        return _find_stamp(language).read_text() == _write_stamp(language)
    except OSError, UnicodeDecodeError:
        return False


def _choose_formats(locale: str) -> ModuleType:
    """A language of which Django knows nothing also writes its days as Mexico does."""
    is_known = locale.partition("_")[0] in LANG_INFO
    return formats if is_known else import_module("django.conf.locale.es_MX.formats")


def _is_guest() -> bool:
    """Root leaves no file in the home of another account, which could not replace it."""
    return os.geteuid() == 0 and Path(settings.HOME).stat().st_uid != 0


def _compile_language(language: Language) -> None:
    if is_prepared(language):
        return
    sifted = faults.sift_catalogue(folders.read_catalogue(language.file), read_messages())
    head = po.write_header({"Content-Type": "text/plain; charset=UTF-8", "Plural-Forms": sifted.plural})
    replace(_find_stamp(language).with_name("django.mo"), po.compile_entries([head, *sifted.sound.values()]))
    replace(_find_stamp(language), _write_stamp(language).encode())
    if sifted.faults:
        log.warning(
            "%d translations of %s are left out, see `tequio language check`", len(sifted.faults), language.locale
        )


def _find_stamp(language: Language) -> Path:
    return Path(settings.WORDS_ROOT, language.locale, "LC_MESSAGES", "stamp")


def _write_stamp(language: Language) -> str:
    made = _find_stamp(language).with_name("django.mo").stat()
    return f"{language.digest} {tequio.__version__} {MESSAGES.stat().st_mtime_ns} {made.st_size}"
