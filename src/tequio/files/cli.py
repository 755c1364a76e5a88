"""What the command line does with stored bytes: bring them back from a backup, and see that more can be kept."""

from __future__ import annotations

import shutil
from typing import IO

from tequio.files import bucket, storage


def put_back(source: IO[bytes]) -> None:
    """Keep bytes that a backup holds, wherever this installation keeps its files."""
    with storage.incoming() as received:
        shutil.copyfileobj(source, received)
        received.place()


describe_place, try_place = storage.describe_place, storage.try_place
belongs_to_another, keeps_versions = storage.belongs_to_another, bucket.keeps_versions
