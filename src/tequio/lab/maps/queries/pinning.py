"""How a map tells a new layer, with a style that suits it."""

from __future__ import annotations

from pathlib import PurePosixPath
from typing import Any
from urllib.parse import unquote, urlsplit

from django.db.models import F, QuerySet

from tequio.catalogue.explorer.vocab import Holds
from tequio.catalogue.maps.queries import says_where
from tequio.catalogue.maps.vocab import ROW_NUMBERS
from tequio.catalogue.models import Version
from tequio.catalogue.queries.datasets import readable_versions
from tequio.kit.text import visible
from tequio.lab.maps.models import Reading
from tequio.lab.maps.queries.layers import open_layers
from tequio.lab.maps.vocab import LONGEST_NAME, Hue, Style
from tequio.people.models import Jurisdiction


def offer_layers(place: Jurisdiction) -> QuerySet[Version]:
    """Return the versions in force whose rows say where they are."""
    found = readable_versions().filter(says_where(), dataset__jurisdiction=place, dataset__current=F("pk"))
    return found.select_related("dataset").defer("quality", "changes").order_by("dataset__title")


def pin_version(version: Version, below: int = 0) -> dict[str, Any]:
    """Return the layer of a version, to lie upon so many others."""
    title = version.dataset.title[:LONGEST_NAME]
    return _suit_style({"title": title, "version": version.public_id, "sha256": version.sha256}, below)


def pin_reading(reading: Reading, layers: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return some layers with a copy: in the place of its earlier one; else on top, or below if a picture."""
    same = {"address": reading.url, "name": reading.name}
    day = reading.jurisdiction.day_of(reading.at).isoformat()
    pinned = same | {"reading": reading.public_id, "sha256": reading.blob_id, "copied_on": day}
    if any(same.items() <= one.items() for one in layers):
        return [one | pinned if same.items() <= one.items() else one for one in layers]
    parts = urlsplit(reading.url)
    file = PurePosixPath(visible(unquote(parts.path)))
    title = (reading.title or (file.suffix and file.stem) or parts.hostname or "")[:LONGEST_NAME]
    new = _suit_style(pinned | {"title": title, "source": "", "licence": ""}, len(layers))
    return [new, *layers] if reading.extent else [*layers, new]


def _suit_style(told: dict[str, Any], below: int) -> dict[str, Any]:
    """The first layer is in tones by its first amount; each further one has a colour of its own, and hides none."""
    fields = open_layers([told])[0].fields.values()
    amounts = (one.name for one in fields if one.is_amount and one.name.lower() not in ROW_NUMBERS)
    column = "" if below else next(amounts, "")
    texts = [one.name for one in fields if one.holds == Holds.TEXT]
    label = min(texts, key=lambda name: name.lower().startswith(("cve", "clave")), default="")  # a name before a key
    style, hue = Style.RANGES if column else Style.OUTLINE if below else Style.ONE, Hue.values[below * 2 % len(Hue)]
    return told | {"style": style.value, "column": column, "hue": hue, "label": label}
