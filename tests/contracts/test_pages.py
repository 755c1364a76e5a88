"""Who may open what: every address × every role → the answer. Each room has its table, `<room>/tests/pages.csv`.

A page belongs to the room of its namespace, a list of the interface for programs to the room that answers it, and what
has no namespace (the pages of allauth) to `people`, whose templates it shows. A line holds the name of an address, the
method, and its arguments: `public_id={lab.public_id}` is filled from world.py, and what begins with `?` goes into the
query, or into the form where the method is POST. Then, for each role, the status that it gets: `login` is a redirect to
the page where one signs in, and `302>` any other. `class` names its ceiling of queries, with nothing cached.
`TEQUIO_ACCEPT=1` writes down the answers of today, also to a new line that ends after its arguments: read the
difference before you commit it. It writes no class: a line without one is `simple`.

Some roles ask in English and the others in Spanish, and each page that they get must keep to that (leftovers.py).
It also keeps its hashes in their fold (hashes.py).
"""

from __future__ import annotations

import csv
import os
import re
from collections.abc import Iterator
from fcntl import LOCK_EX, flock
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.conf import settings
from django.db import connection, transaction
from django.http import HttpResponseBase
from django.test import Client
from django.urls import URLPattern, URLResolver, get_resolver, resolve, reverse

from tequio.catalogue.ckan.queries.roster import forget_roster
from tequio.catalogue.finding.queries.searching import forget_index
from tequio.catalogue.usage.vocab import COUNTED
from tequio.config.api import root
from tequio.config.routing import Remembered, Room
from tequio.portal.dataset import discard_download
from tequio.record import queries as record
from tests.chance import IS_SOAK
from tests.contracts import hashes, leftovers, rooms
from tests.contracts import world as worlds
from tests.house.sources import ROOT, nobody

TABLE = "pages.csv"
IS_BRIEF = connection.vendor == "postgresql" and not IS_SOAK
IS_ACCEPTED = os.environ.get("TEQUIO_ACCEPT") == "1" and not IS_BRIEF  # which is asked less
REFUSALS = {"login", "403", "404"}
ASKS_FOR_THE_HEAD = "citizen"  # our own pages: allauth takes that for another try to sign in
READS_ENGLISH = ("liaison", "civil_society", "foreign")
READERS = ("anonymous", ASKS_FOR_THE_HEAD, "liaison", "coordination")
# Deleting a file asks the table of evidence/tests/exhibits.py too, but only in a run that has collected those tests.
UNCOUNTED = ("SAVEPOINT", '"evidence_exhibit"')
_TOKEN = {"csrfmiddlewaretoken": "unchecked"}
_HANDLER = Client().handler  # it sets up its middleware once, as a server does
HEAD = ["name", "method", "arguments", *worlds.ROLES, "class"]
CEILINGS = {"simple": 10, "usual": 20, "rich": 40, "large": 60, "bulk": 112}
# These ask every app. tests/cache holds the desk to 40 queries once it was opened.
OWN_CEILINGS = {"people:remove_institution": 139, "portal:desk": 174, "portal:everything": 484}
TRAP = re.compile('name="website"[^>]* tabindex="-1"')  # of a TrappedForm

Row = dict[str, str]

TABLES = {
    room: list(csv.DictReader(path.read_text(encoding="utf-8").splitlines()))
    for room, path in rooms.find_files(TABLE).items()
}
ROWS = [row for table in TABLES.values() for row in table]
ACCEPTED: list[Row] = []


def names() -> Iterator[str]:
    """Return the name of every address that this site answers."""

    def walk(patterns: list[Any], space: str) -> Iterator[str]:
        for pattern in patterns:
            if isinstance(pattern, URLResolver):
                yield from walk(pattern.url_patterns, f"{space}{pattern.namespace}:" if pattern.namespace else space)
            elif isinstance(pattern, URLPattern):
                yield f"{space}{pattern.name or pattern.pattern}"

    return walk(get_resolver().url_patterns, "")


def find_owners() -> dict[str, str]:
    """Return the room in whose table each address belongs."""
    # A room marks its part of the interface with its name.
    views = [(router.tags, view) for _path, router in root._routers for view in router.path_operations.values()]
    answering = {f"api:{one.url_name}": tags[0] for tags, view in views for one in view.operations}
    spaces = {name: name.split(":")[0] if ":" in name else "people" for name in names()}
    # The root of the interface, which joins the lists of all rooms, is the portal's.
    return {name: "portal" if space == "api" else space for name, space in spaces.items()} | answering


