"""The one writer of the columns that `Inheritable` lends to the tables of other rooms."""

from __future__ import annotations

from copy import copy
from datetime import datetime
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.people.events import DraftInherited
from tequio.people.models import Inheritable, Institution
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest
from tequio.record.actions import audit, record


@transaction.atomic
def name_heir(*, thing: Inheritable, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Let a successor answer for a thing. What is public or signed keeps its words; a draft becomes the successor's."""
    require(can_manage_institutions(actor, bequest.ended.jurisdiction))
    rows = type(thing)._base_manager.filter(pk=thing.pk)
    row = rows.select_for_update().first()
    if row is None or not bequest.takes_from(row.answerer):
        return
    whole = row.main_thing
    if row.names_in_public or row.IS_SIGNED or _has_twin(row, bequest.successor):
        rows.update(heir=bequest.successor, heir_of=getattr(row, row.HOLDER))
    else:
        rows.update(**{row.HOLDER: bequest.successor})
    about: dict[str, Any] = {"tenant": whole.jurisdiction.urn, "subject": row.subject_urn}
    if row.names_in_public:
        record(row.PASSED(**about, thing=whole.urn, **bequest.cited), actor=actor, at=at)
    else:
        audit(DraftInherited(**about, after=bequest.cited), actor=actor, at=at)


def _has_twin(row: Inheritable, successor: Institution) -> bool:
    """Tell whether the successor has its own already, where each institution has only one."""
    renamed = copy(row)
    setattr(renamed, row.HOLDER, successor)
    try:
        renamed.validate_constraints()
    except ValidationError:
        return True
    return False
