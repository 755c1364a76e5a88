"""One resource of a package as a table, held against the size and the hash that the descriptor states."""

from __future__ import annotations

import codecs
import hashlib
import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from tequio.kit.tongue import gettext_noop as _
from tequio.tables import loading
from tequio.tables.finding import Finding, error, note, warning
from tequio.tables.limits import Unreadable
from tequio.tables.packages import declared
from tequio.tables.packages.descriptor import Package, refuse_descriptor, refuse_word
from tequio.tables.reading.opening import Source, open_table
from tequio.tables.reading.sheet import Sheet
from tequio.tables.rules.schema import column_name

_HASHES = ("md5", "sha1", "sha224", "sha256", "sha384", "sha512")
_TEXTS = ("csv", "tsv", "txt", "tab", "psv", "")
_PACKED = (b"\x1f\x8b", b"PK\x03\x04", b"BZh9", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd")
_USUAL = {"header": True, "headerRows": [1], "commentRows": [], "commentChar": ""}


def open_resource(package: Package, name: str, scratch: Path) -> Source:
    """Open the table of a resource as it is declared. Raises Unreadable."""
    resource, dialect = package.resources[name], declared.read_dialect(package.read_property(name, "dialect"))
    files = _provide_files(package, name, scratch)
    findings = _verify_files(package, name, files)
    source: Source
    if files:
        source = _open_file(package, name, _join_files(files, dialect, scratch), dialect, scratch)
    elif isinstance(data := resource.get("data"), str) and package.tell_format(name) in ("csv", "tsv"):
        (scratch / "inline").write_bytes(data.encode())
        source = declared.read_text(scratch / "inline", "utf-8", dialect, scratch, package.limits)
    else:
        source = declared.read_items(data, dialect, package.limits)
    if isinstance(source, Sheet):
        findings += _name_by_order(package, name, source)
    source.findings[:0] = findings
    return source


def check_attachment(package: Package, name: str) -> list[Finding]:
    """Look at a resource that is no table: whether it is there, and the one that is described."""
    with TemporaryDirectory(prefix="tequio-data-") as folder:
        try:
            findings = _verify_files(package, name, _provide_files(package, name, Path(folder)))
        except Unreadable as no:
            if no.code != "package-remote":
                raise
            return [warning(no.code, no.says, path=no.values["path"])]
    return [*findings, note("not-a-table", _("This resource is no table. What it holds was not checked."))]


def _provide_files(package: Package, name: str, scratch: Path) -> list[Path]:
    files, size = [], 0
    for place, path in enumerate(package.list_paths(name)):
        files.append(package.provide_file(path, scratch / f"resource-{place}"))
        if (size := size + files[-1].stat().st_size) > package.limits.most_bytes:
            says = _("The file has more than %(most)s bytes. Split it, for example by year.")
            raise Unreadable("too-large", says, most=package.limits.most_bytes)
    return files


def _verify_files(package: Package, name: str, files: Sequence[Path]) -> list[Finding]:
    resource, found = package.resources[name], []
    if not files:
        if "data" not in resource:
            raise refuse_descriptor(f"{name}.path")
        return []
    size = sum(one.stat().st_size for one in files)
    if resource.get("bytes") is not None and str(resource["bytes"]) != str(size):
        says = _("The file has %(size)s bytes, and its descriptor says %(stated)s. One of the two was changed.")
        found.append(error("package-bytes", says, size=size, stated=str(resource["bytes"])).as_loss())
    method, _colon, stated = str(resource.get("hash") or "").lower().rpartition(":")
    if stated and (method or "md5") not in _HASHES:
        says = _("A hash by “%(method)s” is not supported, and was not checked.")
        found.append(warning("hash-not-checked", says, method=method))
    elif stated and _hash_files(files, method or "md5") != stated:
        says = _("The file does not have the hash that its descriptor states. One of the two was changed.")
        found.append(error("package-hash", says).as_loss())
    return found


def _hash_files(files: Sequence[Path], method: str) -> str:
    digest = hashlib.new(method, usedforsecurity=False)
    for file in files:
        with file.open("rb") as opened:
            while block := opened.read(1 << 20):
                digest.update(block)
    return digest.hexdigest()


def _join_files(files: Sequence[Path], dialect: declared.Dialect, scratch: Path) -> Path:
    """Return several files as one; where each begins with the header of the first, it stands once."""
    if len(files) == 1:
        return files[0]
    head: list[bytes] = []
    last = b"\n"
    with (scratch / "joined").open("w+b") as out:
        for file in files:
            with file.open("rb") as opened:
                line = opened.readline(1 << 20).removeprefix(codecs.BOM_UTF8)
                names = re.split(rb"[,;|\t]", line.rstrip().replace(b'"', b"")) if dialect.get("header", True) else []
                if names != head and sorted(names) == sorted(head):
                    says = _("The files of this resource have their columns in different orders. Give them one order.")
                    raise Unreadable("package-columns", says)
                if not names or names != head:
                    out.write(line if last == b"\n" else b"\n" + line)
                elif last != b"\n":
                    out.write(b"\n")
                head = head or names
                shutil.copyfileobj(opened, out)
            out.seek(max(0, out.tell() - 1))
            last = out.read(1) or b"\n"
    return scratch / "joined"


def _open_file(package: Package, name: str, file: Path, dialect: declared.Dialect, scratch: Path) -> Source:
    way, encoding = package.tell_format(name), str(package.resources[name].get("encoding") or "")
    with file.open("rb") as opened:
        is_packed = opened.read(8).startswith(_PACKED)
    if not is_packed and (way in _TEXTS or "delimiter" in dialect):
        dialect = {"delimiter": "\t", **dialect} if way == "tsv" else dialect
        return declared.read_text(file, encoding, dialect, scratch, package.limits)
    if len(paths := package.list_paths(name)) > 1:
        raise refuse_word("path", paths)
    if way == "json" and dialect.keys() & {"property", "itemType", "itemKeys", "header"}:
        return declared.read_items(package.read_json(paths[0]), dialect, package.limits)
    part = str(dialect.get("sheetName") or dialect.get("sheetNumber") or dialect.get("table") or "")
    source = open_table(file, scratch=scratch, part=part, limits=package.limits)
    unheard = [word for word, usual in _USUAL.items() if dialect.get(word, usual) != usual]
    if not isinstance(source, Sheet):
        unheard += sorted(dialect.keys() & {"delimiter", "quoteChar", "escapeChar", "nullSequence"})
    if unheard:
        says = _("In this kind of file, these words of the dialect are not followed: %(words)s. Look at its rows.")
        source.findings.append(warning("dialect-not-followed", says, words=", ".join(unheard)).as_loss())
    return source


def _name_by_order(package: Package, name: str, sheet: Sheet) -> list[Finding]:
    """Call the columns as the fields are called, where the standard matches them by their order."""
    schema = package.read_property(name, "schema") or {}
    fields = schema.get("fields")
    if not isinstance(fields, list) or not all(isinstance(one, dict) for one in fields):
        return []
    names = [column_name(str(one.get("name", ""))) for one in fields]
    if not any(sheet.header):
        sheet.header = [*names, *sheet.header[len(names) :]]
        return []
    written, _said = loading.name_columns(sheet.header)
    if schema.get("fieldsMatch", "exact") not in ("exact", ["exact"]) or len(names) != len(written):
        return []
    others = [(one, due) for one, due in zip(sheet.header, names, strict=True) if column_name(one) != due]
    if any(column_name(one) in names for one, _due in others):
        return []  # they have changed places, and are known by their names
    sheet.header = names
    says = _("The column “%(column)s” of the schema is called “%(written)s” in the file. It was read by its place.")
    return [error("column-misnamed", says, column=due, written=one) for one, due in others]
