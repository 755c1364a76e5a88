"""Many milestones at once, on one page: what holds is kept, and the rest waits in its row with its reason."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.kit import clock
from tequio.kit.policy import Refused, require
from tequio.people.queries import Officer, Request
from tequio.plans.models import Milestone
from tequio.tracking import actions, policies, queries
from tequio.tracking.forms import Board, make_board
from tequio.tracking.models import Evidence
from tequio.tracking.queries.rows import read_leaves
from tequio.web.page import page

PER_PAGE = 60
MOST = 200  # rows that one page sends


@login_required
def bulk(request: Request) -> HttpResponse:
    """Show the milestones of a commitment to report on all at once, and keep what was written."""
    require(policies.can_report_together(request.actor))
    if request.method == "POST":
        return save_board(request, then=lambda: redirect(request.get_full_path()))
    commitments = queries.own_commitments(officer_of(request), clock.now())
    asked = request.GET.get("compromiso", "")
    chosen = next((one for one in commitments if one[0] == asked), commitments[0] if commitments else None)
    found = queries.milestones_to_report(request.actor, clock.now())
    found = found.filter(commitment__public_id=chosen[0] if chosen else "").exclude(standing__status="finished")
    keys = list(found.order_by("order", "pk").values_list("pk", flat=True))
    shown = Paginator(keys, PER_PAGE).get_page(request.GET.get("page"))
    rows = read_leaves(list(shown), at=clock.now())
    board = make_board(rows, actor=officer_of(request))
    return show_board(request, board, commitments=commitments, chosen=chosen, shown=shown)


def save_board(request: Request, *, then: Callable[[], HttpResponse]) -> HttpResponse:
    """Keep the rows that hold; the others come back as they were typed, each with its reason. `then` answers the rest.

    Of a workbook, the page remembers its ticket and which rows were `done` on this page and before it.
    """
    ids, book = request.POST.getlist("row")[:MOST], request.POST.get("book", "")
    written = _own_board(request, ids, request.POST)
    told: dict[str, Any] = {"book": book, "done": {*request.POST.getlist("done"), *ids} if book else ()}
    if "check" in request.POST:
        written.reports()
        return show_board(request, written, **told)
    is_changed = bool(written.changed_rows)
    is_repeated = _tell_repeated(request, written)
    kept = _keep_rows(request, written, way="spreadsheet" if book else "page")
    if written.wrong_rows:
        return show_board(request, written.keep_wrong(), kept=kept, **told)
    if is_changed:
        messages.success(request, describe_kept(kept))
    elif not book and not is_repeated:
        messages.info(request, _("You changed nothing, so there is nothing to save."))
        return show_board(request, written)
    return then()


def _tell_repeated(request: Request, written: Board) -> bool:
    """Name the rows that are not reported twice; tell whether there is one."""
    names = [form.row.milestone.short for form in written.forms if form.is_repeated]
    if names:
        told = _("This was reported already, and was not repeated: %(what)s. To say it again, open the milestone.")
        messages.info(request, told % {"what": "; ".join(names)})
    return bool(names)


def _keep_rows(request: Request, written: Board, *, way: str) -> int:
    """Keep what holds, and tell how many rows that is; what the rules refuse is told in its row."""
    reports, at = written.reports(), clock.now()
    try:
        kept = len(actions.report_statuses(reports=reports, way=way, actor=request.actor, at=at))
    except actions.RowsRefused as refused:
        written.refuse(refused.rows)
        kept = len(refused.kept)
    sent = Evidence.objects.filter(submitted_by=officer_of(request).user, submitted_at=at, file__isnull=False)
    pieces = {one.file_id or 0: one for one in sent.select_related("milestone")} if request.FILES or reports else {}
    risky = [pieces[key].milestone.short for key, found in stored.screenings_of(pieces).items() if found.is_grave]
    if risky:
        told = _("These files may hold personal data: %(what)s. The page of each milestone says where, and what to do.")
        messages.warning(request, told % {"what": "; ".join(risky)})
    return kept


def _own_board(request: Request, ids: list[str], data: Any) -> Board:
    own = queries.milestones_to_report(request.actor, clock.now())
    found = Milestone.objects.filter(pk__in=own.order_by().values("pk"))
    rows = queries.leaves(found.filter(public_id__in=ids), at=clock.now())
    return make_board(rows, data, request.FILES, actor=officer_of(request))


def show_board(request: Request, board: Board, *, kept: int = 0, **context: Any) -> HttpResponse:
    """Show rows to fill in; the files that came with them wait here, so that nobody chooses them again."""
    _hold_uploads(request, board)
    waiting = len(board.wrong_rows)
    context["summary"] = _("Nothing was saved yet. Correct this:")
    if kept:
        wait = ngettext("%(n)s needs correcting.", "%(n)s need correcting.", waiting) % {"n": waiting}
        context["summary"] = f"{describe_kept(kept)} {wait}"
    return page(
        request,
        "tracking/together.html",
        status=422 if waiting or context.get("refused") else 200,
        board=board,
        **context,
    )


def _hold_uploads(request: Request, board: Board) -> None:
    for piece in (piece for form in board.forms for piece in form.sent_pieces if piece.fresh_upload):
        try:
            piece.ticket = files.hold_upload(upload=piece.fresh_upload, actor=request.actor, at=clock.now())
        except Refused as refusal:
            piece.refuse(refusal)


def describe_kept(kept: int) -> str:
    """Say how many reports were kept."""
    return ngettext("%(n)s report is saved.", "%(n)s reports are saved.", kept) % {"n": kept}


def officer_of(request: Request) -> Officer:
    """Return the officer that the policy let in."""
    assert isinstance(request.actor, Officer), "the policy lets only officers in"  # noqa: S101
    return request.actor
