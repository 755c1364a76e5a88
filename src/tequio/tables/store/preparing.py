"""A file made into all that a catalogue keeps of a version: its files, its columns, its quality, what changed.

`quality` and `changes` are for everybody and hold no cell. The `report` is for whoever delivered the file: it may quote
cells, though none of a column that is suspected of personal data and not to be published.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import duckdb

from tequio.kit.tongue import gettext_noop as _
from tequio.tables import checked, engine
from tequio.tables.finding import Finding, Severity
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.masking import drop_text
from tequio.tables.personal import findings as personal
from tequio.tables.personal.coarsening import write_decisions
from tequio.tables.personal.decisions import Decisions, Do
from tequio.tables.personal.officials import list_official_names
from tequio.tables.reading import workbook
from tequio.tables.reading.sheet import ALL_SHEETS
from tequio.tables.reading.sniffing import Kind, kind_of
from tequio.tables.reading.tabbing import omit_catalogues
from tequio.tables.reports import differing, mending
from tequio.tables.store import casting, files, screening
from tequio.tables.store.diff import diff
from tequio.tables.store.exporting import as_csv
from tequio.tables.store.formulas import find_formulas
from tequio.tables.store.proposal import propose_description
from tequio.tables.store.publishing import Version, publish
from tequio.tables.store.roles import KEY, find_repeated_key, find_roles
from tequio.tables.store.scores import tell_quality, tell_scores
from tequio.tables.store.screening import Screened
from tequio.tables.store.sheets import tell_joining
from tequio.tables.store.spaces import forgive_spaces
from tequio.tables.store.summary import summarise_columns
from tequio.tables.store.totals import describe_mark, explain_mark, mark_totals
from tequio.tables.totals.choice import Totals

_FEW_CELLS = 20_000
_SORTING = Limits(held=96_000_000)  # with less, sorting long texts fails, and begins again with all that is allowed
_PREVIEW, _EXAMPLES, _LONGEST = 6, 5, 120  # rows; changed cells of a column; letters of a cell


@dataclass(frozen=True)
class Asked:
    """What is asked beyond the usual: a sheet, decisions about personal data (screening.py), the key to compare by.

    `source` is the SHA-256 of the file, where it is known already; `totals` is a word of `Totals`.
    """

    sheet: str = ""
    decisions: Sequence[Mapping[str, Any]] = ()
    seen: screening.Seen = field(default_factory=dict)
    key: Sequence[str] = ()
    source: str = ""
    totals: str = ""


USUAL = Asked()


@dataclass(frozen=True)
class Prepared:
    """A version in a folder, each file named `<sha256>.<ending>`. `hashes` are by ending, `source` that of its file.

    Each of the `columns` has name, kind, type, role and summary. `changes` is empty where there is nothing to compare
    with. `source` is empty where the file held more than is published: its hash would confirm a guess of that.
    """

    folder: Path
    sha256: str
    source: str
    rows: int
    hashes: Mapping[str, str]
    columns: Sequence[Mapping[str, Any]]
    quality: Mapping[str, Any]
    changes: Mapping[str, Any]
    report: Mapping[str, Any] = field(default_factory=dict)

    def find_file(self, ending: str) -> Path:
        """Return one of its files."""
        return self.folder / f"{self.sha256}.{ending}"


class Undecided(Unreadable):
    """A file of which no version is made before somebody decides; the report says about what."""

    def __init__(self, report: Mapping[str, Any]) -> None:
        super().__init__("personal-undecided", _("It holds personal data about which nobody has decided."))
        self.report = report


def prepare_version(
    file: Path,
    into: Path,
    *,
    before: Path | None = None,
    asked: Asked = USUAL,
    tell: Callable[[str], object] = str,
    limits: Limits = _SORTING,
) -> Prepared:
    """Make a version of a file; `before` is the database of the last one. Raises Unreadable, also for personal data.

    `tell` hears of each step after the reading: screening, writing, comparing.
    """
    sheets = list_sheets(file)
    part = asked.sheet if sheets and asked.sheet in (ALL_SHEETS, *sheets) else ""
    with ExitStack() as stack:
        held = stack.enter_context(
            checked.hold_file(file, checked.Terms(limits=limits, totals=Totals(asked.totals)), part=part)
        )
        tell("screening")
        held = _admit_table(held)
        decided = screening.select_decisions(held, asked.decisions, asked.seen)
        findings, faults = _review_table(held, decided)
        marked = held if decided.by else mark_totals(held)
        screened = _forgive_again(screening.treat_table(marked, decided, asked.seen))
        report = _tell_screening(held, screened, decided) | {"faults": faults, "sheets": list(sheets)}
        report |= tell_joining(file, held.table, list(sheets), is_chosen=bool(part))
        if screened.open or screened.problem:
            raise Undecided(report | _tell_findings(findings, screened, ()))
        tell("writing")
        source = "" if screened.is_treated else asked.source or files.hash_file(file)
        said = describe_mark(screened.found)
        version = publish(screened.table, screened.found, into, source=source, descriptions=said, is_trimmed=True)
        opened = _open_version(version, held, stack)
        columns = _mark_years(_tell_columns(version, opened), decided)
        version = _inspect_version(version, opened, screened, columns)
        preview = [list(map(_cell_text, row)) for row in opened.execute(f"FROM data LIMIT {_PREVIEW}").fetchall()]
        report["proposal"] = propose_description(opened, columns, held.table.about)
        key = list(asked.key) or [one["name"] for one in columns if one["role"] == KEY]
        tell("comparing")
        with ThreadPoolExecutor(1) as beside:
            finishing = beside.submit(_finish_files, version, opened, into)
            changes, examples = compare_versions(before, version.database, key) if before else ({}, [])
        hashes = finishing.result()  # here a full disk still becomes a refusal
    report |= _tell_findings(findings, screened, screened.table.locate(version.findings))
    report |= {"preview": preview, "changes": changes, "changed": examples}
    told = tell_quality(screened, version, decided, len(marked.table.columns))
    return Prepared(into, version.id, source, version.rows, hashes, columns, told, changes, report)


def _admit_table(held: checked.Held) -> checked.Held:
    if not held.table.rows:
        raise Unreadable("no-rows", _("The table has a header and no rows. Check that you chose the right file."))
    screening.refuse_named_people(held.table)
    return replace(held, found=forgive_spaces(held.table, held.found))


def _forgive_again(one: Screened) -> Screened:
    """A table that was treated was also assessed anew."""
    return replace(one, found=forgive_spaces(one.table, one.found)) if one.is_treated else one


def _inspect_version(
    version: Version, opened: duckdb.DuckDBPyConnection, screened: Screened, columns: Sequence[Mapping[str, Any]]
) -> Version:
    """Return a version with what only its written table shows: marked totals, a key that repeats, formulas."""
    found = [*version.findings, *explain_mark(opened, screened.found)]
    if not any(one["role"] == KEY for one in columns):
        found += find_repeated_key(opened, [one["name"] for one in columns])
    found += find_formulas(opened, version, has_rows=not screened.is_treated)
    return replace(version, findings=tuple(found))


def list_sheets(file: Path) -> dict[str, int]:
    """Return the number of each sheet of a workbook by its name; nothing of another file. Raises Unreadable."""
    if checked.is_package(file) or kind_of(file) not in (Kind.XLSX, Kind.XLS, Kind.ODS):
        return {}
    return {tab.name: tab.number for tab in omit_catalogues(workbook.tabs(file)) if not tab.is_hidden}


def _review_table(held: checked.Held, decided: Decisions) -> tuple[list[Finding], dict[str, Any]]:
    """Return what is to be mended in what will be published of a table, and the rows of it, as they were delivered."""
    altered = screening.list_altered(held.table.columns, decided)
    hidden = altered | {one.column for one in held.found.suspicions if one.needs_decision}
    findings = [
        drop_text(one) if mending.list_columns(one, altered) or (altered and not one.column) else one
        for one in held.found.findings
        if one.column not in altered and not _asks_decision(one)
    ]
    findings.sort(key=lambda one: not (one.is_loss or one.severity is Severity.ERROR))  # these are never cut off
    return mending.locate_faults(held.table, held.found, findings[: mending.MOST_FINDINGS], hidden)


def _asks_decision(finding: Finding) -> bool:
    is_personal = finding.code.startswith("personal-")
    return is_personal and (finding.severity is not Severity.NOTE or finding.code == personal.COARSER)


def _tell_findings(first: Sequence[Finding], screened: Screened, last: Sequence[Finding]) -> dict[str, Any]:
    """Tell what was found in the file, then what its treatment and its writing added: those know no row of the file."""
    known = {(one.code, one.column) for one in first}
    again = [one for one in screened.found.findings if screened.is_treated and one.is_loss and one.column]
    more = [replace(one, examples=()) for one in again if (one.code, one.column) not in known]
    lost = [one.as_loss() if one.severity is Severity.WARNING else one for one in screened.findings]
    findings = [mending.tell_privately(one) for one in (*first, *more, *lost, *last)]
    return {"findings": findings, "scores": tell_scores(screened)}


def _tell_screening(held: checked.Held, screened: Screened, decided: Decisions) -> dict[str, Any]:
    """Tell the columns of the file, and each that is suspected: of what, in which rows, and what can be done."""
    waiting = {one.column for one in screened.open}
    suspects = []
    for name in held.table.columns:
        if mine := [one for one in screened.suspicions if one.column == name]:
            said = held.table.locate(
                personal.findings(replace(one, column=one.together[0]) if one.together else one for one in mine)
            )
            suspect = {
                "column": name,
                "kinds": {one.kind: str(one.confidence) for one in mine},
                "findings": [mending.tell_privately(one) for one in said if one.code != personal.COARSER],
                "offers": [str(do) for do in screening.offer_coarser(held.found, mine, name)],
                "is_open": name in waiting,
                "is_decided": decided.find(name) is not None,
            }
            suspects.append(suspect)
    sheet = next((one.values["sheet"] for one in held.table.findings if one.code == "other-sheets"), "")
    told = {"rows": held.table.rows, "columns": held.table.columns, "sheet": sheet, "suspects": suspects}
    told["officials"] = list_official_names(held.table.columns, screened.suspicions)
    told["coarsenings"] = _tell_coarsenings(held)
    return told | ({"problem": mending.say_in_both(screened.problem)} if screened.problem else {})


def _mark_years(columns: Sequence[dict[str, Any]], decided: Decisions) -> list[dict[str, Any]]:
    """Say in its summary that a column of days was made one of years, which its name does not tell."""
    years = {one.column for one in decided.columns if one.do is Do.YEAR}
    return [one | {"summary": {**one["summary"], "is_year": True}} if one["name"] in years else one for one in columns]


def _tell_coarsenings(held: checked.Held) -> list[dict[str, Any]]:
    """Tell each way to make coarser all the columns that single people out, with the decisions that it stands for."""
    return [
        {"code": way.code, "text": mending.say_in_both(said), "decisions": write_decisions(way.changes)}
        for one in [one for one in held.found.suspicions if one.coarsenings][:1]
        for way, said in zip(one.coarsenings, personal.list_coarsenings(one), strict=True)
    ]


def _open_version(version: Version, held: checked.Held, stack: ExitStack) -> duckdb.DuckDBPyConnection:
    """Open a small version beside its file's table, to spare starting DuckDB; before a large one, let that table go."""
    database, connection = files.provide_database(version.database), held.table.connection
    if version.rows * len(version.columns) > _FEW_CELLS or type(connection) is not duckdb.DuckDBPyConnection:
        stack.close()
        return stack.enter_context(engine.read_database(database))
    opened = stack.enter_context(connection.cursor())
    return opened.execute(f"ATTACH {engine.quote_text(str(database))} AS finished (READ_ONLY); USE finished")


