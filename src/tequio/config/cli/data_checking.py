"""What `tequio data check` and `personal` do, and how all data commands read their rules and tell their doubts."""

from __future__ import annotations

import json
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any

from tequio.config.cli.console import REFUSED, WARNED, _, complain, echo, refuse_folder, refuse_usage, tongue
from tequio.tables import checked
from tequio.tables.checked import Terms, Verdict
from tequio.tables.finding import Finding, Severity
from tequio.tables.limits import DRIFT, Unreadable
from tequio.tables.reports import losses, plain

if TYPE_CHECKING:
    from tequio.tables.rules.engine import Catalogue
    from tequio.tables.rules.rule import Drift
    from tequio.tables.rules.schema import Schema

_SPELT_COLUMNS = 10  # with the same doubt, whose cells are listed: a census has hundreds


@dataclass(frozen=True)
class Reports:
    """How a check is told: as JSON or as text, in which files too, and whether warnings change its exit code."""

    as_json: bool
    html: Path | None
    xlsx: Path | None
    junit: Path | None
    fails_warnings: bool


def run_plain_check(files: Sequence[Path]) -> int:
    """Check files that exist, with no option, and return the exit code."""
    return run_check(files, "", Terms(), Reports(False, None, None, None, True))


def run_check(files: Sequence[Path], part: str, terms: Terms, reports: Reports) -> int:
    """Check one table or several, and return the exit code of the worst."""
    if len(files) == 1 and not refuse_folder(files[0]).exists():
        raise refuse_usage(_("There is no file %(file)s.") % {"file": files[0]}, "FILE")
    prepare_reports(files, reports)
    if len(files) == 1 and (part or reports.html or reports.xlsx or not checked.is_package(files[0])):
        verdicts = [_check_one(files[0], part, terms, reports)]
    else:
        verdicts = _check_several(files, part, terms, reports)
    return end_check(verdicts, reports)


def prepare_reports(files: Sequence[Path], reports: Reports) -> None:
    """Make the folders of the reports; refuse one that would be written over a file that is checked."""
    for option, report in (("--html", reports.html), ("--xlsx", reports.xlsx), ("--junit", reports.junit)):
        if report and report.exists() and any(one.exists() and report.samefile(one) for one in files):
            raise refuse_usage(_("%(file)s is there already.") % {"file": report}, option)
        if report:
            report.parent.mkdir(parents=True, exist_ok=True)


def end_check(verdicts: Sequence[Verdict], reports: Reports) -> int:
    """Write the report for a build server, if it was asked for, and return the exit code of the worst verdict."""
    failing = {Severity.ERROR, Severity.WARNING} if reports.fails_warnings else {Severity.ERROR}
    if reports.junit:
        from tequio.tables.reports import junit

        reports.junit.write_bytes(junit.render(verdicts, failing, tongue()))
    failed = failing & {one.worst for one in verdicts}
    return REFUSED if Severity.ERROR in failed else WARNED if failed else 0


def _check_one(file: Path, part: str, terms: Terms, reports: Reports) -> Verdict:
    try:
        with _show_steps(quiet=reports.as_json) as at:
            at(_("Checking it"))
            with checked.hold_file(file, terms, part=part) as held:
                if reports.xlsx:
                    from tequio.tables.reports import marked

                    at(_("Writing the report"))
                    marked.write(reports.xlsx, held.table, held.found, tongue=tongue())
    except Unreadable as no:
        complain(no.say(tongue()))
        verdict = Verdict(file, part, refusal=no)
        if reports.as_json:
            print_json(plain.verdict_json(verdict, tongue()))
        return verdict
    if reports.html:
        from tequio.tables.reports import page

        reports.html.write_text(page.render(held.found, title=file.name, tongue=tongue()), encoding="utf-8")
    if reports.as_json:
        print_json(plain.as_json(held.found, tongue()))
    else:
        echo("\n".join(plain.lines(held.found, tongue())))
        for way in next((one.coarsenings for one in held.found.suspicions if one.coarsenings), ()):
            says = _("To write it so: tequio data convert FILE NEW.csv --coarsen %(way)s (unique rows: %(alone)s)")
            echo(says % {"way": way.code, "alone": f"{way.alone:,}"})
    return Verdict(file, part, held.found)


