"""The memory of the web process under many downloads, and whether slow clients or those who hang up harm it.

python -m benchmarks.catalogue --only downloads
"""

from __future__ import annotations

import os
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from http.client import HTTPConnection

from benchmarks.served_catalogue import Site

DOWNLOADS, CLIENTS, WARMING, QUITTERS, SLOW = 1_000, 3, 30, 200, 8
MOST_GROWTH, MOST_MAKING = 15, 80  # megabytes: over all downloads; while a file is made
RANGES, RANGE, MOST_WAITING = 60, 10_000_000, 256  # that nobody reads; bytes of each; megabytes for all
PATIENCE = 30  # seconds


def measure(site: Site) -> list[str]:
    """Print what downloads cost, and return the bounds that they break."""
    table = f"{site.version}datos.csv"
    _download_often(site, table, WARMING)
    before, files, began = site.megabytes_held(), _count_open_files(site), time.perf_counter()
    size, most = _download_often(site, table, DOWNLOADS)
    speed = DOWNLOADS * size / (time.perf_counter() - began) / 1e6
    print(f"{DOWNLOADS} downloads of {size / 1e6:.0f} MB, {speed:.0f} MB/s: from {before:.0f} MB to at most {most:.0f}")
    broken = [f"downloads take {most - before:.0f} MB more"] * (most - before > MOST_GROWTH)
    broken += _hang_up(site, table, before, files) + _read_slowly(site, table, before)
    broken += [one for ending in ("json", "excel.csv") for one in _make_file(site, ending)]
    return broken + _leave_ranges(site, table, min(size, RANGE))


def _download(site: Site, address: str) -> int:
    """Return the size of a whole answer; ask again while it says to wait."""
    piece, end = bytearray(1 << 20), time.monotonic() + PATIENCE
    while time.monotonic() < end:
        with closing(HTTPConnection("127.0.0.1", site.port, timeout=4 * PATIENCE)) as web:
            web.request("GET", address)
            answer = web.getresponse()
            size = sum(iter(lambda: answer.readinto(piece), 0))  # noqa: B023 - it is used up here
            if answer.status == 200 and size == int(answer.headers["Content-Length"]):
                return size
            if answer.status != 503:
                break
        time.sleep(0.1)
    raise RuntimeError(f"{address} does not come whole")


def _download_often(site: Site, address: str, times: int) -> tuple[int, float]:
    """Return the size of a file, and the most memory that was held meanwhile."""
    with ThreadPoolExecutor(CLIENTS) as pool:
        return max(pool.map(lambda _number: (_download(site, address), site.megabytes_held()), range(times)))


def _begin(site: Site, address: str, headers: str = "") -> socket.socket:
    """Ask for a file, and read no more than its first bytes."""
    client = socket.create_connection(("127.0.0.1", site.port), timeout=PATIENCE)
    client.sendall(f"GET {address} HTTP/1.1\r\nHost: 127.0.0.1:{site.port}\r\n{headers}\r\n".encode())
    client.recv(100)
    return client


def _hang_up(site: Site, address: str, before: float, files: int) -> list[str]:
    for _ in range(QUITTERS):
        _begin(site, address).close()
    _download(site, address)
    grown, left = site.megabytes_held() - before, _count_open_files(site) - files
    print(f"{QUITTERS} clients who hang up: {grown:+.0f} MB, {left:+d} open files")
    return ["clients who hang up leave something behind"] * (grown > MOST_GROWTH or left > 10)


def _read_slowly(site: Site, address: str, before: float) -> list[str]:
    with ExitStack() as clients:
        for _ in range(SLOW):
            clients.enter_context(_begin(site, address))
        grown, began = site.megabytes_held() - before, time.perf_counter()
        _download(site, site.version)
        seconds = time.perf_counter() - began
    print(f"{SLOW} clients who read nothing: {grown:+.0f} MB; the page of the dataset answers in {seconds:.2f} s")
    return [f"slow clients take {grown:.0f} MB"] * (grown > MOST_GROWTH)


def _leave_ranges(site: Site, address: str, length: int) -> list[str]:
    before = site.megabytes_held()
    with ExitStack() as clients:
        for _ in range(RANGES):
            clients.enter_context(_begin(site, address, f"Range: bytes=-{length}\r\n"))
        grown, began = site.megabytes_held() - before, time.perf_counter()
        _download(site, site.version)
        seconds = time.perf_counter() - began
    print(f"{RANGES} ranges that nobody reads: {grown:+.0f} MB; the page of the dataset answers in {seconds:.2f} s")
    return [f"ranges that wait take {grown:.0f} MB"] * (grown > MOST_WAITING)


def _make_file(site: Site, ending: str) -> list[str]:
    before = most = site.megabytes_held()
    began = time.perf_counter()
    with ThreadPoolExecutor(1) as pool:
        made = pool.submit(_download, site, f"{site.version}datos.{ending}")
        while not made.done():
            most = max(most, site.megabytes_held())
            time.sleep(0.02)
    seconds = time.perf_counter() - began
    print(f"the first datos.{ending}, {made.result() / 1e6:.0f} MB: {seconds:.1f} s, {most - before:+.0f} MB")
    return [f"making datos.{ending} takes {most - before:.0f} MB"] * (most - before > MOST_MAKING)


def _count_open_files(site: Site) -> int:
    return len(os.listdir(f"/proc/{site.pid}/fd"))
