"""An evidence pack holds what is public and nothing else, and other programs verify it."""

from __future__ import annotations

import json
import random
import subprocess
import zipfile
from base64 import b85encode
from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import page
import pytest
from django.test import Client
from django.utils.translation import get_language
from lxml import html

from tequio.consultations.tests import worlds as calls
from tequio.contributions.tests import worlds as talk
from tequio.files.models import File
from tequio.forum.acts import actions as acts
from tequio.forum.floor import actions as floor
from tequio.forum.sessions import actions as sessions
from tequio.forum.tests import worlds as forum
from tequio.forum.tests import worlds_acts, worlds_floor
from tequio.forum.tests.worlds_governance import draft_rules, enact_rules
from tequio.kit import clock
from tequio.paper.pdf import read_pages
from tequio.plans import actions as plans
from tequio.plans.models import Milestone
from tequio.plans.tests import worlds as planned
from tequio.record import keeper as log
from tequio.reports.proofs import views
from tequio.reports.proofs.vocab import SHELF
from tequio.reports.tests import worlds
from tequio.tlog import verify
from tequio.tracking.tests import worlds as steps
from tequio.web import keeper
from tests.archival import find_faults

AT = datetime(2023, 3, 1, 18, tzinfo=UTC)
LATER = AT + timedelta(days=20)
PACK = "/nl/requisitos-minimos/evidencia.zip"
SECRET = "canario"


@pytest.fixture
def world(db: None) -> SimpleNamespace:
    return planned.drafts(AT)


def download(client: Client, **asked: str) -> bytes:
    with clock.frozen(LATER):
        answer = client.get(PACK, asked)
    assert (answer.status_code, answer["Cache-Control"]) == (200, "no-store")
    return answer.getvalue()


def read_all(pack: bytes) -> dict[str, str]:
    """Return the words of each file, also of those in the ZIPs within."""
    found = {}
    with zipfile.ZipFile(BytesIO(pack)) as opened:
        for name in opened.namelist():
            content = opened.read(name)
            if name.endswith(".zip"):
                found |= {f"{name}/{inner}": words for inner, words in read_all(content).items()}
            else:
                found[name] = " ".join(read_pages(BytesIO(content))) if name.endswith(".pdf") else content.decode()
    return found


def prove(world: Any, words: str, **more: Any) -> Any:
    leaf = Milestone.objects.filter(commitment=world.lab).first()
    return steps.hand_in(leaf, world.liaison, LATER, upload=steps.text_file(words), **more)


def plant_secrets(world: Any) -> Any:
    """Tell a year with something private beside each public thing; return a comment that is public."""
    board = forum.secretariat(world, AT, seats=5)
    enact_rules(board, AT)
    draft_rules(board, AT, title=SECRET)
    plans.open_review(thing=world.plan, closes_on=(AT + timedelta(days=15)).date(), actor=world.coordination, at=AT)
    said = {"kind": "comment", "purpose": "review"}
    shown, _token = talk.ask(world, world.plan, AT, text="Falta el agua.", email=f"{SECRET}@nl.example", **said)
    talk.answer(shown, world.coordination, AT, ruling="viable")
    talk.hide(talk.ask(world, world.plan, AT, text=SECRET, name=SECRET, **said)[0], world.coordination, AT)
    calls.draft(world, AT, title=SECRET)
    calls.answer(world, calls.asking(world, AT), AT, text=SECRET)

    session = worlds_floor.opened(board, AT, present=4, mode="both", remote_url=f"https://sala.example/{SECRET}")
    by = worlds_floor.noting(board, session, AT)
    papers = [sessions.add_paper(title="Anexo", upload=worlds_acts.upload(one), **by) for one in ("Lo hecho.", SECRET)]
    floor.take_agreement(values={"text": "Se toma nota."}, papers=papers, **by)
    File.objects.filter(pk=papers[1].file_id).update(is_private=True)
    acts.freeze_act(**worlds_floor.noting(board, worlds_acts.close(board, session, AT), AT))

    planned.publish(world, LATER)
    planned.plan(world, LATER, name=SECRET)
    world.lab.refresh_from_db()
    worlds.write(world, worlds.begin(world, LATER), LATER, presentation=SECRET)
    prove(world, f"{SECRET} sin revisar", title=SECRET)
    steps.give_back(prove(world, f"{SECRET} devuelto", title=SECRET), world.coordination, LATER, SECRET)
    pieces = [prove(world, one) for one in ("La minuta de la mesa.", f"{SECRET} con datos")]
    for piece in pieces:
        steps.accept(piece, world.coordination, LATER)
    File.objects.filter(pk=pieces[1].file_id).update(is_private=True)
    return shown


