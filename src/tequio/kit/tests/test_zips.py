"""The guard against zip bombs."""

import io
import struct
import tracemalloc
import zipfile
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit.zips import DAMAGE, METHODS, GuardedZip, ZipLimits, ZipRefused

LIMITS = ZipLimits(entries=20, unpacked=5_000_000, directory=2000)


def pack(*members, method=zipfile.ZIP_DEFLATED):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", method) as package:
        for number, one in enumerate(members):
            package.writestr(zipfile.ZipInfo(str(number)), one, method)
    return bytearray(file.getvalue())


def unpack(data):
    with GuardedZip(io.BytesIO(data), LIMITS) as package:
        return [package.read(one) for one in package.infolist()]


def overlap():
    data = pack(b"a", b"a")
    struct.pack_into("<I", data, data.rindex(b"PK\1\2") + 42, 0)
    return data


def hide_directory():
    """The short end record tells a small list of members, and the ZIP64 record a large one."""
    data = pack(b"a")
    wide = struct.pack("<4sQ2H2L4Q", b"PK\6\6", 44, 45, 45, 0, 0, 1, 1, 1 << 30, 0)
    return data[:-22] + wide + struct.pack("<4sLQL", b"PK\6\7", 0, len(data) - 22, 1) + data[-22:]


@pytest.mark.parametrize(
    ("make", "code"),
    [
        (lambda: pack(bytes(2_000_000)), "too-big"),
        (lambda: pack(*[bytes(900_000)] * 3), "too-big"),
        (lambda: pack(bytes(5_000_001), method=zipfile.ZIP_STORED), "too-big"),
        (overlap, "too-big"),
        (lambda: pack(*[b""] * 21), "too-many"),
        (hide_directory, "too-many"),
    ],
)
def test_a_bomb_is_refused(make, code):
    with pytest.raises(ZipRefused) as caught:
        unpack(make())
    assert caught.value.code == code


@pytest.mark.slow
@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2])
def test_a_member_that_lies_about_its_size_is_not_unpacked(method):
    data = pack(bytes(30_000_000), method=method)
    struct.pack_into("<I", data, data.rindex(b"PK\1\2") + 24, 10)
    tracemalloc.start()
    try:
        with pytest.raises(zipfile.BadZipFile):
            unpack(data)
        assert tracemalloc.get_traced_memory()[1] < 10_000_000
    finally:
        tracemalloc.stop()


@given(st.lists(st.binary(), max_size=3), st.sampled_from(METHODS), st.integers(0, 999), st.integers(1, 255))
def test_a_zip_gives_what_was_packed_and_an_altered_one_nothing_else(members, method, at, flip):
    data = pack(*members, method=method)
    assert unpack(data) == members

    data[at % len(data)] ^= flip
    with suppress(*DAMAGE, OSError):
        assert set(unpack(data)) <= set(members)
