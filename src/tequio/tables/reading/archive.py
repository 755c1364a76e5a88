"""Takes one table out of a gzip or a zip, within bounds: the names inside are shown, never used as paths."""

from __future__ import annotations

import errno
import gzip
import zipfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import BinaryIO, Protocol

from tequio.kit import zips
from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.kit.zips import PIECEWISE, GuardedZip, ZipLimits, ZipRefused
from tequio.tables.finding import Example, Finding, note, warning
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.patterns import compile_lazily

_CHUNK = 1 << 20
# Small tables of zeros are honest, at any ratio.
_LIMITS = ZipLimits(entries=350_000, directory=16_000_000, unpacked=DEFAULT.most_bytes, free=10_000_000)
_REFUSALS = {
    "too-many": ("too-many-files", _("The zip holds too many files. Put one table in each zip.")),
    "too-big": ("too-big", _("Unpacked, the file is too big. Save the table as CSV, or divide it in smaller files.")),
    "encrypted": ("encrypted", _("The file is protected with a password. Save it without one.")),
    "method": (
        "zip-method",
        _("The zip is packed by a method that is not read. Unpack it, or pack it again by the usual one, Deflate."),
    ),
}
_DATA = (".csv", ".tsv", ".tab", ".psv", ".xlsx", ".ods", ".json", ".ndjson", ".jsonl", ".geojson", ".gpkg")
# What holds tables too, though it is not looked for first; and what does only if its lines say so.
_MORE_DATA = (
    ".xls", ".xlsm", ".xlsb", ".dbf", ".parquet", ".sav", ".dta", ".sas7bdat", ".rds", ".mdb", ".accdb", ".sqlite",
    ".zip", ".gz", ".bz2", ".xz", ".zst", ".7z", ".rar", ".tar",
)  # fmt: skip
_TEXTS = (".txt", ".dat")
_MOST_TEXTS = 200  # that are looked into
_STREAM = compile_lazily(
    rb"(?P<gzip>\x1f\x8b)|(?P<xz>\xfd7zXZ\x00)"
    rb"|(?P<bzip2>BZh[1-9](?:1AY&SY|\x17rE8P\x90))"  # a block or the end: a text may begin with BZh
    rb"|(?P<zstd>\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18)"  # a frame, or one that is skipped (RFC 8878)
)

# What Python's unpackers raise for files that are cut, altered or made to deceive.
BROKEN = (*zips.DAMAGE, OSError, KeyError)


class _Source(Protocol):
    def read(self, size: int, /) -> bytes: ...


@dataclass
class Unpacked:
    """The file that was inside, where it was written, and what else there was."""

    path: Path
    name: str
    findings: list[Finding] = field(default_factory=list)


@contextmanager
def open_zip(path: Path, limits: Limits = DEFAULT) -> Iterator[GuardedZip]:
    """Open a zip behind the guard; a refusal or a damage, also while it is open, raises Unreadable."""
    try:
        with GuardedZip(path, _convert_limits(limits)) as package:
            yield package
    except BROKEN as problem:
        raise broken_file(problem) from None


def _convert_limits(limits: Limits) -> ZipLimits:
    return replace(_LIMITS, unpacked=limits.most_bytes, ratio=limits.most_ratio)


def entries(path: Path) -> list[zipfile.ZipInfo]:
    """List the files in a zip, without its folders and what macOS adds; raises Unreadable if it cannot be read."""
    with open_zip(path) as package:
        return [one for one in package.infolist() if not one.is_dir() and not _is_litter(one.filename)]


def tables(path: Path) -> list[str]:
    """Return the names of the files in a zip that may be tables: those called so, else old workbooks, else all."""
    names = [one.filename for one in entries(path)]
    called = ([name for name in names if name.casefold().endswith(endings)] for endings in (_DATA, ".xls"))
    return next(filter(None, called), names)


def unzip(path: Path, into: Path, *, member: str = "", limits: Limits = DEFAULT) -> Unpacked:
    """Write the table of a zip to a file in a folder; `member` says which, where there are several."""
    listed, candidates = entries(path), tables(path)
    if member and member not in {one.filename for one in listed}:
        raise Unreadable(
            "no-such-file",
            _("The zip holds no file “%(name)s”. It holds: %(names)s."),
            name=member,
            names=_list_names(candidates),
        )
    if not candidates:
        raise Unreadable("empty", _("The zip is empty."))
    if not member and len(candidates) > 1:
        says = _("The zip holds %(number)s files: %(names)s. Say which one to read, or upload them one by one.")
        raise Unreadable("several-files", says, number=len(candidates), names=_list_names(candidates))
    chosen = next(one for one in listed if one.filename == (member or candidates[0]))
    target = into / "unpacked"
    extract(path, chosen, target, limits)
    _refuse_hollow(target)
    others = [one for one in listed if one is not chosen]
    unread = [] if member else find_tables(path, others)
    told = set(unread)
    rest = _other_files(chosen.filename, [one.filename for one in others if one not in told])
    return Unpacked(target, chosen.filename, [*other_tables(chosen.filename, unread), *rest])


def find_tables(path: Path, listed: Sequence[zipfile.ZipInfo]) -> list[zipfile.ZipInfo]:
    """Return those files of a zip that hold tables: by their names or, of plain texts, by their first lines."""
    named = [one for one in listed if one.filename.casefold().endswith((*_DATA, *_MORE_DATA))]
    texts = [one for one in listed if one.filename.casefold().endswith(_TEXTS)]
    with open_zip(path) as package:
        return [*named, *(one for one in texts[:_MOST_TEXTS] if _has_columns(package, one)), *texts[_MOST_TEXTS:]]


