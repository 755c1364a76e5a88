"""What an ark adds to the site's pages: its front page, search, an index, and the lists of what is there and not."""

from __future__ import annotations

import csv
import io
import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from django.conf import settings
from django.template.loader import render_to_string
from django.templatetags.static import static
from django.urls import reverse
from django.utils import translation

from tequio.ark import names
from tequio.ark.exports import bounds, pages
from tequio.ark.exports.walk import Walk
from tequio.kit import table
from tequio.kit.dataset import every_table
from tequio.kit.text import fold
from tequio.kit.words import EMPTY
from tequio.record import queries as record
from tequio.web.page import demo_notice

_SCRIPT = Path(__file__).resolve().parent.parent / "data" / "buscar.js"
_PART = 4_000_000  # characters of text in one file of the search


def pack_front(walk: Walk, at: datetime) -> None:
    """Write the pages that were read, and all that leads to them."""
    told = _describe_walk(walk, at)
    sections: dict[str, list[tuple[str, str]]] = defaultdict(list)
    read = walk.pack_pages(_fill_template("_banner.html", told | {"up": pages.UP}))
    parts = []
    for number, part in enumerate(_cut_texts(walk, read, sections), start=1):
        parts.append(f"textos-{number}.js")
        walk.packer.put(f"data/indice/{parts[-1]}", f"ark.add({json.dumps(part)});\n".encode())
    walk.packer.put("data/indice/buscar.js", _SCRIPT.read_bytes())
    listed = (_list_section(walk, word, rows) for word, rows in sections.items())
    told |= {"parts": parts, "sections": sorted(listed, key=lambda one: fold(one[0]))}
    for name, template in ((names.FRONT, "front"), (names.SEARCH, "search"), (names.INDEX, "index")):
        walk.packer.put(name, _fill_template(f"{template}.html", told | {"up": "../" * name.count("/")}).encode())
    for name, language in (("LEEME.txt", "es-mx"), ("README.txt", "en")):
        walk.packer.put(name, (table.MARK + _fill_template("readme.txt", told, language)).encode())
    kept = ((address, *one) for address, one in sorted(walk.kept.items()))
    walk.packer.put(names.ADDRESSES, _write_listing(("address", "file", "media_type", "name"), kept))
    walk.packer.put(names.OMITTED, _write_listing(("address", "reason"), sorted(walk.omitted.items())))


def _list_section(walk: Walk, word: str, rows: list[tuple[str, str]]) -> tuple[str, list[tuple[str, str]]]:
    """Name a section by its own page, else by its word in addresses; list its titles and files."""
    name = dict(rows).get(f"/{walk.place.slug}/{word}/") or word.replace("-", " ").capitalize()
    return name, [(title, walk.kept[address].file) for address, title in sorted(rows, key=lambda row: fold(row[1]))]


def _describe_walk(walk: Walk, at: datetime) -> dict[str, Any]:
    links = {
        "home": "/",
        "record": reverse("record:feed"),
        "sheet": static("tequio/tequio.css"),
        "icon": static("tequio/icon.svg"),
    }
    return {
        "place": walk.place,
        "written_on": at.astimezone(ZoneInfo(walk.place.time_zone)).date(),
        "site": settings.BASE_URL,
        "notice": demo_notice,
        "files": {name: walk.find_file(link) for name, link in links.items()},
        "tables": every_table(),
        "omitted": sorted(Counter(walk.omitted.values()).items()),
        "keys": record.keys_of(log) if (log := record.present_log()) else [],
        "content_policy": pages.CONTENT_POLICY,
        "empty_words": " ".join(sorted(EMPTY)),
    }


def _cut_texts(
    walk: Walk, read: Iterable[tuple[str, str, str]], sections: dict[str, list[tuple[str, str]]]
) -> Iterator[list[tuple[str, str, str, int]]]:
    """Yield what is searched, in parts, and note each page in its section. Filters and the record only repeat it."""
    part, length = [], 0
    for address, title, text in read:
        if not address.startswith(f"/{walk.place.slug}/") or bounds.read_filters(address):
            continue
        if "?" not in address:
            sections[address.split("/")[2]].append((address, title))
        part.append((walk.kept[address].file, title, text, address.count("/")))
        if (length := length + len(text)) > _PART:
            yield part
            part, length = [], 0
    yield part


def _fill_template(name: str, told: dict[str, Any], language: str = "") -> str:
    with translation.override(language or settings.LANGUAGE_CODE):
        return render_to_string(f"ark/{name}", told).strip() + "\n"


def _write_listing(head: Sequence[str], rows: Iterable[Sequence[str]]) -> bytes:
    text = io.StringIO()
    csv.writer(text).writerows(map(table.cell_value, row) for row in (head, *rows))
    return text.getvalue().encode()
