"""The evidence pack, for anybody. A browser watches it being written; for a program none is kept."""

from __future__ import annotations

import os
from dataclasses import replace
from functools import partial
from tempfile import TemporaryFile
from typing import IO, BinaryIO, cast

from django.conf import settings
from django.http import Http404, HttpResponseBase, StreamingHttpResponse
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum.standards.queries import Board, read_board
from tequio.kit.clock import now
from tequio.people.queries import Officer, Request
from tequio.reports.proofs.exports.packing import write_pack
from tequio.reports.proofs.vocab import MEGABYTE, MOST_MEGABYTES, MOST_PACKS, SHELF
from tequio.web import keeper, large, rate
from tequio.web.downloads import answer_file
from tequio.web.problems import Unavailable, answer_problem
from tequio.web.turns import wait_for_turn

_AGAIN = 5  # seconds
_LIMITS = {str(one): one * MEGABYTE for one in range(1, MOST_MEGABYTES + 1)}


@require_safe
def download_pack(request: Request) -> HttpResponseBase:
    """Hand over the pack in a language (`idioma`), of one requirement (`requisito`), within a limit (`mb`)."""
    if not request.jurisdiction.follows_ogp:
        raise Http404
    offered = {_name_language(code): code for code, _name in settings.LANGUAGES}
    asked = (
        (request.GET.get("idioma") or translation.get_language() or settings.LANGUAGE_CODE).lower().replace("_", "-")
    )
    language = offered.get(asked) or offered.get(asked.partition("-")[0])
    limit = _LIMITS.get(request.GET.get("mb") or str(MOST_MEGABYTES))
    if not (language and limit):
        says = _("Ask for one of these languages: %(codes)s; and for a whole number of MB from 1 to %(most)s.")
        return answer_problem(400, "Bad Request", says % {"codes": ", ".join(offered), "most": MOST_MEGABYTES})
    return (_watch_pack if large.is_browser(request) else _write_in_turn)(request, language, limit)


def _watch_pack(request: Request, language: str, limit: int) -> HttpResponseBase:
    place, is_office = request.jurisdiction, isinstance(request.actor, Officer)
    with translation.override(language):
        board = _choose_board(request)

    def write(file: IO[bytes], tell: large.Tell) -> None:
        (scratch := keeper.find_shelf(SHELF)).mkdir(exist_ok=True)
        with translation.override(language):
            write_pack(board, cast(BinaryIO, file), limit=limit, scratch=scratch, tell=tell)

    download = large.Download(
        shelf=f"{large.SHELVES}/{SHELF}",
        name=large.hash_words(place.pk, request.GET.get("requisito") or "", language, limit),
        write=write,
        send=partial(_send_pack, request, board, language),
        context={"title": _("Minimum requirements"), "back_url": reverse("forum:standards", args=[place.slug])},
        is_office=is_office,
        is_spent=lambda: not is_office and rate.is_spent(request, "evidence-packs", most=MOST_PACKS),
    )
    return large.answer_download(request, download)


def _name_language(code: str) -> str:
    """Name a language in an address and a file: by its whole code, but for the site's own Spanish."""
    return "es" if code == settings.LANGUAGE_CODE else code


def _write_in_turn(request: Request, language: str, limit: int) -> HttpResponseBase:
    is_office = isinstance(request.actor, Officer)
    if (turn := keeper.take_turn(SHELF, is_office=is_office)) is None:
        says = _("Somebody else's pack is being written. Yours starts in a few seconds.")
        raise Unavailable(_("Your download is waiting for its turn"), says, seconds=_AGAIN)
    with turn:
        if not is_office and rate.is_spent(request, "evidence-packs", most=MOST_PACKS):
            return rate.answer_too_many(request)
        with translation.override(language):
            board, scratch = _choose_board(request), keeper.find_shelf(SHELF)
            file = TemporaryFile(dir=scratch)  # noqa: SIM115 - whoever sends it closes it
            write_pack(board, cast(BinaryIO, file), limit=limit, scratch=scratch)
    return _send_pack(request, board, language, file)


def _send_pack(request: Request, board: Board, language: str, file: IO[bytes]) -> HttpResponseBase:
    size = file.seek(0, os.SEEK_END)
    file.seek(0)
    words = ("evidencia", board.place.slug, request.GET.get("requisito"), str(board.today), _name_language(language))
    named = answer_file("zip", "-".join(filter(None, words)), b"").headers
    headers = {**named, "Content-Length": str(size), "Cache-Control": "no-store", "X-Robots-Tag": "noindex"}
    return StreamingHttpResponse(wait_for_turn(file, size), headers=headers)


def _choose_board(request: Request) -> Board:
    board = read_board(request.jurisdiction, request.jurisdiction.day_of(now()))
    if not (key := request.GET.get("requisito")):
        return board
    if not (own := [one for one in board.standings if one.requirement.key == key]):
        raise Http404
    return replace(board, standings=own)
