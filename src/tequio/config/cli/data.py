"""The commands of the data engine: no database, no server. They work on files, and leave files behind.

Here is what each takes; what it does is in `data_checking` and `data_writing`, which only its own run imports.
"""

from __future__ import annotations

from dataclasses import replace
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from tequio.config.cli.console import WARNED as WARNED
from tequio.config.cli.console import refuse_folder
from tequio.config.cli.frame import Json, _, app, command
from tequio.config.cli.quick import QuickCommand
from tequio.tables.limits import DRIFT

group = typer.Typer(
    name="data",
    help=_("Read, check, convert and compare tables. CSV, XLSX, ODS, JSON, GeoJSON, zip and more."),
    epilog=_("Exit codes: 0 fine, 1 errors were found or a file is refused, 2 wrong usage, 4 only warnings."),
    no_args_is_help=True,
)
app.add_typer(group)


File = Annotated[Path, typer.Argument(metavar="FILE", help=_("The file."), exists=True, callback=refuse_folder)]
Part = Annotated[str, typer.Option(help=_("Its sheet, layer, file or resource, where it holds several."))]
Join = Annotated[
    bool, typer.Option("--join-sheets", help=_("Join the sheets over which one table goes on, such as one a month."))
]
Rules = Annotated[Path | None, typer.Option(help=_("Rules, as a Table Schema in JSON."), exists=True, dir_okay=False)]
Lists = Annotated[
    list[str] | None,
    typer.Option("--with", metavar="NAME=FILE", help=_("A list that the rules name; may be repeated.")),
]


def choose_part(part: str, *, is_joined: bool) -> str:
    """Return the part of a file that is read: the one that was named, or all sheets of its table."""
    from tequio.tables.reading.sheet import ALL_SHEETS

    if part and is_joined:
        raise typer.BadParameter(_("Choose one sheet, or join them all: not both."), param_hint="--join-sheets")
    return ALL_SHEETS if is_joined else part


class FailOn(StrEnum):
    """The least grave finding for which a check ends with another code than 0."""

    ERROR = "error"
    WARNING = "warning"


@command(_("Say what is wrong in a table: rows, cells, rules, personal data."), group=group, cls=QuickCommand)
def check(
    files: Annotated[list[str], typer.Argument(metavar="FILE", help=_("One file, or several."))],
    rules: Rules = None,
    part: Part = "",
    lists: Lists = None,
    as_json: Json = False,
    html: Annotated[Path | None, typer.Option(help=_("Write the report as a web page."))] = None,
    xlsx: Annotated[Path | None, typer.Option(help=_("Write a workbook with the faulty cells marked."))] = None,
    last: Annotated[
        Path | None,
        typer.Option(help=_("The version before: tell if the number of rows jumps."), exists=True, dir_okay=False),
    ] = None,
    drift: Annotated[
        float,
        typer.Option(
            help=_("How large a change in the number of rows is reported, as a share of the version before."), min=0
        ),
    ] = DRIFT,
    junit: Annotated[Path | None, typer.Option(help=_("Write the report as JUnit XML, for a build server."))] = None,
    fail_on: Annotated[FailOn, typer.Option(help=_("With “error”, warnings alone end with 0."))] = FailOn.WARNING,
    join_sheets: Join = False,
    spark: Annotated[
        str, typer.Option(metavar="sc://HOST:PORT", help=_("Count the rules on this Spark Connect server."))
    ] = "",
) -> int:
    from tequio.config.cli import data_checking

    part = choose_part(part, is_joined=join_sheets)
    reports = data_checking.Reports(as_json, html, xlsx, junit, fails_warnings=fail_on is FailOn.WARNING)
    terms = data_checking.read_terms(rules, lists, last, drift)
    if spark:
        from tequio.config.cli import data_cluster

        return data_cluster.run_check(spark, files, part, terms, reports)
    return data_checking.run_check(list(map(Path, files)), part, terms, reports)


@command(_("Say where personal data stands in a table: by column, never showing it."), group=group)
def personal(file: File, part: Part = "", as_json: Json = False, join_sheets: Join = False) -> int:
    from tequio.config.cli import data_checking

    part = choose_part(part, is_joined=join_sheets)
    return data_checking.run_personal(file, part, as_json=as_json)


@command(
    _("Write a table in another form, each column typed: .csv, .parquet, .duckdb, or a Data Package."), group=group
)
def convert(
    file: File,
    to: Annotated[
        Path,
        typer.Argument(
            metavar="TO",
            help=_("The file to write; its ending says the form. A package is datapackage.json or a .zip."),
        ),
    ],
    rules: Rules = None,
    part: Part = "",
    aside: Annotated[
        Path | None, typer.Option(help=_("Write the rows set aside and the cells left empty to this CSV."))
    ] = None,
    lists: Lists = None,
    coarsen: Annotated[
        str, typer.Option(metavar="months|years", help=_("Make coarser the columns that single people out together."))
    ] = "",
    join_sheets: Join = False,
    without_totals: Annotated[
        bool, typer.Option("--without-totals", help=_("Set aside the rows that are totals of others."))
    ] = False,
) -> int:
    from tequio.config.cli import data_checking, data_writing
    from tequio.tables.totals.choice import Totals

    part = choose_part(part, is_joined=join_sheets)
    terms = data_checking.read_terms(rules, lists)
    terms = replace(terms, totals=Totals.ASIDE) if without_totals else terms
    if coarsen:
        return data_writing.run_coarsen(file, to, part, terms, aside, coarsen)
    return data_writing.run_convert(file, to, part, terms, aside)


@command(_("Describe a table: write its Table Schema, and a dictionary to fill in."), group=group)
def describe(
    file: File,
    to: Annotated[
        Path | None, typer.Argument(metavar="[SCHEMA]", help=_("Write the schema to this file instead of printing it."))
    ] = None,
    part: Part = "",
    dictionary: Annotated[
        Path | None, typer.Option(help=_("Write a dictionary to fill in: a .csv or an .xlsx."))
    ] = None,
    edited: Annotated[
        Path | None,
        typer.Option(
            help=_("A dictionary that was filled in: its words go into the schema."), exists=True, dir_okay=False
        ),
    ] = None,
    join_sheets: Join = False,
) -> int:
    from tequio.config.cli import data_writing

    part = choose_part(part, is_joined=join_sheets)
    return data_writing.run_describe(file, to, part, dictionary, edited)


@command(_("Answer a question in SQL about a table, which is called data."), group=group)
def query(
    file: File,
    sql: Annotated[str, typer.Argument(metavar="SQL", help=_("One SELECT, such as: SELECT count(*) FROM data"))],
    part: Part = "",
    as_json: Json = False,
    join_sheets: Join = False,
) -> int:
    from tequio.config.cli import data_writing

    part = choose_part(part, is_joined=join_sheets)
    return data_writing.run_query(file, sql, part, as_json=as_json)


@command(_("Say what differs between two tables: rows by a key, and each cell that changed."), group=group)
def diff(
    before: File,
    after: File,
    key: Annotated[
        list[str] | None,
        typer.Option(help=_("A column that tells rows apart; may be repeated. Without one, whole rows.")),
    ] = None,
    csv_: Annotated[Path | None, typer.Option("--csv", help=_("Write every change to this file."))] = None,
    rules: Rules = None,
    as_json: Json = False,
) -> int:
    from tequio.config.cli import data_checking, data_writing

    terms = data_checking.read_terms(rules)
    return data_writing.run_diff((before, after), tuple(key or ()), terms, csv_, as_json=as_json)
