"""Which bodies approve what other rooms keep (R041, R045, R055)."""

from __future__ import annotations

from tequio.forum.vocab import BodyKind

# Formats, workshops and mechanisms wait for the bodies that steer a plan, not for its commissions or juries.
STEERING = (BodyKind.SECRETARIAT, BodyKind.COALITION, BodyKind.COMMITTEE)
# The kinds of urn of the monitoring mechanisms of a whole plan, and of one axis; the ids are theirs.
OF_PLAN, OF_AXIS = "mechanisms", "axis-mechanisms"
# The kinds of urn of what a decision on its point approves.
APPROVABLE = ("indicator-format", "gathering", OF_PLAN, "plan", "commitment-amendment")
