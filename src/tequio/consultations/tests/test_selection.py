"""A committee weighs documented proposals, and rules."""

from __future__ import annotations

from datetime import datetime
from hashlib import sha256
from types import SimpleNamespace
from typing import Any

import pytest
from django import forms
from django.urls import reverse

from tequio.consultations.selection import actions, queries
from tequio.consultations.selection.slots import list_scores_owed
from tequio.consultations.tests import worlds_proposals as worlds
from tequio.consultations.tests.worlds_proposals import STRANGER, document, propose, score, seat
from tequio.kit.policy import Denied, Refused
from tequio.record import queries as record
from tequio.tracking.tests.worlds import text_file
from tequio.web.fields import read_criteria
from tests.chance import dice

pytestmark = [pytest.mark.postgres, pytest.mark.usefixtures("that_day")]


@pytest.fixture
def sitting(world: SimpleNamespace, at: datetime) -> SimpleNamespace:
    """A committee with two dossiers, one of them of the institution of a seat."""
    call = worlds.open_call(world, at)
    committee = seat(world, call, at)
    first, token = propose(call, at, files=[text_file("El presupuesto.")])
    second, other = propose(call, at, "Talleres de oficios", actor=world.liaison)
    document(first, token, at)
    document(second, other, at)
    return SimpleNamespace(call=call, committee=committee, first=first, second=second, token=token)


def address(name: str, thing: Any) -> str:
    return reverse(f"consultations:{name}", args=["nl", thing.public_id])


def test_a_committee_begins_with_the_eleven_criteria_and_takes_more(world: Any, client_of: Any, at: datetime) -> None:
    call, staff = worlds.open_call(world, at), client_of(world.coordination)
    usual = staff.get(call.address("seat_committee")).context["form"]["criteria"].value()
    typed = {"criteria": f"{usual}\r\n\r\nCosto\t9 %", "places": "2", "seats": [world.liaison.office.public_id]}

    shown = staff.post(call.address("seat_committee"), typed, follow=True).text

    assert [one["weight"] for one in queries.committees().get().criteria] == [1] * 11 + [9]
    assert "Impacto social" in shown
    assert "Peso: 9 de 20" in shown


def test_criteria_are_read_as_they_were_written() -> None:
    chance = dice(62)
    for _try in range(300):
        names = ["".join(chance.choices("añ Z:=1%;", k=chance.randint(0, 9))) for _one in range(chance.randint(1, 5))]
        wanted = [(f"a{name}".strip(), chance.randint(1, 100)) for name in names]
        lines = [
            f" {name}{chance.choice([':', ' : ', chr(9)])}{weight}{chance.choice(['', ' %'])}"
            for name, weight in wanted
        ]
        assert read_criteria(chance.choice(["\n", "\r\n\r\n"]).join(lines)) == wanted
    for unclear in ("Objetivo 20", "Objetivo: 1,5", "Objetivo: -1"):
        with pytest.raises(forms.ValidationError):
            read_criteria(unclear)


def test_the_author_documents_with_the_private_link_alone(sitting: Any, world: Any, client_of: Any) -> None:
    url, client = reverse("consultations:write_own_dossier", args=["nl", sitting.token]), client_of(None)
    assert url in client.get(reverse("contributions:follow_up", args=[sitting.token])).text
    typed = {"seen": client.get(url).context["form"]["seen"].value(), "c1": "Para toda la colonia."}
    assert client.post(url, typed).status_code == 422

    shown = client.post(url, typed | {"c2": "Nada nuevo."}, follow=True).text

    assert "Para toda la colonia." in shown
    assert "adjunto-1" in shown
    assert client_of(world.coordination).get(address("write_dossier", sitting.first)).status_code == 403
    assert client_of(world.liaison).get(address("write_dossier", sitting.second)).status_code == 200


def test_other_criteria_lose_no_word_and_take_no_mark_meant_for_the_old(
    sitting: Any, world: Any, client_of: Any, at: datetime
) -> None:
    judge, url = client_of(world.monitoring), address("dossier", sitting.first)
    typed = {"seen": judge.get(url).context["form"]["seen"].value(), "c1": 5, "c2": 0}
    seat(world, sitting.call, at, criteria=[("Costo", 1), ("IMPACTO SOCIAL", 1)])

    refused = judge.post(url, typed)

    assert (refused.status_code, queries.sheets_in(sitting.call).count()) == (422, 0)
    assert all(words in refused.text for words in worlds.STATEMENTS.values())


