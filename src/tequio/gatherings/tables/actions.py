"""Writing, publishing and removing the tables of a gathering."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import models, transaction
from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.actions._writing import lock_gathering
from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_edit_gathering
from tequio.gatherings.tables import events, policies, queries
from tequio.gatherings.tables.checks import check_room
from tequio.gatherings.tables.models import Table
from tequio.gatherings.tables.vocab import LONGEST_TEXT, TEXTS
from tequio.gatherings.vocab import LONGEST_TITLE
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold, tidy
from tequio.record.actions import audit, record

_LONGEST = {"theme": LONGEST_TITLE} | dict.fromkeys(TEXTS, LONGEST_TEXT)


@transaction.atomic
def add_table(*, gathering: Gathering, values: Mapping[str, Any], actor: Actor, at: datetime) -> Table:
    """Write down the next table of a gathering, private until it is published. Raises Refused without a new theme."""
    gathering = lock_gathering(gathering, None)
    require(can_edit_gathering(actor, gathering))
    check_room(gathering)
    table = Table(gathering=gathering, number=(gathering.tables.aggregate(last=Max("number"))["last"] or 0) + 1)
    _fill_table(table, values)
    table.save()
    audit(events.TableDrafted(**_name_table(table), after={"theme": table.theme}), actor=actor, at=at)
    return table


@transaction.atomic
def change_table(
    *, table: Table, values: Mapping[str, Any], revision: int, reason: str = "", actor: Actor, at: datetime
) -> Table:
    """Change a table. What was blank is filled in freely; what was public changes with a reason, which is published.

    Raises Refused if somebody else saved since `revision`, or without the reason.
    """
    table = _lock_table(table)
    require(can_edit_gathering(actor, table.gathering))
    before = queries.table_document(table)
    _fill_table(table, values)
    changed = [name for name in _LONGEST if getattr(table, name) != before[name]]
    if not changed:
        return table
    if table.revision != revision:
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    if table.is_public and (tidy(reason) or any(before[name] for name in changed)):
        table.reason = take_reason(reason)
    table.revision += 1
    table.save()
    if table.is_public:
        text = queries.write_table_text(table)[1]
        record(events.TableCorrected(**_name_table(table), table=table.urn, text=text), actor=actor, at=at)
    else:
        after = queries.table_document(table)
        audit(events.TableDrafted(**_name_table(table), before=before, after=after), actor=actor, at=at)
    return table


@transaction.atomic
def publish_table(*, table: Table, actor: Actor, at: datetime) -> Table:
    """Make a table public: people read it, and may ask to sit at it."""
    table = _lock_table(table)
    require(policies.can_publish_table(actor, table))
    table.is_public = True
    table.save(update_fields=["is_public"])
    text = queries.write_table_text(table)[1]
    record(events.TablePublished(**_name_table(table), table=table.urn, text=text), actor=actor, at=at)
    return table


@transaction.atomic
def remove_table(*, table: Table, actor: Actor, at: datetime) -> None:
    """Remove a table that has not met; who chose it stays registered. Raises Refused if a commitment cites it."""
    table = _lock_table(table)
    require(policies.can_remove_table(actor, table))
    try:
        with transaction.atomic():
            table.delete()
    except models.ProtectedError:
        raise Refused(None, _("A commitment comes from this table: take that link back first.")) from None
    if table.is_public:
        record(events.TableRemoved(**_name_table(table), table=table.urn), actor=actor, at=at)
    else:
        audit(events.TableDeleted(**_name_table(table), before={"theme": table.theme}), actor=actor, at=at)


def _lock_table(table: Table) -> Table:
    found = lock_gathering(table.gathering, None).tables.filter(pk=table.pk).first()
    if found is None:
        raise Refused(None, _("This table was removed."))
    return found


def _fill_table(table: Table, values: Mapping[str, Any]) -> None:
    for name, most in _LONGEST.items():
        text = tidy(values.get(name, getattr(table, name)))
        if len(text) > most:
            raise Refused(name, _("Shorten this to %(most)s characters.") % {"most": most})
        setattr(table, name, " ".join(text.split()) if name == "theme" else text)
    if not table.theme:
        raise Refused("theme", _("Write something here."))
    others = table.gathering.tables.exclude(pk=table.pk).values_list("theme", flat=True)
    if fold(table.theme) in map(fold, others):
        raise Refused("theme", _("Another table has this theme. Tell them apart, as “Health A” and “Health B”."))


def _name_table(table: Table) -> dict[str, Any]:
    return {"tenant": table.gathering.jurisdiction.urn, "subject": table.gathering.urn, "number": table.number}
