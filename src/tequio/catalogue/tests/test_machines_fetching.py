"""An address is fetched on a schedule. Every server here is the test's own, on loopback, behind a replaced resolver."""

from __future__ import annotations

import base64
import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from django.apps import apps

from tequio.catalogue.machines import actions, queries, tasks
from tequio.catalogue.machines.models import Source
from tequio.catalogue.machines.vocab import MOST_FAILURES
from tequio.catalogue.models import Rules
from tequio.catalogue.tests.worlds_machines import ready_to_send
from tequio.catalogue.uploads.models import Upload
from tequio.files import queries as files
from tequio.jobs import worker
from tequio.kit import clock, reach
from tequio.people.models import Tenure
from tequio.people.queries import duties_of
from tests.waiting import moment

FILE = b"folio,tema\nA-001,Salud\n"
OUTSIDE, INSIDE = "127.0.0.1", "127.0.0.2"
NAMES = {"datos.example": OUTSIDE, "otro.example": OUTSIDE, "intranet.example": INSIDE}
IS_PUBLIC = reach.is_public


class Site(BaseHTTPRequestHandler):
    """Answers each path with what the test gave: a status, headers, and a body or its parts."""

    def do_GET(self) -> None:
        self.server.asked.append(self.headers)
        status, headers, body = self.server.pages.get(self.path.partition("?")[0], (404, {}, b""))
        if "ETag" in headers and self.headers["If-None-Match"] == headers["ETag"]:
            status, body = 304, b""
        self.send_response(status)
        for pair in headers.items():
            self.send_header(*pair)
        self.end_headers()
        with suppress(OSError):
            for some in [body] if isinstance(body, bytes) else body():
                self.wfile.write(some)

    def log_message(self, *args: object) -> None:
        """Say nothing."""


@contextmanager
def serve(address: str, pem: Path | None = None) -> Iterator[Any]:
    with ThreadingHTTPServer((address, 0), Site) as server:
        if pem:
            (context := ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)).load_cert_chain(pem)
            server.socket = context.wrap_socket(server.socket, server_side=True)
        server.asked, server.pages = [], {"/a.csv": (200, {}, FILE)}
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield server
        finally:
            server.shutdown()


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[SimpleNamespace]:
    def resolve(host: str, port: int, *_more: Any, **_named: Any) -> list[Any]:
        if (address := NAMES.get(host, host)) not in (OUTSIDE, INSIDE):
            raise socket.gaierror
        return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (address, port))]

    made = ready_to_send(settings, tmp_path)
    with serve(OUTSIDE) as made.site:
        monkeypatch.setattr(socket, "getaddrinfo", resolve)
        monkeypatch.setattr(reach, "is_public", lambda address: address == OUTSIDE)
        made.host = f"datos.example:{made.site.server_port}"
        yield made


def fetch(world: SimpleNamespace, url: str = "") -> Source:
    if url:
        actions.set_source(dataset=world.dataset, url=url, hours=24, actor=world.liaison, at=clock.now())
    tasks.fetch_file(queries.sources().get(), at=clock.now())
    return Source.objects.get()


def drip() -> Iterator[bytes]:
    while True:
        moment(0.02)
        yield b"x"


@pytest.mark.postgres
def test_only_a_file_that_changed_becomes_an_upload(world) -> None:
    world.site.pages["/a.csv"] = (200, {"ETag": '"1"'}, FILE)
    outcomes = [fetch(world, f"http://{world.host}/a.csv").outcome, fetch(world).outcome]
    for body in (FILE, FILE + b"A-002,Agua\n"):
        world.site.pages["/a.csv"] = (200, {}, body)
        outcomes.append(fetch(world).outcome)

    assert outcomes == ["new", "same", "same", "new"]
    assert [one["If-None-Match"] for one in world.site.asked] == [None, '"1"', '"1"', None]
    first = Upload.objects.order_by("pk")[0]
    assert (Upload.objects.count(), first.origin, first.office) == (2, "address", world.liaison.handle)
    assert (first.name, first.size) == ("solicitudes-de-informacion.csv", len(FILE))


