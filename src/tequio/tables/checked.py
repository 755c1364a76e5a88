"""What `tequio data check` does, for a program: a file in, and what was found in it out.

found = check_file("padron.csv")                 # raises Unreadable, which says why and what to do
for finding in found.findings:
    print(finding.severity, finding.code, finding.say())

for verdict in check_files(["a.csv", "b.xlsx"]):  # a file that is refused does not stop the others
    print(verdict.name, verdict.worst)
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from tequio.kit.tongue import gettext_noop as _
from tequio.tables import loading
from tequio.tables.assessment import Assessment, assess
from tequio.tables.finding import Finding, Severity
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading.opening import Source, open_table
from tequio.tables.rules.engine import Catalogue
from tequio.tables.rules.rule import Drift
from tequio.tables.rules.schema import Schema


@dataclass(frozen=True)
class Terms:
    """What a table is held to, and how far it is read.

    `catalogues` are the lists that the rules name, `before` the rows of the last version. Without `is_personal`, no
    personal data is looked for, and none is masked.
    """

    schema: Schema | None = None
    catalogues: Mapping[str, Catalogue] | None = None
    before: Drift | None = None
    is_personal: bool = True
    limits: Limits = DEFAULT


USUAL = Terms()


@dataclass(frozen=True)
class Held:
    """A table that is open, and what was found in it. `scratch` is a folder that lasts as long as it does."""

    table: loading.Loaded
    found: Assessment
    source: Source
    schema: Schema | None
    scratch: Path


@dataclass(frozen=True)
class Verdict:
    """What became of one table of several: it was read (`found`), or refused (`refusal`)."""

    file: Path
    part: str = ""
    found: Assessment | None = None
    refusal: Unreadable | None = None

    @property
    def name(self) -> str:
        """How it is called in a report."""
        return f"{self.file} [{self.part}]" if self.part else str(self.file)

    @property
    def findings(self) -> Sequence[Finding]:
        """All that was found; a refusal is one error."""
        if no := self.refusal:
            return [Finding(no.code, Severity.ERROR, no.says, no.values)]
        return self.found.findings if self.found else []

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
    """Check each file in turn; what cannot be read is a verdict too."""
    for path in map(Path, paths):
        yield _judge_table(path, terms, part)


def _judge_table(path: Path, terms: Terms, part: str) -> Verdict:
    try:
        return Verdict(path, part, check_file(path, terms, part=part))
    except Unreadable as no:
        return Verdict(path, part, refusal=no)


@contextmanager
def hold_file(path: Path | str, terms: Terms = USUAL, *, part: str = "") -> Iterator[Held]:
    """Check the table of a file, and keep it open for as long as the block lasts. Raises Unreadable."""
    path = Path(path)
    _refuse_closed(path)
    with TemporaryDirectory(prefix="tequio-data-") as folder:
        scratch = Path(folder)
        source = open_table(path, scratch=scratch, part=part, limits=terms.limits)
        with loading.load_table(source, scratch=scratch, limits=terms.limits) as table:
            found = assess(
                table,
                schema=terms.schema,
                catalogues=terms.catalogues,
                is_personal=terms.is_personal,
                before=terms.before,
            )
            yield Held(table, found, source, terms.schema, scratch)


def _refuse_closed(path: Path) -> None:
    try:
        path.open("rb").close()
    except OSError as error:
        says = _("The file %(file)s cannot be opened: %(why)s")
        raise Unreadable("not-opened", says, file=str(path), why=error.strerror or "") from error
