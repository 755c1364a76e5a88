"""The cells of a version that a spreadsheet would run as formulas, if it opened the exact CSV."""

from __future__ import annotations

import re

import duckdb

from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables import engine
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, warning
from tequio.tables.store.publishing import Version

_FORMULA = r"^[\t\r]*[-+=@]"
# A number with its sign, or a few signs that stand for “nothing”.
_HARMLESS = r"\s*([-+] ?\$? ?[0-9.,]*[0-9]([eE][-+]?[0-9]+)? ?%?|[-+=@]+)\s*"
_TOGETHER = 50  # columns of one statement


def find_formulas(opened: duckdb.DuckDBPyConnection, version: Version, *, has_rows: bool = True) -> list[Finding]:
    """Warn of each column with such a name or such cells; `has_rows` where its rows are those of the file."""
    named = _(
        "The name of column “%(column)s” begins as a formula does (=, +, -, @). A spreadsheet would run it in the "
        "exact CSV; in the files for people it is only text."
    )
    says = ngettext(
        "Column “%(column)s”: 1 cell begins as a formula does (=, +, -, @). A spreadsheet would run it in the exact "
        "CSV; in the files for people it is only text.",
        "Column “%(column)s”: %(n)s cells begin as formulas do (=, +, -, @). A spreadsheet would run them in the exact "
        "CSV; in the files for people they are only text.",
    )
    found = [
        warning("formula-in-header", named, column=one.name)
        for one in version.columns
        if re.match(_FORMULA, one.name) and not re.fullmatch(_HARMLESS, one.name)
    ]
    texts = [one.name for one in version.columns if one.type == "VARCHAR"]
    for at in range(0, len(texts), _TOGETHER):
        some = texts[at : at + _TOGETHER]
        (counts,) = opened.execute(
            f"SELECT {', '.join(f'count_if({_test(one)})' for one in some)} FROM data"
        ).fetchall()
        found += [
            warning("formula-in-cells", says, count=count, column=name, at=_list_rows(opened, name) if has_rows else ())
            for name, count in zip(some, counts, strict=True)
            if count
        ]
    return found


def _test(name: str) -> str:
    cell = engine.quote_name(name)
    is_formula = f"regexp_matches({cell}, '{_FORMULA}') AND NOT regexp_full_match({cell}, '{_HARMLESS}')"
    return f"CASE WHEN {cell} < 'A' THEN {is_formula} ELSE false END"


def _list_rows(opened: duckdb.DuckDBPyConnection, name: str) -> list[Example]:
    """The cells are not quoted: a telephone may begin with a plus."""
    marked = f"(SELECT {_test(name)} AS is_formula FROM data) POSITIONAL JOIN rows"
    asked = f'SELECT "row" FROM {marked} WHERE is_formula ORDER BY 1 LIMIT {MOST_EXAMPLES}'
    return [Example(row) for (row,) in opened.execute(asked).fetchall()]
