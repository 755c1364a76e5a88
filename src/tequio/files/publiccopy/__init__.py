"""The copy of a file that anybody may see: no traces of its author, no place, no programs. Same bytes in, same out."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import BinaryIO

from django.utils.translation import gettext_lazy as _

from tequio.files.publiccopy import blackout, office, pdf, picture, table
from tequio.files.screening.finding import Screened
from tequio.files.sniff import Kind
from tequio.files.vocab import Cause
from tequio.kit.policy import Refused

_CANNOT = _(
    "We could not make a copy of this file without private data. Save it again, or as PDF, and upload the new copy."
)

# Raise it when what is cleaned changed: the copies that exist are then made again, a few each minute.
CLEANER = 1


def make_screened(kind: Kind, file: BinaryIO, found: Screened) -> tuple[Screened, bytes]:
    """Return the public copy of a file that was searched; it is private where its columns cannot be cut out."""
    if found.left_out:
        with suppress(Refused):
            return found, make(kind, file, found.left_out)
        found = Screened(found.found, Cause.PERSONAL)
    return found, make(kind, file)


def make(
    kind: Kind, file: BinaryIO, left_out: Mapping[str, Sequence[str]] | None = None, boxes: blackout.Boxes | None = None
) -> bytes:
    """Return the bytes of the public copy; raise Refused if it cannot be made safe.

    `left_out` (`File.left_out`) names the columns that a table goes without, by sheet; `boxes` (`File.boxes`) what
    is blacked out.
    """
    file.seek(0)
    try:
        if boxes:
            return blackout.black_out(make(kind, file, left_out), boxes)
        if left_out:
            return table.without_columns(kind, file, left_out)
        if kind.family == "text":
            return file.read()
        if kind.family == "picture":
            return picture.clean(kind.extension, file)
        if kind.family == "pdf":
            return pdf.clean(file)
        return office.clean(file)
    except Refused:
        raise
    except Exception as error:
        # Parsers of hostile bytes fail in ways that no list of exceptions holds; whatever it was, nothing is kept.
        raise Refused("upload", _CANNOT) from error
