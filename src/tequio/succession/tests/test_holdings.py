"""Of each kind of thing, an institution holds what is its own and still open on its last day."""

from __future__ import annotations

from datetime import date
from functools import partial
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from tequio.contributions.tests.worlds import ask as put_question
from tequio.formalities.correspondence.queries import waiting_routings
from tequio.formalities.tests.checks import AT, TODAY, each, holds, saved, unless, what_if
from tequio.forum.tests.worlds_bodies import coalition
from tequio.forum.tests.worlds_floor import opened
from tequio.forum.tests.worlds_governance import rotate
from tequio.kit.actor import SYSTEM
from tequio.people.models import Tenure
from tequio.people.tests.rows import DAY, clone, put, reread
from tequio.people.tests.worlds_oversight import line
from tequio.succession import holdings
from tequio.succession.holdings import catalogue, kind, others, remains, tracking

pytestmark = pytest.mark.django_db
EVE, GONE = TODAY - DAY, {"state": "withdrawn"}


@pytest.fixture
def w(standing):
    """Two institutions that hold nothing yet, in the world that has everything."""
    old, heir = (
        clone(standing.institutions.culture, name=one, short_name="") for one in ("Junta Vieja", "Junta Nueva")
    )
    return SimpleNamespace(old=old, heir=heir, all=standing, other=standing.institutions.culture)


def first(model, **asked):
    return model._base_manager.filter(**asked).earliest("pk")


def kind_of(code):
    return next(one for one in holdings.held_kinds() if one.code == code)


def finder(w, code):
    return lambda: list(kind_of(code).find(w.old, TODAY))


def pass_on(w, code):
    items = finder(w, code)()
    put(w.old, ended_on=TODAY, successor=w.heir)
    for item in items:
        kind_of(code).pass_on(item, kind.Passing(w.old, w.heir, w.all.succession.urn, TODAY, SYSTEM, AT))
    assert items
    assert finder(w, code)() == []


@pytest.mark.slow
def test_what_is_withdrawn_or_over_is_not_held(w):
    for code, model, open_, closed in (
        ("pledges", others.Pledge, {}, GONE),
        ("practice-sheets", others.PracticeSheet, {}, GONE),
        ("lab-programmes", others.Programme, {}, GONE),
        ("outreach-accounts", others.Handle, {}, GONE),
        ("lab-pilots", others.Handover, {}, GONE | {"answer": others.Answer.DECLINED}),
        ("outreach-posts", others.Bulletin, {"released_on": None}, GONE | {"released_on": TODAY}),
        ("diagnosis-recommendations", others.Recommendation, {"state": "accepted"}, {"state": "fulfilled"}),
        ("diagnosis-recommendations", others.Recommendation, {"state": "made"}, {"state": "declined"}),
        (
            "gatherings",
            others.Gathering,
            {"state": "draft", "on": TODAY, "precision": "day"},
            {"on": EVE, "state": "reported"},
        ),
        (
            "gatherings",
            others.Gathering,
            {"state": "announced", "on": EVE, "precision": "month"},
            {"on": date(2022, 12, 1)},
        ),
        ("gathering-tasks", others.Lesson, {"kind": "recommendation", "settled_on": None}, {"settled_on": TODAY}),
        ("clarity-surveys", others.ClaritySurvey, {"is_open": True}, {"is_open": False}),
        ("deliveries", others.Support, {"is_erased": False}, {"is_erased": True}),
        ("publication-plans", catalogue.PublicationPlan, {"year": 2022}, {"year": 2021, "withdrawal": "No."}),
    ):
        unless(finder(w, code), put(first(model), **open_, **{model.HOLDER: w.old}), **closed)
    party, area = put(first(others.PactParty), institution=w.old), put(first(others.Area), comptroller=w.old)
    unless(finder(w, "pacts"), party.pact, state="ended")
    unless(finder(w, "diagnosis-areas"), put(area.diagnosis, state="asking"), state="published")
    ruling = put(first(others.Ruling), published_on=None)
    unless(finder(w, "practice-calls"), put(ruling.call, convener=w.old), state="cancelled")
    unless(finder(w, "practice-calls"), ruling, published_on=TODAY)
    pledge = put(first(others.Pledge), state="published", institution=clone(w.old, name="Antes", merged_into=w.old))
    unless(lambda: finder(w, "pledges")()[0].is_public, pledge, state="draft")
    holds(*finder(w, "pledges")(), key=pledge.public_id, urn=pledge.urn)
    pass_on(w, "pledges")
    saved(pledge, answerer=w.heir)
    post = put(reread(w.all.post), institution=w.old, ends_on=TODAY)
    unless(finder(w, "posts"), post, ends_on=EVE, merged_into=clone(post, institution=w.heir))


