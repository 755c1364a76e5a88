"""The one guard against zip bombs: every zip that is read is opened here, under the limits of its reader.

Sizes are those that the zip states: Python gives no more of a member than that, and then fails its checksum.
"""

from __future__ import annotations

import bz2
import io
import lzma
import re
import stat
import struct
import sys
import zipfile
import zlib
from collections.abc import Iterable, Sequence
from contextlib import nullcontext
from copy import copy
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import IO, Any, Literal

# The methods that Python unpacks piece by piece; bzip2 and LZMA it unpacks whole.
PIECEWISE = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
METHODS = (*PIECEWISE, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA)
# What Python raises for a zip that was cut or altered.
DAMAGE = (
    zipfile.BadZipFile, zlib.error, lzma.LZMAError, struct.error, EOFError, RuntimeError, ValueError, OverflowError,
    IndexError,
)  # fmt: skip
_PIECE = 1 << 16  # packed bytes at a time
_WINDOW = 1 << 27  # bytes that a decoder may hold
_TAIL = 70_000  # bytes: the end records and the longest comment
_LOCAL_HEADER = 30  # bytes


@dataclass(frozen=True, kw_only=True)
class ZipLimits:
    """How much a reader takes."""

    entries: int
    unpacked: int  # bytes of the members that are read, together
    ratio: int = 200  # unpacked to packed
    free: int = 1 << 20  # bytes that may unpack at any ratio
    directory: int = 2 << 20  # bytes of the list of members


class ZipRefused(zipfile.BadZipFile):
    """A zip that is not read. A reader words the `code` for its own users."""

    def __init__(self, code: Literal["too-many", "too-big", "encrypted", "method", "name"], why: str) -> None:
        super().__init__(why)
        self.code = code


class GuardedZip(zipfile.ZipFile):
    """A zip to read from. Opening it, or a member of it, raises ZipRefused beyond the limits."""

    def __init__(self, file: Path | IO[bytes], limits: ZipLimits) -> None:
        too_many = ZipRefused("too-many", f"the zip may have at most {limits.entries} files")
        with file.open("rb") if isinstance(file, Path) else nullcontext(file) as opened:
            size = opened.seek(0, 2)
            opened.seek(max(0, size - _TAIL))
            if _measure_directory(opened.read()) > limits.directory:
                raise too_many
        super().__init__(file)
        self.limits = limits
        self._counted: set[int] = set()
        self._packed = self._unpacked = 0
        if len(self.infolist()) > limits.entries:
            self.close()
            raise too_many
        spans = sorted((one.header_offset, one.compress_size) for one in self.infolist())
        if any(at + _LOCAL_HEADER + length > after for (at, length), (after, _) in pairwise([*spans, (size, 0)])):
            self.close()
            raise ZipRefused("too-big", "the files of the zip overlap")

    def open(self, name: str | zipfile.ZipInfo, *args: Any, **kwargs: Any) -> IO[bytes]:
        """Open a member. Read it in pieces of a given size."""
        member = self.getinfo(name) if isinstance(name, str) else name
        self.check_members([member], METHODS)
        return open_member(self, member)

    def read(self, name: str | zipfile.ZipInfo, pwd: bytes | None = None) -> bytes:
        """Return a member. Asked for all at once, Python unpacks a gigabyte before it looks at the stated size."""
        with self.open(name) as member:
            return b"".join(iter(lambda: member.read(1 << 18), b""))

    def check_members(self, members: Iterable[zipfile.ZipInfo], methods: Sequence[int] = PIECEWISE) -> None:
        """Count members against the limits, each once, without unpacking any."""
        for one in members:
            check_packing(one, methods)
            if one.header_offset not in self._counted:
                packed, unpacked = self._packed + one.compress_size, self._unpacked + one.file_size
                check_size(one.file_size, one.compress_size, self.limits)
                check_size(unpacked, packed, self.limits)
                self._packed, self._unpacked = packed, unpacked
                self._counted.add(one.header_offset)

    def check_names(self) -> None:
        """Refuse links, repeated names and paths that lead outside: for a zip that somebody else may unpack."""
        for one in self.infolist():
            name = one.orig_filename
            if {"", ".", ".."} & set(name.removesuffix("/").split("/")) or re.search(r"[\x00-\x1f\x7f\\:]", name):
                raise ZipRefused("name", f"the zip names a file {name!a}, which would lie outside its folder")
            if stat.S_ISLNK(one.external_attr >> 16):
                raise ZipRefused("name", f"{name!a} is a link")
        files = [one.filename for one in self.infolist() if not one.is_dir()]
        if len(set(files)) < len(files):
            raise ZipRefused("name", "the zip has two files of one name")


