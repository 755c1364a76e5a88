"""Official accounts and appearances in the media."""

from __future__ import annotations

import json
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from django.template.loader import render_to_string
from django.urls import reverse

from tequio.kit.policy import Held, Refused
from tequio.outreach.accounts.models import Handle
from tequio.outreach.accounts.words import read_handle
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.demo import TELLERS
from tequio.outreach.inbox.models import Message, ReplyTally
from tequio.outreach.media.models import Appearance
from tequio.outreach.tests.worlds import browse
from tequio.people.tests.worlds_electoral import period, sign
from tequio.plans.tests import worlds
from tequio.tracking.queries.counts import counters
from tests.chance import dice

pytestmark = pytest.mark.postgres


@pytest.mark.parametrize(
    ("written", "chosen", "read"),
    [
        (" @CongresoGto ", "x", ("x", "@CongresoGto", "https://x.com/CongresoGto")),
        ("HTTP://Mobile.Twitter.com/CongresoGto/status/1?s=20", "", ("x", "@CongresoGto", "https://x.com/CongresoGto")),
        ("youtube.com/@canal/videos", "", ("youtube", "@canal", "https://www.youtube.com/@canal")),
        (
            "fb.com/profile.php?ref=a&id=12",
            "",
            ("facebook", "fb.com/profile.php?id=12", "https://fb.com/profile.php?id=12"),
        ),
        ("LAB León", "facebook", ("facebook", "LAB León", "")),
        ("@LABLeón_", "x", ("x", "@LABLeón_", "")),
    ],
)
def test_an_account_is_read_as_people_write_it(written: str, chosen: str, read: tuple[str, ...]) -> None:
    assert read_handle(written, chosen) == read


@pytest.mark.parametrize(
    ("written", "chosen"),
    [
        ("linkedin.com/in/alguien", ""),
        ("instagram.com/p/abc", ""),
        ("x.com", "x"),
        ("@sin_red", ""),
        ("notx.com/a", "x"),
        ("javascript://x.com/a", ""),
    ],
)
def test_persons_posts_and_other_sites_are_refused(written: str, chosen: str) -> None:
    with pytest.raises(Refused):
        read_handle(written, chosen)


def test_reading_an_account_again_changes_nothing() -> None:
    chance, read = dice(174), []
    pieces = [
        "https://",
        "www.",
        "x.com/",
        "youtube.com/",
        "a.example/",
        "@",
        "/",
        "pages",
        "ñ",
        "%20",
        "?id=1",
        "[",
        " ",
        "a",
    ]
    for _turn in range(3000):
        with suppress(Refused):
            read.append(read_handle("".join(chance.choices(pieces, k=4)), chance.choice(["", "x"])))
    assert len(read) > 300
    assert [read_handle(name, network) for network, name, _address in read] == read


def test_an_account_stands_on_the_pages_of_its_institution_and_its_axis(db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    body, client, url = (
        world.institutions.culture,
        browse(world.coordination),
        reverse("outreach:draft_handle", args=["nl"]),
    )
    typed = {"name": "https://x.com/Ejemplo?s=1", "institution": body.pk, "commitment": world.lab.pk}

    def find_it() -> list[bool]:
        return ["@Ejemplo" in browse().get(one.get_absolute_url()).text for one in (body, world.lab)]

    assert client.post(url, typed).status_code == 422
    assert client.post(url, typed | {"is_institutional": "on"}).status_code == 302
    assert "ya está" in client.post(url, typed | {"is_institutional": "on", "name": "ejemplo", "network": "x"}).text
    assert find_it() == [False, False]
    client.post(Handle.objects.get().address("publish_item"))
    assert find_it() == [True, True]


def test_an_indicator_is_offered_each_appearance_of_its_period_once(db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    told, who = (
        {"title": "Abren datos", "outlet": "Diario", "commitment": world.lab.title},
        {"actor": world.coordination, "at": at},
    )
    for days in (0, 1, 40):
        TELLERS["appearance"](world.plan, told, who | {"at": at - timedelta(days=days)})
    with pytest.raises(Refused, match="ya está"):
        TELLERS["appearance"](world.plan, told | {"outlet": "DIARIO"}, who)

    def offer() -> str:
        counted = [one for some in counters.ask(world.lab, at.date() - timedelta(days=9), at.date()) for one in some]
        return render_to_string("tracking/_counted.html", {"counted": counted})

    assert "Apariciones en medios: 2\n" in offer()
    WORKFLOW.withdraw(item=Appearance.objects.earliest("pk"), reason="Otro tema.", **who)
    assert "Apariciones en medios: 1\n" in offer()


def test_a_headline_is_not_repeated_during_an_electoral_period_without_a_sign_off(db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    period(world, at, at.date(), at.date())
    who = {"actor": world.coordination, "at": at}
    values = {"title": "El mejor gobierno", "outlet": "Diario", "appeared_on": at.date()}
    item = WORKFLOW.draft(kind=Appearance, jurisdiction=world.jurisdiction, values=values, **who)

    with pytest.raises(Held) as held:
        WORKFLOW.publish(item=item, **who)
    held.value.note()

    assert not Appearance.objects.get().is_public
    assert sign(world, item.urn, at)
    assert WORKFLOW.publish(item=item, **who).is_public


@pytest.mark.slow
def test_the_demo_has_the_accounts_of_the_axes_and_says_what_it_invents(db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    demo = Path(__file__).parents[4] / "demo"
    here = {"institution": world.institutions.culture.name, "commitment": world.lab.title}
    for _day, _who, teller, told in json.loads((demo / "inbox/guanajuato.json").read_text("utf-8")):
        assert all(f'"{told[name]}"' in (demo / "guanajuato.json").read_text("utf-8") for name in here if name in told)
        TELLERS[teller](world.plan, told | here, {"actor": world.coordination, "at": at})
    assert sorted(one.name for one in Handle.objects.all()) == ["@CongresoGto", "@CongresoGto", "@LABLeón_", "LAB León"]
    for _day, _who, teller, told in json.loads((demo / "inbox/ejemplo.json").read_text("utf-8")):
        TELLERS[teller](world.plan, told | here, {"actor": world.coordination, "at": at})
    assert (
        Message.objects.filter(author__contains="inventada").count() == ReplyTally.objects.get(month="").received == 8
    )
