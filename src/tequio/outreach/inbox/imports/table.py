"""A table of messages, as a team keeps it or a tool exports it."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, time
from functools import partial
from itertools import islice
from pathlib import Path
from zoneinfo import ZoneInfo

from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.kit.month import Precision
from tequio.kit.policy import Refused
from tequio.kit.serial import DATE, TIME, as_iso
from tequio.kit.text import fold, tidy
from tequio.kit.words import split_words
from tequio.outreach.accounts.queries import find_network
from tequio.outreach.inbox.vocab import MOST_ROWS, Arrival, Via
from tequio.outreach.vocab import NICKNAMES
from tequio.planreader.single_date import read_when
from tequio.tables.kinds.days import DAY_FIRST, MONTH_FIRST, SERIAL
from tequio.tables.limits import SPARING, Unreadable
from tequio.tables.reading.raw import BROKEN, read_cells

_Row = tuple[dict[str, str], int, ZoneInfo]
_LIMITS = replace(SPARING, most_unpacked=50_000_000, most_cells=500_000, most_columns=200)
_LITTLE = frozenset({"de", "del", "la", "el", "of", "the", "at", "on", "utc"})
# Whole headings, without accents, signs or little words.
_HEADINGS = {
    "answered_at": r"fecha( y hora)? (respuesta|atencion)|cuando se respondio|answered|(reply|response) date",
    "answered_hour": r"hora (respuesta|atencion)",
    "reply": r"(texto )?respuesta( dada)?|reply( given)?|response",
    "received_at": r"fecha( y hora| hora)?( (recepcion|mensaje|publicacion|creacion|envio))?|recibido|cuando llego|"
    r"date( time)?|timestamp|(created|received|sent)( time| date)?",
    "hour": r"hora( recepcion| mensaje)?|time",
    "text": r"(texto )?(mensajes?|comentarios?)|texto|contenido|pregunta|(message|comment|tweet)( text)?|text|content",
    "network": r"red( social)?|plataforma|canal|(social )?network|platform|channel",
    "author": r"autora?|(nombre )?usuari[oa]|nombre|remitente|quien escribio|author|from|sender|user ?(name)?",
    "topic": r"tema|categoria|topic|category",
    "link": r"(liga|enlace|url|link|permalink)( mensaje| message)?",
}
_ALSO = NICKNAMES | {"correo": "mail", "email": "mail"}
_DATES = {"received_at": "hour", "answered_at": "answered_hour"}
_PAIR = re.compile(r"^(\d\d?)([/. -])(\d\d?)(?=\2)")
_CLOCK = re.compile(
    r"(?:,? (?:a las )?|t)(\d\d?):(\d\d)(?::(\d\d)(?:[.,]\d+)?)? ?(?:([ap])\.? ?m\.?|h(?:rs?|oras)?\.?)? ?"
    r"(z|utc|gmt|[+-]\d\d(?::?\d\d)?)?$"
)


def read_moment(text: str, zone: ZoneInfo, *, is_month_first: bool = False, hour: time = time.min) -> datetime:
    """Read a day and its time, which is `hour` where none is written. Raises Refused."""
    words = fold(text)[:80]
    if is_month_first:
        words = _PAIR.sub(r"\3\2\1", words)
    with suppress(ValueError):
        if clock := _CLOCK.search(words):
            words, hours = words[: clock.start()], int(clock[1])
            if clock[4] and hours <= 12:
                hours = hours % 12 + 12 * (clock[4] == "p")
            offset = re.sub("[a-z]+", "Z", clock[5] or "")
            hour = time.fromisoformat(f"{hours:02}:{clock[2]}:{clock[3] or '00'}{offset}")
        found = read_when(words)
        if found.precision == Precision.DAY:
            return datetime.combine(found.on, hour, hour.tzinfo or zone).astimezone(UTC)
    why = _("“%(text)s” cannot be read as a date. Write 2024-03-31 14:05.")
    raise Refused(None, why % {"text": tidy(text)[:40]})


@dataclass(frozen=True)
class MessageTable:
    """How a table is read: by the clock of a place, at an instant, with a network for the rows that name none."""

    zone: ZoneInfo
    at: datetime
    network: str = ""
    is_month_first: bool = False  # where its dates do not show their order
    doubts: set[str] = field(default_factory=set)  # what reading had to assume

    def read_file(self, path: Path) -> list[Arrival]:
        """Read the visible sheets that have the headings. Raises Refused, naming the line."""
        found: list[Arrival] = []
        try:
            for tab, grid in read_cells(path, scratch=path.parent, limits=_LIMITS):
                rows = list(islice(self._list_rows(() if tab.is_hidden else grid), MOST_ROWS + 1))
                if len(found) + len(rows) > MOST_ROWS:
                    raise Refused(None, _("Up to %(most)s messages at a time: split the table.") % {"most": MOST_ROWS})
                found += self._read_sheet(rows)
        except Unreadable as refusal:
            raise Refused(None, refusal.say(translation)) from None
        if not found:
            raise Refused(None, _("No messages were found. The table needs the headings “Date” and “Message”."))
        return found

    def _list_rows(self, grid: Iterable[tuple[int, dict[int, str]]]) -> Iterator[_Row]:
        columns: dict[str, int] = {}
        headings: dict[int, str] = {}
        for number, cells in grid:
            if not {"text", "received_at"} <= columns.keys():
                columns, headings = _find_columns(cells), cells
                continue
            said = {
                name: re.sub("^'(?=[-=+@])", "", cells.get(columns.get(name, -1), "").strip()) for name in _HEADINGS
            }
            if cells == headings or not any(said.values()):
                continue
            zone = ZoneInfo("UTC") if fold(headings[columns["received_at"]]).rstrip(")").endswith("utc") else self.zone
            if BROKEN in said.values() or any(one.strip() for at, one in cells.items() if at > max(headings)):
                raise _refuse_line(number, _("A cell has a broken formula, or stands under no heading."))
            yield said | _read_serials(said), number, zone

    def _read_sheet(self, rows: list[_Row]) -> Iterator[Arrival]:
        is_month_first = self._choose_order({fold(said[name])[:40]: n for said, n, _zone in rows for name in _DATES})
        for said, number, zone in rows:
            try:
                yield self._read_message(said, number, partial(read_moment, zone=zone, is_month_first=is_month_first))
            except Refused as refusal:
                raise _refuse_line(number, refusal.reason) from None

    def _choose_order(self, dates: Mapping[str, int]) -> bool:
        """Say whether the month comes first: as the dates show, else as was chosen, else not, with a doubt."""
        day, month = (next((one for one in dates if re.match(way, one)), "") for way in (DAY_FIRST, MONTH_FIRST))
        if day and month:
            why = _("“%(day)s” has the day first and “%(month)s” the month. Write all dates in one order.")
            raise _refuse_line(dates[month], why % {"day": day, "month": month})
        if month and any(re.match(r"\d{4}-\d\d-(0\d|1[0-2])", one) for one in dates):
            self.doubts.add(
                str(_("Only some dates were text: check that Excel did not swap day and month in the rest."))
            )
        if day or month:
            return bool(month)
        unsure = [one for one in dates if (pair := _PAIR.match(one)) and int(pair[1]) != int(pair[3])]
        if unsure and not self.is_month_first:
            doubt = _(
                "Dates like “%(text)s” were read with the day first. If the month comes first, undo the import "
                "in “Import messages” and repeat it with that box ticked."
            )
            self.doubts.add(doubt % {"text": unsure[0]})
        return self.is_month_first

    def _read_message(self, said: dict[str, str], line: int, read: Callable[..., datetime]) -> Arrival:
        for name in ("reply", "answered_at", "answered_hour", "link", "topic"):
            if fold(said[name]) in ("-", "–", "—", "n/a", "na", "n/d", "null", "pendiente", "sin respuesta"):
                said[name] = ""
        received_at, answered_at = read(f"{said['received_at']} {said['hour']}"), None
        if said["answered_at"]:
            # A day without its hour never shortens a wait: the reply counts at its end, or now.
            written = f"{said['answered_at']} {said['answered_hour']}"
            answered_at = max(read(written), min(read(written, hour=time(23, 59)), self.at))
        elif said["reply"]:
            raise Refused(None, _("The reply lacks its date, in a column “Reply date”."))
        link = said["link"] if "://" in said["link"] or not said["link"] else f"https://{said['link']}"
        named = [_ALSO.get(one, one) for one in split_words(said["network"])]
        network = (
            next((one for one in named if one in Via.values), "other") if named else find_network(link) or self.network
        )
        if not network:
            raise Refused(None, _("It names no network: choose one in this form."))
        return Arrival(
            network,
            received_at,
            said["text"],
            said["author"],
            link,
            said["topic"],
            said["reply"],
            answered_at,
            line=line,
        )


def _refuse_line(number: int, why: object) -> Refused:
    return Refused(None, _("Line %(n)s: %(why)s") % {"n": number, "why": why})


def _read_serials(said: Mapping[str, str]) -> dict[str, str]:
    """Return the days and hours that lost their format in a spreadsheet: 45456.5 is noon of 13 June 2024."""
    found = {}
    for day, hour in _DATES.items():
        for name, shape, kind in ((day, SERIAL, DATE), (hour, r"0([.,][0-9]+)?", TIME)):
            if re.fullmatch(shape, said[name]):
                seconds = round(float(said[name].replace(",", ".")) * 86_400)
                found[name] = as_iso(str(seconds / 86_400), kind) or said[name]
    return found


def _find_columns(cells: Mapping[int, str]) -> dict[str, int]:
    found: dict[str, int] = {}
    for at, cell in sorted(cells.items()):
        words = " ".join(one for one in split_words(cell[:100]) if one not in _LITTLE)
        for name, pattern in _HEADINGS.items():
            if re.fullmatch(pattern, words):
                found.setdefault(name, at)
    return found