def _finish_files(version: Version, opened: engine.Readable, into: Path) -> dict[str, str]:
    """Write the CSV of a version, which takes one processor; return the hashes of its files."""
    as_csv(opened, into / "version.csv", has_t=True)
    files.place_file(into / "version.csv", into / f"{version.id}.csv")
    hashes = {one: files.hash_file(into / f"{version.id}.{one}") for one in ("csv", "rows.parquet", "cells.parquet")}
    return {"parquet": version.id, **hashes}


def _tell_columns(version: Version, opened: engine.Readable) -> list[dict[str, Any]]:
    summaries = summarise_columns(opened)
    roles = find_roles(opened, [one.name for one in version.columns])
    return [
        {"name": one.name, "kind": str(one.kind), "type": one.type}
        | {"role": roles.get(one.name, ""), "summary": summaries[one.name]}
        | ({"description": one.description} if one.description else {})
        for one in version.columns
    ]


def compare_versions(before: Path, after: Path, key: Sequence[str]) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Return what changed between two databases, by a key if it is one in both; and some of the cells that did."""
    try:
        found = diff(before, after, key, most_examples=_EXAMPLES, is_trimmed=True)
    except Unreadable as refusal:
        if refusal.code not in ("key-lacking", "key-repeated"):
            raise
        found = diff(before, after, is_trimmed=True)
    changes = {
        "key": list(found.key),
        "before": _read_rows(before, "SELECT count(*) FROM data")[0][0],
        "added": found.added,
        "removed": found.removed,
        "changed": found.changed,
        "columns_added": list(found.columns_added),
        "columns_removed": list(found.columns_removed),
        "columns_retyped": [one.column for one in found.columns_retyped],
    } | differing.tell_unseen(*found.columns_added, *found.columns_removed)
    examples = [
        {"key": ", ".join(map(_cell_text, cell.key)), "column": one.column}
        | {"before": _cell_text(cell.before), "after": _cell_text(cell.after)}
        | differing.tell_unseen(cell.before, cell.after)
        for one in found.columns
        for cell in one.examples
    ]
    return changes, examples[: 4 * _EXAMPLES]


def _read_rows(database: Path, query: str) -> list[Any]:
    with (
        TemporaryDirectory(prefix="tequio-data-") as scratch,
        engine.open_database(scratch=Path(scratch)) as connection,
    ):
        # Attached, for this process may be serving it under other settings.
        connection.execute(f"ATTACH {engine.quote_text(str(database))} AS version (READ_ONLY); USE version")
        return connection.execute(query).fetchall()


def _cell_text(value: Any) -> str:
    text = "" if value is None else casting.value_text(value)
    return text if len(text) <= _LONGEST else f"{text[:_LONGEST]}…"