@pytest.fixture(scope="module")
def world(standing: SimpleNamespace, no_contexts: None) -> SimpleNamespace:
    """Sign everybody in once."""
    standing.sessions = {role: session(worlds.user_of(standing, role)) for role in worlds.ROLES}
    standing.peoples_words = leftovers.Written(leftovers.read_database())
    return standing


def session(user: Any) -> str:
    """Sign somebody in and return their session's key; empty for a stranger."""
    if user is None:
        return ""
    client = Client()
    client.force_login(user)
    return client.cookies[settings.SESSION_COOKIE_NAME].value


def asked(row: Row, world: SimpleNamespace) -> tuple[str, dict[str, str]]:
    """Return the address that a line names and what is sent along."""
    pairs = [part.split("=", 1) for part in row["arguments"].split(";") if part]
    filled = {name.format_map(vars(world)): value.format_map(vars(world)) for name, value in pairs}
    sent = {name[1:]: value for name, value in filled.items() if name.startswith("?")}
    return reverse(row["name"], kwargs={n: v for n, v in filled.items() if not n.startswith("?")}), sent


def language_of(role: str) -> str:
    return leftovers.ENGLISH if role in READS_ENGLISH else leftovers.SPANISH


def answer(row: Row, role: str, world: SimpleNamespace, language: str) -> tuple[str, int, str]:
    """Ask as a role, undo whatever it did, and return the answer, how many queries it took, and its page if any."""
    client = Client(raise_request_exception=False, headers={"Accept-Language": language})
    client.handler = _HANDLER
    if world.sessions[role]:
        client.cookies[settings.SESSION_COOKIE_NAME] = world.sessions[role]
    url, sent = asked(row, world)
    statements: list[str] = []
    discard_download()  # or only whoever asks first would pay for it
    forget_index()
    forget_roster()
    with transaction.atomic(), connection.execute_wrapper(partial(_heard, statements)):
        # A browser's form is never empty: it carries its token, whether or not a test client checks it.
        if row["method"] == "POST":
            response = client.post(url, sent | _TOKEN)
        else:
            is_head = role == ASKS_FOR_THE_HEAD and ":" in row["name"]
            response = client.head(url, sent) if is_head else client.get(url, sent)
        if response.streaming:
            b"".join(response)  # type: ignore[arg-type]
        transaction.set_rollback(True)
    is_page = not response.streaming and response.get("Content-Type", "").startswith("text/html")
    count = sum(not any(word in one for word in UNCOUNTED) for one in statements)
    return said(response), count, response.text if is_page else ""


def judge_words(row: Row, pages: dict[str, str], world: SimpleNamespace) -> Iterator[str]:
    """Read, of the pages that roles got, the first and the last of each answer in each language.

    A page that only roles of one language may open is asked for once more, in the other.
    """
    written = world.peoples_words.add(asked(row, world)[1].values())
    for status in {row[role] for role, page in pages.items() if page}:
        roles = [role for role, page in pages.items() if page and row[role] == status]
        for language in (leftovers.SPANISH, leftovers.ENGLISH):
            read = [pages[role] for role in roles if language_of(role) == language]
            if not read and status not in REFUSALS:
                read = [answer(row, roles[-1], world, language)[2]]
            for page in {*read[:1], *read[-1:]}:
                yield from (f"{language}: {one}" for one in leftovers.judge_page(row["name"], page, language, written))
                yield from hashes.find_unfolded(row["name"], page)


def _heard(statements: list[str], execute: Any, sql: str, *rest: Any) -> Any:
    """Note a statement; Django's own way of counting asks SQLite to write each out with its values."""
    statements.append(sql)
    return execute(sql, *rest)


def _choose_roles(row: Row) -> list[str]:
    """Return everybody. In the check, four read what is open to all: no refusal and no form goes unasked."""
    is_open = row["method"] == "GET" and all(row[role] == "200" for role in worlds.ROLES)
    return [role for role in worlds.ROLES if IS_SOAK or IS_ACCEPTED or not is_open or role in READERS]


def _choose_few(row: Row) -> list[str]:
    """Return one role for each page that opens."""
    by_answer = {row[role]: role for role in worlds.ROLES[:-1]}  # the last of them sees most: coordination
    return [role for said, role in by_answer.items() if said not in REFUSALS] or [worlds.ROLES[0]]


