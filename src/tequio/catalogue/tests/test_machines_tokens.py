"""A program sends files with a token, learns what was found, and may have clean ones published."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import serializers
from django.test import Client

from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.machines import actions, queries
from tequio.catalogue.machines.models import Token
from tequio.catalogue.machines.vocab import MOST_TOKENS, Fetched, Outcome
from tequio.catalogue.models import Dataset
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_machines import make_program, ready_to_send
from tequio.catalogue.uploads.models import Upload
from tequio.files import queries as files
from tequio.jobs import worker
from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.people.models import Tenure, User

MORE = worlds.REQUESTS + "A-007,2023-05-09,Salud,Hombre,3\n"
STILL_MORE = MORE + "A-008,2023-05-10,Salud,Mujer,5\n"


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path) -> SimpleNamespace:
    return ready_to_send(settings, tmp_path, is_published=True)


def put(world: SimpleNamespace, program: Client, text: str = MORE) -> Any:
    return program.put(f"{world.at}archivo/datos.csv", text.encode())


def send(world: SimpleNamespace, program: Client, text: str = MORE) -> dict[str, Any]:
    url = put(world, program, text)["Location"]
    worker.drain()
    return program.get(url).json()


def test_a_token_is_shown_once_kept_as_a_hash_and_revoked(world) -> None:
    url = f"{world.at}automatico/"

    shown = world.browser.post(f"{url}token/", {"name": "<b>Nocturna"})

    (secret,) = set(re.findall(r"tequio_[\w-]{43}", shown.text))
    program, listed = Client(headers={"Authorization": f"Bearer {secret}"}), world.browser.get(url).text
    assert "no-store" in shown["Cache-Control"]
    assert secret not in listed + serializers.serialize("json", Token.objects.all())
    assert ("Aún no se usa" in listed, "&lt;b&gt;Nocturna" in listed) == (True, True)
    assert (put(world, program).status_code, Upload.objects.get().office) == (201, world.liaison.handle)
    assert "Último uso" in world.browser.get(url).text
    world.browser.post(f"{url}token/{Token.objects.get().public_id}/revocar/")
    refused = put(world, program)
    assert (refused.status_code, refused["WWW-Authenticate"]) == (401, "Bearer")


def test_a_token_opens_one_dataset_and_its_own_uploads(world) -> None:
    program, other = make_program(world), worlds.draft(world, now(), title="Otro")

    assert program.put(f"/nl/datos/{other.public_id}/archivo/a.csv", b"a\n1\n").status_code == 401
    assert make_program(world).get(put(world, program)["Location"]).status_code == 404
    assert program.get(f"{world.at}automatico/").status_code == 302
    for _ in range(MOST_TOKENS - 2):
        make_program(world)
    with pytest.raises(Refused):
        make_program(world)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("end", ["tenure", "account", "dataset"])
def test_a_token_dies_with_what_it_stands_on(world, end: str) -> None:
    program = make_program(world)

    if end == "tenure":
        Tenure.objects.filter(user=world.liaison.user).update(ends_on=now().date() - timedelta(days=2))
    elif end == "account":
        User.objects.filter(pk=world.liaison.user.pk).update(is_active=False)
    else:
        Dataset.objects.update(state="withdrawn")

    assert (put(world, program).status_code, Upload.objects.count()) == (403 if end == "dataset" else 401, 0)


@pytest.mark.slow
def test_clean_files_are_published_by_themselves_in_their_order(world) -> None:
    program = make_program(world, publishes=True)
    first = put(world, program)["Location"]

    state = send(world, program, STILL_MORE)

    assert program.get(first).json()["version"].endswith("/v2/")
    assert (state["stage"], state["rows"], state["changes"]["added"]) == ("published", 8, 1)
    assert Dataset.objects.get().current.get_absolute_url() == state["version"].removeprefix("http://testserver")


@pytest.mark.slow
def test_what_is_not_clean_waits_and_says_why(world) -> None:
    program = make_program(world, publishes=True)

    many = "".join(f"B-{number:03},2023-05-09,Salud,Hombre,3\n" for number in range(200))
    faulty = send(world, program, MORE.replace("2023-05-09", "2023-02-31") + many)
    reshaped = send(world, program, MORE.replace("dias", "plazo"))
    unread = send(world, program, "<svg xmlns='http://www.w3.org/2000/svg'/>")

    (error,) = [one for one in faulty["findings"] if one["severity"] == "error"]
    assert (faulty["stage"], error["column"], error["rows"], bool(error["text"])) == ("ready", "fecha", [8], True)
    assert (reshaped["stage"], reshaped["changes"]["columns_added"]) == ("ready", ["plazo"])
    assert (unread["stage"], bool(unread["obstacle"])) == ("refused", True)
    assert Dataset.objects.get().current.number == 1


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("why", ["not asked", "revoked", "obstacle", "withdrawn"])
def test_a_clean_file_waits_too(world, why: str) -> None:
    program = make_program(world, publishes=why != "not asked")
    by: dict[str, Any] = {"actor": world.liaison, "at": now()}
    put(world, program, STILL_MORE)

    if why == "revoked":
        actions.revoke_token(token=Token.objects.get(), **by)
    elif why == "obstacle":
        Dataset.objects.update(by_sex="")
    elif why == "withdrawn":
        withdraw_version(version=worlds.publish(world, world.dataset, now(), MORE), reason="Errores", **by)
    worker.drain()

    assert (Upload.objects.get().stage, Upload.objects.get().is_clean) == ("ready", True)


@pytest.mark.slow
@pytest.mark.postgres
def test_of_an_address_only_the_newest_file_waits(world) -> None:
    by: dict[str, Any] = {"actor": world.liaison, "at": now()}

    for text, publishes in ((MORE, False), (STILL_MORE, False), (STILL_MORE.replace("A-008", "A-009"), True)):
        actions.set_source(dataset=world.dataset, url="https://datos.example/a", hours=1, publishes=publishes, **by)
        with files.open_incoming() as come:
            come.write(text.encode())
            come.settle()
            fetched = Fetched(Outcome.NEW, come.path, come.sha256, "datos.csv")
            actions.keep_fetch(source=queries.sources().get(), fetched=fetched, **by)
        worker.drain()

    assert [one.stage for one in Upload.objects.all()] == ["published", "replaced", "cancelled"]
