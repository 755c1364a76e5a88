"""From a question, clicked or written, to its answer: for its page, and for charts and stories."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import parse_qs, urlencode

from django.http import QueryDict
from django.shortcuts import get_object_or_404
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.explorer import vocab as explorer
from tequio.catalogue.explorer.queries import Wish, count_rows, make_fields
from tequio.catalogue.explorer.queries.reading import IGNORED, WishReader
from tequio.catalogue.explorer.queries.saying import say_answer
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.copies import ask_in_sql, ask_version
from tequio.catalogue.queries.datasets import has_rows, public_versions, require_rows
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries.headings import Heading as Heading
from tequio.lab.questions.queries.headings import head_sql, head_wish
from tequio.lab.questions.queries.starting import name_figures, spell_wish
from tequio.lab.questions.queries.teaching import Lesson, explain_mistake
from tequio.lab.questions.vocab import SQL
from tequio.people.models import Jurisdiction
from tequio.tables.query.question import MOST_ROWS
from tequio.tables.query.refused import Refused
from tequio.web.problems import Unavailable

_STATUS = {"busy": 503, "no-version": 503, "spent": 429}
_OF_A_PAGE = (SQL, explorer.AFTER, explorer.BEFORE, explorer.EDIT)


@dataclass(frozen=True)
class Answer:
    """What a question gave; `is_cut`: there are more rows. `title` and `sentence` hold no word of any SQL."""

    columns: tuple[Heading, ...]
    rows: tuple[tuple[Any, ...], ...]
    is_cut: bool
    title: str
    sentence: str
    wish: Wish | None = None


class Unanswered(Exception):
    """A question without an answer, and the sentence that says why. What `is_passing` may go well the next time."""

    def __init__(self, lesson: Lesson, status: int = 400, *, is_passing: bool = False) -> None:
        super().__init__(lesson.says)
        self.lesson, self.status, self.is_passing = lesson, status, is_passing


def find_readable(place: Jurisdiction, public_id: str, number: int | str) -> Version:
    """Return the version of an address, if it serves its rows; else the answer is 404 or 410."""
    found = public_versions().filter(dataset__jurisdiction=place, dataset__public_id=public_id)
    return require_rows(get_object_or_404(found, number=number))


def read_asking(version: Version, words: QueryDict, without: Collection[str] = ()) -> Asking:
    """Return what the query of an address asks, `without` the words that are the page's own."""
    if sql := words.get(SQL, "").replace("\r\n", "\n").strip():
        return Asking(version, sql=sql)
    names = [one for one in words if one not in (*without, *_OF_A_PAGE) and not IGNORED.fullmatch(one)]
    return Asking(version, urlencode([(name, one) for name in names for one in words.getlist(name) if one], safe=",:"))


def read_wish(asking: Asking, columns: Sequence[Column]) -> Wish:
    """Return what was clicked. Raises Unanswered: to leave a filter out would be to answer another question."""
    read = WishReader(make_fields(columns), parse_qs(asking.wish).items())
    if read.problems:
        raise Unanswered(Lesson(" ".join(read.problems)))
    return read.wish.change()


def write_sql(asking: Asking) -> str:
    """Return a question as SQL, also one that was clicked. Raises Unanswered."""
    if asking.sql:
        return asking.sql
    columns = list(asking.version.columns.all())
    try:
        return spell_wish(read_wish(asking, columns), columns)
    except Refused as no:
        raise Unanswered(Lesson(no.say(translation))) from None


def answer_asking(asking: Asking, *, visitor: str = "") -> Answer:
    """Answer a question. Raises Unanswered.

    `visitor` names whoever asks (web.rate.visitor_key). Only what was published is asked without: it has its own lane.
    """
    if not has_rows(asking.version):
        raise Unanswered(Lesson(_("This version of the data was withdrawn, so its figures are not shown.")), 410)
    columns = list(asking.version.columns.all())
    with explain_refusals(asking.sql, [one.name for one in columns]):
        return _answer_sql(asking, columns, visitor) if asking.sql else _answer_wish(asking, columns)


@contextmanager
def explain_refusals(sql: str = "", names: Sequence[str] = ()) -> Iterator[None]:
    """Raise Unanswered where the engine gives no answer; `names` are the columns that some `sql` could mean."""
    try:
        yield
    except Refused as no:
        lesson = explain_mistake(no, sql, names) if sql else Lesson(no.say(translation))
        raise Unanswered(lesson, _STATUS.get(no.code, 400), is_passing=no.code in (*_STATUS, "too-slow")) from None
    except Unavailable as no:
        raise Unanswered(Lesson(no.detail or no.title), 503, is_passing=True) from None


def _answer_sql(asking: Asking, columns: list[Column], visitor: str) -> Answer:
    found = ask_in_sql(asking.version, asking.sql, visitor=visitor)
    headings = tuple(head_sql(asking.sql, found, columns))
    return Answer(headings, found.rows, found.is_cut, _("Answer to a question in SQL"), _("Computed with SQL."))


def _answer_wish(asking: Asking, columns: list[Column]) -> Answer:
    version, wish = asking.version, read_wish(asking, columns)
    found = ask_version(version, replace(wish, size=wish.size or MOST_ROWS).make_question())
    headings, rows, groups = tuple(head_wish(wish, found, columns)), found.rows, len(wish.groups)
    is_counted = wish.is_grouped and not found.is_cut
    sentence = say_answer(
        wish, sum(row[groups] for row in rows) if is_counted else count_rows(version, wish), version.rows
    )
    title = version.dataset.title
    if wish.is_grouped:
        rows, title = tuple((*row[:groups], row[-1]) for row in rows), name_figures(wish)
    return Answer(headings, rows, found.is_cut or bool(found.after), title, sentence, wish)
