"""The register of personal data, as pages show it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.part import every_part
from tequio.kit.personal import PersonalData
from tequio.kit.slot import Slot
from tequio.web.ways import Link

# Filled by `people`: the way to the privacy notice of each place.
place_notices: Slot[[], list[Link]] = Slot("web.place_notices")


def describe_kinds(kinds: Iterable[PersonalData], consents: Mapping[str, str] | None = None) -> list[dict[str, Any]]:
    """Return the words of some kinds for `components/personal_data.html`: those of every site, then part by part."""
    parts = {"": _("In the whole site")} | {one.code: str(one.name) for one in every_part()}
    ordered = sorted(kinds, key=lambda kind: list(parts).index(kind.part))
    return [describe_kind(kind, (consents or {}).get(kind.code, "")) | {"part": parts[kind.part]} for kind in ordered]


def describe_kind(kind: PersonalData, consent: str = "") -> dict[str, Any]:
    """Return the words of a kind, as plain JSON."""
    if kind.is_sensitive:
        consent = _("These data are sensitive: they need your express consent.")
    rows = (
        (_("Whose data"), kind.whose),
        (_("What is kept"), kind.what),
        (_("What it is used for"), f"{kind.purpose} {consent}".strip()),
        (_("What everybody sees"), kind.public),
        (_("How long it is kept"), kind.period),
        (_("What stays if you ask for erasure"), kind.stays),
    )
    said = [[label, str(words)] for label, words in rows if words]
    return {"code": kind.code, "name": str(kind.name), "is_sensitive": kind.is_sensitive, "rows": said}
