"""How the demo tells calls to civil society."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
