"""A file judged: how its columns are read, what is wrong in them, and how good it is in words that everybody knows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace

from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables.doubts import find_doubts
from tequio.tables.engine import count_threads
from tequio.tables.finding import Finding, Severity, error, note, warning
from tequio.tables.guessing import Guessing
from tequio.tables.kinds.reading import TEXT, Kind, Order, Reading
from tequio.tables.kinds.unseen import spell_difference
from tequio.tables.kinds.written import Habits
from tequio.tables.loading import Loaded
from tequio.tables.masking import mask_findings
from tequio.tables.mexico.lists import LISTS
from tequio.tables.patterns import compile_lazily
from tequio.tables.personal import findings as personal
from tequio.tables.personal.scan import begin_scan
from tequio.tables.personal.suspicion import Suspicion
from tequio.tables.profiling import Column, Profile, sample_values
from tequio.tables.rules import checking
from tequio.tables.rules.checking import Result
from tequio.tables.rules.engine import Catalogue, Engine
from tequio.tables.rules.language import Language, Odd
from tequio.tables.rules.local import Local
from tequio.tables.rules.rule import Drift, Readable, Rule, Unique
from tequio.tables.rules.saying import finding_of
from tequio.tables.rules.schema import Schema
from tequio.tables.strays import find_shifts

# A year or a code has no such thing as far, and more than a few far away are a second group, not strays.
_LEAST_NUMBERS = 20
_MOST_FAR = 0.01  # of a column
_SHORT = 40  # characters
_MOST_CELLS = 1_500_000  # beyond them each question keeps all threads busy, and two at once only take more memory
_WRONG_DAY = compile_lazily(r"[0-9]{1,2}/[0-9]{1,2}/[0-9]{2,4}")
_DOT = "•"
_DECLARED = Habits(".", Order.DAY_FIRST)  # how the transparency formats write numbers and days


@dataclass(frozen=True)
class Assessment:
    """What is known of a table. `odd` are the cells that only Python reads, which publishing needs."""

    columns: Sequence[Column]
    rows: int
    results: Sequence[Result]
    findings: Sequence[Finding]
    suspicions: Sequence[Suspicion]
    odd: Odd

    @property
    def worst(self) -> Severity | None:
        """The gravest that was found."""
        found = {one.severity for one in self.findings}
        return next((one for one in Severity if one in found), None)


def assess(
    table: Loaded,
    *,
    schema: Schema | None = None,
    catalogues: Mapping[str, Catalogue] | None = None,
    is_personal: bool = True,
    before: Drift | None = None,
) -> Assessment:
    """Check a table against its rules, or against what it seems to hold; without `is_personal`, look for no person.

    The rules may name lists: those of `catalogues`, by name, and the built-in ones (mexico.lists). `before` says how
    many rows the last version has.
    """
    on = Local(table.connection, threads=count_threads(table.connection))
    with on.keep_second_thread() if table.rows * len(table.columns) <= _MOST_CELLS else nullcontext():
        return _assess_on(on, table, schema, catalogues, before, is_personal=is_personal)


def _assess_on(
    on: Local,
    table: Loaded,
    schema: Schema | None,
    catalogues: Mapping[str, Catalogue] | None,
    before: Drift | None,
    *,
    is_personal: bool,
) -> Assessment:
    few = on.begin(lambda: on.few(table.columns))
    known = {**dict.fromkeys(table.texts, TEXT), **(schema.readings if schema else {})}
    habits = None if table.about is None else _DECLARED
    guessing = Guessing(on, [one for one in table.columns if one not in known], table.rows, habits)
    given, lists = select_rules(schema, table.columns, before), {**LISTS, **(catalogues or {})}
    guessed = {**guessing.readings, **known}
    texts = [one for one in table.columns if guessed[one].kind is Kind.STRING]
    search = on.begin(lambda: begin_scan(on.cursor, texts, few(), table.number)) if is_personal else None
    while True:
        readings, rules = {**guessing.readings, **known}, [*given, *guessing.rules]
        profile = Profile(table.columns, readings, *sample_values(on, readings, table.columns))
        few()
        checked = checking.check(
            on, rules, readings, catalogues=lists, measures=profile, number=table.number, spread=on.spread
        )
        if not guessing.revise(checked):
            break
    suspected = on.begin(lambda: search()(_list_values(readings, checked)) if search else [])
    profiled = profile.profile_columns(on, checked)
    language = _trust_numbers(on.language(readings, checked.odd), checked)
    doubts = find_doubts(table, guessing, language, profiled)
    doubts += find_shifts(table, language, profiled, checked.unread)
    repeated = _count_repeated(on, profiled, rules)
    table.find_totals({name: one.source for name, one in checked.few.items()})  # while the other search ends
    suspicions = suspected()
    hidden = {one.column for one in suspicions if one.needs_decision}
    columns = [_mask_profile(one) if one.name in hidden else one for one in profiled]
    findings = [
        *table.findings,
        *(schema.match_columns(table.columns) if schema else ()),
        *(one for result in checked.results if (one := finding_of(result)) is not None),
        *doubts,
        *(one for column in columns for one in _column_findings(column)),
        *repeated,
        *personal.findings(suspicions),
    ]
    findings = mask_findings(table, findings, suspicions) if is_personal else findings
    findings = table.locate(findings if table.about is None else map(_excuse_empty, findings))
    order = {severity: place for place, severity in enumerate(Severity)}
    findings.sort(key=lambda one: order[one.severity])
    return Assessment(columns, checked.rows, checked.results, findings, suspicions, checked.odd)


def select_rules(schema: Schema | None, columns: Sequence[str], before: Drift | None) -> list[Rule]:
    """Return the rules that a table of these columns can be held to, with that about its number of rows."""
    given = [one for one in (schema.rules if schema else ()) if set(one.columns) <= set(columns)]
    if before:
        return [*(one for one in given if not isinstance(one.test, Drift)), Rule("drift", before, Severity.WARNING)]
    return given


def tell_broken_letters(column: str, count: int) -> Finding:
    """Say that cells of a column were once read in the wrong encoding."""
    says = ngettext(
        "Column “%(column)s”: 1 cell has broken letters (“Ã³” for “ó”). Export the file again, as UTF-8.",
        "Column “%(column)s”: %(n)s cells have broken letters (“Ã³” for “ó”). Export the file again, as UTF-8.",
    )
    return error("broken-letters", says, count=count, column=column)


def _list_values(readings: Mapping[str, Reading], checked: checking.Checked) -> set[str]:
    """Return the columns that the check has shown to hold only days or short numbers, which hide nobody."""
    read = {one.rule.columns[0] for one in checked.results if isinstance(one.rule.test, Readable) and not one.count}
    for name, cells in checked.unread.items():  # nor does a day that never was: 31/02/2020
        odd = checked.odd.get(name, {})
        if len(cells) < checking.MOST_ODD and all(one in odd or _WRONG_DAY.fullmatch(one) for one in cells):
            read.add(name)
    longest = {Kind.DATE: 40, Kind.DATETIME: 40, Kind.INTEGER: 12, Kind.NUMBER: 12}
    return {one for one in read if (checked.measured[one]["longest"] or 0) <= longest.get(readings[one].kind, 0)}


def _trust_numbers(language: Language, checked: checking.Checked) -> Language:
    """Return a language that only casts the columns in which the check has seen nothing but plain numbers."""
    plain = (
        name
        for name, one in language.readings.items()
        if one.pattern and one.decimal == "." and not (one.group or one.signs or one.missing or one.is_tidied)
    )
    cast = {one: f"try_cast({language.name(one)} AS DOUBLE)" for one in plain if one not in checked.unread}
    return language.knowing(cast)


def _excuse_empty(finding: Finding) -> Finding:
    """Take an empty column of a transparency format for no fault: its columns are fixed, and not all apply."""
    return replace(finding, severity=Severity.NOTE) if finding.code == "empty-column" else finding


def _mask_profile(column: Column) -> Column:
    """Return the profile of a column that holds personal data, without what stands in it."""
    spellings = tuple(tuple(_DOT for _way in ways) for ways in column.spellings)
    return replace(column, least=None, most=None, common=(), spellings=spellings)


def _column_findings(column: Column) -> list[Finding]:
    found = []
    if not column.filled and column.rows:
        found.append(warning("empty-column", _("Column “%(column)s” is empty."), column=column.name))
    if column.spaced:
        says = ngettext(
            "Column “%(column)s”: 1 cell begins or ends with a space.",
            "Column “%(column)s”: %(n)s cells begin or end with a space.",
        )
        found.append(warning("spaces-at-ends", says, count=column.spaced, column=column.name))
    if column.mangled:
        found.append(tell_broken_letters(column.name, column.mangled))
    if len(column.ways) > 1:
        says_ways = _(
            "Column “%(column)s”: its values are written in several ways: %(ways)s. Write all of them in one."
        )
        found.append(note("mixed-formats", says_ways, column=column.name, ways=" · ".join(column.ways[:5])))
    if column.spellings and column.spellings[0][0] == _DOT:  # of a personal column, nothing is shown
        says_hidden = _("Column “%(column)s”: one thing is written in several ways.")
        count = sum(map(len, column.spellings))
        found.append(warning("written-several-ways", says_hidden, count=count, column=column.name, ways=_DOT))
    for group in (one for one in column.spellings[:10] if one[0] != _DOT):
        says_same = _("Column “%(column)s”: one thing is written in several ways: %(ways)s")
        ways = " · ".join(group[:5])
        said = warning("written-several-ways", says_same, count=len(group), column=column.name, ways=ways)
        found.append(said.with_hint(spell_difference(group)))
    if column.far and column.distinct >= _LEAST_NUMBERS and column.far <= _MOST_FAR * column.filled:
        says = ngettext(
            "Column “%(column)s”: 1 number is very far from the others. Look whether it is right.",
            "Column “%(column)s”: %(n)s numbers are very far from the others. Look whether they are right.",
        )
        found.append(note("far-away", says, count=column.far, column=column.name))
    return found


def _count_repeated(on: Engine, columns: Sequence[Column], rules: Sequence[Rule]) -> list[Finding]:
    """Say how many rows are the same as an earlier one in every column; mostly two short ones show that none is."""
    if any(isinstance(rule.test, Unique) for rule in rules):
        return []
    telling = sorted((one for one in columns if one.longest <= _SHORT), key=lambda one: -one.distinct)[:2]
    if telling and telling[0].is_estimated and not _count_alike(on, telling):
        return []
    count = _count_alike(on, columns)
    if not count:
        return []
    says = ngettext("1 row is the same as an earlier one.", "%(n)s rows are the same as an earlier one.")
    return [warning("rows-repeated", says, count=count)]


def _count_alike(on: Engine, columns: Sequence[Column]) -> int:
    cells = ", ".join(on.language({}).name(one.name) for one in columns)
    ((count,),) = on.rows(f"SELECT count(*) - count(DISTINCT hash({cells})) FROM {on.table}")
    return int(count)
