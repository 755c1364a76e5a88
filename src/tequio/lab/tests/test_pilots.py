"""A pilot, from the topic that won to what it became in a plan."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from io import BytesIO

import pytest
from django.core import mail
from django.db import connection
from django.test.utils import CaptureQueriesContext
from lxml import html

from tequio.consultations.priorities.actions import WORKFLOW
from tequio.consultations.tests import worlds as consultations
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.lab import actions as works
from tequio.lab.pilots import actions
from tequio.lab.pilots.models import Handover, PilotReport, Prototype
from tequio.lab.tests import worlds
from tequio.lab.tests import worlds_pilots as pilots
from tequio.paper.pdf import read_pages
from tequio.people.queries import duties_of
from tequio.plans import actions as plans
from tequio.plans.models import Template
from tequio.plans.tests import worlds as planned
from tequio.tracking.evaluations.models import EvaluationRules
from tequio.tracking.queries import bodies_of_milestone
from tequio.tracking.tests import worlds as tracking
from tequio.tracking.vocab import NO_MILESTONE

AT = datetime(2023, 10, 2, 17, tzinfo=UTC)
PROMISE = {"title": "Avisar en todo el estado", "ends_on": date(2024, 5, 31)}


@pytest.fixture(autouse=True)
def in_october(db):
    with clock.frozen(AT):
        yield


def by(actor):
    return {"actor": actor, "at": AT}


def read(thing, who=None):
    page = html.fromstring(worlds.browse(who).get(thing.get_absolute_url()).text)
    return " ".join(page.find(".//main").text_content().split())


def owed(officer):
    return [one.uid.rpartition(":")[2] for one in duties_of(officer, AT) if one.kind == Handover.PLURAL]


def reply(world, answer="accepted", reason="Enviaremos los avisos.", **more):
    return actions.answer_handover(handover=world.handover, answer=answer, reason=reason, **by(world.liaison) | more)


@pytest.mark.slow
@pytest.mark.postgres
def test_the_winner_opens_a_pilot_and_another_topic_needs_a_public_reason():
    world = pilots.with_pilot(AT)
    ranking = consultations.ranking(world, AT, {"Agua": (5, 5, 5), "Aire": (2, 2, 2)})
    water, air = ranking.candidates.all()
    with pytest.raises(Refused, match="opciones disponibles"):
        pilots.open_pilot(world, AT, topic=water)
    WORKFLOW.publish(item=ranking, **by(world.coordination))
    for other in (air, None):
        with pytest.raises(Refused, match="primer lugar"):
            pilots.open_pilot(world, AT, topic=other, why=" ")

    assert "lugar 1 de 2" in read(pilots.open_pilot(world, AT, topic=water, why=""))
    assert "Hubo contingencia." in read(pilots.open_pilot(world, AT, topic=air, why="Hubo contingencia."))
    assert "Avisos de cortes" in read(ranking)


@pytest.mark.slow
@pytest.mark.postgres
def test_it_is_late_by_its_days_and_stops_with_a_reason():
    world = pilots.with_pilot(AT)
    pilot, staff = world.pilot, worlds.browse(world.coordination)
    with pytest.raises(Refused, match="anterior"):
        pilots.open_pilot(world, AT, report_by=AT.date())
    for days, words in ((30, "va a tiempo"), (31, "está atrasado")):
        with clock.frozen(AT + timedelta(days=days)):
            assert words in read(pilot)
    assert worlds.browse(world.citizen).post(pilot.address("stop_pilot"), {"reason": "No."}).status_code == 403

    staff.post(pilot.address("stop_pilot"), {"reason": "<b>Sin</b> datos."})

    assert "se detuvo el 2 de octubre de 2023. <b>Sin</b> datos." in read(pilot)
    assert sha256(staff.get(pilot.address("work_text")).content).hexdigest() in str(consultations.read_facts())
    with pytest.raises(Denied, match="no está en marcha"):
        pilots.evaluate(world, AT)
    staff.post(pilot.address("resume_pilot"))
    assert "Ya tiene resultados" in read(pilot)


@pytest.mark.postgres
def test_only_its_team_writes_a_prototype_and_each_version_is_reviewed():
    world = pilots.with_pilot(AT)
    with pytest.raises(Denied):
        worlds.draft(world, AT, Prototype, world.other_liaison, pilot=world.pilot, **pilots.PROTOTYPE)
    made = worlds.publish(world, AT, Prototype, world.citizen, pilot=world.pilot, **pilots.PROTOTYPE)
    team = worlds.browse(world.citizen)

    def send(number, **more):
        said = pilots.EDITION | {"on": "2023-10-02", "revision": Prototype.objects.get().revision} | more
        return team.post(f"{made.address('change_work')}?version={number}", said)

    for name, value in {"count": "3", "link": "ftp://a.example/", "on": "2023-10-03", "testers": ""}.items():
        assert list(send("nueva", **{name: value}).context["form"].errors) == [name]
    assert (send("7").status_code, send("nueva").status_code) == (404, 302)
    assert "Llega tarde." not in read(made)
    works.WORKFLOW.publish(item=made, **by(world.coordination))

    assert all(one in read(made) for one in ("Vecinas (12)", "Llega tarde.", "Sale la víspera.", "MIT"))
    assert "Último cambio Se agregó la versión 1." in read(made)
    assert "ya probó un prototipo" in read(world.pilot)
    assert "on" in send("nueva", on="2023-10-01").context["form"].errors
    send("1", is_removed="on", reason="Era de otro.")
    assert works.WORKFLOW.publish(item=made, **by(world.coordination)).editions == []


@pytest.mark.postgres
def test_only_the_coordination_withdraws_its_team():
    world = pilots.with_pilot(AT)

    with pytest.raises(Denied, match="piloto publicado"):
        works.WORKFLOW.withdraw(item=world.pilot.team, **by(world.citizen))

    gone = works.WORKFLOW.withdraw(item=world.pilot.team, reason="Se disolvió.", **by(world.coordination))
    assert gone.state == "withdrawn"


@pytest.mark.slow
@pytest.mark.postgres
def test_a_tester_speaks_without_an_account_and_what_was_evaluated_stays():
    world, tester = pilots.with_offer(AT), worlds.browse()
    made = worlds.publish(world, AT, Prototype, world.citizen, pilot=world.pilot, **pilots.PROTOTYPE)
    talk = f"/nl/preguntas/sobre/work/{made.public_id}/"
    assert talk in tester.get(made.get_absolute_url()).text
    tester.post(talk, {"kind": "comment", "text": "El aviso me llegó de madrugada."})
    assert "1 aportación" in tester.get(talk).text
    drain()
    assert [one.to for one in mail.outbox if "tu prototipo" in one.subject] == [[world.citizen.user.email]]
    with pytest.raises(Denied, match="evaluación"):
        works.WORKFLOW.withdraw(item=made, **by(world.citizen))
    works.WORKFLOW.withdraw(item=made, reason="Error.", **by(world.coordination))
    assert tester.get(talk).status_code == 404


@pytest.mark.slow
def test_the_commitment_leads_to_its_programme_while_that_is_published():
    world = pilots.with_pilot(AT)
    programme = world.lab_team.challenge.programme
    assert programme.get_absolute_url() in worlds.browse().get(world.lab.get_absolute_url()).text
    works.WORKFLOW.withdraw(item=programme, reason="Error.", **by(world.coordination))
    assert "Su programa" not in read(world.lab)


@pytest.mark.postgres
def test_its_one_report_is_a_pdf_and_proves_a_milestone():
    world = pilots.with_pilot(AT)
    report = worlds.publish(world, AT, PilotReport, pilot=world.pilot, **pilots.RESULTS | {"results": "#panic() $5"})
    leaf, url = planned.milestone(world.lab, "Informe"), report.address("pilot_results")
    with pytest.raises(Refused):
        worlds.draft(world, AT, PilotReport, pilot=world.pilot, **pilots.RESULTS)

    printed = " ".join(read_pages(BytesIO(worlds.browse().get(url).content)))
    worlds.browse(world.liaison).post(report.address("pilot_proof"), {"milestone": leaf.pk, "licence": "cc-by-4.0"})

    assert all(one in printed for one in ("#panic() $5", report.learnings, report.adjustments))
    assert [(one.kind, one.url.endswith(report.get_absolute_url())) for one in leaf.evidence.all()] == [
        ("results-report", True)
    ]
    works.WORKFLOW.withdraw(item=report, reason="Error.", **by(world.coordination))
    assert worlds.browse().get(url).status_code == 404


@pytest.mark.slow
def test_nothing_is_handed_over_before_three_sectors_evaluated_it():
    world = pilots.with_pilot(AT)
    EvaluationRules.objects.create(jurisdiction=world.jurisdiction, least_sectors=2)
    assert "Primero publica" in worlds.browse(world.coordination).get(world.pilot.address("evaluate_pilot")).text
    for copied in (("academia",), ("civil-society", "academia")):
        with pytest.raises(Denied, match="tres sectores"):
            pilots.offer(world, AT)
        pilots.evaluate(world, AT, copied)

    for sector, mean in (("Gobierno", "5.0"), ("Sociedad civil", "2.0"), ("Academia", "3.0")):
        assert f"{sector} (1 calificación) {mean}" in read(world.pilot)
    with pytest.raises(Denied, match="ya tiene su evaluación"):
        pilots.evaluate(world, AT)
    with pytest.raises(Refused):
        pilots.offer(world, AT, world.institutions.civil_society)
    assert pilots.offer(world, AT).stands


@pytest.mark.slow
def test_only_the_institution_answers_and_its_no_stays_public():
    world = pilots.with_offer(AT)
    assert (owed(world.liaison), owed(world.other_liaison)) == (["answer"], [])
    with clock.frozen(AT + timedelta(days=11)):
        assert "tenía hasta el 12 de octubre de 2023" in read(world.pilot)
    for other in (world.coordination, world.other_liaison, world.citizen):
        with pytest.raises(Denied):
            reply(world, actor=other)
    with pytest.raises(Denied, match="Otra institución"):
        pilots.offer(world, AT, world.institutions.participation)
    with pytest.raises(Refused):
        reply(world, revision=world.handover.revision - 1)

    assert (
        reply(world, "declined", "No hay personal.").revision == reply(world, "declined", "No hay personal.").revision
    )

    with pytest.raises(Denied):
        works.WORKFLOW.withdraw(item=world.handover, reason="Se ve mal.", **by(world.coordination))
    pilots.offer(world, AT, world.institutions.participation)
    assert (owed(world.liaison), owed(world.other_liaison)) == ([], ["answer"])
    assert "No hay personal." in read(world.pilot)
    with pytest.raises(Refused, match="Otra institución"):
        reply(world)


@pytest.mark.slow
def test_it_becomes_a_milestone_by_the_rules_of_plans_and_shows_how_that_stands():
    world = pilots.with_offer(AT)
    staff, draft = by(world.coordination), planned.axis(world, world.plan, AT)
    with pytest.raises(Denied):
        actions.adopt_as_milestone(handover=world.handover, commitment=draft, **PROMISE, **staff)
    offer = reply(world)
    with pytest.raises(Refused, match="solo cambian con una modificación"):
        actions.adopt_as_milestone(handover=offer, commitment=world.lab, **PROMISE, **staff)

    worlds.browse(world.liaison).post(offer.address("plan_handover") + "?como=hito", PROMISE | {"commitment": draft.pk})

    assert (PROMISE["title"] in read(world.pilot), owed(world.liaison)) == (False, ["plan"])
    plans.publish_commitment(commitment=draft, approval="Sesión de octubre", **staff)
    leaf = Handover.objects.get().promise
    tracking.report(leaf, "stuck", world.liaison, AT, "Falta personal.")
    assert (f"{leaf}: Atorado" in read(world.pilot), owed(world.liaison)) == (True, [])
    assert all(world.pilot.title in read(one) for one in (leaf, draft))
    with pytest.raises(Refused, match="promesa pública"):
        reply(world, "declined")
    plans.withdraw_commitment(commitment=draft, reason="Error.", **staff)
    assert leaf.title not in read(world.pilot) + read(offer)


@pytest.mark.slow
@pytest.mark.postgres
def test_it_becomes_a_commitment_on_every_form_and_a_deleted_draft_is_begun_again():
    world = pilots.with_offer(AT)
    offer, own = reply(world), worlds.browse(world.liaison)
    for code in ("form-21", "thematic-axis", "national-sheet"):
        if offer.commitment:
            plans.delete_draft(commitment=offer.commitment, **by(world.coordination))
            assert Handover.objects.get().write_text() == offer.write_text()
        assert "Incluir el piloto en un plan" in read(offer, world.liaison)
        own.post(
            offer.address("plan_handover"),
            PROMISE | {"plan": world.plan.pk, "template": Template.objects.get(code=code).pk},
        )
        offer = Handover.objects.get()
        assert offer.promise.text == offer.reply
        assert bodies_of_milestone(offer.promise.milestones.get()) == {world.institutions.culture.pk}
    for key in ("problem", "contribution", "verification", "gender"):
        planned.section(offer.promise, key, world.liaison, AT, **{key: "Lo dice el informe."})

    made = plans.publish_commitment(commitment=offer.promise, **by(world.coordination))

    assert f"Ahora es el compromiso {made}." in read(world.pilot)
    assert world.pilot.title in read(made)


@pytest.mark.slow
def test_it_joins_only_a_milestone_of_its_institution_and_no_page_stays_stale():
    world = pilots.with_offer(AT)
    offer, leaf, anybody = reply(world), planned.milestone(world.lab, "Informe"), worlds.browse()
    with pytest.raises(Refused):
        actions.adopt_in_milestone(handover=offer, milestone=world.sheet.milestones.first(), **by(world.liaison))
    tags = {one.get_absolute_url(): anybody.get(one.get_absolute_url())["ETag"] for one in (leaf, world.lab)}

    actions.adopt_in_milestone(handover=offer, milestone=leaf, **by(world.liaison))

    for url, tag in tags.items():
        assert world.pilot.get_absolute_url() in anybody.get(url, headers={"if-none-match": tag}).text
    with pytest.raises(Denied):
        actions.adopt_as_milestone(handover=offer, commitment=world.lab, **PROMISE, **by(world.liaison))
    with pytest.raises(Denied):
        actions.stop_pilot(pilot=world.pilot, reason="No.", **by(world.coordination))


@pytest.mark.slow
def test_its_page_costs_the_same_however_many_prototypes():
    world, costs = pilots.with_offer(AT), []
    for more in (1, 0, 9):
        for _one in range(more):
            worlds.publish(world, AT, Prototype, pilot=world.pilot, **pilots.PROTOTYPE)
        with CaptureQueriesContext(connection) as asked:
            shown = read(world.pilot)
        costs.append(len(asked))

    assert (shown.count("Aguaviso"), costs[2]) == (10, costs[1])


@pytest.mark.slow
def test_what_would_be_refused_is_said_in_place_of_its_link():
    world = pilots.with_pilot(AT)
    report = worlds.publish(world, AT, PilotReport, pilot=world.pilot, **pilots.RESULTS)
    offers = ((world.pilot, world.coordination), (report, world.liaison))
    links = (world.pilot.address("evaluate_pilot"), report.address("pilot_proof"))

    def list_offered():
        pages = [worlds.browse(who).get(thing.get_absolute_url()).text for thing, who in offers]
        return [link in page for link, page in zip(links, pages, strict=True)]

    assert list_offered() == [True, True]
    type(world.jurisdiction).objects.update(unused_parts=["evaluations"])
    type(world.lab).objects.update(state="withdrawn")

    assert list_offered() == [False, False]
    assert str(NO_MILESTONE) in read(report, world.liaison)


@pytest.mark.slow
def test_a_way_into_a_plan_that_has_nothing_to_choose_is_said_and_not_linked():
    world = pilots.with_offer(AT)
    reply(world)
    type(world.lab).objects.update(state="published")

    shown = worlds.browse(world.coordination).get(world.handover.address("plan_handover")).text

    assert ("?como=hito" in shown, "ningún compromiso en borrador" in shown) == (False, True)
    assert "?como=existente" in shown