def said(response: HttpResponseBase) -> str:
    """Write an answer as the table does."""
    if not 300 <= response.status_code < 400 or response.status_code == 304:
        return str(response.status_code)
    to = response.headers["Location"]
    return "login" if to.startswith(reverse("account_login")) else f"{response.status_code}>"


def test_every_address_stands_in_the_table() -> None:
    known, owned = {row["name"] for row in ROWS}, find_owners()

    nobody(f"{name} lacks a line in {rooms.path_of(owned[name], TABLE)}" for name in sorted(set(owned) - known))
    assert sorted(known - set(owned)) == []


def test_every_address_that_counts_as_use_of_a_dataset_exists() -> None:
    assert set(COUNTED) <= set(names())


def test_what_a_request_takes_out_of_its_address_is_there_for_the_next() -> None:
    assert [resolve("/nl/").kwargs.pop("jurisdiction") for _time in range(2)] == ["nl", "nl"]


def test_each_line_stands_in_the_table_of_its_room() -> None:
    told = {room: [row["name"] for row in rows] for room, rows in TABLES.items()}

    nobody(rooms.find_misplaced(TABLE, told, find_owners().get))


@pytest.mark.slow
@pytest.mark.django_db
def test_each_address_finds_the_view_that_trying_every_route_finds(
    world: SimpleNamespace, monkeypatch: pytest.MonkeyPatch
) -> None:
    paths = {asked(row, world)[0] for row in ROWS}
    found = {one: repr(resolve(one)) for one in paths}

    monkeypatch.delattr(Room, "resolve")
    monkeypatch.delattr(Remembered, "resolve")

    nobody(one for one in paths if repr(resolve(one)) != found[one])


@pytest.mark.django_db
@pytest.mark.parametrize("app", TABLES)
def test_each_route_answers(app: str, world: SimpleNamespace) -> None:
    """One request to each: the first line that lets somebody in."""
    chosen: dict[str, Row] = {}
    for row in sorted(TABLES[app], key=lambda row: row[_choose_few(row)[-1]] in REFUSALS):
        chosen.setdefault(row["name"], row)
    roles = {name: _choose_few(row)[-1] for name, row in chosen.items()}

    answers = {name: answer(row, roles[name], world, leftovers.SPANISH)[0] for name, row in chosen.items()}

    assert answers == {name: row[roles[name]] for name, row in chosen.items()}


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.django_db
@pytest.mark.parametrize("row", ROWS, ids=lambda row: f"{row['name']}-{row['method']}-{row['arguments']}")
def test_each_role_gets_its_answer(row: Row, world: SimpleNamespace) -> None:
    record.site()  # remembered by a process that serves
    # Whoever is first on a machine pays for the copies of a version. Not so for `answer`, which would be kept whole.
    if row["name"].startswith("catalogue:") and row["method"] == "GET" and row["name"] != "catalogue:answer":
        answer(row, "coordination", world, "es")
    roles = _choose_few(row) if IS_BRIEF else _choose_roles(row)
    asked = {role: answer(row, role, world, language_of(role)) for role in roles}
    answers = {role: said for role, (said, _, _) in asked.items()}
    most = max(count for _, count, _ in asked.values())

    if IS_ACCEPTED and not any(one.startswith("5") for one in answers.values()):
        row |= answers
        ACCEPTED.append(row)
    assert answers == {role: row[role] for role in asked}
    assert most <= OWN_CEILINGS.get(row["name"], CEILINGS[row["class"] or "simple"]), "too many queries for its class"
    for page in (page for _, _, page in asked.values() if TRAP.search(page)):
        assert "data-purpose" in page, "a form for strangers has no short notice: name its route in a personal.py"
    if not IS_BRIEF:
        nobody(sorted(set(judge_words(row, {role: page for role, (_, _, page) in asked.items()}, world))))


@pytest.fixture(scope="module", autouse=True)
def accepted() -> Iterator[None]:
    """Write the accepted answers down once all were asked, beside those that other processes accept."""
    yield
    for room, rows in TABLES.items() if ACCEPTED else ():
        with (ROOT / rooms.path_of(room, TABLE)).open("r+", encoding="utf-8", newline="") as file:
            flock(file, LOCK_EX)
            kept = list(csv.DictReader(file))
            told = [mine if mine in ACCEPTED else other for mine, other in zip(rows, kept, strict=True)]
            if told != kept:
                file.seek(0)
                file.truncate()
                written = csv.DictWriter(file, HEAD, restval="", lineterminator="\n")
                written.writeheader()
                written.writerows(told)
