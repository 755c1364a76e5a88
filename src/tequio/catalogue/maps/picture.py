"""The drawing of a map as an SVG file that stands alone: with its title, its legend, its source and its licence."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from typing import Any

from django.template.loader import render_to_string
from django.utils.translation import gettext as _

from tequio.catalogue.models import Version
from tequio.files.vocab import LICENCE_URL, Licence
from tequio.kit.tones import TONE_COLOURS

_TITLE, _TEXT, _NOTE = 28, 20, 15  # sizes of letters
_WIDTH, _LETTER, _MARGIN = 952, 0.62, 24  # a letter is at most about so wide, as a part of its size
_UNWRITABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")  # in XML


class _Lines:
    """Lines of text, one below the other: SVG breaks none by itself."""

    def __init__(self) -> None:
        self.written: list[dict[str, Any]] = []
        self.y = _MARGIN // 2

    def add(self, text: str, size: int, tone: str = "") -> None:
        for line in textwrap.wrap(text, int(_WIDTH / size / _LETTER)):
            self.y += size * 7 // 5
            self.written.append({"text": line, "size": size, "y": self.y, "tone": tone, "is_title": size == _TITLE})


def write_picture(
    version: Version, drawing: dict[str, Any], *, heading: str, legend: Sequence[dict[str, Any]], address: str
) -> str:
    """Return the file. `heading` says what its tones stand for; `address` is that of the version."""
    dataset, lines = version.dataset, _Lines()
    lines.add(dataset.title, _TITLE)
    lines.add(heading, _TEXT)
    top = lines.y + _MARGIN // 2
    lines.y = top + drawing["height"]
    lacking = [{"text": _("(no value)"), "count": drawing["lacking"], "tone": 0}] if drawing["lacking"] else []
    for one in [*legend, *lacking]:
        lines.add(f"{one['text']} ({one['count']:,})", _TEXT, TONE_COLOURS[one["tone"]])
    lines.y += _MARGIN // 2
    for note in _list_notes(version, drawing, address, has_legend=bool(legend)):
        lines.add(note, _NOTE)
    paths = [one | {"colour": TONE_COLOURS[one["tone"]]} for one in drawing["paths"]]
    told = {"title": dataset.title, "drawing": drawing, "paths": paths, "lines": lines.written, "top": top}
    return _UNWRITABLE.sub(" ", render_to_string("catalogue/maps/picture.svg", told | {"height": lines.y + _MARGIN}))


def _list_notes(version: Version, drawing: dict[str, Any], address: str, *, has_legend: bool) -> list[str]:
    dataset = version.dataset
    thinned = _("Too many to draw them all: these are %(some)s places, picked evenly, and only they are counted.")
    source = {"institution": dataset.institution.current.name, "number": version.number}
    return [
        _("In brackets, how many places have each tone.") if has_legend else "",
        thinned % {"some": f"{drawing['placed']:,}"} if drawing.get("left_out") else "",
        _("Rows without a place: %(rows)s.") % {"rows": f"{drawing['unplaced']:,}"} if drawing["unplaced"] else "",
        _("Source: %(institution)s, version %(number)s of the data.") % source,
        address,
        f"{dataset.get_licence_display()}. {LICENCE_URL[Licence(dataset.licence)]}",
    ]
