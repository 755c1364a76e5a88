"""One file of a zip, unpacked piece by piece: Python does so for Deflate, and unpacks bzip2 and LZMA whole."""

from __future__ import annotations

import bz2
import lzma
import struct
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from copy import copy
from typing import IO

PIECEWISE = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
_PIECE = 1 << 16  # packed bytes at a time
_WINDOW = 1 << 27  # bytes that a decoder may hold


@contextmanager
def open_member(package: zipfile.ZipFile, entry: zipfile.ZipInfo) -> Iterator[IO[bytes] | _Unpacking]:
    """Open a file of a zip; no read gives more than it asks for. Raises what zipfile does for a damaged one."""
    if entry.compress_type not in (zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA):
        with package.open(entry) as file:
            yield file
        return
    raw = copy(entry)
    raw.compress_type, raw.file_size = zipfile.ZIP_STORED, entry.compress_size
    del raw.CRC  # it is that of the unpacked bytes
    with package.open(raw) as packed:
        yield _Unpacking(packed, entry)


class _Unpacking:
    """The bytes of a member in bzip2 or LZMA, held against the size and the checksum that the zip states."""

    def __init__(self, packed: IO[bytes], entry: zipfile.ZipInfo) -> None:
        self.packed, self.left, self.due, self.crc = packed, entry.file_size, entry.CRC, 0
        self.decoder: bz2.BZ2Decompressor | lzma.LZMADecompressor = bz2.BZ2Decompressor()
        if entry.compress_type == zipfile.ZIP_LZMA:
            # APPNOTE 5.8.8: a version, the size of the properties, and these. With a size unknown they head a .lzma.
            _version, size = struct.unpack("<HH", packed.read(4))
            self.decoder = lzma.LZMADecompressor(lzma.FORMAT_ALONE, memlimit=_WINDOW)
            self.decoder.decompress(packed.read(size) + b"\xff" * 8, 0)

    def read(self, size: int, /) -> bytes:
        """Return up to so many bytes, and none only at the end."""
        found = b""
        while self.left and not found:
            piece = self.packed.read(_PIECE) if self.decoder.needs_input else b""
            if self.decoder.needs_input and not piece:
                raise EOFError
            found = self.decoder.decompress(piece, min(size, self.left))
        self.left, self.crc = self.left - len(found), zlib.crc32(found, self.crc)
        if not self.left and self.crc != self.due:
            raise zipfile.BadZipFile
        return found
