"""Numbers, ordinals, days and hours as acts write them: in figures, in Roman numerals or in words.

The patterns are for flat text (`paper.text.flat`).
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date, time

from tequio.kit.month import Precision
from tequio.paper.numbering import format_count
from tequio.planreader.acts.doubts import Doubts
from tequio.planreader.acts.draft import Hour
from tequio.planreader.acts.paragraphs import ORDINAL, TENTHS, UNITHS, Paragraph
from tequio.planreader.quotes import Day


def _count_words(words: str, start: int = 0, step: int = 1) -> dict[str, int]:
    return {word: start + at * step for at, word in enumerate(words.split())}


_UNITS = _count_words("uno dos tres cuatro cinco seis siete ocho nueve", 1) | {"un": 1, "una": 1}
_TENS = _count_words("veinte treinta cuarenta cincuenta sesenta setenta ochenta noventa", 20, 10)
_SMALL = (
    _UNITS
    | _TENS
    | _count_words("diez once doce trece catorce quince dieciseis diecisiete dieciocho diecinueve", 10)
    | {f"veinti{word}": 20 + number for word, number in _UNITS.items()}
    | {"cero": 0, "ningun": 0, "ninguno": 0, "ninguna": 0}
)
_ROMANS = {format_count(number, "lowerRoman"): number for number in range(1, 400)}
_MONTHS = _count_words("enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre", 1)
_MONTHS["setiembre"] = 9
_WEEKDAYS = _count_words("lunes martes miercoles jueves viernes sabado domingo")

_WORDS = rf"(?:(?:{'|'.join(_TENS)}) y (?:{'|'.join(_UNITS)})|{'|'.join(_SMALL)})\b"
# Jurists say it twice: "18 dieciocho", "5 (cinco)".
NUMBER = rf"\b(?:\d{{1,3}}(?!\d)(?: \(?{_WORDS}\)?)?|{_WORDS}(?: \(\d{{1,3}}\))?)"
NTH = rf"\b(?:{ORDINAL}|\d{{1,3}}(?!\d)(?:\.?[ªº°]|/?(?:era|er|ra|da|ta|ma|va|na|a|o)\b)?\.?|[ivxlc]{{1,8}}\b)"
_MONTH = "|".join(_MONTHS)
_YEAR = rf"(?:19|20)\d\d(?!\d)|dos mil(?: {_WORDS})?"
_DATE = re.compile(
    rf"(?:\b(?P<weekday>{'|'.join(_WEEKDAYS)}),? (?:dia )?)?(?:"
    rf"(?P<da>{NUMBER}|\bprimero?)(?:[º°o]\.?|ro\.?)?(?: dias?)?(?: del mes)?(?: de)? (?P<ma>{_MONTH})\b"
    rf"(?:,?(?: del?)?(?: ano)?(?: de)? (?P<ya>{_YEAR}))?"
    rf"|\b(?P<mb>{_MONTH}) (?P<db>\d\d?)(?:,| del?) (?P<yb>{_YEAR})"
    r"|(?<![\w/-])(?P<dc>\d\d?)[/.-](?P<mc>\d\d?)[/.-](?P<yc>(?:19|20)\d\d)(?![\w/-])"
    r"|(?<![\w/-])(?P<yd>(?:19|20)\d\d)-(?P<md>\d\d)-(?P<dd>\d\d)(?![\w/-]))"
)
_HOUR = re.compile(
    r"(?:(?<![\w:/.-])(?P<ha>[012]?\d)(?::|\.(?=\d\d ?h))(?P<ma>[0-5]\d)(?!\d)"
    rf"|(?:(?<=las )|(?<=la ))(?P<hb>{NUMBER})(?: horas?\b|(?= [ap]\.? ?m\b| de la (?:manana|tarde|noche)))"
    rf"(?:,? (?:con |y )?(?:(?P<mb>{NUMBER}) minutos?|(?P<half>media)))?)"
    r"(?: ?(?:horas|hrs?\b\.?))?(?P<late> ?p\.? ?m\b| de la (?:tarde|noche))?"
)
_NOON, _DAY, _MINUTES = 12, 24, 60


def read_number(words: str) -> int:
    """Return what a NUMBER or an NTH counts; 0 for what is neither."""
    if figures := re.search(r"\d{1,4}", words):
        return int(figures[0])
    if words.strip(" .") in _ROMANS:
        return _ROMANS[words.strip(" .")]
    if re.fullmatch(ORDINAL, words):
        if irregular := {"unic": 1, "undecim": 11, "duodecim": 12}.get(words[:-1]):
            return irregular
        tens = next((10 * at for at, stem in enumerate(TENTHS, 1) if words.startswith(stem)), 0)
        return tens + next((at for at, stem in enumerate(UNITHS, 1) if re.search(stem, words)), 0)
    return sum(_SMALL.get(word, 0) for word in words.split())


def find_days(paragraph: Paragraph, doubts: Doubts, year: int | None = None) -> Iterator[Day]:
    """Yield the days that a paragraph says; one without its year lies in `year`, or is left out."""
    for found in _DATE.finditer(paragraph.flat):
        said = {name[0]: value for name, value in found.groupdict().items() if value}
        words = paragraph.quote(*found.span())
        in_year = _read_year(said["y"]) if "y" in said else year
        if in_year is None:
            continue
        try:
            on = date(in_year, _MONTHS.get(said["m"]) or int(said["m"]), read_number(said["d"]))
        except ValueError:
            doubts.note("no-such-day", words.place, said=words.text)
            continue
        if "w" in said and _WEEKDAYS[said["w"]] != on.weekday():
            doubts.note("weekday", words.place, said=words.text)
        yield Day(words.text, words.place, on=on, precision=Precision.DAY)


def _read_year(words: str) -> int:
    return int(words) if words.isdecimal() else 2000 + read_number(words.removeprefix("dos mil"))


def find_hours(paragraph: Paragraph) -> Iterator[Hour]:
    """Yield the times of day that a paragraph says."""
    for found in _HOUR.finditer(paragraph.flat):
        hour = read_number(found["ha"] or found["hb"])
        minute = 30 if found["half"] else read_number(found["ma"] or found["mb"] or "")
        if hour < _DAY and minute < _MINUTES:
            words = paragraph.quote(*found.span())
            yield Hour(words.text, words.place, at=time(hour + _NOON * bool(found["late"] and hour < _NOON), minute))
