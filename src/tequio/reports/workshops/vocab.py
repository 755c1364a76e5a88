"""What the form of a workshop's report holds."""

from __future__ import annotations

KIND = "workshop"
# The chapters whose words the form asks for; the others are written on the draft's own page.
CHAPTERS = ("presentation", "people", "course", "reflections")
LONGEST_SUMMARY, MOST_LINES = 2000, 100
