"""A report as a file."""

from __future__ import annotations

from django.http import HttpResponse, HttpResponseBase

from tequio.people.queries import Request
from tequio.reports import exports
from tequio.reports.models import Report
from tequio.reports.queries.documents import Document
from tequio.web import large
from tequio.web.downloads import answer_file

_MOST_AT_ONCE = 200_000  # letters of a document that is typeset within a request


def answer_document(
    request: Request, report: Report, document: Document, shape: str, *, name: str, is_open: bool
) -> HttpResponseBase:
    """Hand over a document as a file; a long one is a large download."""

    def make(tell: large.Tell) -> HttpResponse:
        return answer_file(shape, name, exports.write_file(report, document, shape, tell), is_open=is_open)

    text, back = repr(document), report.get_absolute_url() if is_open else report.draft_url
    return large.answer_by_size(
        request, make, is_large=len(text) > _MOST_AT_ONCE, title=document["title"], back_url=back, version=text
    )
