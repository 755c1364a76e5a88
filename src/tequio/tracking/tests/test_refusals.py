"""Whoever follows a plan is told that…"""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import Workbook

from tequio.gatherings.tests import worlds as meetings
from tequio.people import actions as directory
from tequio.people.tests import worlds as people
from tequio.plans import actions as plans
from tequio.plans.tests import worlds as planned
from tequio.tracking import actions
from tequio.tracking.errands import actions as errands
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.formats import actions as formats
from tequio.tracking.imports import reading
from tequio.tracking.models import PeriodReport
from tequio.tracking.queries import Span
from tequio.tracking.tests import worlds
from tests.refusals import denied, refused

HALF = Span("Primer semestre", date(2023, 1, 1), date(2023, 6, 30), date(2023, 7, 1), date(2023, 7, 15))
PILOT = {"title": "Piloto", "thing": "El laboratorio", "starts_on": date(2024, 1, 8), "ends_on": date(2024, 1, 8)}
CRITERIA = [{"name": "Utilidad"}]
SCORES = {1: (4, "")}


@pytest.fixture
def world(db, at):
    return worlds.nuevo_leon(at)


@pytest.fixture
def by(world, at):
    return {"actor": world.coordination, "at": at}


@pytest.fixture
def leaf(world):
    return worlds.milestone(world.lab, "Convenios")


@pytest.fixture
def evaluation(world, by):
    draft = evaluations.draft_evaluation(commitment=world.lab, values=PILOT, criteria=CRITERIA, **by)
    return evaluations.WORKFLOW.publish(item=draft, **by)


def test_each_rule_of_a_place_has_its_bounds(world, by):
    for change, highest, others in (
        (
            actions.change_rules,
            {"substantial_from": 100, "quiet_days": 3650, "period_months": 12, "report_days": 365},
            {"complete_from": 100},
        ),
        (actions.change_link_rules, {"failing_days": 30, "recheck_days": 90}, {}),
        (
            evaluations.change_evaluation_rules,
            {"least_sectors": 10, "scale_to": 100, "session_months": 60},
            {"scale_from": 0},
        ),
    ):
        save = partial(change, jurisdiction=world.jurisdiction, **highest, **others, **by)
        for field, most in highest.items():
            for wrong in (0, most + 1):
                with refused(str(most), field):
                    save(**{field: wrong})
        save()


def test_an_assessment_is_of_one_side_and_of_a_period_of_its_plan(world, by, at):
    other = plans.publish_plan(plan=planned.plan(world, at, "Otro plan"), **by)
    [foreign] = actions.lay_periods(plan=other, spans=[HALF], **by)
    assess = partial(actions.assess_commitment, commitment=world.lab, completion="limited", explanation="Falta.", **by)
    with refused("whose assessment it is", "track"):
        assess(track="nobody")
    with refused("of the same plan", "period"):
        assess(track="government", period=foreign)


def test_other_dates_need_a_reason_and_are_not_taken_back_once_decided(world, leaf, by, at):
    propose = partial(
        actions.propose_move, milestone=leaf, start=None, end=date(2023, 8, 1), actor=world.liaison, at=at
    )
    with refused("Say why it moves", "reason"):
        propose(reason=" ")
    proposal = propose(reason="Falta una firma.")
    actions.decide_move(proposal=proposal, accept=True, **by)
    with denied("already decided"):
        actions.withdraw_move(proposal=proposal, actor=world.liaison, at=at)


def test_periods_are_fixed_some_at_a_time(world, by):
    for spans in ([], [HALF] * (actions.periods.MOST + 1)):
        with refused("periods at a time"):
            actions.lay_periods(plan=world.plan, spans=spans, **by)


def test_a_report_sent_twice_still_lacks_its_reasons(world, leaf, by, at):
    [period] = actions.lay_periods(plan=world.plan, spans=[HALF], **by)
    reasons = {leaf.public_id: "Faltó presupuesto."}
    for day in (25, 26):
        with refused("Give a reason for what has not started"):
            actions.send_report(period=period, reasons=reasons, actor=world.liaison, at=at + timedelta(days=day))
    assert PeriodReport.objects.get().reasons.count() == 1


def test_what_has_reached_something_has_started(world, leaf, at):
    report = partial(worlds.report, worlds.counted(leaf, "10"), "not-started", world.liaison, at)
    with refused("it has started", "value"):
        report(value=Decimal(1))
    assert report(value=Decimal(0)).value is None


def test_a_shared_task_closes_with_a_short_note(world, leaf, by, at):
    bodies = [world.institutions.culture]
    errand = errands.ask_errand(milestone=leaf, text="Enviar la lista", institutions=bodies, due_on=at.date(), **by)
    with refused("Write at most", "note"):
        errands.finish_errand(errand=errand, note="a" * (errands.LONGEST_NOTE + 1), **by)
    assert errands.finish_errand(errand=errand, note="a" * errands.LONGEST_NOTE, **by).closed_at == at


def test_nothing_goes_on_in_a_withdrawn_plan(world, leaf, evaluation, by, at):
    [period] = actions.lay_periods(plan=world.plan, spans=[HALF], **by)
    piece = worlds.hand_in(leaf, world.liaison, at)
    source = {"source_url": "https://example.org/informe", "source_on": at.date()}
    said = actions.assess_commitment(
        commitment=world.lab, track="irm", completion="limited", explanation="Falta.", **source, **by
    )
    plans.withdraw_plan(plan=world.plan, reason="Se revisa.", **by)
    later = at + timedelta(days=40)

    with denied("nobody can reply"):
        actions.answer_assessment(assessment=said, words="Ya se hizo.", **by)
    with denied("nothing can be taken back"):
        actions.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)
    with denied("is not public"):
        evaluations.score_evaluation(evaluation=evaluation, scores=SCORES, actor=world.monitoring, at=at)
    with denied("nobody reports"):
        actions.send_report(period=period, reasons={}, actor=world.liaison, at=later)
    with denied("its periods cannot close"):
        actions.close_period(period=period, actor=world.coordination, at=later)


