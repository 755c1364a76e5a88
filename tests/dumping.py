"""All that the database holds, for tests that look for what should be gone."""

from __future__ import annotations

import json

from django.apps import apps


def dump_database() -> str:
    """Return every row of every table as one text."""
    return json.dumps([list(one._base_manager.values()) for one in apps.get_models()], default=str, ensure_ascii=False)
