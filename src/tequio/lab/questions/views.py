"""The page on which SQL is asked, and the files of its answers."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.explorer.queries import find_total_mark, make_fields
from tequio.lab.questions import exports, queries
from tequio.lab.questions.answering import say_extent, show_answer
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Unanswered, starting
from tequio.lab.questions.queries.teaching import Lesson
from tequio.lab.questions.vocab import AGAIN
from tequio.people.queries import Request
from tequio.web.cors import open_to_all
from tequio.web.downloads import answer_file
from tequio.web.excel import choose_ending
from tequio.web.page import page
from tequio.web.problems import answer_problem
from tequio.web.rate import visitor_key


@require_safe
def ask_question(request: Request, public_id: str, number: str) -> HttpResponse:
    """Answer the SQL of an address; what was clicked in the explorer is written as SQL first."""
    asking = _read_address(request, public_id, number)
    if not asking.query:
        return _show_asking(request, asking)
    try:
        asking = Asking(asking.version, sql=queries.write_sql(asking))
        answer = queries.answer_asking(asking, visitor=visitor_key(request))
    except Unanswered as no:
        return _show_asking(request, asking, status=no.status, lesson=no.lesson)
    ways = {"link": settings.BASE_URL + asking.get_absolute_url(), "citation": exports.cite_answer(asking)}
    told = show_answer(request, asking, answer) | ways
    return _show_asking(request, asking, steps=starting.list_steps(asking), **told)


@open_to_all
def take_sql_answer(request: Request, public_id: str, number: str, ending: str) -> HttpResponse:
    """Hand over an answer whole, or not at all."""
    asking, ending = _read_address(request, public_id, number), choose_ending(request, ending)
    try:
        asking = Asking(asking.version, sql=queries.write_sql(asking))
        answer = queries.answer_asking(asking, visitor=visitor_key(request))
        if answer.is_cut:
            raise Unanswered(Lesson(say_extent(answer)))
    except Unanswered as no:
        if "text/html" in request.headers.get("Accept", ""):
            return _show_asking(request, asking, status=no.status, lesson=no.lesson)
        return _add_headers(answer_problem(no.status, _("The question was not answered"), str(no)))
    name = f"{asking.version.dataset.slug}-v{number}-respuesta"
    return _add_headers(answer_file(ending, name, exports.write_answer_file(asking, answer, ending)))


def _read_address(request: Request, public_id: str, number: str) -> Asking:
    return queries.read_asking(queries.find_readable(request.jurisdiction, public_id, number), request.GET, ["page"])


def _show_asking(request: Request, asking: Asking, **told: Any) -> HttpResponse:
    version, columns = asking.version, list(asking.version.columns.all())
    told |= {
        "sql": asking.sql or starting.spell_wish(starting.FIRST_ROWS, columns),
        "columns": starting.list_columns(columns),
        "total_mark": find_total_mark(make_fields(columns)),
        "examples": starting.list_examples(version, columns),
        "explorer_url": Asking(version).get_absolute_url(),
        "ask_url": Asking(version).address("lab:ask"),
        "description": _("Ask with SQL") + f": {version.dataset}",
    }
    return _add_headers(page(request, "lab/questions/ask.html", version=version, dataset=version.dataset, **told))


def _add_headers(response: HttpResponse) -> HttpResponse:
    """Let nobody keep an answer: its version may be taken back."""
    response["Cache-Control"] = "private, no-store"
    if not response.get("Content-Type", "").startswith("text/html"):  # the page says so in its head
        response["X-Robots-Tag"] = "noindex, nofollow"
    if seconds := AGAIN.get(response.status_code):
        response["Retry-After"] = str(seconds)
    return response
