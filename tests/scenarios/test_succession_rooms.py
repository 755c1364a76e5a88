"""When an institution ends that holds data, pledges, calls or anything else…"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pytest
from django.test import Client

from tequio.agreements.pacts.models import PromisedDataset
from tequio.agreements.pacts.policies import can_link_promise
from tequio.agreements.pacts.queries.owing import list_pact_duties
from tequio.agreements.policies import can_report_practices
from tequio.catalogue.inventory.models import Holding
from tequio.catalogue.machines.actions import set_source
from tequio.catalogue.machines.models import Source, Token
from tequio.catalogue.planning import actions as planning
from tequio.catalogue.planning.actions import WORKFLOW as PLAN_WORKFLOW
from tequio.catalogue.planning.slots import list_plan_duties
from tequio.catalogue.policies.datasets import can_change_dataset
from tequio.catalogue.queries.signed import hold_against_record
from tequio.catalogue.reading.queries.versions import cite_version
from tequio.catalogue.tests import worlds as catalogue
from tequio.catalogue.tests import worlds_inventory as inventory
from tequio.consultations.clarity.actions import publish_survey
from tequio.consultations.clarity.policies import can_change_survey
from tequio.consultations.deliveries.policies import can_keep_programme
from tequio.diagnostics.actions import remind_recipients
from tequio.diagnostics.models import Recipient
from tequio.diagnostics.policies import is_comptroller
from tequio.drafting.policies import is_author
from tequio.gatherings.actions import assign_recommendation
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import lessons_owed
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied
from tequio.lab.pilots.queries.telling import receivers_of
from tequio.outreach.campaigns.models import Bulletin
from tequio.people import actions as people
from tequio.people.queries import Bequest
from tequio.people.tests.worlds import officer
from tequio.practices.bank.policies import can_keep_sheet
from tequio.practices.policies import can_run_call
from tequio.practices.queries import hold_to_record
from tequio.record import queries as record
from tequio.succession.holdings import catalogue as of_catalogue
from tequio.succession.holdings import others
from tequio.succession.holdings.kind import Kind, Passing
from tequio.succession.tests.test_forum import reread
from tequio.succession.tests.worlds import end
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.postgres, pytest.mark.django_db]
TODAY = AT.date()
# What an office of the successor may do afterwards, and might not before.
RIGHTS: Mapping[str, Callable[[Any, Any], object]] = {
    "datasets": can_change_dataset,
    "publication-plans": PLAN_WORKFLOW.can_change,
    "practice-calls": lambda who, call: can_run_call(who, call) and not hold_to_record(call).is_altered,
    "practice-sheets": can_keep_sheet,
    "diagnosis-areas": is_comptroller,
    "gathering-tasks": lambda who, task: task in lessons_owed(who.institution_id),
    "clarity-surveys": can_change_survey,
    "deliveries": can_keep_programme,
    "documents": lambda who, row: is_author(who, row.document),
    "lab-pilots": lambda who, offer: receivers_of(offer, TODAY).filter(office=who.office).exists(),
}


@pytest.fixture
def heir(standing: Any) -> Any:
    """The liaison of a new institution."""
    said = {"jurisdiction": standing.jurisdiction, "name": "Agencia Sucesora", "sector": "government"}
    return officer(people.add_institution(**said, actor=SYSTEM, at=AT), "liaison", "sucesora@nl.example", AT)


def leave_to(heir: Any, institution: Any) -> None:
    end(reread(institution), heir.office.institution, at=AT)


@pytest.mark.parametrize("kind", [*of_catalogue.KINDS, *others.KINDS], ids=lambda kind: kind.code)
def test_each_thing_passes_once_and_only_a_public_one_in_public(kind: Kind, standing: Any, heir: Any) -> None:
    successor, may = heir.office.institution, RIGHTS.get(kind.code)
    Gathering.objects.filter(state__in=("draft", "announced")).update(convener=standing.institutions.culture, on=TODAY)
    Bulletin.objects.filter(released_on=None).update(institution=standing.institutions.culture)
    bodies = standing.jurisdiction.institutions.filter(merged_into=None)
    held = [(body, item) for body in bodies for item in kind.find(body, TODAY)]
    assert held
    assert not any(may and may(heir, item.thing) for _body, item in held)

    for body, item in held:
        bodies.filter(pk=body.pk).update(ended_on=TODAY, successor=successor)
        passing = Passing(body, successor, record.urn("succession", "0123456789"), TODAY, SYSTEM, AT)
        sizes = [record.feed().count()]
        for _again in range(2):
            kind.pass_on(item, passing)
            sizes.append(record.feed().count())
        assert (sizes[1] > sizes[0], sizes[2]) == (item.is_public, sizes[1])
        assert not may or may(heir, reread(item.thing))
        assert not item.is_public or Client().get(item.url).status_code == 200

    assert not any(kind.find(body, TODAY) for body, _item in held)
    assert {one.key for one in kind.find(successor, TODAY)} == {item.key for _body, item in held}


def test_a_dataset_keeps_its_address_and_its_credit_and_loses_its_machines(standing: Any, heir: Any) -> None:
    before = reread(standing.dataset)
    set_source(dataset=before, url="https://cultura.example/datos.csv", hours=24, actor=standing.liaison, at=AT)
    cited, fetched = cite_version(before.current), Source.objects.exclude(next_at=None)
    assert (Token.objects.exists(), fetched.exists()) == (True, True)

    leave_to(heir, before.institution)

    dataset = reread(before)
    assert (dataset.get_absolute_url(), dataset.due_on) == (before.get_absolute_url(), before.due_on)
    assert cite_version(dataset.current) == cited
    assert hold_against_record(dataset, dataset.current).unlike == []
    assert (Token.objects.exists(), fetched.exists()) == (False, False)
    theirs = type(standing)(**vars(standing) | {"liaison": heir})
    later = catalogue.publish(theirs, dataset, AT, "taller,cupo\nBarro,12\nVidrio,9\n")
    assert cite_version(reread(later)).startswith("Agencia Sucesora")


def test_a_successor_keeps_its_own_inventory_and_plans_beside_those_that_it_gets(standing: Any, heir: Any) -> None:
    old, new = standing.institutions.culture, heir.office.institution
    lines = [
        inventory.draft_line(
            type(standing)(**vars(standing) | {"liaison": who}),
            Holding,
            AT,
            title="Nómina",
            institution=who.office.institution,
        )
        for who in (standing.liaison, heir)
    ]
    draft = old.publication_plans.get(published_on=None)
    planning.draft_plan(institution=new, year=draft.year, actor=heir, at=AT)
    owed = {one.uid for one in list_plan_duties(standing.liaison, AT)}

    leave_to(heir, old)

    assert [reread(one).title for one in lines] == ["Nómina (Secretaría de Cultura)", "Nómina"]
    assert (reread(draft).institution, reread(draft).answerer) == (old, new)
    assert set() < owed <= {one.uid for one in list_plan_duties(heir, AT)}


def test_what_was_signed_stays_as_it_is_and_the_successor_owes_it(standing: Any, heir: Any, client: Client) -> None:
    old = standing.institutions.culture
    promise = PromisedDataset.objects.filter(pact__state="in-force", party__institution=old).earliest("pk")
    pages = [one.get_absolute_url() for one in (standing.pledge, promise.pact)]
    texts = [client.get(f"{one.rstrip('/')}.json").json() for one in pages]
    owed = {one.uid for one in list_pact_duties(standing.liaison, AT)}

    leave_to(heir, old)

    assert [client.get(f"{one.rstrip('/')}.json").json() for one in pages] == texts
    assert all(heir.office.institution.get_absolute_url() in client.get(one).text for one in pages)
    assert can_report_practices(heir, reread(standing.pledge))
    assert can_link_promise(heir, reread(promise))
    assert set() < owed == {one.uid for one in list_pact_duties(heir, AT)}
    assert reread(standing.pledge_draft).institution == old


def test_a_correction_may_keep_the_old_name_or_name_another_that_then_answers(standing: Any, heir: Any) -> None:
    old, third, survey = standing.institutions.culture, standing.institutions.participation, standing.clarity_survey
    task = {"lesson": standing.lesson, "due_on": None, "actor": standing.coordination, "at": AT}
    assign_recommendation(owner=old, **task)
    leave_to(heir, old)

    publish_survey(survey=survey, institution=old, title="Otro título", address="", actor=heir, at=AT)
    assign_recommendation(owner=third, **task)

    assert (reread(survey).institution, reread(survey).answerer) == (old, heir.office.institution)
    assert [standing.lesson in lessons_owed(one) for one in (third.pk, heir.institution_id)] == [True, False]


def test_no_liaison_names_its_own_institution_an_heir(standing: Any, heir: Any) -> None:
    bequest = Bequest(standing.pledge.institution, heir.office.institution, "", TODAY)

    with pytest.raises(Denied):
        people.name_heir(thing=standing.pledge, bequest=bequest, actor=heir, at=AT)


def test_no_diagnosis_goes_on_reminding_it(standing: Any, heir: Any) -> None:
    silent = Recipient.objects.filter(
        area__diagnosis__state="asking", area__activated_on__isnull=False, answered_on=None
    )
    asked = silent.earliest("pk")
    silent.update(email="enlace@nl.example", written_on=None, institution=None)
    silent.filter(pk=asked.pk).update(institution=standing.institutions.culture)

    leave_to(heir, standing.institutions.culture)

    assert remind_recipients(area=asked.area, actor=SYSTEM, at=AT) == silent.filter(area=asked.area).count() - 1
