"""What goes into an evidence pack. Each file is asked of the site as a stranger would, so none can be private."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from email.message import Message
from io import BytesIO
from pathlib import Path, PurePosixPath
from typing import Any

from django.conf import settings
from django.utils.text import slugify
from django.utils.translation import gettext as _

from tequio.forum.standards.queries import Board
from tequio.kit.requirement import Requirement, Showing
from tequio.record import queries as record
from tequio.record.queries.beside import bundlers
from tequio.reports.proofs.vocab import MEGABYTE, MOST_MEGABYTES
from tequio.tlog import bundle
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.note import Note
from tequio.web.large import Tell, count_off
from tequio.web.stranger import Stranger

RECORD = "record.zip"
_PER_FILE = 2000  # bytes that a ZIP and its indexes spend on naming one


@dataclass(frozen=True)
class Item:
    """A file of the pack, kept at `path` meanwhile. Without a `name` it was left out, and says `why`."""

    address: str
    name: str = ""
    size: int = 0
    sha256: str = ""
    path: Path | None = None
    why: str = ""

    @property
    def url(self) -> str:
        return settings.BASE_URL + self.address

    @property
    def weight(self) -> str:
        return say_size(self.size) if self.size else ""


@dataclass(frozen=True)
class Proven:
    """The record's offline bundle: it `holds` so many of the `entries` that tell of what a pack cites."""

    content: bytes
    checkpoint: Checkpoint
    holds: int
    entries: int


def say_size(size: int) -> str:
    """Say a number of bytes, never as less than it is."""
    return f"{-(-size * 10 // MEGABYTE) / 10:g} MB" if size >= MEGABYTE else f"{-(-size // 1000)} kB"


def name_folder(asked: Requirement) -> str:
    """Name the folder of a requirement."""
    return f"{asked.code}-{asked.key}"


def prove_board(board: Board) -> Proven | None:
    """Bundle the entries of all that a board cites, without the files that they name; None while none is in the log."""
    subjects = sorted({proof.subject for one in board.standings for proof in one.evidence if proof.subject})
    laid = (one for answer in bundlers.ask(subjects) for one in answer)
    files = {name: file for name, file in laid if isinstance(file, bytes)}
    if bundle.CHECKPOINT not in files:
        return None
    bundle.write_zip(files.items(), packed := BytesIO())
    stated = Checkpoint.parse(Note.parse(files[bundle.CHECKPOINT]).text)
    holds = sum(name.startswith(("entries/", "earlier/")) and name.endswith(".json") for name in files)
    return Proven(packed.getvalue(), stated, holds, record.entries_of(*subjects).count())


def gather_files(board: Board, folder: Path, room: int, tell: Tell = int) -> dict[str, Item]:
    """Fetch the files of a board, each once, while they fit in so many bytes; one that is not public is not named."""
    stranger, found, spent = Stranger(), {}, 0
    for number, (address, stem) in enumerate(count_off(_list_wanted(board).items(), tell, 90)):
        if room <= _PER_FILE or spent > 2 * MOST_MEGABYTES * MEGABYTE:  # also what does not fit had to be written
            found[address] = Item(address, why=_("It does not fit."))
        elif item := _fetch_file(stranger, address, stem, folder / str(number), room - _PER_FILE):
            found[address], spent = item, spent + item.size
            room -= _PER_FILE + (item.size if item.name else 0)
    return found


def _list_wanted(board: Board) -> dict[str, str]:
    """Name each address. All requirements get the first file of their first proof before any gets more."""
    wanted = [
        ((rank, place, order), address, _name_file(one.requirement, place, rank, proof))
        for order, one in enumerate(board.standings)
        for place, proof in enumerate(one.evidence)
        for rank, address in enumerate(proof.files)
    ]
    names = {address: stem for _turn, address, stem in reversed(wanted)}  # in the first folder that cites it
    return {address: names[address] for _turn, address, _stem in sorted(wanted)}


def _name_file(asked: Requirement, place: int, rank: int, proof: Showing) -> str:
    words = slugify(proof.title)[:40].strip("-")
    return f"{name_folder(asked)}/{place + 1:02}{'abcdefgh'[rank]}-{proof.on}-{words}"


def _fetch_file(stranger: Stranger, address: str, stem: str, path: Path, room: int) -> Item | None:
    asked = address
    for _hop in range(2):  # the act that was signed on paper is a file elsewhere
        with stranger.ask(asked) as answer:
            if answer.status_code == 200:
                return _keep_answer(answer, address, stem + _read_suffix(answer, asked), path, room)
            if answer.status_code in (403, 404):
                return None
            asked = answer.get("Location", "")
        if not asked.startswith("/"):
            break
    return Item(address, why=_("The site could not hand it over just now."))


def _read_suffix(answer: Any, address: str) -> str:
    said = Message()
    said["Content-Disposition"] = answer.get("Content-Disposition", "")
    return f".{slugify(PurePosixPath(said.get_filename() or address).suffix)[:8] or 'bin'}"


def _keep_answer(answer: Any, address: str, name: str, path: Path, room: int) -> Item:
    size, digest = int(answer.get("Content-Length", 0)), hashlib.sha256()
    if size <= room:
        with path.open("wb") as file:
            for piece in answer:
                file.write(piece)
                digest.update(piece)
            size = file.tell()
    if size > room:
        return Item(address, size=size, why=_("It does not fit."))
    return Item(address, name, size, digest.hexdigest(), path)
