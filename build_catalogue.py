"""Compile the gettext catalogues, and build the look, when a wheel or an editable install is built."""

import gc
import json
import runpy
import struct
from pathlib import Path
from typing import Any

from babel.messages.catalog import Catalog
from babel.messages.pofile import read_po
from hatchling.builders.hooks.plugin.interface import BuildHookInterface

PACKAGE = Path(__file__).parent / "src" / "tequio"


def compile_catalogues(package: Path = PACKAGE) -> list[Path]:
    """Write the words of all rooms into one .mo for each language, and return their paths.

    One file is found, read and asked faster than twenty, and what runs without Django reads it too.
    """
    languages: dict[str, Catalog] = {}
    rooms: dict[tuple[Any, Any], list[str]] = {}
    for source in sorted(package.glob("*/locale/*/LC_MESSAGES/django.po")):
        language = source.parts[-3]
        with source.open("rb") as handle:
            own = read_po(handle, locale=language)
        whole = languages.setdefault(language, Catalog(locale=language))
        whole.mime_headers = [("Plural-Forms", own.plural_forms)]  # those that were translated, not Babel's
        for message in own:
            whole[message.id] = message
            rooms.setdefault((message.context, message.id), []).append(source.parts[-5])
    written = []
    for language, whole in languages.items():
        target = package / "locale" / language / "LC_MESSAGES" / "django.mo"
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(pack_catalogue(whole))
        written.append(target)
    if "es" in languages:
        write_messages(package / "locale" / "messages.json", languages["es"], rooms)
    return written


def pack_catalogue(catalogue: Catalog) -> bytes:
    """Return a .mo file. Babel's own writer copies all the text again for each message, which takes seconds."""
    pairs = []
    for one in catalogue:
        if one.string and not (one.id and one.fuzzy):
            ids, said = (one.id, one.string) if one.pluralizable else ([one.id], [one.string])
            key = (f"{one.context}\x04" if one.context else "") + "\0".join(ids)
            pairs.append((key.encode(), "\0".join(text or ids[min(n, 1)] for n, text in enumerate(said)).encode()))
    texts = [text for side in zip(*sorted(pairs), strict=True) for text in side]
    numbers, offset = [0x950412DE, 0, len(pairs), 28, 28 + 8 * len(pairs), 0, 0], 28 + 16 * len(pairs)
    for text in texts:
        numbers += [len(text), offset]
        offset += len(text) + 1
    return struct.pack(f"<{len(numbers)}I", *numbers) + b"\0".join([*texts, b""])


def write_messages(target: Path, spanish: Catalog, rooms: dict[tuple[Any, Any], list[str]]) -> None:
    """List every message with its Spanish and its rooms: from this an installation begins and checks a language."""
    rows = []
    for one in spanish:
        if one.id:
            (id, plural), said = (one.id, one.string) if one.pluralizable else ((one.id, ""), [one.string])
            rows.append([one.context or "", id, plural, said, rooms[one.context, one.id]])
    target.write_text(json.dumps(rows, ensure_ascii=False, separators=(",", ":")), encoding="utf-8")


def build_all() -> None:
    """Make every file that the package has and the repository has not."""
    gc.set_threshold(1_000_000)  # fonts and catalogues are millions of objects, all in use
    compile_catalogues()
    runpy.run_path(str(Path(__file__).with_name("build_look.py")))["build_look"]()  # a hook's folder is on no path


class CatalogueHook(BuildHookInterface[Any]):
    """Make them before files are collected."""

    PLUGIN_NAME = "custom"

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Leave fresh files for the wheel to take in."""
        build_all()


if __name__ == "__main__":
    build_all()
