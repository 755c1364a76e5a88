"""What a lower page shows from above: each room fills the slots that it speaks in, in its own `slots.py`."""

from __future__ import annotations

from functools import cache, partial

from tequio.config import rooms
from tequio.config.ops import founding
from tequio.kit.dictionary import list_meanings
from tequio.kit.language import paired_words
from tequio.kit.personal import registers
from tequio.people import queries as people
from tequio.web import navigation


def fill() -> None:
    """Fill every slot, from the ground up: pages show the answers in this order."""
    for room in rooms.steps("slots"):
        room.fill()
    for room in rooms.steps("menu"):
        navigation.sections.add(partial(getattr, room, "SECTIONS", ()))
        navigation.tasks.add(partial(getattr, room, "TASKS", ()))
    registers.add(cache(lambda: [kind for room in rooms.steps("personal") for kind in room.REGISTER]))
    paired_words.add(list_meanings)
    people.keep_settings.fill(founding.keep_answers)
