"""A workshop has one report…"""

from __future__ import annotations

import io
from hashlib import sha256

import pikepdf
import pytest
from django.test import Client
from lxml import html

from tequio.gatherings.actions import assign_recommendation
from tequio.gatherings.models import Gathering
from tequio.gatherings.tests import worlds_forum as door
from tequio.kit import clock
from tequio.kit.part import note_unused
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as people
from tequio.people.tests.rows import alter
from tequio.record.queries import feed
from tequio.reports import actions as reports
from tequio.reports.exports import lay_paper
from tequio.reports.models import Report
from tequio.reports.queries.reports import find_edition
from tequio.reports.sections.closing.workshop import find_proven_gatherings
from tequio.reports.workshops import actions
from tequio.reports.workshops.models import WorkshopDraft
from tequio.reports.workshops.queries import locate_page, read_answers
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds as tracking
from tequio.training.reporting.models import Report as Frozen
from tequio.training.tests import worlds as training
from tequio.training.tests.test_reporting import read_words
from tequio.training.tests.worlds import send_form

COUNTS = {"government": {"women": 27, "men": 22, "other": 0, "unsaid": 0}}


@pytest.fixture
def world(db, at):
    made = tracking.nuevo_leon(at)
    with clock.frozen(at):
        made.held = training.announced(made, at, commitment=made.lab)
        made.by = {"workshop": made.held, "actor": made.coordination, "at": at}
        made.staff, made.form = door.browser(made.coordination), locate_page(made.held)
        made.review = locate_page(made.held, "workshop_review")
        yield made


def list_fields(answer):
    return html.fromstring(answer.text).xpath(
        "//main//form//*[self::textarea or self::select or self::input[@type!='hidden']]/@name"
    )


def publish(world, reason="", **values):
    actions.save_draft(values=values, **world.by)
    actions.publish_draft(reason=reason, **world.by)
    return Report.objects.get()


def read_met(world):
    return Gathering.objects.get(pk=world.held.gathering_id)


def test_whose_form_is_short_and_asks_for_sectors_only_on_request(world):
    opened = world.staff.get(world.held.gathering.address("report"), follow=True)
    assert (opened.redirect_chain, len(list_fields(opened))) == ([(world.form, 302)], 14)

    wider = send_form(world.staff, world.form, step="sectors", course="En equipos.", **{"unsorted-women": "9"})

    assert ("academia-men" in list_fields(wider), "En equipos." in wider.text) == (True, True)
    assert wider.context["form"]["unsorted-women"].value() == 9


@pytest.mark.slow
@pytest.mark.postgres
def test_which_is_private_while_it_is_saved_and_read(world):
    facts = feed().count()
    refused = send_form(world.staff, world.form, course="Texto SECRETO", recommendations="Repetirlo")
    assert ("al menos una" in refused.text, "Texto SECRETO" in refused.text) == (True, True)

    read = send_form(world.staff, world.form, **{"unsorted-women": "9"})

    assert read.redirect_chain == [(world.review, 302)]
    assert all(words in read.text for words in ("Texto SECRETO", "Repetirlo"))
    assert "Borrador" in read_words(world.staff.get(locate_page(world.held, "workshop_preview")).getvalue())
    met = read_met(world)
    assert (feed().count(), Report.objects.count(), met.state, met.lessons.count()) == (facts, 0, "announced", 0)
    assert world.form in world.staff.get(met.get_absolute_url()).text
    assert not [one for one in ("SECRETO", world.form) if one in Client().get(met.get_absolute_url()).text]
    send_form(world.staff, locate_page(world.held, "workshop_discard"))
    assert not WorkshopDraft.objects.exists()


