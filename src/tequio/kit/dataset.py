"""The tables of the one download with everything public. A room adds its own in its `slots.py`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from tequio.kit.dictionary import Field
from tequio.kit.slot import Slot

PAGE = "page"


@dataclass(frozen=True)
class OpenTable:
    """A table of what everybody may see; `name` is that of its file.

    `read` yields the records of one place at a moment. Each has the `fields`, and under PAGE the path of the page that
    tells of it; the download adds the place. A place that does without the `part` gives no rows. `key` is the field
    that names a row: a field of that name and of the type "id" joins another table with this one.
    """

    name: str
    title: Any
    fields: Sequence[Field]
    read: Callable[[Any, datetime], Iterable[Mapping[str, Any]]]
    part: str = ""
    key: str = ""


open_tables: Slot[[], Sequence[OpenTable]] = Slot("kit.dataset")


def every_table() -> list[OpenTable]:
    """Return the tables of all rooms, from the roof down."""
    return [one for answer in reversed(open_tables.ask()) for one in answer]
