"""What `tequio data check --spark` does."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import typer

from tequio.config.cli.data_checking import Reports, end_check, prepare_reports, print_json
from tequio.config.cli.frame import _, tongue
from tequio.tables.checked import Terms, Verdict
from tequio.tables.cluster import Counted, check_on_cluster
from tequio.tables.limits import Unreadable
from tequio.tables.reports import plain
from tequio.tables.rules import distributed


def run_check(address: str, files: Sequence[str], part: str, terms: Terms, reports: Reports) -> int:
    """Have a cluster count in each table, and return the exit code of the worst."""
    if not address.startswith("sc://"):
        raise typer.BadParameter(_("Write it as sc://HOST:PORT"), param_hint="--spark")
    for option, given in (("--part", part), ("--html", reports.html), ("--xlsx", reports.xlsx)):
        if given:
            raise typer.BadParameter(_("It cannot be used with --spark."), param_hint=option)
    prepare_reports(list(map(Path, files)), reports)
    verdicts, documents = [], []
    with distributed.connect(address) as session:
        for file in files:
            verdict, counted = _check_file(distributed.Cluster(session), file, terms)
            verdicts.append(verdict)
            documents.append(plain.verdict_json(verdict, tongue()) | (_describe_counts(counted) if counted else {}))
            if not reports.as_json:
                size = (counted.checked.rows, len(counted.readings)) if counted else None
                typer.echo("\n".join(plain.verdict_lines(verdict, tongue(), size=size)))
    if reports.as_json:
        print_json(documents if len(files) > 1 else documents[0])
    return end_check(verdicts, reports)


def _check_file(cluster: distributed.Cluster, file: str, terms: Terms) -> tuple[Verdict, Counted | None]:
    try:
        with distributed.explain_failures():
            counted = check_on_cluster(cluster, file if "://" in file else os.path.abspath(file), terms)
    except Unreadable as no:
        return Verdict(file, refusal=no), None
    return Verdict(file, remarks=counted.findings), counted


def _describe_counts(counted: Counted) -> dict[str, Any]:
    columns = [
        {"name": name, "type": str(reading.kind), "filled": counted.checked.measured[name]["filled"]}
        for name, reading in counted.readings.items()
    ]
    return {"rows": counted.checked.rows, "columns": columns, "rules": plain.list_rules(counted.checked.results)}
