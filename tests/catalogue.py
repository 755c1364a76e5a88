# ruff: noqa: T201 — a command prints
"""The Spanish catalogues, one in each room: collect what the code says, keep what is translated, tell what is missing.

    tests/catalogue.py                      collect the messages into the catalogues, keeping translations
    tests/catalogue.py --merge FILE.tsv…    the same, then take translations from files of lines
                                            "msgid<TAB>msgstr" (in *.plural.tsv: "singular<TAB>plural<TAB>
                                            Spanish singular<TAB>Spanish plural"); \\n in them is a line break;
                                            a message with a context is written "context|msgid"
    tests/catalogue.py --check              change nothing; fail unless the catalogues are whole, and say why not

What several rooms say stands in the catalogue of each. Two translations of one message are a fault, since a build puts
the words of all rooms into one file. Nothing is written, until you have read the Spanish, when a file begins to use a
message of another file (--same-sense allows it) or --merge would change a message of several files (--reword).

No GNU gettext is needed: Babel reads Python, Django's own lexer turns templates into what Babel reads.
English needs no catalogue: it is the msgids.
"""

from __future__ import annotations

import argparse
import json
import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from io import BytesIO
from itertools import chain
from pathlib import Path

from babel.messages.catalog import Catalog, Message
from babel.messages.extract import DEFAULT_KEYWORDS, extract
from babel.messages.pofile import read_po, write_po
from django.utils.translation.template import templatize

SOURCE = Path(__file__).resolve().parent.parent / "src" / "tequio"
SPANISH = Path("locale", "es", "LC_MESSAGES", "django.po")  # in a room
KEYWORDS = {
    **DEFAULT_KEYWORDS,
    "gettext_lazy": None,
    "gettext_noop": None,
    "ngettext_lazy": (1, 2),
    "pgettext_lazy": ((1, "c"), 2),
    "npgettext_lazy": ((1, "c"), 2, 3),
}
PLACEHOLDER = re.compile(r"%\(\w+\)(?:\.\d)?[sdf]|%[sd](?!\w)|\{\w+\}")
# The header's dates would change at every run and say nothing that the history does not.
_NO_DATE = datetime(2026, 1, 1, tzinfo=UTC)
_HEADER = "# Spanish (es-MX) messages of Tequio. Collected by `make catalogue`."

Said = tuple[str, str | tuple[str, str], str | None]  # file, msgid (or singular and plural), context
Uses = dict[tuple[str, str | None], tuple[object, set[str]]]  # by msgid and context: its Spanish, its files


def main(argv: list[str]) -> int:
    """Collect, merge or check, as asked."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true", help="change nothing; fail if something is missing")
    parser.add_argument("--merge", nargs="+", type=Path, default=[], metavar="FILE.tsv", help="take translations")
    parser.add_argument("--same-sense", action="store_true", help="the Spanish of the reused messages fits")
    parser.add_argument("--reword", action="store_true", help="let --merge change messages of several files")
    asked = parser.parse_args(argv)
    rooms = [path for path in sorted(SOURCE.iterdir()) if path.is_dir()]
    said = {room: collect_messages(room) for room in rooms}
    catalogues = {room: read_catalogue(room) for room in rooms}
    before = list_uses(catalogues)
    updated = {room: update_catalogue([catalogues[room], *catalogues.values()], said[room]) for room in rooms}
    reused = list_reuses(before, list_uses(updated))
    if asked.check:
        wrong = [f"{room.name}: {fault}" for room in rooms for fault in list_faults(catalogues[room], said[room])]
        wrong += list_disagreements({room.name: catalogues[room] for room in rooms}) + reused
        print("\n".join(wrong) if wrong else "The Spanish catalogues are whole.")
        return int(bool(wrong))
    catalogues = updated
    for note in merge_translations(catalogues.values(), asked.merge):
        print(note)
    doubts = [] if asked.same_sense else reused
    doubts += [] if asked.reword else list_rewordings(before, list_uses(catalogues))
    if doubts:
        print(*doubts, "Nothing was written.", sep="\n")
        return 1
    for room, catalogue in catalogues.items():
        write_catalogue(room, catalogue)
    messages = [message for catalogue in catalogues.values() for message in catalogue if message.id]
    left = sum(not is_translated(message) for message in messages)
    print(f"{len(messages)} messages, {left} without translation.")
    return 0


def collect_messages(room: Path) -> list[Said]:
    """Return every message of the code and the templates of a room, by file and then by text."""
    said = []
    for path in sorted(room.rglob("*")):
        file = path.relative_to(room)
        inside = file.parts[:-1]
        if not path.is_file() or {"tests", "migrations", "locale"} & set(inside):
            continue
        if path.suffix == ".py":
            said += [(file.as_posix(), *found) for found in find_in_python(path.read_text())]
        elif "templates" in inside:
            said += [(file.as_posix(), *found) for found in find_in_template(path.read_text(), str(path))]
        elif path.name.endswith(".outline.json"):
            said += [(file.as_posix(), words, None) for words in find_in_outline(path.read_text())]
    return sorted(said, key=lambda one: (one[0], str(one[1]), one[2] or ""))


def find_in_python(text: str) -> Iterator[tuple[str | tuple[str, str], str | None]]:
    """Yield the messages of Python source, each with its context."""
    for _line, message, _comments, context in extract("python", BytesIO(text.encode()), KEYWORDS):
        yield message, context


def find_in_template(text: str, name: str) -> Iterator[tuple[str | tuple[str, str], str | None]]:
    """Yield the messages of a Django template, each with its context."""
    # What templatize leaves is no Python, but its tokens are; indentation would confuse the tokenizer.
    lines = templatize(text, origin=name).splitlines()
    return find_in_python("\n".join(line.lstrip() for line in lines) + "\n")


def find_in_outline(text: str) -> list[str]:
    """Return the words of a report's template."""
    told = json.loads(text)
    said = (one.get(name) for one in (told, *told["chapters"]) for name in ("name", "purpose", "heading", "prompt"))
    return [words for words in said if words]


