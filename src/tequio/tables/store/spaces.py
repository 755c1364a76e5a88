"""What was found in a table, as it is true of a version whose text has lost the spaces at its ends."""

from __future__ import annotations

from dataclasses import replace

from tequio.kit.tongue import ngettext
from tequio.tables import engine
from tequio.tables.assessment import Assessment
from tequio.tables.finding import Finding, Severity
from tequio.tables.kinds.unseen import look_of
from tequio.tables.kinds.words import fold_text
from tequio.tables.loading import Loaded
from tequio.tables.store.casting import trim_sql


def forgive_spaces(table: Loaded, found: Assessment) -> Assessment:
    """Tell the spaces as mended, and no longer as a way of writing."""
    misspelt = {one.name: _count_misspelt(table, one.name) for one in found.columns if one.spellings}
    columns = [replace(one, misspelt=misspelt.get(one.name, 0)) for one in found.columns]
    findings = (_retell_finding(one, misspelt.get(one.column, 0)) for one in found.findings)
    return replace(found, columns=columns, findings=[one for one in findings if one])


def _count_misspelt(table: Loaded, column: str) -> int:
    cell, times = engine.quote_name(column), dict[str, list[int]]()
    asked = f"SELECT {trim_sql(cell)}, count(*) FROM data WHERE {cell} IS NOT NULL GROUP BY 1"
    for text, count in table.connection.execute(asked).fetchall():
        times.setdefault(fold_text(look_of(text)), []).append(count)
    return sum(sum(counts) - max(counts) for word, counts in times.items() if not word.isdecimal())


def _retell_finding(finding: Finding, misspelt: int) -> Finding | None:
    if finding.code == "spaces-at-ends":
        says = ngettext(
            "Column “%(column)s”: the spaces at the ends of 1 cell were removed.",
            "Column “%(column)s”: the spaces at the ends of %(n)s cells were removed.",
        )
        return replace(finding, severity=Severity.NOTE, says=says)
    if finding.code != "written-several-ways":
        return finding
    ways = {one.strip() for one in str(finding.values["ways"]).split(" · ")}
    return finding if len(ways) > 1 or (misspelt and ways == {"•"}) else None  # so are those of a masked column
