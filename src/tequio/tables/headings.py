"""The names that the columns of a table get from its header."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.kit.tongue import ngettext
from tequio.tables.finding import Finding, warning
from tequio.tables.kinds.unseen import look_of, spell_difference


def name_columns(header: Sequence[str]) -> tuple[list[str], list[Finding]]:
    """Return a name for each column, each once however it looks, and what had to be done for it."""
    names: list[str] = []
    taken = {"rowid"}  # DuckDB's own name for the number of a row
    without, twice = [], []
    for place, written in enumerate(header, start=1):
        name = " ".join(written.split())
        if not name:
            without.append(place)
            name = f"columna_{place}"
        base, times = name, 1
        while look_of(name).casefold() in taken:
            times += 1
            name = f"{base}_{times}"
        if times > 1:
            twice.append(name)
        taken.add(look_of(name).casefold())
        names.append(name)
    findings = []
    if without:
        says = ngettext("1 column has no name. It is called %(names)s.", "%(n)s columns have no name: %(names)s.")
        called = ", ".join(f"columna_{place}" for place in without[:10])
        findings.append(warning("column-without-name", says, count=len(without), names=called))
    if twice:
        says = ngettext(
            "1 name stands over more than one column. The second is called %(names)s.",
            "%(n)s names of columns are repeated. The later ones are called %(names)s.",
        )
        repeated = warning("column-name-repeated", says, count=len(twice), names=", ".join(twice[:10]))
        findings.append(repeated.with_hint(spell_difference(filter(str.strip, header))))
    return names, findings
