"""An answer as a page shows it."""

from __future__ import annotations

from typing import Any

from django.core.paginator import Paginator
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.catalogue.explorer.queries.saying import fold_cell
from tequio.lab.questions import queries
from tequio.lab.questions.models import Asking, SavedQuestion
from tequio.lab.questions.queries import Answer, Unanswered
from tequio.lab.questions.queries.starting import lead_to_chart
from tequio.lab.questions.vocab import FILES, MOST_CELLS_SHOWN, MOST_SHOWN, ROWS_OF_A_PAGE
from tequio.people.queries import Request
from tequio.tables.query.lanes import lacks_order
from tequio.web.rate import visitor_key
from tequio.web.ways import Link


def read_saved(request: Request, work: SavedQuestion) -> dict[str, Any]:
    """Return what the page of a saved question shows."""
    is_known, asking = request.user.is_authenticated, work.asking
    is_reviewed = work.stands and not (work.proposal and is_known)  # its writers see the correction that waits
    try:
        answer = queries.answer_asking(asking, visitor="" if is_reviewed else visitor_key(request))
    except Unanswered as no:
        return {"lesson": no.lesson, "is_gone": no.status == 410, "is_passing": no.is_passing}
    steps = [Link(_("Try changes"), asking.get_absolute_url()), lead_to_chart(asking)]
    return show_answer(request, asking, answer) | {"steps": steps, "version": asking.version}


def show_answer(request: Request, asking: Asking, answer: Answer) -> dict[str, Any]:
    """Return a page of an answer's rows, and its files."""
    size = max(1, min(ROWS_OF_A_PAGE, MOST_CELLS_SHOWN // len(answer.columns)))
    shown = Paginator(answer.rows, size).get_page(request.GET.get("page"))
    name = "lab:take_answer" if asking.sql else "catalogue:take_answer"
    has_files = answer.rows and not (asking.sql and answer.is_cut)
    return {
        "answer": answer,
        "rows_page": shown,
        "rows": [list(map(_show_value, answer.columns, row, strict=False)) for row in shown],
        "extent": say_extent(answer),
        "lacks_order": len(answer.rows) > 1 and lacks_order(asking.sql),
        "files": [Link(text, asking.address(name, ending)) for ending, text in FILES.items() if has_files],
    }


def _show_value(heading: queries.Heading, value: Any) -> tuple[str, str, str]:
    is_long = isinstance(value, str) and len(value) > MOST_SHOWN
    return fold_cell(heading.field, heading.show(f"{value[:MOST_SHOWN]}…" if is_long else value))


def say_extent(answer: Answer) -> str:
    """Say how many rows an answer has."""
    told = {"n": f"{len(answer.rows):,}"}
    if not answer.is_cut:
        return ngettext("The answer has %(n)s row.", "The answer has %(n)s rows.", len(answer.rows)) % told
    says = _("The answer goes on beyond row %(n)s.") % told
    return says if answer.wish else says + " " + _("To download it, filter, group or ask for fewer columns.")
