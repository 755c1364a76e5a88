"""The samples of a release…"""

from __future__ import annotations

import gzip
import json
import re
import sqlite3
import tarfile
import zipfile
from collections.abc import Iterator
from contextlib import closing
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest

from tests.released.conftest import since
from tests.released.looking import names
from tests.released.monitor import COMMITS

pytestmark = [pytest.mark.slow, since("v2")]
MACHINE = re.compile(rb"(?<![\w.])/(?:tmp|home|root|Users)/|tequio-samples-|site-packages|/src/tequio/")


def unpack(body: bytes) -> Iterator[bytes]:
    """Yield some bytes, and all that is packed in them."""
    yield body
    if body.startswith(b"\x1f\x8b"):
        yield from unpack(gzip.decompress(body))
    elif body.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(BytesIO(body)) as packed:
            yield from (part for name in packed.namelist() for part in unpack(packed.read(name)))
    elif body[257:262] == b"ustar":
        with tarfile.open(fileobj=BytesIO(body)) as tar:
            yield from (part for one in tar if one.isfile() for part in unpack(tar.extractfile(one).read()))


def test_were_written_at_its_commit(release: str, samples: Path) -> None:
    assert json.loads((samples / "release.json").read_text())["commit"].startswith(COMMITS[release])


def test_have_rows_of_every_app_in_both_databases_and_the_backup(
    samples: Path, offered: dict[str, Any], manifest: dict[str, Any]
) -> None:
    database = samples / "home" / "tequio.sqlite3"
    with closing(sqlite3.connect(f"file:{database}?immutable=1", uri=True)) as file:
        tables = names(file)
        in_file = [name for name in tables if file.execute(f'SELECT 1 FROM "{name}"').fetchone()]
    in_dump = re.findall(r"(?m)^INSERT INTO public\.(\w+)", (samples / "postgresql.sql").read_text(encoding="utf-8"))
    in_backup = [name for name, count in manifest["rows"].items() if count]
    apps = {name.partition(".")[0] for name in offered["migrations"]} & {name.partition("_")[0] for name in tables}

    lacking = [apps - {name.partition("_")[0] for name in filled} for filled in (in_file, in_dump, in_backup)]

    assert len(apps) >= 28
    assert lacking == [set(), set(), {"portal"}]  # its index and tallies are made again after a restore


def test_name_no_folder_of_the_machine_that_wrote_them(samples: Path) -> None:
    files = [path for path in samples.rglob("*") if path.is_file()]

    assert len(files) > 100
    assert [path.name for path in files if any(map(MACHINE.search, unpack(path.read_bytes())))] == []
