"""Unpacks bzip2, xz and Zstandard: every stream of a file to its end, or nothing.

Python's own files of these kinds take a later stream that is damaged for litter behind the data, and end in silence.
"""

from __future__ import annotations

import bz2
import lzma
from collections.abc import Callable
from compression import zstd
from pathlib import Path
from typing import BinaryIO, Protocol

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading import archive

_PIECE = 1 << 16  # packed bytes at a time
_WINDOW = 27  # 128 MiB, as a power of two: what `zstd --long` asks of a decoder, and twice what `xz -9` does


class _Decoder(Protocol):
    @property
    def eof(self) -> bool: ...
    @property
    def needs_input(self) -> bool: ...
    @property
    def unused_data(self) -> bytes: ...
    def decompress(self, data: bytes, max_length: int, /) -> bytes: ...


def unpack(path: Path, into: Path, *, limits: Limits = DEFAULT) -> archive.Unpacked:
    """Write what a .bz2, .xz or .zst holds to a file in a folder; raises Unreadable, and then leaves nothing."""
    target = into / "unpacked"
    with path.open("rb") as packed:
        archive.write_stream(_Streams(packed, *_choose_decoder(packed)), packed, target, limits)
    return archive.Unpacked(target, path.stem)


def _choose_decoder(packed: BinaryIO) -> tuple[Callable[[], _Decoder], type[Exception]]:
    """Return what decodes one stream of a file, and what it raises."""
    start = packed.read(1)
    packed.seek(0)
    if start == b"B":
        return bz2.BZ2Decompressor, OSError
    if start == b"\xfd":
        return lambda: lzma.LZMADecompressor(lzma.FORMAT_XZ, memlimit=1 << _WINDOW), lzma.LZMAError
    return lambda: zstd.ZstdDecompressor(options={zstd.DecompressionParameter.window_log_max: _WINDOW}), zstd.ZstdError


class _Streams:
    """The streams of a file as one. Zeros may stand between and behind them, as xz allows and tapes leave."""

    def __init__(self, packed: BinaryIO, make: Callable[[], _Decoder], fault: type[Exception]) -> None:
        self.packed, self.make, self.fault = packed, make, fault
        self.decoder = make()

    def read(self, size: int, /) -> bytes:
        """Return up to so many bytes, and none only where the last stream has ended well."""
        while True:
            piece = b""
            if self.decoder.eof:
                if not (piece := self._begin_next()):
                    return b""
                self.decoder = self.make()
            elif self.decoder.needs_input and not (piece := self.packed.read(_PIECE)):
                raise archive.broken_file()
            if found := self._decode_piece(piece, size):
                return found

    def _begin_next(self) -> bytes:
        piece = self.decoder.unused_data.lstrip(b"\0")
        while not piece and (more := self.packed.read(_PIECE)):
            piece = more.lstrip(b"\0")
        return piece

    def _decode_piece(self, piece: bytes, size: int) -> bytes:
        try:
            return self.decoder.decompress(piece, size)
        except self.fault as problem:
            if "memory" not in str(problem).casefold():
                raise archive.broken_file() from None
            says = _("Unpacking the file takes too much memory. Compress it again with the usual settings.")
            raise Unreadable("too-big", says) from None
