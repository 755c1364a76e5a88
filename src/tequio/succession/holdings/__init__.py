"""What an institution can hold. Each file beside this one speaks for a room, in its `KINDS`."""

from __future__ import annotations

from functools import cache
from importlib import import_module
from pkgutil import iter_modules

from tequio.succession.holdings.kind import Kind


@cache
def held_kinds() -> tuple[Kind, ...]:
    """Return every kind of thing that passes on, in its order."""
    rooms = [import_module(f"{__name__}.{one.name}") for one in iter_modules(__path__)]
    kinds = [kind for room in rooms for kind in getattr(room, "KINDS", ())]
    return tuple(sorted(kinds, key=lambda kind: (kind.order, kind.code)))
