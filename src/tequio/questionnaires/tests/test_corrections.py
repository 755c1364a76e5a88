"""An institution corrects what it sent."""

from __future__ import annotations

from typing import Any

import pytest
from django.urls import reverse

from tequio.questionnaires import actions, queries
from tequio.questionnaires.models import Response
from tequio.questionnaires.tests import worlds
from tequio.record import queries as record
from tests.refusals import denied, refused


@pytest.mark.slow
@pytest.mark.parametrize("is_public", [True, False])
def test_a_wrong_figure_is_sent_anew_and_counts_once(
    world: Any, that_day: Any, client_of: Any, is_public: bool
) -> None:
    asked, by = worlds.questionnaire(world, that_day, is_public=is_public), {"actor": world.liaison, "at": that_day}
    first = worlds.begin(worlds.publish(asked, world, that_day), world.liaison, that_day)
    first = actions.submit_response(
        response=worlds.save(first, world.liaison, that_day, trained="120", name="Lee"), **by
    )
    url, liaison = reverse("questionnaires:correct", args=["nl", first.public_id]), client_of(world.liaison)
    assert url in liaison.get(first.get_absolute_url()).text
    assert client_of(world.coordination).get(url).status_code == 403

    copy = liaison.post(url, {"reason": "Un cero."}).url
    assert liaison.post(url, {"reason": "Sobraba un cero."}).url == copy
    assert list(queries.responses_of(asked, world.coordination)) == [first]
    with refused("No answer changed"):
        actions.submit_response(response=Response.objects.get(corrects=first), **by)
    liaison.post(copy, {"step.only": "trained", "trained": "12", "send": "1"})

    [second] = queries.responses_of(asked, world.coordination)
    assert [one.answer_value for one in queries.answers_of(second)] == ["Lee", 12]
    assert Response.objects.get(pk=first.pk).sha256 == first.sha256 != second.sha256
    reader = client_of(None if is_public else world.coordination)
    assert all(said in reader.get(first.get_absolute_url()).text for said in ("120", "Sobraba un cero.", copy))
    assert first.get_absolute_url() in reader.get(copy).text
    assert record.entries_of(asked.urn).filter(type="questionnaires.response-corrected").count() == is_public
    shown = client_of(None).get(asked.get_absolute_url()).text
    assert ("1 respuesta fue corregida" in shown, "duplicado" in shown) == (True, False)
    chief, listed = client_of(world.coordination), reverse("questionnaires:received", args=["nl", asked.public_id])
    told = chief.get(listed, {"ver": "corregidas"}).context
    assert (told["counts"]["merged"], told["counts"]["corrected"]) == (0, 1)
    assert (list(told["shown"]), list(told["merges"])) == ([first], [])
    assert not chief.get(listed, {"ver": "fusionadas"}).context["shown"]
    with denied("not corrected here"):
        actions.begin_correction(response=first, reason="Otra vez.", **by)
    actions.close_questionnaire(questionnaire=asked, actor=world.coordination, at=that_day)
    with denied("takes no answers"):
        actions.begin_correction(response=second, reason="Tarde.", **by)
