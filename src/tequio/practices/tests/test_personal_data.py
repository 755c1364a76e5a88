"""What the register erases of applicants, jurors and those who use the bank."""

from __future__ import annotations

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.models import Blob, File
from tequio.people.tests.rows import DAY, reread
from tequio.practices.applications import actions
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import find_altered
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.juries.actions import replace_juror
from tequio.practices.juries.models import Juror
from tequio.practices.personal import REGISTER
from tequio.practices.scoring.models import ScoreFile
from tequio.practices.tests import worlds, worlds_bank, worlds_rulings, worlds_scoring
from tequio.record.queries import entries_of
from tests.personal_rows import erase_address, find_words
from tests.refusals import refused

pytestmark = [pytest.mark.django_db, pytest.mark.postgres]
HERS = {"applicant": "Zenaida", "is_individual": True, "contact": "Zenaida, tardes", "results": "Lo hizo Zenaida."}


def test_an_application_that_competes_is_withdrawn_and_only_its_folio_stays(at):
    world = worlds.open_call(at)
    who = {"actor": world.citizen, "at": at}
    worlds.drafted(world.call, world.citizen, at, **HERS)
    sent = worlds.drafted(world.call, world.citizen, at, **HERS)
    upload = SimpleUploadedFile("Zenaida.txt", b"Un testimonio.")
    actions.attach_evidence(application=sent, kind="other", title="Zenaida", upload=upload, has_consent=True, **who)
    actions.submit_application(application=sent, **who)
    actions.decide_admission(application=sent, is_admitted=True, reason="Sí, Zenaida.", actor=world.coordination, at=at)

    assert erase_address(REGISTER, world.citizen.user.email, at) == ["applications"] * 2

    left = Application.objects.get()
    assert (left.folio, left.state, find_words("Zenaida")) == ("P-0001", "withdrawn", [])
    assert (File.objects.count(), Blob.objects.count()) == (0, 0)
    assert entries_of(left.urn).latest("seq").stated.data["basis"] == "asked"
    facts = entries_of(left.urn).count()
    REGISTER[0].erase(left, at)
    assert entries_of(left.urn).count() == facts


def test_whoever_is_named_as_a_contact_erases_that_and_not_the_application(at):
    world = worlds.open_call(at)
    sent = worlds.submitted(world.call, world.citizen, at, contact="Escriban a colega@grupo.example")

    assert erase_address(REGISTER, "colega@grupo.example", at) == ["application-contacts"]

    assert (reread(sent).state, reread(sent).account, reread(sent).title) == ("submitted", sent.account, sent.title)
    assert find_altered(Application.objects.all()) == []


@pytest.mark.slow
def test_after_the_ruling_a_winner_and_a_juror_are_erased_and_the_scores_stay(at):
    world = worlds.open_call(at - 31 * DAY)
    won = worlds.admitted(world, world.call, world.citizen, at - 31 * DAY, **HERS)
    worlds_scoring.judge(world, world.call, at)
    ruling, (juror, other) = worlds_rulings.ruled(world, world.call, at), world.jurors
    scores = ScoreFile.objects.get().text
    assert "practices.PracticeSheet" in find_words("Zenaida")

    assert erase_address(REGISTER, world.citizen.user.email, at) == ["applications"]
    assert erase_address(REGISTER, juror.user.email, at) == ["jurors"]

    assert (find_words("Zenaida"), reread(won).state, PracticeSheet.objects.get().is_erased) == ([], "admitted", True)
    assert (ScoreFile.objects.get().text, Juror.objects.exclude(account=None).get().account) == (scores, other.user)
    assert worlds.browse(world.coordination).get(ruling.get_absolute_url()).status_code == 200


@pytest.mark.slow
def test_a_juror_at_work_is_replaced_first_and_an_invitation_is_erased_at_once(at):
    world = worlds_scoring.seated(at)
    with refused("must replace you first"):
        erase_address(REGISTER, world.jurors[0].user.email, at)
    seat = Juror.objects.get(account=world.jurors[0].user).seat
    replace_juror(seat=seat, email="nueva@grupo.example", reason="Lo pidió.", actor=world.coordination, at=at)

    assert erase_address(REGISTER, "nueva@grupo.example", at) == ["jurors"]

    assert Juror.objects.exclude(account=None).count() == 3
    assert worlds.browse(world.coordination).get(world.jury.get_absolute_url()).status_code == 200


def test_a_sheet_stays_without_its_contact_and_a_report_that_waits_goes(at):
    world = worlds.open_call(at)
    sheet = worlds_bank.published(world, at)
    worlds_bank.tell_copy(sheet, at, actor=world.liaison)

    assert erase_address(REGISTER, world.liaison.user.email, at) == ["practice-contacts", "practice-copies"]

    assert (reread(sheet).stands, PracticeCopy.objects.count()) == (True, 0)
