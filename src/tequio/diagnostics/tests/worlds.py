"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.diagnostics import actions, queries
from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.people.queries import Visitor
from tequio.questionnaires.actions import Given

LIST = "Archivo General, archivo@nl.example\nInstituto del Agua, agua@nl.example\nParque Central"
ADVICE = {"topic": "Capacitación", "text": "Capacitar cada año.", "order": "state", "state": "made"}


def draft(world: SimpleNamespace, at: datetime, pasted: str = LIST, **more: Any) -> Diagnosis:
    """Begin a diagnosis with one area: the liaison's institution is its comptroller, the other liaison's is asked."""
    by, today = {"actor": world.coordination, "at": at}, world.jurisdiction.day_of(at)
    values = {"title": "Lo que se publica", "scope": "Qué publican las dependencias.", "theory": "Marco jurídico."}
    values |= {"starts_on": today, "ends_on": today, "closes_on": today + timedelta(days=30), **more}
    made = actions.draft_diagnosis(jurisdiction=world.jurisdiction, values=values, **by)
    area = actions.save_area(diagnosis=made, values={"name": "Estado", "comptroller": world.institutions.culture}, **by)
    actions.add_recipients(area=area, institutions=[world.institutions.participation], pasted=pasted, **by)
    return made


def asking(world: SimpleNamespace, at: datetime, **more: Any) -> Area:
    """Open a diagnosis, and let its comptroller's office activate the form."""
    made = actions.WORKFLOW.publish(item=draft(world, at, **more), actor=world.coordination, at=at)
    return actions.activate_area(area=made.areas.get(), actor=world.liaison, at=at)


def token_of(recipient: Recipient) -> str:
    """Return the secret in the link of a recipient."""
    return queries.write_link(recipient, recipient.area.diagnosis.jurisdiction).split("/")[-2]


def answer(
    recipient: Recipient, at: datetime, topics: str = "Sueldos", reasons: Sequence[str] = ("carga",)
) -> Recipient:
    """Answer by the link."""
    given = {"temas": Given(topics), "practica": Given(choices=["nunca"]), "razones": Given(choices=reasons)}
    return actions.answer_diagnosis(recipient=recipient, given=given, token=token_of(recipient), actor=Visitor(), at=at)


def publish(world: SimpleNamespace, diagnosis: Diagnosis, at: datetime) -> Diagnosis:
    """Name each topic as it was written, add a finding and a recommendation, and publish."""
    by = {"diagnosis": diagnosis, "actor": world.coordination, "at": at}
    actions.name_topics(names={one.key: one.spellings[0] for one in queries.list_wordings(diagnosis)}, **by)
    actions.save_note(values={"kind": "finding", "title": "Falta tiempo"}, **by)
    actions.save_recommendation(values=ADVICE | {"institution": world.institutions.culture}, **by)
    return actions.publish_diagnosis(**by)
