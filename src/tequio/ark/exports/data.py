"""What programs get of a place: its open tables, and its rows of `/api/v1`, with the texts that its facts cite."""

from __future__ import annotations

import json
import tempfile
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from typing import Any

from django.conf import settings
from django.urls import reverse

from tequio.ark.exports.stranger import spell_address
from tequio.ark.exports.walk import Walk
from tequio.ark.vocab import Omission
from tequio.kit.event import BY_NAME
from tequio.portal import dataset
from tequio.web.api import MOST_PER_PAGE

Row = dict[str, Any]


def pack_tables(walk: Walk, at: datetime) -> None:
    """Add the place's part of the download of everything."""
    with tempfile.TemporaryFile(dir=walk.packer.scratch) as file, zipfile.ZipFile(file, "w") as book:
        dataset.write_place(book, walk.place, site=settings.BASE_URL, at=at)
        for name in book.namelist():
            with book.open(name) as member:
                walk.packer.put(f"data/datos/{name.lower()}", member)


def pack_lists(walk: Walk) -> None:
    """Add each list in which facts are shown, and put in line the pages and texts of its rows, linked or not."""
    texts: dict[str, set[str]] = defaultdict(set)
    for shown in (one for event in BY_NAME.values() for one in getattr(event, "shown", ()) if one.where):
        texts[shown.where] |= {shown.text.at} if shown.text else set()
    with walk.stranger.ask(reverse("api:openapi-json")) as answer:
        walk.packer.put("data/api/openapi.json", answer.content)
        routes = json.loads(answer.content)["paths"]
    own = {walk.place.urn}
    # Last, the lists whose rows have no address of their own: they belong to the place by what they are about.
    for name in sorted(texts, key=lambda name: (f"/api/v1/{name}/{{id}}" not in routes, name)):
        if route := routes.get(f"/api/v1/{name}"):
            is_narrowed = any(one["name"] == "jurisdiction" for one in route["get"]["parameters"])
            narrowing = f"&jurisdiction={walk.place.public_id}" if is_narrowed else ""
            rows = _read_list(walk, f"/api/v1/{name}?limit={MOST_PER_PAGE}{narrowing}")
            mine = (row for row in rows if is_narrowed or _is_of_place(row, walk.place.slug, own))
            walk.packer.put(f"data/api/{name}.ndjson", _follow_rows(walk, mine, texts[name], own))


def _is_of_place(row: Row, slug: str, own: set[str]) -> bool:
    if str(row.get("url")).startswith(f"{settings.BASE_URL}/{slug}/"):
        return True
    return any(isinstance(value, str) and value in own for word, value in row.items() if word != "parent")


def _follow_rows(walk: Walk, rows: Iterator[Row], texts: set[str], own: set[str]) -> Iterator[bytes]:
    for row in rows:
        said = {word: value for word, value in row.items() if value and isinstance(value, str)}
        own.add(said.get("urn", walk.place.urn))
        for link in (value for word, value in said.items() if word.endswith("url")):
            walk.add(link)
        for text in sorted(texts):
            with suppress(KeyError):  # this row has none
                walk.add(text.format_map({word: value.rstrip("/") for word, value in said.items()}))
        yield json.dumps(row, ensure_ascii=False).encode() + b"\n"


def _read_list(walk: Walk, address: str) -> Iterator[Row]:
    while address:
        walk.tell_progress(0)
        with walk.stranger.ask(address) as answer:
            if answer.status_code != 200:
                walk.omitted[address] = Omission.FAILED
                return
            found = json.loads(answer.content)
        yield from found["items"]
        address = found["next"] and spell_address(found["next"], "/")
