"""Our own OpenAPI document, read by a validator and held against the served demo by schemathesis."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest
from openapi_spec_validator import OpenAPIV31SpecValidator

from tequio.web.api import PER_MINUTE
from tests.interop.served import Demo, fetch
from tests.programs import run

pytestmark = pytest.mark.slow


def test_the_document_is_openapi_3_1(demo: Demo) -> None:
    document = json.loads(fetch(f"{demo.url}/api/v1/openapi.json"))

    assert list(OpenAPIV31SpecValidator(document).iter_errors()) == []
    assert document["security"] == []
    del document["info"]
    assert list(OpenAPIV31SpecValidator(document).iter_errors()), "the validator notices nothing"


def test_the_catalogue_answers_only_what_the_document_says(demo: Demo, tmp_path: Path) -> None:
    chosen = ("--include-tag", "catalogue") if demo.is_whole else ("--include-path-regex", "/dataset")
    how = ("--max-examples", "25") if demo.is_whole else ("--max-examples", "3", "--phases", "fuzzing", "--seed", "18")
    command = (
        Path(sys.executable).with_name("schemathesis"),
        "run",
        f"{demo.url}/api/v1/openapi.json",
        "--url",
        demo.url,
    )

    said = run(*command, "--checks", "all", "--rate-limit", f"{PER_MINUTE // 75}/s", *chosen, *how, folder=tmp_path)

    assert " passed" in said
