"""What an institution can hold. Each file beside this one speaks for a room, in its `KINDS`."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from importlib import import_module
from pkgutil import iter_modules

from tequio.people.models import Institution
from tequio.succession.holdings.kind import Item, Kind
from tequio.succession.models import Succession


@dataclass(frozen=True)
class Lot:
    """One thing that is held, and who gets it. `name` stands for it among the choices of a succession."""

    name: str
    kind: Kind
    item: Item
    successor: Institution


@cache
def held_kinds() -> tuple[Kind, ...]:
    """Return every kind of thing that passes on, in its order."""
    rooms = [import_module(f"{__name__}.{one.name}") for one in iter_modules(__path__)]
    kinds = [kind for room in rooms for kind in getattr(room, "KINDS", ())]
    return tuple(sorted(kinds, key=lambda kind: (kind.order, kind.code)))


def find_lots(succession: Succession) -> list[Lot]:
    """Return all that its institution holds now, each with who was chosen for it, or for its kind, or the main one."""
    heirs = {one.public_id: one for one in succession.successors}
    chosen = {name: heirs[heir] for name, heir in succession.choices.items() if heir in heirs}
    lots = []
    for kind in held_kinds():
        for item in kind.find(succession.institution, succession.ends_on):
            name = f"{kind.code}:{item.key}"
            lots.append(Lot(name, kind, item, chosen.get(name) or chosen.get(kind.code) or succession.successor))
    return lots
