"""What an observatory does by itself. A demonstration asks nobody: its sites are made up."""

from __future__ import annotations

import io
from collections.abc import Sequence

from django.conf import settings

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import HEAVY, every
from tequio.kit import reach
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.observatory.sites import keeper
from tequio.observatory.sites.actions import keep_shared_list
from tequio.observatory.sites.imports import Named, read_shared_list
from tequio.observatory.sites.models import SharedList
from tequio.observatory.sites.vocab import HOURLY, LIST_BYTES
from tequio.observatory.vocab import PART_CODE
from tequio.tables.limits import Unreadable


@job(attempts=1)
def read_sites() -> None:
    """Keep the looks that ended, and begin those that are due."""
    if not settings.IS_DEMO:
        keeper.tend_looks(now())
        keeper.sweep_memories()


@job(attempts=1, queue=HEAVY)
def read_shared_lists() -> None:
    """Read the shared lists that were not read for an hour."""
    for shared in SharedList.objects.exclude(read_at__gt=now() - HOURLY).select_related("jurisdiction"):
        if not settings.IS_DEMO and PART_CODE not in shared.jurisdiction.unused_parts:
            sites, skipped, trouble = _fetch_list(shared.address)
            keep_shared_list(shared=shared, sites=sites, skipped=skipped, trouble=trouble, actor=SYSTEM, at=now())


def _fetch_list(address: str) -> tuple[list[Named], list[int], str]:
    data, headers = io.BytesIO(), {"User-Agent": f"TequioObservatory/1 (+{settings.BASE_URL})"}
    try:
        status, said = reach.download(address, data.write, most=LIST_BYTES, seconds=15, headers=headers)
        if status != 200:
            return [], [], "unreached"
        sites, skipped = ([], []) if said.get_content_type() == "text/html" else read_shared_list(data.getvalue())
    except reach.Unreached:
        return [], [], "unreached"
    except Unreadable:
        return [], [], "unreadable"
    return sites, skipped, "" if sites else "unreadable"


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(read_sites, every(minutes=1)), Appointment(read_shared_lists, every(minutes=5))]
