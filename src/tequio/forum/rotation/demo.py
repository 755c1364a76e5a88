"""How the demo tells coordination in turns, and contact points."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
