"""The years of a place, and each of them. Everybody reads the same: only what is public."""

from __future__ import annotations

from django.http import Http404, HttpResponse
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.people.queries import Request
from tequio.reports.yearbook import exports, queries
from tequio.reports.yearbook.queries.story import Story
from tequio.web.downloads import hand_over
from tequio.web.page import page


@require_safe
def years(request: Request) -> HttpResponse:
    """Show every year in one sentence."""
    return page(request, "reports/yearbook/years.html", years=queries.list_years(request.jurisdiction, at=clock.now()))


@require_safe
def year(request: Request, number: str) -> HttpResponse:
    """Tell one year."""
    story = _find_story(request, number)
    return page(request, "reports/yearbook/year.html", story=story, promises=story.promises, held=story.happenings)


@require_safe
def download_year(request: Request, number: str) -> HttpResponse:
    """Hand over all that a year's figures count; as in every file, also of the parts that the place does without."""
    rows = exports.list_rows(_find_story(request, number, with_unused=True))
    return hand_over("csv", f"anuario-{number}", exports.FIELDS, rows)


def _find_story(request: Request, number: str, *, with_unused: bool = False) -> Story:
    story = queries.tell_year(request.jurisdiction, int(number), at=clock.now(), with_unused=with_unused)
    if story is None:
        raise Http404
    return story
