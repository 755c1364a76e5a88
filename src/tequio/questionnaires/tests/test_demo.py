"""The questionnaire that the demo tells is sound, asks with each later kind, and is translated whole."""

from __future__ import annotations

import json
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

from tequio.questionnaires import demo, languages, queries
from tequio.questionnaires.models import Version

ROOT = Path(__file__).parents[4]


@pytest.mark.postgres
def test_the_sample_is_published_in_both_languages(world: SimpleNamespace, at: datetime) -> None:
    ((_day, _who, what, told),) = json.loads((ROOT / "demo/questionnaires/nuevo-leon.json").read_text("utf-8"))

    demo.TELLERS[what](world, told, {"actor": world.coordination, "at": at})

    version = Version.objects.get(published_at=at)
    assert {one.kind for one in version.questions.all()} >= {"ranking", "matrix", "scale", "location"}
    assert languages.count_lacking(version, queries.sections_of(version), "en") == 0
