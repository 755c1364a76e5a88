"""One person's story, told inside an installation, and the search for her words."""

from __future__ import annotations

import gzip
import json
import re
import threading
import zipfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch
from wsgiref.simple_server import WSGIRequestHandler, make_server

import pypdfium2
from django.conf import settings
from django.contrib.sessions.models import Session
from django.core import mail
from django.core.cache import caches
from django.core.wsgi import get_wsgi_application
from django.db import connection, transaction
from django.test import Client
from django.urls import reverse

from tequio.ark.exports import bounds
from tequio.ark.vocab import Omission
from tequio.config.api import root
from tequio.consultations.models import Consultation
from tequio.files.tasks import sweep
from tequio.gatherings.registration.models import Seating
from tequio.kit import clock
from tequio.people.models import SensitiveCount
from tequio.people.sealing import unseal
from tequio.questionnaires.models import Questionnaire
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tests.contracts.test_pages import ROWS, asked
from tests.contracts.world import build
from tests.scenarios.one_person_forms import (
    ALONE,
    PLANTS,
    SENSITIVE,
    SIGNED_IN,
    STEM,
    Browser,
    find_page,
    name_route,
    open_account,
    run_worker,
    spell_word,
)
from tests.standing import AT

Found = dict[str, list[str]]  # the codes of her words, by where they stand
_WORD = re.compile(rf"{STEM}([a-z]{{3}})".encode(), re.IGNORECASE)
ARK, EVERYTHING = "/nl/arca.zip", "/datos/todo.zip"
SWEPT_WITHIN = timedelta(hours=25)
_HANDLER = Client().handler  # it sets up its middleware once, as a server does: WhiteNoise reads every static file


def open_browser() -> Client:
    """Return a client that the site never saw."""
    client = Client()
    client.handler = _HANDLER
    return client


def find_codes(content: bytes) -> set[str]:
    """Return the codes of her words in some bytes, also inside a zip (so in a workbook), a gzip or a PDF."""
    found = {one.decode().lower() for one in _WORD.findall(content)}
    if content.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(BytesIO(content)) as packed:
            found.update(*(find_codes(packed.read(name)) for name in packed.namelist()))
    elif content.startswith(b"\x1f\x8b"):
        found |= find_codes(gzip.decompress(content))
    elif content.startswith(b"%PDF-"):
        texts = (one.get_textpage().get_text_range() for one in pypdfium2.PdfDocument(content))
        found |= find_codes(" ".join(texts).encode())
    return found


def _keep_found(contents: Mapping[str, bytes]) -> Found:
    return {name: sorted(codes) for name, content in contents.items() if (codes := find_codes(content))}


def read_tables() -> dict[str, bytes]:
    """Read every column of every table, with those of the index and of the cache, and open the sessions."""
    contents = {}
    for table in connection.introspection.table_names():
        with connection.cursor() as cursor:
            cursor.execute(f'SELECT * FROM "{table}"')
            values = [value for row in cursor.fetchall() for value in row]
        raw = (bytes(one) if isinstance(one, bytes | memoryview) else str(one).encode() for one in values)
        contents[table] = b" ".join([table.encode(), *raw])
    contents["django_session"] += str([one.get_decoded() for one in Session.objects.all()]).encode()
    return contents


def search_tables() -> Found:
    return _keep_found(read_tables())


def search_files() -> Found:
    """Search the data folder: uploads, downloads, arks, the public log, SQLite's own files."""
    paths = (one for one in settings.HOME.rglob("*") if one.is_file() and settings.STATIC_ROOT not in one.parents)
    return _keep_found({str(one.relative_to(settings.HOME)): one.read_bytes() for one in paths})


def search_answers(urls: list[str]) -> Found:
    """Search what a stranger gets. A page that is gone repeats the address that she asked for: that is not searched."""
    found = {}
    for url in urls:
        got = open_browser().get(url, follow=True)
        found[url] = got.getvalue() if got.status_code == 200 else got.content.replace(url.split("/")[-2].encode(), b"")
    return _keep_found(found)


def search_index() -> list[str]:
    """Return the codes of the words for which the site's search has a result."""
    codes = [one.name_code(letter) for one in PLANTS for letter in (ALONE, SIGNED_IN)]
    found = {one: open_browser().get("/buscar.json", {"q": spell_word(one)}).json() for one in codes}
    return [code for code, said in found.items() if said["results"] and not said["instead"]]


def list_public_urls(world: SimpleNamespace, people: list[Browser]) -> list[str]:
    """Return the pages that she was on, but for her private links; and each list of the interface for programs."""
    visited = (url.partition("?")[0] for her in people for url in her.visited)
    private = {one["name"] for one in ROWS if re.search(r"\b(token|key)=", one["arguments"])}
    pages = [url for url in dict.fromkeys(visited) if name_route(url) not in private]
    rows = [one for one in ROWS if one["name"].startswith("api:") and one["anonymous"] == "200"]
    lists = [f"{asked(one, world)[0]}?limit=100" for one in rows if not one["arguments"]]
    return [*pages, *lists, "/buscar/?q=Ana", EVERYTHING]


