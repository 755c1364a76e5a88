"""Serving a site, its worker, and the demo."""

from __future__ import annotations

import gc
import os
import socket
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from importlib import reload
from pathlib import Path
from typing import Annotated

import typer

from tequio.config.cli.frame import (
    INTERRUPTED,
    REFUSED,
    Host,
    Port,
    _,
    command,
    complain,
    load_modules,
    read_settings,
    require_ready,
    run_command,
    set_up,
)
from tequio.kit.policy import Refused


@command(_("Serve web and worker together. Ctrl-C or SIGTERM stops both."))
def serve(
    host: Host = "127.0.0.1",
    port: Port = 8000,
    workers: Annotated[int, typer.Option(help=_("Web processes."), min=1)] = 1,
    threads: Annotated[int, typer.Option(help=_("Threads of each web process."), min=1)] = 4,
    witness: Annotated[Path | None, typer.Option(hidden=True)] = None,  # the folder of the demo's
) -> int:
    _set_up_site(host, port, threads)
    load_modules(require_ready)
    from tequio.config.ops import migrating, progress

    with progress.show_progress() as shown:
        migrating.collect_static(shown)  # a new version brings new ones, also when the tables stay
    return _serve_site(host, port, workers, threads, witness)


def _set_up_site(host: str, port: int, threads: int) -> None:
    """Let the settings know how wide the site is served and, unless it has an address, where: its mails lead there."""
    from tequio.config.given import hosts

    os.environ["GRANIAN_BLOCKING_THREADS"] = str(threads)
    read_settings()
    from tequio.config import settings

    if not settings.GIVEN_URL:
        os.environ["TEQUIO_BASE_URL"] = hosts.name_local_site(host, port)
        reload(settings)


def _serve_site(host: str, port: int, workers: int, threads: int, witness: Path | None = None) -> int:
    from django.conf import settings

    from tequio.config.ops import neighbour, serving
    from tequio.kit.address import find_site
    from tequio.people import queries as people
    from tequio.record import queries as record

    site = serving.Site(host, port, workers, threads)
    if site.url != settings.GIVEN_URL and not find_site(settings.GIVEN_URL):
        raise Refused(None, _("TEQUIO_BASE_URL is no address of a site: %(url)s") % {"url": settings.GIVEN_URL})

    is_founded = record.is_installed()  # after the fork, a query would cost this process 10 MB

    def ready() -> None:
        _notify_systemd("READY=1")
        (Path(settings.HOME) / "serving").write_text(site.url)  # `tequio doctor` looks there
        typer.echo(_("Serving at %(url)s (Ctrl-C stops).") % {"url": site.url})
        if not is_founded:
            typer.echo(_("Found the site there with this code: %(code)s") % {"code": people.setup_code()})

    words = ("witness", "serve", str(witness), "--host", host, "--port", str(neighbour.witness_port(port)))
    code = serving.serve(site, ready=ready, beside=[("witness", words)] if witness else [])
    if code:
        complain(_("The web process ended by itself; its reason is above."))
    return code


def _notify_systemd(state: str) -> None:
    """Tell systemd how far we are, if it started us and waits for it (sd_notify(3))."""
    if address := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as line, suppress(OSError):
            line.sendto(state.encode(), f"\0{address[1:]}" if address.startswith("@") else address)


@command(_("Run only a worker. `tequio serve` has one; more may run on other machines."))
def work(with_parent: Annotated[bool, typer.Option(hidden=True)] = False) -> None:
    set_up()
    from tequio.config.given import logs
    from tequio.config.ops import serving
    from tequio.jobs import worker

    logs.log_crashes()
    serving.read_addresses()
    worker.run(with_parent=with_parent)


