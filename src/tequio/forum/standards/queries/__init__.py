"""How a place stands with the minimum requirements."""

from tequio.forum.standards.queries.board import Board, Lamp, judge_requirements, list_standings, read_board
from tequio.forum.standards.queries.meetings import (
    find_endorsement,
    judge_days,
    read_meetings,
    read_standings,
    show_gathering,
)
from tequio.forum.standards.verdict import add_months
