"""What the call of a session, its agenda and its papers refuse."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import pytest

from tequio.forum.floor import actions as floor
from tequio.forum.sessions import actions
from tequio.forum.sessions.vocab import LONGEST_ITEM, LONGEST_MINUTES
from tequio.forum.tests import worlds
from tequio.forum.tests.worlds_bodies import seated
from tequio.forum.tests.worlds_calling import convened, drafted, lettered
from tequio.forum.tests.worlds_floor import noting, opened
from tests.refusals import denied, refused

HOUR = timedelta(hours=1)


@pytest.fixture
def world(db, at):
    return seated(at)


def test_a_session_is_not_drafted_with_impossible_details(world, at):
    for values, words, field in (
        ({"objective": "a" * (LONGEST_ITEM + 1)}, f"Shorten this to {LONGEST_ITEM}", "objective"),
        ({"kind": "unknown"}, "Choose the kind", None),
        ({"mode": "unknown"}, "how people take part", None),
        ({"starts_at": at.replace(year=23)}, "Check the year", "on"),
        ({"minutes": LONGEST_MINUTES + 1}, f"from 1 to {LONGEST_MINUTES}", "minutes"),
        ({"watch_url": "ftp://example.org/sala"}, "the whole address", "watch_url"),
        ({"number": 10_000}, "a number from 1 to", "number"),
    ):
        with refused(words, field):
            drafted(world, at, **values)
    assert drafted(world, at, minutes=LONGEST_MINUTES, objective="a" * LONGEST_ITEM).number == 1


def test_a_session_is_called_once_and_says_where(world, at):
    with refused("Say where", "venue"):
        convened(world, at, venue="")
    with refused("take part remotely", "remote_url"):
        convened(world, at, mode="both")
    session = convened(world, at, mode="remote", venue="", remote_url="https://example.org/sala")
    floor.declare_not_held(session=session, actor=world.who["actor"], at=session.starts_at)
    with denied("called already"):
        actions.call_session(session=session, **world.who)


def test_a_draft_is_not_opened_and_a_deleted_one_is_not_called(world, at):
    session = drafted(world, at)
    with denied("not been called yet"):
        floor.open_session(session=session, **world.who)
    actions.WORKFLOW.delete(item=session, **world.who)
    with refused("removed it meanwhile"):
        actions.call_session(session=session, **world.who)


def test_a_session_moves_neither_into_the_past_nor_after_somebody_came(world, at):
    by = noting(world, worlds.called(world, at), at)
    with refused("have passed", "on"):
        actions.change_session(values={"starts_at": at - HOUR}, reason="Otra sala.", **by)
    floor.note_arrival(holder=world.titulars[0], **by)
    with refused("roll call has begun", "on"):
        actions.change_session(values={"starts_at": at + HOUR}, reason="Otra sala.", **by)


def test_a_second_call_comes_after_the_first_whose_lack_of_quorum_then_stays(world, at):
    by = noting(world, worlds.called(world, at), at)
    step = floor.declare_not_held(**by)
    with refused("later day or hour than the first", "on"):
        actions.draft_second_call(values={"starts_at": at}, **by)
    actions.draft_second_call(values={"starts_at": at + HOUR}, **by)
    with refused("second call is written already", "step"):
        floor.strike_step(step=step, **by)


def test_an_agenda_has_two_levels_of_so_many_points_and_none_is_empty(world, at, monkeypatch):
    session = drafted(world, at)
    item = lettered(world, session, at, "Informe")
    save = partial(actions.save_item, session=session, values={"text": "Talleres"}, **world.who)
    with refused("Write something", "text"):
        save(values={"text": " "})
    with refused("sub-item cannot have sub-items of its own"):
        save(parent=item)
    actions.remove_item(item=item, **world.who)
    with refused("no longer on the agenda"):
        save(item=item)
    monkeypatch.setattr("tequio.forum.sessions.actions._writing.MOST_ITEMS", 7)
    save()
    with refused("at most 7 points"):
        save(values={"text": "Calendario"})


def test_a_paper_has_a_title_comes_and_goes_once_and_stays_if_an_agreement_annexes_it(world, at, monkeypatch):
    by = noting(world, opened(world, at), at)
    add = partial(actions.add_paper, title="Integrantes", url=world.body.get_absolute_url(), **by)
    remove = partial(actions.remove_paper, reason="Sobraba.", **world.who)
    with refused("Write a title", "title"):
        add(title=" ")
    paper = add()
    with refused("here already"):
        add()
    remove(paper=paper)
    with refused("no longer on the agenda"):
        remove(paper=paper)
    monkeypatch.setattr(actions.agenda, "MOST_PAPERS", 1)
    annex = add()
    with refused("at most 1 papers"):
        add(url="/nl/")
    floor.take_agreement(values={"text": "Se da cuenta."}, papers=[annex], **by)
    with refused("annex to an agreement"):
        remove(paper=annex)
