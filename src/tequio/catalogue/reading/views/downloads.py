"""The files of a version, and the files that describe it."""

from __future__ import annotations

import hashlib
import json
from functools import partial

from django.conf import settings
from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import redirect

from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import open_stored
from tequio.catalogue.reading.exports.rows import has_file, provide_file
from tequio.catalogue.reading.exports.standards import STANDARDS, Document
from tequio.catalogue.reading.queries.dictionary import DICTIONARY, list_dictionary
from tequio.catalogue.reading.queries.versions import fits_workbook, locate_file
from tequio.catalogue.reading.vocab import MARKED_CSV, XLSX
from tequio.catalogue.views.asked import find_dataset, find_rows
from tequio.catalogue.views.sending import check_conditions, mark_open, send_copy, send_file, watch_copy
from tequio.catalogue.vocab import MEDIA_TYPES, Shape
from tequio.people.queries import Request
from tequio.web import large
from tequio.web.cors import open_to_all
from tequio.web.downloads import TYPES, hand_over
from tequio.web.excel import choose_ending

_MOST_AT_ONCE = 100_000  # cells of a file that is made within the request of a browser


@open_to_all
def download_version(request: Request, public_id: str, number: str, ending: str) -> HttpResponseBase:
    """Hand over the rows of a version. What is too large for a workbook leads to the CSV that a spreadsheet opens."""
    version = find_rows(request, public_id, number)
    ending = choose_ending(request, ending)
    if ending in Shape.values:
        stored = version.distributions.select_related("blob").get(shape=ending)
        answer = send_file(
            request, partial(open_stored, stored), size=stored.size, tag=stored.sha256, **_name_file(version, ending)
        )
        if ending == Shape.CSV:
            described = f"{settings.BASE_URL}{locate_file(version, ending)}-metadata.json"
            answer["Link"] = f'<{described}>; rel="describedby"; type="application/csvm+json"'
        return answer
    return _send_made(request, version, ending)


@open_to_all
def lead_to_current(request: Request, public_id: str, name: str = "", ending: str = "") -> HttpResponseBase:
    """Lead to a file of the version in force; if all were taken back, to that of the last, which says why.

    What describes it is answered here, and names the version: csvw follows no redirect.
    """
    dataset = find_dataset(request, public_id)
    version = dataset.current or dataset.versions.filter(number__isnull=False).first()
    if version is None:
        raise Http404
    if name in STANDARDS:
        return download_standard(request, public_id, str(version.number), name)
    version.dataset = dataset
    query = "".join(request.get_full_path().partition("?")[1:])
    answer = redirect(version.get_absolute_url() + (name or f"datos.{ending}") + query)
    answer["Cache-Control"] = "public, no-cache"
    return answer


def _send_made(request: Request, version: Version, ending: str) -> HttpResponseBase:
    columns = list(version.columns.defer("summary"))
    size = version.distributions.get(shape=Shape.CSV).size
    if ending == XLSX and not fits_workbook(version, width=len(columns), size=size):
        return redirect(locate_file(version, MARKED_CSV))
    make = partial(provide_file, version, columns, ending)

    def respond() -> HttpResponseBase:
        return send_copy(request, make(), **_name_file(version, ending))

    is_long = large.is_browser(request) and version.rows * len(columns) > _MOST_AT_ONCE
    if is_long and (large.is_watching(request) or not has_file(version, columns, ending)):
        return watch_copy(request, version, ending, make, respond)
    return respond()


def _name_file(version: Version, ending: str) -> dict[str, str]:
    media_type = TYPES.get(ending.rpartition(".")[2], MEDIA_TYPES[Shape.PARQUET])
    return {"name": f"{version.dataset.slug}-v{version.number}.{ending}", "media_type": media_type}


@open_to_all
def download_dictionary(request: Request, public_id: str, number: str, ending: str) -> HttpResponse:
    """Hand over what each column of a version means."""
    version = find_rows(request, public_id, number)
    return hand_over(ending, f"{version.dataset.slug}-v{number}-diccionario", DICTIONARY, list_dictionary(version))


@open_to_all
def download_standard(request: Request, public_id: str, number: str, name: str) -> HttpResponseBase:
    """Describe the CSV of a version as one of the standards does."""
    _title, media_type, write = STANDARDS[name]
    return _answer_document(request, write(find_rows(request, public_id, number)), media_type)


def _answer_document(request: Request, document: Document, media_type: str) -> HttpResponseBase:
    body = (json.dumps(document, ensure_ascii=False, indent=1) + "\n").encode()
    tag = hashlib.sha256(body).hexdigest()[:32]
    return check_conditions(request, tag) or mark_open(HttpResponse(body, content_type=media_type), tag)