@pytest.mark.postgres
def test_it_comes_on_its_schedule_and_one_click_pauses_it(world) -> None:
    def ask_after(hours: int) -> int:
        with clock.frozen(clock.now() + timedelta(hours=hours)):
            tasks.line_up_fetches.call()
            worker.drain()
        return len(world.site.asked)

    world.site.pages["/a.csv"], url = (304, {}, b""), f"{world.at}automatico/direccion/"
    world.browser.post(url, {"url": f"http://{world.host}/a.csv", "hours": 24})

    assert [ask_after(hours) for hours in (0, 23, 25)] == [1, 1, 2]
    world.browser.post(f"{url}pausar/")
    world.browser.post(url, {"url": "", "hours": 1})
    assert ask_after(100) == 2
    world.browser.post(f"{url}traer/")
    assert [ask_after(hours) for hours in (0, 0, 2)] == [3, 3, 4]
    world.browser.post(f"{url}quitar/")
    assert ask_after(200) == 4


@pytest.mark.postgres
def test_a_file_that_is_on_its_way_when_it_is_paused_is_let_go(world) -> None:
    fetch(world, f"http://{world.host}/gone.csv")
    Source.objects.update(url=f"http://{world.host}/a.csv")
    begun = queries.sources().get()

    actions.pause_source(source=begun, actor=world.liaison, at=clock.now())
    tasks.fetch_file(begun, at=clock.now())

    assert (Source.objects.get().is_paused, Upload.objects.count()) == (True, 0)


@pytest.mark.slow
def test_each_failure_has_its_words_and_makes_no_upload(world, monkeypatch) -> None:
    Rules.objects.create(jurisdiction=world.jurisdiction, most_mb=1)
    cases = [
        ("missing", (404, {}, b"no")),
        ("closed", (403, {}, b"no")),
        ("broken", (500, {}, b"no")),
        ("broken", (206, {}, FILE)),
        ("empty", (200, {}, b"")),
        ("page", (200, {"Content-Type": "text/html"}, b"\n<!DOCTYPE html><p>Entra")),
        ("silent", (200, {"Content-Length": "900"}, FILE)),
        ("silent", (200, {"Transfer-Encoding": "chunked"}, b"3\r\na,b\r\n")),
        ("large", (200, {"Content-Length": str(10 << 30)}, drip)),
        ("large", (200, {}, lambda: iter(lambda: b"x" * 65536, None))),
        ("loop", (302, {"Location": "/a.csv"}, b"")),
        ("scheme", (302, {"Location": f"ftp://{world.host}/a.csv"}, b"")),
        ("scheme", (302, {"Location": "http://[x/"}, b"")),
        ("unknown", (302, {"Location": "http://nadie.example/"}, b"")),
        ("slow", (200, {}, drip)),
    ]
    for number, (outcome, world.site.pages["/a.csv"]) in enumerate(cases):
        if outcome == "slow":
            monkeypatch.setattr(tasks, "LONGEST_FETCH", 0.2)
        source = fetch(world, f"http://{world.host}/a.csv?{number}")
        assert (source.outcome, source.failures) == (outcome, 1), number
    assert (Upload.objects.count(), list(files.incoming_folder().iterdir())) == (0, [])


def test_it_never_enters_a_private_network(world, monkeypatch) -> None:
    with serve(INSIDE) as inside:
        inner = f"http://intranet.example:{inside.server_port}/a.csv"
        world.site.pages["/b.csv"] = (307, {"Location": inner}, b"")

        assert [fetch(world, url).outcome for url in (inner, f"http://{world.host}/b.csv")] == ["private"] * 2
        assert (len(world.site.asked), inside.asked) == (1, [])
    monkeypatch.setattr(reach, "is_public", IS_PUBLIC)
    assert (fetch(world, f"http://{world.host}/a.csv").outcome, len(world.site.asked)) == ("private", 1)
    typed = {"url": f"http://{OUTSIDE}:{world.site.server_port}/a.csv", "hours": 24}
    assert "red privada" in world.browser.post(f"{world.at}automatico/direccion/", typed).text


