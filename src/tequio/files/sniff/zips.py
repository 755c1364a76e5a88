"""Office files as zips, unpacked whole before anything is believed: docx, xlsx, pptx, odt, ods, odp."""

from __future__ import annotations

from typing import BinaryIO

from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.kit.zips import DAMAGE, GuardedZip, ZipLimits, ZipRefused

ENTRIES = 5_000
DIRECTORY = 2 * 1024 * 1024  # bytes of the list of entries
UNPACKED = 150 * 1024 * 1024
RATIO = 200  # text packs well, but not better than this
SMALL = 1024 * 1024  # entries below this may pack as well as they like
_LIMITS = ZipLimits(entries=ENTRIES, directory=DIRECTORY, unpacked=UNPACKED, ratio=RATIO, free=SMALL)

DAMAGED = _("This file is damaged. Open it in your office program, save it again and upload the new copy.")
BOMB = _("This file unpacks to far more than it should. Save it again, or divide it in smaller files.")
LOCKED = _("This file is protected by a password. Save a copy without password and upload that.")
STRANGE = _("This file has parts that an office program does not write. Save it again and upload the new copy.")
NESTED = _("This file has another compressed file inside. Take it out and upload each file by itself.")
MACROS = _("This file has macros, which could harm whoever opens it. Save it without macros (as .docx, .xlsx or .odt).")
EMBEDDED = _("This file has an object of another program embedded. Paste it as a picture and upload the new copy.")


def entries(file: BinaryIO) -> dict[str, bytes]:
    """Unpack a container in memory, in its order; raise Refused on anything that no office program writes."""
    file.seek(0)
    if file.read(4) != b"PK\x03\x04":
        raise Refused("upload", DAMAGED)
    try:
        with GuardedZip(file, _LIMITS) as container:
            container.check_names()
            container.check_members(container.infolist())
            return {one.filename: container.read(one) for one in container.infolist() if not one.is_dir()}
    except ZipRefused as refusal:
        says = {"too-many": BOMB, "too-big": BOMB, "encrypted": LOCKED}.get(refusal.code, STRANGE)
        raise Refused("upload", says) from refusal
    except (*DAMAGE, OSError) as error:
        raise Refused("upload", DAMAGED) from error
