"""The limits of results and of the files of answers."""

from __future__ import annotations

ANSWERED = "#"  # the cell of whoever answered a question at all
SUM = "#sum"  # of numbers, in ten-thousandths
REST = "#rest"  # values that have no row of their own
IN_WORDS = "#words"  # a location without a point

MOST_CELLS = 500  # of one question whose values are not known beforehand
MOST_ROWS = 24  # that its table shows

AT_ONCE = 20_000  # answers that are in memory together: counted, or in a file that is written while one waits
SHELF = "answers"  # where larger ones are kept, a folder for each questionnaire (web/keeper.py)