@pytest.mark.slow
@pytest.mark.postgres
def test_a_pack_is_verified_offline_and_holds_nothing_private(
    world: Any, client: Client, settings: Any, tmp_path: Path
) -> None:
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.LOG_ORIGIN = tmp_path / "log", tmp_path / "keys", "log.example/b"
    comment = plant_secrets(world)
    log.settle()
    pack, folder = download(client, idioma="en"), tmp_path / "pack"
    zipfile.ZipFile(BytesIO(pack)).extractall(folder)
    held = read_all(pack)

    assert [name for name, words in held.items() if SECRET in f"{name} {words}".lower()] == []
    for where, words in (
        ("1.1-space/01a", "ordinaria"),
        ("1.1-space/01b", "Lo hecho."),
        ("1.1-rules/01a", "Versión 1"),
        ("2.2-repository/", "La minuta de la mesa."),
        ("4.1-response/", "Falta el agua."),
    ):
        assert any(words in text for name, text in held.items() if name.startswith(where)), where
    client.force_login(world.coordination.user)
    assert download(client, idioma="en") == pack

    checked = subprocess.run(["sha256sum", "-c", "SHA256SUMS"], cwd=folder, capture_output=True, check=True)
    assert len(checked.stdout.splitlines()) == sum(one.is_file() for one in folder.rglob("*")) - 1
    assert verify.verify_path(folder / "record.zip").exit_code == 0
    assert all(words in held["index.html"] for words in ("NOT PROVEN", "not in this bundle", "grep ^"))
    (minutes,) = (one for one in folder.glob("2.2-repository/*.txt") if "La minuta de la mesa." in one.read_text())
    digest = next(line[:64] for line in held["SHA256SUMS"].splitlines() if line.endswith(minutes.name))
    assert any(digest in text for name, text in held.items() if name.startswith("record.zip/entries/"))
    size = held["record.zip/checkpoint"].splitlines()[1]
    assert all(f"log.example/b had {size} entries" in held[name] for name in ("index.html", "index.pdf"))
    assert find_faults((folder / "index.pdf").read_bytes(), page.ValidationProfile.PDF_UA_1) == []
    assert len(pages := [*folder.rglob("index.html")]) == 18
    for one in pages:
        links = html.fromstring(one.read_bytes()).xpath("//@href[not(starts-with(., 'http') or starts-with(., '#'))]")
        assert all((one.parent / link).is_file() for link in links)

    talk.hide(comment, world.coordination, LATER)
    assert not any("Falta el agua." in one for one in read_all(download(client, requisito="response")).values())
    assert [one.name for one in keeper.find_shelf(SHELF).iterdir() if one.suffix != ".lock"] == []


@pytest.mark.slow
def test_what_does_not_fit_a_limit_is_listed_with_its_address(world: Any, client: Client) -> None:
    planned.publish(world, AT)
    noise = b85encode(random.Random(1).randbytes(900_000)).decode().translate(dict.fromkeys(b"0123456789@", " "))
    pieces = [prove(world, one, title="<b>Ruido</b>") for one in (noise[:500_000], noise[500_000:])]
    for piece in pieces:
        steps.accept(piece, world.coordination, LATER)

    pack = download(client, requisito="repository", mb="1", idioma="es")
    held = read_all(pack)

    assert len(pack) <= 1_000_000
    assert [one["key"] for one in json.loads(held["requirements.json"])["requirements"]] == ["repository"]
    assert {name.partition("/")[0] for name in held if "/" in name} == {"2.2-repository"}
    assert [words in held.values() for words in (noise[:500_000], noise[500_000:])] == [False, True]
    left_out = html.fromstring(held["index.html"]).xpath("string(//main/ul[last()])")
    assert f"{pieces[0].file.get_absolute_url()} 500 kB · No cabe." in left_out
    assert "aún no tiene nada de estas pruebas" in held["index.html"]
    assert "<b>" not in held["index.html"]


def test_strangers_take_turns_and_leave_the_offices_theirs(world: Any, client: Client, monkeypatch: Any) -> None:
    monkeypatch.setattr(views, "MOST_PACKS", 0)
    assert client.get(PACK).status_code == 429
    with keeper.take_turn(SHELF, is_office=False):
        assert (client.get(PACK).status_code, client.get(PACK)["Retry-After"]) == (503, "5")
        client.force_login(world.liaison.user)
        assert download(client, requisito="rules")

    asked = ({"mb": "0"}, {"mb": "101"}, {"idioma": "xx"}, {"requisito": "../nada"})
    assert [client.get(PACK, one).status_code for one in asked] == [400, 400, 400, 404]


def test_the_board_leads_to_it_and_crawlers_do_not_follow(world: Any, client: Client) -> None:
    assert f'href="{PACK}?idioma=en"' in client.get("/nl/requisitos-minimos/").text
    assert "Disallow: /*/requisitos-minimos/evidencia.zip" in client.get("/robots.txt").text


@pytest.mark.slow
def test_an_added_language_has_its_own_pack_and_takes_no_other(
    world: Any, client: Client, settings: Any, monkeypatch: Any
) -> None:
    settings.LANGUAGES = [*settings.LANGUAGES, ("es-co", "Colombia"), ("en-gb", "British"), ("nah", "Nāhuatl")]
    monkeypatch.setattr(views, "write_pack", lambda _board, file, **_how: file.write(get_language().encode()))
    spoken = {"es": "es-mx", "es-ar": "es-mx", "es_CO": "es-co", "en": "en", "en-gb": "en-gb", "nah": "nah"}

    assert {asked: download(client, idioma=asked).decode() for asked in spoken} == spoken
    assert download(client) == b"es-mx"
    assert client.get(PACK, {"idioma": "na"}).status_code == 400
    answer = client.get(PACK, {"idioma": "nah"})
    assert (answer.getvalue(), "-nah.zip" in answer["Content-Disposition"]) == (b"nah", True)
