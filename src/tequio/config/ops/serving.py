"""Web, worker and the log's keeper under one command: started, watched and stopped together.

The program is loaded once, and each is forked from that: they share its memory, and none reads it again.
"""

from __future__ import annotations

import ctypes
import fcntl
import gc
import logging
import multiprocessing
import os
import runpy
import signal
import socket
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from http.client import HTTPConnection, HTTPException
from importlib import import_module
from multiprocessing.process import BaseProcess
from pathlib import Path
from types import FrameType
from typing import NoReturn, cast

from django.apps import apps
from django.conf import settings
from django.db import connections
from django.template import engines
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.config.given import hosts, logs
from tequio.jobs import worker
from tequio.kit.memory import fill_heap_gaps, limit_spare_memory, release_memory
from tequio.kit.policy import Refused
from tequio.record import cli as record

log = logging.getLogger(__name__)

HEALTH = "/salud"  # where the web says whether it is well
GRACE = 30.0  # seconds that a child has to finish what it is at
SHORTEST, LONGEST = 1.0, 30.0  # seconds before a dead child is started again
STEADY = 60.0  # one that lived this long starts again at once
_PR_SET_PDEATHSIG, _PR_SET_NAME = 1, 15
_STOPS = (signal.SIGTERM, signal.SIGINT)


@dataclass(frozen=True)
class Site:
    """Where and how wide the web listens."""

    host: str = "127.0.0.1"
    port: int = 8000
    workers: int = 1
    threads: int = 4

    @property
    def reach(self) -> str:
        """The address at which this machine itself reaches it."""
        return hosts.reach_host(self.host)

    @property
    def url(self) -> str:
        """Where a person on this machine opens it."""
        return hosts.name_local_site(self.host, self.port)


@contextmanager
def lock_installation() -> Iterator[None]:
    """Hold this installation's home: one server at a time, and no restore under a running one.

    Raises Refused if another process holds it. A killed holder lets go by itself.
    """
    home = Path(settings.HOME)
    home.mkdir(parents=True, exist_ok=True)
    with (home / "serving").open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Refused(
                None, _("%(home)s is being served. Stop that `tequio serve` first.") % {"home": home}
            ) from None
        os.register_at_fork(after_in_child=lock.close)
        yield


def serve(site: Site, *, ready: Callable[[], None], beside: Iterable[tuple[str, tuple[str, ...]]] = ()) -> int:
    """Run web, worker and keeper until SIGTERM or Ctrl-C; return the exit code. `ready` is called once the web answers.

    `beside` names further commands of `tequio` to run with them.
    """
    _require_free_port(site)
    helpers = [
        _Child("worker", partial(worker.run, with_parent=True, grace=GRACE / 2)),
        _Child("keeper", partial(record.keep, with_parent=True)),
        *(_Child(name, partial(become_command, *words)) for name, words in beside),
    ]
    with lock_installation():
        _load_site()
        return _Group(site, ready, helpers).run()


def serve_during(
    site: Site, work: Callable[[], object], *, prepare_web: Callable[[], None], ready: Callable[[], None]
) -> int | None:
    """Run the web alone while a child works; return that child's exit code, or None after SIGTERM or Ctrl-C."""

    def run_web() -> None:
        prepare_web()
        import_module("tequio.config.wsgi")
        _run_web(site)

    _require_free_port(site)
    group = _Group(site, ready, [])
    before = {number: signal.signal(number, group.stop) for number in _STOPS}
    try:
        group.start("web", run_web)
        group.wait_for_web()
        group.start("builder", work)
        while not group.stopping and group.children["builder"].is_alive():
            time.sleep(0.2)
    finally:
        group.end_children()
        for number, handler in before.items():
            signal.signal(number, handler)
    return None if group.stopping else group.children["builder"].exitcode


def become_command(*words: str) -> NoReturn:
    """Let a command of `tequio` take the place of this process, with none of its threads or memory."""
    connections.close_all()
    os.execv(sys.executable, [sys.executable, "-m", "tequio.config.cli", *words])  # noqa: S606


def read_addresses() -> None:
    """Read every address, and so every view: it takes seconds, which no job should spend inside its transaction."""
    with translation.override(settings.LANGUAGE_CODE):  # Django lists them again for each language
        reverse(settings.LOGIN_URL)


def _load_site() -> None:
    """Load all that the children share. It must start no thread: what is forked loses them."""
    gc.disable()
    limit_spare_memory()
    read_addresses()
    # A child that loaded these itself would copy every page of memory that they touch.
    import_module("granian.cli")
    engines.all()
    for model in apps.get_models():
        model._meta.get_fields()
    import_module("tequio.config.wsgi")  # ends by leaving all of it out of the search for rubbish
    connections.close_all()  # SQLite's schema leaves most of the gaps
    release_memory()
    fill_heap_gaps()


