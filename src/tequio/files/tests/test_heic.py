"""A telephone's photo is kept as it came, and shown as an upright JPEG that tells nothing else."""

from __future__ import annotations

import base64
import io
import sys

import pytest
from PIL import Image

from tequio.files import publiccopy, sniff
from tequio.files.publiccopy import picture
from tequio.kit.policy import Refused

pytestmark = pytest.mark.slow

# Stored 128 by 64, red at the left and blue at the right, to be turned clockwise; with a maker and a latitude.
TURNED = base64.b64decode("""
AAAAHGZ0eXBoZWljAAAAAG1pZjFoZWljbWlhZgAAAaFtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAADRpbG9jAAAAAERA
AAIAAQAAAAABxQABAAAAAAAAACgAAgAAAAAB7QABAAAAAAAAAIYAAAA4aWluZgAAAAAAAgAAABVpbmZlAgAAAAABAABodmMxAAAAABVpbmZlAgAAAQAC
AABFeGlmAAAAAA5waXRtAAAAAAABAAAA4GlwcnAAAADAaXBjbwAAAHhodmNDAQNwAAAAkAAAAAAAHvAA/P34+AAADwNgAAEAGEABDAH//wNwAAADAJAA
AAMAAAMAHroCQGEAAQArQgEBA3AAAAMAkAAAAwAAAwAeoBAgQWW6kkprm4CGgwIAAAMAMgAAAwACEGIAAQAHRAHBcrAiQAAAABNjb2xybmNseAABAA0A
BoAAAAAUaXNwZQAAAAAAAACAAAAAQAAAABBwaXhpAAAAAAMICAgAAAAJaXJvdAMAAAAYaXBtYQAAAAAAAAABAAEFgQIDBIUAAAAaaXJlZgAAAAAAAAAO
Y2RzYwACAAEAAQAAALZtZGF0AAAAJCgBrxmA93yFN//4oYf+a1r/r8FeK1rv/9x2tfrbNf+HE9GsmAAAAAZFeGlmAABNTQAqAAAACAADAQ8AAgAAABMA
AAAyARIAAwAAAAEABgAAiCUABAAAAAEAAABGAAAAAFRlbGVmb25vIGRlIHBydWViYQAAAAIAAQACAAAAAk4AAAAAAgAFAAAAAwAAAGQAAAAAAAAAGQAA
AAEAAAAoAAAAAQAAAAAAAAAB
""")


def make_copy(name: str, content: bytes) -> bytes:
    return publiccopy.make(sniff.identify(name, io.BytesIO(content)), io.BytesIO(content))


@pytest.mark.parametrize("name", ["IMG_1.HEIC", "foto.heif"])
def test_it_is_turned_once_and_loses_its_maker_and_its_place(name: str) -> None:
    assert b"Telefono de prueba" in TURNED

    copy = make_copy(name, TURNED)

    with Image.open(io.BytesIO(copy)) as shown:
        assert (shown.format, shown.size, dict(shown.getexif())) == ("JPEG", (64, 128), {})
        red, blue = shown.getpixel((32, 10)), shown.getpixel((32, 118))
    assert red[0] > 200 > red[2]
    assert blue[2] > 200 > blue[0]
    assert b"Telefono" not in copy
    assert "pi_heif" not in sys.modules


@pytest.mark.parametrize(
    ("name", "content", "reason"),
    [
        ("cortada.heic", TURNED[:500], "dañada"),
        ("video.heic", TURNED.replace(b"heic", b"mp42", 1), "HEIC"),
        ("foto.jpg", TURNED, "JPG"),
    ],
)
def test_what_is_no_whole_photo_is_refused(name: str, content: bytes, reason: str) -> None:
    with pytest.raises(Refused) as refusal:
        make_copy(name, content)

    assert reason in str(refusal.value.reason)


def test_it_has_the_limit_of_every_picture(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(picture, "PIXELS", 128 * 64 - 1)

    with pytest.raises(Refused) as refusal:
        make_copy("grande.heic", TURNED)

    assert "60" in str(refusal.value.reason)
