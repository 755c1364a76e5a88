"""What a chart is drawn from, what comes of it, and how much one drawing holds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db import models
from django.utils.safestring import SafeString
from django.utils.translation import pgettext_lazy

MOST_ROWS = 5000
MOST_CATEGORIES, MOST_BARS, MOST_COLUMNS = 32, 48, 60
MOST_SERIES, MOST_PANELS, MOST_IN_PANEL = 5, 12, 8
LONGEST_LABEL = 120


class Kind(models.TextChoices):
    """The kinds of chart."""

    BARS = "barras", pgettext_lazy("kind of chart", "Bars")
    LINES = "lineas", pgettext_lazy("kind of chart", "Lines")
    AREAS = "areas", pgettext_lazy("kind of chart", "Areas")
    DOTS = "puntos", pgettext_lazy("kind of chart", "Dots")
    MAP = "mapa", pgettext_lazy("kind of chart", "Map")
    MULTIPLES = "multiples", pgettext_lazy("kind of chart", "Small charts")


@dataclass(frozen=True)
class Column:
    """A column of an answer. What is left out is guessed from its label and its cells, but never that it adds up."""

    label: str
    is_amount: bool | None = None
    adds_up: bool = False  # counts and sums do; means, extremes and counts of different values do not
    unit: str = ""  # "$", "%" or a word
    period: str = ""  # day, week, month, quarter or year


@dataclass(frozen=True)
class Sheet:
    """An answer. It `is_cut` if it has more rows than these; `territory` is INEGI's key of the place's state."""

    columns: Sequence[Column]
    rows: Sequence[Sequence[Any]]
    is_cut: bool = False
    territory: str = ""
    notes: tuple[str, ...] = ()


@dataclass(frozen=True)
class Credit:
    """What a chart says of itself where it stands alone."""

    title: str
    source: str = ""
    dated: str = ""
    address: str = ""


@dataclass(frozen=True)
class Plot:
    """A chart for a page. Its `html` holds the notes too; without a kind, only why nothing is drawn."""

    kind: Kind | None
    html: SafeString
    alt: str
    notes: tuple[str, ...] = ()
    finding: str = ""  # what `alt` tells of the figures, for whoever sees the title and the notes
    kinds: Sequence[Kind] = ()  # those that suit it, the best first
