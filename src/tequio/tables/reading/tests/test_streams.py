"""Compressed files are read whole or not at all, and a zip says which of its tables were not read."""

from __future__ import annotations

import bz2
import gzip
import io
import lzma
import struct
import tarfile
import zlib
from compression import zstd
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import archive, streams
from tequio.tables.reading.opening import open_table
from tequio.tables.reading.sniffing import Kind, kind_of
from tequio.tables.reading.tests.makers import zipped
from tequio.tables.tests.brought import bring
from tests.chance import tries

TABLE = "clave,municipio\n01001,Aguascalientes\n31050,Mérida\n".encode()
PACKERS = {
    "bz2": lambda data: bz2.compress(data, 1),
    "xz": lambda data: lzma.compress(data, preset=0),
    "zst": lambda data: zstd.compress(data, options={zstd.CompressionParameter.checksum_flag: 1}),
}
each_packer = pytest.mark.parametrize("form", PACKERS)


def unpack_bytes(content: bytes, limits: Limits | None = None) -> bytes | str:
    """Return what a file holds, or the code of its refusal."""
    with TemporaryDirectory() as place:
        (path := Path(place, "in")).write_bytes(content)
        try:
            return streams.unpack(path, Path(place), limits=limits or Limits()).path.read_bytes()
        except Unreadable as refusal:
            assert list(Path(place).iterdir()) == [path]
            return refusal.code


@pytest.mark.slow
@each_packer
def test_a_compressed_table_is_known_by_its_content(form: str) -> None:
    assert bring(PACKERS[form](TABLE)).rows == [["01001", "Aguascalientes"], ["31050", "Mérida"]]


@pytest.mark.slow
@each_packer
@tries(25)
@given(pieces=st.lists(st.binary(max_size=40), max_size=4), zeros=st.sampled_from([0, 4, 70_000]))
def test_all_streams_are_read(form: str, pieces: list[bytes], zeros: int) -> None:
    content = b"".join(PACKERS[form](piece) + bytes(zeros) for piece in [TABLE, *pieces])

    assert unpack_bytes(content) == TABLE + b"".join(pieces)


@each_packer
def test_a_later_stream_that_is_cut_or_altered_is_never_passed_over(form: str) -> None:
    one = PACKERS[form](TABLE)

    assert {unpack_bytes(one + one[:end]) for end in range(1, len(one))} == {"broken"}
    altered = (one + one[:at] + bytes([one[at] ^ 0x10]) + one[at + 1 :] for at in range(len(one)))
    assert {unpack_bytes(content) for content in altered} - {TABLE * 2, "too-big"} == {"broken"}


@pytest.mark.slow
@each_packer
def test_what_grows_too_much_or_holds_another_archive_is_refused(form: str) -> None:
    pack = PACKERS[form]

    assert unpack_bytes(pack(b"0" * 1_000_000) * 50) == "too-big"
    assert unpack_bytes(pack(TABLE), Limits(most_bytes=20)) == "too-big"
    assert unpack_bytes(pack(b"")) == "empty"
    assert {unpack_bytes(pack(inner(TABLE))) for inner in (*PACKERS.values(), gzip.compress)} == {"nested"}


def test_a_decoder_is_not_given_the_memory_that_a_file_asks_for() -> None:
    frame = b"\x28\xb5\x2f\xfd\x00" + bytes([(30 - 10) << 3]) + b"\x09\x00\x00a"  # a window of 1 GiB, and one letter
    xz = bytearray(PACKERS["xz"](TABLE))
    xz[16] = 36  # a dictionary of 1 GiB
    xz[20:24] = struct.pack("<I", zlib.crc32(xz[12:20]))

    assert [unpack_bytes(frame), unpack_bytes(bytes(xz))] == ["too-big", "too-big"]


def test_a_frame_to_skip_may_come_first_and_a_text_may_begin_like_bzip2(tmp_path: Path) -> None:
    (tmp_path / "a").write_bytes(content := b"\x50\x2a\x4d\x18\x04\x00\x00\x00abcd" + PACKERS["zst"](TABLE))
    (tmp_path / "b").write_bytes(b"BZh1,BZh2\n1,2\n")

    assert (kind_of(tmp_path / "a"), kind_of(tmp_path / "b")) == (Kind.ZSTD, Kind.DELIMITED)
    assert unpack_bytes(content) == TABLE


@pytest.mark.parametrize("form", [tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
def test_a_tar_is_refused_with_what_to_do(form: int, tmp_path: Path) -> None:
    with tarfile.open(tmp_path / "x", "w:bz2", format=form) as package:
        entry = tarfile.TarInfo("datos.csv")
        entry.size = len(TABLE)
        package.addfile(entry, io.BytesIO(TABLE))

    with pytest.raises(Unreadable, match=r"tar archive\. Unpack it"):
        open_table(tmp_path / "x", scratch=tmp_path)


@pytest.mark.parametrize(
    ("name", "content", "is_loss"),
    [
        ("2023.xls", b"x", True),
        ("anteriores.csv.gz", b"x", True),
        ("2023.txt", b"clave|monto\n1|20\n2|30\n", True),
        ("2023.TXT", "clave\tmonto\r\n1\t20\r\n".encode("utf-16"), True),
        ("LEEME.txt", b"Datos de 2024, por municipio.\nDudas, a la oficina.\n", False),
        ("nota.pdf", b"%PDF", False),
    ],
)
def test_other_tables_of_a_zip_are_a_loss_unless_one_was_chosen(
    name: str, content: bytes, is_loss: bool, tmp_path: Path
) -> None:
    (path := tmp_path / "x.zip").write_bytes(zipped({"2024.csv": TABLE, name: content}))

    (found,) = archive.unzip(path, tmp_path).findings
    (chosen,) = archive.unzip(path, tmp_path, member="2024.csv").findings

    assert (found.code, found.is_loss) == ("other-tables-in-zip" if is_loss else "other-files", is_loss)
    assert (chosen.code, chosen.is_loss) == ("other-files", False)


@pytest.mark.parametrize(
    ("text", "losses"),
    [
        ('{"a": 1}\n{"a": \n{"a": 2, "a": 3}\n7\n', {"bad-json-line", "duplicate-key", "not-an-object"}),
        ('{"datos": [{"a": 1}, {"a": 2}], "bajas": [{"a": 3}]}', {"other-lists"}),
        ('{"records": [{"a": [1]}], "fields": [{"id": "a"}], "tags": ["agua"]}', set()),
    ],
)
def test_what_is_left_out_of_json_is_a_loss(text: str, losses: set[str], tmp_path: Path) -> None:
    (tmp_path / "x").write_text(text)

    sheet = open_table(tmp_path / "x", scratch=tmp_path)
    list(sheet.rows)

    assert {one.code for one in sheet.findings if one.is_loss} == losses
