"""What somebody must hear of how columns were read: what was left open, what stays text, and what is lost.

Cells are counted on all rows, but only in a column that gives a reason to look.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import product

from tequio.kit.tongue import Says, ngettext
from tequio.kit.tongue import gettext_noop as _
from tequio.tables import strays, weekdays
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, error, note, warning
from tequio.tables.guessing import Guessing
from tequio.tables.kinds import days, signs, unseen, words
from tequio.tables.kinds.names import Name
from tequio.tables.kinds.reading import SHORTENED, Kind, Reading
from tequio.tables.kinds.written import Guess, Remark
from tequio.tables.loading import Loaded
from tequio.tables.profiling import Column
from tequio.tables.rules.language import Language

_OPEN: Mapping[str, Says] = {
    "order": _(
        "Column “%(column)s”: in none of its dates can be seen which number is the day and which the month. "
        "They were read with the day first. Write the year first: 2024-03-05."
    ),
    "years": _("Column “%(column)s”: years have two digits. From 50 on they were read as 19…, below as 20…."),
    "marks": _(
        "Column “%(column)s”: nothing shows whether its numbers have thousands or three decimals. %(written)s was "
        "read as %(read)s. Write them without a mark between thousands, or say in the rules which mark is which."
    ),
}
_NOTES: Mapping[str, Says] = {
    "codes-kept": _("Column “%(column)s” seems to hold codes, not amounts or dates. It stays text, as it is written."),
    "numbers-among-text": _(
        "Column “%(column)s” holds numbers or dates beside other things. It stays text, so that nothing is lost."
    ),
    "other-answers": _("Column “%(column)s” holds a few other answers beside yes and no. It stays text."),
    "unwrapped": _("Column “%(column)s”: cells are written as formulas to keep their zeros. Their text was taken."),
    "apostrophes": _(
        "Column “%(column)s”: cells begin with the apostrophe by which a spreadsheet keeps them as text. It was taken "
        "off."
    ),
    "zones-kept": _("Column “%(column)s”: not all of its times say how far from UTC they are. It stays text."),
}
_WARNINGS: Mapping[str, Says] = {
    "mixed-currencies": _(
        "Column “%(column)s”: its amounts are not all in one currency (%(said)s) and cannot be added. It stays text. "
        "Give the currency a column of its own."
    ),
    "mixed-scales": _(
        "Column “%(column)s”: some of its numbers are percentages and some are not (45%% beside 0.3). It stays text. "
        "Write all of them in one scale."
    ),
    "mixed-marks": _(
        "Column “%(column)s”: some of its numbers have a point before their decimals and some a comma. It stays text. "
        "Write all of them in one way."
    ),
    "unclear-signs": _(
        "Column “%(column)s”: some of its numbers have a mark that may or may not make them negative, as CR, 5- or "
        "(1). It stays text. Write a minus before each negative number, and take the other marks off."
    ),
    "zeros-lost": ngettext(
        "Column “%(column)s”: 1 code has fewer than %(said)s digits, so its leading zero seems lost (1001 for 01001). "
        "None was added. Export the column as text.",
        "Column “%(column)s”: %(n)s codes have fewer than %(said)s digits, so their leading zeros seem lost (1001 for "
        "01001). None was added. Export the column as text.",
    ),
    "digits-lost": ngettext(
        "Column “%(column)s”: 1 number was shortened by a spreadsheet (as 1.23E+11), and its last digits are lost. "
        "Export the column again from its source, as text.",
        "Column “%(column)s”: %(n)s numbers were shortened by a spreadsheet (as 1.23E+11), and their last digits are "
        "lost. Export the column again from its source, as text.",
    ),
    "serial-days": ngettext(
        "Column “%(column)s”: 1 number seems to be a day as a spreadsheet counts them (45303 is 2024-01-12). It was "
        "not read as a date. Give the column a date format and save it again.",
        "Column “%(column)s”: %(n)s numbers seem to be days as a spreadsheet counts them (45303 is 2024-01-12). They "
        "were not read as dates. Give the column a date format and save it again.",
    ),
    "mixed-order": ngettext(
        "Column “%(column)s”: 1 date has day and month in the other order, and was read so. Others may have too, "
        "where it cannot be seen. Write the year first: 2024-03-05.",
        "Column “%(column)s”: %(n)s dates have day and month in the other order, and were read so. Others may have "
        "too, where it cannot be seen. Write the year first: 2024-03-05.",
    ),
}
_LOSSES = ("digits-lost", "mixed-order")
# The first and last days of databases and spreadsheets.
_FIRST_DAYS = ("0001-01-01", "1753-01-01", "1899-12-30", "1899-12-31", "1900-01-01")
_LAST_DAYS = ("2999-12-31", "9999-")


def find_doubts(table: Loaded, guessing: Guessing, language: Language, columns: Sequence[Column]) -> list[Finding]:
    """Return the findings of the guesses, and of what a spreadsheet left in any column."""
    asking = _Asking(table, language)
    found = list(asking.errors(columns))
    found += [one for column in columns for one in (*asking.placeholders(column), *asking.hyphens(column))]
    even = {one.name: str(one.shortest) for one in columns if one.shortest == one.longest and not one.reading.is_tidied}
    for name, guess in guessing.guesses.items():
        remarks = [one for one in guess.remarks if one.code != "zeros-lost" or even.get(name) != one.said]
        found += [_open_finding(name, one, guess.reading, guessing.times[name]) for one in sorted(guess.ambiguous)]
        found += [one for remark in remarks for one in asking.remark(name, remark)]
        found += asking.missing(name, guess)
    dated = [name for name, one in guessing.guesses.items() if one.reading.zone == "none"]
    besides = {name: guessing.times[name] for name in guessing.weekdays}
    ruled = {one.name: one.reading for one in columns if one.name not in guessing.guesses}
    # Rules say what a column is, not what it lost.
    for name, cells in guessing.take_sample(list(ruled)).items():
        times = Counter(filter(None, cells))
        zone = days.zone_said(times) if ruled[name].kind is Kind.DATETIME else ""
        if zone:
            found += asking.remark(name, Remark("zones", said=zone))
        elif ruled[name].kind in (Kind.DATE, Kind.DATETIME):
            dated.append(name)
            other = days.OTHER_ORDER[ruled[name].order]
            if any(map(re.compile(other).fullmatch, times)):
                found += asking.remark(name, Remark("mixed-order", other))
        elif weekdays.are_weekdays(times):
            besides[name] = times
        elif "E+" in "".join(times):
            found += asking.remark(name, Remark("digits-lost", SHORTENED))
    for name, beside in product(dated, besides):
        found += weekdays.find_changed(table, language, name, beside, list(besides[beside]))
    found += [*_find_withheld(guessing.guesses), *strays.find_form(table, guessing.times.values())]
    found += [*strays.find_codes(table, language, columns), *strays.find_slides(table, language, columns)]
    return [*found, *_find_commas(guessing.guesses), *_find_currencies(columns, guessing.guesses)]


def _find_withheld(guesses: Mapping[str, Guess]) -> Iterator[Finding]:
    """Say, once for all columns, where a word such as “*” or “Reservado” stood for a figure that exists."""
    names = [
        name
        for name, one in guesses.items()
        if one.reading.kind in (Kind.INTEGER, Kind.NUMBER) and any(map(words.is_withheld, one.reading.missing))
    ]
    says = ngettext(
        "1 column has figures that were withheld (“*”, “Reservado”). Those cells stay empty, so its sum falls short: "
        "%(names)s",
        "%(n)s columns have figures that were withheld (“*”, “Reservado”). Those cells stay empty, so their sums fall "
        "short: %(names)s",
    )
    if names:
        listed = ", ".join(names[:10]) + (", …" if len(names) > 10 else "")
        yield warning("figures-withheld", says, count=len(names), names=listed)


def _find_commas(guesses: Mapping[str, Guess]) -> Iterator[Finding]:
    """Say which columns were read with a comma before decimals in a table that writes a point: 1,2 may be a list."""
    if any(one.shows.decimal == "." for one in guesses.values()):
        says = _(
            "Column “%(column)s”: its commas were read as decimal points (1,2 as 1.2), though other columns write a "
            "point. If they part a list, write a semicolon in their place."
        )
        for name, one in guesses.items():
            if one.shows.decimal == "," and not one.reading.group:
                yield warning("decimal-commas", says, column=name).as_loss()


def _find_currencies(columns: Sequence[Column], guesses: Mapping[str, Guess]) -> Iterator[Finding]:
    """Say which amounts have their currency in a column beside them, where it varies. Who gives rules knows it."""
    for beside in (one for one in columns if Name.from_header(one.name).is_currency):
        units = {max(signs.find_units(cell), default="") for cell, _times in beside.common} - {""}  # “$” sorts first
        if signs.one_unit(units) is not None:
            continue
        numbers = [name for name, one in guesses.items() if one.reading.kind in (Kind.INTEGER, Kind.NUMBER)]
        if amounts := [one for one in numbers if Name.from_header(one).is_money and not signs.find_units(one)]:
            says = _(
                "Column “%(column)s” names several currencies (%(said)s). Add amounts only within one of them, "
                "in: %(amounts)s."
            )
            yield warning(
                "currency-varies", says, column=beside.name, said=", ".join(sorted(units)), amounts=", ".join(amounts)
            )


def _open_finding(column: str, what: str, reading: Reading, cells: Iterable[str]) -> Finding:
    """Say what a column leaves open. The day first is the custom: a loss only where the dates speak against it."""
    if what != "marks":
        found = warning(f"ambiguous-{what}", _OPEN[what], column=column)
        return found.as_loss() if what == "order" and days.may_be_months(cells) else found
    written, read = f"1{reading.group or reading.decimal}250", "1250" if reading.group else "1.25"
    return warning("ambiguous-marks", _OPEN[what], column=column, written=written, read=read).as_loss()


@dataclass(frozen=True)
class _Asking:
    """Asks the table for the cells that a finding concerns."""

    table: Loaded
    language: Language

    def remark(self, column: str, remark: Remark) -> Iterator[Finding]:
        """Say a remark; nothing, if it is of cells and there are none."""
        code, said = remark.code, remark.said
        if code in ("numbers-among-text", "codes-kept") and Name.from_header(column).is_amount:  # it has no sum
            yield warning(code, _NOTES[code], column=column)
        elif code in _NOTES:
            yield note(code, _NOTES[code], column=column)
        elif code in _WARNINGS:
            count, at = self._find(column, self._matches(column, remark)) if remark.pattern else (1, [])
            found = warning(code, _WARNINGS[code], count=count, column=column, at=at, said=said)
            if count:
                yield found.as_loss() if code in _LOSSES else found
        elif code == "words-kept":
            says = _("Column “%(column)s”: these words may stand for “no value”, and stay as they are: %(words)s")
            yield note("words-for-missing", says, column=column, words=said)
        elif code == "unseen":
            says = _("Column “%(column)s”: its cells were read as they are seen, without their invisible characters.")
            yield note("unseen-characters", says, column=column).with_hint(unseen.spell_unseen(said))
        elif code == "zones":
            says = _("Column “%(column)s”: its times say their zone. All are given in UTC, without it.")
            is_same = said == "UTC"
            yield note("in-utc", says, column=column) if is_same else warning("in-utc", says, column=column).as_loss()
        else:
            says = _("Column “%(column)s”: its numbers are in %(unit)s, and are given without that sign.")
            if said in (signs.PESO, signs.HOME, signs.PERCENT) or said in signs.find_units(column):
                yield note("unit-dropped", says, column=column, unit=said)
            else:
                yield warning("unit-dropped", says, column=column, unit=said).as_loss()

    def missing(self, column: str, guess: Guess) -> Iterator[Finding]:
        """Say which words are emptied; as a loss, where empty cells then stand for different things."""
        said = [one for one in guess.reading.missing if not words.is_error(one)]
        if not said:
            return
        meanings, listed = set(map(words.meaning_of, said)), ", ".join(said[:10])
        # Alone, NA is a program's empty cell; beside ND, it is “no aplica”.
        is_merged = len(meanings) > 1 or {"NA", "ND"} <= {one.strip().upper() for one in said}
        if not is_merged and any(map(words.is_answer, said)):
            is_merged = bool(self._find(column, self.language.is_blank(column))[0])
        if not is_merged:
            says = _("Column “%(column)s”: these words stand for “no value”: %(words)s")
            yield note("words-for-missing", says, column=column, words=listed)
            return
        count, at = self._find(
            column, f"{self.language.cell(column)} IN ({', '.join(map(self.language.literal, said))})"
        )
        says = _(
            "Column “%(column)s”: cells that say different things all stay without a value: %(words)s. To tell them "
            "apart, give the reason a column of its own."
        )
        yield warning("missing-words-merged", says, count=count, column=column, at=at, words=listed).as_loss()

    def hyphens(self, column: Column) -> Iterator[Finding]:
        """Say where soft hyphens were taken out: they may be what is left of a minus that was copied from a PDF."""
        if not column.reading.is_tidied and column.name not in self.language.odd:
            return
        count, at = self._find(column.name, f"contains({self.language.name(column.name)}, '{unseen.SOFT_HYPHEN}')")
        says = _(
            "Column “%(column)s”: soft hyphens, which only some programs show, were taken out of its cells. If they "
            "stood for a minus or a hyphen, type that in their place."
        )
        if count:
            yield warning("soft-hyphens", says, count=count, column=column.name, at=at).as_loss()

    def placeholders(self, column: Column) -> Iterator[Finding]:
        """Say which dates stand for none: those at the ends of a system's calendar, far from all the others."""
        if column.reading.kind not in (Kind.DATE, Kind.DATETIME):
            return
        name, day = column.name, f"CAST({self.language.value(column.name)} AS DATE)"
        tests = []
        if any(re.fullmatch(days.DAY_NOUGHT, one) for one in column.reading.missing):
            tests.append(self.language.matches(name, days.DAY_NOUGHT))
        if (column.least or "").startswith(_FIRST_DAYS) or (column.most or "").startswith(_LAST_DAYS):
            is_end = " OR ".join(f"prefix({day}::VARCHAR, '{one}')" for one in (*_FIRST_DAYS, *_LAST_DAYS))
            ((year,),) = self.table.connection.execute(
                f"SELECT min(year({day})) FROM data WHERE NOT ({is_end})"
            ).fetchall()
            if year is not None:  # a series may well begin with 1900
                tests.append(f"({is_end}) AND year({day}) NOT BETWEEN {year - 10} AND 2998")
        count, at = self._find(name, " OR ".join(tests)) if tests else (0, [])
        says = ngettext(
            "Column “%(column)s”: 1 date is what a system writes where it has none (as 9999-12-31 or 1899-12-30). If "
            "it is no real date, leave its cell empty.",
            "Column “%(column)s”: %(n)s dates are what a system writes where it has none (as 9999-12-31 or "
            "1899-12-30). If they are no real dates, leave their cells empty.",
        )
        if count:
            yield warning("placeholder-dates", says, count=count, column=name, at=at)

    def errors(self, columns: Sequence[Column]) -> Iterator[Finding]:
        """Say where a formula failed. “#” sorts before letters and digits: the least cell tells where to look."""
        found: dict[str, tuple[int, list[Example]]] = {}
        is_emptied = False
        for one in columns:
            is_typed = any(map(words.is_error, one.reading.missing))
            if is_typed or (one.reading.kind is Kind.STRING and one.least is not None and one.least < "$"):
                cell = self.language.cell(one.name)
                where = f"CASE WHEN prefix({cell}, '#') THEN {self.language.matches(one.name, words.ERROR)} END"
                count, at = self._find(one.name, where)
                found |= {one.name: (count, at)} if count else {}
                is_emptied = is_emptied or (is_typed and count > 0)
        if found:
            says = ngettext(
                "1 cell holds the error of a spreadsheet (as #REF!) in place of its value, in: %(column)s. Mend the "
                "formula and export again.",
                "%(n)s cells hold the error of a spreadsheet (as #REF!) in place of their value, in: %(column)s. Mend "
                "the formulas and export again.",
            )
            at = sorted((one for _count, some in found.values() for one in some), key=lambda one: one.row)
            count = sum(count for count, _at in found.values())
            told = error("spreadsheet-errors", says, count=count, column=", ".join(found), at=at)
            yield told.as_loss() if is_emptied else told

    def _matches(self, column: str, remark: Remark) -> str:
        matches = self.language.matches(column, remark.pattern)
        if remark.code == "digits-lost":  # asked of every column of codes, so it must cost next to nothing
            return f"CASE WHEN contains({self.language.name(column)}, '+') THEN {matches} END"
        return matches

    def _find(self, column: str, where: str) -> tuple[int, list[Example]]:
        """Return of how many rows something is true, and the first of them."""
        firsts = (
            f"min(rowid, {MOST_EXAMPLES}), arg_min(coalesce({self.language.name(column)}, ''), rowid, {MOST_EXAMPLES})"
        )
        ((count, rows, cells),) = self.table.connection.execute(
            f"SELECT count(*), {firsts} FROM data WHERE {where}"
        ).fetchall()
        return count, list(map(Example, map(self.table.number, rows or ()), cells or (), strict=False))