@pytest.mark.slow
@pytest.mark.postgres
def test_which_is_on_its_page_and_is_its_evidence(world, at):
    met, leaf = world.held.gathering, world.lab.milestones.first()
    typed = {"unsorted-women": "27", "unsorted-men": "22", "parties": "Ágora\r\nagora\r\nInstituto del Agua"}
    send_form(world.staff, world.form, course="En equipos.", recommendations="1. Repetirlo\r\n2. Abrir", **typed)

    shown = send_form(world.staff, world.review)

    report = Report.objects.get()
    assert (Frozen.objects.count(), WorkshopDraft.objects.count(), report.version) == (0, 0, 1)
    figures = html.fromstring(shown.text).get_element_by_id("reporte").find_class("figure-value")
    assert [one.text_content().strip() for one in figures] == ["2", "49", "2"]
    assert report.get_absolute_url() in Client().get(met.get_absolute_url()).text
    pdf = Client().get(f"/nl/informes/{report.public_id}/version/1.pdf").getvalue()
    assert Client().get(met.address("report_pdf")).getvalue() == pdf
    assert [one for one in ("En equipos.", "2. Abrir", "Instituto del Agua") if one not in read_words(pdf)] == []
    with pikepdf.open(io.BytesIO(pdf)) as opened:
        assert b"pdfuaid" in opened.Root.Metadata.read_bytes()

    offer = f"/nl/informes/{report.public_id}/evidencia/"
    assert {one.commitment for one in world.staff.get(offer).context["form"].milestones.values()} == {world.lab}
    send_form(world.staff, offer, milestone=leaf.public_id)

    piece = Evidence.objects.get()
    assert piece.proof.sha256 == sha256(pdf).hexdigest()
    assert find_proven_gatherings([piece.proof.sha256]) == {met.pk}
    assert piece.get_absolute_url() not in Client().get(met.get_absolute_url()).text
    tracking.accept(piece, world.civil_society, at)
    publish(world, "Errata", course="En parejas.")
    assert piece.get_absolute_url() in Client().get(met.get_absolute_url()).text


@pytest.mark.slow
def test_which_takes_the_counts_of_the_door_without_its_small_groups(world, at):
    seating = door.offer(world, world.held.gathering, at)
    for sex in ("women", "men"):
        door.walk_in(world, seating, at, 12, sector="government", sex=sex, other_institution="Ágora")
    door.walk_in(world, seating, at, 1, sector="media", sex="other")
    opened = world.staff.get(world.form)
    assert (len(list_fields(opened)), "Medios" in opened.text) == (10, False)
    send_form(world.staff, world.form)
    door.walk_in(world, seating, at, 1, sector="government", sex="women")

    assert send_form(world.staff, world.review).context["form"].errors, "it is no longer what was read"
    assert read_met(world).state == "announced"
    send_form(world.staff, world.form)
    send_form(world.staff, world.review)

    rows = read_met(world).attendance.all()
    assert sum(one.total for one in rows) == 26
    assert [one for one in rows if one.sector == "media" or one.other] == []


@pytest.mark.postgres
def test_which_is_corrected_with_a_reason_and_keeps_its_tasks(world, at):
    first = publish(world, counts=COUNTS, course="Vinieron 49.", recommendations="Repetrlo\nAbrir")
    text, task = find_edition(first).text, read_met(world).lessons.first()
    assign_recommendation(lesson=task, owner=world.institutions.culture, due_on=None, actor=world.coordination, at=at)
    more = {"government": COUNTS["government"] | {"men": 23}}
    actions.save_draft(values={"counts": more, "recommendations": "Repetirlo\nAbrir"}, **world.by)
    actions.prepare_preview(**world.by)
    assert [(one["was"], one["now"]) for one in WorkshopDraft.objects.get().preview["moved"]] == [("49", "50")]
    with pytest.raises(Refused):
        actions.publish_draft(**world.by)

    second = publish(world, "Faltaba alguien.", course="Vinieron 50.")

    task.refresh_from_db()
    assert (second.version, find_edition(second, 1).text) == (2, text)
    assert (task.text, task.owner) == ("Repetirlo", world.institutions.culture)
    with pytest.raises(Refused):
        publish(world, "Sobra", recommendations="Abrir")
    assert publish(world, "Nada", recommendations="Repetirlo\nAbrir").version == 2


