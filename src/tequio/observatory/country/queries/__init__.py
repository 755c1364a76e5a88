"""What everybody may read of the country."""

from __future__ import annotations

from django.db import connection

WHOLE, REPEATS = "whole", "repeats"  # the tallies that belong to no origin
# Written out: every visitor asks it, also one whose page is remembered.
_REVISIONS = """
    SELECT o.revision, t.revision FROM observatory_observatory o
    LEFT JOIN observatory_countrytally t ON t.jurisdiction_id = o.jurisdiction_id AND t.name = %s
    WHERE o.jurisdiction_id = %s
"""


def read_revisions(place: int) -> tuple[int | None, int | None]:
    """Return the revision of a place's observatory and that of its tally; None for what there is not."""
    with connection.cursor() as cursor:
        cursor.execute(_REVISIONS, [WHOLE, place])
        return cursor.fetchone() or (None, None)
