"""The figures of the secretary's page, and of the page that follows."""

from __future__ import annotations

# Seconds. A process asks how many steps a session has that often at most, however many follow it; and tells it anew
# that often at least, for what changes without a step: its agenda, the name of a holder.
ASK_EVERY, TELL_EVERY = 0.5, 5.0
# How many of the latest notes a follower's screen reader may be told at once.
MOST_NEWS = 5
# A general matter that waits in a browser has no id yet: it is named by this mark and its words.
BY_WORDS = "="
# How many of a body's latest agreements a new one is offered to cite.
MOST_CITED = 30
# Unanimity in one press is two steps: the second has the key of the first, and this.
SECOND_HALF = "-r"
