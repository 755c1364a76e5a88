"""The file of all answers: what it holds and never holds, and how a large one is written."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest
from openpyxl import load_workbook

from tequio.questionnaires import actions, exports
from tequio.questionnaires.keeping.actions import merge_responses
from tequio.questionnaires.models import Response, Version
from tequio.questionnaires.results import tasks
from tequio.questionnaires.results.views import taking
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.test_results import FEW, MOST, address
from tequio.questionnaires.tests.worlds_results import crowd, survey
from tequio.web import keeper


@pytest.fixture
def version(world: SimpleNamespace, at: datetime, settings: Any, tmp_path: Any) -> Version:
    """Six people, of whom one on paper wrote a formula; a seventh was merged, and an eighth erased."""
    settings.HOME = tmp_path
    version = survey(world, at, naming="optional", asks_profile=True)
    kept, twice, *_rest = crowd(version, at, [MOST] * 6, sex="women", municipality="Galeana")
    crowd(version, at, [{}], erased_at=at)
    crowd(version, at, [FEW | {"why": "=1+1\nñ"}], channel="paper", name="Tomasa")
    merge_responses(kept=kept, others=[twice], actor=world.coordination, at=at)
    return version


@pytest.fixture
def writers(monkeypatch: pytest.MonkeyPatch) -> list[Callable[[], None]]:
    """Let every file be large, and wait to be written until the test says so: a thread sees no test's transaction."""
    waiting: list[Callable[[], None]] = []
    monkeypatch.setattr(taking, "AT_ONCE", 0)
    monkeypatch.setattr(exports, "BATCH", 50)
    monkeypatch.setattr(keeper, "connection", io.BytesIO())
    monkeypatch.setattr(
        keeper,
        "Thread",
        lambda target, args, daemon: SimpleNamespace(start=lambda: waiting.append(lambda: target(*args))),
    )
    return waiting


def read_body(answer: Any) -> bytes:
    assert answer.status_code == 200
    return b"".join(answer)


def follow(client: Any, answer: Any) -> Any:
    return client.get(answer["Refresh"].partition("url=")[2], HTTP_ACCEPT="text/html")


@pytest.mark.slow
@pytest.mark.postgres
def test_it_marks_paper_and_holds_neither_profile_nor_what_was_merged(
    version: Version, world: SimpleNamespace, client_of: Any
) -> None:
    text = client_of(world.coordination).get(address(version, "responses", "csv")).text

    paper, *others = csv.DictReader(io.StringIO(text))
    assert [one["response.channel"] for one in others] == ["web"] * 5
    assert (paper["response.channel"], paper["response.name"], paper["why"]) == ("paper", "Tomasa", "'=1+1\nñ")
    assert [paper[one] for one in ("order", "state.water", "state.bus")] == ["parks|bus|water", "good", ""]
    assert not [one for one in ("women", "Galeana", "indigenous") if one in text]
    assert Response.objects.get(merged_into__isnull=False).public_id not in text
    for actor in (None, world.liaison):
        assert len(client_of(actor).get(address(version, "responses", "csv")).text.splitlines()) == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_it_keeps_what_only_an_older_version_asked(
    version: Version, world: SimpleNamespace, at: datetime, client_of: Any
) -> None:
    draft = actions.draft_version(questionnaire=version.questionnaire, actor=world.coordination, at=at)
    draft.questions.filter(code="age").delete()
    draft.questions.filter(code="why").update(kind="date")
    worlds.publish(version.questionnaire, world, at)

    book = client_of(world.coordination).get(address(version, "responses", "xlsx"))

    head, first, *_rest = load_workbook(io.BytesIO(book.content)).active.values
    assert (first[head.index("age")], first[head.index("why")]) == (91, "=1+1\nñ")


@pytest.mark.slow
def test_a_large_file_says_what_a_small_one_does(
    version: Version, world: SimpleNamespace, client_of: Any, request: pytest.FixtureRequest
) -> None:
    client = client_of(world.coordination)
    readers: dict[str, Callable[[bytes], Any]] = {
        "csv": bytes,
        "json": json.loads,
        "xlsx": lambda body: list(load_workbook(io.BytesIO(body)).worksheets[0].values),
    }

    def read_all() -> list[Any]:
        return [
            read(read_body(client.get(address(version, "responses", one), HTTP_ACCEPT="*/*")))
            for one, read in readers.items()
        ]

    small = read_all()
    request.getfixturevalue("writers")

    assert read_all() == small


def test_a_browser_watches_a_large_file_and_then_gets_it(
    version: Version, world: SimpleNamespace, at: datetime, client_of: Any, writers: list[Callable[[], None]]
) -> None:
    client = client_of(world.coordination)
    waiting = client.get(address(version, "responses", "csv") + "?formato=xlsx", HTTP_ACCEPT="text/html", follow=True)
    assert (waiting.status_code, 'max="6" value="0"' in waiting.text) == (202, True)

    writers.pop()()
    crowd(version, at, [MOST])  # whoever answers meanwhile does not make it begin again
    ready = follow(client, waiting)
    file = follow(client, ready)

    assert (writers, file["Cache-Control"]) == ([], "private, no-store")
    assert load_workbook(io.BytesIO(read_body(file))).worksheets[0].max_row == 7
    assert b"Tomasa" not in read_body(follow(client_of(None), ready))


@pytest.mark.postgres
def test_no_kept_file_outlasts_a_merge(
    version: Version, world: SimpleNamespace, at: datetime, client_of: Any, writers: list[Callable[[], None]]
) -> None:
    client = client_of(world.coordination)
    waiting = client.get(address(version, "responses", "csv"), HTTP_ACCEPT="text/html")
    writers.pop()()
    ready = follow(client, waiting)
    kept, other = Response.objects.only_submitted().order_by("pk")[:2]

    merge_responses(kept=kept, others=[other], actor=world.coordination, at=at)
    tasks.renew_results.call()

    assert not list(keeper.find_shelf("answers").glob("*/*.whole"))
    assert follow(client, ready).status_code == 202
    writers.pop()()


def test_a_browser_is_told_that_a_large_file_could_not_be_written(
    version: Version, world: SimpleNamespace, client_of: Any, writers: list[Callable[[], None]]
) -> None:
    client = client_of(world.coordination)
    waiting = client.get(address(version, "responses", "csv"), HTTP_ACCEPT="text/html")

    with patch.object(exports, "write_records", side_effect=OSError("the disk is full")):
        writers.pop()()

    assert (follow(client, waiting).status_code, writers) == (503, [])
