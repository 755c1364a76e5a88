"""What this subject adds to the standing world."""


def build(world, at):
    """Add nothing yet."""
