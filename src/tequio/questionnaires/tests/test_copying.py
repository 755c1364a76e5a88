"""A questionnaire is copied from another…"""

from __future__ import annotations

import json

import pytest
from django.test import Client

from tequio.kit.policy import Denied
from tequio.questionnaires import actions, document, queries
from tequio.questionnaires.models import Response
from tequio.questionnaires.tests import worlds, worlds_kinds

NEW = "/nl/cuestionarios/nuevo/"


@pytest.mark.postgres
def test_with_the_questions_in_force_its_languages_and_settings_and_no_answer(world, that_day, client_of):
    by = {"actor": world.coordination, "at": that_day}
    first = worlds_kinds.draft(world, that_day).questionnaire
    actions.change_questionnaire(questionnaire=first, values={"retention_days": 200, "shows_results": True}, **by)
    version = worlds.publish(first, world, that_day)
    worlds.begin(version, world.liaison, that_day)
    actions.draft_version(questionnaire=first, **by).questions.update(text="Sin publicar")
    staff, url = client_of(world.coordination), f"{NEW}?copia={first.public_id}"
    assert url in staff.get(first.get_absolute_url()).text
    assert f'href="?copia={first.public_id}"' in staff.get(NEW).text

    staff.post(url, {"title": "Segunda vuelta", "audience": staff.get(url).context["form"]["audience"].value()})

    copy = queries.find_last_questionnaire(world.jurisdiction)
    own = copy.versions.get()
    told = document.version_document(own, queries.sections_of(own))
    assert json.loads(json.dumps(told["sections"])) == json.loads(version.document)["sections"]
    assert (own.number, own.is_published, own.languages) == (1, False, version.languages)
    assert (copy.title, copy.state, copy.retention_days, copy.shows_results) == ("Segunda vuelta", "draft", 200, True)
    assert (copy.salt != first.salt, Response.objects.filter(version=own).count()) == (True, 0)
    assert Client().get(copy.get_absolute_url()).status_code == 404


def test_also_as_a_draft_and_only_by_who_writes_them(world, at):
    first = worlds.questionnaire(world, at)
    with pytest.raises(Denied):
        actions.copy_questionnaire(like=first, values={}, actor=world.liaison, at=at)

    copy = actions.copy_questionnaire(like=first, values={}, actor=world.coordination, at=at)

    assert copy.versions.get().questions.count() == first.versions.get().questions.count() > 0
