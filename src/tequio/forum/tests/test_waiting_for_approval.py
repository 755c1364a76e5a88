"""Formats, plans, workshops and mechanisms wait for a steering body, and tell if they changed once approved."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest
from django.urls import reverse

from tequio.consultations.cocreation.actions import link_origin
from tequio.formalities.tests.checks import AT, TODAY, each, offered, saved, unless, what_if
from tequio.forum.approvals import queries
from tequio.forum.forms import BodyForm
from tequio.forum.tests.worlds_bodies import coalition, draft_body
from tequio.forum.tests.worlds_floor import held
from tequio.gatherings.tests import worlds as gatherings
from tequio.gatherings.tests import worlds_forum
from tequio.kit.approval import find_approval
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY, SECOND, put, reread
from tequio.plans import actions as plans
from tequio.plans.models import PublicReview
from tequio.plans.tests import worlds as plan_worlds
from tequio.record import queries as record
from tequio.tracking.formats import actions as formats
from tequio.tracking.formats.models import ObservationWindow
from tests.refusals import refused


@kept
def _build(at):
    w = plan_worlds.nuevo_leon(at)
    w.board, w.who, w.away = coalition(w, at), {"actor": w.coordination, "at": at}, people.mexico(at).jurisdiction
    w.agreement = held(w.board, at).agreements.get()
    w.item = put(w.agreement, item=w.agreement.session.items.first()).item
    return w


@pytest.fixture
def w(db):
    return _build(AT)


def waiting(w):
    return each(queries.list_unapproved(w.board.body, AT), "urn")


def has_changed(w, urn, noted_at):
    w.agreement.steps.update(noted_at=noted_at)
    return "Se modificó después" in find_approval(urn).sentence


def test_a_format_waits_from_the_day_after_its_observations(w):
    made = formats.open_format(plan=w.plan, **w.who)
    formats.propose_format(format=made, opens_on=TODAY, closes_on=TODAY + DAY, **w.who)
    window = put(ObservationWindow.objects.get(), opens_on=TODAY - 9 * DAY, closes_on=TODAY - DAY)
    unless(partial(waiting, w), window, closes_on=TODAY)
    unless(partial(waiting, w), w.board.body, kind="jury")
    put(w.item, matter=made.urn)
    assert (waiting(w), [has_changed(w, made.urn, at) for at in (AT, AT - SECOND)]) == ([], [False, True])


def test_mechanisms_wait_with_their_running_plan_or_with_their_workshop(w):
    axis = plans.publish_commitment(commitment=plan_worlds.axis(w, w.plan, AT), approval="Sesión anterior", **w.who)
    ask, urn = partial(waiting, w), record.urn("axis-mechanisms", axis.public_id)
    unless(ask, put(reread(w.plan), end=TODAY, precision="day"), end=TODAY - DAY, state="draft", jurisdiction=w.away)
    unless(ask, axis, state="draft")
    put(w.item, matter=ask()[0])
    assert [has_changed(w, urn, at) for at in (AT, AT - SECOND)] == [False, True]
    put(w.item, matter="")
    met = gatherings.report(gatherings.session(w, AT, kind="future", on=date(2023, 5, 1)), w, AT)
    table = worlds_forum.table(w, met, AT, "Datos", conclusions="Un cronograma")
    link_origin(commitment=axis, gathering=met, **w.who)
    assert ask() == [met.urn]
    unless(lambda: met.urn in ask(), met, kind="meeting", state="announced", jurisdiction=w.away)
    unless(ask, table, is_public=False)
    put(w.item, matter=met.urn)
    unless(partial(find_approval, urn), met, kind="meeting")
    assert [has_changed(w, met.urn, at) for at in (AT, AT - SECOND)] == [False, True]


def test_the_draft_of_a_plan_waits_once_its_review_is_over(w):
    said = {"opens_on": TODAY - 20 * DAY, "closes_on": TODAY - DAY, "publication": w.plan.publications.first()}
    review = PublicReview.objects.create(plan=put(w.plan, state="draft"), **said)
    assert waiting(w) == [w.plan.urn]
    unless(partial(waiting, w), review, closes_on=TODAY)
    unless(partial(waiting, w), w.plan, state="published", jurisdiction=w.away)


def test_a_body_works_on_a_public_commitment_of_its_place(w):
    found = partial(draft_body, w, AT, name="Mesa", commitment=put(w.lab, plan=w.plan))
    for row, wrong in ((w.lab, {"state": "draft"}), (w.plan, {"state": "draft"}), (w.plan, {"jurisdiction": w.away})):
        with refused("public commitments", "commitment"):
            what_if(found, row, **wrong)
        unless(lambda: w.lab in offered(BodyForm(None, place=w.jurisdiction), "commitment"), row, **wrong)
    saved(found(), commitment=w.lab)


def test_an_amendment_of_a_commitment_waits_for_its_vote(w, client):
    plans.set_amendment_rule(jurisdiction=w.jurisdiction, rule="voted", reason="Lo acordó la mesa.", **w.who)
    leaf = plan_worlds.milestone(w.lab, "Informe")
    made = plans.amend_commitment(commitment=w.lab, kind="drop", milestone=leaf, reason="Sobra.", **w.who)
    enact = reverse("plans:enact_amendment", args=[w.jurisdiction.slug, made.public_id])
    client.force_login(w.coordination.user)
    assert (waiting(w), client.post(enact).status_code) == ([made.urn], 403)
    assert enact not in client.get(made.get_absolute_url()).text
    put(w.item, matter=made.urn)
    assert (waiting(w), enact in client.get(made.get_absolute_url()).text) == ([], True)
    assert w.agreement.get_absolute_url() in client.post(enact, follow=True).text
    assert (reread(made).reference, w.lab.milestones.count()) == (find_approval(made.urn).cite, 6)
