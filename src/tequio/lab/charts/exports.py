"""A chart as a file, with its title and its source."""

from __future__ import annotations

from tequio.lab.charts.queries.figures import read_shape, read_sheet
from tequio.lab.charts.queries.keeping import make_once
from tequio.lab.charts.vocab import CARD, SVG
from tequio.lab.plots.queries import draw_file
from tequio.lab.plots.vocab import Credit
from tequio.lab.questions.models import Asking
from tequio.paper.typeset import paint_drawing

_WIDTH, _CARD_HEIGHT = 1200, 630


def write_picture(asking: Asking, shape: str, credit: Credit, name: str, *, visitor: str) -> bytes:
    """Return a chart as SVG, as PNG, or as the PNG that stands beside a shared link. Raises Unanswered."""

    def paint() -> bytes:
        drawn = draw_file(read_sheet(asking, visitor=visitor), read_shape(shape), credit)
        return drawn.encode() if name == SVG else paint_drawing(drawn, _WIDTH, _CARD_HEIGHT * (name == CARD))

    return make_once(asking, (shape, credit, name), paint, visitor=visitor)
