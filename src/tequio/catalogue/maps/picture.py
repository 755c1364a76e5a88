"""The drawing of a map as an SVG file that stands alone: with its title, its legend, its source and its licence."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.maps.queries.pictures import NOTE, TEXT, TITLE, Lines
from tequio.catalogue.models import Version
from tequio.files.vocab import LICENCE_URL, Licence
from tequio.kit.tones import TONE_COLOURS


def write_picture(
    version: Version, drawing: dict[str, Any], *, heading: str, legend: Sequence[dict[str, Any]], address: str
) -> str:
    """Return the file. `heading` says what its tones stand for; `address` is that of the version."""
    dataset, lines = version.dataset, Lines()
    lines.add(dataset.title, TITLE)
    lines.add(heading, TEXT)
    lines.leave_room(drawing["height"])
    lacking = [{"text": _("(no value)"), "count": drawing["lacking"], "tone": 0}] if drawing["lacking"] else []
    for one in [*legend, *lacking]:
        lines.add(f"{one['text']} ({one['count']:,})", TEXT, TONE_COLOURS[one["tone"]])
    lines.skip()
    for note in _list_notes(version, drawing, address, has_legend=bool(legend)):
        lines.add(note, NOTE)
    paths = [one | {"colour": TONE_COLOURS[one["tone"]]} for one in drawing["paths"]]
    return lines.write_svg(dataset.title, drawing, paths + drawing["ground"].get("names", []))


def _list_notes(version: Version, drawing: dict[str, Any], address: str, *, has_legend: bool) -> list[str]:
    dataset = version.dataset
    thinned = _("Too many to draw them all: these are %(some)s places, picked evenly, and only they are counted.")
    source = {"institution": version.author.current.name, "number": version.number}
    return [
        _("In brackets, how many places have each tone.") if has_legend else "",
        thinned % {"some": f"{drawing['placed']:,}"} if drawing.get("left_out") else "",
        _("Rows without a location: %(rows)s.") % {"rows": f"{drawing['unplaced']:,}"} if drawing["unplaced"] else "",
        _("Outlines: INEGI, Geostatistical Framework, simplified.") if drawing["ground"] else "",
        _("Source: %(institution)s, version %(number)s of the data.") % source,
        address,
        f"{dataset.get_licence_display()}. {LICENCE_URL[Licence(dataset.licence)]}",
    ]
