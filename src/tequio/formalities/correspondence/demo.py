"""How the demo tells letters."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
