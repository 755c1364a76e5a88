"""A session that 200 people follow: how soon they see a vote, and what they cost the secretary.

It starts a site of its own with the default options. Each follower does what web/css/following.js does: it keeps a
connection, asks at the script's pace with the tag that it holds, and takes compressed answers. The secretary does what
console.js does: she sends a step, and fetches her page anew. She works alone and followed by turns.

Of all sightings 95 % come within 3 s of her press, and her requests take at most twice as long as alone.
"""

from __future__ import annotations

import gzip
import json
import os
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import closing
from http.client import HTTPConnection
from threading import Event, Thread
from urllib.parse import urlencode

import django

from benchmarks import SETTINGS
from benchmarks.served_catalogue import ROOT, run_server

FOLLOWERS, TURNS, VOTES = 200, 2, 8  # votes in each turn
SOON, SHARE, SLOWER = 3.0, 0.95, 2.0
SCRIPT = ROOT / "src/tequio/web/css/following.js"
EVERY = int(re.findall(r"const EVERY = (\d+)", SCRIPT.read_text(encoding="utf-8"))[0]) / 1000
_QUESTION = re.compile(r"Asunto \d+\.")


class Secretary:
    """She who notes the votes."""

    def __init__(self, port: int, address: str, cookie: str) -> None:
        self.port, self.address = port, address
        self.headers = {
            "Cookie": f"sessionid={cookie}; csrftoken={'a' * 32}",
            "X-CSRFToken": "a" * 32,
            "Content-Type": "application/x-www-form-urlencoded",
        }
        self.pressed: dict[str, float] = {}

    def ask(self, typed: dict[str, str] | None = None) -> float:
        """Send a step, or fetch the page; return the seconds that it took."""
        began, accept = time.perf_counter(), {"Accept": "application/json" if typed else "*/*"}
        with closing(HTTPConnection("127.0.0.1", self.port, timeout=120)) as web:
            web.request("POST" if typed else "GET", self.address, typed and urlencode(typed), self.headers | accept)
            answer = web.getresponse()
            text = answer.read()
        if answer.status != 200:
            raise RuntimeError(f"the secretary got {answer.status}: {text[:200]!r}")
        return time.perf_counter() - began

    def take_votes(self, seconds: dict[str, list[float]], pause: float) -> list[str]:
        """Note some votes, at any moment of the followers' pace; return their questions."""
        questions = []
        for _ in range(VOTES):
            time.sleep(pause * random.uniform(1, 2))
            number = len(self.pressed)
            questions.append(f"Asunto {number}.")
            self.pressed[questions[-1]] = time.perf_counter()
            seconds["a step"].append(self.ask({"do": "unanimity", "key": f"vote-{number}", "question": questions[-1]}))
            seconds["her page"].append(self.ask())
        return questions


def follow(port: int, address: str, seen: dict[str, float], over: Event) -> None:
    """Ask as the page's script does, and write down when each vote was first told."""
    headers = {"Accept-Language": "es-mx", "Accept-Encoding": "gzip"}
    pause = random.random() * EVERY
    with closing(HTTPConnection("127.0.0.1", port, timeout=120)) as web:
        while not over.wait(pause):
            began = time.perf_counter()
            web.request("GET", address, headers=headers)
            answer = web.getresponse()
            body, ended = answer.read(), time.perf_counter()
            if answer.status == 200:
                headers["If-None-Match"] = answer.headers["ETag"]
                for question in _QUESTION.findall(gzip.decompress(body).decode()):
                    seen.setdefault(question, ended)
            pause = max(0.0, began + EVERY - time.perf_counter())


def take_turn(secretary: Secretary, address: str, seconds: dict[str, list[float]]) -> list[float]:
    """Let her work while all follow; return how long each waited for each vote, for ever if it never came."""
    over = Event()
    sightings: list[dict[str, float]] = [{} for _ in range(FOLLOWERS)]
    people = [Thread(target=follow, args=(secretary.port, address, seen, over)) for seen in sightings]
    for one in people:
        one.start()
    try:
        time.sleep(EVERY)
        questions = secretary.take_votes(seconds, EVERY)
        time.sleep(2 * SOON)
    finally:
        over.set()
    for one in people:
        one.join()
    return [seen.get(one, float("inf")) - secretary.pressed[one] for seen in sightings for one in questions]


def main() -> int:
    """Hold a session, follow it, and judge."""
    alone: dict[str, list[float]] = {"a step": [], "her page": []}
    followed: dict[str, list[float]] = {name: [] for name in alone}
    waits = []
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = {**kept, "TEQUIO_HOME": home, **SETTINGS}
        opening = [sys.executable, "-m", "benchmarks.following", "open"]
        told = subprocess.check_output(opening, cwd=ROOT, env=environment, text=True)
        console, pulse, cookie = json.loads(told.splitlines()[-1])
        serving = [sys.executable, "-m", "tequio.config.cli", "serve"]
        with run_server(serving, pulse, environment, is_quiet=True) as server:
            secretary = Secretary(server.port, console, cookie)
            secretary.take_votes({name: [] for name in alone}, 0)  # the first fill the caches of templates
            for _ in range(TURNS):
                secretary.take_votes(alone, EVERY / 4)
                waits += take_turn(secretary, pulse, followed)
    most = sorted(waits)[int(SHARE * len(waits))]
    print(
        f"{len(waits)} sightings by {FOLLOWERS} followers: median {statistics.median(waits):.2f} s, 95 % {most:.2f} s"
    )
    broken = [f"95 % of the followers see a vote within {most:.2f} s, not {SOON}"] * (most > SOON)
    for name in alone:
        usual, during = statistics.median(alone[name]), statistics.median(followed[name])
        print(f"{name}: {usual * 1000:.0f} ms alone, {during * 1000:.0f} ms followed, {during / usual:.2f} times")
        broken += [f"{name} takes {during / usual:.2f} times as long"] * (during > SLOWER * usual)
    for one in broken:
        print(f"BROKEN: {one}")
    return int(bool(broken))


def open_session() -> str:
    """Found a site with an open session; return, as JSON, its two addresses and the secretary's cookie."""
    django.setup()
    from django.test import Client

    from tequio.config.ops.migrating import migrate
    from tequio.forum.tests import worlds, worlds_floor
    from tequio.kit.clock import now

    migrate()
    board = worlds.secretariat(worlds.nuevo_leon(now()), now())
    session, client = worlds_floor.opened(board, now()), Client()
    client.force_login(board.keeper.user)
    return json.dumps([session.address("console"), session.address("pulse"), client.cookies["sessionid"].value])


if __name__ == "__main__":
    if len(sys.argv) == 1:
        sys.exit(main())
    print(open_session())
