"""The commands for arks: the public memory of a place, to be taken away."""

from __future__ import annotations

import typer

from tequio.config.cli.frame import _, app

group = typer.Typer(
    help=_("The ark: the public memory of a place, which opens without a server."), no_args_is_help=True
)
app.add_typer(group, name="ark")