def test_a_dataset_passes_with_its_machines_stopped_and_an_inventory_with_what_was_asked(w):
    dataset = put(reread(w.all.dataset), institution=w.old)
    source = put(first(catalogue.Source), dataset=dataset, next_at=AT)
    other = clone(source, dataset=type(dataset).objects.exclude(pk=dataset.pk).earliest("pk"))
    dataset.tokens.model.objects.update(dataset=dataset)
    unless(finder(w, "datasets"), dataset, **GONE)
    unless(lambda: finder(w, "datasets")()[0].is_public, dataset, state="draft")
    with patch.object(catalogue, "revoke_token") as revoke:
        pass_on(w, "datasets")
    assert revoke.call_count == dataset.tokens.count() > 0
    assert [reread(one).next_at for one in (source, other)] == [None, AT]
    unless(
        finder(w, "inventory"),
        put(first(catalogue.Phase), institution=w.old, starts_on=EVE, ends_on=TODAY),
        ends_on=EVE,
        **GONE,
    )
    listed = put(first(catalogue.Want, holding__isnull=False), institution=w.old, dataset=None)
    lines = [put(one, institution=w.old) for one in (listed.holding, first(catalogue.Strategy))]
    want = put(
        first(catalogue.Want, holding=None),
        institution=None,
        office=clone(w.all.liaison.office, institution=w.old),
        dataset=None,
    )
    unless(finder(w, "wants"), want, institution=w.other, office=None, dataset=dataset)
    put(want, institution=w.old, office=None)
    for code in ("inventory", "wants"):
        pass_on(w, code)
    assert {reread(one).institution for one in (*lines, listed, want)} == {w.heir}


def test_a_seat_passes_with_its_turns_and_in_the_sessions_under_way(w):
    board = coalition(w.all, AT, name="Mesa", secretary=clone(w.all.liaison.office, institution=w.old))
    seat, rotation, session = put(board.seats[1], institution=w.old), rotate(board, AT), opened(board, AT)
    paused, retold = clone(session, state="suspended"), clone(session, is_retold=True)
    unless(finder(w, "seats"), put(seat, ends_on=TODAY), ends_on=EVE, passed_to=board.seats[0])
    for code in ("seats", "secretariats"):
        unless(finder(w, code), board.body, dissolved_on=TODAY)
        unless(lambda code=code: finder(w, code)()[0].is_public, board.body, is_public=False)
        pass_on(w, code)
    assert rotation.turns.last().seat.institution == w.heir
    assert [one.log.filter(kind="succession").count() for one in (session, paused, retold)] == [1, 1, 0]
    agreement = session.agreements.create(number=1, kind="informative", text="Uno.", responsible=w.old)
    unless(finder(w, "session-agreements"), agreement.notes.create(kind="reported", at=AT), kind="fulfilled")


