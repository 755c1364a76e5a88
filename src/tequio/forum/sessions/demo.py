"""How the demo tells sessions and their agendas."""

from __future__ import annotations

from typing import Any

TELLERS: dict[str, Any] = {}
