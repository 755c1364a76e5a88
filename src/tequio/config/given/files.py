"""TEQUIO_FILES: where uploads are kept. A folder, or `s3://bucket/prefix`, which several machines share."""

from __future__ import annotations

from collections.abc import Mapping
from importlib.util import find_spec
from pathlib import Path
from urllib.parse import urlsplit

from tequio.config.given.trouble import WRONG_USAGE, Trouble
from tequio.kit.tongue import gettext_noop as _

# What every S3 client reads by itself. Without the keys it would ask its surroundings for some.
KEYS = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")


def read_place(environment: Mapping[str, str], home: Path) -> tuple[Path, dict[str, str]]:
    """Return the folder of files, and the bucket that keeps them in its stead; empty if there is none.

    What is on its way into a bucket stands in the folder first.
    """
    given = environment.get("TEQUIO_FILES", "")
    if not given.startswith("s3://"):
        return Path(given or home / "files"), {}
    if missing := [name for name in KEYS if not environment.get(name)]:
        raise Trouble(
            _("TEQUIO_FILES names a bucket"), _("set %(names)s too"), WRONG_USAGE, {"names": ", ".join(missing)}
        )
    if find_spec("obstore") is None:
        do = _("in Tequio's source folder, run: pip install '.[s3]'")
        raise Trouble(_("TEQUIO_FILES names a bucket"), do, WRONG_USAGE)
    place = urlsplit(given)
    if not place.hostname:
        raise Trouble(_("TEQUIO_FILES names no bucket"), _("write s3://bucket or s3://bucket/prefix"), WRONG_USAGE)
    return home / "files", {"bucket": place.netloc, "prefix": place.path.strip("/")}
