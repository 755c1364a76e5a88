"""A coalition before, in and after a session, as fixtures that speak English. Another place has one of everything."""

from __future__ import annotations

import pytest

from tequio.formalities.tests.checks import AT, TODAY, each
from tequio.forum.charter import actions as charters
from tequio.forum.joining import actions as joining
from tequio.forum.tests import worlds_acts
from tequio.forum.tests.worlds_bodies import coalition, nominate, seated
from tequio.forum.tests.worlds_calling import drafted
from tequio.forum.tests.worlds_floor import agreed, held, noting, opened
from tequio.forum.tests.worlds_governance import begin_reform, enact_rules, name_contact, propose_rules, rotate
from tequio.kit import clock
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY, put

CALL = {"title": "Súmate", "text": "Buscamos grupos."}
GROUP = {"applicant": "Colectivo del Río", "signatories": 12, "email": "rio@example.org"}


def _fill_abroad(at):
    far = people.mexico(at)
    vars(far).update(vars(coalition(far, at, term_months=2)), who={"actor": far.coordination, "at": at})
    far.session = held(far, at - DAY, responsible=far.institutions.participation, due_on=at.date() - DAY)
    far.agreement, far.nominee = far.session.agreements.get(), nominate(far, far.seats[0], at)
    far.rules, far.rotation = enact_rules(far, at), rotate(far, at)
    far.proposal = propose_rules(far, at, changes="Otras.")
    far.reform = charters.REFORM_WORKFLOW.publish(item=begin_reform(far, at), **far.who)
    far.appeal = joining.WORKFLOW.publish(item=joining.draft_appeal(body=far.body, values=CALL, **far.who), **far.who)
    far.interest = joining.express_interest(appeal=far.appeal, values=GROUP, **far.who)
    far.coming = put(drafted(far, at), state="called")
    name_contact(far.seats[1], **far.who)
    return far


@kept
def _idle(at):
    world = seated(at)
    world.place, world.far = world.jurisdiction, _fill_abroad(at)
    world.seat, world.holder = world.seats[1], world.titulars[1]  # of the other liaison, who keeps nothing
    return world


@kept
def _sitting(at):
    world = _idle(at)
    world.session = opened(world, at)
    world.by, world.ids = noting(world, world.session, at), each(world.seats, "public_id")
    world.came, world.points = list(world.session.attendees.all()), {one.kind: one for one in world.session.items.all()}
    return world


@kept
def _ended(at):
    world = _sitting(at)
    terms = {"due_on": TODAY + 30 * DAY, "observations_until": TODAY + 10 * DAY, "item": world.points["specific"]}
    world.agreement = agreed(world, world.session, at, responsible=world.seat.institution, **terms)
    worlds_acts.close(world, world.session, at)
    return world


def _make_fixture(build):
    @pytest.fixture
    def hall(db, settings):
        world = build(AT)
        settings.LANGUAGE_CODE = "en"
        with clock.frozen(AT):
            yield world

    return hall


idle, sitting, ended = map(_make_fixture, (_idle, _sitting, _ended))


def catch_mail(monkeypatch, module):
    """Return the list to which a module's letters go."""
    sent = []
    monkeypatch.setattr(f"tequio.forum.{module}.queue_letter", lambda one, **_more: sent.append(one))
    return sent
