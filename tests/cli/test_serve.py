"""`tequio serve`: web and worker start, live and stop together."""

from __future__ import annotations

import http.client
import os
import re
import signal
import socket
import subprocess
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from tests.cli.installation import Installation, installation
from tests.ports import free_port
from tests.waiting import HANG, until

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]


@pytest.fixture(scope="module")
def place(tmp_path_factory: pytest.TempPathFactory, peopled: Installation) -> Iterator[Installation]:
    """A site with something to show."""
    with installation(tmp_path_factory.mktemp("served"), "served", like=peopled) as made:
        yield made


CHILDREN = {"web", "worker", "keeper"}


@contextmanager
def serving(place: Installation, *options: str, **more: str) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Serve until the end of the block, with `more` in the environment; give the process with its address."""
    process = place.start("serve", "--port", str(free_port()), *options, **more)
    # What it says must be read, or its children block on a full pipe.
    complaints: list[str] = []
    assert process.stderr
    assert process.stdout
    reader = threading.Thread(target=lambda: complaints.extend(process.stderr or ()), daemon=True)
    reader.start()
    try:
        said = process.stdout.readline()
        address = re.search(r"http://\S+", said)
        assert address, said + "".join(complaints)
        yield process, address[0]
    finally:
        if process.poll() is None:
            process.terminate()
            process.wait(HANG)
        process.stdout.close()
        reader.join(HANG)
        if not reader.is_alive():  # else somebody still holds the pipe, and closing it would wait for ever
            process.stderr.close()


def children(process: subprocess.Popen[str]) -> dict[str, int]:
    """Return the process ids of web, worker and keeper, of those that live."""
    found = {}
    for pid in map(int, Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()):
        with suppress(FileNotFoundError, ProcessLookupError):
            found[Path(f"/proc/{pid}/comm").read_text().strip().removeprefix("tequio-")] = pid
    return {name: pid for name, pid in found.items() if name in CHILDREN and not is_gone(pid)}


def is_gone(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().split()[2] == "Z"
    except FileNotFoundError, ProcessLookupError:
        return True


Served = tuple[Installation, subprocess.Popen[str], str]


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory, peopled: Installation) -> Iterator[Served]:
    """A site whose server the tests leave running."""
    folder = tmp_path_factory.mktemp("running")
    with installation(folder, "running", like=peopled) as place, serving(place) as (process, address):
        yield place, process, address
        assert process.poll() is None


def test_it_serves_pages_with_their_styles(served: Served) -> None:
    _place, _process, address = served

    with urllib.request.urlopen(f"{address}/nl/") as answer:
        page = answer.read().decode()

    style = re.search(r'href="(/static/[^"]+\.css)"', page)
    assert style
    with urllib.request.urlopen(address + style[1]) as answer:
        assert answer.status == 200


def test_its_children_share_the_program_of_a_parent_without_threads(served: Served) -> None:
    _place, process, _address = served
    living = until(lambda: set(found := children(process)) == CHILDREN and found)

    for name, pid in living.items():
        memory = dict(re.findall(r"(\w+): +(\d+) kB", Path(f"/proc/{pid}/smaps_rollup").read_text()))
        assert int(memory["Shared_Dirty"]) > int(memory["Anonymous"]) / 3, name
    assert len(os.listdir(f"/proc/{process.pid}/task")) == 1


def test_machines_learn_whether_it_is_well_and_its_numbers(served: Served) -> None:
    _place, _process, address = served
    well = urllib.request.Request(f"{address}/salud", headers={"Host": "otra.example"})
    with urllib.request.urlopen(well) as answer:
        assert (answer.status, answer.read()) == (200, b"ok\n")

    def numbers(**headers: str) -> str:
        with urllib.request.urlopen(urllib.request.Request(f"{address}/salud/metricas", headers=headers)) as answer:
            assert answer.headers["Content-Type"] == "text/plain; version=0.0.4; charset=utf-8"
            return str(answer.read().decode())

    def answered() -> int:
        found = re.search(r'^tequio_http_requests_total\{status="200"\} (\d+)$', numbers(), re.MULTILINE)
        return int(found[1]) if found else 0

    before = answered()
    for _ in range(3):
        urllib.request.urlopen(f"{address}/nl/").close()

    assert answered() == before + 3
    until(lambda: re.search(r"^tequio_log_checkpoint_age_seconds [0-9.]+$", numbers(), re.MULTILINE))
    with pytest.raises(urllib.error.HTTPError, match="404") as refused:
        numbers(**{"X-Forwarded-For": "127.0.0.1"})
    refused.value.close()


BIG = 1024 * 1024


def multipart(*files: int) -> tuple[bytes, dict[str, str]]:
    """Write files of such sizes as a browser sends them."""
    head = b'--limite\r\nContent-Disposition: form-data; name="f"; filename="a.txt"\r\n\r\n'
    body = b"".join(head + b"a" * size + b"\r\n" for size in files) + b"--limite--\r\n"
    return body, {"Content-Type": "multipart/form-data; boundary=limite"}


def test_after_refused_uploads_the_next_requests_on_the_connection_are_answered(served: Served) -> None:
    _place, _process, address = served
    connection = http.client.HTTPConnection(address.removeprefix("http://"), timeout=HANG)
    connection.request("GET", "/cuenta/login/")
    form = connection.getresponse()
    opened = {"Cookie": str(form.getheader("Set-Cookie")).partition(";")[0]}
    form.read()
    wrong, closed = ("/nl/nada/nada/", {}, 404), ("/cuenta/login/", {}, 403)
    small = [(*way, (size,)) for way in (wrong, closed) for size in (10, 100_000, BIG, 3 * BIG)]
    many = ("/cuenta/login/", opened, 400, (10,) * 1100)
    large = [(*wrong, (40 * BIG,)), (*closed, (40 * BIG,)), ("/cuenta/login/", opened, 400, (24 * BIG,) * 3)]

    for path, cookie, status, sizes in [*large, *[*small, many] * 13]:
        body, headers = multipart(*sizes)
        connection.request("POST", path, body, headers | cookie)
        refusal = connection.getresponse()
        refusal.read()
        assert (refusal.status, path, len(body)) == (status, path, len(body))
        connection.request("GET", "/nl/")
        answer = connection.getresponse()
        answer.read()
        assert answer.status == 200

    connection.close()


def test_whoever_sends_gigabytes_is_told_and_cut_off(served: Served) -> None:
    _place, _process, address = served
    connection = http.client.HTTPConnection(address.removeprefix("http://"), timeout=HANG)
    connection.putrequest("POST", "/cuenta/login/")
    connection.putheader("Content-Length", str(8 * 1024 * BIG))
    connection.endheaders()
    with pytest.raises(ConnectionError):
        connection.send(b"a" * BIG for _ in range(200))

    answer = connection.getresponse()

    assert (answer.status, answer.getheader("Connection")) == (403, "close")
    connection.close()


def test_a_second_server_of_the_same_home_is_refused(served: Served) -> None:
    place, _process, _address = served

    assert "tequio serve" in place.run("serve", "--port", str(free_port()), code=1)


def test_a_dead_worker_is_started_again_and_works(served: Served) -> None:
    place, process, _address = served
    first = until(lambda: children(process).get("worker"))
    os.kill(first, signal.SIGKILL)
    until(lambda: is_gone(first))
    died = time.time()

    second = until(lambda: children(process).get("worker"))

    assert second != first
    assert until(lambda: place.tell(BEATS.format(at=died)) == "True\n")


BEATS = """
from tequio.jobs import queries
beat = queries.state().last_beat_at
print(bool(beat and beat.timestamp() > {at}))
"""


def test_a_dead_web_is_started_again_and_answers(served: Served) -> None:
    _place, process, address = served
    first = children(process)["web"]
    os.kill(first, signal.SIGKILL)

    def answers() -> bool:
        with suppress(OSError), urllib.request.urlopen(f"{address}/salud", timeout=HANG) as answer:
            return answer.status == 200
        return False

    until(lambda: children(process).get("web") not in (None, first))
    assert until(answers)


@pytest.mark.soak
def test_killing_it_outright_leaves_no_orphans(place: Installation) -> None:
    with serving(place) as (process, _):
        pids = children(process)
        process.kill()
        process.wait()

        assert until(lambda: all(map(is_gone, pids.values())))


def test_a_port_in_use_is_told_before_anything_starts(place: Installation) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()

        assert "--port" in place.run("serve", "--port", str(taken.getsockname()[1]), code=1)


def test_a_site_without_a_name_shows_its_setup_code_and_stops_cleanly(tmp_path: Path, blank: Installation) -> None:
    with installation(tmp_path, "nameless", like=blank) as nameless, serving(nameless) as (process, address):
        assert process.stdout
        said = process.stdout.readline()
        code = (nameless.home / "setup-code").read_text()
        with urllib.request.urlopen(address) as answer:
            assert answer.status == 200
        pids = children(process)

        process.terminate()

        assert process.wait(HANG) == 0
    assert code in said
    assert set(pids) == CHILDREN
    assert all(map(is_gone, pids.values()))


@pytest.mark.soak
def test_without_an_address_links_carry_the_port_that_serves_and_doctor_asks_the_one_that_is_set(
    place: Installation,
) -> None:
    def look(**more: str) -> str:
        found = place.answer("doctor", code=1, **more)
        return " ".join(one["says"] for one in found if one["check"] == "address" and one["level"] == "warning")

    with serving(place) as (_process, address):
        with urllib.request.urlopen(f"{address}/.well-known/security.txt", timeout=HANG) as answer:
            said = answer.read().decode()
        unnamed, elsewhere = look(), look(TEQUIO_BASE_URL=f"http://127.0.0.1:{free_port()}")

    assert f"Contact: {address}/contacto/" in said
    assert unnamed.endswith(address)
    assert "does not answer from here" in elsewhere