def test_the_first_score_freezes_criteria_places_and_dossier(
    sitting: Any, world: Any, client: Any, at: datetime
) -> None:
    words = reverse("contributions:edit", args=[sitting.token, sitting.first.words.public_id])
    assert client.get(words).status_code == 200
    score(sitting.first, world.monitoring, at, 5, 0)

    assert client.get(words).status_code == 403
    for change in (
        {"criteria": [("Impacto social", 1), ("Innovación", 1)]},
        {"places": 2},
        {"seats": [world.liaison.office]},
    ):
        with pytest.raises(Refused):
            seat(world, sitting.call, at, **change)
    with pytest.raises(Denied):
        document(sitting.first, sitting.token, at)
    more = seat(world, sitting.call, at, seats=[world.monitoring.office, world.other_liaison.office])
    assert world.other_liaison.office in more.seats.all()


def test_only_seats_score_never_their_own_and_the_desk_says_what_is_owed(
    sitting: Any, world: Any, at: datetime
) -> None:
    for actor, proposal in (
        (world.liaison, sitting.second),
        (world.coordination, sitting.first),
        (STRANGER, sitting.first),
    ):
        with pytest.raises(Denied):
            score(proposal, actor, at, 5, 5)
    with pytest.raises(Refused):
        score(sitting.first, world.liaison, at, 6, 5)
    assert [one.url for one in list_scores_owed(world.liaison, at)] == [sitting.committee.get_absolute_url()]

    score(sitting.first, world.liaison, at, 5, 5)

    assert (len(list_scores_owed(world.liaison, at)), len(list_scores_owed(world.monitoring, at))) == (0, 1)


def test_ties_share_a_rank_and_the_last_place() -> None:
    marks = {"low": [[1, 5]], "tied": [[4, 2], [4, 4]], "best": [[5, 5]], "too": [[5, 0]]}

    rows = queries.rank_marks(marks, [3, 1], 2)

    assert [(row["proposal"], row["score"], row["rank"], row["is_selected"]) for row in rows] == [
        ("best", "100.00", 1, True),
        ("tied", "75.00", 2, True),
        ("too", "75.00", 2, True),
        ("low", "40.00", 4, False),
    ]


def test_scores_are_private_until_a_ruling_that_the_record_cites(
    sitting: Any, world: Any, client_of: Any, at: datetime
) -> None:
    committee, staff, anybody = sitting.committee, client_of(world.coordination), client_of(None)
    url, text = address("publish_ruling", committee), address("committee_text", committee)
    public = [committee.get_absolute_url(), text, "/api/v1/committees"]
    score(sitting.first, world.monitoring, at, 4, 1)
    assert staff.get(url).status_code == 403, "it is still open"
    worlds.close(world, sitting.call, at)
    assert staff.get(url).status_code == 403, "one has no score"
    score(sitting.second, world.monitoring, at, 5, 5)
    typed = {"seen": staff.get(url).context["form"]["seen"].value(), "reasons": "Sirve a más personas."}
    score(sitting.second, world.monitoring, at, 1, 1)
    stale = staff.post(url, typed)
    assert (stale.status_code, "Sirve a más personas." in stale.text) == (422, True)
    assert not any(b"65.00" in anybody.get(one).getvalue() for one in public)
    assert anybody.get(address("committee_csv", committee)).status_code == 404

    staff.post(url, typed | {"seen": stale.context["form"]["seen"].value()})

    assert all(b"65.00" in anybody.get(one).getvalue() for one in public)
    assert worlds.TITLE in anybody.get(address("committee_csv", committee)).getvalue().decode()
    (entry,) = record.of_types("consultations.committee-ruled", tenant=world.jurisdiction.urn)
    assert entry.stated.data["text"] == sha256(anybody.get(text).getvalue()).hexdigest()
    with pytest.raises(Denied):
        score(sitting.first, world.monitoring, at, 0, 0)
    with pytest.raises(Denied):
        actions.publish_ruling(committee=committee, reasons="Otra.", actor=world.coordination, at=at)


def test_what_an_office_has_yet_to_score_comes_first(sitting: Any, world: Any, client_of: Any, at: datetime) -> None:
    score(sitting.first, world.monitoring, at, 4, 3)
    shown = client_of(world.monitoring).get(address("committee", sitting.committee)).context["candidates"]
    assert shown == [sitting.second, sitting.first]
