"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Collection

from tequio.files import illustrations, intake, queries, tasks
from tequio.jobs import queries as jobs
from tequio.record.queries import beside


def _find_picture_uses(pks: Collection[int]) -> dict[int, queries.Use]:
    found = illustrations.list_owners(pks, queries.Anybody())
    return {pk: queries.Use(owner.title, owner.url) for pk, _reference, owner in found}


def fill() -> None:
    """Speak in the slots of the rooms below."""
    beside.copies.add(queries.public_copies)
    jobs.timetables.add(tasks.timetable)
    queries.cleaners.fill(intake.clean_brought)
    queries.gists.fill(intake.read_gist)
    queries.visibility.add_last(illustrations.keep_shown_pictures)
    queries.judges.add_last(illustrations.keep_own_pictures)
    queries.uses.add_last(_find_picture_uses)
