"""How the demo tells the rules of bodies."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
