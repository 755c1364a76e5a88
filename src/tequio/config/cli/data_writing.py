"""What the data commands do that hand a table on. Each says what it lacks of its file."""

from __future__ import annotations

import csv
import json
import shutil
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory

import typer

from tequio.config.cli.console import WARNED
from tequio.config.cli.data_checking import print_json, tell_doubts
from tequio.config.cli.frame import _, complain, tongue
from tequio.tables import checked
from tequio.tables.checked import Held, Terms
from tequio.tables.masking import mask_findings
from tequio.tables.personal.scan import scan
from tequio.tables.reports.losses import select_doubts
from tequio.tables.store.files import hash_file
from tequio.tables.store.publishing import Version, publish


@dataclass(frozen=True)
class _Typed:
    """The typed table of a file; `is_short` if it lacks something that the file holds."""

    held: Held
    version: Version
    is_short: bool


def run_convert(file: Path, to: Path, part: str, terms: Terms, aside: Path | None) -> int:
    """Write a table in another form, whole or not at all."""
    is_package = to.suffix == ".zip" or to.name.endswith(checked.DESCRIPTOR)
    if not is_package and to.suffix not in (".csv", ".parquet", ".duckdb"):
        says = _("Its name ends with .csv, .parquet, .duckdb or .zip, or is datapackage.json")
        raise typer.BadParameter(says, param_hint="TO")
    _refuse_taken({"TO": to, "--aside": aside})
    with _type_table(file, part, terms) as typed, ExitStack() as drafts:
        version = typed.version
        draft = drafts.enter_context(_draft_file(to))
        if is_package:
            _write_package(typed, to, draft, drafts, typed.held.resource or file.stem)
        else:
            _write_version(draft, version)
        if aside:
            from tequio.tables.store.aside import write_aside

            write_aside(typed.held.table, version, drafts.enter_context(_draft_file(aside)))
    said = {"rows": f"{version.rows:,}", "file": to, "unread": f"{version.unread:,}"}
    typer.echo(_("%(rows)s rows were written to %(file)s.") % said)
    if version.unread:
        typer.echo(_("Cells that could not be read as their column says, and have no value there: %(unread)s.") % said)
    if typed.held.table.totals:
        complain(_("The totals among the rows were written too. --without-totals leaves them out."))
    if typed.is_short and not aside:
        complain(_("The result lacks something of the file. --aside FILE lists any rows and cells left out."))
    return WARNED if typed.is_short else 0


def run_coarsen(file: Path, to: Path, part: str, terms: Terms, aside: Path | None, code: str) -> int:
    """Write a table with coarser ages, days and places, and say what personal data is still in it."""
    from tequio.tables.personal.findings import findings
    from tequio.tables.store.screening import coarsen_table

    if code not in ("months", "years") or aside:
        raise typer.BadParameter(_("Write months or years, and do not ask for --aside too."), param_hint="--coarsen")
    if to.suffix not in (".csv", ".parquet", ".duckdb"):
        raise typer.BadParameter(_("Its name ends with .csv, .parquet or .duckdb"), param_hint="TO")
    _refuse_taken({"TO": to})
    with checked.hold_file(file, terms, part=part) as held, _draft_file(to) as draft:
        is_short = tell_doubts(file, [one for one in held.found.findings if one.is_loss], shows_text=False)
        left = coarsen_table(held, code)
        dropped = [one for one in held.table.columns if one not in left.table.columns]
        version = publish(left.table, left.found, held.scratch / "version", source="", sort=())
        _write_version(draft, version)
    typer.echo(_("%(rows)s rows were written to %(file)s.") % {"rows": f"{version.rows:,}", "file": to})
    if dropped:
        typer.echo(_("These columns were left out: %(columns)s.") % {"columns": ", ".join(dropped)})
    said = [*left.findings, *findings(left.open)]
    for text in dict.fromkeys(one.say(tongue()) for one in said):
        complain(text)
    return WARNED if said or is_short or version.unread else 0


def _write_version(to: Path, version: Version) -> None:
    if to.suffix == ".csv":
        from tequio.tables.store.exporting import as_csv

        as_csv(version.database, to)
    else:
        shutil.copyfile(version.parquet if to.suffix == ".parquet" else version.database, to)


def _write_package(typed: _Typed, to: Path, draft: Path, drafts: ExitStack, written: str) -> None:
    from tequio.tables.packages import writing

    name = writing.name_resource(written)
    if to.suffix == ".zip":
        writing.write_zip(typed.held, typed.version, name, draft)
        return
    _refuse_taken({"TO": (table := to.parent / writing.place_table(name))})
    beside = drafts.enter_context(_draft_file(table))
    writing.write_package(typed.held, typed.version, name, descriptor=draft, table=beside)


