"""What an ark carries beside what a stranger reads."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction

# Each answer yields files: a path below `data/` (small ASCII letters, digits, `-_./`), and its bytes in pieces.
# One that is called by its SHA-256 is left out where a page has brought those bytes already.
cargo: Slot[[Jurisdiction, datetime], Iterable[tuple[str, Iterable[bytes]]]] = Slot("ark.cargo")
