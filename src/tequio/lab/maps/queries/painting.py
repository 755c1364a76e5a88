"""Maps, drawn by the catalogue's engine: layer upon layer in one frame, with their legend and in words."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from itertools import islice, product
from typing import Any

from django.utils.translation import get_language, ngettext
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Field
from tequio.catalogue.explorer.queries.saying import say_omitted
from tequio.catalogue.maps.queries import Box, meets_box
from tequio.catalogue.maps.queries.drawing import APART, Drawable, Frame, choose_ruler, survey_places, trace_places
from tequio.catalogue.maps.queries.pictures import NOTE, TEXT, TITLE, Lines
from tequio.catalogue.models import Version
from tequio.kit.tones import TONE_COLOURS
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries.layers import Opened, list_drawable, open_layers, read_copy, recall_made
from tequio.lab.maps.queries.styles import Mark, mark_cells
from tequio.lab.maps.vocab import HUES, LONGEST_NAME, Style
from tequio.web.problems import Unavailable

_COLOURS = {f"hue-{name}": one for name, one in HUES.items()} | {f"tone-{n}": one for n, one in enumerate(TONE_COLOURS)}
_SAMPLES = {"area": "M-12 -9h24v18h-24z", "line": "M-11 0h22", "point": "M0 0h0"}
_HALF_LETTER = 3.4
_WIDTHS = {"area": 1, "line": 3, "point": 10}


@dataclass
class Painted:
    """A layer of a map, counted from 1 from below, and what is drawn of it; or else its `problem`."""

    number: int
    layer: Opened
    drawing: dict[str, Any] = field(default_factory=dict)
    problem: str = ""

    @property
    def title(self) -> str:
        return str(self.layer.told["title"])

    @property
    def heading(self) -> str:
        """What its marks stand for."""
        by = self.layer.fields.get(self.layer.told["column"])
        return f"{by} ({by.unit})" if by and by.unit else str(by or "")

    @property
    def legend(self) -> list[dict[str, Any]]:
        return [one for one in self.drawing.get("legend", ()) if one["count"]]

    @property
    def note(self) -> str:
        """Why it is not drawn, or not all of it."""
        if self.problem or self.drawing.get("placed", 0) == self.layer.rows:
            return self.problem
        counts = {"some": f"{self.drawing['placed']:,}", "all": f"{self.layer.rows:,}"}
        return _("%(some)s of its %(all)s rows are drawn and counted. The table has them all.") % counts


@dataclass
class Drawn:
    """A map as pages and files show it. Without a frame, nothing could be drawn."""

    title: str
    layers: list[Painted]
    frame: Frame | None = None
    is_passing: bool = False  # a layer could not be read just now, so no cache may keep this

    @property
    def ruler(self) -> dict[str, Any]:
        return choose_ruler(self.frame) if self.frame else {}

    @property
    def versions(self) -> list[Version]:
        return [one.layer.own.version for one in self.layers if one.layer.own]

    @property
    def sources(self) -> list[str]:
        return list(dict.fromkeys(one.layer.source for one in self.layers if not one.layer.is_gone))

    @property
    def alt(self) -> str:
        return " ".join(f"{one.title}: {one.problem or one.drawing['said']}" for one in self.layers)

    @property
    def svg(self) -> str:
        """The drawing with its legend, to stand in another document."""
        return self.write_svg()

    def write_svg(self, heading: str = "", notes: Iterable[str] = ()) -> str:
        """Return a file that needs no other."""
        if self.frame is None:
            return ""
        lines = Lines()
        lines.add(heading, TITLE)
        lines.leave_room(self.frame.height)
        for one in reversed(self.layers):
            lines.add(" · ".join(filter(None, (one.title, one.heading, one.note))), TEXT)
            lines.add_row(
                [
                    (
                        f"{mark['text']} ({mark['count']:,})",
                        _COLOURS[mark["tone"]],
                        mark["width"] * (mark["kind"] == "point"),
                    )
                    for mark in one.legend
                ]
            )
        for note in notes:
            lines.add(note, NOTE)
        paths = [
            path | {"colour": _COLOURS.get(path.get("tone"))}
            for one in self.layers
            for path in one.drawing.get("paths", ())
        ]
        for path in (one for one in paths if one.get("kind") == "point"):
            path["d"] = path["d"].replace("h0", "h.1")  # Typst draws no stroke without a length
        return lines.write_svg(self.title or self.alt, {"ruler": self.ruler}, paths)


def draw_maps(maps: Iterable[Map], versions: Mapping[int, Version] | None = None) -> list[Drawn]:
    """Draw some maps, saved or not; `versions` puts others in the place of some, by their keys."""
    maps = list(maps)
    opened = iter(open_layers([told for one in maps for told in one.layers], versions))
    return [_draw_layers(one.title, list(islice(opened, len(one.layers)))) for one in maps]


def _draw_layers(title: str, layers: list[Opened]) -> Drawn:
    box = _bound_layers(layers)
    drawn = Drawn(title, [Painted(*one) for one in enumerate(layers, start=1)], Frame(*box) if box else None)
    for one in drawn.layers:
        try:
            if one.layer.is_gone:
                one.problem = _("Its data were withdrawn, so this layer is no longer shown.")
            elif _bound_opened(one.layer) and drawn.frame:
                one.drawing = _recall_drawing(one.layer, drawn.frame)
            else:
                one.problem = _("No row has a location") + "."
        except Unavailable:
            one.problem, drawn.is_passing = _("These data cannot be read now") + ".", True
    return drawn


def _bound_layers(layers: Sequence[Opened]) -> Box | None:
    """Return the box of the places of some layers. Pictures are backgrounds: they count where there is nothing else."""
    boxes: dict[bool, list[Box]] = {True: [], False: []}
    for one in layers:
        with suppress(Unavailable):
            if not one.is_gone and (box := _bound_opened(one)):
                boxes[bool(one.rows)].append(box)
    if not (found := boxes[True] or boxes[False]):
        return None
    west, south, east, north = zip(*found, strict=True)
    return min(west), min(south), max(east), max(north)


def surround_layers(layers: Sequence[Opened]) -> Sequence[float]:
    """Return the box of all that the drawing of some layers shows, margins too; nothing if they have no place."""
    return Frame(*box).sight if (box := _bound_layers(layers)) else ()


def _bound_opened(layer: Opened) -> Any:
    def survey() -> Box | None:
        frame = survey_places(list_drawable(layer, []), "")[0]
        return frame.box if frame else None

    return (layer.reading and layer.reading.extent) or recall_made(layer, "box", survey)


def _recall_drawing(layer: Opened, frame: Frame) -> Any:
    if layer.reading and layer.reading.extent:
        west, south, east, north = layer.reading.extent
        (x, y), (right, bottom) = frame.project((west, north)), frame.project((east, south))
        href = f"data:image/png;base64,{b64encode(read_copy(layer.sha256)).decode()}"
        return {
            "paths": [{"href": href, "x": x, "y": y, "width": right - x, "height": bottom - y}],
            "said": _("a picture."),
        }
    key = [layer.told, frame.box, get_language(), repr(layer.leading[:2])]
    return recall_made(layer, key, lambda: _paint_places(layer, frame))


def _paint_places(layer: Opened, frame: Frame) -> dict[str, Any]:
    told = layer.told
    label, column = told["label"], told["column"]
    places = list(list_drawable(layer, [one for one in dict.fromkeys((label, column)) if one in layer.fields]))
    marks, numbers = mark_cells(
        _fit_style(told["style"], places), told["hue"], layer.fields.get(column), [one[1].get(column) for one in places]
    )
    is_crowded = len(places) > APART
    marked = zip(places, numbers, strict=True)
    paths = trace_places(
        ((one[0], n, "" if is_crowded else _name_place(layer, one)) for one, n in marked), frame, len(places)
    )
    shape, is_hollow = paths[-1]["kind"], told["style"] == Style.OUTLINE
    legend = [asdict(one) | _choose_stroke(one, shape, is_hollow, is_crowded) | {"d": _SAMPLES[shape]} for one in marks]
    for path in paths:
        path.update(_choose_stroke(marks[path["tone"]], path["kind"], is_hollow, is_crowded))
    paths.sort(key=lambda one: (one["kind"], -one["width"]))  # a small point lies upon a large one
    names = list(_letter_areas(layer.fields[label], places, frame)) if label in layer.fields and not is_crowded else []
    drawing = {"paths": paths + names, "marks": list(map(asdict, marks)), "placed": len(places)}
    return drawing | {"legend": legend, "said": _say_layer(layer, places, drawing["marks"], numbers)}


def _fit_style(style: str, places: list[Drawable]) -> str:
    """An area has its own size: only a tone can say its amount."""
    has_areas = any(stroke.kind == "area" for strokes, _cells in places for stroke in strokes)
    return Style.RANGES if style == Style.SIZE and has_areas else style


def _choose_stroke(mark: Mark, kind: str, is_hollow: bool, is_crowded: bool) -> dict[str, Any]:
    """Points and lines get a halo, to be seen upon any tone."""
    if kind == "area" and is_hollow:
        return {"kind": "line", "tone": mark.tone, "width": 1.5, "halo": 0}
    width = {"point": mark.width, "line": round(mark.width / 3)}.get(kind) or _WIDTHS[kind] / (2 if is_crowded else 1)
    return {"kind": kind, "tone": mark.tone, "width": width, "halo": 0 if kind == "area" or is_crowded else width + 2}


def _letter_areas(label: Field, places: list[Drawable], frame: Frame) -> Iterator[dict[str, Any]]:
    """Yield the name of each area that has room for it in its middle."""
    for strokes, cells in places:
        if cells[label.name] is not None and (rings := [one.positions for one in strokes if one.kind == "area"]):
            drawn = [list(map(frame.project, ring)) for ring in rings]
            x, y = ((min(axis) + max(axis)) // 2 for axis in zip(*max(drawn, key=len), strict=True))
            half, area = (
                len(text := label.show(cells[label.name])) * _HALF_LETTER,
                {"type": "Polygon", "coordinates": drawn},
            )
            if all(meets_box(area, spot * 2) for spot in product((x - half, x, x + half), (y - 6, y + 6))):
                yield {"text": text, "x": x, "y": y + 4}


def _name_place(layer: Opened, place: Drawable) -> str:
    names = dict.fromkeys((layer.told["label"], layer.told["column"]))
    return ", ".join(layer.fields[one].show(place[1][one])[:LONGEST_NAME] for one in names if one in layer.fields)


def _say_layer(layer: Opened, places: list[Drawable], marks: Any, numbers: list[int]) -> str:
    """Say what somebody would who looks at it: how many, and where there is most and least."""
    said = ngettext("%(n)s place.", "%(n)s places.", len(places)) % {"n": f"{len(places):,}"}
    said += f" {say_omitted()}" if layer.own and layer.own.mark else ""
    by = layer.fields.get(layer.told["column"])
    if not by or len(marks) == 1:
        return said
    if marks[0]["most"] is None:
        return f"{said} {by}: " + ", ".join(f"{one['text']} ({one['count']:,})" for one in marks if one["count"]) + "."
    filled = [one for one, number in zip(places, numbers, strict=True) if number < len(marks) - 1]
    least, most = (_name_end(layer, by, filled, end) for end in (min, max))
    ends = _("%(column)s. The highest: %(most)s. The lowest: %(least)s.") % {"column": by, "most": most, "least": least}
    return f"{said} {ends}"


def _name_end(layer: Opened, by: Field, places: list[Drawable], end: Any) -> str:
    amount = end(one[1][by.name] for one in places)
    tied = [one for one in places if one[1][by.name] == amount]
    if len(tied) == 1:
        return _name_place(layer, tied[0])
    return _("%(amount)s, in %(n)s places") % {"amount": by.show(amount), "n": f"{len(tied):,}"}
