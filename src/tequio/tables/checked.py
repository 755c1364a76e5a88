"""What `tequio data check` does, for a program: a file in, and what was found in it out.

    found = check_file("padron.csv")  # raises Unreadable, which says why and what to do
    for finding in found.findings:
        print(finding.severity, finding.code, finding.say())

    for verdict in check_files(["a.csv", "b.xlsx"]):  # a file that is refused does not stop the others
        print(verdict.name, verdict.worst)

A Data Package (its descriptor, folder or zip) is a file of several tables, each with rules of its own. What reads
packages is imported only for one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any

import duckdb

from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine
from tequio.tables.finding import Finding, Severity
from tequio.tables.limits import SPARING, Limits, Unreadable
from tequio.tables.totals.choice import Totals

if TYPE_CHECKING:
    from tequio.tables import loading
    from tequio.tables.assessment import Assessment
    from tequio.tables.packages.descriptor import Package
    from tequio.tables.reading.opening import Source
    from tequio.tables.rules.engine import Catalogue
    from tequio.tables.rules.rule import Drift
    from tequio.tables.rules.schema import Schema

DESCRIPTOR = "datapackage.json"


@dataclass(frozen=True)
class Terms:
    """What a table is held to, and how far it is read.

    `catalogues` are the lists that the rules name, `before` the rows of the last version. Without `is_personal`, no
    personal data is looked for, and none is masked. `totals` says what becomes of those among the rows.
    """

    schema: Schema | None = None
    catalogues: Mapping[str, Catalogue] | None = None
    before: Drift | None = None
    is_personal: bool = True
    limits: Limits = SPARING
    totals: Totals = Totals.MARKED


USUAL = Terms()


@dataclass(frozen=True)
class Held:
    """A table that is open, and what was found in it. `scratch` is a folder that lasts as long as it does.

    In a package, `resource` is its name and `about` what is said of it: title, description, licences, sources.
    """

    table: loading.Loaded
    found: Assessment
    schema: Schema | None
    scratch: Path
    resource: str = ""
    about: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Verdict:
    """What became of one table of several: it was read (`found`), or refused (`refusal`).

    A resource of a package that is no table is neither, and has only `remarks`; so has a table of a cluster.
    """

    file: Path | str
    part: str = ""
    found: Assessment | None = None
    refusal: Unreadable | None = None
    remarks: Sequence[Finding] = ()

    @property
    def name(self) -> str:
        """How it is called in a report."""
        return f"{self.file} [{self.part}]" if self.part else str(self.file)

    @property
    def findings(self) -> Sequence[Finding]:
        """All that was found; a refusal is one error."""
        if no := self.refusal:
            return [Finding(no.code, Severity.ERROR, no.says, no.values)]
        return self.found.findings if self.found else self.remarks

    @property
    def worst(self) -> Severity | None:
        """The gravest that was found."""
        found = {one.severity for one in self.findings}
        return next((one for one in Severity if one in found), None)


def check_file(path: Path | str, terms: Terms = USUAL, *, part: str = "") -> Assessment:
    """Check the table of a file; `part` names it where there are several. Raises Unreadable."""
    with hold_file(path, terms, part=part) as held:
        return held.found


def check_files(paths: Iterable[Path | str], terms: Terms = USUAL, *, part: str = "") -> Iterator[Verdict]:
    """Check each file in turn, and each resource of a package; what cannot be read is a verdict too."""
    for path in map(Path, paths):
        try:
            package = _find_package(path, part, terms.limits)
        except Unreadable as no:
            yield Verdict(path, part, refusal=no)
            continue
        for name in package.resources if package and not part else [part]:
            yield _judge_part(path, name, package, terms)


def _judge_part(path: Path, part: str, package: Package | None, terms: Terms) -> Verdict:
    try:
        if package and part in package.resources and not package.is_table(part):
            from tequio.tables.packages.resource import check_attachment

            return Verdict(path, part, remarks=check_attachment(package, part))
        with _hold_part(path, part, package, terms) as held:
            return Verdict(path, part, held.found)
    except Unreadable as no:
        return Verdict(path, part, refusal=no)


@contextmanager
def hold_file(path: Path | str, terms: Terms = USUAL, *, part: str = "") -> Iterator[Held]:
    """Check the table of a file, and keep it open for as long as the block lasts. Raises Unreadable."""
    with _hold_part(Path(path), part, _find_package(Path(path), part, terms.limits), terms) as held:
        yield held


@contextmanager
def load_file(
    path: Path | str, *, part: str = "", limits: Limits = SPARING, keeps_inner: bool = False
) -> Iterator[loading.Loaded]:
    """Hold the table of a file or a package as text (see `load_table`), and check nothing. Raises Unreadable."""
    from tequio.tables import loading

    package = _find_package(Path(path), part, limits)
    with TemporaryDirectory(prefix="tequio-data-") as folder:
        source = _open_part(Path(path), part, package, Path(folder), limits)
        with loading.load_table(source, scratch=Path(folder), limits=limits, keeps_inner=keeps_inner) as table:
            yield table


@contextmanager
def _hold_part(path: Path, part: str, package: Package | None, terms: Terms) -> Iterator[Held]:
    name = package.choose_table(part) if package else ""
    with (
        TemporaryDirectory(prefix="tequio-data-") as folder,
        engine.connect_early(scratch=Path(folder, "early"), limits=terms.limits) as early,
    ):
        from tequio.tables import loading

        scratch = Path(folder)
        if package and terms.schema is None:
            from tequio.tables.packages.terms import read_rules

            schema, lists = read_rules(package, name, scratch)
            terms = replace(terms, schema=schema, catalogues={**lists, **(terms.catalogues or {})})
        source = _open_part(path, part, package, scratch, terms.limits)
        with (
            _import_beside(source),
            loading.load_table(
                source, scratch=scratch, limits=terms.limits, totals=terms.totals, defers_totals=True, early=early
            ) as table,
        ):
            found = _assess_table(table, terms)
            about = {key: said for key, said in (table.about or {}).items() if key in ("title", "description")}
            yield Held(table, found, terms.schema, scratch, name, package.tell_about(name) if package else about)


@contextmanager
def _import_beside(source: Source) -> Iterator[None]:
    """Import what judges a table while DuckDB reads it, which needs no Python."""
    with ThreadPoolExecutor(1) as beside:
        if counting := getattr(source, "scan", None):  # two threads of Python only hinder each other
            beside.submit(counting.exception)
        for module in ("assessment", "totals.finder", "totals.grand"):
            beside.submit(__import__, f"tequio.tables.{module}")
        yield


def _assess_table(table: loading.Loaded, terms: Terms) -> Assessment:
    from tequio.tables.assessment import assess
    from tequio.tables.rules.schema import BadRules

    lists = {**_read_own_lists(table, terms.schema), **(terms.catalogues or {})}
    try:
        return assess(table, schema=terms.schema, catalogues=lists, is_personal=terms.is_personal, before=terms.before)
    except (duckdb.InvalidInputException, duckdb.ParserException, duckdb.BinderException) as error:
        if terms.schema is None:
            raise
        says = _("One of the rules cannot be followed: %(why)s")
        raise BadRules("rules-failed", says, why=str(error).partition("\n")[0]) from error


def _open_part(path: Path, part: str, package: Package | None, scratch: Path, limits: Limits) -> Source:
    if package is None:
        from tequio.tables.reading.opening import open_table

        return open_table(path, scratch=scratch, part=part, limits=limits)
    from tequio.tables.packages.resource import open_resource

    return open_resource(package, package.choose_table(part), scratch)


def _read_own_lists(table: loading.Loaded, schema: Schema | None) -> dict[str, Catalogue]:
    """Return the lists that are columns of the table itself: its rows name each other."""
    found: dict[str, Catalogue] = {}
    for name, columns in schema.own_lists.items() if schema else ():
        cells = ", ".join(engine.quote_name(one) if one in table.columns else "NULL" for one in columns)
        found[name] = table.connection.execute(f"SELECT DISTINCT {cells} FROM data").fetchall()
    return found


def is_package(path: Path) -> bool:
    """Tell whether a path is a Data Package: its descriptor, or a folder or a zip that holds one."""
    try:
        with (path / DESCRIPTOR if path.is_dir() else path).open("rb") as file:
            is_zip = file.read(4) == b"PK\x03\x04"
    except OSError:
        return False
    if path.is_dir() or path.name.endswith(DESCRIPTOR):
        return True
    if not is_zip:
        return False
    from tequio.tables.packages.descriptor import find_in_zip

    return find_in_zip(path) is not None


def _find_package(path: Path, part: str, limits: Limits) -> Package | None:
    """Return the package that a path is; None of a plain file, and of a zip of which `part` is some other file."""
    if not is_package(path):
        _refuse_closed(path)
        return None
    from tequio.tables.packages.descriptor import open_package

    return open_package(path, part, limits)


def _refuse_closed(path: Path) -> None:
    try:
        path.open("rb").close()
    except OSError as error:
        says = _("The file %(file)s cannot be opened: %(why)s")
        raise Unreadable("not-opened", says, file=str(path), why=error.strerror or "") from error
