"""Whoever attended gets one certificate and one survey."""

from __future__ import annotations

from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import pytest
from django.core import mail
from django.http import Http404

from tequio.gatherings.registration import actions as door
from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people.tests.facts import facts, traces
from tequio.people.tests.rows import DAY, alter, read_columns
from tequio.record import keeper
from tequio.training.certificates import actions, exports, queries
from tequio.training.certificates.actions import issuing
from tequio.training.certificates.queries.verifying import read_code, verify_code
from tequio.training.certificates.views.issuing import download_sheets, list_certificates
from tequio.training.certificates.views.verifying import answer_sheet
from tequio.training.surveys import actions as surveys
from tequio.training.surveys import queries as surveyed
from tequio.training.surveys import slots, tasks
from tequio.training.surveys.actions._letters import send_survey
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import (
    classroom,
)
from tequio.training.tests.worlds_school import asking, manage, school
from tequio.training.vocab import Activity
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


def test_a_certificate_is_corrected_revoked_replaced_and_erased(world, at, monkeypatch):
    monkeypatch.setattr(issuing, "send_certificate", SimpleNamespace(enqueue=issuing.send_certificate.call))
    made, person = world.classroom, world.pupils[0]
    alter(world.pupils[1], name="")
    assert len(manage(world, actions.issue_certificates, workshop=made)) == 5
    own = person.certificates.get()
    assert list(queries.search_certificates(made, "NUÑEZ ful")) == [own]
    assert not queries.search_certificates(made, "fulana paso")
    assert not queries.find_uncertified(made, own)
    for _twice in range(2):
        manage(world, actions.correct_certificate, certificate=own, name="Fulana  Muñoz")
    manage(world, actions.revoke_certificate, certificate=own, ground="wrong")
    assert read_columns(own, "name plain_name revoked_for") == ("Fulana Muñoz", "fulana munoz", "wrong")
    assert facts("training.certificate-revoked") == [{"key": own.key, "ground": "wrong"}]
    assert [(one.to, "Corregimos" in one.body) for one in mail.outbox] == [([person.email], n == 1) for n in range(3)]
    monkeypatch.setattr(exports, "write_diploma", lambda _sheet: b"")
    assert (
        len(
            set(ZipFile(BytesIO(download_sheets(asking(world, world.coordination), made.public_id).content)).namelist())
        )
        == 4
    )
    with pytest.raises(Denied):
        list_certificates(asking(world, world.liaison), made.public_id)
    own.refresh_from_db()
    with pytest.raises(Http404):
        answer_sheet(own)
    with denied("was revoked"):
        actions.correct_certificate(certificate=own, name="Otra", **world.by)
    with refused("already has a certificate"):
        actions.issue_certificates(workshop=made, **world.by)
    (new,) = actions.issue_certificates(workshop=made, again=own, **world.by)
    assert (new.name, new.registration, queries.find_uncertified(made, own).count()) == ("Fulana Muñoz", person, 0)
    token = queries.write_holder_token(new)
    assert [queries.certificate_by_token(token, one.jurisdiction) for one in (world, world.elsewhere)] == [new, None]
    assert verify_code(new.code, world.elsewhere.jurisdiction).validity == "unknown"
    door.cancel_registration(registration=person, has_link=True, actor=worlds.STRANGER, at=at)
    assert read_columns(new, "name plain_name code registration") == ("", "", "", None)
    assert (queries.certificate_by_token(token, world.jurisdiction), queries.search_certificates(made).count()) == (
        None,
        4,
    )
    assert len(traces(made, "training.holders-erased")) == 1
    with denied("erased already"):
        actions.correct_certificate(certificate=new, name="Otra", **world.by)


def test_a_sheet_names_the_kind_of_activity_once(db, at, monkeypatch):
    monkeypatch.setattr(exports, "write_diploma", lambda sheet: sheet)
    world = classroom(at)
    alter(world.classroom.gathering, title="Taller de datos")
    own, *_rest = actions.issue_certificates(workshop=world.classroom, actor=world.coordination, at=at + DAY)
    said = {}
    for activity in Activity.values:
        own.workshop.activity = activity
        said[activity] = exports.write_certificate(own).reason
    assert said["workshop"] == "por su participación en"
    assert said["webinar"] == "por su participación en el seminario en línea"
    assert said["round-table"] == "por su participación en la mesa de diálogo"


