"""A Data Package as a stranger made it: its descriptor, and its files, of which none lies outside it or is fetched."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory
from typing import Any, Self
from zipfile import ZipInfo

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import archive

MOST_RESOURCES = 1_000
MOST_DESCRIPTOR = 16_000_000  # bytes
_NAME = "datapackage.json"
_SCHEME = re.compile(r"[a-zA-Z][a-zA-Z0-9+.-]*://")
_TABLES = ("csv", "tsv", "xlsx", "xls", "ods")
_ABOUT = ("title", "description", "licenses", "sources")


class Number(float):
    """A number of a descriptor, which keeps the digits that it was written with."""

    text: str

    def __new__(cls, text: str) -> Self:
        """Read it."""
        made = super().__new__(cls, text)
        made.text = text
        return made


@dataclass
class Package:
    """A package in a folder, or in a zip: then `entries` are its files, by their path from the descriptor."""

    root: Path
    limits: Limits
    entries: Mapping[str, ZipInfo] | None = None
    document: Mapping[str, Any] = field(default_factory=dict)
    resources: dict[str, Mapping[str, Any]] = field(default_factory=dict)

    def list_paths(self, name: str) -> list[str]:
        """Return the files of a resource; none where its data stands in the descriptor."""
        said = self.resources[name].get("path", self.resources[name].get("url", []))
        return [str(one) for one in (said if isinstance(said, list) else [said])]

    def tell_format(self, name: str) -> str:
        """Return the format that a resource declares, or that its file's ending or its media type tells."""
        resource = self.resources[name]
        endings = [PurePosixPath(one).suffix[1:] for one in self.list_paths(name)]
        media = {"text/csv": "csv", "text/tab-separated-values": "tsv"}.get(str(resource.get("mediatype")))
        return str(resource.get("format") or media or next(iter(endings), "")).lower()

    def is_table(self, name: str) -> bool:
        """Tell whether a resource is tabular: it says so, has a schema, or is of a format that holds nothing else."""
        resource = self.resources[name]
        says_so = resource.get("type") == "table" or "tabular-data-resource" in str(resource.get("profile"))
        has_rows = isinstance(resource.get("data"), list)
        return says_so or has_rows or "schema" in resource or self.tell_format(name) in _TABLES

    def choose_table(self, part: str) -> str:
        """Return the resource that `part` names, by its name or its path; without one, the only table."""
        tables = [name for name in self.resources if self.is_table(name)]
        names = ", ".join(tables or self.resources)
        if not part and len(tables) == 1:
            return tables[0]
        if not part:
            says = _("The package holds %(number)s tables. Say with --part which resource to read: %(names)s.")
            raise Unreadable("several-resources", says, number=len(tables), names=names)
        if (name := self.find_resource(part)) is None:
            says = _("The package has no resource “%(name)s”. It has: %(names)s.")
            raise Unreadable("no-such-resource", says, name=part, names=names)
        return name

    def find_resource(self, part: str) -> str | None:
        """Return the resource of a name or of a path, if there is one."""
        by_path = (name for name in self.resources if part in self.list_paths(name))
        return part if part in self.resources else next(by_path, None)

    def tell_about(self, name: str) -> dict[str, Any]:
        """Return what is said of a resource, or else of the package, that stays true of its table in any form."""
        said = {**self.document, **self.resources[name]}
        return {word: said[word] for word in _ABOUT if said.get(word)}

    def read_property(self, name: str, word: str) -> Mapping[str, Any] | None:
        """Return the `schema` or the `dialect` of a resource, which may stand in a file of its own."""
        said = self.resources[name].get(word)
        found = self.read_json(said) if isinstance(said, str) else said
        if found is not None and not isinstance(found, Mapping):
            raise refuse_descriptor(f"{name}.{word}")
        return found

    def read_json(self, path: str) -> Any:
        """Return what a file of JSON in the package holds."""
        with TemporaryDirectory(prefix="tequio-data-") as folder:
            return _load_json(self.provide_file(path, Path(folder) / "descriptor"), path)

    def provide_file(self, path: str, spare: Path) -> Path:
        """Return where a file of the package can be read; one of a zip is written to `spare`."""
        if _SCHEME.match(path):
            says = _("%(path)s is an address, and nothing is fetched. Put the file in the package, and name it there.")
            raise Unreadable("package-remote", says, path=path)
        inner = PurePosixPath(path)
        outside = Unreadable(
            "package-path", _("%(path)s leads out of the package, or to something hidden. It is not read."), path=path
        )
        if inner.is_absolute() or not path.isprintable() or any(one.startswith(".") for one in inner.parts):
            raise outside
        lacking = Unreadable("package-file-lacking", _("The package names %(path)s, and does not hold it."), path=path)
        if self.entries is not None:
            if str(inner) not in self.entries:
                raise lacking
            archive.extract(self.root, self.entries[str(inner)], spare, self.limits)
            return spare
        try:
            real = (self.root / inner).resolve()
            if not real.is_relative_to(self.root) or any(one[0] == "." for one in real.relative_to(self.root).parts):
                raise outside
            if not real.is_file():
                raise lacking
            real.open("rb").close()
        except (OSError, RuntimeError) as problem:
            raise lacking from problem
        return real


