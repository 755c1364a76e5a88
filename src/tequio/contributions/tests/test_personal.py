"""The register erases all that somebody said, and all that leads from her to it."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.contributions import actions, queries
from tequio.contributions.events import ContributionErased
from tequio.contributions.models import Contribution, Voice
from tequio.contributions.tests import worlds
from tequio.contributions.tests import worlds_workbooks as sheets
from tequio.files.models import File
from tequio.record import queries as record
from tests.dumping import dump_database
from tests.erasing import erase_items

pytestmark = [pytest.mark.postgres, pytest.mark.django_db]
ADDRESS = "zenaida@example.org"


@pytest.fixture
def world(that_day: datetime, monkeypatch: pytest.MonkeyPatch) -> Any:
    return sheets.reviewed(that_day, monkeypatch, said=())


def comment(world: Any, at: datetime, text: str, **more: Any) -> tuple[Contribution, str]:
    return worlds.ask(world, world.lab, at, kind="comment", purpose="review", text=text, **more)


def test_words_name_files_and_link_go_with_one_fact_and_the_answer_stays(world: Any, at: datetime) -> None:
    file = SimpleUploadedFile("nota.txt", b"Una nota.")
    made, token = worlds.ask(world, world.lab, at, text="Dice Zenaida.", name="Zenaida", email=ADDRESS, files=[file])
    worlds.answer(made, world.liaison, at)
    worlds.report(world, at, text="Lo vio Zenaida.", email=ADDRESS)
    other, _token = worlds.ask(world, world.lab, at, email="otro@example.org")

    assert erase_items("contributions", ADDRESS, at) == ["Dice Zenaida.", "Lo vio Zenaida."]

    assert "zenaida" not in dump_database().lower()
    assert not File.objects.exists()
    assert queries.contribution_by_token(token) is None
    assert record.feed(type=ContributionErased.name).count() == 1
    assert made.points.get().answers.count() == 1
    assert worlds.again(other).text == worlds.QUESTION


def test_an_address_leads_to_all_that_its_voice_said(world: Any, at: datetime) -> None:
    first, token = comment(world, at, "Primero Zenaida.", email=ADDRESS)
    comment(world, at, "Luego Zenaida.", voice=first.voice)
    other, _token = comment(world, at, "De otra voz.")

    assert erase_items("contributions", ADDRESS, at) == ["Primero Zenaida.", "Luego Zenaida."]

    assert "zenaida" not in dump_database().lower()
    assert queries.voice_by_token(token) is None
    assert worlds.again(other).voice == other.voice


def test_an_account_is_untied_and_only_what_its_office_said_stays(world: Any, at: datetime) -> None:
    said = [comment(world, at, "Falta agua.", actor=actor)[0] for actor in (world.citizen, world.liaison)]

    for actor in (world.citizen, world.liaison):
        assert erase_items("contributions", actor.user.email, at) == ["Falta agua."]

    assert [worlds.again(one).text for one in said] == ["", "Falta agua."]
    assert not Voice.objects.exclude(user=None).exists()


def test_her_row_leaves_a_workbook_that_waits_and_the_others_are_saved(world: Any, at: datetime) -> None:
    rows = [["Comentario", "Correo"], ["Dice Zenaida.", ADDRESS], ["Falta agua.", "otro@example.org"]]
    sent = {"channel": "table", "source": "Mesa 1"}
    workbook = sheets.upload(world, world.liaison, sheets.as_xlsx(rows), "bring_contributions", **sent)

    assert erase_items("contribution-rows", ADDRESS, at) == ["Dice Zenaida."]

    sheets.save(world.liaison, workbook)
    assert Contribution.objects.get().text == "Falta agua."
    assert "zenaida" not in dump_database().lower()


def test_what_was_said_with_an_account_and_no_address_is_found_by_the_account(world: Any, at: datetime) -> None:
    said = {"thing": world.lab.urn, "jurisdiction": world.jurisdiction, "kind": "question", "name": "Zenaida"}
    actions.submit_contribution(**said, text="¿Cuándo?", actor=world.citizen, at=at)

    assert erase_items("contributions", world.citizen.user.email, at) == ["¿Cuándo?"]
    assert "zenaida" not in dump_database().lower()
