"""Reads of a matrix."""

from tequio.contributions.matrix.queries.choices import (
    assignees_of,
    batches,
    find_companions,
    find_matrix,
    list_facets,
    load_points,
    matrix_url,
    name_passages,
    outcomes_of,
    passages_of,
    points_by_key,
)
from tequio.contributions.matrix.queries.filters import Filters, points_of, read_filters
from tequio.contributions.matrix.queries.held import find_held_points
from tequio.contributions.matrix.queries.owed import Owed, count_owed, find_next, find_told, list_owed
from tequio.contributions.matrix.queries.rows import Row, rows_of
from tequio.contributions.matrix.queries.summary import Summary, summary_of