def test_https_is_verified_and_never_left(world, monkeypatch, tmp_path: Path) -> None:
    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=datos.example")
    days = [clock.now() + timedelta(days=one) for one in (-1, 1)]
    made = x509.CertificateBuilder(name, name, key.public_key(), 1, *days)
    made = made.add_extension(x509.SubjectAlternativeName([x509.DNSName("datos.example")]), critical=False)
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    (pem := tmp_path / "site.pem").write_bytes(made.sign(key, SHA256()).public_bytes(Encoding.PEM) + private)
    monkeypatch.setenv("SSL_CERT_FILE", str(pem))

    with serve(OUTSIDE, pem) as safe:
        safe.pages["/b.csv"] = (302, {"Location": f"http://{world.host}/a.csv"}, b"")
        asked = [("datos", "a"), ("otro", "a"), ("datos", "b")]
        found = [fetch(world, f"https://{host}.example:{safe.server_port}/{path}.csv").outcome for host, path in asked]

    assert (found, world.site.asked) == (["new", "certificate", "scheme"], [])


@pytest.mark.slow
@pytest.mark.postgres
def test_its_secrets_go_to_its_own_server_and_are_shown_nowhere(world, caplog) -> None:
    elsewhere = f"http://otro.example:{world.site.server_port}/a.csv"
    world.site.pages |= {"/SECRETO.csv": (302, {"Location": "/b"}, b""), "/b": (302, {"Location": elsewhere}, b"")}

    assert fetch(world, f"http://ana:SECRETO%40@{world.host}/SECRETO.csv?key=SECRETO").outcome == "new"

    basic = "Basic " + base64.b64encode(b"ana:SECRETO@").decode()
    assert [one["Authorization"] for one in world.site.asked] == [basic, basic, None]
    pages = [world.browser.get(f"{world.at}automatico/{tail}").text for tail in ("", "direccion/")]
    others = [one for one in apps.get_models() if one is not Source]
    rows = str([list(one._base_manager.values_list()) for one in others])
    assert "datos.example" in pages[0]
    assert "SECRETO" not in "".join([*pages, rows, caplog.text]).upper()


@pytest.mark.slow
def test_failures_stand_on_the_desk_and_pause_it(world) -> None:
    def owed(officer: Any) -> list[str]:
        return [str(one.what) for one in duties_of(officer, clock.now()) if one.uid.endswith(":fetch")]

    turns = [fetch(world, f"http://{world.host}/b.csv"), *(fetch(world) for _ in range(MOST_FAILURES - 1))]

    assert [one.next_at and (one.next_at - one.fetched_at).seconds // 3600 for one in turns] == [1, 2, 4, 8, None]
    assert ["Ya no hay un archivo" in one for one in owed(world.liaison)] == [True]
    assert owed(world.other_liaison) == []
    assert "Ya no hay un archivo" in world.browser.get(f"{world.at}automatico/").text
    world.site.pages["/b.csv"] = (200, {}, FILE)
    world.browser.post(f"{world.at}automatico/direccion/traer/")
    assert (fetch(world).outcome, owed(world.liaison)) == ("new", [])


@pytest.mark.postgres
def test_it_pauses_when_the_tenure_ends_and_another_takes_it_over(world) -> None:
    fetch(world, f"http://{world.host}/a.csv")
    Tenure.objects.filter(user=world.liaison.user).update(cut_on=clock.now().date() - timedelta(days=1))

    source = fetch(world)

    assert (source.outcome, source.is_paused, len(world.site.asked)) == ("orphaned", True, 1)
    actions.ask_fetch(source=source, actor=world.coordination, at=clock.now())
    assert (fetch(world).outcome, Source.objects.get().tenure.user) == ("same", world.coordination.user)
