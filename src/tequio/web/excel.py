"""Every CSV opens in Excel with its accents.

A CSV with an address keeps its bytes: a program that reads it as UTF-8 would take a byte order mark for a part of its
first column's name. The same address with `formato=xlsx` gives the table as a workbook for people. The mark is for the
CSV that answers a form, and for the one that is handed over in place of a workbook too large to make while one waits.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from itertools import chain
from urllib.parse import parse_qsl, urlencode

from django.http import HttpRequest, HttpResponse, QueryDict, StreamingHttpResponse
from django.http.response import HttpResponseBase

from tequio.kit.dictionary import Field, column, with_heading
from tequio.kit.table import MARK
from tequio.web.downloads import TYPES, Record, as_xlsx

WORD = "formato"
MOST_BYTES = 1_000_000  # of a CSV that becomes a workbook


def workbook_address(csv_url: str) -> str:
    """Return the address of the workbook that stands beside a CSV."""
    path, _mark, query = csv_url.partition("?")
    asked = [one for one in parse_qsl(query, keep_blank_values=True) if one[0] != WORD]
    return f"{path}?{urlencode([*asked, (WORD, 'xlsx')])}"


def choose_ending(request: HttpRequest, ending: str) -> str:
    """Return `xlsx` where a CSV is asked for as a workbook: this module would make one without types, in memory.

    That word is hidden from `request.GET`.
    """
    is_asked = QueryDict(request.META.get("QUERY_STRING", "")).get(WORD) == "xlsx"
    return "xlsx" if is_asked and ending.endswith("csv") else ending


def put_mark[Answer: HttpResponseBase](answer: Answer) -> Answer:
    """Begin a CSV with the byte order mark."""
    if isinstance(answer, StreamingHttpResponse):
        answer.streaming_content = chain([MARK.encode()], iter(answer))
    elif isinstance(answer, HttpResponse) and not answer.content.startswith(MARK.encode()):
        answer.content = MARK.encode() + answer.content
    return answer


def turn_into_workbook(request: HttpRequest, answer: HttpResponseBase) -> HttpResponseBase:
    """Answer with the table of a CSV as a workbook, under the same headers: what was private stays so."""
    content = _read_beginning(answer)
    if len(content) > MOST_BYTES:
        return put_mark(answer)
    fields, records = getattr(answer, "table", ((), None))
    if records is None:
        fields, records = _read_table(content, fields)
    site = request.build_absolute_uri("/").rstrip("/")
    book = as_xlsx([with_heading(one) for one in fields], [_complete_address(one, site) for one in records])
    name = answer["Content-Disposition"].replace('.csv"', '.xlsx"')
    return HttpResponse(book, headers={**answer.headers, "Content-Type": TYPES["xlsx"], "Content-Disposition": name})


def _read_beginning(answer: HttpResponseBase) -> bytes:
    """Return a CSV; of a stream no more than shows that it is too large, and the stream stays whole."""
    if isinstance(answer, HttpResponse):
        return answer.content
    assert isinstance(answer, StreamingHttpResponse)  # noqa: S101 - there is no third kind
    read, rest = bytearray(), iter(answer)
    while len(read) <= MOST_BYTES and (chunk := next(rest, None)) is not None:
        read += chunk
    answer.streaming_content = chain([bytes(read)], rest)
    return bytes(read)


def _read_table(content: bytes, fields: Sequence[Field]) -> tuple[Sequence[Field], list[Record]]:
    """Read a CSV whose records are not at hand; without fields, its header is made for people already."""
    reader = csv.DictReader(io.StringIO(content.decode("utf-8-sig"), newline=""))
    return fields or [column(one, "text", one, one) for one in reader.fieldnames or ()], list(reader)


def _complete_address(record: Record, site: str) -> Record:
    """Let the address of a row's page open from a file."""
    return {**record, "url": site + record["url"]} if str(record.get("url")).startswith("/") else record
