"""Nobody judges himself: every rule that lets somebody judge what others did refuses…"""

from __future__ import annotations

import ast
from collections.abc import Callable, Mapping
from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.catalogue.inventory import policies as inventory_policies
from tequio.catalogue.tests import worlds as datasets
from tequio.catalogue.tests.worlds_inventory import want_data
from tequio.consultations.proposals import policies as proposal_policies
from tequio.consultations.selection import policies as selection_policies
from tequio.consultations.tests import worlds_proposals
from tequio.contributions import actions as contributions
from tequio.contributions import policies as contribution_policies
from tequio.evidence import policies as evidence_policies
from tequio.files import policies as file_policies
from tequio.forum.followup import policies as followup_policies
from tequio.forum.tests import worlds as bodies
from tequio.forum.tests import worlds_floor
from tequio.people import actions as people
from tequio.people import policies as people_policies
from tequio.people.electoral.actions import hold_item
from tequio.people.electoral.policies import can_decide_item
from tequio.people.models import Institution
from tequio.people.queries import Officer
from tequio.people.tests import worlds as offices
from tequio.people.tests import worlds_electoral
from tequio.practices.applications.policies import can_decide_admission
from tequio.practices.bank.policies import can_accept_copy
from tequio.practices.scoring.policies import can_score_application
from tequio.practices.tests import worlds as awards
from tequio.practices.tests import worlds_bank, worlds_scoring
from tequio.tracking import actions as tracking
from tequio.tracking import policies
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.evaluations import policies as evaluation_policies
from tequio.tracking.formats import policies as format_policies
from tequio.tracking.tests import worlds
from tests.house.sources import modules

# What a rule is asked: something that an office did, and who else may judge it.
Ask = Callable[[Officer], Any]
Case = Callable[[SimpleNamespace, datetime], Ask]

# Rules whose verb judges begin so. A new one joins JUDGING, or says in OTHERS why it judges nobody's work.
VERBS = (
    "accept",
    "answer",
    "approve",
    "assess",
    "confirm",
    "decide",
    "judge",
    "moderate",
    "review",
    "score",
    "settle",
    "turn",
)
OTHERS = {
    "contributions.can_decide_finds": "it moderates personal data in a text, not the work that the text tells of",
    "people.can_answer_requests": "the law has the controller answer for its own data; the appeal goes elsewhere",
    "lab.can_answer_handover": "an institution says what it takes on itself",
    "people.can_judge": "the rule itself",
    "evidence.can_review_work_of": "tells whom a place names for it; can_review asks it last, of one piece",
    "catalogue.can_decide_upload": "what becomes of the columns of one's own file",
    "people.can_accept_invitation": "one's own invitation",
    "people.can_answer_relay": "a message to one's own organisation",
    "people.can_moderate_organisations": "opens the list; each registration asks can_decide_organisation",
    "plans.can_accept_dates": "asked through can_decide_move",
    "plans.can_accept_limit": "a text above the form's limit, published with its reason",
    "plans.can_confirm_document": "one's own upload, once more before it becomes a draft",
    "consultations.can_confirm_delivery": "whoever holds the code of a receipt says what they themselves got",
    "diagnostics.can_answer": "an institution fills in its own form",
    "questionnaires.can_answer_now": "asks only for the day",
    "consultations.can_judge_proposal": "asked through can_answer_proposal and can_score_proposal",
    "contributions.can_moderate": "hides at once what harms somebody, with a public reason; it rules on nothing",
    "copies.can_decide_copy": "shows or hides another site's page, with a public reason, as moderation does",
    "lab.can_review_work": "keeps harm off the site, as moderation does; it rules on no merit",
    "formalities.can_settle_line": "brings a signer's own PDF, or notes that a line stays unsigned",
    "formalities.can_settle_routing": "says that a letter was seen to, in the name of whom it was turned to",
    "forum.can_settle_agreement": "opens the form; closing without a decision of the body asks can_confirm_fulfilment",
    "gatherings.can_settle_recommendation": "reports what was done, in the name of who was asked",
    "tracking.can_judge_commitment": "asked through can_assess_commitment and can_score_evaluation",
    "tracking.can_review_piece": "asked through can_review_evidence and can_review_indicator",
}


def _piece(world: SimpleNamespace, at: datetime) -> Ask:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at)
    return lambda actor: policies.can_review_evidence(actor, piece)


def _any_piece(world: SimpleNamespace, at: datetime) -> Ask:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at)
    return lambda actor: evidence_policies.can_review(actor, piece, place=world.jurisdiction)


