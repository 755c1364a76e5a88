"""What whoever delivered a file is told of it, as plain JSON in both languages. marked.py makes a workbook of it.

findings  [{code, severity, column, count, is_loss, text: {en, es}, examples: [{row, text, sheet?}]}]
faults    {columns, rows: [[its number in the file, its cells, {place of a column: [places of findings]}]], is_cut}
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from tequio.kit.tongue import ENGLISH, Says, ngettext, spoken
from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine
from tequio.tables.assessment import Assessment
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, Severity
from tequio.tables.limits import Unreadable
from tequio.tables.loading import Loaded
from tequio.tables.quality import Score
from tequio.tables.reports.losses import is_lost
from tequio.tables.rules.local import Local
from tequio.tables.rules.rule import Readable

MOST_FINDINGS = 200
_MOST_ROWS, _MOST_CELLS, _LONGEST = 2_000, 30_000, 200  # of the rows to mend; letters of a cell
_PLACEHOLDER = re.compile(r"%\((\w+)\)")
_BROKEN = "regexp_matches({cell}, 'Ã|â€|\ufffd')"
_WHERE = {"spaces-at-ends": "({cell} < '!' AND {cell} <> '') OR suffix({cell}, ' ')", "broken-letters": _BROKEN}
# A page has no options of a command line.
_ON_A_PAGE: Mapping[str, Says] = {
    "table-goes-on": _("The table of “%(sheet)s” seems to go on in other sheets, whose rows were not read: %(names)s."),
    "sheets-not-read": ngettext(
        "Another sheet holds a table and was not read: %(names)s.",
        "%(n)s other sheets hold tables and were not read: %(names)s.",
    ),
    "several-resources": _("The package holds several tables: %(names)s. Upload each for a dataset of its own."),
}
# For everybody, where the sentence quotes cells.
_WITHOUT_CELLS: Mapping[str, Says] = {
    "written-several-ways": _("Column “%(column)s”: one thing is written in several ways."),
    "merged-quantity": _("Column “%(column)s”: a figure that was merged over several cells stands only in the first."),
    "mixed-formats": _("Column “%(column)s”: its values were written in several ways."),
    "figures-withheld": _("Some figures were withheld at the source. Their cells are empty, so sums fall short."),
    "words-for-missing": _("Column “%(column)s”: some cells came with words that may mean “no value”."),
}


def say_in_both(what: Finding | Score | Unreadable) -> dict[str, str]:
    """Return a sentence in English and in Spanish."""
    if isinstance(what, Finding) and what.code in _ON_A_PAGE:
        what = replace(what, says=_ON_A_PAGE[what.code])
    elif isinstance(what, Unreadable) and what.code in _ON_A_PAGE:
        what = Unreadable(what.code, _ON_A_PAGE[what.code], **what.values)
    return {"en": what.say(ENGLISH), "es": what.say(spoken("es"))}


def tell_privately(finding: Finding) -> dict[str, Any]:
    """Return a finding for whoever delivered the file: it may quote cells."""
    examples = [replace(one, text=one.text[:_LONGEST]).as_json() for one in finding.examples]
    return _count_finding(finding) | {"is_loss": is_lost(finding), "text": say_in_both(finding), "examples": examples}


def tell_publicly(finding: Finding) -> dict[str, Any]:
    """Return a finding for everybody: it has a sentence only if that holds nothing but its column and numbers."""
    finding = replace(finding, says=_WITHOUT_CELLS.get(finding.code, finding.says))
    named = set(_PLACEHOLDER.findall("".join(finding.says))) - {"column", "n"}
    is_safe = all(isinstance(finding.values[name], int) for name in named)
    return _count_finding(finding) | ({"text": say_in_both(finding)} if is_safe else {})


def _count_finding(one: Finding) -> dict[str, Any]:
    return {"code": one.code, "severity": str(one.severity), "column": one.column, "count": one.count}


def list_columns(finding: Finding, columns: Collection[str]) -> list[str]:
    """Return those of some columns that a finding is about."""
    return [one for one in columns if f", {one}, " in f", {finding.column}, "]


def locate_faults(
    table: Loaded, found: Assessment, findings: Sequence[Finding], hidden: Collection[str]
) -> tuple[list[Finding], dict[str, Any]]:
    """Return some findings of a table, with rows where they had none, and the rows to mend without `hidden` cells."""
    most = max(1, min(_MOST_ROWS, _MOST_CELLS // len(table.columns)))
    marks: dict[int, dict[int, list[int]]] = {}
    located = []
    for place, finding in enumerate(findings):
        ids = set()
        for column in list_columns(finding, table.columns) or [""]:
            at = table.columns.index(column) if column else -1
            for rowid in _find_rows(table, found, replace(finding, column=column), most + 1):
                marks.setdefault(rowid, {}).setdefault(at, []).append(place)
                ids.add(rowid)
        rows = tuple(Example(table.number(rowid)) for rowid in sorted(ids)[:MOST_EXAMPLES])
        located.append(finding if finding.examples else replace(finding, examples=rows))
    # Where not all fit, errors go first: they stand first among the findings.
    chosen = sorted(marks, key=lambda rowid: (min(min(one) for one in marks[rowid].values()), rowid))[:most]
    cells = ", ".join(
        "NULL" if one in hidden else f"left({engine.quote_name(one)}, {_LONGEST})" for one in table.columns
    )
    wanted = f"SELECT rowid, {cells} FROM data WHERE rowid IN (SELECT unnest(?::BIGINT[])) ORDER BY rowid"
    lines = [
        [table.name_row(rowid), row, {str(column): places for column, places in marks[rowid].items()}]
        for rowid, *row in (table.connection.execute(wanted, [chosen]).fetchall() if chosen else ())
    ]
    return table.locate(located), {
        "columns": table.columns,
        "hidden": sorted(hidden),
        "rows": lines,
        "is_cut": len(marks) > most,
    }


def _find_rows(table: Loaded, found: Assessment, finding: Finding, most: int) -> list[int]:
    """Return the places in the table of the first rows that a finding is about."""
    if finding.code == "rows-repeated":
        cells = ", ".join(map(engine.quote_name, table.columns))
        asked = f"SELECT rowid FROM data QUALIFY row_number() OVER (PARTITION BY hash({cells}) ORDER BY rowid) > 1"
    elif where := _find_condition(table, found, finding):
        asked = f"SELECT rowid FROM data WHERE {where}"
    else:
        return []
    return [rowid for (rowid,) in table.connection.execute(f"{asked} ORDER BY 1 LIMIT {most}").fetchall()]


def _find_condition(table: Loaded, found: Assessment, finding: Finding) -> str:
    if finding.severity is Severity.NOTE or finding.column not in table.columns:
        return ""
    cell = engine.quote_name(finding.column)
    if finding.code in _WHERE:
        return _WHERE[finding.code].replace("{cell}", cell)
    if finding.code == "not-a-value":
        readings = {one.name: one.reading for one in found.columns}
        return Local(table.connection).language(readings, found.odd).breaks(Readable(finding.column))
    if finding.code == "written-several-ways":
        (column,) = (one for one in found.columns if one.name == finding.column)
        rarer = next((one[1:] for one in column.spellings if " · ".join(one[:5]) == finding.values["ways"]), ())
        return f"{cell} IN ({', '.join(map(engine.quote_text, rarer))})" if rarer else ""
    quoted = {one.text for one in finding.examples if one.text}
    return f"{cell} IN ({', '.join(map(engine.quote_text, quoted))})" if quoted else ""
