"""How the demo tells the lab: the sum of its subjects' tellers."""

from __future__ import annotations

from collections.abc import Callable

from tequio.lab.charts import demo as charts
from tequio.lab.initiatives import demo as initiatives
from tequio.lab.maps import demo as maps
from tequio.lab.pilots import demo as pilots
from tequio.lab.programme import demo as programme
from tequio.lab.questions import demo as questions
from tequio.lab.stories import demo as stories

TELLERS: dict[str, Callable[..., None]] = {
    **charts.TELLERS,
    **questions.TELLERS,
    **stories.TELLERS,
    **maps.TELLERS,
    **initiatives.TELLERS,
    **pilots.TELLERS,
    **programme.TELLERS,
}
