"""A question that officials mark as sensitive is asked last, with consent, and has a count instead of answers."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Any

import pytest
from django.test import Client

from tequio.people.models import SensitiveCount
from tequio.questionnaires import actions, queries
from tequio.questionnaires.models import Answer, Response
from tequio.questionnaires.results.queries import results_of
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.worlds_answering import SHORT, address_of, begin, give, open_survey, write_long
from tequio.questionnaires.tests.worlds_results import list_options
from tests.refusals import refused

FAITH = {"code": "faith", "kind": "single", "text": "¿Cuál es tu religión?", "is_sensitive": True}
FAITH["options"] = list_options(catholic="Católica", none="Ninguna")
SECTIONS = [{"title": "Tú", "questions": [FAITH]}, *SHORT]
SAID = {"about.you-sensitive_own.faith": "none", "about.you-sensitive_consent": "on"}


def draft(world: Any, at: datetime, *questions: Any, audience: str = "anybody") -> Any:
    return worlds.questionnaire(world, at, sections=[{"title": "Tú", "questions": questions}], audience=audience)


@pytest.mark.postgres
def test_is_only_counted_and_rounded_even_for_the_coordination(world: Any, at: datetime, client_of: Any) -> None:
    version, client = open_survey(world, at, SECTIONS, naming="optional"), Client()
    link, enter = begin(client, version), partial(actions.enter_response, version=version, actor=world.citizen, at=at)
    assert (
        client.get(link).text.count("religión") == client.get(address_of(version, "blank")).text.count("religión") == 1
    )
    assert client.post(link, {"park": "no", "send": "1", "about.you-sensitive_own.faith": "none"}).status_code == 422
    client.post(link, SAID | {"park": "no", "faith": "none", "step.only": "park faith", "send": "1"})
    assert Response.objects.only_submitted().count() == 1
    with refused("not asked here"):
        enter(given=give(park="no", faith=["none"]))
    for n in range(19):
        enter(given=give(park="no"), sensitive={"sensitive_own.faith": "none" * (n < 7), "sensitive_consent": True})

    assert not Answer.objects.filter(question__code="faith").exists()
    assert list(SensitiveCount.objects.values_list("people", "counts")) == [(20, {"none": 8})]
    results = results_of(version.questionnaire, world.coordination)
    (side,) = results.balance.sides
    assert (side.title, side.shares[0].count, side.shares[1].count in (5, 10)) == (FAITH["text"], None, True)
    assert results_of(version.questionnaire, world.coordination, Response.objects.all()).balance.sides == []
    table = client_of(world.coordination).get(address_of(version, "questionnaire") + "respuestas.csv").getvalue()
    assert (b"park" in table, b"faith" in table) == (True, False)


def test_no_draft_keeps_it_and_every_page_that_sends_asks_it(world: Any, at: datetime) -> None:
    version, client = open_survey(world, at, [*SECTIONS, *write_long(40)]), Client()
    link = begin(client, version)
    assert "religión" not in client.get(f"{link}?pagina=1").text

    page = client.post(f"{link}?pagina=3", SAID | {"q21": "Algo", "send": "1"}, follow=True).text
    assert ("no se guardan en el borrador" in page, "religión" in page) == (True, True)
    assert not SensitiveCount.objects.exists()
    client.post(f"{link}?pagina=1", SAID | {"park": "no", "send": "1"})
    assert (Response.objects.only_submitted().count(), SensitiveCount.objects.count()) == (1, 1)


def test_is_optional_closed_and_outside_all_conditions(world: Any, at: datetime) -> None:
    for odd in ({"is_required": True}, {"kind": "long"}, {"has_other": True}):
        with refused("is only counted", "is_sensitive"):
            draft(world, at, FAITH | odd)
    with refused("anybody may answer", "is_sensitive"):
        draft(world, at, FAITH, audience="offices")
    park = SHORT[0]["questions"][0]
    for first, second, value in ((FAITH, park, "none"), (park, FAITH, "yes")):
        with refused("cannot be on a sensitive question"):
            draft(world, at, first, second | {"shown_if": {"code": first["code"], "op": "is", "value": value}})
    with refused("All its questions are sensitive"):
        worlds.publish(draft(world, at, FAITH), world, at)


def test_the_editor_points_at_one_that_is_not_marked_until_it_is(world: Any, at: datetime, client_of: Any) -> None:
    version = queries.version_in_draft(draft(world, at, FAITH | {"is_sensitive": False}, *SHORT[0]["questions"]))
    client, warning = client_of(world.coordination), "podría pedir datos personales sensibles"
    assert client.get(address_of(version, "edit")).text.count(warning) == 1
    assert (
        sum(
            warning in str(one) or "sensitive" in str(one) for one in actions.WORKFLOW.list_warnings(version, "publish")
        )
        == 1
    )

    question = version.questions.get(code="faith")
    actions.save_question(section=question.section, question=question, values=FAITH, actor=world.coordination, at=at)
    assert warning not in client.get(address_of(version, "edit")).text
    worlds.publish(version.questionnaire, world, at)
    following = actions.draft_version(questionnaire=version.questionnaire, actor=world.coordination, at=at)
    assert following.questions.get(is_sensitive=True).code == "faith"
