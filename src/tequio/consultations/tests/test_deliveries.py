"""Beneficiaries confirm deliveries, and only sums are published (R143)."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from tequio.consultations.deliveries import queries, tasks
from tequio.consultations.deliveries.vocab import KEPT_DAYS, Outcome
from tequio.consultations.tests.worlds_sums import confirmed_programme
from tequio.kit import clock

pytestmark = pytest.mark.usefixtures("that_day")
CONFIRM = "/nl/entregas/confirmar/"


def test_pasted_folios_get_one_code_each_and_names_are_refused(world, at, client_of):
    programme, office = confirmed_programme(world, at, folios=1, answers=()), client_of(world.liaison)
    address = programme.url_of("add_deliveries")
    pasted = {"folios": 'Folio\r\n"f-000",\r\n\r\n=7+1\r\n =7+1 '}
    asked = office.post(address, pasted).text
    assert ("El total público será 2." in asked, programme.deliveries.count()) == (True, 1)
    assert (
        office.post(address, pasted | dict.fromkeys(re.findall(r'name="(sure_\w+)"', asked), "on")).status_code == 302
    )
    for line in ("A-1\tPersona de prueba", "Persona de prueba", "HEGG560427MVZRRL04"):
        assert office.post(address, {"folios": f"A-9\n{line}"}).status_code == 422
    assert [one.folio for one in programme.deliveries.all()] == ["F-000", "=7+1"]
    codes = office.get(programme.url_of("delivery_codes"))
    assert programme.deliveries.last().printed_code in codes.text
    assert "\n=7+1" not in codes.text
    assert "no-store" in codes["Cache-Control"]


@pytest.mark.postgres
def test_the_institution_learns_a_folio_only_if_its_holder_asks(world, at, client, client_of):
    programme, office = confirmed_programme(world, at, answers=()), client_of(world.liaison)
    silent, asking = programme.deliveries.all()[:2]
    codes = office.get(programme.url_of("delivery_codes")).text
    misread = silent.printed_code.replace("0", "O").replace("1", "l").replace("-", " ")
    assert client.post(CONFIRM, {"delivery": misread, "outcome": "none", "comment": "<b>Nunca</b>"}).status_code == 302
    client.post(CONFIRM, {"delivery": asking.code, "outcome": "partly", "wants_review": "on"})
    read = office.get(programme.url_of("delivery_comments")).text
    assert "&lt;b&gt;Nunca" in read
    assert (asking.folio in read, silent.folio in read) == (True, False)
    assert office.get(programme.url_of("delivery_codes")).text == codes
    assert "Nunca" not in client.get(programme.get_absolute_url()).text


@pytest.mark.postgres
def test_a_second_answer_contests_the_first_and_the_same_one_counts_once(world, at, client):
    programme = confirmed_programme(world, at, answers=["whole"] * 4)
    first = programme.deliveries.first()
    client.post(CONFIRM, {"delivery": first.code, "outcome": "whole"})
    assert queries.all_programmes().get().answered == 0
    client.post(CONFIRM, {"delivery": first.code, "outcome": "none"})
    assert queries.all_programmes().get().told == {"whole": 3, "disputed": 1}
    assert queries.all_programmes().get().answered == 0  # four people


@pytest.mark.slow
def test_three_who_received_nothing_are_not_told(world, at, client):
    confirmed_programme(world, at, folios=40, answers=["none"] * 3 + ["whole"] * 29)
    programme = queries.all_programmes().get()
    assert (programme.answered, queries.tell_outcome(programme, Outcome.NONE)) == (30, None)
    row = client.get(f"/api/v1/programmes/{programme.public_id}").json()
    assert (row["deliveries"], row["none"], row["whole"] in (25, 30)) == (40, None, True)


@pytest.mark.postgres
def test_a_wrong_or_late_code_is_told_and_in_time_only_the_sums_stay(world, at, client):
    programme = confirmed_programme(world, at)
    said = {"delivery": programme.deliveries.last().code, "outcome": "none", "comment": "Sigo esperando"}
    assert "Sigo esperando" in client.post(CONFIRM, said | {"delivery": "1234"}).text
    client.post(CONFIRM, said)
    with clock.frozen(at + timedelta(days=29 + KEPT_DAYS)):
        assert client.post(CONFIRM, said).status_code == 422
        tasks.forget_deliveries.call()
        assert (programme.deliveries.count(), programme.comments.count()) == (12, 1)
    with clock.frozen(at + timedelta(days=31 + KEPT_DAYS)):
        tasks.forget_deliveries.call()
    programme.refresh_from_db()
    assert (programme.deliveries.count(), programme.comments.count(), programme.answered) == (0, 0, 10)
