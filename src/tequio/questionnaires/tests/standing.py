"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.people.queries import Visitor
from tequio.questionnaires.actions import start_response
from tequio.questionnaires.tests import worlds, worlds_kinds, worlds_results
from tequio.questionnaires.tests import worlds_answering as answering


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a questionnaire that is open, with an answer that was begun, and one in draft."""
    world.questionnaire = worlds.questionnaire(world, at)
    world.response = worlds.begin(worlds.publish(world.questionnaire, world, at), world.liaison, at)
    counted = worlds_results.survey(world, at, asks_profile=True)
    said = {"need": "water", "trust": 4, "order": ["bus", "water", "parks"], "state": ["water:bad"], "age": 34}
    worlds_results.crowd(counted, at, [said] * 15, channel="paper", sex="women")
    world.counted_survey = counted.questionnaire
    world.open_survey = answering.open_survey(world, at, naming="optional", asks_profile=True)
    _begun, world.answer_token = start_response(version=world.open_survey, actor=Visitor(), at=at)
    world.live_question_key = world.response.version.questions.first().pk
    world.paper_sheet = answering.type_sheet(world.open_survey, world, at, park="yes")
    world.survey_draft = worlds.questionnaire(world, at, title="Un borrador")
    version = world.first_version_draft = world.survey_draft.versions.get()
    world.section_key = version.sections.first().pk
    world.question_key = version.questions.first().pk
    branching = worlds_kinds.draft(world, at)
    world.branching_draft, world.conditional_key = branching.questionnaire, branching.questions.get(code="why").pk
