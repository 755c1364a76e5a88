"""Rows in, a chart out. Nothing here asks the database."""

from tequio.lab.plots.queries.dresses import draw, draw_file