def test_whose_letterhead_is_of_who_convened_it_also_in_the_preview(world):
    convener = world.institutions.culture
    Gathering.objects.update(convener=convener)
    send_form(world.staff, world.form, credit="El equipo", **{"unsorted-women": "9"})
    preview = world.staff.get(locate_page(world.held, "workshop_preview")).getvalue()
    report = publish(world)

    assert lay_paper(report, find_edition(report).document).letterhead.authority == convener.name
    assert convener.name in read_words(preview).partition("Presentación")[0]


def test_whose_gallery_leads_back_to_its_form(world):
    gallery = send_form(world.staff, world.form, step="gallery")

    (back,) = html.fromstring(gallery.text).xpath("//a[contains(., 'Seguir con el reporte')]/@href")
    assert world.staff.get(back).url == world.form
    assert back not in Client().get(world.held.address("gallery")).text


@pytest.mark.slow
def test_which_does_not_say_that_people_kept_silent_when_the_door_hides_their_sex(world, at):
    seating = door.offer(world, world.held.gathering, at)
    for sex, people_in in (("women", 8), ("men", 7), ("", 1)):
        door.walk_in(world, seating, at, people_in, sector="government", sex=sex)
    form = world.staff.get(world.form).text
    report = publish(world, course="En equipos.")

    for shown in (form, Client().get(world.held.get_absolute_url()).text):
        cells = {one.get("data-l"): one.text_content() for one in html.fromstring(shown).xpath("//td[@data-l]")}
        assert (cells["Mujeres"], cells["Sin desglose"]) == ("sin dato", "16")
        assert ("No lo dijo" in shown, "se omite para que nadie sea reconocido" in shown) == (False, True)
    assert "sin desglose por sexo" in find_edition(report).text


def test_whose_page_says_when_it_has_an_older_figure(world):
    publish(world, counts=COUNTS)
    assert "se corrigió después" not in Client().get(world.held.get_absolute_url()).text

    send_form(world.staff, world.held.address("edit"), duration="3", reason="Duró más")

    assert "se corrigió después" in Client().get(world.held.get_absolute_url()).text
    assert publish(world, "Duró más").version == 2
    assert "se corrigió después" not in Client().get(world.held.get_absolute_url()).text


def test_in_which_nobody_overwrites_another_unawares(world, at):
    report = publish(world, counts=COUNTS)
    world.held.gathering.refresh_from_db()
    seen = read_answers(world.held).mark
    actions.save_draft(values={"summary": "Mío"}, seen=seen, **world.by)
    with pytest.raises(Refused):
        actions.save_draft(values={"summary": "Tuyo"}, seen=seen, **world.by)

    reports.write_passage(report=report, key="course", text="Desde Word.", actor=world.coordination, at=at)

    assert [read_answers(world.held).values[name] for name in ("summary", "course")] == ["Mío", "Desde Word."]


def test_which_whoever_runs_workshops_writes_from_its_day_on(world, at):
    first, second = (
        people.officer(one, "facilitation", f"facilita{one.pk}@example.org", at)
        for one in (world.institutions.culture, world.institutions.participation)
    )
    for wrong in ({"actor": world.liaison}, {"workshop": training.announced(world, at, 3)}):
        with pytest.raises(Denied):
            actions.save_draft(values={}, **world.by | wrong)

    world.by["actor"] = first
    publish(world, counts=COUNTS)
    world.by["actor"] = second

    assert publish(world, "Errata", course="Otro.").version == 2
    assert world.staff.get("/nl/informes/nuevo/workshop/").url == "/nl/talleres/"


@pytest.mark.slow
def test_and_one_that_was_frozen_stays_that_one(world, at):
    frozen, met = training.report(world, world.held, at), world.held.gathering

    assert [world.staff.get(url).status_code for url in (met.address("report"), world.form)] == [200, 403]
    assert sha256(Client().get(met.address("report_pdf")).getvalue()).hexdigest() == frozen.pdf_id
    with pytest.raises(Denied):
        actions.save_draft(values={}, **world.by)


def test_on_the_form_of_its_event_where_a_place_does_without_reports(world):
    alter(world.jurisdiction, unused_parts=["reports"])
    try:
        assert "personas-0-women" in list_fields(world.staff.get(world.held.gathering.address("report")))
    finally:
        note_unused("nl", ())
