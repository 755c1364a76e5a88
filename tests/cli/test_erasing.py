"""Somebody is erased, by `tequio record erase` or by herself, and stays erased when an older backup returns."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cli.installation import Installation, installation

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

# Somebody asks about a public commitment; the worker indexes what she wrote. Prints the id of the entry.
ASKED = """
from tequio.contributions import actions
from tequio.people.queries import Visitor
from tequio.plans.models import Commitment
from tequio.record.tasks import deliver
lab = Commitment.objects.select_related("plan__jurisdiction").earliest("pk")
made, _token = actions.submit_contribution(
    thing=lab.urn, jurisdiction=lab.plan.jurisdiction, kind="question", name="Quetzalli",
    text="Soy partera en Xilotepetl: ¿cuándo publican los horarios?", email="quetzalli@example.org",
    actor=Visitor(), at=at,
)
while deliver(): pass
print(made.fact)
"""
WORK = "from tequio.record.tasks import deliver\nwhile deliver(): pass\n"
# Every table with her words, also those in which an index keeps its own.
FOUND = """
from django.db import connection
for table in connection.introspection.table_names():
    with connection.cursor() as cursor:
        cursor.execute(f'SELECT * FROM "{table}"')
        said = " ".join(
            bytes(value).decode("utf-8", "replace") if isinstance(value, (bytes, memoryview)) else str(value)
            for row in cursor.fetchall() for value in row
        ).lower()
    if "quetzalli" in said or "xilotepetl" in said:
        print(table)
"""
NOBODY = ""
# Two people take part in six ways each.
TOOK_PART = """
from tequio.contributions.tests.worlds import ask
from tequio.gatherings.tests import worlds_forum as forums
from tequio.lab.initiatives.models import Initiative
from tequio.lab.tests import worlds as lab
from tequio.notices.actions import follow
from tequio.people.queries import Visitor
from tequio.people.tests.worlds import account
from tequio.plans.tests.worlds import nuevo_leon
from tequio.practices.tests import worlds as calls
from tequio.tracking.tests.worlds import text_file
world = nuevo_leon(at)
seating, call = forums.offer(world, forums.forum(world, at), at), calls.published(world, at)
for name in ("quetzalli", "yoloxochitl"):
    her = Visitor(account(address := f"{name}@example.org", at))
    ask(world, world.lab, at, text=f"Soy {name}: ¿cuándo?", name=name, email=address, files=[text_file(name)])
    forums.register(seating, at, 1, name=name, email=address)
    follow(subject=world.lab.urn, rhythm="daily", language="es-mx", actor=her, at=at)
    lab.publish(world, at, Initiative, her, **lab.INITIATIVE | {"title": f"Mapa de {name}", "credit": name})
    calls.submitted(call, her, at, title=f"Obras de {name}", applicant=name, contact=address)
"""
KINDS = """
from tequio.people.rights.queries import find_items, find_person
for name in ("quetzalli", "yoloxochitl"):
    print(*sorted({one.kind.code for one in find_items(find_person(f"{name}@example.org"))}))
