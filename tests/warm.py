"""A process that has read the libraries and the project, from which commands are forked: most of each start is that.

The command line itself, the settings and all that depends on them each command reads as ever; `Installation.start`
starts a process that has read nothing. Its lines are JSON: the script and its words, the environment, the folder, and
its three streams; each is answered with the exit code.
"""

from __future__ import annotations

import atexit
import gc
import gzip
import json
import os
import subprocess
import sys
import sysconfig
from functools import cache, partial
from importlib import import_module
from tempfile import TemporaryDirectory, TemporaryFile
from typing import IO, Any

READ = """
    asyncio cryptography.x509 django.test docx icalendar lxml.etree openpyxl PIL.Image pikepdf requests rich.console
    snowballstemmer sqlparse typer tequio.config.demo tequio.config.ops.backup tequio.config.ops.migrating
    tequio.config.ops.restore tequio.config.urls tequio.tables.assessment tequio.tables.loading tequio.tlog.witness_cli
"""
# Both allocators, on huge pages and slow to give memory back. A process reads this when it starts.
_GLIBC = {"hugetlb": 1, "top_pad": 64 << 20, "mmap_threshold": 32 << 20, "trim_threshold": 256 << 20}
ALLOCATORS = {"GLIBC_TUNABLES": ":".join(f"glibc.malloc.{name}={value}" for name, value in _GLIBC.items())}
if sysconfig.get_config_var("WITH_MIMALLOC"):
    ALLOCATORS |= {"PYTHONMALLOC": "mimalloc", "MIMALLOC_ALLOW_LARGE_OS_PAGES": "1"}


def run(words: list[str], environment: dict[str, str], given: str = "") -> tuple[int, str, str]:
    """Run Python with some words (`-c SCRIPT`, `-m MODULE …`); return its exit code and what it said and complained."""
    with TemporaryFile("w+") as heard, TemporaryFile("w+") as said, TemporaryFile("w+") as complained:
        heard.write(given)
        heard.flush()
        nursery = _nursery()
        assert nursery.stdin
        assert nursery.stdout
        files = [f"/proc/{os.getpid()}/fd/{one.fileno()}" for one in (heard, said, complained)]
        nursery.stdin.write(json.dumps([words, environment, os.getcwd(), *files]) + "\n")
        nursery.stdin.flush()
        code = int(nursery.stdout.readline())
        return code, _read(said), _read(complained)


def _read(file: IO[str]) -> str:
    file.seek(0)
    return file.read()


@cache
def _nursery() -> subprocess.Popen[str]:
    """Start it once for each process of tests, and end it with that."""
    made = subprocess.Popen(
        [sys.executable, __file__],
        env={**os.environ, **ALLOCATORS, "OPENBLAS_NUM_THREADS": "1"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )
    atexit.register(made.communicate)
    return made


def _serve() -> None:
    """Fork a command for each line."""
    _read_all()
    assert len(os.listdir("/proc/self/task")) == 1, "what is forked loses every other thread"
    gc.freeze()
    atexit.register(gc.unfreeze)
    gc.set_threshold(20_000, 20, 20)  # as in memory.py
    answers = os.dup(1)
    for line in sys.stdin:
        child = os.fork()
        if not child:
            os.close(answers)
            return _run(*json.loads(line))
        _child, status = os.waitpid(child, 0)
        os.write(answers, f"{os.waitstatus_to_exitcode(status)}\n".encode())
    return None


def _read_all() -> None:
    """Read what commands need, under settings that are forgotten again; no application is told that it is ready."""
    import django
    from django.apps import apps
    from django.conf import empty, settings
    from django.contrib.auth.hashers import PBKDF2PasswordHasher
    from django.db import connections
    from django.db.migrations.loader import MigrationLoader
    from django.urls import reverse
    from whitenoise.compress import Compressor

    from tequio.config import rooms

    gc.disable()
    with TemporaryDirectory() as home:
        os.environ |= {"TEQUIO_HOME": home, "DATABASE_URL": "", "DJANGO_SETTINGS_MODULE": "tequio.config.settings"}
        apps.get_app_configs = list
        django.setup()
        for name in READ.split():
            import_module(name)
        rooms.read_events()
        rooms.steps("reactions")
        rooms.steps("slots")
        reverse("portal:home")
        del apps.get_app_configs
        import_module("tequio.config.ops.rows").tables(MigrationLoader(None).graph.nodes)  # draws their models
    del sys.modules["tequio.config.settings"]
    apps.app_configs = {}
    apps.apps_ready = apps.models_ready = apps.loading = apps.ready = False
    apps.clear_cache()
    connections.__dict__.clear()
    connections.__init__()
    settings._wrapped = empty
    PBKDF2PasswordHasher.iterations = 1  # how slowly a site does it is Django's to test
    Compressor.compress_gzip = staticmethod(partial(gzip.compress, compresslevel=1, mtime=0))  # and WhiteNoise's


def _run(*command: Any) -> None:
    """Run a command and leave by the usual door, without the time that it takes to put everything away."""
    from django.conf import settings
    from django.db import connections

    code = 1

    def leave() -> None:
        if settings.configured:
            connections.close_all()  # SQLite then puts what it wrote in the one file that others copy
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)

    atexit.register(leave)
    try:
        _become(*command)
        code = 0
    except SystemExit as end:
        code = end.code if isinstance(end.code, int) else int(bool(end.code))
        raise


def _become(words: list[str], environment: dict[str, str], folder: str, *streams: str) -> None:
    """Go on as if this process had been started with these words."""
    for place, path in enumerate(streams):
        os.dup2(os.open(path, os.O_RDWR), place)
    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    sys.path[0] = ""
    kind, what, *sys.argv[1:] = words
    if kind == "-m":
        import runpy

        runpy.run_module(what, run_name="__main__", alter_sys=True)
    else:
        exec(compile(what, "<string>", "exec"), {"__name__": "__main__"})


if __name__ == "__main__":
    _serve.__code__ = _serve.__code__.replace(co_stacksize=2**17)  # as in memory.py
    _serve()