def open_member(package: zipfile.ZipFile, entry: zipfile.ZipInfo) -> IO[bytes]:
    """Open a member so that no read unpacks much more than it asks for."""
    if entry.compress_type not in (zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA):
        return zipfile.ZipFile.open(package, entry)
    raw = copy(entry)
    raw.compress_type, raw.file_size = zipfile.ZIP_STORED, entry.compress_size
    del raw.CRC  # it is that of the unpacked bytes
    return io.BufferedReader(_Decoder(zipfile.ZipFile.open(package, raw), entry))


def check_packing(member: zipfile.ZipInfo, methods: Sequence[int] = PIECEWISE) -> None:
    """Refuse a member that has a password, or is packed by another method."""
    if member.flag_bits & 1:
        raise ZipRefused("encrypted", f"{member.filename!a} is encrypted")
    if member.compress_type not in methods:
        raise ZipRefused("method", f"{member.filename!a} is packed in a way that is not read")


def check_size(unpacked: int, packed: int, limits: ZipLimits) -> None:
    """Refuse so many bytes that come out of so few."""
    if unpacked > min(limits.unpacked, max(limits.free, packed * limits.ratio)):
        raise ZipRefused("too-big", "unpacked, the zip is too large")


def _measure_directory(tail: bytes) -> int:
    """Return the bytes of the list of members, which Python loads whole (APPNOTE 4.3.14 to 4.3.16)."""
    end = tail.rfind(b"PK\x05\x06", 0, -18)
    if end < 0:
        raise zipfile.BadZipFile("it is not a zip")
    if not tail[:end][-20:].startswith(b"PK\x06\x07"):
        return int.from_bytes(tail[end + 12 : end + 16], "little")
    wide = tail[:end][-76:]  # ZIP64 overrides the short record, whatever that says
    return int.from_bytes(wide[40:48], "little") if wide.startswith(b"PK\x06\x06") else sys.maxsize


class _Decoder(io.RawIOBase):
    """The bytes of a member in bzip2 or LZMA, held against the size and the checksum that the zip states."""

    def __init__(self, packed: IO[bytes], entry: zipfile.ZipInfo) -> None:
        self.packed, self.left, self.due, self.crc = packed, entry.file_size, entry.CRC, 0
        self.decoder: bz2.BZ2Decompressor | lzma.LZMADecompressor = bz2.BZ2Decompressor()
        if entry.compress_type == zipfile.ZIP_LZMA:
            # APPNOTE 5.8.8: a version, the size of the properties, and these. With a size unknown they head a .lzma.
            _version, size = struct.unpack("<HH", packed.read(4))
            self.decoder = lzma.LZMADecompressor(lzma.FORMAT_ALONE, memlimit=_WINDOW)
            self.decoder.decompress(packed.read(size) + b"\xff" * 8, 0)

    def readable(self) -> bool:
        return True

    def close(self) -> None:
        self.packed.close()
        super().close()

    def readinto(self, buffer: Any, /) -> int:
        found = b""
        while self.left and not found:
            piece = self.packed.read(_PIECE) if self.decoder.needs_input else b""
            if self.decoder.needs_input and not piece:
                raise EOFError
            found = self.decoder.decompress(piece, min(len(buffer), self.left))
        self.left, self.crc = self.left - len(found), zlib.crc32(found, self.crc)
        if not self.left and self.crc != self.due:
            raise zipfile.BadZipFile
        buffer[: len(found)] = found
        return len(found)
