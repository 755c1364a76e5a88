"""Reads of charts: their figures, and what the maker offers."""

from tequio.lab.charts.queries.figures import Figure as Figure
from tequio.lab.charts.queries.figures import credit_version as credit_version
from tequio.lab.charts.queries.figures import draw_charts as draw_charts
from tequio.lab.charts.queries.figures import draw_figure as draw_figure
from tequio.lab.charts.queries.figures import read_sheet as read_sheet
