"""What a file that was edited would change in people's words (`passages.py`)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from tequio.paper.richtext import PictureLine, list_pictures


class Change(NamedTuple):
    """A passage that the file words otherwise; `is_crossed` if somebody changed it on the site too, meanwhile.

    `stamp` says with what it was compared; with `tickets`, its new pictures are taken back from where they are held.
    """

    key: str
    heading: str
    now: str
    brought: str
    is_crossed: bool
    stamp: str
    tickets: Mapping[str, str] = {}

    @property
    def new_pictures(self) -> list[PictureLine]:
        """Those that the file brings in it, each once."""
        return list(
            {one.reference: one for one in list_pictures(self.brought) if one.reference in self.tickets}.values()
        )


@dataclass(frozen=True)
class Brought:
    """What a file would change, and what is not taken.

    `strays` are passages whose place is gone; `lost` the headings of those that it lacks; `notes`
    what a passage cannot hold; `pictures` the bytes of the new ones in the changes.
    """

    changes: list[Change]
    strays: list[str]
    lost: list[str]
    notes: tuple[str, ...]
    pictures: dict[str, bytes] = field(default_factory=dict, repr=False)
