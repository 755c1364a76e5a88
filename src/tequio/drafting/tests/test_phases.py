"""Who may comment in each phase, and what keeps a document from closing."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.contributions import actions as contributions
from tequio.contributions.models import Contribution
from tequio.contributions.tests import worlds as said
from tequio.drafting import actions, policies, queries, slots
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds
from tequio.drafting.vocab import Phase
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as places
from tequio.record import queries as record
from tests.races import do_together

pytestmark = pytest.mark.postgres


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return places.nuevo_leon(at)


def move(world: SimpleNamespace, document: Document, phase: str, at: datetime, **more: Any) -> Document:
    if phase == Phase.FINAL:
        return actions.issue_final(document=document, actor=world.coordination, at=at, **more).document
    return actions.change_phase(document=document, phase=phase, actor=world.coordination, at=at, **more)


def comment(world: SimpleNamespace, document: Document, at: datetime) -> Contribution:
    return said.ask(world, document, at, kind="comment", purpose="review")[0]


def is_done(act: Callable[[], object]) -> bool:
    try:
        act()
    except Denied, Refused:
        return False
    return True


@pytest.mark.slow
@pytest.mark.parametrize(
    ("phases", "rights"),
    [
        ((), (True, False, False)),
        (("review",), (True, True, True)),
        (("focus-group",), (True, False, True)),
        (("focus-group", "closed"), (True, False, False)),
        (("focus-group", "closed", "review"), (True, True, True)),
        (("focus-group", "final"), (False, False, False)),
    ],
)
def test_phases_open_and_close_rights(
    world: SimpleNamespace, at: datetime, client: Client, phases: tuple[str, ...], rights: tuple[bool, ...]
) -> None:
    document = worlds.issued(world, at)
    for phase in phases:
        document = move(world, document, phase, at)
    told = record.entries_of(document.urn).filter(type__startswith="drafting.").count()
    entered = {
        "thing": document.urn,
        "jurisdiction": world.jurisdiction,
        "text": "Faltan ejemplos.",
        "channel": "table",
    }

    for page in ("sobre", "revision"):  # the pages that every thing has never take what bypasses a phase
        client.post(f"/nl/preguntas/{page}/document/{document.public_id}/", {"kind": "comment", "text": "Por atrás."})

    assert told == 1 + len(phases)
    assert not Contribution.objects.exists()
    assert rights == (
        is_done(lambda: worlds.rewrite(world, document, at)),
        is_done(lambda: comment(world, document, at)),
        is_done(lambda: contributions.enter_contribution(**entered, actor=world.liaison, at=at)),
    )
    assert rights[1:] == (
        bool(policies.can_comment(places.STRANGER, document)),
        bool(policies.can_take_comments(document)),
    )
    client.force_login(world.coordination.user)
    assert client.get(document.address("workbench")).status_code == 200


@pytest.mark.slow
def test_every_way_that_the_workbench_offers_an_author_opens(
    world: SimpleNamespace, at: datetime, client: Client
) -> None:
    document = worlds.rewrite(world, worlds.in_review(world, at), at)
    comment(world, document, at)
    client.force_login(world.liaison.user)

    standing = client.get(document.address("workbench")).context["standing"]

    assert (standing.advice.button, standing.phases, standing.changes) == (standing.matrix, [], {"changed": 1})
    ways = [*standing.writing, *standing.listening, standing.comparison]
    assert [client.get(one.url).status_code for one in ways] == [200] * 12


def test_only_the_coordination_sets_phases_and_only_after_a_draft(world: SimpleNamespace, at: datetime) -> None:
    document = worlds.issued(world, at)

    assert not is_done(lambda: actions.change_phase(document=document, phase="review", actor=world.liaison, at=at))
    assert not is_done(lambda: actions.issue_final(document=document, actor=world.liaison, at=at))
    assert not is_done(lambda: move(world, worlds.written(world, at), "review", at))
    assert not is_done(lambda: move(world, document, "closed", at))


def test_the_time_of_a_review_is_not_cut_short_by_another_phase_or_day(world: SimpleNamespace, at: datetime) -> None:
    document = worlds.in_review(world, at)
    last, after = document.closes_on, worlds.after_review(document)
    assert last

    for phase in ("focus-group", "closed", "final"):
        with pytest.raises(Refused):
            move(world, document, phase, after - timedelta(days=1))
    for day in (last - timedelta(days=1), at.date() - timedelta(days=1), last + timedelta(days=3650)):
        with pytest.raises(Refused):
            move(world, document, "review", at, closes_on=day)

    assert not slots.list_duties(world.coordination, at)
    assert slots.list_duties(world.coordination, after)
    document = move(world, document, "review", at, closes_on=last + timedelta(days=5))
    assert not comment(world, document, after).is_late
    assert comment(world, document, worlds.after_review(document)).is_late
    assert move(world, document, "focus-group", worlds.after_review(document)).closes_on is None


@pytest.mark.slow
@pytest.mark.parametrize(("address", "phase"), [("close", "closed"), ("issue_final", "final")])
def test_nothing_ends_while_a_point_lacks_its_answer(
    world: SimpleNamespace, at: datetime, client: Client, address: str, phase: str
) -> None:
    document = worlds.in_review(world, at)
    waiting, thread = comment(world, document, at), queries.thread_of(document)
    sent = {"revision": document.revision, "approved_by": "Comité de Transparencia", "approved_on": "2023-06-12"}

    with clock.frozen(later := worlds.after_review(document)):
        client.force_login(world.coordination.user)
        refused = client.post(document.address(address), sent)
        assert thread
        assert refused.status_code == 422
        assert f'href="{thread.matrix_url}"' in refused.text
        assert (worlds.again(document).phase, queries.issued_drafts(document).count()) == ("review", 1)
        said.answer(waiting, world.liaison, later, ruling="viable")
        assert client.post(document.address(address), sent).status_code == 302

    thread.refresh_from_db()
    assert (worlds.again(document).phase, thread.is_open) == (phase, False)
    assert ("Comité de Transparencia" in client.get(document.address("drafts")).text) == (phase == "final")


def test_what_is_shown_again_after_closing_blocks_the_final_version(world: SimpleNamespace, at: datetime) -> None:
    document = worlds.in_review(world, at)
    hidden, later = said.hide(comment(world, document, at), world.coordination, at), worlds.after_review(document)
    move(world, document, "closed", later)

    contributions.restore_contribution(contribution=hidden, actor=world.coordination, at=later)

    with pytest.raises(Refused):
        move(world, document, "final", later)


def test_a_final_document_only_gains_the_details_of_its_edition(world: SimpleNamespace, at: datetime) -> None:
    document = move(world, worlds.written(world, at), "final", at)
    by = {"document": document, "reason": "Se imprimió.", "actor": world.coordination, "at": at}

    assert actions.change_details(values={"print_run": 448}, **by).print_run == 448
    assert not is_done(lambda: actions.change_details(values={"title": "Otra"}, **by))
    assert not any(is_done(lambda phase=phase: move(world, document, phase, at)) for phase in Phase.values)  # type: ignore[misc]
    assert queries.working_copy(document) is None


@pytest.mark.slow
@pytest.mark.parametrize("phase", ["closed", "final"])
def test_of_a_comment_and_an_end_at_the_same_instant_one_is_told(
    transactional_db: None, at: datetime, phase: str
) -> None:
    world = places.nuevo_leon(at)
    document = worlds.in_review(world, at)
    later = worlds.after_review(document)

    done = do_together(
        partial(is_done, lambda: move(world, document, phase, later)),
        partial(is_done, lambda: comment(world, document, later)),
    )

    found = (*done, worlds.again(document).phase, queries.count_waiting(document))
    assert found in [(True, False, phase, 0), (False, True, "review", 1)]
