"""The files of an ark, in a folder or a zip. Nothing is unpacked, no link is followed, and nothing is believed yet."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from tequio.ark import names
from tequio.kit.zips import DAMAGE, GuardedZip, ZipLimits, ZipRefused
from tequio.tlog.note import Malformed

LARGEST_READ = 256 << 20  # bytes of a file that is read whole
_PIECE = 1 << 20
# An ark holds whatever was published, however well it packs. Its folders may be entries too.
_LIMITS = ZipLimits(entries=2 * names.MOST_FILES, directory=600 * names.MOST_FILES, unpacked=1 << 44, free=1 << 30)
# What operating systems leave on a stick, or in a zip.
_LITTER = re.compile(
    r"(?:^|/)(?:\._[^/]*|\.DS_Store|\.Spotlight-V100|\.fseventsd|\.TemporaryItems|\.Trash(?:es|-\d+)|__MACOSX"
    r"|Thumbs\.db|desktop\.ini|System Volume Information|\$RECYCLE\.BIN|LOST\.DIR|lost\+found|\.directory)(?:/|$)",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Bag:
    """The size of each file by its path, and what an operating system left among them."""

    sizes: Mapping[str, int]
    litter: list[str]
    _open: Callable[[str], IO[bytes]]

    def chunks(self, name: str) -> Iterator[bytes]:
        """Yield a file in pieces. Raises FileNotFoundError, and Malformed where it is damaged."""
        if name not in self.sizes:
            raise FileNotFoundError(name)
        left = self.sizes[name]
        try:
            with self._open(name) as file:
                while piece := file.read(_PIECE):
                    left -= len(piece)
                    yield piece
        except (*DAMAGE, OSError) as error:
            raise Malformed(f"{name} cannot be read ({error})") from error
        if left:  # Python accepts a member that ends before the size that its zip states
            raise Malformed(f"{name} does not have the size that is listed")

    def read(self, name: str, most: int = LARGEST_READ) -> bytes:
        """Return a file of at most so many bytes."""
        if self.sizes.get(name, 0) > most:
            raise Malformed(f"{name} is too large")
        return b"".join(self.chunks(name))


@contextmanager
def open_bag(path: Path) -> Iterator[Bag]:
    """Open a folder or a zip. Raises Malformed, naming what is refused, and OSError."""
    if path.is_dir():
        yield _list_folder(path)
        return
    if not stat.S_ISREG(path.stat().st_mode):
        raise Malformed("it is neither a folder nor a zip")
    try:
        archive = GuardedZip(path, _LIMITS)
    except DAMAGE as error:
        raise Malformed(f"it is not a whole zip ({error})") from error
    with archive:
        yield _list_zip(archive)


def _list_folder(root: Path) -> Bag:
    sizes, litter, folders = {}, [], [""]
    for folder in folders:
        with os.scandir(root / folder) as found:
            for one in found:
                name = folder + one.name
                if _LITTER.search(name):
                    litter.append(name)
                elif one.is_dir(follow_symlinks=False):
                    folders.append(f"{name}/")
                elif one.is_file(follow_symlinks=False):
                    sizes[name] = one.stat().st_size
                else:
                    raise Malformed(f"{name!a} is a link or a device")
                _refuse_too_many(max(len(sizes), len(folders)))
    top = _find_top(sizes)  # Windows unpacks a zip into one more folder
    sizes = {name.removeprefix(top): size for name, size in sizes.items()}
    return Bag(sizes, litter, lambda name: (root / top / name).open("rb"))


def _list_zip(archive: GuardedZip) -> Bag:
    listed = archive.infolist()
    try:
        archive.check_names()
        archive.check_members(listed)
    except ZipRefused as refusal:
        raise Malformed(str(refusal)) from refusal
    files = [one for one in listed if not one.is_dir() and not _LITTER.search(one.filename)]
    _refuse_too_many(len(files))
    members = {one.filename: one for one in files}
    top = _find_top(members)
    sizes = {name.removeprefix(top): one.file_size for name, one in members.items()}
    litter = [one.filename for one in listed if _LITTER.search(one.filename)]
    return Bag(sizes, litter, lambda name: archive.open(members[top + name]))


def _refuse_too_many(count: int) -> None:
    if count > names.MOST_FILES:
        raise Malformed(f"an ark has at most {names.MOST_FILES} files")


def _find_top(files: Mapping[str, object]) -> str:
    """Return the folder in which the manifest lies; refuse what lies beside that folder."""
    manifests = (name for name in files if name.rpartition("/")[2] == names.MANIFEST)
    top = min(manifests, key=len, default="").removesuffix(names.MANIFEST)
    if beside := next((name for name in files if not name.startswith(top)), None):
        raise Malformed(f"{beside!a} lies beside the ark, which is {top!a}")
    return top
