"""How commitments advance, for programs."""

from tequio.tracking.api import amendments, dates, sides, steps, summaries
from tequio.tracking.evaluations import api as together
from tequio.tracking.formats import api as formats

ROUTERS = (
    steps.router,
    sides.router,
    dates.router,
    amendments.router,
    formats.router,
    together.router,
    summaries.router,
)
