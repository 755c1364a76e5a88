"""A flood on an open survey, from this machine: how much is refused, trapped and flagged, and how honest people fare.

It starts a site of its own, with the default rules, and speaks to it as the proxy in front of it would: the addresses
that it names are those kept for documentation (RFC 5737), and nothing is sent to them.

Four programs send the same answer again and again. Meanwhile somebody answers from another address, and a classroom
from a third, all ticking the same boxes. Of each program at most a handful may be taken without a flag; no honest
answer may be refused or flagged. One more person shares the flood's address: having begun before it, they finish.
"""

from __future__ import annotations

import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from http.client import HTTPConnection
from urllib.parse import urlencode

import django

from benchmarks import SETTINGS
from benchmarks.served_catalogue import ROOT, run_server

THREADS, CLASSROOM, READING = 4, 40, 4.0  # a person takes so many seconds at least
FLOODED, HOME, SCHOOL = "192.0.2.1", "192.0.2.2", "192.0.2.3"
PROGRAMS = {"fills every box": 300, "keeps its cookies": 300, "drops its cookies": 600, "changes its address": 100}
MOST_UNFLAGGED, SLOWEST = 6, 5.0  # of one program; seconds of any page of an honest person
HONEST = ("at home", "in a classroom", "at the flood's address")
# The survey's number tells afterwards who sent what.
SENDERS = (*PROGRAMS, *HONEST)
SPEECH = "Queremos que el parque se convierta en un estacionamiento este mismo año"
_HIDDEN = re.compile(r'name="(csrfmiddlewaretoken|sent_once|step\.only)" value="([^"]*)"')


@dataclass
class Browser:
    """Somebody who reads pages and sends their forms."""

    port: int
    survey: str
    address: str
    cookie: str = ""
    seconds: list[float] = field(default_factory=list)

    def ask(self, path: str, typed: dict[str, str] | None = None) -> tuple[int, str]:
        """Return the status of an answer, and where it leads or else what it says."""
        headers = {"X-Forwarded-For": self.address, "Cookie": self.cookie}
        headers["Content-Type"] = "application/x-www-form-urlencoded"
        began = time.perf_counter()
        with closing(HTTPConnection("127.0.0.1", self.port, timeout=120)) as web:
            web.request("POST" if typed else "GET", path, urlencode(typed) if typed else None, headers)
            answer = web.getresponse()
            text = answer.read().decode()
        self.seconds.append(time.perf_counter() - began)
        for given in answer.headers.get_all("Set-Cookie", ()):
            if given.startswith("csrftoken="):
                self.cookie = given.partition(";")[0]
        return answer.status, answer.getheader("Location") or text

    def send_form(self, page: str, to: str, typed: dict[str, str]) -> tuple[int, str]:
        """Open a page, and send its form."""
        return self.ask(to, dict(_HIDDEN.findall(self.ask(page)[1])) | typed)

    def begin(self, typed: dict[str, str] | None = None) -> tuple[int, str]:
        """Press the button that begins."""
        return self.send_form(self.survey, f"{self.survey}responder/", typed or {})

    def finish(self, link: str, sender: str, wish: str = "") -> str:
        """Tick the same boxes as everybody, and send them."""
        typed = {"park": "yes", "often": "daily", "years": str(SENDERS.index(sender)), "wish": wish, "send": "1"}
        status, _to = self.send_form(link, link, typed)
        return "taken" if status == 302 else f"status {status}"