def test_an_evaluation_needs_its_words_days_and_criteria(world, by):
    draft = evaluations.draft_evaluation(commitment=world.lab, values=PILOT, criteria=CRITERIA, **by)
    change = partial(
        evaluations.change_evaluation, evaluation=draft, values=PILOT, criteria=CRITERIA, revision=draft.revision, **by
    )
    for wrong, words, field in (
        ({"values": PILOT | {"title": " "}}, "Write something", "title"),
        ({"values": PILOT | {"ends_on": date(2024, 1, 7)}}, "before it starts", "ends_on"),
        ({"criteria": [{"name": " "}]}, "1 to 40 criteria", None),
        ({"criteria": CRITERIA * 41}, "1 to 40 criteria", None),
        ({"criteria": [{"name": "Uso", "least": 5, "most": 5}]}, "above the lowest", None),
    ):
        with refused(words, field):
            change(**wrong)
    change(criteria=[{"name": "Uso"}])
    with refused("Somebody else saved"):
        change()


def test_copied_scores_say_whose_they_are_and_their_report_what_was_found(evaluation, by):
    copy = partial(evaluations.copy_scores, evaluation=evaluation, scores=SCORES, **by)
    with refused("Choose its sector", "sector"):
        copy(sector="", name="Colectivo")
    with refused("which organisation", "name"):
        copy(sector="academia", name=" ")
    for sector in ("academia", "civil-society", "media"):
        copy(sector=sector, name=f"Colectivo {sector}")
    with refused("what was found", "findings"):
        evaluations.publish_evaluation(evaluation=evaluation, findings=" ", **by)


def test_taking_the_name_of_an_institution_does_not_take_its_scores(world, evaluation, by, at):
    score = partial(evaluations.score_evaluation, evaluation=evaluation, scores=SCORES, at=at)
    rename = partial(
        directory.change_institution, short_name="", sector="academia", branch="", is_obliged=False, aliases=(), **by
    )
    name = score(actor=world.monitoring).name
    for _time in range(2):  # the first time, its old name stays as an alias
        rename(institution=world.institutions.monitoring, name="Centro de Estudios")
    namesake = directory.add_institution(jurisdiction=world.jurisdiction, name=name, sector="academia", **by)
    with refused("of the same name has evaluated"):
        score(actor=worlds.also(world, "monitoring-body", namesake, at))


def test_a_gathering_of_another_place_is_neither_linked_nor_unlinked(world, by, at):
    foreign = meetings.session(people.mexico(at), at)
    with refused("one of this government’s events", "gathering"):
        evaluations.link_gathering(commitment=world.lab, gathering=foreign, **by)
    with refused("is not linked"):
        evaluations.unlink_gathering(commitment=world.lab, gathering=foreign, **by)


def test_a_format_is_proposed_in_a_public_plan_then_approved_then_asked(world, by, at):
    plan, today = planned.plan(world, at, "Otro plan"), at.date()
    made = formats.open_format(plan=plan, **by)
    propose = partial(formats.propose_format, format=made, opens_on=today, closes_on=today, **by)
    with refused("an axis of the same plan"):
        formats.word_questions(format=made, commitment=world.lab, texts={}, **by)
    with refused("Publish its plan first"):
        propose()
    plans.publish_plan(plan=plan, **by)
    with refused("before it opens", "closes_on"):
        propose(closes_on=today - timedelta(days=1))
    with refused("Propose it to the members first"):
        formats.approve_format(format=made, session="Tercera sesión", **by)
    propose()
    with refused("Name the session", "session"):
        formats.approve_format(format=made, session=" ", actor=world.coordination, at=at + timedelta(days=1))
    with refused("not in force yet"):
        formats.ask_format(format=made, label="2023-1", due_on=today, **by)


def test_a_format_is_asked_once_a_period_of_axes_with_an_institution_which_then_stay(world, by, at):
    filled, bare = worlds.filled_format(world, at), planned.plain(world, at, is_bare=True)
    ask = partial(formats.ask_format, format=filled.format, axes=[world.lab], label="2023-2", due_on=at.date(), **by)
    for field, wrong, words in (
        ("label", " ", "Choose a period"),
        ("label", filled.label, "already asked"),
        ("axes", [bare], "“Cien plazas” has no institution"),
        ("axes", [], "at least one axis"),
    ):
        with refused(words, field):
            ask(**{field: wrong})
    with refused("one of its indicators", "indicator"):
        worlds.prove(filled, world.liaison, at, indicator="unknown")

    ask(axes=[plans.change_author(commitment=bare, author=world.institutions.culture, **by)])
    with refused("cannot be deleted: something was reported or agreed about “Cien plazas”"):
        plans.delete_draft(commitment=bare, **by)


def test_a_workbook_has_neither_too_many_rows_nor_macros(monkeypatch):
    book, file = Workbook(), BytesIO()
    for row in (("ID", "VERSION"), ("a", 1), ("b", 1)):
        book.active.append(row)
    book.save(file)
    monkeypatch.setattr(reading, "MOST_ROWS", 2)
    reading.read_workbook(file.getvalue())
    monkeypatch.setattr(reading, "MOST_ROWS", 1)
    with refused("too many rows", "upload"):
        reading.read_workbook(file.getvalue())

    with ZipFile(file, "a") as package:
        package.writestr("xl/vbaProject.bin", "")
    with refused("carries macros", "upload"):
        reading.read_workbook(file.getvalue())
