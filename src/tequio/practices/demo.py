"""How the demo tells calls and what came of them: the sum of its subjects' tellers."""

from __future__ import annotations

from tequio.practices.applications import demo as applications

TELLERS = {**applications.TELLERS}
