"""For whom a machine acts, when its turn comes, and when its file needs no person. Nothing here connects."""

from __future__ import annotations

from email.message import Message
from functools import partial
from unittest.mock import Mock

import pytest

from tequio.catalogue.machines import actions, policies, queries, reactions, slots, tasks
from tequio.catalogue.machines.models import Source, Token
from tequio.catalogue.machines.vocab import Fetched, Outcome
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    HOUR,
    SECOND,
    TODAY,
    add_dataset,
    add_upload,
    add_version,
    assert_saved,
    change,
    digest,
    read_context,
)
from tequio.kit.actor import SYSTEM
from tequio.people.models import User

URL = "https://datos.example/a.CSV"


@pytest.fixture
def source(nl):
    return actions.set_source(dataset=add_dataset(nl.merged), url=URL, hours=24, publishes=True, **nl.by)


def add_ready(source):
    dataset = source.dataset
    return add_upload(
        dataset,
        "ready",
        machine=source.public_id,
        compared_with=add_version(dataset),
        version=add_version(dataset, None),
    )


def test_a_failure_is_tried_again_ever_later_and_the_fifth_pauses(nl, source):
    def fetch(outcome):
        actions.keep_fetch(source=source, fetched=Fetched(Outcome(outcome)), **nl.by)
        assert_saved(source, outcome=outcome, fetched_at=AT)
        return source.next_at and (source.next_at - AT) / HOUR

    assert list(map(fetch, ["missing", "same", *["broken"] * 5])) == [1, 24, 1, 2, 4, 8, None]
    for by in (nl.by_coordination, nl.by):
        actions.ask_fetch(source=source, **by)
    assert_saved(source, next_at=AT, failures=0, tenure=nl.coordination.user.tenures.get())
    actions.set_source(dataset=source.dataset, url=URL, hours=1, **nl.by)
    assert [fetch("broken"), fetch("broken")] == [1, 1]
    actions.pause_source(source=source, **nl.by)
    assert_saved(source, next_at=None, failures=0, publishes=False, tenure=nl.liaison.user.tenures.get())


def test_an_address_is_due_and_on_a_desk_while_its_dataset_takes_files(nl, source):
    add = partial(Source.objects.create, created_at=AT, failures=1)
    add(dataset=add_dataset(nl.culture, state="withdrawn"), next_at=AT)
    other = add(dataset=add_dataset(nl.other), next_at=AT + SECOND, tenure=nl.coordination.user.tenures.get())
    assert (list(queries.due_sources(AT)), slots.list_failures(nl.liaison, AT)) == ([source], [])
    change(source, failures=1, tenure=None)
    officers = (nl.liaison, nl.other_liaison, nl.coordination, nl.seat)
    assert [list(queries.failing_sources(one)) for one in officers] == [[source], [other], [other], []]
    assert (queries.source_of(other.dataset), len(slots.list_failures(nl.liaison, AT))) == (other, 1)
    assert queries.find_machine("revoked") is None
    source = actions.set_source(dataset=source.dataset, url=f"{URL}?2", hours=1, **nl.by)
    assert actions.set_source(dataset=other.dataset, url="", hours=1, **nl.by_other) == other
    actions.remove_source(source=source, **nl.by)
    assert Source.objects.count() == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("status", "kind", "body", "outcome"),
    [
        (403, "csv", "a", "closed"),
        (404, "csv", "a", "missing"),
        (206, "csv", "a", "broken"),
        (200, "csv", "", "empty"),
        (200, "html", "<html>", "page"),
        (200, "html", "published", "same"),
        (200, "csv", "<html>", "new"),
    ],
)
def test_each_answer_has_its_outcome(source, monkeypatch, status, kind, body, outcome):
    def download(_url, write, *, most, **_how):
        assert most == 500 << 20
        write(body.encode())
        (headers := Message())["Content-Type"] = f"text/{kind}"
        return status, headers

    monkeypatch.setattr(tasks.reach, "download", download)
    add_version(source.dataset, source_sha256=digest("published"))
    tasks.fetch_file(source, at=AT)
    assert_saved(source, outcome=outcome)
    assert list(source.dataset.uploads.values_list("name", "machine")) == [("becas.csv", source.public_id)] * (
        outcome == "new"
    )


def test_a_token_acts_while_its_tenure_runs_and_its_use_is_noted_by_the_minute(nl):
    dataset = add_dataset(nl.culture)
    for actor in (SYSTEM, nl.other_liaison):
        assert not policies.can_set_machine(actor, dataset)
    assert not policies.can_stop_machine(nl.other_liaison, dataset)
    secret = actions.make_token(dataset=dataset, name="Noche", publishes=True, **nl.by)
    admit, token = partial(slots.admit_bearer, secret, dataset.public_id), Token.objects.get()
    nl.liaison.user.tenures.update(ends_on=TODAY)
    for seconds, noted in ((0, 0), (59, 0), (60, 60)):
        assert admit(AT + seconds * SECOND).actor == nl.liaison
        assert_saved(token, used_at=AT + noted * SECOND, publishes=True)
    assert (admit(AT + DAY), queries.find_machine(token.public_id)) == (None, token)
    User.objects.update(is_active=False)
    assert admit(AT) is None


def test_any_doubt_makes_a_file_wait_for_a_person(nl, source):
    upload = add_ready(source)
    may_publish = partial(policies.can_publish_unattended, nl.liaison, upload, AT + HOUR - SECOND)
    later, taken_back = add_upload(upload.dataset, "ready"), add_version(upload.dataset, None)
    for row, name, value in (
        (source, "publishes", False),
        (source, "next_at", None),
        (upload, "machine", "revoked"),
        (upload, "asked_at", AT),
        (upload, "checked_at", AT - SECOND),
        (upload, "report", {"changes": {"columns_added": ["a"]}}),
        (upload, "compared_with", None),
        (later, "stage", "published"),
        (taken_back, "number", 2),
    ):
        before = getattr(row, name)
        change(row, **{name: value})
        assert not may_publish(), name
        change(row, **{name: before})
    assert may_publish()


def test_a_clean_file_is_published_and_ends_the_untouched_ones_of_its_address(source):
    add = partial(add_upload, source.dataset, machine=source.public_id, office="another")
    outdated, *others = (
        add("ready"),
        add("ready", asked_at=AT),
        add("ready", machine=""),
        add("waiting"),
        add("published"),
    )
    upload, unread = add_ready(source), add("refused")
    for one in (unread, upload):
        reactions.follow_check(Mock(data={"upload": one.public_id}))
    assert_saved(upload, stage="published")
    assert_saved(outdated, stage="cancelled")
    for one in (*others, unread):
        assert_saved(one, stage=one.stage)


def test_its_page_has_its_own_tokens_and_it_pauses_when_its_dataset_passes_to_another(nl, source, monkeypatch):
    monkeypatch.setattr(tasks.reach, "download", None)
    actions.make_token(dataset=add_dataset(nl.culture), name="Otro", **nl.by)
    add_upload(source.dataset, "ready")
    change(source, outcome="same")
    told = read_context(f"/nl/datos/{source.dataset.public_id}/automatico/", nl.liaison)
    assert (told["is_due"], told["has_failed"], told["tokens"], list(told["brought"])) == (True, False, [], [])
    assert queries.find_machine(source.public_id) == source
    change(source.dataset, institution=nl.other)
    tasks.fetch_file(source, at=AT)
    assert_saved(source, outcome="orphaned", next_at=None)
