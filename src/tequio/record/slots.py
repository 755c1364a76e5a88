"""What this room says in the pages of others."""

from __future__ import annotations

from tequio.jobs import queries as jobs
from tequio.record import bundles, queries, tasks
from tequio.record.queries.beside import bundlers
from tequio.record.queries.proven import judge_page
from tequio.web import proven, share
from tequio.web.api import lists


def fill() -> None:
    """Speak in the slots of the rooms below."""
    jobs.chores.add(tasks.deliver)
    lists.newest_entries.add(queries.newest_of)
    bundlers.add(bundles.of_subjects)
    proven.judges.add(judge_page)
    share.public_addresses.add(find_public_address)


def find_public_address(urn: str) -> str:
    """Return the address of what a urn stands for; nothing unless everybody may see it."""
    return found.url if (found := queries.resolve([urn]).get(urn)) else ""