def read_catalogue(room: Path) -> Catalog:
    """Read the catalogue of a room, or start one."""
    if not (room / SPANISH).exists():
        return Catalog(locale="es")
    with (room / SPANISH).open("rb") as file:
        return read_po(file, locale="es", abort_invalid=True)


def write_catalogue(room: Path, catalogue: Catalog) -> None:
    """Write the catalogue of a room; one that says nothing has none."""
    if not len(catalogue):
        (room / SPANISH).unlink(missing_ok=True)
        return
    (room / SPANISH).parent.mkdir(parents=True, exist_ok=True)
    (room / SPANISH).write_bytes(format_catalogue(catalogue))


def update_catalogue(known: Sequence[Catalog], said: Iterable[Said]) -> Catalog:
    """Return a catalogue of exactly the messages said, translated as the first catalogue that knows it does."""
    new = Catalog(locale="es", project="Tequio", version="0", header_comment=_HEADER, fuzzy=False)
    new.mime_headers = [("Plural-Forms", "nplurals=2; plural=(n != 1);")]  # Babel has a third, for millions
    new.creation_date = new.revision_date = _NO_DATE
    new.msgid_bugs_address, new.last_translator, new.language_team = "see CONTRIBUTING.md", "Tequio", "es-MX"
    for file, id, context in said:
        new.add(id, locations=[(file, 0)], context=context)
    for message in new:
        if message.id:
            message.string = _find_translation(message, known) or message.string
    return new


def _find_translation(message: Message, known: Iterable[Catalog]) -> str | tuple[str, ...] | None:
    for catalogue in known:
        found = catalogue.get(message.id, message.context)
        if found and any(found.string or ()) and isinstance(found.string, tuple) == isinstance(message.id, tuple):
            return found.string
    return None


def list_uses(catalogues: Mapping[Path, Catalog]) -> Uses:
    """Return each translated message with its Spanish and the files that the catalogues list for it."""
    uses: Uses = {}
    for room, catalogue in catalogues.items():
        for message in catalogue:
            if message.id and is_translated(message):
                _spanish, files = uses.setdefault(_key(message), (message.string, set()))
                files.update(f"{room.name}/{file}" for file, _line in message.locations)
    return uses


def list_reuses(before: Uses, after: Uses) -> list[str]:
    """Say which files begin to use a message that another file goes on using."""
    found = []
    for key, (spanish, old) in before.items():
        _spanish, files = after.get(key, (spanish, old))
        if files - old and files & old:
            found.append(
                f"reused in {' '.join(sorted(files - old))}: {key[0]!r} reads {spanish!r} in {min(files & old)}. "
                "If that fits, run `tests/catalogue.py --same-sense`; if not, give yours a context."
            )
    return found


def list_rewordings(before: Uses, after: Uses) -> list[str]:
    """Say which messages of several files would get another Spanish."""
    return [
        f"{key[0]!r} would change from {before[key][0]!r} to {spanish!r} in {' '.join(sorted(files))}. "
        "If that fits them all, add --reword; if not, give yours a context."
        for key, (spanish, files) in after.items()
        if key in before and before[key][0] != spanish and len(files) > 1
    ]


