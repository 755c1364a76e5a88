"""The check of a table that outgrows one machine: a cluster reads it and counts, and only samples come here.

It counts what the rules ask, and the cells of another kind than their column's. All else that `assessment.py` finds
(personal data, totals, spellings) needs the table in this process.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.aside import count_long
from tequio.tables.assessment import select_rules, tell_broken_letters
from tequio.tables.checked import USUAL, Terms
from tequio.tables.finding import Finding, Severity, note
from tequio.tables.guessing import Guessing
from tequio.tables.kinds.reading import Reading
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.loading import name_columns
from tequio.tables.mexico.lists import LISTS
from tequio.tables.profiling import BROKEN
from tequio.tables.reading.delimited import open_delimited
from tequio.tables.rules import checking
from tequio.tables.rules.distributed import Cluster
from tequio.tables.rules.language import Language
from tequio.tables.rules.saying import finding_of
from tequio.tables.rules.scan import Scan

_FIRST_LINES = 1_000
_UNREAD = (".xlsx", ".xlsm", ".xls", ".ods", ".json", ".geojson", ".ndjson", ".jsonl", ".zip", ".gpkg", ".duckdb")
_ONLY_RULES = _("A cluster counts rules and types only. Personal data, totals and spellings were not looked for.")


@dataclass(frozen=True)
class Counted:
    """What a cluster counted: how each column was read, what breaks each rule, and the findings, the gravest first."""

    readings: Mapping[str, Reading]
    checked: checking.Checked
    findings: Sequence[Finding]


@dataclass
class _Measures:
    columns: Sequence[str]
    of: Callable[[str, Scan, Language], Mapping[str, str]]


def _measure_column(column: str, scan: Scan, language: Language) -> Mapping[str, str]:
    filled, broken = f"NOT {language.is_missing(column)}", BROKEN.format(language.name(column))
    return {"filled": scan.count(filled), "broken": scan.count(broken)}


def check_on_cluster(cluster: Cluster, location: str, terms: Terms = USUAL) -> Counted:
    """Check a CSV or Parquet file, or a folder of them, by the name that it has on the cluster. Raises Unreadable."""
    if location.casefold().endswith(_UNREAD):
        raise Unreadable("spark-format", _("A cluster reads CSV and Parquet. Check this file without --spark."))
    is_parquet = location.rstrip("/").casefold().endswith(".parquet")
    columns, findings = _load_parquet(cluster, location) if is_parquet else _load_text(cluster, location, terms.limits)
    schema, ((rows,),) = terms.schema, cluster.rows(f"SELECT count(*) FROM {cluster.table}")
    guessing = Guessing(cluster, [one for one in columns if not (schema and one in schema.readings)], rows)
    given, lists = select_rules(schema, columns, terms.before), {**LISTS, **(terms.catalogues or {})}
    for name, own in schema.own_lists.items() if schema else ():
        cells = (cluster.language({}).name(one) if one in columns else "NULL" for one in own)
        lists[name] = cluster.rows(f"SELECT DISTINCT {', '.join(cells)} FROM {cluster.table}")
    measures = _Measures(columns, _measure_column)
    while True:
        readings = {**guessing.readings, **(schema.readings if schema else {})}
        rules = [*given, *guessing.rules]
        checked = checking.check(cluster, rules, readings, catalogues=lists, measures=measures)
        if not guessing.revise(checked):
            break
    findings += schema.match_columns(columns) if schema else ()
    findings += filter(None, map(finding_of, checked.results))
    findings += (tell_broken_letters(one, count) for one in columns if (count := checked.measured[one]["broken"]))
    findings.append(note("cluster-counts-only", _ONLY_RULES))
    findings.sort(key=lambda one: list(Severity).index(one.severity))
    return Counted({one: readings[one] for one in columns}, checked, findings)


def _load_parquet(cluster: Cluster, location: str) -> tuple[list[str], list[Finding]]:
    columns, findings = name_columns(cluster.session.read.parquet(location).columns)
    cluster.load_parquet(location, columns)
    return columns, findings


def _load_text(cluster: Cluster, location: str, limits: Limits) -> tuple[list[str], list[Finding]]:
    """Learn from its first lines how a file is written and where its header is, as of any other file."""
    lines = cluster.read_lines(location, _FIRST_LINES)
    if not lines:
        says = _("The cluster finds no rows at %(file)s. Name the file as its machines see it.")
        raise Unreadable("spark-no-file", says, file=location)
    if "\0" in lines[0]:
        raise Unreadable("spark-encoding", _("A cluster reads text in UTF-8. Export the file again, as UTF-8."))
    with TemporaryDirectory(prefix="tequio-data-") as folder:
        (sample := Path(folder, "first.csv")).write_text("\n".join(lines) + "\n", encoding="utf-8")
        source = open_delimited(sample, scratch=Path(folder), limits=limits)
        findings = list(source.findings)
        above = [cells for _number, cells in islice(source.records(), source.layout.first_data)]
        source.scan.result()
    if source.cuts:
        raise Unreadable("spark-format", _("A cluster reads CSV and Parquet. Check this file without --spark."))
    columns, renamed = name_columns(source.header)
    long = cluster.load_text(location, columns, source.dialect, above)
    return columns, [*findings, *renamed, *([count_long(long, len(columns))] if long else [])]
