"""The limits of calls to civil society (R060)."""

from __future__ import annotations

# For how many days a contact and a private message are kept, and an expression that nobody entered in the register.
KEPT_DAYS = 180
MOST_PER_HOUR, MOST_SIGNATORIES = 10, 100_000
LONGEST_LINE, LONGEST_NOTE, LONGEST_TEXT = 250, 2000, 20_000
MOST_SHOWN = 50  # on the page of a call; the register has all
