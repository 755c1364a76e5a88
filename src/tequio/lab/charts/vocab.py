"""The words of charts in an address, and their limits."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

# Beside those of the question: its kind, the saved chart that is being changed, and the version of what is saved.
SHAPE, WORK, VERSION = OWN_WORDS = ("tipo", "trabajo", "datos")
STATE = "estado"  # in the address of a dataset: the state that its map is cut to
SUM, AVERAGE = "suma", "promedio"  # of the explorer's measures
SVG, PNG, CSV, FRAME, CARD = FILES = ("grafica.svg", "grafica.png", "grafica.csv", "grafica.html", "tarjeta.png")

MOST_TABLE_ROWS, MOST_CELLS, LONGEST_CELL = 600, 1_800, 200  # beside a chart; its CSV has the rest
MOST_OFFERED = 600  # values of a column to choose from: the municipalities of Oaxaca
MOST_PARTS = 60  # values of a column by which a chart may be split
FEW_ROWS = 60  # a table of no more is taken for figures that somebody has counted already
LEADERS = (5, 10, 20)
CHARTS_OF_A_PAGE, DATASETS_OF_A_PAGE = 10, 20

UNREVIEWED = _("Nobody has reviewed this SQL: its text and figures are the responsibility of whoever wrote it.")
MANY_YEARS = _("This adds several years together. If you want only one, choose it under “Only where”.")
