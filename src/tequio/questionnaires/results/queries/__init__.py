"""Reads of results: what is counted, how much of it the public is told, and its tables."""

from tequio.questionnaires.results.queries.counting import (
    add_counts,
    count_responses,
    published_questions,
    standing_responses,
)
from tequio.questionnaires.results.queries.reading import (
    Results,
    advance_snapshot,
    is_of_people,
    is_told,
    results_of,
    secret_of,
    snapshot_of,
)
from tequio.questionnaires.results.queries.tables import Cell, Table