def test_a_sheet_says_what_was_signed_and_the_last_correction_holds(db, at, settings, tmp_path, monkeypatch):
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.LOG_ORIGIN = tmp_path / "log", tmp_path / "keys", "log.example/nl"
    monkeypatch.setattr(exports, "write_diploma", lambda sheet: sheet)
    world = classroom(at)
    alter(world.classroom.gathering, convener=world.institutions.culture)
    own, other, *_rest = actions.issue_certificates(workshop=world.classroom, actor=world.coordination, at=at + DAY)
    sheet = exports.write_certificate(own)
    assert (sheet.authority, sheet.matter, sheet.dated) == ("Secretaría de Cultura", str(world.classroom), "2023-06-13")
    assert (sheet.government, sheet.reason) == ("Gobierno de Nuevo León", "por su participación en el taller")
    assert (sheet.details, sheet.place_and_day) == (
        "12 de junio de 2023 · Duración: 2 horas",
        "Nuevo León, a 13 de junio de 2023",
    )
    for name in ("Zutana", "Perengana"):
        actions.correct_certificate(certificate=own, name=name, **world.by)
    keeper.settle(at=at + DAY)
    actions.correct_certificate(certificate=other, name="Zutano", **world.by)
    verdict = verify_code(own.code, world.jurisdiction)
    assert (verdict.validity, verdict.holder, verdict.is_corrected, verdict.bears("Zutana")) == (
        "valid",
        "Perengana",
        True,
        False,
    )
    assert verify_code(other.code, world.jurisdiction).validity == "waiting"


def test_a_code_has_sixteen_signs_and_forgives_those_that_look_alike():
    assert read_code("https://example.org/nl/constancias/OIL3-4567 89AB_CDEF/") == "0113456789abcdef"
    assert [read_code(one) for one in ("a" * 15, "a" * 17, "u" * 16)] == [""] * 3


def test_a_survey_is_mailed_once_to_each_who_came_while_it_is_open(world, at, monkeypatch):
    monkeypatch.setattr("tequio.training.surveys.actions.asking.send_survey", SimpleNamespace(enqueue=send_survey.call))
    made, last = world.classroom, at + DAY
    for closes in (at, at, last):
        survey = manage(world, surveys.offer_survey, workshop=made, closes_on=closes.date(), questions={"p1": "¿Y?"})
    assert [one["closes_on"] for one in facts("training.survey-offered")] == ["2023-06-12", "2023-06-13"]
    assert [surveyed.usual_questions(one.jurisdiction)["p1"] == "¿Y?" for one in (world, world.elsewhere)] == [
        True,
        False,
    ]
    owner = surveyed.find_owner(survey.questionnaire)
    assert (owner.closes_on, owner.may_type(world.coordination), owner.may_type(world.liaison)) == (
        last.date(),
        True,
        False,
    )
    assert (slots.report_survey(made), surveyed.survey_of(world.later)) == ([], None)
    manage(world, surveys.mail_survey, workshop=made)
    with refused("has been sent to everybody"):
        surveys.mail_survey(workshop=made, **world.by)
    for now, is_open in ((last, True), (last + DAY, False), (last + DAY, False)):
        with clock.frozen(now):
            tasks.close_surveys.call()
        assert surveyed.takes_answers(surveyed.survey_of(made), at) is is_open
    send_survey.call(survey.pk, world.absent.pk)
    assert sorted(one.to for one in mail.outbox) == [[one.email] for one in world.pupils]
    assert len(traces(made, "training.survey-mailed")) == 1
    monkeypatch.setattr(surveyed, "leads_on", lambda _url: False)
    assert not surveyed.takes_answers(survey, at)
    with denied("does not use questionnaires"):
        surveys.mail_survey(workshop=made, **world.by)