def _personal_file(world: SimpleNamespace, at: datetime) -> Ask:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at, upload=worlds.text_file())
    assert piece.file
    return lambda actor: file_policies.can_decide_sharing(actor, piece.file)


def _indicator(world: SimpleNamespace, at: datetime) -> Ask:
    piece = worlds.prove(worlds.filled_format(world, at), world.liaison, at)
    return lambda actor: format_policies.can_review_indicator(actor, piece)


def _commitment(world: SimpleNamespace, at: datetime) -> Ask:
    return lambda actor: policies.can_assess_commitment(actor, world.lab, "society", at)


def _evaluation(world: SimpleNamespace, at: datetime) -> Ask:
    values = {"title": "Piloto", "thing": "El laboratorio", "starts_on": at.date(), "ends_on": at.date()}
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    made = evaluations.draft_evaluation(commitment=world.lab, values=values, criteria=[{"name": "Utilidad"}], **by)
    opened = evaluations.WORKFLOW.publish(item=made, **by)
    return lambda actor: evaluation_policies.can_score_evaluation(actor, opened)


def _proposal(world: SimpleNamespace, at: datetime) -> Ask:
    leaf = worlds.milestone(world.lab, "Convenios")
    asked = tracking.propose_move(
        milestone=leaf, start=leaf.start, end=date(2023, 8, 1), reason="Falta.", actor=world.liaison, at=at
    )
    return lambda actor: policies.can_decide_move(actor, asked)


def _assessment(world: SimpleNamespace, at: datetime) -> Ask:
    """What a monitoring body that is part of Culture said of another's commitment."""
    inside = offices.officer(world.institutions.culture, "monitoring-body", "", at, user=world.liaison.user)
    said = tracking.assess_commitment(
        commitment=world.sheet, track="society", completion="limited", explanation="Falta.", actor=inside, at=at
    )
    return lambda actor: policies.can_answer_assessment(actor, said)


def _agreement(world: SimpleNamespace, at: datetime) -> Ask:
    session = worlds_floor.held(bodies.secretariat(world, at), at, responsible=world.institutions.culture)
    return lambda actor: followup_policies.can_confirm_fulfilment(actor, session.agreements.get())


def _question(world: SimpleNamespace, at: datetime) -> Ask:
    asked, _token = contributions.submit_contribution(
        thing=world.lab.urn, jurisdiction=world.jurisdiction, kind="proposal", text="Más.", actor=world.liaison, at=at
    )
    return lambda actor: contribution_policies.can_answer(actor, asked)


def _disagreement(world: SimpleNamespace, at: datetime) -> Ask:
    """Of a citizen, with what Culture answers for."""
    said, _token = contributions.submit_contribution(
        thing=world.lab.urn, jurisdiction=world.jurisdiction, kind="dispute", text="No.", actor=worlds.STRANGER, at=at
    )
    return lambda actor: contribution_policies.can_turn_down(actor, said)


def _registration(world: SimpleNamespace, at: datetime) -> Ask:
    told = {"name": world.institutions.culture.name.upper(), "scope": "local"}
    made = people.register_organisation(
        jurisdiction=world.jurisdiction, told=told, contact_email=world.liaison.user.email, actor=worlds.STRANGER, at=at
    )
    return lambda actor: people_policies.can_decide_organisation(actor, made)


def _version(world: SimpleNamespace, at: datetime) -> Ask:
    version = datasets.published(world, at).versions.get()
    return lambda actor: inventory_policies.can_review_version(actor, version)


def _admission(world: SimpleNamespace, at: datetime) -> Ask:
    sent = awards.submitted(awards.published(world, at), world.liaison, at)
    return lambda actor: can_decide_admission(actor, sent)


def _copied_practice(world: SimpleNamespace, at: datetime) -> Ask:
    copy = worlds_bank.tell_copy(worlds_bank.published(world, at), at, actor=world.liaison)
    return lambda actor: can_accept_copy(actor, copy)


def _want(world: SimpleNamespace, at: datetime) -> Ask:
    want = want_data(world, at, actor=world.liaison)
    return lambda actor: inventory_policies.can_answer_want(actor, want)


def _typed_proposal(world: SimpleNamespace, at: datetime) -> Ask:
    call = worlds_proposals.open_call(world, at)
    made = worlds_proposals.type_in(world, call, at, origin="organisation", organisation=world.institutions.culture)
    return lambda actor: proposal_policies.can_answer_proposal(actor, made)


