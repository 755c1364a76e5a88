"""What is traced of seating. Nothing of it is public."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class TablesArranged(Trace):
    """Everybody was seated anew."""

    name = "training.tables-arranged"
    sentence = _("%(actor)s mixed the tables of a workshop.")

    people: int
    tables: int


class LatecomersSeated(Trace):
    """Whoever had no seat got one."""

    name = "training.latecomers-seated"
    sentence = _("%(actor)s seated those who had no table at a workshop.")

    people: int


class PersonMoved(Trace):
    """Somebody was moved, swapped or left without a seat, by hand."""

    name = "training.person-moved"
    sentence = _("%(actor)s changed somebody's seat at a workshop.")

    registration: str