def _check_several(files: Sequence[Path], part: str, terms: Terms, reports: Reports) -> list[Verdict]:
    if reports.html or reports.xlsx:
        says = _("This report is of one table. Name one file, and its --part where it holds several.")
        raise refuse_usage(says, "--html" if reports.html else "--xlsx")
    verdicts = []
    for verdict in checked.check_files(files, terms, part=part):
        verdicts.append(verdict)
        if not reports.as_json:
            echo("\n".join(plain.verdict_lines(verdict, tongue())))
    if reports.as_json:
        print_json([plain.verdict_json(one, tongue()) for one in verdicts])
    return verdicts


@contextmanager
def _show_steps(*, quiet: bool) -> Iterator[Callable[[str], None]]:
    """Say on a terminal what is being done, in one line that is wiped afterwards."""

    def show(what: str) -> None:
        if not quiet and sys.stderr.isatty():
            echo(f"\r\x1b[K{what}{'…' if what else ''}", err=True, nl=False)

    try:
        yield show
    finally:
        show("")


def run_personal(file: Path, part: str, *, as_json: bool) -> int:
    """Say where personal data stands, and which rows could not be looked at."""
    from tequio.tables.personal.findings import findings
    from tequio.tables.personal.scan import scan

    with checked.load_file(file, part=part, keeps_inner=True) as table:
        found = scan(table.connection, number=table.number)
    told = table.locate(findings(found))
    if as_json:
        print_json([one.as_json(tongue()) for one in told])
    else:
        echo("\n".join(one.say(tongue()) for one in told) or _("No personal data was found."))
    if unseen := [one for one in table.findings if one.is_loss]:
        tell_doubts(file, unseen, shows_text=False)
        complain(_("What was set aside was not searched for personal data."))
    return REFUSED if any(one.needs_decision for one in found) else 0


def tell_doubts(file: Path, findings: Iterable[Finding], *, shows_text: bool = True) -> bool:
    """Say on standard error what a table lacks of its file, and what was read in doubt; tell whether it lacks any."""
    from tequio.tables.masking import drop_text

    doubts = losses.select_doubts(findings)
    if doubts:
        complain(f"{plain.escape_text(str(file))}:")
    columns = Counter[str]()
    for finding in doubts:
        columns[finding.code] += bool(finding.column)
        lines = list(plain.spell_finding(finding if shows_text else drop_text(finding), tongue()))
        for line in lines if columns[finding.code] <= _SPELT_COLUMNS else lines[:1]:
            echo(f"  {line}", err=True)
    return any(map(losses.is_lost, doubts))


def print_json(document: Any) -> None:
    """Answer a program."""
    echo(json.dumps(document, ensure_ascii=False, indent=1, default=str))


def read_terms(
    rules: Path | None, lists: Sequence[str] | None = None, last: Path | None = None, drift: float = DRIFT
) -> Terms:
    """Read what the options --rules, --with, --last and --drift name."""
    return Terms(
        schema=_read_schema(rules) if rules else None,
        catalogues=dict(map(_read_catalogue, lists or ())),
        before=_read_drift(last, drift) if last else None,
    )


def _read_drift(last: Path, share: float) -> Drift:
    from tequio.tables.rules.rule import Drift

    return Drift(_ask_table(last, "SELECT count(*) FROM data")[0][0], share)


def _read_schema(rules: Path) -> Schema:
    from tequio.tables.rules import schema

    try:
        document = json.loads(rules.read_text(encoding="utf-8-sig"))
    except (ValueError, OSError, RecursionError) as error:
        raise refuse_usage(_("It is not JSON: %(why)s") % {"why": error}, "--rules") from error
    return schema.parse(document)


def _read_catalogue(said: str) -> tuple[str, Catalogue]:
    """Read a list that the rules name: all columns of its file, in their order."""
    name, _equals, path = said.partition("=")
    if not path or not Path(path).is_file():
        raise refuse_usage(_("Write it as NAME=FILE: %(said)s") % {"said": said}, "--with")
    return name, _ask_table(Path(path), "SELECT COLUMNS(*)::VARCHAR FROM data")


def _ask_table(file: Path, sql: str) -> list[Any]:
    """Ask any table, be it a file or a version that was published, as the table `data`."""
    from tequio.tables.store.reopening import ENDINGS, reopen

    if file.suffix in ENDINGS:
        with TemporaryDirectory(prefix="tequio-data-") as folder, reopen(file, scratch=Path(folder)) as connection:
            return connection.execute(sql).fetchall()
    with checked.load_file(file) as table:
        tell_doubts(file, [one for one in table.findings if one.is_loss], shows_text=False)
        return table.connection.execute(sql).fetchall()
