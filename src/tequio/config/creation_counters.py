"""Django's counts of fields and managers, kept outside their classes (decision 0049).

Django numbers each new field by writing to the class `Field`. After a thousand writes to a class, CPython never again
caches where its attributes are, nor those of its subclasses (`MAX_VERSIONS_PER_CLASS` in `Objects/typeobject.c`).
"""

from __future__ import annotations

from functools import cache, update_wrapper
from types import FunctionType, SimpleNamespace

from django.db.models import Field
from django.db.models.manager import BaseManager


@cache
def move_counters() -> None:
    """Let the two methods that count run unchanged, but find a plain object under their class's name."""
    for owner, name in ((Field, "__init__"), (BaseManager, "_set_creation_counter")):
        counts = SimpleNamespace({key: value for key, value in vars(owner).items() if key.endswith("creation_counter")})
        method = vars(owner)[name]
        names = method.__globals__ | {owner.__name__: counts}
        moved = FunctionType(
            method.__code__, names, name, method.__defaults__, method.__closure__, method.__kwdefaults__
        )
        setattr(owner, name, update_wrapper(moved, method))