def _dossier(world: SimpleNamespace, at: datetime) -> Ask:
    """Whoever is asked has a seat."""
    call = worlds_proposals.open_call(world, at)
    made, token = worlds_proposals.propose(call, at, actor=world.liaison)
    worlds_proposals.seat(world, call, at)
    worlds_proposals.document(made, token, at)
    return lambda actor: selection_policies.can_score_proposal(
        actor, worlds_proposals.seat(world, call, at, seats=[actor.office]), made
    )


def _candidate(world: SimpleNamespace, at: datetime) -> Ask:
    """Whoever is asked sits in the jury for a third institution, and declared no conflict."""

    def ask(actor: Officer) -> Any:
        call = awards.published(world, at)
        made = awards.admitted(world, call, world.citizen, at, institution=world.institutions.culture)
        jury = worlds_scoring.form_jury(world, call, at, {world.institutions.civil_society: actor}, least_scores=1)
        return can_score_application(actor, worlds_scoring.prepare(jury, [actor], at + timedelta(days=31)), made)

    return ask


def _held_item(world: SimpleNamespace, at: datetime) -> Ask:
    worlds_electoral.period(world, at, at.date(), at.date())
    (held,) = hold_item(item=worlds_electoral.item(world), actor=world.liaison, at=at)
    return lambda actor: can_decide_item(actor, held, at)


# Each rule, with the role that judges and the work of Culture's liaison that it is asked about.
JUDGING: Mapping[str, tuple[str, Case]] = {
    "forum.can_confirm_fulfilment": ("coordination", _agreement),
    "catalogue.can_answer_want": ("coordination", _want),
    "catalogue.can_review_version": ("monitoring-body", _version),
    "consultations.can_answer_proposal": ("coordination", _typed_proposal),
    "consultations.can_score_proposal": ("monitoring-body", _dossier),
    "contributions.can_answer": ("coordination", _question),
    "contributions.can_turn_down": ("coordination", _disagreement),
    "evidence.can_review": ("coordination", _any_piece),
    "practices.can_accept_copy": ("coordination", _copied_practice),
    "files.can_decide_sharing": ("coordination", _personal_file),
    "practices.can_decide_admission": ("coordination", _admission),
    "people.can_decide_item": ("legal", _held_item),
    "people.can_decide_organisation": ("coordination", _registration),
    "practices.can_score_application": ("monitoring-body", _candidate),
    "tracking.can_answer_assessment": ("coordination", _assessment),
    "tracking.can_assess_commitment": ("monitoring-body", _commitment),
    "tracking.can_decide_move": ("coordination", _proposal),
    "tracking.can_review_evidence": ("coordination", _piece),
    "tracking.can_review_indicator": ("coordination", _indicator),
    "tracking.can_score_evaluation": ("facilitation", _evaluation),
}


def _merged_twin(world: SimpleNamespace, at: datetime) -> Institution:
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    twin = people.add_institution(jurisdiction=world.jurisdiction, name="Cultura del Estado", sector="government", **by)
    people.merge_institutions(kept=world.institutions.culture, merged=twin, **by)
    return Institution.objects.get(pk=twin.pk)


@pytest.mark.one_database
@pytest.mark.parametrize("rule", JUDGING)
def test_whoever_did_it_or_belongs_to_the_institution_that_did(db: None, at: datetime, rule: str) -> None:
    world = worlds.nuevo_leon(at)
    role, case = JUDGING[rule]
    ask = case(world, at)
    culture, other = world.institutions.culture, world.institutions.monitoring
    colleague = offices.officer(culture, "liaison", "colega@nl.example", at)
    judges = {
        "in her own institution": offices.officer(culture, role, "", at, user=world.liaison.user),
        "in another office of hers": offices.officer(other, role, "", at, user=world.liaison.user),
        "a colleague": offices.officer(culture, role, "misma@nl.example", at),
        "a colleague, in another office": offices.officer(other, role, "", at, user=colleague.user),
        "of an institution that was merged": offices.officer(_merged_twin(world, at), role, "gemela@nl.example", at),
        "a stranger": offices.officer(other, role, "ajena@nl.example", at),
    }

    answers = {who: ask(actor) for who, actor in judges.items()}

    assert {who: bool(said) for who, said in answers.items()} == {who: who == "a stranger" for who in judges}
    assert all(said or str(said.reason) for said in answers.values())


def test_every_rule_that_judges_is_among_these() -> None:
    found = {
        f"{module.room}.{function.name}"
        for module in modules()
        if module.address.step == "policies"
        for function in module.tree.body
        if isinstance(function, ast.FunctionDef) and function.name.removeprefix("can_").startswith(VERBS)
    }

    assert found == {*JUDGING, *OTHERS}, "add it to JUDGING, or say in OTHERS why it judges nobody's work"
