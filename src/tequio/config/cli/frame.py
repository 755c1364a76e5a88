"""What every command of `tequio` stands in: its words, its exit codes, its refusals.

Commands import what they need when they run, so that `tequio --help` is quick. Exit codes: 0 done · 1 refused, and
nothing changed (doctor: warnings) · 2 wrong usage, or a setting that cannot be (doctor: faults) · 3 the installation is
not ready: `tequio migrate` or `tequio init` first · 130 interrupted. It speaks Spanish where the shell does (LC_ALL,
LC_MESSAGES, LANG), else English. What is wrong around it is told in one sentence (given/trouble.py); only a fault of
ours ends with a traceback.
"""

from __future__ import annotations

import atexit
import gc
import os
import shutil
from collections.abc import Callable
from functools import wraps
from importlib import import_module
from pathlib import Path
from typing import Annotated, Any

import typer

from tequio.config.cli.console import INTERRUPTED as INTERRUPTED
from tequio.config.cli.console import NOT_READY as NOT_READY
from tequio.config.cli.console import REFUSED as REFUSED
from tequio.config.cli.console import _ as _
from tequio.config.cli.console import complain as complain
from tequio.config.cli.console import read_shell_language, run_work
from tequio.config.cli.console import tongue as tongue
from tequio.config.given import trouble
from tequio.config.given.trouble import Trouble

_BEGUN: list[Path] = []  # the folders that this command makes to begin an installation in


app = typer.Typer(
    name="tequio",
    help=_("Tequio: an open-government action plan, run in the open."),
    epilog=_("Exit codes: 0 done, 1 refused, 2 wrong usage, 3 not ready (migrate or init first), 130 interrupted."),
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    add_completion=False,
    no_args_is_help=True,
)

Json = Annotated[bool, typer.Option("--json", help=_("Answer in JSON, for scripts."))]
Host = Annotated[str, typer.Option(help=_("Address to listen on."))]
Port = Annotated[int, typer.Option(help=_("Port to listen on."), min=1, max=65535)]


def command[**P](
    help: str, *, group: typer.Typer = app, **settings: Any
) -> Callable[[Callable[P, int | None]], Callable[P, None]]:
    """Add a function as a command that says why it refuses; its number is the exit code."""

    def add(function: Callable[P, int | None]) -> Callable[P, None]:
        @wraps(function)
        def run(*args: P.args, **kwargs: P.kwargs) -> None:
            raise typer.Exit(run_command(function, lambda: function(*args, **kwargs)))

        run.__annotations__["return"] = None
        group.command(help=help, **settings)(run)
        return run

    return add


def run_command(function: Callable[..., Any], work: Callable[[], int | None]) -> int:
    """Do the work of a command and return its exit code; a home that it leaves unfinished is taken away."""
    try:
        return run_work(function, work)
    finally:
        _drop_unfinished_home()


def read_settings() -> None:
    """Read the settings, so that what cannot be is told before anything else."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tequio.config.settings")
    try:
        import_module("tequio.config.settings")
    except Trouble:
        raise
    except ValueError as error:
        raise trouble.refuse_setting(error) from error


def set_up(*, begins: bool = False, wires: bool = True) -> None:
    """Set Django up, in the shell's language. Where nothing is installed, only what `begins` one goes on.

    Unless it `wires`, no reaction hears a fact and every slot is empty.
    """
    read_settings()
    os.umask(0o027)  # what an installation keeps is nobody else's on this machine
    import django
    from django.conf import settings
    from django.db import connections
    from django.utils import translation

    from tequio.config.cli.owner import act_as_owner
    from tequio.config.ops import explaining

    act_as_owner(Path(settings.HOME))
    if not begins and (missing := explaining.find_missing_installation()):
        raise missing
    from tequio.config.apps import TequioConfig

    TequioConfig.wires_at_start = wires
    load_modules(django.setup)
    atexit.register(gc.unfreeze)
    atexit.register(connections.close_all)  # SQLite then puts all that it wrote in its one file
    translation.activate("es-mx" if read_shell_language() == "es" else "en")
    if begins:
        _begin_home()


def load_modules(load: Callable[[], object]) -> None:
    """Load what stays for good without the garbage collector, which would take a fifth of the time."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        load()
        gc.freeze()
    finally:
        if was_enabled:
            gc.enable()


def _begin_home() -> None:
    """Make the home with its secret key, where there is none; what then fails takes it away again."""
    from django.conf import settings
    from django.db import connection

    from tequio.config.given import kept
    from tequio.config.settings import SECRET_KEY

    home = Path(settings.HOME)
    if connection.vendor != "sqlite":
        connection.ensure_connection()  # while it is away, nothing is begun
    _BEGUN.extend([one for one in (home, *home.parents) if not one.exists()][-1:])
    home.mkdir(parents=True, exist_ok=True)
    settings.SECRET_KEY = SECRET_KEY or kept.make_secret(home)


def _drop_unfinished_home() -> None:
    """Leave nothing half-made: what `tequio migrate` has finished stays."""
    if _BEGUN:
        from django.conf import settings

        if not (Path(settings.STATIC_ROOT) / ".stamp").exists():
            shutil.rmtree(_BEGUN[0], ignore_errors=True)


def require_ready(*, wires: bool = True) -> None:
    """End here, saying what to do, unless the tables are of this version."""
    set_up(wires=wires)
    from tequio.config.ops import migrating

    migrating.refuse_other_databases()
    if migrating.pending():
        complain(_("The installation is not of this version. Run `tequio migrate`."))
        raise typer.Exit(NOT_READY)
