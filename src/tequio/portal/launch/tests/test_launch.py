"""A coordination takes a plan from its file to the public, step by step. Today is 12 June 2023."""

from __future__ import annotations

from datetime import date

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.files.tests import makers, scans
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people import names
from tequio.people.models import Institution, Invitation
from tequio.people.queries import duties_of
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, Commitment, ExtraSection, FormRules, Milestone, Party
from tequio.portal.launch import views
from tequio.portal.models import Launch
from tequio.record import queries as record
from tequio.tracking import actions as tracking
from tequio.tracking.models import Period, Standing
from tequio.tracking.queries import leaves, verdicts_of
from tequio.tracking.tests import worlds

MATRIX = """Compromiso,Actividad,Responsable,Fecha de término,Estatus
Obra a la vista,Publicar contratos,Dirección de Obras Públicas,31/01/2023,Concluido
Obra a la vista,Abrir el mapa,Obras Públicas,31/03/2023,
Teatros abiertos,Publicar la cartelera,Secretaría de Cultura,28/02/2023,Concluido
Agua medida,Medir los pozos,Agua Potable,31/12/2023,En proceso
Agua medida,Revisar las tomas,Servicios Generales,31/12/2023,
"""


@pytest.fixture
def world(db, at):
    made = worlds.nuevo_leon(at)
    FormRules.objects.all().delete()  # as in a new place
    made.client, made.by = Client(), {"actor": made.coordination, "at": at}
    made.client.force_login(made.coordination.user)
    with clock.frozen(at):
        yield made


def bring(world, text=MATRIX, **values):
    kept = plans.keep_document(jurisdiction=world.jurisdiction, body=text.encode(), name="plan.csv", **world.by)
    plan = values.get("plan") or {"name": "Plan nuevo", "start": date(2022, 7, 1), "end": date(2023, 12, 31)} | values
    world.new = plans.confirm_document(document=kept, plan=plan, **world.by)[0].plan


def url(world, step=""):
    return reverse(f"portal:launch_{step}".rstrip("_"), args=["nl", world.new.public_id])


def send(world, step, typed=None, *, page=None):
    """Send a step's form as its page offers it, but for what is typed."""
    page = page or world.client.get(url(world, step))
    data = {}
    for name, value in html.fromstring(page.text).find(".//main//form").form_values():
        data.setdefault(name, []).append(value)
    del data["csrfmiddlewaretoken"]
    return world.client.post(page.wsgi_request.get_full_path(), data | (typed or {}))


def headline(page):
    return " ".join(html.fromstring(page.text).find_class("score")[0].text_content().split())


def step(title):
    return Milestone.objects.get(title=title)


def body(name):
    return Institution.objects.with_unlisted().get(name=name)


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        ("Obras Públicas", "Dirección de Obras Públicas", True),
        ("DIR. GRAL. DE OBRAS PUBLICAS", "Dirección General de Obras Públicas", True),
        ("Tesorería", "Tesorería Municipal", True),
        ("DIF", "Sistema Municipal DIF", True),
        ("Secretaría de Cultura", "Dirección de Cultura", False),
        ("DIF Estatal", "DIF Municipal", False),
        ("Desarrollo", "Dirección de Desarrollo Urbano", False),
        ("Secretaría", "Secretaría General", False),
        ("Ayuntamiento", "Secretaría del Ayuntamiento", False),
    ],
)
def test_a_name_without_its_kind_of_office_is_recognised(one, other, is_same):
    assert names.is_shortened(one, other) is names.is_shortened(other, one) is is_same


@pytest.mark.slow
@pytest.mark.postgres
def test_look_alikes_are_published_under_one_name(world):
    bring(world)
    send(world, "institutions")
    send(world, "publish")

    named = Party.objects.filter(commitment__title="Obra a la vista")
    assert set(named.values_list("name", "institution__name")) == {("Dirección de Obras Públicas",) * 2}
    assert body("Servicios Generales").sector == "government"


