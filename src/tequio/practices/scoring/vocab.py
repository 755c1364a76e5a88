"""The words of scoring (R150; 001-CV7, CV10)."""

from __future__ import annotations

# The kinds of envelopes, beside the decisions (juries.vocab.Matter).
BALLOT = "ballot"
REVISION = "revision"

# Of one score. Each revision ends the vote on closing, so nobody may revise for ever.
MOST_REVISIONS = 2
# Of two scores, nobody can say which one strays.
LEAST_FOR_OUTLIERS = 3
PER_PAGE = 50
