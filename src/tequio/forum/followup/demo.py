"""How the demo tells agreements."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