@pytest.mark.slow
def test_a_name_that_may_mean_two_institutions_is_not_merged_unasked(world):
    bring(world, MATRIX + "Calles,Bachear,Secretaría de Obras Públicas,31/12/2023,\n")
    send(world, "institutions")

    assert body("Obras Públicas").merged_into is None


def test_who_answers_is_named_for_all_or_for_each_and_is_never_a_person(world):
    bring(world, "Compromiso,Fecha de término\nDoce plazas nuevas,31/12/2023\nUn museo del barrio,31/12/2023\n")
    museum = Commitment.objects.get(title="Un museo del barrio")
    assert send(world, "institutions", {"lead": "Lic. Juana Pérez López"}).status_code == 422

    send(world, "institutions", {"lead": "Parques", f"lead-{museum.public_id}": "secretaria de cultura"})

    assert [one.parties.get().name for one in world.new.commitments.all()] == ["Parques", "Secretaría de Cultura"]


@pytest.mark.slow
@pytest.mark.postgres
def test_the_headline_of_the_preview_is_the_public_one_and_nothing_is_public_before(world):
    facts = record.feed().count()
    bring(world)
    send(world, "institutions")
    send(world, "progress")
    preview = world.client.get(url(world, "publish"))
    assert record.feed().count() == facts
    assert Client().get(world.new.get_absolute_url()).status_code == 404

    public = Client().get(send(world, "publish", page=preview).url)

    assert headline(public) == headline(preview)
    assert "En 1, algún paso venció sin informe." in headline(public)
    stands = Standing.objects.filter(milestone__commitment__plan=world.new)
    assert {one.milestone.title: one.code for one in stands} == {
        "Publicar contratos": "claim",
        "Publicar la cartelera": "claim",
        "Medir los pozos": "in-progress",
    }
    assert not Launch.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize("is_held", [True, False])
def test_publishing_says_that_the_original_stays_private(world, is_held):
    bring(world)
    upload = makers.upload("plan.pdf", scans.add_cover() if is_held else makers.pdf())
    plans.attach_original(plan=world.new, upload=upload, **world.by)

    told = world.client.get(send(world, "publish").url).text

    assert ("Su PDF original todavía no es público" in told) == is_held


@pytest.mark.slow
@pytest.mark.postgres
def test_another_choice_shows_its_headline_first_and_the_rest_can_follow(world):
    bring(world)
    send(world, "progress")
    assert send(world, "publish", {"commitments": []}).status_code == 422
    again = send(world, "publish", {"commitments": [step("Abrir el mapa").commitment.public_id]})
    assert not ActionPlan.objects.get(pk=world.new.pk).is_published

    assert headline(Client().get(send(world, "publish", page=again).url)) == headline(again)
    assert world.new.commitments.filter(state="published").count() == 1
    send(world, "publish")
    assert step("Publicar la cartelera").standing.is_claim


def test_a_refusal_on_the_way_publishes_nothing(world):
    bring(world)
    Launch.objects.create(plan=world.new, progress={step("Abrir el mapa").public_id: ["finished", "2030-01-01"]})
    facts = record.feed().count()

    assert "Abrir el mapa: Ese día aún no llega" in send(world, "publish").text
    assert record.feed().count() == facts
    assert not world.new.commitments.filter(state="published").exists()


@pytest.mark.slow
def test_all_that_is_past_is_noted_at_once_and_a_wrong_day_is_refused(world):
    bring(world)
    day = f"day-{step('Publicar contratos').public_id}"
    assert send(world, "progress", {day: "2032-02-10"}).status_code == 422
    assert send(world, "progress", {f"day-{step('Medir los pozos').public_id}": "2023-02-10"}).status_code == 422

    send(world, "progress", {"is_all_done": "on", "was_on_time": "on", day: "2023-02-10"})
    send(world, "publish")

    assert step("Publicar contratos").standing.finished_on == date(2023, 2, 10)
    assert step("Abrir el mapa").standing.finished_on == date(2023, 3, 31)
    assert not Standing.objects.filter(milestone=step("Revisar las tomas")).exists()


