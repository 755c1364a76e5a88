"""The schema of the interface for programs is frozen, and says one thing of each name."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest
from ninja.openapi.schema import OpenAPISchema

from tequio.config.api import root

pytestmark = pytest.mark.slow

SNAPSHOT = Path(__file__).with_name("openapi.json")


def test_the_schema_is_the_frozen_one() -> None:
    said = json.dumps(root.get_openapi_schema(), indent=1, ensure_ascii=False, sort_keys=True, default=str) + "\n"
    if os.environ.get("TEQUIO_ACCEPT") == "1":
        SNAPSHOT.write_text(said, encoding="utf-8")

    assert said == SNAPSHOT.read_text(encoding="utf-8")


def test_no_two_kinds_of_answers_share_a_name(monkeypatch: pytest.MonkeyPatch) -> None:
    """The later one would silently stand for both."""
    named: dict[str, set[str]] = {}

    def note(_schema: OpenAPISchema, definitions: dict[str, Any]) -> None:
        for name, one in definitions.items():
            named.setdefault(name, set()).add(json.dumps(one, sort_keys=True, default=str))

    monkeypatch.setattr(OpenAPISchema, "add_schema_definitions", note)
    OpenAPISchema(root, "/api/v1/")  # made anew: the site remembers its own

    assert len(named) > 50
    assert [name for name, meanings in named.items() if len(meanings) > 1] == []


def test_every_operation_declares_what_it_refuses() -> None:
    schema = root.get_openapi_schema()

    assert schema["openapi"].startswith("3.1")
    for path in schema["paths"].values():
        for operation in path.values():
            assert {"200", "304", "404", "422", "429"} <= set(map(str, operation["responses"]))
