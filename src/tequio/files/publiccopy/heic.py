"""Reads a telephone's HEIC photo in a child process with little memory and time: no site loads its decoder."""

from __future__ import annotations

import subprocess
import sys
from io import BytesIO

from tequio.kit.confinement import limit_process

_MEMORY, _SECONDS, _TOO_LARGE = 2_000_000_000, 40, 3


class TooLarge(Exception):
    """The picture has more pixels than are decoded."""


def decode_heic(content: bytes, pixels: int) -> bytes:
    """Return the main picture, upright, as a TIFF with its colour profile alone. Raises TooLarge or ValueError."""
    try:
        return subprocess.run(  # noqa: S603 (our own module)
            [sys.executable, "-P", __file__, str(pixels)],
            input=content,
            capture_output=True,
            check=True,
            timeout=3 * _SECONDS,
            env={"PYTHONPATH": ":".join(filter(None, sys.path))},
        ).stdout
    except subprocess.SubprocessError as error:
        raise TooLarge if getattr(error, "returncode", 0) == _TOO_LARGE else ValueError from error


def _write_picture(pixels: int) -> None:
    """libheif turns and mirrors the picture as its container says; the orientation in its EXIF only repeats that."""
    limit_process(_MEMORY, _SECONDS)
    import pi_heif

    photo = pi_heif.open_heif(sys.stdin.buffer.read())
    if photo.size[0] * photo.size[1] > pixels:
        sys.exit(_TOO_LARGE)
    picture, profile = photo.to_pillow(), photo.info.get("icc_profile")
    del photo
    if picture.mode == "I;16":  # converting it at once would clip it to white
        picture = picture.point(lambda grey: grey / 256).convert("L")
    picture.info.clear()
    picture.save(written := BytesIO(), "TIFF", icc_profile=profile)
    sys.stdout.buffer.write(written.getbuffer())


if __name__ == "__main__":
    _write_picture(int(sys.argv[1]))