@pytest.mark.slow
@pytest.mark.postgres
def test_a_long_plan_is_noted_page_by_page(world, monkeypatch):
    monkeypatch.setattr(views, "PER_PAGE", 3)
    bring(world)
    second = world.client.get(send(world, "progress").url)

    assert send(world, "progress", page=second).url == url(world, "rules")
    assert len(Launch.objects.get().progress) == 5


@pytest.mark.slow
@pytest.mark.postgres
def test_what_was_noted_as_finished_asks_its_liaison_for_evidence(world, at):
    bring(world)
    send(world, "progress")
    send(world, "publish")
    done = step("Publicar la cartelera")
    assert f"{done.urn}#prove" in {one.uid for one in duties_of(world.liaison, at)}

    piece = {"kind": "link", "title": "Cartelera", "credit": "Cultura", "licence": "cc-by-4.0"}
    sent = tracking.submit_evidence(milestone=done, url="https://nl.example/c", **piece, actor=world.liaison, at=at)
    assert not [one for one in duties_of(world.liaison, at) if done.urn in one.uid]
    tracking.review_evidence(evidence=sent, decision="accepted", **world.by)

    assert step(done.title).standing.is_finished
    with pytest.raises(Refused):
        tracking.report_prior_status(milestone=done, status="finished", **world.by)
    with pytest.raises(Denied):
        tracking.report_prior_status(milestone=done, status="finished", actor=world.liaison, at=at)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("months", "ends"), [(3, [6, 9, 12]), (12, [12]), (0, [])])
def test_periods_are_fixed_from_today_on(world, months, ends):
    bring(world)
    assert send(world, "rules").status_code == 422, "the Partnership has no default answer"
    send(world, "rules", {"period_months": months, "is_member": "True"})
    send(world, "publish")

    assert [one.ends_on.month for one in Period.objects.filter(plan=world.new).order_by("ends_on")] == ends


@pytest.mark.slow
@pytest.mark.parametrize("is_member", [True, False])
def test_only_a_member_of_the_partnership_is_scored_by_its_requirements(world, is_member):
    bring(world)
    send(world, "rules", {"is_member": is_member})
    send(world, "progress")
    send(world, "publish")
    stranger = Client()

    assert bool(stranger.get("/nl/requisitos-minimos.json").json()["requirements"]) is is_member
    assert ("no pertenece a la Alianza" in stranger.get("/nl/requisitos-minimos/").text) is not is_member
    assert ("/requisitos-minimos/" in stranger.get("/nl/resultados/").text) is is_member
    assert is_member or "/requisitos-minimos/" not in world.client.get("/escritorio/").text
    assert ("ogp.csv" in stranger.get("/nl/").text) is is_member
    assert (
        "Mecanismo de Revisión" in stranger.get(step("Abrir el mapa").commitment.get_absolute_url()).text
    ) is is_member
    assert ("/nl/alianza/" in stranger.get(world.plan.get_absolute_url()).text) is is_member


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"email": "Coordinacion@nl.example"}, "email"),
        ({"email": "agua@example.org"}, "email"),
        ({"email": ""}, "email"),
        ({"institution": "secretaria de gobierno abierto"}, "institution"),
        ({"institution": ""}, "institution"),
        ({"sector": ""}, "sector"),
    ],
)
def test_nobody_is_invited_until_the_verifier_is_somebody_who_can_verify(world, wrong, field):
    bring(world)
    typed = {"email": "ojo@example.org", "institution": "Ojo Vecinal", "sector": "civil-society"}
    typed[f"liaison-{body('Agua Potable').public_id}"] = "agua@example.org"

    assert list(send(world, "people", typed | wrong).context["form"].errors) == [field]
    assert not Invitation.objects.exists()

    send(world, "people", typed)
    invited = dict(Invitation.objects.values_list("email", "office__role"))
    assert invited == {"agua@example.org": "liaison", "ojo@example.org": "monitoring-body"}


