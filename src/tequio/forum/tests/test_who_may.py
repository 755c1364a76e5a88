"""Whoever has no part in a body changes nothing of it, and finds only what is public and of that place."""

from __future__ import annotations

from functools import partial
from types import SimpleNamespace

import pytest
from django.http import Http404

from tequio.formalities.tests.checks import AT, TODAY, deny_all, request_of
from tequio.forum import actions, queries
from tequio.forum.acts import actions as acts
from tequio.forum.acts.models import Act
from tequio.forum.acts.policies import can_freeze_act, can_write_act
from tequio.forum.acts.views.asked import find_asked
from tequio.forum.charter import actions as charters
from tequio.forum.charter.views.charters import _find_charter
from tequio.forum.charter.views.reforms import _find_reform
from tequio.forum.floor import actions as floor
from tequio.forum.followup import actions as followup
from tequio.forum.followup.models import Note
from tequio.forum.importing import actions as importing
from tequio.forum.importing.models import BroughtAct
from tequio.forum.joining import actions as joining
from tequio.forum.joining.queries import find_appeal, find_interest
from tequio.forum.ledger import actions as ledger
from tequio.forum.rotation import actions as rotations
from tequio.forum.sessions import actions as sessions
from tequio.forum.sessions import policies as calling
from tequio.forum.sessions.models import Paper, Session
from tequio.forum.sessions.queries import find_session
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.tests import halls
from tequio.people.queries import Bequest
from tequio.people.tests.rows import put

w = halls.ended


def test_every_action_asks_who_acts(w):
    far, draft = w.far, put(w.far.coming, state="draft")
    things = {name: getattr(w, name) for name in ("jurisdiction", "body", "seat", "holder", "agreement")}
    things |= {"bequest": Bequest(w.seat.institution, w.seat.institution, "", TODAY), "values": {"revision": None}}
    things["note"] = Note.objects.create(agreement=w.agreement, kind="answer", text="Va.", at=AT)
    deny = partial(deny_all, actor=w.monitoring, **things)
    for module in (actions, floor, followup, ledger, rotations):
        deny(module, session=w.session, point=SimpleNamespace(seat=w.seat), correction=w)
    deny(acts, session=w.session, act=Act(session=w.session))
    deny(sessions, session=draft, item=draft.items.last(), paper=Paper(session=draft))
    deny(charters, charter=far.proposal, reform=put(far.reform, is_public=False))
    deny(joining, but=["express_interest"], appeal=far.appeal, interest=far.interest)
    deny(importing, brought=BroughtAct.objects.create(body=w.body, data=b"", brought_at=AT))


def test_a_draft_is_found_only_by_its_keepers_and_nothing_under_another_place(w):
    far = w.far
    put(far.body, is_public=False)
    for find, thing in (
        (queries.find_body, far.body),
        (queries.find_seat, far.seats[0]),
        (queries.find_holder, far.nominee),
        (find_session, put(far.coming, state="draft")),
        (find_asked, far.session),
        (find_appeal, put(far.appeal, is_public=False)),
        (find_interest, far.interest),
        (_find_charter, put(far.proposal, state="draft")),
        (_find_reform, put(far.reform, is_public=False)),
    ):
        assert find(request_of(far.keeper, far.jurisdiction), thing.public_id).public_id == thing.public_id
        for asked in (request_of(far.keeper, w.place), request_of(far.citizen, far.jurisdiction)):
            with pytest.raises(Http404):
                find(asked, thing.public_id)


def test_each_state_of_a_session_allows_its_own_steps(w):
    def allowing(may, **more):
        return {one for one in SessionState.values if may(w.keeper, Session(pk=0, body=w.body, state=one, **more))}

    for may, states in (
        (calling.can_change_session, "draft called"),
        (calling.can_call_session, "draft"),
        (sessions.WORKFLOW.can_delete, "draft"),
        (calling.can_order_agenda, "draft"),
        (sessions.WORKFLOW.can_withdraw, "called"),
        (sessions.WORKFLOW.can_restore, "cancelled"),
        (calling.can_send_call, "called"),
        (calling.can_call_again, "not-held"),
        (calling.can_write_agenda, "draft called open suspended"),
        (lambda who, one: can_write_act(who, Act(session=one)), "open suspended closed not-held"),
        (lambda who, one: can_freeze_act(who, Act(session=one)), "closed not-held"),
    ):
        assert allowing(may) == set(states.split())
        assert not may(w.citizen, Session(pk=0, body=w.body, state=states.split()[0]))
    assert not allowing(calling.can_send_call, is_retold=True)
    assert not any(allowing(may, first_call=w.session) for may in (calling.can_call_again, calling.can_order_agenda))
    put(w.body, dissolved_on=TODAY)
    assert not allowing(calling.can_call_session)
