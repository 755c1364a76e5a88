"""A zip in bzip2 or LZMA is read as one in Deflate, within the same bounds."""

from __future__ import annotations

import tracemalloc
import zipfile
from pathlib import Path

import pytest

from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import archive

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])]
TABLE = "".join(f"{row},obra {row * row}\n" for row in range(30_000)).encode()


def pack(folder: Path, method: int, data: bytes) -> Path:
    with zipfile.ZipFile(folder / "a.zip", "w", method) as package:
        package.writestr("a.csv", data)
    return folder / "a.zip"


def test_it_is_unpacked_whole(tmp_path: Path, method: int) -> None:
    assert archive.unzip(pack(tmp_path, method, TABLE), tmp_path).path.read_bytes() == TABLE


@pytest.mark.parametrize("where", [37, 39, 3_000, -57])  # its head, its properties, its data, the checksum
def test_a_changed_byte_is_damage(tmp_path: Path, method: int, where: int) -> None:
    data = bytearray(pack(tmp_path, method, TABLE).read_bytes())
    data[where] ^= 0x55
    (tmp_path / "a.zip").write_bytes(data)

    with pytest.raises(Unreadable, match="damaged"):
        archive.unzip(tmp_path / "a.zip", tmp_path)
    assert not (tmp_path / "unpacked").exists()


def test_a_bomb_is_never_held_whole(tmp_path: Path, method: int) -> None:
    bomb = pack(tmp_path, method, b"0" * 30_000_000)
    tracemalloc.start()
    try:
        with pytest.raises(Unreadable, match="too big"):
            archive.unzip(bomb, tmp_path, limits=Limits(most_bytes=2_000_000))
        assert tracemalloc.get_traced_memory()[1] < 20_000_000
    finally:
        tracemalloc.stop()