def write_ark(world: SimpleNamespace, views: set[str]) -> None:
    """Let the coordination ask for an ark. It takes all tables, lists and files; of the pages, those named."""
    judge = bounds.judge_address

    def judge_narrowly(address: str, page: str, place: Any) -> Omission | None:
        is_wanted = bounds.name_view(address) in {"", "portal:place", "files:public_copy", *views}
        return judge(address, page, place) if is_wanted else Omission.ELSEWHERE

    office = Client()
    office.force_login(world.coordination.user)
    assert office.post("/nl/arca/").status_code == 302
    with patch.object(bounds, "judge_address", judge_narrowly):
        run_worker()
    assert Client().head(ARK).status_code == 200


def download_data(her: Browser) -> dict[str, Any]:
    """Ask for the link by mail, and take both downloads in a browser that never saw her; then that of her account."""
    her.send(find_page("people:my_data", her.world), "people:my_data", typed={"email": her.address})
    url = f"{her.find_link('people:own_data')}descargar/"
    with zipfile.ZipFile(BytesIO(Client().post(url, {"files": "1"}).getvalue())) as packed:
        members = {name: packed.read(name).decode() for name in packed.namelist()}
    own = her.client.post(reverse("people:export-account")) if her.letter == SIGNED_IN else None
    return {"json": Client().post(url).text, "zip": members, "account": own and own.text}


def erase_person(her: Browser) -> None:
    her.client.cookies.clear()
    her.send(f"{her.find_link('people:own_data')}borrar/", "people:erase_data", typed={"sure": "on"})
    run_worker()


class _QuietHandler(WSGIRequestHandler):
    def log_message(self, *_said: Any) -> None:
        """Keep the monitor's visits out of the site's log."""


@contextmanager
def serve_site() -> Iterator[None]:
    """Answer at the site's address."""
    port = int(settings.BASE_URL.rpartition(":")[2])
    with make_server("127.0.0.1", port, get_wsgi_application(), handler_class=_QuietHandler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield
        server.shutdown()


def list_accusations(state: Path) -> list[str]:
    quickly = Asked(pages=0, files=0, per_minute=1_000_000, rest=lambda _seconds: None)
    found = watch(settings.BASE_URL, state, quickly, edition="", now=clock.now)
    accusations = [one.say() for one in found.findings if one.exit]
    assert accusations or "things-match" in {one.code for one in found.findings}, "it compared nothing"
    return accusations


def _count_sensitive() -> dict[str, int]:
    """Count the sensitive answer where it can be read, and in the sealed sums."""
    batches = SensitiveCount.objects.exclude(batch="").values_list("batch", flat=True)
    sealed = sum(int(json.loads(unseal(one)).get(SENSITIVE, 0)) for one in batches)
    return {"readable": sum(one.count(SENSITIVE.encode()) for one in read_tables().values()), "sealed": sealed}


def plant_person(world: SimpleNamespace) -> list[Browser]:
    """Let her send every form, without an account and signed in."""
    people = [Browser(world, ALONE), Browser(world, SIGNED_IN)]
    open_account(people[1])
    for her in people:
        for plant in (one for one in PLANTS if her.letter == SIGNED_IN or not one.needs_account):
            plant.send(her)
    run_worker()
    keeper.settle(at=clock.now())
    return people


def follow_person(world: SimpleNamespace, state: Path) -> dict[str, Any]:
    """Plant her, look for her, let her download and erase, and look again. Return all that was seen."""
    for asking in (Seating, Consultation, Questionnaire):
        asking.objects.update(asks_groups=True)
    unasked = _count_sensitive()
    people = plant_person(world)
    shown = list(search_answers(list_public_urls(world, people)))
    views, urls = {name_route(url) for url in shown}, [*shown, ARK]
    write_ark(world, views)
    cached = b" ".join(one for one, _end in caches["pages"]._entries.values())  # type: ignore[attr-defined]
    seen: dict[str, Any] = {"cached": sorted(find_codes(cached)), "before": _search_all(urls)}
    seen["sensitive"] = {name: count - unasked[name] for name, count in _count_sensitive().items()}
    seen["uploaded"] = sorted(find_codes(" ".join(word for her in people for word in her.uploaded).encode()))
    seen["downloads"] = {her.letter: download_data(her) for her in people}
    erase_person(people[0])
    seen["between"] = search_tables()
    erase_person(people[1])
    seen |= {"at once": search_answers(urls), "unswept": search_files(), "old ark": Client().get(ARK).status_code}
    write_ark(world, views)
    with clock.frozen(datetime.now(UTC) + SWEPT_WITHIN):  # it judges by the disk's own times
        sweep.call()
    keeper.settle(at=clock.now())
    with serve_site():
        return seen | {"after": _search_all(urls), "accusations": list_accusations(state)}


def _search_all(urls: list[str]) -> dict[str, Any]:
    return {
        "answers": search_answers(urls),
        "index": search_index(),
        "tables": search_tables(),
        "files": search_files(),
    }


def tell_story(state: str) -> dict[str, Any]:
    """Build the world that holds everything in this installation, and follow her through it."""
    settings.MAILERS, mail.outbox = {"default": {"BACKEND": "django.core.mail.backends.locmem.EmailBackend"}}, []
    root.throttle.most = 1_000_000  # type: ignore[attr-defined]
    with clock.frozen(AT):
        with transaction.atomic():
            world = build(AT)
        run_worker()
        return follow_person(world, Path(state))
