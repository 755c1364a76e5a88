"""Which facts hold each list of `/api/v1`, and which of its fields: the sum of what they declare (kit/shown.py)."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import lru_cache

from tequio.kit.event import BY_NAME, Fact


@dataclass
class Held:
    """The `facts` that tell a list, and the `fields` that they hold; `plain` ones as they are, of a row with a urn."""

    facts: set[str] = field(default_factory=set)
    fields: set[str] = field(default_factory=set)
    plain: set[str] = field(default_factory=set)


def find_held(name: str) -> Held:
    """Return what the known facts hold of a list."""
    return _sum_up(len(BY_NAME)).get(name, Held())


@lru_cache(maxsize=1)
def _sum_up(_known: int) -> dict[str, Held]:
    """Facts become known as their modules are read, so the sum is kept for each number of them."""
    found: dict[str, Held] = {}
    for fact in [one for one in list(BY_NAME.values()) if issubclass(one, Fact)]:
        for shown in getattr(fact, "shown", ()):
            said = [*shown.says, *(shown.text.says if shown.text else ())]
            hidden = [*shown.key, *shown.cites, *shown.withheld, *shown.files]
            is_named = tuple(shown.key) == ("urn",) and not shown.is_each
            told = [(shown.where, said + hidden, said if is_named else [])]
            for part in shown.text.parts if shown.text else ():
                told.append((part.where, [*part.says, *part.starts], [*part.says, *part.starts]))
            for where, fields, plain in told:
                held = found.setdefault(where, Held())
                held.facts.add(fact.name)
                held.fields.update(name.partition(".")[0] for name in fields)
                held.plain.update(plain)
    return found
