"""The world about which lies are told: all that a site can show."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from decimal import Decimal
from types import SimpleNamespace
from typing import Any

from tequio.catalogue import actions as shelving
from tequio.catalogue.inventory import actions as inventory
from tequio.catalogue.tests import worlds as catalogue
from tequio.catalogue.tests import worlds_shelf as shelves
from tequio.consultations import actions as consulting
from tequio.consultations.clarity import actions as rating
from tequio.consultations.deliveries import actions as delivering
from tequio.consultations.priorities import actions as ranking
from tequio.consultations.proposals import actions as proposing
from tequio.consultations.tests import worlds as calls
from tequio.contributions import actions as speaking
from tequio.contributions.tests import worlds as voices
from tequio.copies.tests.worlds import age_copies
from tequio.diagnostics.actions import reopen_diagnosis
from tequio.diagnostics.tests import worlds as diagnoses
from tequio.forum.joining import actions as joining
from tequio.gatherings import actions as meeting
from tequio.gatherings.tests import worlds as events
from tequio.kit.actor import SYSTEM
from tequio.people import actions as people
from tequio.plans import actions as drafting
from tequio.plans.tests import worlds as plans
from tequio.practices.bank import actions as bank
from tequio.questionnaires import actions as asking
from tequio.questionnaires.keeping import actions as keeping
from tequio.questionnaires.models import Response
from tequio.questionnaires.tests import worlds as surveys
from tequio.questionnaires.tests import worlds_results as sums
from tequio.reports import actions as issuing
from tequio.reports.tests import worlds as reports
from tequio.tracking import actions as following
from tequio.tracking import queries
from tequio.tracking.evaluations import actions as evaluating
from tequio.tracking.formats import actions as formats
from tequio.tracking.tests import worlds
from tequio.training.actions import CYCLE_WORKFLOW
from tequio.training.tests import worlds as training
from tests.contracts import world as everything


def build(at: datetime) -> SimpleNamespace:
    """Build the world that holds everything, and go on: what was answered, divided, counted, moved and reported."""
    world = everything.build(at)
    _speak(world, at)
    _count(world, at)
    _report(world, at)
    _consult(world, at)
    _keep_answers(world, at)
    shelves.take_back(world, at)
    _open_data(world, at)
    _issue_reports(world, at)
    _take_back(world, at)
    _mend_slips(world, at)
    age_copies(world, at)
    by = {"actor": world.coordination, "at": at}
    world.unused = people.add_institution(
        jurisdiction=world.jurisdiction, name="Universidad sin uso", sector="academia", **by
    )
    world.culture = people.name_transparency_liaison(institution=world.institutions.culture, post=world.post, **by)
    rules = {name: getattr(world.jurisdiction, name) for name in ("name", "time_zone", "working_days", "reviewers")}
    rules["reviewers_of_coordination"] = world.jurisdiction.reviewers_of_coordination
    people.change_jurisdiction(
        jurisdiction=world.jurisdiction, **rules, holidays=[date(2023, 9, 16)], retention_days=400, **by
    )
    return world


def _open_data(world: SimpleNamespace, at: datetime) -> None:
    """Publish two versions that differ in a cell, and prove a milestone with one; withdraw a line."""
    dataset = catalogue.draft(world, at, title="Cursos")
    world.early, world.late = (catalogue.publish(world, dataset, at, shelves.rows(one)) for one in ("Barro", "Vidrio"))
    world.citing = worlds.hand_in(world.reported_leaf, world.liaison, at, url="", version=world.early)
    worlds.accept(world.citing, world.coordination, at)
    world.need_withdrawn = inventory.WORKFLOW.withdraw(
        item=world.repository_need, reason="Ya hay sala.", actor=world.coordination, at=at
    )


def _take_back(world: SimpleNamespace, at: datetime) -> None:
    """Withdraw a cycle; and another, with its workshop, and a practice, with its copy, which come back."""
    by: dict[str, Any] = {"reason": "Fue un error.", "actor": world.coordination, "at": at}
    CYCLE_WORKFLOW.withdraw(item=training.cycle(world, at, title="Ciclo repetido"), **by)
    for flow, item in ((CYCLE_WORKFLOW, world.cycle), (bank.WORKFLOW, world.banked)):
        flow.restore(item=flow.withdraw(item=item, **by), **by)


def _mend_slips(world: SimpleNamespace, at: datetime) -> None:
    """Bring a dataset back, withdraw the report of an event, reopen a diagnosis, and correct a sent response."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    why = by | {"reason": "Fue un error."}
    gone = shelving.WORKFLOW.withdraw(item=catalogue.published(world, at, shelves.rows("Mimo"), title="Giras"), **why)
    shelving.WORKFLOW.restore(item=gone, **why)
    meeting.withdraw_report(gathering=events.report(events.session(world, at, on=date(2023, 5, 1)), world, at), **why)
    area = diagnoses.asking(world, at)
    diagnoses.answer(area.recipients.earliest("pk"), at)
    reopen_diagnosis(diagnosis=diagnoses.publish(world, area.diagnosis, at), closes_on=at.date(), **why)
    own: dict[str, Any] = {"actor": world.liaison, "at": at}
    begun = surveys.begin(surveys.publish(surveys.questionnaire(world, at), world, at), world.liaison, at)
    sent = asking.submit_response(response=surveys.save(begun, world.liaison, at, trained="120"), **own)
    copy = asking.begin_correction(response=sent, reason="Sobraba un cero.", **own)
    asking.submit_response(response=surveys.save(copy, world.liaison, at, trained="12"), **own)


