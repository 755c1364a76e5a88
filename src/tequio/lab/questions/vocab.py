"""The words of questions."""

from __future__ import annotations

SQL, VERSION = "sql", "datos"  # in an address
ROWS_OF_A_PAGE = 50
MOST_CELLS_SHOWN, MOST_SHOWN = 1_000, 1_000  # of a page, and characters of each
FILES = {"xlsx": "Excel", "csv": "CSV", "json": "JSON"}
AGAIN = {429: 60, 503: 3}  # seconds after which it is worth asking again