def run_describe(file: Path, to: Path | None, part: str, words: Path | None, edited: Path | None) -> int:
    """Print or write the schema of a table; write its dictionary to `words`, and take in one that was `edited`."""
    from tequio.tables import describing

    for hint, path in (("--dictionary", words), ("--edited", edited)):
        if path and path.suffix not in (".csv", ".xlsx"):
            raise typer.BadParameter(_("Its name ends with .csv or .xlsx"), param_hint=hint)
    _refuse_taken({"SCHEMA": to, "--dictionary": words})
    with checked.hold_file(file, part=part) as held:
        schema = describing.describe_table(held)
    tell_doubts(file, held.found.findings)
    if edited:
        from tequio.tables.dictionary import apply_dictionary

        schema = apply_dictionary(schema, edited)
    text = json.dumps(schema, ensure_ascii=False, indent=2)
    with ExitStack() as drafts:
        if words:
            from tequio.tables.dictionary import write_dictionary

            write_dictionary(schema, drafts.enter_context(_draft_file(words)), tongue())
        if to:
            drafts.enter_context(_draft_file(to)).write_text(f"{text}\n", encoding="utf-8")
    typer.echo(_("The schema was written to %(file)s.") % {"file": to} if to else text)
    return 0


def run_query(file: Path, sql: str, part: str, *, as_json: bool) -> int:
    """Print the answer to a question, and nothing else, on standard output."""
    from tequio.tables.query.sandbox import Sandbox

    with TemporaryDirectory(prefix="tequio-data-") as folder:
        with _type_table(file, part, checked.USUAL, Path(folder)) as typed:
            database = typed.version.database
        with Sandbox(workers=1) as sandbox:
            answer = sandbox.ask(database, sql)
    if as_json:
        print_json([dict(zip(answer.columns, row, strict=True)) for row in answer.rows])
    else:
        writer = csv.writer(sys.stdout, lineterminator="\n")
        writer.writerow(answer.columns)
        writer.writerows(answer.rows)
    if answer.is_cut:
        complain(_("Only the first rows are shown."))
    return WARNED if typed.is_short else 0


def run_diff(files: Sequence[Path], key: tuple[str, ...], terms: Terms, csv_: Path | None, *, as_json: bool) -> int:
    """Say what differs between two tables."""
    from tequio.tables.reports import differing
    from tequio.tables.store.diff import diff

    _refuse_taken({"--csv": csv_})
    with TemporaryDirectory(prefix="tequio-data-") as folder:
        databases = []
        for side, file in zip(("before", "after"), files, strict=True):
            with _type_table(file, "", terms, Path(folder) / side) as typed:
                databases.append(typed.version.database)
        found = diff(databases[0], databases[1], key)
        if csv_:
            with _draft_file(csv_) as draft:
                found.write_csv(draft)
    if as_json:
        print_json(differing.as_json(found))
    else:
        typer.echo("\n".join(differing.lines(found, tongue())))
    return 0


@contextmanager
def _type_table(file: Path, part: str, terms: Terms, into: Path | None = None) -> Iterator[_Typed]:
    """Make a version of a file, in a folder or for as long as the block lasts, and tell the doubts about it."""
    with checked.hold_file(file, replace(terms, is_personal=False), part=part) as held:
        source = hash_file(file / checked.DESCRIPTOR if file.is_dir() else file)
        version = publish(held.table, held.found, into or held.scratch / "version", source=source, sort=())
        doubts = select_doubts([*held.found.findings, *held.table.locate(version.findings)])
        if any(at.text for one in doubts for at in one.examples):  # standard error ends up in logs
            doubts = mask_findings(held.table, doubts, scan(held.table.connection, number=held.table.number))
        is_short = tell_doubts(file, doubts)
        yield _Typed(held, version, is_short or bool(version.unread))


def _refuse_taken(targets: dict[str, Path | None]) -> None:
    """Refuse to write over a file, or two things to one."""
    taken = set()
    for hint, path in targets.items():
        if path is None:
            continue
        if path.exists() or path.resolve() in taken:
            raise typer.BadParameter(_("%(file)s is there already.") % {"file": path}, param_hint=hint)
        taken.add(path.resolve())


@contextmanager
def _draft_file(to: Path) -> Iterator[Path]:
    """Give a place to write a file, which gets its name only if the block ends well."""
    to.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix=".tequio-", dir=to.parent) as folder:
        yield Path(folder) / to.name
        (Path(folder) / to.name).replace(to)