def find_in_zip(path: Path) -> str | None:
    """Return the descriptor of a zip: at its top, or in the one folder that it holds."""
    try:
        names = [one.filename for one in archive.entries(path)]
    except Unreadable:
        return None  # whoever reads it as a table says why
    tops = {name.partition("/")[0] for name in names}
    return next((one for one in (_NAME, *(f"{top}/{_NAME}" for top in tops if len(tops) == 1)) if one in names), None)


def open_package(path: Path, part: str, limits: Limits) -> Package | None:
    """Read the descriptor; None where `part` is a file of a zip, named as the zip calls it, and no resource."""
    if path.is_dir() or path.name.endswith(_NAME):
        file = path / _NAME if path.is_dir() else path
        return _list_resources(Package(file.parent.resolve(), limits), _load_json(file, file.name))
    folder = (find_in_zip(path) or "").removesuffix(_NAME)
    entries = {one.filename.removeprefix(folder): one for one in archive.entries(path)}
    package = Package(path, limits, entries)
    is_file = any(one.filename == part for one in entries.values())
    try:
        _list_resources(package, package.read_json(_NAME))
    except Unreadable:
        if not is_file:
            raise
        return None
    return None if is_file and package.find_resource(part) is None else package


def _list_resources(package: Package, document: Any) -> Package:
    listed = document.get("resources") if isinstance(document, dict) else None
    if not isinstance(listed, list) or not listed or not all(isinstance(one, dict) for one in listed):
        raise refuse_descriptor("resources")
    if len(listed) > MOST_RESOURCES:
        says = _("The package has more than %(most)s resources. Split it.")
        raise Unreadable("too-many-files", says, most=MOST_RESOURCES)
    package.document = document
    for place, resource in enumerate(listed, start=1):
        name = resource.get("name") or str(place)
        if not isinstance(name, str) or name in package.resources:
            raise refuse_descriptor(f"resources.{place}.name")
        package.resources[name] = resource
    return package


def _load_json(file: Path, name: str) -> Any:
    try:
        with file.open("rb") as opened:
            data = opened.read(MOST_DESCRIPTOR + 1)
        if len(data) > MOST_DESCRIPTOR:
            says = _("%(file)s has more than %(most)s bytes. Keep the data in files beside the descriptor.")
            raise Unreadable("too-large", says, file=name, most=MOST_DESCRIPTOR)
        document = json.loads(data, parse_float=Number)
        json.dumps(document, ensure_ascii=False).encode()  # half a surrogate pair is no text
    except (ValueError, RecursionError, OSError) as problem:
        says = _("%(file)s is not JSON: %(why)s")
        raise Unreadable("package-descriptor", says, file=name, why=str(problem)) from problem
    return document


def refuse_descriptor(where: str) -> Unreadable:
    """Return the refusal of a descriptor that is not as the standard says."""
    says = _("In the descriptor, “%(where)s” is lacking, repeated or not as the Data Package standard says.")
    return Unreadable("package-descriptor", says, where=where)


def refuse_word(word: str, said: Any) -> Unreadable:
    """Return the refusal of something that the standard allows and that is not read here."""
    says = _("The package declares %(word)s as %(said)s, which is not supported. Give the table as a plain CSV.")
    return Unreadable("package-unsupported", says, word=word, said=json.dumps(said, ensure_ascii=False))
