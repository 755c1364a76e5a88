"""The files of an ark, in a folder or a zip. Nothing is unpacked, no link is followed, and nothing is believed yet."""

from __future__ import annotations

import os
import re
import stat
import struct
import zipfile
import zlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from tequio.ark import names
from tequio.tlog.note import Malformed

LARGEST_READ = 256 << 20  # bytes of a file that is read whole
_PIECE = 1 << 20
_DAMAGE = (zipfile.BadZipFile, zlib.error, struct.error, EOFError, RuntimeError, ValueError, OverflowError)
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
        try:
            with self._open(name) as file:
                while piece := file.read(_PIECE):
                    yield piece
        except (*_DAMAGE, OSError) as error:
            raise Malformed(f"{name} cannot be read ({error})") from error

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
        archive = zipfile.ZipFile(path)
    except _DAMAGE as error:
        raise Malformed(f"it is not a whole zip ({error})") from error
    with archive:
        yield _list_zip(archive, path.stat().st_size)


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


def _list_zip(archive: zipfile.ZipFile, size: int) -> Bag:
    listed = archive.infolist()
    for one in listed:
        _refuse_member(one)
    if sum(one.compress_size for one in listed) > size:
        raise Malformed("the files of the zip overlap")
    files = [one for one in listed if not one.is_dir() and not _LITTER.search(one.filename)]
    _refuse_too_many(len(files))
    members = {one.filename: one for one in files}
    if len(members) < len(files):
        raise Malformed("the zip has two files of one name")
    top = _find_top(members)
    sizes = {name.removeprefix(top): one.file_size for name, one in members.items()}
    litter = [one.filename for one in listed if _LITTER.search(one.filename)]
    return Bag(sizes, litter, lambda name: archive.open(members[top + name]))


def _refuse_member(one: zipfile.ZipInfo) -> None:
    name = one.orig_filename
    if {"", ".", ".."} & set(name.removesuffix("/").split("/")) or re.search(r"[\x00-\x1f\\:]", name):
        raise Malformed(f"{name!a} would lie outside the ark")
    is_plain = one.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED) and not one.flag_bits & 1
    if not is_plain or stat.S_ISLNK(one.external_attr >> 16):
        raise Malformed(f"{name!a} is a link, encrypted, or packed in a way that arks are not")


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