def _issue_reports(world: SimpleNamespace, at: datetime) -> None:
    """Correct a report three times; withdraw two, of which one is about the whole place."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    world.corrected = reports.begin(world, at)
    for number in range(4):
        issuing.renew_report(report=world.corrected, **by)
        reports.write(world, world.corrected, at, presentation=f"Fueron {12 + number}.")
        world.corrected = reports.publish(world, world.corrected, at, "Faltaba uno.")
    world.editions = {one.number: one for one in world.corrected.editions.all()}
    days = {"first_on": date(2023, 1, 1), "last_on": date(2023, 1, 31)}
    begun = reports.begin(world, at), reports.begin(world, at, "oversight", about=world.jurisdiction, **days)
    for one in begun:
        issuing.renew_report(report=one, **by)
        reports.publish(world, one, at)
    world.reports_withdrawn = [issuing.WORKFLOW.withdraw(item=one, reason="Se repetía.", **by) for one in begun]


def _consult(world: SimpleNamespace, at: datetime) -> None:
    """Extend and withdraw calls, undo a merging, withdraw a ranking, correct a survey; answer a diagnosis again."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    later = world.call.closes_on + timedelta(days=5)
    world.call = consulting.extend_consultation(consultation=world.call, closes_on=later, reason="Llovió.", **by)
    for title in ("Consulta repetida", "Consulta que volvió"):
        slip = consulting.WORKFLOW.withdraw(item=calls.published(world, at, title=title), reason="Se repetía.", **by)
    consulting.WORKFLOW.restore(item=slip, reason="No se repetía.", **by)
    joining.WORKFLOW.withdraw(item=world.appeal_unanswered, reason="Se repetía.", **by)
    rating.WORKFLOW.withdraw(item=world.clarity_survey_unused, reason="Se repetía.", **by)
    delivering.WORKFLOW.withdraw(item=world.programme_unused, reason="Se repetía.", **by)
    evaluating.WORKFLOW.withdraw(item=world.evaluation_unscored, reason="Se repetía.", **by)
    proposing.separate_proposal(proposal=world.offered_twin, **by)
    ranked = ranking.WORKFLOW.publish(item=calls.ranking(world, at, {"Aire": (5, 2, 5), "Luz": (1, 1, 1)}), **by)
    world.ranking_withdrawn = ranking.WORKFLOW.withdraw(item=ranked, reason="Faltó un tema.", **by)
    said = {"institution": world.clarity_survey.institution, "title": "La gaceta", "address": "https://gaceta.example"}
    rating.publish_survey(survey=world.clarity_survey, **said, actor=world.liaison, at=at)
    diagnoses.answer(world.recipient_answered, at)


