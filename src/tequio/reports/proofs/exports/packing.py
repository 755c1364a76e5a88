"""The evidence pack as a ZIP. The same public data on the same day make the same bytes."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import BinaryIO

from tequio.forum.standards.queries import Board
from tequio.reports.proofs.exports.gathering import RECORD, gather_files, prove_board
from tequio.reports.proofs.exports.index import SUMS, Index, write_index_pdf, write_page
from tequio.tlog import bundle
from tequio.web.large import Tell

_STYLE = Path(__file__).with_name("style.css")
_SPARE = 50_000  # bytes for the ZIP's own list, and for what the index says of the files


def write_pack(board: Board, target: BinaryIO, *, limit: int, scratch: Path, tell: Tell = int) -> None:
    """Write the pack of a board in at most so many bytes: its index, then the record, then the files that fit."""
    proven = prove_board(board)
    bare = _write_texts(Index(board, {}, proven, has_record=True, limit=limit))
    room = limit - limit // 100 - _SPARE - sum(map(len, bare.values()))  # what cannot be compressed grows a little
    record = {RECORD: proven.content} if proven and len(proven.content) <= room else {}
    with TemporaryDirectory(dir=scratch) as folder:
        items = gather_files(board, Path(folder), room - sum(map(len, record.values())), tell)
        index = Index(board, items, proven, bool(record), limit)
        bundle.write_zip(_lay_out(index, _write_texts(index) | record), target)


def _write_texts(index: Index) -> dict[str, bytes]:
    return {
        "index.pdf": write_index_pdf(index),
        "index.html": write_page(index),
        "style.css": _STYLE.read_bytes(),
        "requirements.json": index.board.write_json().encode(),
        **{f"{one.folder}/index.html": write_page(index, one) for one in index.chapters},
    }


def _lay_out(index: Index, texts: dict[str, bytes]) -> Iterator[tuple[str, bundle.File]]:
    sums = {name: hashlib.sha256(content).hexdigest() for name, content in texts.items()}
    yield from texts.items()
    for item in sorted(index.items.values(), key=lambda one: one.name):
        if item.path:
            sums[item.name] = item.sha256
            with item.path.open("rb") as file:
                yield item.name, file
    yield SUMS, "".join(f"{digest}  {name}\n" for name, digest in sorted(sums.items())).encode()
