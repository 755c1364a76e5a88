"""Whoever wrote something edits it in the open, until anything rests on it."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest
from django.urls import reverse

from tequio.contributions import actions, queries
from tequio.contributions.tests import worlds
from tequio.kit.policy import Denied
from tequio.people import actions as people
from tequio.record import queries as record
from tequio.record.vocab import Basis

pytestmark = pytest.mark.postgres
TYPO, MENDED = "¿Y el trasnporte? ¿Y los datos?", "¿Y el transporte? ¿Y los datos?"


def edit(one, token, at, text=MENDED, actor=worlds.STRANGER):
    return actions.edit_contribution(contribution=one, token=token, text=text, actor=actor, at=at)


def test_it_is_edited_from_its_private_page_and_marked_for_everybody(world, client, at) -> None:
    one, token = worlds.ask(world, world.leaf, at, text=TYPO)
    url = reverse("contributions:edit", args=[token, one.public_id])

    assert url in client.get(reverse("contributions:follow_up", args=[token])).text
    assert TYPO in client.get(url).text
    assert client.post(url, {"text": MENDED}).status_code == 302

    one.refresh_from_db()
    shown = client.get(one.get_absolute_url()).text
    assert MENDED in shown
    assert "trasnporte" not in shown
    assert reverse("record:entry", args=[one.edit]) in shown
    assert queries.disclosable_values([str(one.fact), str(one.edit)]) == {str(one.fact): set(), str(one.edit): {"text"}}
    assert b"porte" not in bytes(record.entry(str(one.edit)).entry)
    assert edit(one, token, at).edit == one.edit


def test_nobody_else_edits_it(world, client, at) -> None:
    one, _token = worlds.ask(world, world.leaf, at)
    _other, token = worlds.ask(world, world.leaf, at)

    assert client.get(reverse("contributions:edit", args=[token, one.public_id])).status_code == 404
    assert client.get(reverse("contributions:edit_mine", args=[one.public_id])).status_code == 404
    with pytest.raises(Denied):
        edit(one, token, at, actor=world.coordination)


@pytest.mark.parametrize("rest", ["answer", "split", "assign", "hide", "restore", "erase"])
def test_words_on_which_something_rests_stay(world, client, at, rest) -> None:
    one, token = worlds.ask(world, world.leaf, at, text=TYPO)
    by, url = {"actor": world.coordination, "at": at}, reverse("contributions:edit", args=[token, one.public_id])
    if rest == "answer":
        worlds.answer(one, world.coordination, at)
    elif rest == "split":
        actions.separate_points(contribution=one, texts=["¿Y el trasnporte?", "¿Y los datos?"], **by)
    elif rest == "assign":
        one.points.update(assignee=world.institutions.culture)
    elif rest == "erase":
        actions.erase_contribution(contribution=one, token=token, keeps_text=False, **by)
    else:
        worlds.hide(one, world.coordination, at)
    if rest == "restore":
        actions.restore_contribution(contribution=one, **by)

    assert url not in client.get(reverse("contributions:follow_up", args=[token])).text
    assert client.get(url).status_code == 403
    refused = client.post(url, {"text": MENDED})
    assert (refused.status_code, MENDED in refused.text) == (422, True)
    with pytest.raises(Denied):
        edit(one, token, at)


def test_in_a_review_an_account_edits_it_until_the_last_day(world, client_of, at) -> None:
    about = {"thing": world.lab.urn, "subject": world.lab.urn, "jurisdiction": world.jurisdiction}
    thread = actions.open_thread(**about, deadline=at.date(), actor=world.coordination, at=at)
    one, token = worlds.ask(world, world.lab, at, purpose="review", actor=world.citizen)
    client, url = client_of(world.citizen), reverse("contributions:edit_mine", args=[one.public_id])
    mine = reverse("contributions:my_voice", args=[thread.public_id])

    assert url in client.get(mine).text
    assert client.post(url, {"text": MENDED})["Location"] == mine
    assert "editado" in client.get(thread.matrix_url, headers={"accept-language": "es-mx"}).text
    with pytest.raises(Denied):
        edit(one, token, at + timedelta(days=1), text="Otra cosa, fuera de plazo.")


@pytest.mark.parametrize("asked", ["author", 0, 1, 2])
def test_erasing_any_wording_erases_all(world, at, asked) -> None:
    one, token = worlds.ask(world, world.leaf, at, text=TYPO)
    other, its_token = worlds.ask(world, world.leaf, at, text="Otra.")
    edit(other, its_token, at, text="Otra más.")
    entries = [one.fact, edit(one, token, at, text="¿Y el tranporte?").edit, edit(one, token, at).edit]

    if asked == "author":
        actions.erase_contribution(contribution=one, token=token, keeps_text=False, actor=worlds.STRANGER, at=at)
    else:
        people.erase_entry(event_id=entries[asked], basis=Basis.values[0], actor=world.coordination, at=at)

    one.refresh_from_db()
    assert (one.state, one.text) == ("withdrawn", "")
    assert set(record.entries_of(world.lab.urn).values_list("withheld__value", flat=True)) - {None} == {
        "",
        "Otra.",
        "Otra más.",
    }


@pytest.mark.parametrize("purpose", ["talk", "review"])
def test_whoever_answers_words_that_changed_meanwhile_reads_them_first(world, client_of, at, purpose) -> None:
    about = {"thing": world.lab.urn, "subject": world.lab.urn, "jurisdiction": world.jurisdiction}
    thread = actions.open_thread(**about, deadline=None, actor=world.coordination, at=at)
    (one, token), desk = worlds.ask(world, world.lab, at, purpose=purpose), client_of(world.coordination)
    page = url = f"{thread.matrix_url}puntos/{one.public_id}-1/"
    if purpose == "talk":
        page, url = one.get_absolute_url(), f"{one.get_absolute_url()}puntos/1/"

    def answer(shown: str):
        prefix, read = re.findall(r'name="([\w-]*)words_read" value="([^"]+)"', shown)[0]
        return desk.post(url, {f"{prefix}ruling": "answered", f"{prefix}text": "Que sí.", f"{prefix}words_read": read})

    before = desk.get(page).text
    edit(one, token, at)
    stopped = answer(before)

    assert (stopped.status_code, MENDED in stopped.text, "Que sí." in stopped.text) == (422, True, True)
    assert answer(stopped.text).status_code == 302
