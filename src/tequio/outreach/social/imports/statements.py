"""A report that was written for people: headings, figures beside or below their names, top posts, an audience."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from itertools import pairwise

from tequio.kit.text import fold
from tequio.outreach.social import words
from tequio.outreach.social.document import make_id
from tequio.outreach.social.imports.cells import AGE, Row, find_gender, join_groups, mask_people, read_group
from tequio.outreach.social.merging import compare_figure
from tequio.outreach.social.vocab import ALL, LONGEST_LINE, LONGEST_POST, NO_BASE, Figure, Post, Reading
from tequio.planreader.dates import read_typed

_MARKUP = re.compile(r"</?(?:p|small|b|i|em|strong|span)>|\*\*|^(?:#+|[-•*]) (?=\D)")
_BREAK = re.compile(r"</p>|<br ?/?>|\n")
_NUMBER = r"[-−+]?\d(?:[\d.,'’]| (?=\d{3}\b(?![\d.,]* ?%))){0,24}(?: ?(?i:k|millones|millón|mill?\.?|m))?"
_VALUE = re.compile(rf"(?P<number>{_NUMBER})(?: (?P<change>{words.CHANGE.pattern}))?")
_BESIDE = re.compile(rf"(\D+?|{AGE.pattern}):? ({_VALUE.pattern}|{_NUMBER} ?%)")
_BEFORE = re.compile(rf"(?:[-•*] )?(?!\d+\. )({_NUMBER}) (?:de )?([a-z]\D+)")  # not a numbered heading
_GROWTH = re.compile(r"(.+?) (?:(aument|creci|increas)|disminuy|baj|decreas)\w+(?: en| un| by)?(?: (.*%).*)?")
_SUMMARY = re.compile(r"(resumen|summary)( general)?|todas las redes|all networks|.* de grupo|group .*")
_HEADING = re.compile(
    r"total(es|s)?|valor|value|(indicador(es)?|metricas?)\b\D*|\D*metrics?|(% (de )?)?(cambios?|change|variacion)|"
    r"desde el \D*anterior|since previous\D*|fb_page\D*|ig_account\D*|follow|unique_users|sep=.?"
)
_EARLIER = re.compile(r"\b(anterior|previous|antes)\b")
_AUDIENCES = {
    "country": r"\b(paises|pais|countries|country)\b",
    "city": r"\b(ciudades|ciudad$|cities|city$|demografi|demographic)",
    "age": r"\b(edad|edades|age|genero|sexo|gender)\b",
}
_PERIOD = re.compile(r"^(?:(?:per[ií]odo|period):?|(?:informe|reporte)\D*?(?= del \d)) ", re.IGNORECASE)
_STAMP = re.compile(r"\S+ \d\d?/[\d/]{4,7}(?: \d\d?:\d\d(?: ?[apAP]\.? ?[mM]\.?)?(?: [A-Z]{3,4})?)?")
_LONGEST_TITLE = 7  # words


class Statement:
    """Reads row after row, and remembers under which headings it stands."""

    def __init__(self, reading: Reading, network: str, *, has_shares: bool) -> None:
        self.reading, self.network, self.has_shares = reading, network, has_shares
        self.figures: list[Figure] = []
        self.groups: list[Figure] = []
        self.names: list[str] = []  # that wait for the numbers below them
        self.earlier = 0  # the column of the period before
        self.audience = self.growth = ""
        self.post: Post | None = None
        self.posts: list[Post] = []
        self.stamps = Counter[str]()
        self.of_post: set[str] = set()

    def read(self, rows: Iterable[Row]) -> None:
        """Read each row in the first way that fits it; what fits none is told."""
        ways = (self._read_growth, self._read_post, self._read_below, self._read_beside, self._read_group)
        for (number, cells), (_next, below) in pairwise([*_join_numbers(rows), (0, list[str]())]):
            if len(cells) == len(below) > 1 and all(map(_VALUE.fullmatch, cells + below)):
                self.names = []  # the first of several rows is no total
            with suppress(ValueError):
                if any(way(cells) for way in (*ways, self._read_words, self._read_heading)):
                    continue
            self.reading.unread.append((number, " · ".join(cells)))
            if len(cells) < 3:  # the headings of a table outlive a bad row
                self.names = []
        self.reading.figures += _unmask_zeros(self.figures) + join_groups(self.groups)
        self.reading.posts += [replace(one, text=mask_people(one.text)) for one in self.posts]

    def _read_growth(self, cells: list[str]) -> bool:
        """Read “Las impresiones aumentó en”, with its percentage there or in the next line."""
        line, self.growth = fold(f"{self.growth} {' '.join(cells)}"[:LONGEST_LINE]), ""
        if not (found := _GROWTH.fullmatch(line)) or not (metric := words.find_metric(found[1])):
            return False
        if not found[3]:
            self.growth = line
            return True
        key = Figure(self.network, metric).key
        for at in range(len(self.figures))[:-50:-1]:
            if self.figures[at].key == key:
                fall = "▼" if not found[2] and found[3][0].isdigit() else ""
                self.figures[at] = words.add_change(self.figures[at], fall + found[3])
                return True
        return False

    def _read_post(self, cells: list[str]) -> bool:
        """A post begins with its date, which has a weekday or an hour. In a table, its figures stand beside it."""
        written, *lines = cells[0].split("\n")
        has_weekday = words.split_weekday(written)[0] is not None
        if has_weekday and (stamp := _STAMP.match(written)):
            written, lines = stamp[0], [written[stamp.end() :], *lines]
        elif not ((has_weekday or ":" in written) and words.guess_day(written[:LONGEST_LINE])[0]):
            return False
        text = " ".join(one for one in lines if [one] != self.names[:1]).strip()
        self.stamps[written] += 1
        id = make_id(self.network, written, str(self.stamps[written]))
        self.post, self.of_post = Post(self.network, id, written, *words.guess_day(written), text), set()
        self.posts.append(self.post)
        if cells[1:]:
            self._read_pairs(self.names[1:], cells[1:])
        else:
            self.names = []
        return True

    def _read_below(self, cells: list[str]) -> bool:
        """Read numbers whose names stand above them: as many as they, but for a title in capitals."""
        if not all(map(_VALUE.fullmatch, cells)):
            return False
        names, self.names = self.names, []
        if self.audience in ("city", "country") and not any(map(words.find_metric, names)):
            self._keep_groups([(self.audience, name, cell) for name, cell in zip(names, cells, strict=True)])
        else:
            self._read_pairs(names[1:] if len(names) > len(cells) and names[0].isupper() else names, cells)
        return True

    def _read_pairs(self, names: list[str], cells: list[str]) -> None:
        for name, cell in list(zip(names, cells, strict=True)):
            if words.find_metric(name):
                self.figures.append(self._make_figure(name, cell))
            else:
                self.reading.unused.append(name)

    def _read_beside(self, cells: list[str]) -> bool:
        """Read a name with its number; then its change, or what it was before; or a number for each network."""
        name, *rest = _split_line(cells)
        if not rest or not words.find_metric(name) or not _VALUE.fullmatch(rest[0]):
            return False
        above = self.names[-len(rest) :]
        if len(above) == len(rest) > 1 and all(map(words.find_network, above)):
            self._read_pairs([f"{name} {one}" for one in above], rest)
            return True
        before = rest.pop(self.earlier - 1) if len(rest) >= max(self.earlier, 2) and self.earlier else ""
        figure = self._make_figure(name, rest[0])
        if before:
            amount, margin = words.read_amount(before, figure.metric)
            figure = compare_figure(figure, Decimal(amount), margin)
        elif rest[1:]:
            figure = words.add_change(figure, " ".join(rest[1:]))
        self.figures.append(figure)
        self.names, self.audience = [], ""
        return True

    def _make_figure(self, name: str, cell: str) -> Figure:
        metric, found = words.find_metric(name), _VALUE.fullmatch(cell)
        if not found:
            raise ValueError(cell)
        value, margin = words.read_amount(found["number"], metric)
        figure = Figure(words.find_network(name) or self.network, metric, value, found["number"], margin)
        figure = replace(figure, called=mask_people(name).rstrip(": "))
        if metric in self.of_post or metric == "followers" or figure.network != self.network:
            self.post = None
        if self.post:
            self.of_post.add(metric)
            figure = replace(figure, part="post", label=self.post.id)
        return words.add_change(figure, found["change"]) if found["change"] else figure

    def _read_group(self, cells: list[str]) -> bool:
        """Read a line of an audience: a place, a gender, or an age with a number for each gender."""
        name, *rest = _split_line(cells)
        if not self.audience or not rest or not rest[-1][0].isdigit():
            return False
        if AGE.fullmatch(name):
            genders = zip(filter(None, map(find_gender, self.names)), rest, strict=True) if rest[1:] else ()
            self._keep_groups([*(("age", name, one) for one in rest), *(("gender", *one) for one in genders)])
        elif (gender := find_gender(name)) and not rest[1:] and (gender != "unknown" or self.audience == "age"):
            self._keep_groups([("gender", gender, rest[0])])
        elif self.audience != "age" and not re.search(r"\d|^(total|pagina|page)$", fold(name + "".join(rest[:-1]))):
            self._keep_groups([(self.audience, ", ".join([name, *rest[:-1]]), rest[-1])])
        else:
            return False
        return True

    def _keep_groups(self, groups: list[tuple[str, str, str]]) -> None:
        self.groups += [read_group(self.network, *one, is_share=self.has_shares) for one in groups]

    def _read_words(self, cells: list[str]) -> bool:
        """Read what stands between the date of a post and its figures. A heading ends the post."""
        is_title = cells[0].isupper() and len(cells[0].split()) <= 2
        if not self.post or (all(map(words.find_metric, cells)) and not is_title):
            return False
        if is_title or cells[1:] or (self.of_post and self.post.text) or len(self.post.text) > 2 * LONGEST_POST:
            self.post = self.post if _VALUE.fullmatch(cells[-1]) else None
            return False
        self.post.text += f" {cells[0]}"
        return True

    def _read_heading(self, cells: list[str]) -> bool:
        plain = [fold(one[:LONGEST_LINE]) for one in cells]
        if cells[1:]:
            if any(map(_VALUE.fullmatch, cells)):
                return False
            earlier = (at for at, one in enumerate(plain) if _EARLIER.search(one) and "%" not in one)
            self.earlier = next(earlier, 0)
            if not all(map(_HEADING.fullmatch, plain)):
                self.names = cells
            self.audience = _find_audience(plain[0]) or self.audience
            return bool(self.audience) or any(words.find_metric(one) or _HEADING.fullmatch(one) for one in plain)
        if words.find_metric(cells[0]):
            self.names = [*self.names[-30:], *cells] if all(map(words.find_metric, self.names)) else cells
            self.audience = ""
            return True
        has_period = self._read_period(cells[0][:LONGEST_LINE])
        return has_period or self._read_title(plain[0]) or bool(_HEADING.fullmatch(plain[0]))

    def _read_title(self, line: str) -> bool:
        """Read the title of a network or of an audience; any other line ends an audience."""
        network = ALL if _SUMMARY.fullmatch(line) else words.find_network(line)
        self.audience = _find_audience(line)
        if len(line.split()) > _LONGEST_TITLE or line.endswith(".") or not (network or self.audience):
            return False
        self.network, self.names, self.earlier = network or self.network, [], 0
        return True

    def _read_period(self, line: str) -> bool:
        if self.figures or not re.search(r"\d{4}", line):
            return False
        start, end = read_typed(_PERIOD.sub("", line)) or (None, None)
        if not (start and end and start.on and end.on and start.on < end.on):
            return False
        self.reading.period = [start.on.isoformat(), end.on.isoformat()]
        self.network = words.find_network(line) or self.network
        return True


def _find_audience(line: str) -> str:
    found = (part for part, shape in _AUDIENCES.items() if re.search(shape, line))
    return next(found, "") if len(line.split()) <= _LONGEST_TITLE and "," not in line else ""


def _split_line(cells: list[str]) -> list[str]:
    """Part a name from its number where only a space stands between them."""
    if len(cells) != 1 or len(cells[0]) > LONGEST_LINE:
        return cells
    if (found := _BEFORE.fullmatch(cells[0])) and words.find_metric(found[2]):
        return [found[2], found[1]]
    found = _BESIDE.fullmatch(cells[0])
    return [found[1], found[2]] if found else cells


def _join_numbers(rows: Iterable[Row]) -> Iterator[Row]:
    """Yield rows without markup or empty cells. Numbers that stand one below another become one row."""
    run: Row = (0, [])
    for number, row in rows:
        lines = ([" ".join(_MARKUP.sub("", line).split()) for line in _BREAK.split(cell)] for cell in row)
        cells = [cell for one in lines if (cell := "\n".join(filter(None, one)))]
        if len(cells) == 1 and _VALUE.fullmatch(cells[0]):
            run = (run[0] or number, run[1])
            run[1].append(cells[0])
        elif len(cells) == len(run[1]) == 1 and words.CHANGE.fullmatch(cells[0]):
            run[1][0] += f" {cells[0]}"
        elif cells:
            yield from [run, (number, cells)] if run[1] else [(number, cells)]
            run = (0, [])
    if run[1]:
        yield run


def _unmask_zeros(figures: list[Figure]) -> list[Figure]:
    """Some tools write +100% for what began at zero. It shows where no whole number doubles to the figure."""
    doubled = [one for one in figures if one.change == "100" and one.amount % 2 == 1 and not one.before]
    # Far enough from zero, rounding alone makes 100% of nearly the double.
    if not any(one.amount < (20_000 if re.search(r"100[.,]00 ?%", one.written) else 200) for one in doubled):
        return figures
    return [replace(one, change=NO_BASE, before="") if one.change == "100" else one for one in figures]