@pytest.mark.slow
def test_the_desk_resumes_it_and_a_plan_that_has_not_begun_is_not_asked_for_progress(world):
    bring(world, start=date(2023, 7, 1))
    assert send(world, "institutions").url == url(world, "rules")

    assert url(world) in world.client.get("/escritorio/").text
    assert world.client.get(url(world)).url == url(world, "rules")


@pytest.mark.slow
def test_the_short_way_to_publish_has_the_ready_commitments_ticked_too(world):
    bring(world)
    page = world.client.get(reverse("plans:publish_plan", args=["nl", world.new.public_id]))

    assert len(html.fromstring(page.text).xpath("//input[@name='commitments'][@checked]")) == 3


@pytest.mark.slow
@pytest.mark.postgres
def test_not_started_in_the_file_is_a_report_and_an_empty_cell_is_none(world):
    bring(world, MATRIX.replace("En proceso", "No iniciado"))
    send(world, "progress")
    send(world, "publish")

    assert (step("Medir los pozos").standing.status, step("Medir los pozos").standing.is_confirmed) == (
        "not-started",
        True,
    )
    assert not Standing.objects.filter(milestone=step("Revisar las tomas")).exists()


@pytest.mark.slow
def test_bad_news_of_the_file_survives_the_bulk_tick_and_the_tick_can_be_undone(world):
    bring(world, MATRIX.replace("28/02/2023,Concluido", "28/02/2023,No cumplido"))
    assert send(world, "progress", {f"status-{step('Medir los pozos').public_id}": "incomplete"}).status_code == 422
    send(world, "progress", {"is_all_done": "on", "was_on_time": "on"})
    assert Launch.objects.get().progress[step("Publicar la cartelera").public_id] == ["incomplete", ""]

    send(world, "progress", {"reset": "1"})
    send(world, "progress")
    send(world, "publish")

    assert step("Publicar la cartelera").standing.code == "incomplete"
    assert not Standing.objects.filter(milestone=step("Abrir el mapa")).exists()


@pytest.mark.slow
def test_a_name_that_was_corrected_is_published_as_corrected(world):
    bring(world, MATRIX.replace("Agua Potable", "Agua Potabel"))
    edit = reverse("people:edit-institution", args=["nl", body("Agua Potabel").public_id])
    assert world.client.post(edit, {"name": "Agua Potable", "sector": "government"}).status_code == 302
    assert "Potabel" not in world.client.get(url(world, "publish")).text

    send(world, "publish")

    assert "Potabel" not in step("Medir los pozos").commitment.publications.get().document


@pytest.mark.slow
def test_an_unknown_day_makes_nothing_late_and_is_asked_with_the_evidence(world, at):
    bring(world)
    send(world, "progress")
    send(world, "publish")
    done = step("Publicar la cartelera")
    (row,) = leaves(Milestone.objects.filter(pk=done.pk), at=at)
    assert (row.finished_on, row.days_from_agreed, row.is_overdue) == (None, None, False)

    world.client.force_login(world.liaison.user)
    form = html.fromstring(world.client.get(done.get_absolute_url()).text).get_element_by_id("hand-in")
    sent = {name: value or "" for name, value in form.fields.items() if name.startswith("report-")}
    sent |= {"report-url": "https://nl.example/c"}
    for day, status in (("", 422), ("2032-02-20", 422), ("2023-02-20", 302)):
        assert "report-happened_on" in sent
        assert world.client.post(form.action, sent | {"report-happened_on": day}).status_code == status
    tracking.review_evidence(evidence=done.evidence.get(), decision="accepted", **world.by)

    assert verdicts_of([done.commitment], at=at)[done.commitment_id].code == "kept"


@pytest.mark.postgres
def test_working_notes_and_percentages_are_no_part_of_the_promise(world):
    headings = "Compromiso,Fecha de término,Estatus,% de avance,Observaciones,Eje\n"
    bring(world, headings + "Doce plazas,2023,En proceso,40%,No contestan,Ciudad\n")

    assert list(ExtraSection.objects.values_list("text", flat=True)) == ["Ciudad"]
