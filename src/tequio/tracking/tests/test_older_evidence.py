"""What was handed in before every piece had its day…"""

from __future__ import annotations

from datetime import date, datetime

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from tequio.tracking.formats import policies
from tequio.tracking.formats.models import FormatEvidence
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow

# The one that gives the days, and each that changes their table after it.
CHANGES = [("tracking", "0006_one_evidence"), ("tracking", "0016_what_successors_inherit")]


@pytest.mark.django_db(transaction=True)
def test_gets_the_day_of_its_place_and_can_be_reviewed(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    late = datetime.fromisoformat("2023-06-13T04:30:00+00:00")  # still the twelfth in Monterrey
    piece = worlds.prove(worlds.filled_format(world, at), world.liaison, late)

    loader = MigrationLoader(connection)
    steps = [(loader.get_migration(*one), loader.project_state(one, at_end=False)) for one in CHANGES]
    for migration, before in reversed(steps):
        with connection.schema_editor(atomic=migration.atomic) as editor:
            migration.unapply(before, editor)
    try:
        with connection.cursor() as cursor:
            table = connection.introspection.get_table_description(cursor, "tracking_formatevidence")
    finally:
        for migration, before in steps:
            with connection.schema_editor(atomic=migration.atomic) as editor:
                migration.apply(before, editor)

    assert "submitted_on" not in {column.name for column in table}
    found = FormatEvidence.objects.get()
    assert (found.public_id, found.submitted_on, found.dated_on) == (piece.public_id, date(2023, 6, 12), None)
    assert policies.can_review_indicator(world.coordination, found)