def test_what_was_under_it_goes_on_under_the_successor_from_that_day(w):
    watched = put(line(w.old, "watches", w.other, AT), starts_on=EVE, ends_on=TODAY)
    line(w.old, "appointed-by", w.all.institutions.participation, AT)
    unless(finder(w, "oversight-lines"), watched, ends_on=EVE, is_withdrawn=True)
    unit = line(clone(w.old, name="Archivo de la Junta"), "belongs-to", w.old, AT, starts_on=TODAY)
    line(w.old, "watches", w.heir, AT)
    pass_on(w, "oversight-lines")
    saved(watched, ends_on=EVE, is_withdrawn=False)
    saved(unit, is_withdrawn=True)
    holds(first(type(unit), institution=w.heir), kind="watches", other=w.other, starts_on=TODAY, ends_on=TODAY)
    holds(first(type(unit), other=w.heir, kind="belongs-to"), institution=unit.institution)


def test_it_holds_the_questions_that_came_before_its_end_and_the_points_assigned_to_it(w):
    asked = put_question(w.all, w.old, AT)[0]
    questions, points = finder(w, "questions"), finder(w, "points")
    unless(lambda: questions()[0].is_public, asked, state="hidden")
    unless(questions, put(w.old, ended_on=TODAY + DAY), ended_on=TODAY)
    put(w.old, ended_on=TODAY)
    point = put(asked.points.get(), assignee=w.old)
    unless(questions, asked.thread, purpose="review")
    assert (points(), each(what_if(points, asked.thread, purpose="review"), "thing")) == ([], [[point]])
    pass_on(w, "questions")
    saved(point, assignee=w.heir)


@pytest.mark.slow
def test_what_stays_behind_is_counted_while_it_waits(w):
    def left():
        return sum(one.count for one in find([w.old], w.old.jurisdiction_id, TODAY))

    def counts(row, whose, *closings):
        """See that a row counts once it is the institution's, and no longer after each closing."""
        assert what_if(left, row, **whose) == 1
        for thing, closing in closings:
            assert what_if(partial(what_if, left, thing, **closing), row, **whose) == 0

    find, own, desk = (
        remains._find_papers,
        {"institution": w.old},
        {"office": clone(w.all.liaison.office, institution=w.old)},
    )
    signature = remains.waiting_lines().first()
    counts(signature, desk, (signature, {"state": "declined"}))
    counts(message := reread(w.all.inbox_message), desk, (message, {"fate": "answered"}))
    item = put(first(remains.HeldItem), state="waiting", jurisdiction=w.all.jurisdiction)
    period = put(item.period, starts_on=EVE, ends_on=TODAY)
    counts(item, own, (item, {"state": "signed"}), (period, {"ends_on": EVE}), (period, {"is_cancelled": True}))
    find, asked = remains._find_voices, put(reread(w.all.recipient), answered_on=None)
    counts(asked, own, (asked, {"answered_on": TODAY}), (asked.area.diagnosis, {"state": "published"}))
    call = others.read_unruled_calls(TODAY).filter(jury__seats__isnull=False, applications__isnull=False).earliest("pk")
    counts(call.jury.seats.first(), own, (call, {"state": "cancelled"}))
    counts(sent := put(call.applications.first(), state="submitted"), own, (sent, {"state": "draft"}))
    scored = put(first(remains.Evaluation, evaluators__isnull=False), state="open")
    counts(scored.evaluators.first(), own, (scored, {"state": "published"}))
    committee = put(remains.committees().earliest("pk"), ruling={})
    committee.seats.add(office := clone(desk["office"], institution=w.heir, title="Vocal"))
    counts(office, own, (committee, {"ruling": {"text": "Listo"}}))


def test_a_role_is_missed_only_if_nobody_else_of_the_place_has_it_that_day(w):
    Tenure.objects.filter(office__institution__jurisdiction=w.all.jurisdiction).update(
        starts_on=TODAY + DAY, ends_on=None
    )
    for one in (w.all.coordination, w.all.liaison, w.all.monitoring):
        Tenure.objects.create(office=clone(one.office, institution=w.old), user=one.user, starts_on=TODAY)
    (missed,) = remains.find_remains(w.old, TODAY)
    assert (missed.count, each(missed.links, "text")) == (1, [w.all.monitoring.office.role.name])
    unless(lambda: remains._find_roles(w.old, TODAY).count, reread(w.all.monitoring.user), is_active=False)
    assert remains._find_roles(w.old, TODAY + DAY).count == 0