"""
ERASED = """
from django.test import Client
from tequio.kit.clock import now
from tequio.people.rights.queries import write_token
url = f"/privacidad/mis-datos/{write_token('quetzalli@example.org', now())}/borrar/"
assert Client(SERVER_NAME="localhost").post(url, {"sure": "on"}).status_code == 302
"""
SWEPT = """
from datetime import timedelta
from tequio.files.tasks import remove_leftovers
remove_leftovers(datetime.now(UTC) + timedelta(hours=25))
"""


@pytest.fixture(scope="module")
def asked(tmp_path_factory: pytest.TempPathFactory, peopled: Installation) -> Iterator[tuple[Installation, str]]:
    """A site where somebody asked, whose log is published and which stays as it is; and the entry of the question."""
    with installation(tmp_path_factory.mktemp("asked"), "asked", like=peopled) as made:
        entry = made.tell(ASKED).strip()
        made.run("record", "sequence", "--once")
        yield made, entry


@pytest.fixture
def site(tmp_path: Path, asked: tuple[Installation, str]) -> Iterator[Installation]:
    """The same, to erase from."""
    with installation(tmp_path, "site", like=asked[0]) as made:
        yield made


def test_nothing_is_erased_before_a_yes(asked: tuple[Installation, str]) -> None:
    site, entry = asked
    before = site.tell(FOUND)

    said = site.run("record", "erase", entry, "--basis", "asked", code=1)
    answer = site.answer("record", "erase", entry, "--basis", "asked", code=1)

    assert "--yes" in said
    assert answer == {"entry": entry, "erased": [], "left": ["name", "text"]}
    assert site.tell(FOUND) == before != NOBODY


@pytest.mark.parametrize(
    ("words", "field"),
    [
        (["--basis", "because"], "--basis"),
        (["--basis", "asked", "--name", "address"], "--name"),
        (["--basis", "asked", "--name", "text", "--name", "address"], "--name"),
    ],
)
def test_what_cannot_be_asked_is_refused_beside_its_word(
    asked: tuple[Installation, str], words: list[str], field: str
) -> None:
    site, entry = asked

    said = site.run("record", "erase", entry, *words, "--yes", code=1)

    assert f"tequio: {field}: " in said
    assert site.answer("record", "erase", entry, "--basis", "asked", code=1)["left"] == ["name", "text"]


def test_one_value_goes_then_the_rest_and_then_there_is_nothing_left(
    site: Installation, asked: tuple[Installation, str]
) -> None:
    entry = asked[1]
    erase = ("record", "erase", entry, "--basis", "ordered", "--yes")

    one = site.answer(*erase, "--name", "name")
    rest = site.answer(*erase)
    again = site.run(*erase, code=1)

    assert (one["erased"], one["left"]) == (["name"], ["text"])
    assert (rest["erased"], rest["left"]) == (["text"], [])
    assert "tequio: " in again
    site.run("record", "erase", "00000000-0000-0000-0000-000000000000", "--basis", "asked", code=1)


def test_an_older_backup_does_not_bring_her_back(
    site: Installation, asked: tuple[Installation, str], tmp_path: Path
) -> None:
    entry = asked[1]
    site.run("backup", str(tmp_path / "older.tar"))
    site.answer("record", "erase", entry, "--basis", "asked", "--yes")
    site.tell(WORK)
    site.run("record", "sequence", "--once")
    assert site.tell(FOUND) == NOBODY
    size = site.answer("record", "state")["size"]

    site.run("restore", str(tmp_path / "older.tar"), "--force")
    site.run("record", "sequence", "--once")
    site.tell(WORK)

    assert site.tell(FOUND) == NOBODY
    assert site.answer("record", "state")["size"] >= size
    assert site.answer("record", "check") == []
    assert site.answer("record", "erase", entry, "--basis", "asked", code=1)["left"] == []


def find_files(site: Installation, words: bytes) -> list[str]:
    return [one.name for one in site.home.rglob("*") if one.is_file() and words in one.read_bytes().lower()]


def test_an_older_backup_does_not_bring_back_whoever_erased_everything(blank: Installation, tmp_path: Path) -> None:
    with installation(tmp_path, "site", like=blank) as site:
        site.tell(TOOK_PART + WORK)
        site.run("record", "sequence", "--once")
        site.run("backup", str(tmp_path / "older.tar"))
        hers, others = site.tell(KINDS).splitlines()
        assert {"account", "applications", "contributions", "registrations", "subscriptions", "works"} <= {
            *hers.split()
        }
        assert find_files(site, b"quetzalli")
        site.tell(ERASED + WORK)
        site.run("record", "sequence", "--once")
        size = site.answer("record", "state")["size"]

        site.run("restore", str(tmp_path / "older.tar"), "--force")
        site.run("record", "sequence", "--once")

        assert site.tell(KINDS).splitlines() == [NOBODY, others]
        assert site.tell(WORK + SWEPT + FOUND) == NOBODY
        assert find_files(site, b"quetzalli") == []
        assert site.answer("record", "check") == []
        site.tell(ASKED)
        site.run("record", "sequence", "--once")
        assert site.answer("record", "state")["size"] > size
        assert site.answer("record", "check") == []