def other_tables(chosen: str, unread: Sequence[zipfile.ZipInfo]) -> list[Finding]:
    """Say that a zip holds more tables than the one that was read."""
    says = ngettext(
        "Of the zip, “%(name)s” is read. 1 other file holds a table, and is not: %(names)s. Say which one to read.",
        "Of the zip, “%(name)s” is read. %(n)s other files hold tables, and are not: %(names)s. Say which one to read.",
    )
    names = [one.filename for one in unread]
    at = [Example(0, name) for name in names]
    found = warning("other-tables-in-zip", says, count=len(names), at=at, name=chosen, names=_list_names(names))
    return [found.as_loss()] if names else []


def _has_columns(package: zipfile.ZipFile, entry: zipfile.ZipInfo) -> bool:
    """Tell whether nearly all the first lines of a text have a separator equally often; in prose a space follows it."""
    try:
        with zips.open_member(package, entry) as file:
            lines = [line for line in file.read(16_384).replace(b"\0", b"").splitlines()[:20] if line.strip()]
    except BROKEN:
        return False
    for mark in (b",", b";", b"\t", b"|"):
        counts = [line.count(mark) - (line.count(mark + b" ") if mark in b",;" else 0) for line in lines]
        if any(count and counts.count(count) >= max(2, 0.8 * len(lines)) for count in counts):
            return True
    return False


def refuse_sealed(entry: zipfile.ZipInfo, methods: Sequence[int] = PIECEWISE) -> None:
    """Raise Unreadable for a file of a zip that has a password, or another method: a workbook knows only two."""
    try:
        zips.check_packing(entry, methods)
    except ZipRefused as refusal:
        raise broken_file(refusal) from None


def extract(path: Path, entry: zipfile.ZipInfo, target: Path, limits: Limits = DEFAULT) -> None:
    """Write one file of a zip to a place of our choosing; raises Unreadable beyond the bounds, and leaves nothing."""
    with open_zip(path, limits) as package, package.open(entry) as source:
        _copy(source, target, lambda: entry.compress_size, limits)
        if entry.file_size > 2 * entry.compress_size and zipfile.is_zipfile(target):
            _check_nested(target, entry.compress_size, limits)


def _check_nested(inner: Path, packed: int, limits: Limits) -> None:
    """Hold a workbook against its size in the outer zip: the two ratios multiply."""
    try:
        zips.check_size(sum(one.file_size for one in entries(inner)), packed, _convert_limits(limits))
    except ZipRefused:
        inner.unlink()
        raise
    except Unreadable:
        return  # its own reader says what it is


def gunzip(path: Path, into: Path, *, limits: Limits = DEFAULT) -> Unpacked:
    """Write what a gzip holds to a file in a folder."""
    target = into / "unpacked"
    with path.open("rb") as packed, gzip.GzipFile(fileobj=packed) as source:
        write_stream(source, packed, target, limits)
    return Unpacked(target, path.name.removesuffix(".gz"))


def write_stream(source: _Source, packed: BinaryIO, target: Path, limits: Limits) -> None:
    """Write what is being unpacked from a file; raises Unreadable beyond the bounds, and leaves nothing."""
    try:
        _copy(source, target, packed.tell, limits)
    except BROKEN as problem:
        raise broken_file(problem) from None
    _refuse_hollow(target)


def stream_kind(start: bytes) -> str:
    """Return gzip, bzip2, xz or zstd by the first ten bytes of a file, and "" for any other."""
    found = _STREAM.match(start)
    return found.lastgroup or "" if found else ""


def broken_file(problem: BaseException | None = None) -> Exception:
    """Return the error for a file that was refused, cut or altered: what could be read of it is not believed.

    A full disk is no fault of the file, and stays what it is.
    """
    if isinstance(problem, ZipRefused):
        return Unreadable(*_REFUSALS[problem.code])
    if isinstance(problem, OSError) and problem.errno in {errno.ENOSPC, errno.EDQUOT, errno.EIO, errno.EMFILE}:
        return problem
    return Unreadable("broken", _("The file is damaged or was cut short. Download or save it again."))


def _copy(source: _Source, target: Path, packed: Callable[[], int], limits: Limits) -> None:
    try:
        with target.open("wb") as file:
            while part := source.read(_CHUNK):
                zips.check_size(file.tell() + len(part), packed(), _convert_limits(limits))
                file.write(part)
    except BaseException:
        target.unlink(missing_ok=True)
        raise


def _refuse_hollow(target: Path) -> None:
    with target.open("rb") as file:
        start = file.read(10)
    if not start:
        target.unlink()
        raise Unreadable("empty", _("The file inside is empty."))
    nested = bool(stream_kind(start)) or start.startswith((b"7z\xbc\xaf", b"Rar!"))
    if start.startswith((b"PK\x03\x04", b"PK\x05\x06")):
        inside = {one.filename.casefold() for one in entries(target)}
        nested = not inside & {"[content_types].xml", "mimetype"}
    if nested:
        target.unlink()
        raise Unreadable(
            "nested", _("There is another compressed file inside. Unpack it, and upload the table itself.")
        )


def _other_files(chosen: str, others: Sequence[str]) -> list[Finding]:
    if not others:
        return []
    says = ngettext(
        "Of the zip, “%(name)s” is read; 1 other file is not.",
        "Of the zip, “%(name)s” is read; %(n)s other files are not.",
    )
    at = [Example(0, name) for name in others]
    return [note("other-files", says, count=len(others), at=at, name=chosen)]


def _list_names(names: Sequence[str]) -> str:
    return ", ".join(names[:20]) + (", …" if len(names) > 20 else "")


def _is_litter(name: str) -> bool:
    folder, _slash, last = name.rpartition("/")
    return folder.startswith("__MACOSX") or last.startswith("._") or last.casefold() in {".ds_store", "thumbs.db"}