def test_a_shared_task_passes_in_private_while_it_is_open(w):
    errand = put(first(tracking.Errand), closed_at=None)
    errand.institutions.set([w.old, clone(w.old, name="Antes", merged_into=w.old)])
    holds(*finder(w, "errands")(), is_public=False, thing=errand)
    unless(finder(w, "errands"), errand, closed_at=AT)
    pass_on(w, "errands")
    assert w.heir in errand.institutions.all()


def test_a_commitment_passes_with_its_own_evidence_and_other_evidence_by_itself(w, monkeypatch):
    lab, culture = reread(w.all.lab), reread(w.other)
    pieces = tracking.held.find_held_evidence(culture)
    other = put(pieces.filter(milestone__commitment=lab).earliest("pk"), milestone=w.all.sheet.milestones.first())
    own = clone(other, milestone=lab.milestones.first())
    monkeypatch.setattr(tracking.held, "find_held_commitments", lambda *_asked: {lab: True})
    (item,), passing = kind_of("commitments").find(culture, TODAY), kind.Passing(culture, w.heir, "", TODAY, SYSTEM, AT)
    with patch.object(tracking, "plans") as plans, patch.object(tracking, "actions") as actions:
        kind_of("commitments").pass_on(item, passing)
    steps, settled = (
        tracking.held.describe_held_steps(lab, culture, w.heir, AT),
        tracking.held.find_settled([lab.pk], TODAY),
    )
    told = plans.pass_on_commitment.call_args.kwargs
    holds(told, commitment=lab, settled=settled, **vars(passing))
    assert len(told["steps"]) == len(steps) > 0
    assert {one.kwargs["evidence"] for one in actions.pass_on_evidence.call_args_list} & {own, other} == {own}
    assert set(each(kind_of("evidence").find(culture, TODAY), "thing")) & {own, other} == {other}


def test_a_format_is_told_only_once_it_was_sent_of_a_public_commitment(w, monkeypatch):
    filled = first(w.all.lab.filled_formats.model)
    monkeypatch.setattr(tracking, "find_held_formats", lambda _institution: [filled])
    unless(lambda: finder(w, "formats")()[0].is_public, put(filled.response, state="submitted"), state="draft")
    unless(lambda: finder(w, "formats")()[0].is_public, filled.commitment, state="draft")


def test_only_a_public_commitment_that_names_it_is_told_and_no_draft_of_another_place(w, monkeypatch):
    lab = reread(w.all.lab)
    monkeypatch.setattr(tracking.held, "find_held_commitments", lambda *_asked: named)
    find, named = finder(w, "commitments"), {lab: True}
    holds(*find(), is_public=True, urn=lab.urn)
    holds(*what_if(find, lab, state="draft"), is_public=False, title=lab.title)
    named[lab], w.old.jurisdiction_id = False, 0
    holds(*find(), is_public=False, title=lab.title)
    holds(*what_if(find, lab, state="draft"), is_public=False, url="")


@pytest.mark.slow
def test_a_letter_is_owed_while_it_waits_and_then_lies_in_the_file(w):
    routing = put(waiting_routings().earliest("pk"), office=clone(w.all.liaison.office, institution=w.old))
    waits, lies = finder(w, "referred-letters"), finder(w, "letters")
    unless(waits, routing, seen_on=TODAY, heir=w.other)
    assert (lies(), len(what_if(lies, routing, seen_on=TODAY))) == ([], 1)
    put(routing.letter, office=routing.office)
    draft = put(reread(w.all.oficio_draft), office=routing.office)
    pass_on(w, "letters")
    saved(draft, heir=w.heir, state="draft")
    assert (reread(routing.letter).heir, reread(routing).heir) == (w.heir, None)
    pass_on(w, "referred-letters")
    saved(routing, heir=w.heir, office=routing.office)
