"""Until all ballots are in,…"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any
from zipfile import ZipFile

import pytest
from django.db import connection
from django.test import Client
from django.urls import reverse

from tequio.jobs.worker import drain
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.practices.applications.policies import can_decide_admission
from tequio.practices.juries import actions as seating
from tequio.practices.juries import urls as jury_urls
from tequio.practices.juries.models import Juror, Jury, JuryMotion, JurySeat
from tequio.practices.juries.vocab import Stage
from tequio.practices.scoring import actions, queries, urls
from tequio.practices.scoring.models import Envelope, Scorecard
from tequio.practices.tests import worlds_scoring as worlds
from tequio.practices.tests.worlds_scoring import enter, reread
from tequio.record import guard
from tequio.record.queries import entries_of, trail_of
from tequio.tlog.merkle import leaf_hash

pytestmark = [pytest.mark.slow, pytest.mark.postgres, pytest.mark.django_db]


def list_addresses(world: SimpleNamespace) -> Iterator[str]:
    """Return every address of a jury, aimed at a sealed seat and at an application that it scored."""
    known = {
        "jurisdiction": "nl",
        "public_id": world.jury.public_id,
        "seat_id": world.jury.seats.all()[2].public_id,
        "application_id": world.applications[3].public_id,
        "number": 1,
    }
    for one in (*jury_urls.urlpatterns, *urls.urlpatterns):
        if one.name not in ("form_jury", "jury_invitation"):
            yield reverse(f"practices:{one.name}", kwargs={name: known[name] for name in one.pattern.regex.groupindex})


def read_all(client: Client, url: str, *, must_open: bool) -> str:
    answer = client.get(url, follow=True)
    body = answer.getvalue()
    assert answer.status_code == 200 or not must_open, url
    if body.startswith(b"PK"):
        body = b"".join(map(ZipFile(BytesIO(body)).read, ZipFile(BytesIO(body)).namelist()))
    return body.decode(errors="replace")


@pytest.mark.one_database
def test_no_score_of_another_is_shown_or_even_read(at: datetime, mailoutbox: list[Any]) -> None:
    world = worlds.nearly_in(at)
    Scorecard.objects.filter(member__seat=world.jury.seats.all()[0]).delete()  # all that is left is of others
    hidden = [
        worlds.NOTE,
        worlds.REASON,
        "72.50",
        '"marks"',
        *(json.loads(one.text)["salt"] for one in Envelope.objects.all()),
    ]
    public = [
        world.call.get_absolute_url(),
        reverse("api:juries"),
        reverse("api:entries") + f"?subject={world.jury.urn}",
        reverse("record:feed"),
        reverse("portal:search") + "?q=evidencia",
        reverse("portal:everything"),
    ]
    private = [*list_addresses(world), world.applications[3].get_absolute_url(), reverse("portal:desk")]
    asked: list[str] = []

    with connection.execute_wrapper(lambda run, sql, *rest: (asked.append(sql), run(sql, *rest))[1]):  # type: ignore[func-returns-value]
        drain()
        seen = [one.body for one in mailoutbox]
        for client in map(enter, (world.jurors[0], world.coordination)):
            seen += [read_all(client, url, must_open=url in public) for url in (*public, *private)]
            seen.append(client.post(reverse("people:export-account")).text)
        assert queries.read_ranking(world.call) is None
    seen += [json.dumps([one.data, one.before, one.after], ensure_ascii=False) for one in trail_of(world.jury.urn)]
    seen += [bytes(one.entry).decode() for one in entries_of(world.jury.urn)]

    assert mailoutbox
    assert [word for word in hidden if word in "".join(seen)] == []
    assert [one for one in asked if "practices_envelope" in one] == []
    cards = [one for one in asked if "practices_scorecard" in one]
    assert cards
    assert all('WHERE "practices_scorecard"."member_id"' in one for one in cards)


def test_no_request_of_a_dishonest_member_or_of_the_coordination_changes_anything(at: datetime) -> None:
    world = worlds.nearly_in(at)
    sent = {
        "c1": 0,
        "c2": 0,
        "aye": 1,
        "reason": "Porque sí.",
        "for_applicant": "Mala.",
        "is_whole": "on",
        "criteria": "Otra: 1",
        "best_mark": 3,
        "email": "amiga@jurado.example",
        "institution": world.institutions.coordination.public_id,
    }
    tables: Any = (Jury, JurySeat, Juror, JuryMotion, Scorecard, Envelope)
    before = [list(one.objects.order_by("pk").values()) for one in tables]

    for who in (world.jurors[2], world.jurors[1], world.coordination):
        client = enter(who)
        let_in = [url for url in list_addresses(world) if client.post(url, sent).status_code not in (403, 405)]
        assert let_in == [world.jury.address("publish")] * (who == world.coordination)  # which it is already

    assert [list(one.objects.order_by("pk").values()) for one in tables] == before
    assert not can_decide_admission(world.coordination, world.applications[1])
    with pytest.raises(Denied):
        actions.publish_scores(call=world.call, actor=world.coordination, at=at)


def test_a_kept_form_opens_only_for_its_juror(at: datetime) -> None:
    world = worlds.scoring(at)
    client, url = enter(world.jurors[0]), world.jury.address("score", world.applications[1].public_id)
    name = re.findall(r'name="sent_once" value="([^"]+)"', client.get(url).text)[-1]
    typed = {"sent_once": name, "c1": 99, "for_jury": worlds.NOTE}
    kept_at = client.post(url, typed, headers={"Sec-Fetch-Mode": "navigate"})["Location"]

    readers = (client, enter(world.jurors[1]), enter(world.coordination), Client())
    assert [worlds.NOTE in one.get(kept_at).text for one in readers] == [True, False, False, False]


def test_an_absence_lets_neither_the_absent_nor_the_coordination_look(at: datetime) -> None:
    world = worlds.nearly_in(at)
    jury, seat = world.jury, world.jury.seats.all()[0]
    seating.note_absence(seat=seat, reason="Viajo.", actor=world.jurors[0], at=at)
    curious = [enter(world.jurors[0]), enter(world.coordination)]
    assert {one.post(jury.address("reveal")).status_code for one in curious} == {403}

    assert enter(world.jurors[1]).post(jury.address("reveal")).status_code == 302

    assert {one.get(jury.address(name)).status_code for one in curious for name in ("calibration", "seal")} == {403}
    assert not seat.member.cards.exists()


def _alter_marks(jury: Jury) -> tuple[str, str]:
    one = jury.envelopes.all()[0]
    before, one.text = one.text, one.text.replace("[4,4]", "[9,9]")
    one.save()
    return hash_text(before), hash_text(one.text)


def _alter_entry_too(jury: Jury) -> None:
    old, new = _alter_marks(jury)
    row = entries_of(jury.urn).filter(type="practices.ballot-sealed").order_by("pk")[0]
    row.entry = bytes(row.entry).replace(old.encode(), new.encode())
    row.leaf_hash = leaf_hash(row.entry)
    with guard.suspend(connection):
        row.save()


ALTERATIONS: dict[str, Callable[[Jury], Any]] = {
    "a mark": _alter_marks,
    "a mark and its entry": _alter_entry_too,
    "a ballot less": lambda jury: jury.envelopes.all()[0].delete(),
    "a ballot more": lambda jury: jury.envelopes.create(text=jury.envelopes.all()[0].text),
    "the rubric": lambda jury: Jury.objects.update(rubric=jury.rubric | {"best_mark": 9}),
    "the stage": lambda _jury: Jury.objects.update(stage=Stage.CALIBRATION),
    "an absence": lambda jury: JurySeat.objects.filter(pk=jury.seats.all()[2].pk).update(is_absent=True),
}


@pytest.mark.parametrize("what", ALTERATIONS)
def test_what_is_altered_in_the_database_keeps_them_from_opening(at: datetime, what: str) -> None:
    world = worlds.nearly_in(at)
    actions.seal_ballot(jury=world.jury, actor=world.jurors[0], at=at)
    ALTERATIONS[what](world.jury)

    with pytest.raises(Denied, match="restaur"):
        actions.reveal_ballots(jury=world.jury, actor=world.jurors[0], at=at)
    with pytest.raises(Denied):
        queries.open_count(reread(world.jury))
