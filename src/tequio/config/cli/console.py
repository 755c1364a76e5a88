"""How a command speaks and ends. Typer is imported only where something goes wrong (decision 0027)."""

from __future__ import annotations

import gettext
import os
import sys
from collections.abc import Callable
from inspect import signature
from pathlib import Path
from typing import Any

from tequio.config.given import trouble
from tequio.kit.policy import Denied, Refused
from tequio.kit.tongue import spoken
from tequio.tables.limits import Unreadable

REFUSED, NOT_READY, WARNED, INTERRUPTED = trouble.REFUSED, trouble.NOT_READY, 4, 130


def read_shell_language() -> str:
    """Return “es” where the shell speaks Spanish, else “en”."""
    said = next((value for name in ("LC_ALL", "LC_MESSAGES", "LANG") if (value := os.environ.get(name))), "")
    return "es" if said.startswith("es") else "en"


_TONGUE = spoken(read_shell_language())
_ = _TONGUE.gettext


def tongue() -> gettext.NullTranslations:
    """Return what translates the sentences of the pure parts."""
    return _TONGUE


def echo(text: str, *, err: bool = False, nl: bool = True) -> None:
    """Print a text. Typer knows what to do with a stream that is closed, or not in UTF-8."""
    stream = sys.stderr if err else sys.stdout
    if getattr(stream, "encoding", "") == "utf-8" and "\x1b" not in text:
        print(text, end="\n" * nl, file=stream, flush=True)
    else:
        import typer

        typer.echo(text, err=err, nl=nl)


def complain(text: str) -> None:
    """Say why something was refused."""
    echo(f"tequio: {text}", err=True)


def refuse_usage(text: str, parameter: str) -> Exception:
    """Return the error that ends a command as one of wrong usage."""
    import typer

    return typer.BadParameter(text, param_hint=parameter)


def refuse_folder(file: Path) -> Path:
    """Take a folder for wrong usage, unless it is a Data Package."""
    if file.is_dir() and not (file / "datapackage.json").exists():
        says = _("%(file)s is a folder without a datapackage.json. Name a file in it.")
        raise refuse_usage(says % {"file": file}, "FILE")
    return file


def run_work(function: Callable[..., Any], work: Callable[[], int | None]) -> int:
    """Do the work of a command, say why if it is refused, and return the exit code."""
    try:
        return work() or 0
    except Refused as no:
        complain(f"{_name_option(function, no.field)}{no.reason}")
        return REFUSED
    except Denied as no:
        complain(str(no.reason))
        return REFUSED
    except Unreadable as no:
        complain(no.say(_TONGUE))
        return REFUSED
    except KeyboardInterrupt:
        return INTERRUPTED
    except Exception as error:
        if type(error).__name__ == "NotInstalled":
            complain(_("This installation has no name yet. Run `tequio init`."))
            return NOT_READY
        from tequio.config.ops import explaining

        found = explaining.explain(error)
        if found is None:
            raise
        complain(found.say(_TONGUE))
        return found.code


def _name_option(function: Callable[..., Any], field: str | None) -> str:
    """Return the option that a refusal is about, as it is typed; an argument has no name, and is in the reason."""
    from typer.models import OptionInfo

    given = signature(function, eval_str=True).parameters.get((field or "").replace("-", "_"))
    is_option = given and any(isinstance(one, OptionInfo) for one in getattr(given.annotation, "__metadata__", ()))
    return f"--{field}: " if is_option else ""
