"""Reads of working tables, and of who was heard at them."""

from tequio.gatherings.tables.queries.heard import Hearing, arrivals, hear_gathering, hear_table
from tequio.gatherings.tables.queries.tables import (
    find_table,
    public_tables,
    table_document,
    table_panels,
    tables_of,
    write_table_text,
)
