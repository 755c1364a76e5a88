"""A command that starts without pydantic where nothing is to be converted or refused (decision 0027)."""

from __future__ import annotations

import os
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from typer.core import TyperCommand

# Typer takes a flag as it is if it has a default: `--help` gets one, at each word of `tequio data check` and `plain`.
NO_HELP = {"help": False, "data": {"help": False, "check": {"help": False}}, "plain": {"help": False}}


class QuickCommand(TyperCommand):
    """Takes defaults, a `source`, `files`, and `rules` that can be read, as they are. Typer judges all else."""

    def __init__(self, *args: Any, **settings: Any) -> None:
        super().__init__(*args, **settings)
        for one in self.params:
            one.process_value = partial(_take_value, one, one.process_value)  # type: ignore[method-assign]


def _take_value(parameter: Any, judge: Callable[[Any, Any], Any], context: Any, value: Any) -> Any:
    if not parameter.required and value is parameter.default:
        return value
    if parameter.name == "files" and value:
        return tuple(value)
    if parameter.name == "source" and isinstance(value, str):
        return value
    if parameter.name == "rules" and _is_readable(value):
        return Path(value)
    return judge(context, value)


def _is_readable(path: str) -> bool:
    return os.path.isfile(path) and os.access(path, os.R_OK)
