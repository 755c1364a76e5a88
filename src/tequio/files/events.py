"""What happens to files. Private: an upload is public only when a room above says so."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class FileKept(Trace):
    """Somebody handed in a file."""

    name = "files.file-kept"
    sentence = _("%(actor)s uploaded a file")

    sha256: str
    size: int
    media_type: str
    public_sha256: str
    licence: str


class UploadHeld(Trace):
    """The file of a form that did not hold waits for its sender. It is nobody's file yet, and goes after a day."""

    name = "files.upload-held"
    sentence = _("%(actor)s sent a file with a form that was not kept yet")

    size: int


class FileScreened(Trace):
    """A stored file was searched for personal data, and what everybody may read of it was set by that."""

    name = "files.file-screened"
    sentence = _("%(actor)s searched a file for personal data")

    cause: str
    public_sha256: str


class CopyRenewed(Trace):
    """The public copy of a stored file was made again by a better cleaner, or withheld where it could not clean it."""

    name = "files.copy-renewed"
    sentence = _("%(actor)s cleaned the public copy of a file again")

    public_sha256: str
    is_unclean: bool


class SharingDecided(Trace):
    """Whoever reviews a file decided who reads it. The reason stands beside the file."""

    name = "files.sharing-decided"
    sentence = _("%(actor)s decided who may read a file")

    sharing: str
    public_sha256: str


class ScansRead(Trace):
    """A machine read the pages of a file, to propose black boxes. What it read is kept nowhere."""

    name = "files.scans-read"
    sentence = _("%(actor)s looked for personal data in the pages of a file")

    hints: int


class FileForgotten(Trace):
    """A file was erased because whoever it came from asked for it."""

    name = "files.file-forgotten"
    sentence = _("%(actor)s erased a file")


class BytesKept(Trace):
    """A file that a room made was stored."""

    name = "files.bytes-kept"
    sentence = _("%(actor)s stored a file")

    size: int


class BytesDropped(Trace):
    """Stored files that a room needs no more were removed."""

    name = "files.bytes-dropped"
    sentence = _("%(actor)s removed stored files")

    count: int


class PictureAdded(Trace):
    """A file became a picture of the texts of something."""

    name = "files.picture-added"
    sentence = _("%(actor)s added a picture to a text")

    owner: str
