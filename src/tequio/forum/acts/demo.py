"""How the demo tells acts."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
