"""A whole form is taken in one step, and a few responses are read in one."""

from __future__ import annotations

from decimal import Decimal

import pytest
from django.test import RequestFactory

from tequio.questionnaires import exports, queries
from tequio.questionnaires.forms import AnswerForm
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.views.answering import save_or_send

QUESTIONS = [
    {"code": "name", "kind": "short", "text": "Nombre"},
    {"code": "trained", "kind": "number", "text": "Personas", "minimum": 0},
]


@pytest.mark.postgres
def test_what_is_right_is_kept_then_sent_and_read_as_a_row(world, that_day):
    asked = worlds.questionnaire(world, that_day, sections=[{"title": "Campaña", "questions": QUESTIONS}])
    version = worlds.publish(asked, world, that_day)
    response, named = (
        worlds.begin(version, world.coordination, that_day),
        exports.columns(queries.questions_of(version)),
    )

    def take(**typed):
        request = RequestFactory().post("/", typed)
        request.actor = world.coordination
        form = AnswerForm(request.POST, sections=queries.sections_of(version), response=response)
        return save_or_send(request, response, form)

    assert take(name="Lee", trained="-1") == ""
    assert [(one["name"], one["trained"]) for one in exports.records([response], named)] == [("Lee", None)]
    assert take(name="Lee", trained="12", send="1")
    [row] = exports.records([response], named)
    assert (row["response"], row["trained"], bool(row["submitted_at"])) == (response.urn, Decimal(12), True)
    assert list(row) == [one.name for one in named]
