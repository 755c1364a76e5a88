"""An indicator format asks with a ranking, a matrix, a scale, a location and conditions, as any questionnaire does."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

import pytest
from django.test import Client

from tequio.kit import clock
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.tests import worlds_kinds
from tequio.tracking.formats import actions, exports, queries
from tequio.tracking.formats.models import FilledFormat
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


def ask_kinds(world: Any, at: datetime, later: datetime) -> FilledFormat:
    """Ask an axis a format with every kind of question; its second indicator has a condition."""
    by, today = {"actor": world.coordination, "at": at}, world.jurisdiction.day_of(at)
    made = actions.open_format(plan=world.plan, **by)
    version = queries.visible_version(made)
    assert version is not None
    for section in version.sections.all():
        questionnaires.remove_section(section=section, **by)
    for said in worlds_kinds.SECTIONS:
        section = questionnaires.save_section(version=version, values=said, **by)
        for asked in said["questions"]:
            questionnaires.save_question(section=section, values=asked | {"translations": {}}, **by)
    actions.propose_format(format=made, opens_on=today, closes_on=today, invited=[world.institutions.culture], **by)
    by["at"] = later
    actions.approve_format(format=made, session="Tercera sesión", **by)
    (filled,) = actions.ask_format(format=made, due_on=date(2023, 7, 31), label="2023-1", axes=[world.lab], **by)
    return filled


@pytest.mark.django_db
def test_nobody_owes_evidence_of_an_indicator_that_was_not_asked(at: datetime, client: Client) -> None:
    world, later = worlds.nuevo_leon(at), at + timedelta(days=15)
    filled = ask_kinds(world, at, later)

    with clock.frozen(later):
        client.force_login(world.liaison.user)
        page = client.post(f"{filled.get_absolute_url()}llenar/", {"used": "no", "send": "1"}, follow=True)

    missing = queries.missing_of(queries.filled_formats_of(filled.format))
    assert [one.section and one.section.code for one in missing] == ["use"]
    assert [row.is_unproven for row, _pieces in page.context["rows"]] == [True, False]


@pytest.mark.django_db
def test_a_format_with_every_new_kind_is_filled_shown_and_exported(at: datetime, client: Client) -> None:
    world, later = worlds.nuevo_leon(at), at + timedelta(days=15)
    filled = ask_kinds(world, at, later)
    typed = {"used": "yes", "ease": "5", "why": "No aplica", "topics.water": "1", "where": "25.5, -100"}

    with clock.frozen(later):
        client.force_login(world.liaison.user)
        url = f"{filled.get_absolute_url()}llenar/"
        assert list(client.post(url, typed | {"send": "1"}).context["form"].errors) == ["service"]
        page = client.post(url, typed | {"service.pressure": "bad", "service.bills": "good", "send": "1"}, follow=True)

    assert "Muy fácil (5, de 1 a 5)" in page.content.decode()
    assert {row["code"]: row["answer"] for row in exports.formats(queries.filled_formats_of(filled.format), [])} == {
        "used": True,
        "ease": "5",
        "why": None,
        "topics": "1. Agua",
        "service": "La presión: Mal; Los recibos: Bien",
        "where": "25.50000 -100.00000",
    }
