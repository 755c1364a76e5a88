"""The wrong first day of a public call, and a call closed by mistake."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest

from tequio.consultations import actions, policies, queries
from tequio.consultations.tests import worlds
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import last_fact
from tests.refusals import denied, refused

DAY = timedelta(days=1)
pytestmark = [pytest.mark.django_db, pytest.mark.postgres]


def test_is_corrected_from_its_page_which_keeps_both_days(here: Any, at: datetime, client_of: Any) -> None:
    call, browser = worlds.asking(here, at, opens_on=at.date() + 9 * DAY), client_of(here.coordination)
    address, said = call.address("first_day"), {"opens_on": at.date(), "reason": "Era el 12, no el 21."}
    assert address in browser.get(call.get_absolute_url()).text
    assert client_of(here.liaison).post(address, said).status_code == 403
    past = browser.post(address, said | {"opens_on": at.date() - DAY})
    assert (past.status_code, said["reason"] in past.text) == (422, True)

    assert [browser.post(address, said).status_code for _twice in range(2)] == [302, 302]

    call.refresh_from_db()
    assert last_fact(call) == ("call-corrected", {"text": queries.write_text(call)[1], "why": hash_text(call.reason)})
    assert len(call.moves) == 1
    actions.WORKFLOW.withdraw(item=call, reason="Se repetía.", **here.by)
    call = actions.WORKFLOW.restore(item=call, reason="No.", **here.by)
    shown = client_of(None).get(call.get_absolute_url()).text
    assert ("del 21 de junio de 2023 al 12 de junio de 2023" in shown, call.moves[0]["reason"] in shown) == (True, True)
    worlds.answer(here, call, at)


def test_is_put_off_while_nobody_has_taken_part(here: Any, at: datetime) -> None:
    by = {"consultation": worlds.asking(here, at), "reason": "Abrió antes.", **here.by}
    for wrong in (at.date() - DAY, at.date() + 31 * DAY):
        with refused("can be any from", "opens_on"):
            actions.correct_first_day(opens_on=wrong, **by)

    call = actions.correct_first_day(opens_on=at.date() + 3 * DAY, **by)

    assert [bool(policies.can_take_part(call, at + n * DAY)) for n in (2, 3)] == [False, True]


def test_never_shuts_out_those_who_took_part(here: Any, at: datetime, client_of: Any) -> None:
    call = worlds.asking(here, at, opens_on=at.date() - 365 * DAY)
    worlds.answer(here, call, at)
    by = {"consultation": call, "reason": "Era este año.", "actor": here.coordination, "at": at + 5 * DAY}
    with refused("can be any from", "opens_on"):
        actions.correct_first_day(opens_on=at.date() + DAY, **by)

    assert actions.correct_first_day(opens_on=at.date(), **by).opens_on == at.date()

    with denied("Its first day stays"):
        actions.correct_first_day(opens_on=at.date() + DAY, **by)
    shown = client_of(here.coordination).get(call.get_absolute_url()).text
    assert (call.address("first_day") in shown, "Su primer día se queda" in shown) == (False, True)


def test_what_was_closed_by_mistake_says_so_everywhere_and_opens_again(here: Any, at: datetime, client_of: Any) -> None:
    call, browser, stranger = worlds.asking(here, at), client_of(here.coordination), client_of(None)
    page, survey, again = call.get_absolute_url(), call.questionnaire.get_absolute_url(), "Reabrir la consulta"
    assert (again in browser.get(page).text, "<span>Abierto</span>" in stranger.get(survey).text) == (False, True)
    assert "Solo se puede reabrir" in browser.get(call.address("close")).text

    browser.post(call.address("close"), {"reason": "Era otra."})

    assert not any("<span>Abierto</span>" in browser.get(one).text for one in (survey, f"{survey}resultados/"))
    assert all(again in browser.get(one).text for one in (page, call.address("extend")))
    browser.post(call.address("extend"), {"closes_on": at.date() + 5 * DAY, "reason": "Se cerró por error."})
    assert "<span>Abierto</span>" in stranger.get(survey).text
