"""How the demo tells calls and what came of them: the sum of its subjects' tellers."""

from __future__ import annotations

from tequio.practices.applications import demo as applications
from tequio.practices.bank import demo as bank
from tequio.practices.rulings import demo as rulings
from tequio.practices.scoring import demo as scoring

TELLERS = {**applications.TELLERS, **scoring.TELLERS, **rulings.TELLERS, **bank.TELLERS}