@command(_("Set up the demo and serve it. It has an invented town and three real plans."))
def demo(
    serve: Annotated[bool, typer.Option("--serve/--no-serve", help=_("Stop before serving."))] = True,
    host: Host = "127.0.0.1",
    port: Port = 8000,
    home: Annotated[Path, typer.Option(help=_("Where the demo lives."))] = Path("var/demo"),
    datasets: Annotated[int, typer.Option(min=0, help=_("Add so many invented datasets, for tests."))] = 0,
) -> int:
    # A place and a database of its own, whatever the shell is set to: the demo must never meet a real installation.
    os.environ |= {"TEQUIO_DEMO": "1", "TEQUIO_HOME": str(home.resolve()), "TEQUIO_BASE_URL": f"http://{host}:{port}"}
    apart = ("TEQUIO_LOG_ROOT", "TEQUIO_KEYS", "TEQUIO_LOG_ORIGIN")
    for name in (
        "DATABASE_URL",
        "TEQUIO_FILES",
        "TEQUIO_SECRET_KEY",
        "TEQUIO_SECRET_KEY_FALLBACKS",
        "TEQUIO_EMAIL_URL",
        "GRANIAN_BLOCKING_THREADS",
        *apart,
    ):
        os.environ.pop(name, None)
    usual = gc.get_threshold()
    gc.set_threshold(100_000)  # while it builds
    set_up(begins=True)
    from tequio.config import demo as told
    from tequio.config.ops import migrating, progress, serving

    witness = home.resolve() / "testigo"
    finish = partial(_finish_demo, host, port, witness, datasets)
    with progress.show_progress() as shown:
        migrating.migrate(shown)
    if not told.is_unfinished():
        finish()
        if serve:  # anew: nothing may be forked from a process whose libraries have started threads
            serving.become_command("serve", "--host", host, "--port", str(port), "--witness", str(witness))
        return 0
    with serving.lock_installation():
        load_modules(serving.read_addresses)
        with progress.show_progress() as shown:
            told.load_plans(shown)
        code = _finish_beside_preview(host, port, finish) if serve else finish()
    gc.set_threshold(*usual)
    return code if code or not serve else _serve_site(host, port, 1, 4, witness)


def _finish_demo(host: str, port: int, witness: Path, datasets: int) -> int:
    """Tell what the demo lacks, and print its logins."""
    from tequio.config import demo as told
    from tequio.config.console import locate_mails
    from tequio.config.ops import neighbour, preview, progress
    from tequio.kit.route import address_of

    with progress.show_progress() as shown, _keep_statements():
        logins = told.load_demo(preview.share_progress(shown))
        told.fill_catalogue(datasets, shown)
        neighbour.invite_witness(witness, host=host, port=neighbour.witness_port(port))
    says = _("Mails to addresses that end in .example are written to %(file)s; all others are printed here.")
    typer.echo(says % {"file": locate_mails()}, err=True)
    for login in logins:
        typer.echo(f"{login.place:<7} {login.role:<38} {login.email:<28} {login.password}")
    if start := told.locate_start():
        says, tour = _("Start at %(url)s (an invented town). A tour for each role: %(tour)s"), address_of("portal:tour")
        typer.echo(says % {"url": f"http://{host}:{port}{start}", "tour": f"http://{host}:{port}{tour}"})
    return 0


@contextmanager
def _keep_statements() -> Iterator[None]:
    """Let SQLite compile each statement once: the stories use many more than a site keeps in memory."""
    from django.db import connection

    usual = connection.settings_dict["OPTIONS"]
    connection.close()
    connection.settings_dict["OPTIONS"] = usual | {"cached_statements": 4096}
    try:
        yield
    finally:
        connection.close()
        connection.settings_dict["OPTIONS"] = usual


def _finish_beside_preview(host: str, port: int, finish: Callable[[], int]) -> int:
    from tequio.config import demo as told
    from tequio.config.ops import preview, serving

    site = serving.Site(host, port)
    url = site.url + told.locate_start()
    says = _("The plans can be read at %(url)s while the rest is built. The logins follow.") % {"url": url}
    code = preview.serve_preview(site, lambda: sys.exit(run_command(demo, finish)), ready=lambda: typer.echo(says))
    if code == 0:
        return 0
    complain(_("The demo is not finished. The same command finishes it."))
    return INTERRUPTED if code is None else REFUSED
