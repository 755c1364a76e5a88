"""The words by which a story names its figures, which are Spanish and last, and its limits."""

from __future__ import annotations

from django.db import models
from django.utils.translation import pgettext_lazy

LONGEST_TEXT, MOST_LINES = 40_000, 1000
MOST_FIGURES = 60  # each mention counts
DEEPEST = 10  # a quotation counts one, a list two
WIDEST = 12  # columns of a table
MOST_ROWS = 60  # of a table that is shown, and of the changes that are told
LONGEST_CELL = 200
MOST_OFFERED = 200
MOST_MISTAKES = 10  # that are told at once
STORIES_A_PAGE = 10
FILES_AN_HOUR = 60  # that are written for one visitor
WORDS_A_MINUTE = 200
# After the # of an address: which cell of its answer a number is, and which copy of a map is drawn.
ROW, COLUMN, COPY = "fila", "columna", "copia"
RENEW = "actualizar"  # in the address of the editor: a figure that takes the newest version


class Sort(models.TextChoices):
    """How an answer stands in a story."""

    NUMBER = "cifra", pgettext_lazy("story", "Number in a sentence")
    TABLE = "tabla", pgettext_lazy("story", "Table")
    CHART = "gráfica", pgettext_lazy("story", "Chart")
    MAP = "mapa", pgettext_lazy("story", "Map")
