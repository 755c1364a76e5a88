"""The figures of stories, answered: in the same queries however many there are."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from django.core.exceptions import TooManyFieldsSent
from django.http import QueryDict
from django.utils.translation import gettext as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.datasets import has_rows
from tequio.kit.policy import Refused
from tequio.lab.charts.queries import credit_version, draw_figure
from tequio.lab.charts.queries.ahead import draw_ahead
from tequio.lab.charts.vocab import SHAPE, VERSION
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries import Drawn, draw_maps
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Unanswered, read_asking
from tequio.lab.stories.marks import Mistake, Pin
from tequio.lab.stories.models import UNPINNED, Story, find_versions
from tequio.lab.stories.queries.cells import Cells, read_cells
from tequio.lab.stories.vocab import Sort


@dataclass
class Live:
    """A figure of a story with its answer, or the `problem` why it has none."""

    pin: Pin
    title: str
    versions: list[Version] = field(default_factory=list)
    asking: Asking | None = None
    url: str = ""
    cells: Cells | None = None
    value: str = ""  # of a number
    drawn: Any = None  # of a chart or a map, as their subjects draw them
    problem: str = ""
    is_passing: bool = False

    @property
    def source(self) -> str:
        if self.pin.sort == Sort.MAP and self.drawn:
            return " ".join(self.drawn.sources)
        return " ".join(map(credit_version, self.versions))

    @property
    def asked(self) -> str:
        """What was counted and of which rows, where the title of its author says something else."""
        said = self.cells.title if self.cells and self.asking and not self.asking.sql else ""
        return said * (said != self.title)

    @property
    def is_outdated(self) -> bool:
        return any(map(find_newer, self.versions))


Figures = Mapping[str, Live]


def find_newer(version: Version) -> Version | None:
    """Return the newest version of the same dataset, if it is a later one that everybody may read."""
    newest = version.dataset.current
    if not newest or (newest.number or 0) <= (version.number or 0):
        return None
    newest.dataset = version.dataset
    return newest if has_rows(newest) else None


def read_question(pin: Pin, version: Version) -> tuple[Asking, str]:
    """Return what the address of a figure asks, and which kind of chart it wants. Raises Refused."""
    try:
        words = QueryDict(pin.query)
    except TooManyFieldsSent:
        raise Refused(None, UNPINNED % {"name": pin.name}) from None
    return read_asking(version, words, without=(SHAPE, VERSION)), words.get(SHAPE, "")


def write_question(asking: Asking, sort: str, shape: str) -> str:
    """Return the page where the question of a figure is answered, and can be changed."""
    if sort != Sort.CHART:
        return asking.get_absolute_url()
    return asking.address("lab:make_chart") + f"{'&' if asking.query else '?'}{SHAPE}={shape}" * bool(shape)


def answer_stories(stories: Sequence[Story], visitor: str = "", *, with_cells: bool = False) -> list[Figures]:
    """Return the figures of some stories of one place, by their names. `visitor` is as `answer_asking` takes it.

    A page needs only the drawing of a chart; a comparison or a PDF asks for it `with_cells`.
    """
    found = find_versions(stories).select_related("dataset__current").prefetch_related("columns")
    versions: dict[Any, Version] = {}
    for one in found.defer("dataset__current__quality", "dataset__current__changes"):
        versions[one.public_id] = versions[one.dataset.public_id, one.number] = one
    answers = [{pin.name: Live(pin, pin.title) for pin in story.script.list_pins()} for story in stories]
    maps, asked = [], []
    for story, figures in zip(stories, answers, strict=True):
        for live in figures.values():
            pin = live.pin
            if pin.sort == Sort.MAP and pin.work and (layers := story.read_layers(pin)):
                live.versions = [versions[one["version"]] for one in layers if one.get("version") in versions]
                maps.append((live, Map(jurisdiction=story.jurisdiction, public_id=pin.work, layers=layers)))
            elif pin.sort != Sort.MAP and pin.source in versions:
                asked.append((live, versions[pin.source]))
            else:
                live.problem = UNPINNED % {"name": pin.name}
    with draw_ahead(_list_charts(asked)):
        for live, version in asked:
            answer_figure(live, version, visitor, with_cells=with_cells)
    for live in (one for figures in answers for one in figures.values()):
        live.title = live.title or live.pin.name.capitalize()
    for (live, copy), drawn in zip(maps, draw_maps([copy for _live, copy in maps]) if maps else (), strict=True):
        live.drawn, live.url, live.problem = drawn, copy.get_absolute_url(), _find_map_problem(drawn)
        live.is_passing = drawn.is_passing
    return list(answers)


def _list_charts(asked: list[tuple[Live, Version]]) -> Iterator[tuple[Asking, str]]:
    for live, version in asked:
        if live.pin.sort == Sort.CHART:
            with suppress(Refused):  # its figure says so
                yield read_question(live.pin, version)


def _find_map_problem(drawn: Drawn) -> str:
    for layer in (one.layer for one in drawn.layers if one.layer.own):
        if (name := layer.told["column"]) and name not in layer.fields:
            return _("The answer has no column “%(name)s”.") % {"name": name}
    return "" if drawn.frame else drawn.alt


def answer_figure(live: Live, version: Version, visitor: str, *, with_cells: bool) -> None:
    """Give a number, a table or a chart its answer, or its problem."""
    live.versions, live.url, sort = [version], version.get_absolute_url(), live.pin.sort
    try:
        live.asking, shape = read_question(live.pin, version)
        if with_cells or sort != Sort.CHART:
            live.cells = read_cells(live.asking, visitor)
        if sort == Sort.CHART:
            live.drawn = draw_figure(live.asking, shape, visitor=visitor)
            live.problem, live.is_passing, shape = live.drawn.problem, live.drawn.is_passing, live.drawn.shape
        live.title = live.title or (live.cells or live.drawn).title
        live.url = write_question(live.asking, sort, shape)
        if sort == Sort.NUMBER and live.cells:
            live.value, which = live.cells.pick_cell(live.pin.details)
            live.title += f" ({which})" * bool(which)
    except Unanswered as no:
        live.problem, live.is_passing = str(no), no.is_passing
    except Refused as no:
        live.problem = str(no.reason)


def list_mistakes(story: Story, figures: Figures) -> list[Mistake]:
    """Return what its writer has to mend. A busy server, or data that were taken back, keep nobody from saving."""
    failed = [
        Mistake(story.script.used[name], live.problem)
        for name, live in figures.items()
        if live.problem and not live.is_passing and all(map(has_rows, live.versions))
    ]
    return sorted(dict.fromkeys([*story.script.mistakes, *failed]), key=lambda one: one.line)
