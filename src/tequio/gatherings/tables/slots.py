"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_edit_gathering
from tequio.gatherings.queries import REPORT, Panel
from tequio.gatherings.tables import queries
from tequio.gatherings.tables.checks import find_lack_of_room
from tequio.gatherings.tables.lists import TABLES
from tequio.gatherings.tables.models import Table
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries

_HEARD = "gatherings/tables/_heard.html"


def fill() -> None:
    """Speak in the slots below."""
    gatherings.panels.add(list_tables, tell_heard)
    queries.table_panels.add(tell_table_heard)
    dictionaries.add(lambda: TABLES.fields)
    open_tables.add(lambda: [TABLES.open_table(part="gatherings")])


def list_tables(gathering: Gathering, actor: Actor, at: datetime) -> Panel | None:
    """Name the tables of a gathering on its page."""
    del at
    tables, may_add = list(queries.tables_of(gathering, actor)), can_edit_gathering(actor, gathering)
    if may_add and not tables and gatherings.host_of(gathering):
        return None  # a workshop seats people at tables of its own
    told = {"tables": tables, "may_add": may_add, "is_any_public": any(one.is_public for one in tables)}
    told["obstacle"] = find_lack_of_room(len(tables))
    return Panel(20, "gatherings/tables/_tables.html", told) if tables or may_add else None


def tell_heard(gathering: Gathering, actor: Actor, at: datetime) -> Panel | None:
    """Say on the page of a reported gathering who was heard."""
    del actor, at
    hearing = queries.hear_gathering(gathering)
    return Panel(REPORT + 30, _HEARD, {"hearing": hearing}) if hearing else None


def tell_table_heard(table: Table, actor: Actor) -> Panel | None:
    """Say on the page of a table who was heard at it."""
    del actor
    hearing = queries.hear_table(table)
    return Panel(REPORT + 30, _HEARD, {"hearing": hearing}) if hearing else None