def main() -> int:
    """Flood, count and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = {**kept, "TEQUIO_HOME": home, "TEQUIO_PROXIES": "1", **SETTINGS}
        survey = _run_step("open", environment)
        serving = [sys.executable, "-m", "tequio.config.cli", "serve"]
        with run_server(serving, survey, environment, is_quiet=True) as server:
            outcomes, slowest = _flood(server.port, survey)
        flagged = json.loads(_run_step("count", environment))
    broken = [f"an honest person waited {slowest:.1f} s"] * (slowest > SLOWEST)
    print(f"{'who':<26}{'tried':>7}{'refused':>9}{'trapped':>9}{'taken':>7}{'flagged':>9}")
    for sender in SENDERS:
        told, marked = outcomes[sender], flagged.get(sender, 0)
        print(f"{sender:<26}{told.total():>7}{told['refused']:>9}{told['trapped']:>9}{told['taken']:>7}{marked:>9}")
        broken += [f"{sender}: {one}" for one in told if one.startswith("status")]
        if sender in HONEST and (marked or told["taken"] != told.total()):
            broken.append(f"honest people {sender} were refused or flagged")
        if sender in PROGRAMS and told["taken"] - marked > MOST_UNFLAGGED:
            broken.append(f"of the program that {sender}, {told['taken'] - marked} count without a flag")
    for one in broken:
        print(f"BROKEN: {one}")
    return int(bool(broken))


def _flood(port: int, survey: str) -> tuple[dict[str, Counter[str]], float]:
    """Return what became of each sender's tries, and the slowest page of an honest person."""
    outcomes: dict[str, Counter[str]] = {one: Counter() for one in SENDERS}
    quiet, early, same = (Browser(port, survey, one) for one in (HOME, FLOODED, FLOODED))
    for _ in range(8):
        quiet.begin()
    link = early.begin()[1]
    same.ask(survey)
    began, honest = time.perf_counter(), [early]
    with ThreadPoolExecutor(THREADS) as pool:
        tries = [(one, pool.submit(_try_once, same, one, n)) for one, times in PROGRAMS.items() for n in range(times)]
        room = [Browser(port, survey, SCHOOL) for _ in range(CLASSROOM)]
        outcomes["in a classroom"].update(_answer_honestly(room, "in a classroom"))
        while not tries[-1][1].done():
            honest.append(Browser(port, survey, HOME))
            outcomes["at home"].update(_answer_honestly(honest[-1:], "at home"))
    for sender, done in tries:
        outcomes[sender][done.result()] += 1
    print(f"{len(tries)} tries in {time.perf_counter() - began:.0f} s")
    outcomes["at the flood's address"][early.finish(link, "at the flood's address")] += 1
    late = Browser(port, survey, FLOODED).begin()[0]
    seconds = [one for browser in honest + room for one in browser.seconds]
    usual, during = statistics.median(quiet.seconds[4:]), statistics.median(seconds)
    print(f"a page of an honest person: {usual * 1000:.0f} ms before, {during * 1000:.0f} ms meanwhile", end="; ")
    print(f"the slowest {max(seconds):.2f} s\nwhoever begins at the flood's address within its hour gets {late}")
    return outcomes, max(seconds)


def _try_once(same: Browser, program: str, number: int) -> str:
    is_roaming = program == "changes its address"
    fresh = Browser(same.port, same.survey, f"198.51.100.{number}" if is_roaming else FLOODED)
    browser = same if program == "keeps its cookies" else fresh
    status, link = browser.begin({"your.website": "example.org"} if program == "fills every box" else {})
    if status != 302:
        return {429: "refused", 403: "trapped"}.get(status, f"status {status}")
    return browser.finish(link, program, SPEECH if is_roaming else "")


def _answer_honestly(people: list[Browser], sender: str) -> list[str]:
    begun = [(one, *one.begin()) for one in people]
    time.sleep(READING)
    return [one.finish(link, sender) if status == 302 else "refused" for one, status, link in begun]


def _run_step(step: str, environment: dict[str, str]) -> str:
    command = [sys.executable, "-m", "benchmarks.flood", step]
    return subprocess.check_output(command, cwd=ROOT, env=environment, text=True).splitlines()[-1]


def open_survey() -> str:
    """Found a site with one open survey; return its address."""
    django.setup()
    from tequio.config.ops.migrating import migrate
    from tequio.kit.clock import now
    from tequio.people.tests.worlds import nuevo_leon
    from tequio.questionnaires.tests import worlds_answering

    migrate()
    return worlds_answering.open_survey(nuevo_leon(now()), now()).questionnaire.get_absolute_url()


def count_flagged() -> str:
    """Return, as JSON, how many responses of each sender share their fingerprint with another."""
    django.setup()
    from tequio.questionnaires.models import Answer

    sent = Answer.objects.filter(question__code="years").exclude(response__fingerprint="")
    rows = list(sent.values_list("number", "response__fingerprint"))
    marks = Counter(mark for _number, mark in rows)
    return json.dumps(Counter(SENDERS[int(number or 0)] for number, mark in rows if marks[mark] > 1))


if __name__ == "__main__":
    if len(sys.argv) == 1:
        sys.exit(main())
    print(open_survey() if sys.argv[1] == "open" else count_flagged())
