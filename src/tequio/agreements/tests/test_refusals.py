"""In pledges and data agreements…"""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse
from django.utils import translation

from tequio.agreements.actions import report_practice
from tequio.agreements.forms import PledgeForm
from tequio.agreements.pacts import actions
from tequio.agreements.pacts.actions import proposing
from tequio.agreements.pacts.forms import BackingForm
from tequio.agreements.pacts.queries.reading import has_milestones
from tequio.agreements.pacts.views import course
from tequio.agreements.tests import worlds_pacts as worlds
from tequio.agreements.tests.worlds import published
from tequio.catalogue.tests import worlds as datasets
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people.tests import worlds as people
from tequio.plans.actions import withdraw_plan
from tequio.plans.tests import worlds as plans
from tequio.tracking.vocab import NO_MILESTONE
from tests.refusals import denied, refused

pytestmark = pytest.mark.django_db


@pytest.fixture
def world(at):
    made = people.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    worlds.approve(made, at)
    with clock.frozen(at):
        yield made


def test_a_practice_stands_in_one_of_the_known_ways(world, at) -> None:
    with refused("Choose how it stands", "progress"):
        report_practice(pledge=published(world, at), number=1, progress="almost", actor=world.liaison, at=at)


def test_no_template_is_approved_on_a_day_to_come(world, at) -> None:
    made = actions.word_template(jurisdiction=world.jurisdiction, text=f"{worlds.SHORT} Fin.", **world.by)
    with refused("has not come yet", "approved_on"):
        actions.approve_template(
            template=made, approved_by="Jurídica", approved_on=at.date() + timedelta(days=1), **world.by
        )


def test_a_proposal_has_room_for_only_so_many_parties_and_promises(world, at, monkeypatch) -> None:
    monkeypatch.setattr(proposing, "MOST_PARTIES", 2)
    monkeypatch.setattr(proposing, "MOST_PROMISES", 1)
    pact = worlds.propose(world, at)
    party, promise = (
        {"who": world.institutions.monitoring, "signatory": "Titular"},
        worlds.terms(pact, at, title="Becas"),
    )
    with refused("at most 2 parties"):
        actions.save_party(pact=pact, values=party, **world.by)
    with refused("at most 1 datasets"):
        actions.save_promise(pact=pact, values=promise, **world.by)
    assert actions.save_promise(pact=pact, values=promise, part=pact.promises.get(), **world.by).title == "Becas"


def test_a_proposal_joins_no_commitment_that_is_still_a_draft(at) -> None:
    world = plans.drafts(at)
    values = worlds.words(at, commitment=world.lab)
    with refused("Choose one from the list", "commitment"):
        actions.save_pact(jurisdiction=world.jurisdiction, values=values, actor=world.coordination, at=at)


def test_an_agreement_is_evidence_only_for_whoever_answers_for_the_milestone(at) -> None:
    world = plans.nuevo_leon(at)
    values = worlds.words(at, commitment=world.lab)
    pact = actions.save_pact(jurisdiction=world.jurisdiction, values=values, actor=world.coordination, at=at)
    form = partial(BackingForm, {"milestone": plans.milestone(world.lab, "Reglas").pk}, pact=pact)
    with translation.override("en"):
        assert "responsible for this milestone" in form(actor=world.other_liaison).errors["milestone"][0]
    assert form(actor=world.liaison).is_valid()
    assert [has_milestones(pact, one) for one in (world.liaison, world.monitoring)] == [True, False]


@pytest.mark.slow
def test_what_was_signed_after_its_term_is_neither_in_force_nor_a_proposal(world, at, client) -> None:
    pact = actions.send_pact(pact=worlds.propose(world, at), **world.by)
    late = at + timedelta(days=366)
    worlds.sign_sent(world, pact, late)
    with refused("signed after its term"):
        actions.WORKFLOW.publish(item=pact, actor=world.coordination, at=late)
    client.force_login(world.coordination.user)
    page = client.get(pact.get_absolute_url())
    assert (page.status_code, "/en-vigor/" in page.text, "ya había terminado" in page.text) == (200, False, True)
    assert client.get(reverse("agreements:proposal_pdf", args=["nl", pact.public_id])).status_code == 404


@pytest.mark.slow
def test_one_dataset_does_not_keep_two_promises(world, at) -> None:
    pact, dataset = worlds.propose(world, at), datasets.published(world, at)
    actions.save_promise(pact=pact, values=worlds.terms(pact, at, title="Becas"), **world.by)
    first, second = actions.WORKFLOW.publish(item=worlds.sign(world, pact, at), **world.by).promises.all()
    actions.link_promise(promise=first, dataset=dataset, **world.by)
    with refused("already covers another delivery under", "dataset"):
        actions.link_promise(promise=second, dataset=dataset, **world.by)


@pytest.mark.slow
def test_the_site_reminds_a_party_once_when_its_delivery_is_near(world, at, mailoutbox) -> None:
    promise, to = worlds.enact(world, at).promises.get(), ["aliada@example.org"]
    remind = partial(actions.remind_party, party=promise.party, mails=to, at=at)
    with denied("does this by itself"):
        remind(until=promise.first_due_on, actor=world.coordination)
    for days, count in ((-1, 0), (0, 1), (1, 1)):
        remind(until=promise.first_due_on + timedelta(days=days), actor=SYSTEM)
        drain()
        letters = [one.body for one in mailoutbox if one.to == to]
        assert len(letters) == count
    assert "Visitas" in letters[0]
    assert "12 de julio de 2023" in letters[0]


def test_nothing_of_a_withdrawn_plan_is_offered_or_cited(at) -> None:
    world = plans.nuevo_leon(at)
    assert world.lab in PledgeForm(jurisdiction=world.jurisdiction).fields["commitment"].queryset

    world.lab.plan = withdraw_plan(plan=world.plan, reason="Se rehará.", actor=world.coordination, at=at)

    assert not PledgeForm(jurisdiction=world.jurisdiction).fields["commitment"].queryset
    with refused("public commitments", "commitment"):
        published(world, at, commitment=world.lab)


@pytest.mark.slow
def test_a_page_gives_the_reason_where_its_link_would_lead_nowhere(world, at, client, monkeypatch) -> None:
    def find(pact, *words: str) -> list[bool]:
        page = client.get(pact.get_absolute_url()).text
        return [one in page for one in words]

    pact, draft = worlds.enact(world, at), worlds.propose(world, at)
    client.force_login(world.coordination.user)
    assert find(pact, "/evidencia/", str(NO_MILESTONE), "/vincular/", "Se podrá vincular") == [False, True, False, True]
    datasets.published(world, at)
    assert find(pact, "/vincular/", "Se podrá vincular") == [True, False]
    assert find(draft, "partes/agregar", "conjuntos/agregar") == [True, True]
    monkeypatch.setattr(course, "MOST_PARTIES", 2)
    monkeypatch.setattr(course, "MOST_PROMISES", 1)
    assert find(draft, "partes/agregar", "conjuntos/agregar", "2 partes", "1 conjuntos") == [False, False, True, True]