def _require_free_port(site: Site) -> None:
    family = socket.AF_INET6 if ":" in site.host else socket.AF_INET
    with socket.socket(family) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((site.host, site.port))
        except OSError as error:
            says = _("Cannot listen on %(host)s:%(port)s (%(why)s). Choose another with --port.")
            raise Refused("port", says % {"host": site.host, "port": site.port, "why": error.strerror}) from None


@dataclass
class _Child:
    """A process of the site, and when it may be started again."""

    name: str
    work: Callable[[], object]
    wait: float = SHORTEST
    since: float = 0.0
    again_at: float = 0.0


@dataclass
class _Group:
    """The web and its helpers. Once the web has answered, each is started again when it dies."""

    site: Site
    ready: Callable[[], None]
    beside: list[_Child]
    stopping: bool = False
    children: dict[str, BaseProcess] = field(default_factory=dict)

    def run(self) -> int:
        for number in _STOPS:
            signal.signal(number, self.stop)
        try:
            everyone = [_Child("web", partial(_run_web, self.site)), *self.beside]
            for one in everyone:
                self.start_child(one)
            has_answered = self.wait_for_web()
            while has_answered and not self.stopping:
                for one in everyone:
                    self.watch_child(one)
                time.sleep(0.2)
            return 0 if self.stopping else 1
        finally:
            self.end_children()

    def stop(self, number: int, frame: FrameType | None) -> None:
        self.stopping = True

    def start(self, name: str, work: Callable[[], object]) -> None:
        connections.close_all()  # no connection may be carried into another process
        self.children[name] = multiprocessing.get_context("fork").Process(target=self.run_child, args=(name, work))
        self.children[name].start()

    def run_child(self, name: str, work: Callable[[], object]) -> None:
        os.setsid()  # Ctrl-C reaches the children through us, once and in order
        for number in _STOPS:
            signal.signal(number, signal.SIG_DFL)
        _mark_child(f"tequio-{name}")
        logs.log_crashes()
        try:
            if not self.stopping:
                work()
        except Exception as error:
            sys.excepthook(type(error), error, error.__traceback__)
            sys.exit(1)
        finally:
            connections.close_all()

    def start_child(self, one: _Child) -> None:
        self.start(one.name, one.work)
        one.since = time.monotonic()

    def wait_for_web(self) -> bool:
        while not self.stopping and self.children["web"].is_alive():
            try:
                _ask_health(self.site)
            except OSError, HTTPException:
                time.sleep(0.05)
            else:
                self.ready()
                return True
        return False

    def watch_child(self, one: _Child) -> None:
        """Start a dead child again, each time later if it keeps dying."""
        moment, child = time.monotonic(), self.children[one.name]
        if child.is_alive():
            return
        if not one.again_at:
            one.wait = SHORTEST if moment - one.since > STEADY else min(LONGEST, one.wait * 2)
            one.again_at = moment + one.wait
            log.error("the %s ended with code %s, and starts again in %d s", one.name, child.exitcode, one.wait)
            _kill_group(child)
        elif moment >= one.again_at:
            one.again_at = 0.0
            self.start_child(one)

    def end_children(self) -> None:
        for child in self.children.values():
            child.terminate()
        last = time.monotonic() + GRACE
        while time.monotonic() < last and any(child.is_alive() for child in self.children.values()):
            time.sleep(0.05)
        for child in self.children.values():
            child.kill()
            _kill_group(child)
            child.join()


def _kill_group(child: BaseProcess) -> None:
    """End what a child left behind, which would keep the port."""
    with suppress(ProcessLookupError):
        os.killpg(cast(int, child.pid), signal.SIGKILL)


def _ask_health(site: Site) -> None:
    """Return once the web answers, whatever it says. Raises OSError or HTTPException if it does not."""
    with closing(HTTPConnection(site.reach, site.port, timeout=5)) as web:
        web.request("HEAD", HEALTH)
        web.getresponse()


def _run_web(site: Site) -> None:
    """Run granian's own command in this process: its workers are forked too."""
    options = {
        "interface": "wsgi",
        "host": site.host,
        "port": site.port,
        "workers": site.workers,
        "blocking-threads": site.threads,
        "workers-kill-timeout": 20,
        "log-level": "warning",
        "log-config": logs.GRANIAN,
    }
    import_module("granian.server.mp").WorkerProcess._spawn_method = "fork"  # or each would load the program anew
    sys.argv = ["granian", "--no-ws", "--respawn-failed-workers", "tequio.config.wsgi:application"]
    sys.argv += [f"--{name}={value}" for name, value in options.items()]
    runpy.run_module("granian", run_name="__main__")


def _mark_child(name: str) -> None:
    """Give it a name for `ps`, and have Linux ask it to stop if its parent is killed outright."""
    if sys.platform == "linux":
        prctl = ctypes.CDLL(None).prctl
        prctl(_PR_SET_NAME, name.encode())
        prctl(_PR_SET_PDEATHSIG, signal.SIGTERM)
