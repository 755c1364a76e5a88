"""What this subject adds to the standing world."""

from tequio.observatory.country.tally import renew_tally
from tequio.observatory.queries import counted_commitments


def build(world, at):
    """Count what the other subjects added."""
    renew_tally(world.jurisdiction.pk, at)
    world.observed_commitment = counted_commitments().earliest("pk")