def merge_translations(catalogues: Iterable[Catalog], files: Iterable[Path]) -> list[str]:
    """Put translations from files of tab-separated lines into the catalogues; return what is worth a look."""
    notes: list[str] = []
    by_id: dict[object, list[Message]] = {}
    for message in chain.from_iterable(catalogues):
        name = f"{message.context}|{_key(message)[0]}" if message.context else _key(message)[0]
        by_id.setdefault((name, message.id[1]) if message.pluralizable else name, []).append(message)
    given: dict[object, object] = {}
    for file in files:
        for number, line in enumerate(file.read_text().splitlines(), start=1):
            if not line.strip():
                continue
            cells = [cell.replace("\\n", "\n") for cell in line.split("\t")]
            is_plural = len(cells) == 4
            if len(cells) not in (2, 4):
                notes.append(f"{file.name}:{number}: {len(cells)} cells, not 2 or 4")
                continue
            id = tuple(cells[:2]) if is_plural else cells[0]
            string = tuple(cells[2:]) if is_plural else cells[1]
            if id not in by_id:
                notes.append(f"{file.name}:{number}: the code does not say {id!r}")
            if given.setdefault(id, string) != string:
                notes.append(f"{file.name}:{number}: another translation of {id!r}: {given[id]!r}, now {string!r}")
            for message in by_id.get(id, ()):
                message.string = string
    return notes


def format_catalogue(catalogue: Catalog) -> bytes:
    """Return the bytes of a .po: file names without line numbers, so that only what is said makes a difference."""
    into = BytesIO()
    write_po(into, catalogue, width=100, include_lineno=False, ignore_obsolete=True)
    return into.getvalue()


def list_faults(catalogue: Catalog, said: Sequence[Said]) -> list[str]:
    """Say all that keeps a catalogue from being whole."""
    wanted = {(id if isinstance(id, str) else id[0], context): id for _file, id, context in said}
    have = {_key(message): message for message in catalogue if message.id}
    wrong = [f"missing (run `make catalogue`): {key[0]!r}" for key in wanted if key not in have]
    # Said alone too, a plural message would share one entry with another sense.
    alone = {(id, context) for _file, id, context in said if isinstance(id, str)}
    counted = {(id[0], context) for _file, id, context in said if isinstance(id, tuple)}
    wrong += [f"said with ngettext and without: {key[0]!r}" for key in wanted if key in alone & counted]
    wrong += [f"no longer said (run `make catalogue`): {key[0]!r}" for key in have if key not in wanted]
    for key, message in have.items():
        if key not in wanted:
            continue
        if not is_translated(message):
            wrong.append(f"without translation: {key[0]!r}")
        elif message.fuzzy:
            wrong.append(f"fuzzy: {key[0]!r}")
        elif has_other_placeholders(message):
            wrong.append(f"other placeholders than the message: {key[0]!r}: {message.string!r}")
    return wrong


def list_disagreements(catalogues: Mapping[str, Catalog]) -> list[str]:
    """Say which messages are translated in different ways, and in which rooms."""
    found: dict[tuple[str, str | None], dict[object, list[str]]] = {}
    for room, catalogue in catalogues.items():
        for message in catalogue:
            if message.id and is_translated(message):
                found.setdefault(_key(message), {}).setdefault(message.string, []).append(room)
    return [
        f"translated in different ways: {key[0]!r}: "
        + ", ".join(f"{string!r} ({' '.join(rooms)})" for string, rooms in strings.items())
        for key, strings in found.items()
        if len(strings) > 1
    ]


def is_translated(message: Message) -> bool:
    """Tell whether every form of a message has its words."""
    if isinstance(message.id, str):
        return bool(message.string) and isinstance(message.string, str)
    return isinstance(message.string, tuple) and len(message.string) == 2 and all(message.string)


def has_other_placeholders(message: Message) -> bool:
    """Tell whether a translation names other values than its message does.

    The singular may leave a value out ("one milestone"), as the English singular may.
    """
    if isinstance(message.id, str):
        return _placeholders(message.id) != _placeholders(message.string)
    one, many = map(_placeholders, message.string)
    allowed = _placeholders(message.id[0]) | _placeholders(message.id[1])
    return many != _placeholders(message.id[1]) or not one <= allowed


def _placeholders(text: str) -> set[str]:
    return set(PLACEHOLDER.findall(text))


def _key(message: Message) -> tuple[str, str | None]:
    return (message.id if isinstance(message.id, str) else message.id[0], message.context)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
