"""The command `tequio`."""

import gc
import sys

from tequio.kit import renames


def main() -> None:
    """Run the command line. The commands for tables are typed often and wait for no other (decision 0027)."""
    words = renames.respelled(sys.argv[1:])
    if words[:1] == ["data"]:
        # Modules come in and none goes: to look for rubbish among them is time lost.
        gc.set_threshold(200_000)
        from tequio.config.cli import data
    else:
        from tequio.config.cli import whole
    from tequio.config.cli.frame import app
    from tequio.config.cli.quick import NO_HELP

    app(words, prog_name="tequio", default_map=NO_HELP)
