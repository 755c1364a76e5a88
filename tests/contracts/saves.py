"""How each action that changes something public is saved, by its fact and its name."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.agreements import actions as agreements
from tequio.agreements.models import Pledge
from tequio.catalogue import actions as catalogue
from tequio.catalogue.inventory import actions as inventory
from tequio.catalogue.planning import actions as planning
from tequio.consultations import actions as consultations
from tequio.contributions import actions as contributions
from tequio.diagnostics import actions as diagnostics
from tequio.diagnostics.indices.actions import save_panorama
from tequio.diagnostics.requests.actions import save_report
from tequio.drafting import actions as drafting
from tequio.formalities.correspondence import actions as correspondence
from tequio.forum import actions as forum
from tequio.forum.floor import actions as floor
from tequio.forum.followup import actions as followup
from tequio.forum.joining import actions as joining
from tequio.forum.sessions import actions as sessions
from tequio.lab import actions as lab
from tequio.notices import actions as notices
from tequio.outreach.actions import WORKFLOW
from tequio.people import actions as people
from tequio.people.electoral.actions import correct_period
from tequio.people.models import Institution, Jurisdiction
from tequio.people.oversight.actions import correct_oversight_line, set_judging_rule
from tequio.people.terms.actions import set_term_day
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.plans.tests import worlds
from tequio.practices import actions as practices
from tequio.practices.bank import actions as bank
from tequio.practices.rulings import actions as rulings
from tequio.succession.actions import correct_citation
from tequio.tracking import actions as tracking
from tequio.tracking.evaluations import actions as evaluations
from tequio.training.actions import save_cycle
from tequio.training.certificates import actions as certificates
from tequio.training.library.actions import save_material
from tests.contracts.saves_gatherings import SAVES_OF_GATHERINGS
from tests.standing import AT

Save = Callable[[SimpleNamespace, dict[str, Any]], object]


def _change_jurisdiction(world: SimpleNamespace, by: dict[str, Any]) -> object:
    held = Jurisdiction.objects.get(pk=world.jurisdiction.pk)
    names = ("time_zone", "holidays", "reviewers", "reviewers_of_coordination", "retention_days")
    same = {name: getattr(held, name) for name in names}
    return people.change_jurisdiction(jurisdiction=held, name=" Otro  nombre ", working_days=[2, 1, 1], **same, **by)


def _change_institution(world: SimpleNamespace, by: dict[str, Any]) -> object:
    held = Institution.objects.get(pk=world.institutions.culture.pk)
    same = {name: getattr(held, name) for name in ("short_name", "sector", "branch", "is_obliged", "aliases")}
    return people.change_institution(institution=held, name="Secretaría de las Artes ", **same, **by)


def _change_pledge(world: SimpleNamespace, by: dict[str, Any]) -> object:
    held, reason = Pledge.objects.get(pk=world.pledge.pk), f"Otra razón: {by['at']}"
    values = {name: getattr(held, name) for name in ("institution", "signed_on", "signatory", "commitment")}
    values |= {"topic": " Otro tema ", "practices": ["Una ", "Otra"], "stated": 2}
    return agreements.WORKFLOW.change(item=held, values=values, reason=reason, **by)


def _change_plan(world: SimpleNamespace, by: dict[str, Any]) -> object:
    held, reason = ActionPlan.objects.get(pk=world.plan.pk), f"Otra razón: {by['at']}"
    return plans.change_plan(plan=held, values={"name": "Otro nombre "}, revision=held.revision, reason=reason, **by)


def _correct_commitment(action: Callable[..., object], **values: Any) -> Save:
    """Save a part of the published laboratory."""

    def save(world: SimpleNamespace, by: dict[str, Any]) -> object:
        held, reason = Commitment.objects.get(pk=world.lab.pk), f"Otra razón: {by['at']}"
        return action(commitment=held, revision=held.revision, reason=reason, **values, **by)

    return save


def _save_milestone(world: SimpleNamespace, by: dict[str, Any]) -> object:
    save = _correct_commitment(
        plans.save_milestone,
        milestone=worlds.milestone(world.lab, "Convenios"),
        values={"title": "Convenios firmados"},
        means=[{"text": "Convenio", "kind": "agreement"}],
        parties=[{"name": "Cultura", "institution": world.institutions.culture, "posts": [world.post]}],
    )
    return save(world, by)


def _save_shares(world: SimpleNamespace, by: dict[str, Any]) -> object:
    leaves = list(Milestone.objects.filter(commitment=world.lab))
    rows = [{"name": "Cultura", "institution": world.institutions.culture, "milestones": leaves}]
    return _correct_commitment(plans.save_shares, rows=rows)(world, by)


def _send_report(world: SimpleNamespace, by: dict[str, Any]) -> object:
    reasons = {leaf.public_id: " Falta presupuesto. " for leaf in Milestone.objects.all()}
    return tracking.send_report(period=world.period, reasons=reasons, summary="Vamos.", **by | {"actor": world.liaison})


SAVES: dict[tuple[str, str], Save] = {
    # What a place rules. The first save states the usual values, too: nobody had set them.
    ("contributions.rules-changed", "change_rules"): lambda world, by: contributions.change_rules(
        jurisdiction=world.jurisdiction, answer_days=10, most_per_hour=10, mail_days=180, **by
    ),
    ("tracking.rules-changed", "change_rules"): lambda world, by: tracking.change_rules(
        jurisdiction=world.jurisdiction,
        substantial_from=50,
        complete_from=100,
        quiet_days=90,
        period_months=6,
        report_days=15,
        **by,
    ),
    ("tracking.answerers-changed", "change_answerers"): lambda world, by: tracking.change_answerers(
        jurisdiction=world.jurisdiction, answerers=["government"], **by
    ),
    ("tracking.link-rules-changed", "change_link_rules"): lambda world, by: tracking.change_link_rules(
        jurisdiction=world.jurisdiction, failing_days=3, recheck_days=7, **by
    ),
    ("tracking.evaluation-rules-changed", "change_evaluation_rules"): lambda world, by: (
        evaluations.change_evaluation_rules(
            jurisdiction=world.jurisdiction, least_sectors=3, scale_from=1, scale_to=5, session_months=12, **by
        )
    ),
    ("notices.reminder-rule-set", "set_reminder_rule"): lambda world, by: notices.set_reminder_rule(
        jurisdiction=world.jurisdiction, is_on=True, days_before=7, days_after=7, **by
    ),
    # Places, institutions and networks.
    ("people.jurisdiction-changed", "change_jurisdiction"): _change_jurisdiction,
    ("people.image-changed", "change_image"): lambda world, by: people.change_image(
        jurisdiction=world.jurisdiction,
        motto=" Juntas ",
        official_url="https://nl.example/",
        upload=None,
        logo_alt="",
        forget_logo=False,
        **by,
    ),
    ("people.image-changed", "change_look"): lambda world, by: people.change_look(
        jurisdiction=world.jurisdiction,
        accent="#0A6B5C",
        introduction=" Juntas ",
        upload=None,
        picture_alt="",
        forget_picture=False,
        **by,
    ),
    ("people.institution-changed", "change_institution"): _change_institution,
    ("people.office-corrected", "correct_office"): lambda world, by: people.correct_office(
        office=world.liaison.office, title="Enlace de archivo ", reason=f"Errata {by['at']}", **by
    ),
    ("people.transparency-liaison-named", "name_transparency_liaison"): lambda world, by: (
        people.name_transparency_liaison(institution=world.institutions.culture, post=world.post, **by)
    ),
    ("people.network-published", "publish_network"): lambda world, by: people.publish_network(
        jurisdiction=world.jurisdiction, network=world.network, name="Red de agentes", strategy=" Visitar. ", **by
    ),
    ("people.approach-noted", "note_approach"): lambda world, by: people.note_approach(
        network=world.network,
        approach=world.approach,
        role="fellow",
        state="NL",
        name="Colectivo ",
        result="declined",
        **by,
    ),
    # What somebody answers or reports, and may send again.
    ("contributions.point-answered", "answer_point"): lambda world, by: contributions.answer_point(
        point=world.asked.points.get(), ruling="answered", text=" La secretaría. ", **by
    ),
    ("contributions.points-separated", "separate_points"): lambda world, by: contributions.separate_points(
        contribution=world.asked, texts=["¿Quién firma", "los convenios? "], **by
    ),
    ("tracking.period-reported", "send_report"): _send_report,
    ("tracking.commitment-assessed", "assess_commitment"): lambda world, by: tracking.assess_commitment(
        commitment=world.lab,
        track="society",
        completion="limited",
        explanation="Faltan datos. ",
        **by | {"actor": world.monitoring},
    ),
    ("tracking.evaluation-scored", "score_evaluation"): lambda world, by: evaluations.score_evaluation(
        evaluation=world.evaluation_open, scores={1: (3, "Sirve poco. ")}, comment=" Bien.", **by
    ),
    ("tracking.evaluation-scored", "copy_scores"): lambda world, by: evaluations.copy_scores(
        evaluation=world.evaluation_open, sector="citizens", name="Vecinas ", scores={1: (3, "")}, **by
    ),
    **SAVES_OF_GATHERINGS,
    # Pledges, plans and commitments that everybody reads.
    ("training.cycle-corrected", "save_cycle"): lambda world, by: save_cycle(
        jurisdiction=world.jurisdiction,
        cycle=world.cycle,
        values={"title": "Otro ", "year": 2025, "stages": "Una", "reason": str(by["at"])},
        **by,
    ),
    ("training.material-corrected", "save_material"): lambda world, by: save_material(
        jurisdiction=world.jurisdiction,
        material=world.material,
        values={"title": "Otro ", "reason": str(by["at"])},
        **by,
    ),
    ("training.certificate-corrected", "correct_certificate"): lambda world, by: certificates.correct_certificate(
        certificate=world.attestation, name=" Otro  Nombre ", **by
    ),
    ("people.oversight-line-corrected", "correct_oversight_line"): lambda world, by: correct_oversight_line(
        line=world.oversight_line, values={"source": " Otra "}, reason=str(by["at"]), **by
    ),
    ("people.judging-rule-set", "set_judging_rule"): lambda world, by: set_judging_rule(
        jurisdiction=world.jurisdiction, reach="same-head", reason=str(by["at"]), **by
    ),
    ("people.term-day-set", "set_term_day"): lambda world, by: set_term_day(
        jurisdiction=world.jurisdiction, term="guarantor", since=None, source=" Otra ", **by
    ),
    ("people.period-corrected", "correct_period"): lambda world, by: correct_period(
        period=world.electoral_period, values={"name": " Otra "}, reason=str(by["at"]), **by
    ),
    ("tracking.period-corrected", "correct_period"): lambda world, by: tracking.correct_period(
        period=world.period, values={"name": " Otro nombre "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("forum.body-corrected", "change_body"): lambda world, by: forum.change_body(
        body=world.seated_body, values={"name": " Otra coalición "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("forum.procedure-changed", "change_procedure"): lambda world, by: forum.change_procedure(
        body=world.seated_body, values={"quorum": "all"}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("forum.seat-changed", "change_seat"): lambda world, by: forum.change_seat(
        seat=world.body_seat, values={"label": " Otro cargo "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("forum.holder-corrected", "correct_holder"): lambda world, by: forum.correct_holder(
        holder=world.seat_titular, values={"title": " Otro cargo "}, why=f"Otra razón: {by['at']}", **by
    ),
    ("formalities.letter-amended", "change_letter"): lambda world, by: correspondence.change_letter(
        letter=world.oficio, values={"subject": " Otro asunto "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("forum.agreement-corrected", "correct_agreement"): lambda world, by: floor.correct_agreement(
        session=world.followed_agreement.session, agreement=world.followed_agreement, values={"text": " Otro. "}, **by
    ),
    ("forum.agreement-note-corrected", "correct_note"): lambda world, by: followup.correct_note(
        note=world.followed_note, text=" Otro. ", reason=f"Otra razón: {by['at']}", **by | {"actor": world.liaison}
    ),
    ("forum.appeal-corrected", "change_appeal"): lambda world, by: joining.WORKFLOW.change(
        item=world.appeal, values={"title": " Otro título "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("practices.call-corrected", "change_call"): lambda world, by: practices.change_call(
        call=world.award, values={"title": " Otro premio "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("agreements.pledge-corrected", "change_pledge"): _change_pledge,
    ("diagnostics.diagnosis-corrected", "change_diagnosis"): lambda world, by: diagnostics.change_diagnosis(
        diagnosis=world.diagnosis, values={"title": " Otro título "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("diagnostics.request-report-corrected", "save_report"): lambda world, by: save_report(
        jurisdiction=world.jurisdiction, report=world.demand, title="Otro ", counted=None, reason=str(by["at"]), **by
    ),
    ("forum.call-changed", "change_session"): lambda world, by: sessions.change_session(
        session=world.session_coming, values={"venue": " Otra sede "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("forum.call-changed", "save_item"): lambda world, by: sessions.save_item(
        session=world.session_coming,
        item=world.agenda_letter,
        values={"text": " Otro  asunto "},
        reason=f"Otra razón: {by['at']}",
        **by,
    ),
    ("diagnostics.brief-corrected", "save_panorama"): lambda world, by: save_panorama(
        brief=world.panorama, values={"plans": "Más de 18"}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("diagnostics.diagnosis-corrected", "save_note"): lambda world, by: diagnostics.save_note(
        diagnosis=world.diagnosis,
        note=world.diagnosis.notes.get(),
        values={"title": " Otro hallazgo "},
        reason=f"Otra razón: {by['at']}",
        **by,
    ),
    ("consultations.call-corrected", "change_consultation"): lambda world, by: consultations.WORKFLOW.change(
        item=world.call, values={"title": " Otra  pregunta "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("consultations.results-published", "publish_results"): lambda world, by: consultations.publish_results(
        consultation=world.call_concluded, decision=" Otra decisión. ", reason=f"Otra razón: {by['at']}", **by
    ),
    ("drafting.document-corrected", "change_details"): lambda world, by: drafting.change_details(
        document=world.guide, values={"title": " Otro  título "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("drafting.phase-changed", "change_phase"): lambda world, by: drafting.change_phase(
        document=world.guide, phase="review", closes_on=AT.date() + timedelta(days=90), **by
    ),
    ("catalogue.publication-plan-corrected", "save_line"): lambda world, by: planning.save_line(
        plan=world.publication_plan,
        line=world.plan_line,
        values={"title": " Padrón de teatros ", "due_on": AT.date(), "frequency": "monthly"},
        reason=f"Otra razón: {by['at']}",
        **by,
    ),
    ("catalogue.dataset-corrected", "change_dataset"): lambda world, by: catalogue.change_dataset(
        dataset=world.dataset, values={"title": " Otro título "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("catalogue.columns-corrected", "describe_columns"): lambda world, by: catalogue.describe_columns(
        version=world.dataset.current, words={"dias": {"unit": " días "}}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("catalogue.line-corrected", "change_line"): lambda world, by: inventory.WORKFLOW.change(
        item=world.holding, values={"title": " Otro padrón "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("lab.work-corrected", "change_work"): lambda world, by: lab.WORKFLOW.change(
        item=world.initiative, values={"licence": " MIT "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("outreach.item-corrected", "change_item"): lambda world, by: WORKFLOW.change(
        item=world.outing, values={"area": " MINA "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("practices.sheet-corrected", "change_sheet"): lambda world, by: bank.WORKFLOW.change(
        item=world.banked, values={"cost": " Mil pesos. "}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("succession.citation-corrected", "correct_citation"): lambda world, by: correct_citation(
        succession=world.succession, decree={"gazette": " Otra  gaceta"}, reason=f"Otra razón: {by['at']}", **by
    ),
    ("succession.day-corrected", "correct_citation"): lambda world, by: correct_citation(
        succession=world.succession_announced, decree={}, ends_on=date(2041, 1, 1), reason=str(by["at"]), **by
    ),
    ("practices.ceremony-set", "set_ceremony"): lambda world, by: rulings.set_ceremony(
        ruling=world.ruling, ceremony=" Otro  foro", ceremony_on=world.ruling.ceremony_on, venue="Patio", **by
    ),
    ("plans.amendment-rule-set", "set_amendment_rule"): lambda world, by: plans.set_amendment_rule(
        jurisdiction=world.jurisdiction, rule="cited", reason=str(by["at"]), **by
    ),
    ("plans.plan-corrected", "change_plan"): _change_plan,
    ("plans.commitment-corrected", "edit_section"): _correct_commitment(
        plans.edit_section, key="text", values={"text": "Otro texto.\r\n"}
    ),
    ("plans.commitment-corrected", "save_milestone"): _save_milestone,
    ("plans.commitment-corrected", "save_shares"): _save_shares,
    ("plans.commitment-corrected", "save_roadmap"): _correct_commitment(
        plans.save_roadmap, rows=[{"depth": 0, "title": "Diseño "}]
    ),
    ("plans.commitment-corrected", "save_deliverables"): _correct_commitment(
        plans.save_deliverables, rows=[{"title": "Guía ", "url": "https://nl.example/guia"}]
    ),
}
