"""Columns as offices write them, with the true value beside each cell. Nothing here asks the engine."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from random import Random

Cell = tuple[str, Decimal | datetime | str | None]  # as it is written, and what it means
HIDDEN = "\u00a0\u202f\u2009\u200b\u200e\u200f\u202a\u202c\u2060\ufeff"


@dataclass(frozen=True)
class Writer:
    """Whoever makes one table: the same marks and order of days in all its columns."""

    chance: Random
    rows: int
    decimal: str
    is_month_first: bool

    def write_column(self) -> tuple[str, list[Cell]]:
        """Return a name and its cells."""
        kind = self.chance.choice([self._amounts] * 4 + [self._days, self._days, self._keys, self._words])
        return kind()

    def _amounts(self) -> tuple[str, list[Cell]]:
        pick, scale = self.chance.choice, self.chance.choice([0, 0, 1, 2, 2, 2, 3, 4, 17])
        scale -= scale == 3 and self.decimal == ","  # where nothing shows otherwise, $1,250 has thousands
        group = pick(["", "", "," if self.decimal == "." else ".", " ", "\u00a0", "\u202f", "\u2009"])
        unit = pick(["{}"] * 6 + ["${}", "$ {}", "{} MXN", "$ {} M.N.", "{} €", "{}%"])
        minus = pick(["-U"] * 3 + ["U-", "U -", "−U", "–U", "(U)", "-N", "N-", "(N)", "U CR"])
        size, owed, is_trimmed = pick([2, 3, 5, 6, 9, 14, 24]), pick([0, 0.1, 0.5]), pick([False, False, True])

        def write() -> Cell:
            number = Decimal(f"{self.chance.randrange(10 ** (size + scale)) * (self.chance.random() > 0.05)}e-{scale}")
            if not number and unit == "$ {}":
                return "$ -", number
            digits = f"{number:,f}".rstrip("0").rstrip(".") if is_trimmed and scale else f"{number:,f}"
            digits = digits.translate({ord(","): group, ord("."): self.decimal})
            if self.chance.random() >= owed:
                return unit.format(digits), number
            text = unit.format(minus.replace("N", digits)) if "N" in minus else minus.replace("U", unit.format(digits))
            return text, number.copy_negate()

        strays: list[Cell] = [(word, None) for word in ("N/D", "-", "", "NULL")]
        strays += [(word, word) for word in ("treinta", "#REF!", "<5", "1.2.3", "Reservado", "5 mil", "12-15")]
        if scale == 0 and unit == "{}" and group in ("", ",") and self.decimal == ".":
            strays += [("12,50", Decimal("12.50")), ("1e+05", Decimal(100_000))] * 3
        if scale == 3 and unit == "{}" and self.decimal == ".":
            strays += [("12,5", Decimal("12.5"))] * 6
        return pick(["monto", "saldo", "dato", "valor", "avance", "kilos"]), self._soil(write, strays)

    def _days(self) -> tuple[str, list[Cell]]:
        two = "%m/%d" if self.is_month_first else "%d/%m"
        ways = ["%Y-%m-%d", f"{two}/%Y", f"{two}/%y", "%d-%b-%Y", f"{two}/%Y %H:%M", "%Y-%m-%dT%H:%M:%S%z"]
        way, empty = self.chance.choice(ways), self.chance.choice([0, 0, 0.7])
        nothing = self.chance.choice(["9999-99-99", "99/99/9999", "0000-00-00", "00/00/0000", "0000-00-00 00:00:00"])

        def write() -> Cell:
            if self.chance.random() < empty:
                return nothing, None
            moment = datetime.combine(date(1990, 1, 1), time()) + timedelta(days=self.chance.randrange(15_000))
            moment += timedelta(minutes=self.chance.randrange(1_440) if "%H" in way else 0)
            if "%z" not in way:
                return format(moment, way), moment
            return format((moment - timedelta(hours=6)).replace(tzinfo=timezone(timedelta(hours=-6))), way), moment

        strays: list[Cell] = [
            (nothing, None),
            ("S/F", None),
            ("31/02/2020", "31/02/2020"),
            ("2020-99-99", "2020-99-99"),
        ]
        return self.chance.choice(["fecha", "alta", "dato"]), self._soil(write, strays)

    def _keys(self) -> tuple[str, list[Cell]]:
        way = self.chance.choice(["0{}", "{}000000000000007", "01.{}", "A0{}", "09 {}", "LP-{}/24"])

        def write() -> Cell:
            key = way.format(self.chance.randrange(100, 1_000))
            return key, key

        return self.chance.choice(["clave", "cp", "dato"]), self._soil(write, [("", None), ("S/N", "S/N")])

    def _words(self) -> tuple[str, list[Cell]]:
        words = ["Peña", "O'Farrill", "'lo dicho'", "No aplica", "NA", 'el "5"', "a, b; c", "dos\nlíneas", "C:\\a"]
        return "nota", [(word, word) for word in self.chance.choices(words, k=self.rows)]

    def _soil(self, write: Callable[[], Cell], strays: list[Cell]) -> list[Cell]:
        """Return cells, of which none, one or many have something around them, and perhaps one is a stray."""
        pick, cells = self.chance.choice, [write() for _row in range(self.rows)]
        dirt = pick(["'{}", " {} ", *(f"{{}}{one}" for one in HIDDEN), *(f"{one}{{}}" for one in HIDDEN)])
        dirt = pick([dirt, dirt, "'{}", "\u00ad{}"])
        for at in self.chance.sample(range(self.rows), pick([0, 0, 1, self.rows // 2, self.rows])):
            cells[at] = dirt.format(cells[at][0]), cells[at][1]
        if self.chance.random() < 0.4:
            cells[self.chance.randrange(1, self.rows)] = pick(strays)
        return cells


def choose_writer(chance: Random, rows: int) -> Writer:
    """Return somebody who writes tables of so many rows."""
    return Writer(chance, rows, chance.choice("..,"), chance.random() < 0.2)
