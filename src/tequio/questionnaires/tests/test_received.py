"""What was received is counted, searched, merged and erased one questionnaire at a time."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from functools import partial
from typing import Any
from unittest.mock import patch

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.models import File
from tequio.kit.actor import SYSTEM
from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.questionnaires.checks import Given
from tequio.questionnaires.keeping import actions, policies, queries, slots, tasks
from tequio.questionnaires.models import Answer, Response, Version
from tequio.questionnaires.results.queries import results_of, snapshot_of
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.worlds_answering import (
    address_of,
)
from tequio.questionnaires.tests.worlds_results import QUESTIONS, crowd, survey
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)


@pytest.fixture
def version(here: Any, at: datetime) -> Version:
    return survey(here, at, [QUESTIONS[2], QUESTIONS[-1]], retention_days=30)


def test_it_is_counted_and_searched_without_drafts(here: Any, at: datetime, version: Any) -> None:
    asked, send = version.questionnaire, partial(crowd, version, at, [{}])
    [paper] = crowd(version, at + DAY, [{"why": "Más camión"}], channel="paper", name="Ana Núñez")
    [web] = send(institution=here.institutions.culture, is_distinct=True)
    [merged] = send(merged_into=web, channel="paper", is_distinct=True)
    gone = send(erased_at=at) + send(erased_at=at, merged_into=web) + send(state="draft")

    assert queries.count_received(asked) == {"counted": 3, "paper": 1, "erased": 1, "merged": 2, "corrected": 0}
    sorts = {"": [paper, web], "papel": [paper], "sitio": [web], "distintas": [web], "fusionadas": [merged]}
    assert {one: list(queries.search_received(asked, sort=one)) for one in sorts} == sorts
    words = {"NUNEZ camion": [paper], "cultura": [web], web.public_id: [web], "nunez cultura": []}
    assert {one: list(queries.search_received(asked, one)) for one in words} == words
    ids = [one.public_id for one in (paper, web, merged, *gone)]
    assert (queries.group_chosen(asked, ids)[0].keys, queries.group_chosen(asked, ids[1:])) == ([web.pk, paper.pk], [])


def test_what_is_repeated_often_enough_is_merged_and_each_merge_is_undone_alone(
    here: Any, at: datetime, version: Version, client_of: Any
) -> None:
    asked, by = version.questionnaire, here.by | {"questionnaire": version.questionnaire}
    pair, flood = (crowd(version, at, [{}] * n, fingerprint=str(n)) for n in (2, 6))
    crowd(version, at, [{}] * 7, name="Ana")
    crowd(version, at, [{}], fingerprint="6", erased_at=at)
    assert [(one.sign, len(one.keys)) for one in queries.find_groups(asked)] == [
        ("name", 7),
        ("fingerprint", 6),
        ("fingerprint", 2),
    ]
    assert [queries.list_rest(asked, one[0].public_id) for one in (flood, pair)] == [flood[4:], []]
    assert [one.unseen for one in queries.compare_groups(queries.find_groups(asked))] == [3, 2, 0]
    with refused("that often", "least"):
        actions.merge_repeated(least=7, **by)

    assert (actions.merge_repeated(least=6, **by), actions.merge_repeated(least=2, **by)) == (5, 1)
    assert (last_fact(asked)[1], flood[0].duplicates.count()) == ({"count": 1, "total": 6}, 5)
    put(flood[1], erased_at=at)
    assert [(one["merge_number"], one["at"], one["count"]) for one in queries.list_merges(asked)] == [
        (2, at, 1),
        (1, at, 4),
    ]

    client_of(here.coordination).post(address_of(version, "undo_merge"), {"merge": "1"})
    assert (last_fact(asked)[1], snapshot_of(asked).revision) == ({"count": 4, "total": 2}, 3)
    assert read_columns(flood[2], "merged_into merge_number merged_at") == (None, None, None)
    with refused("changed meanwhile"):
        actions.part_responses(responses=flood, **by)
    with refused("changed meanwhile"):
        actions.merge_responses(kept=flood[0], others=[put(flood[2], erased_at=at)], **here.by)
    assert (queries.find_groups(put(asked, audience="asked")), bool(policies.can_merge_responses(SYSTEM, asked))) == (
        [],
        True,
    )
    for act in (partial(actions.merge_repeated, least=2), partial(actions.tell_apart, responses=pair)):
        with denied("Each institution was asked"):
            act(**by)


def test_what_people_sent_or_last_touched_is_due_by_the_midnight_of_the_place(
    here: Any, at: datetime, version: Any
) -> None:
    asked, edge = version.questionnaire, datetime(2023, 6, 13, 6, tzinfo=UTC)
    before, draft = edge - timedelta(seconds=1), {"state": "draft", "submitted_at": None}
    send = partial(crowd, version, before, [{}])
    due = send(token_hash="a") + send(**draft) + send(**draft, saved_at=before)
    for kept in (
        {"submitted_at": edge},
        draft | {"saved_at": edge},
        draft | {"started_at": edge},
        {"erased_at": at},
        {"institution": here.institutions.culture},
    ):
        send(**kept)
    crowd(survey(here, at, QUESTIONS[:1]), before, [{}])

    assert [set(queries.responses_due(asked, TODAY + n * DAY)) for n in (29, 30)] == [set(), set(due)]
    assert list(queries.responses_due(put(asked, audience="asked"), TODAY + 30 * DAY)) == due[:1]
    assert not queries.responses_due(put(asked, retention_days=None), TODAY + 30 * DAY)


def test_after_two_weeks_of_warning_only_empty_rows_and_sums_stay(here: Any, at: datetime, version: Any) -> None:
    asked, by = version.questionnaire, {"questionnaire": version.questionnaire, "actor": SYSTEM}
    old, personal = at - 40 * DAY, "name sector sex municipality language fingerprint sha256 token_hash"
    [sent] = crowd(version, old, [{"asked": True}], **dict.fromkeys(personal.split(), "men"))
    crowd(version, old, [{"asked": True}] * 2, state="draft", submitted_at=None)
    [recent] = crowd(version, at, [{"asked": False}])
    before = results_of(asked, SYSTEM)
    assert actions.erase_responses(**by, at=at) == 0

    actions.announce_purge(**by, at=at)
    assert [one.due for one in slots.warn_of_purges(here.coordination, at + 13 * DAY)] == [TODAY + 13 * DAY]
    for officer, days in ((here.coordination, 14), (here.liaison, 0), (here.far.coordination, 0)):
        assert not slots.warn_of_purges(officer, at + days * DAY)
    assert queries.notice_of(worlds.questionnaire(here, at, sections=[], retention_days=30)) is None
    assert [actions.erase_responses(**by, at=at + days * DAY) for days in (13, 14)] == [0, 3]

    assert (set(Response.objects.all()), Answer.objects.get().response) == ({sent, recent}, recent)
    assert read_columns(sent, f"{personal} erased_at") == (*[""] * 7, None, at + 14 * DAY)
    assert (last_trace(asked)[1], results_of(asked, SYSTEM)) == ({"sent": 1, "drafts": 2}, before)
    put(asked, retention_days=31)
    assert not slots.warn_of_purges(here.coordination, at)
    assert (actions.announce_purge(**by, at=at + 14 * DAY), last_trace(asked)[1]) == (None, {"starts_on": ""})


def test_a_file_goes_with_its_answer(here: Any, at: datetime) -> None:
    from_file = Given(upload=SimpleUploadedFile("acta.txt", b"Acta\n"))
    version = survey(here, at, [{"code": "proof", "kind": "evidence", "text": "Prueba"}], retention_days=30)
    put(worlds.save(worlds.begin(version, here.liaison, at), here.liaison, at, proof=from_file), institution=None)
    for act, days in ((actions.announce_purge, 16), (actions.erase_responses, 30)):
        act(questionnaire=version.questionnaire, actor=SYSTEM, at=at + days * DAY)
    assert not File.objects.exists()


def test_a_job_that_fills_all_its_batches_leaves_another(version: Version) -> None:
    for erased, again in (([1] * 20, 1), ([1, 0], 0)):
        with (
            patch.object(actions, "erase_responses", side_effect=erased),
            patch.object(type(tasks.purge_questionnaire), "enqueue") as enqueue,
        ):
            tasks.purge_questionnaire.call(version.questionnaire_id)
        assert enqueue.call_count == again