def _keep_answers(world: SimpleNamespace, at: datetime) -> None:
    """Merge duplicates and undo a part of that; then erase the answers, ask anew and close."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    world.counted_answer = Response.objects.filter(version__questionnaire=world.counted_survey).first()
    version = sums.survey(world, at, retention_days=30)
    asked = version.questionnaire
    kept, *others = sums.crowd(version, at - timedelta(days=90), [{"need": "bus"}] * 3)
    keeping.merge_responses(kept=kept, others=others, **by)
    keeping.part_responses(questionnaire=asked, responses=others[:1], **by)
    keeping.announce_purge(questionnaire=asked, actor=SYSTEM, at=at - timedelta(days=30))
    assert keeping.erase_responses(questionnaire=asked, actor=SYSTEM, at=at) == 3
    asking.publish_version(version=asking.draft_version(questionnaire=asked, **by), **by)
    asking.close_questionnaire(questionnaire=asked, **by)


def _speak(world: SimpleNamespace, at: datetime) -> None:
    def ask(thing: Any, text: str, **more: Any) -> Any:
        return voices.ask(world, thing, at, text=text, **more)[0]

    world.named = ask(world.lab, "¿Quién cuida los datos?", name="Vecina del centro")
    world.signed = ask(world.lab, "¿Y los de agua?", name="Vecino del norte", files=[worlds.text_file()])
    world.lone = ask(world.sheet, "¿Cuándo empieza?")
    world.silenced = ask(world.sheet, "¿Por qué no empieza?")
    world.aside = ask(world.milestone, "¿Dónde se lee este paso?")
    world.divided = ask(world.lab, "Faltan datos de agua. Sobran trámites.", kind="comment")
    speaking.separate_points(
        contribution=world.divided,
        texts=["Faltan datos de agua.", "Sobran trámites."],
        actor=world.coordination,
        at=at,
    )
    world.first_answer = voices.answer(world.named, world.coordination, at, text="Cultura los cuida.")
    world.answer = voices.answer(world.named, world.coordination, at, text="Los cuidan Cultura y su archivo.")
    (world.brought,) = speaking.bring_comments(
        thing=world.lab.urn,
        subject=world.lab.urn,
        jurisdiction=world.jurisdiction,
        texts=["Esto venía en el documento."],
        actor=world.coordination,
        at=at,
    )


def _date(world: SimpleNamespace, at: datetime) -> None:
    """Report what happened before, correct its day, and say once more that it is so."""
    world.dated = worlds.milestone(world.third, "Convenios")
    worlds.report(world.dated, "in-progress", world.liaison, at, happened_on=date(2023, 2, 1))
    for kind in queries.evidence_lacking(world.dated):
        worlds.hand_in(world.dated, world.liaison, at, kind=kind)
    worlds.report(world.dated, "finished", world.liaison, at)
    worlds.report(world.dated, "finished", world.liaison, at, happened_on=date(2023, 3, 12))
    worlds.report(world.dated, "finished", world.liaison, at, "Con su lista.")
    ended = worlds.milestone(world.third, "Inventario")  # of this one, nobody tells when it began
    for kind in queries.evidence_lacking(ended):
        worlds.hand_in(ended, world.liaison, at, kind=kind or "report")
    worlds.report(ended, "finished", world.liaison, at, happened_on=date(2023, 3, 12))


def _count(world: SimpleNamespace, at: datetime) -> None:
    """Publish a commitment with a number to reach, of which a part is proven; move a date of it."""
    by = {"actor": world.coordination, "at": at}
    second = plans.lab(world, world.plan, at, title="Datos que se cuentan")
    world.counted = worlds.counted(worlds.milestone(second, "Inventario"), "100")
    world.second = drafting.publish_commitment(commitment=second, **by)
    world.counted = worlds.milestone(world.second, "Inventario")
    worlds.report(world.counted, "in-progress", world.liaison, at, value=Decimal(60))
    world.file = worlds.hand_in(
        world.counted, world.liaison, at, kind="report", value=Decimal(40), upload=worlds.text_file()
    )
    worlds.accept(world.file, world.coordination, at)
    world.reported_leaf = worlds.milestone(world.second, "Convenios")
    worlds.report(world.reported_leaf, "in-progress", world.liaison, at)
    world.link = worlds.hand_in(world.counted, world.liaison, at, kind="report")
    worlds.accept(world.link, world.coordination, at)
    world.third = drafting.publish_commitment(
        commitment=plans.lab(world, world.plan, at, title="Datos que se cuidan"), **by
    )
    _date(world, at)
    world.moved = worlds.milestone(world.second, "Repositorio")
    world.move = drafting.move_milestone(
        milestone=world.moved, start=None, end=date(2023, 9, 1), reason="Se amplió.", reference="Sesión 4", **by
    )
    world.text = world.second.publications.get(number=2)


def _report(world: SimpleNamespace, at: datetime) -> None:
    """Send a report and answers, reply to an assessment, accept evidence of an indicator."""
    leaves = [row.milestone for one in queries.owed_in(world.period, at=at) for row in one.rows]
    reasons = {leaf.public_id: "Faltan firmas." for leaf in leaves}
    world.report = following.send_report(
        period=world.period, reasons=reasons, summary="Va a la mitad.", actor=world.liaison, at=at
    )
    following.answer_assessment(assessment=world.assessment, words="Ya hay dos.", actor=world.coordination, at=at)
    surveys.save(world.response, world.liaison, at, trained="12", name="Abramos")
    world.response = asking.submit_response(response=world.response, actor=world.liaison, at=at)
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    values = {"kind": "learning", "text": "Conviene preguntar antes.", "source": "Una visita", "said_on": at.date()}
    world.learned = meeting.add_lesson(jurisdiction=world.jurisdiction, values=values, **by)
    meeting.settle_recommendation(lesson=world.lesson, outcome="Se hizo.", **by)
    world.undone = worlds.milestone(world.second, "Reglas")
    worlds.report(world.undone, "in-progress", world.liaison, at, note="Va bien.")
    returned = worlds.hand_in(world.undone, world.liaison, at, kind="agreement")
    worlds.report(world.undone, "finished", world.liaison, at)
    worlds.give_back(returned, world.coordination, at)
    world.counted_proof = worlds.prove(world.filled, world.liaison, at, upload=worlds.text_file())
    for piece in (world.proof, world.counted_proof):
        formats.review_indicator(piece=piece, decision="accepted", actor=world.coordination, at=at)
