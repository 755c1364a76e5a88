"""The page of a letter, its papers, and the register of a filing office."""

from __future__ import annotations

from typing import Any

from django.contrib.auth.decorators import login_required
from django.db.models import Q
from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from tequio.files import queries as files
from tequio.formalities.correspondence import actions, papers, policies, queries
from tequio.formalities.correspondence.lists import LETTERS, REGISTER
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.papers.setting import write_pdf, write_word
from tequio.formalities.correspondence.vocab import MOST_ANNEXES, WORDS
from tequio.formalities.correspondence.words import cut_private, find_placeholders, list_copies
from tequio.formalities.signing import queries as signing
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.lists import FILES, ListSearch
from tequio.web.page import keep_private, page
from tequio.web.views.lists import PUBLIC, download_list, hand_over_rows, show_list
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link


def find_letter(request: Request, public_id: str) -> Any:
    """Return the letter of an address, with whether it `is_in_hand`, if its reader may see it; else raise Http404."""
    return get_object_or_404(queries.letters_for(request.actor, request.jurisdiction), public_id=public_id)


PAGES = WorkflowPages(actions.WORKFLOW, find_letter, lambda request, *_ids, **_keys: REGISTER.link(request).url)


def link_letter(letter: Letter) -> Link:
    """Return the way back to a letter."""
    return Link(letter, letter.get_absolute_url())


@require_safe
def show_letter(request: Request, public_id: str) -> HttpResponse:
    """Show a letter: whole to whoever has it in hand, and else its public version."""
    letter: Any = (
        queries.with_details(queries.letters_for(request.actor, request.jurisdiction))
        .filter(public_id=public_id)
        .first()
    )
    if letter is None:
        gone = get_object_or_404(request.jurisdiction.letters.exclude(withdrawal=""), public_id=public_id)
        return page(request, "formalities/correspondence/withdrawn.html", status=410, reason=gone.withdrawal)
    said = queries.read_words(letter, is_whole=letter.is_in_hand)
    return page(
        request,
        "formalities/correspondence/letter.html",
        letter=letter,
        said=said,
        is_cut=queries.read_words(letter) != queries.read_words(letter, is_whole=True),
        dateline=queries.write_dateline(letter, said["place"]),
        copies=list_copies(said["copies"]),
        board=(REGISTER if letter.is_in_hand else LETTERS).link(request),
        mark=record.about(letter.urn) if letter.is_public else None,
        **_tell_beside(request, letter),
        **(_tell_keeping(request, letter) if letter.is_in_hand else {}),
    )


def _tell_beside(request: Request, letter: Any) -> dict[str, Any]:
    """Return what stands beside a letter: its notes, its files, and the letters that it has to do with."""
    say = str if letter.is_in_hand else cut_private
    kept = [*filter(None, [letter.scan]), *(one.file for one in letter.annexes.all())]
    found = files.screenings_for(request.actor, [one.pk for one in kept]) if letter.is_in_hand else {}
    near = Q(pk__in=[letter.answers_id, letter.cited_in_id]) | Q(answers=letter) | Q(cited_in=letter)
    others = list(queries.letters_for(request.actor, request.jurisdiction).filter(near))
    return {
        "notes": [(list(map(say, lines)), note, is_wrong) for lines, note, is_wrong in queries.describe_notes(letter)],
        "files": [(one, say(one.title), found.get(one.pk)) for one in kept],
        "answered": next((one for one in others if one.pk == letter.answers_id), None),
        "citing": next((one for one in others if one.pk == letter.cited_in_id), None),
        "replies": [one for one in others if one.answers_id == letter.pk],
        "cited": [one for one in others if one.cited_in_id == letter.pk],
    }


def _tell_waiting(request: Request, letter: Letter) -> dict[str, Any]:
    waiting = (
        queries.waiting_routings().filter(letter=letter).select_related("letter__office", "office__institution", "heir")
    )
    return {
        "settles": [one for one in waiting if policies.can_settle_routing(request.actor, one)],
        "stranded": [one for one in waiting if one.is_stranded],
        "unfilled": letter.is_draft and find_placeholders(getattr(letter, name) for name in WORDS).values(),
        "inherited": [one for one in waiting if one.heir],
    }


def _tell_keeping(request: Request, letter: Letter) -> dict[str, Any]:
    """Return what only the offices that have a letter in hand are told, and what this one may do."""
    actor = request.actor
    may_keep, may_route = policies.can_keep_letter(actor, letter), policies.can_route_letter(actor, letter)
    is_own = letter.unit is not None and policies.can_use_unit(actor, letter.unit)
    return {
        "alike": [] if letter.is_draft or letter.is_voided else queries.find_duplicates(letter, actor),
        **_tell_waiting(request, letter),
        "sheet": signing.read_sheet(letter.instrument, actor, is_keeper=True)
        if letter.instrument and may_keep
        else None,
        "may_keep": may_keep,
        "may_note": policies.can_note_letter(actor, letter),
        "may_route": may_route,
        "may_answer": may_route and not is_own,
        "has_units": may_route and not is_own and queries.units_of(actor).exists(),
        "most": MOST_ANNEXES,
        "may_change": policies.can_change_letter(actor, letter),
        "buttons": PAGES.offer(request, letter),
        "may_issue": letter.is_draft and policies.can_issue_letter(actor, letter),
        "may_sign": policies.can_request_signature(actor, letter),
    }


@require_safe
def download_letter(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over a letter as PDF or Word; or the text that the record cites, as it was hashed."""
    letter = find_letter(request, public_id)
    if shape == "json":
        if not letter.is_public:
            raise Http404
        return answer_file("json", _name_file(letter), queries.write_text(letter)[0])
    paper = papers.build_letter(letter, is_whole=letter.is_in_hand)
    return answer_file(shape, _name_file(letter), (write_pdf if shape == "pdf" else write_word)(paper), is_open=False)


@require_safe
def download_stamped_copy(request: Request, public_id: str) -> HttpResponse:
    """Hand over the acknowledgement of a letter that has a stamp."""
    letter = find_letter(request, public_id)
    if not letter.stamps.exists():
        raise Http404
    paper = papers.build_stamped_copy(letter, is_whole=letter.is_in_hand)
    return answer_file("pdf", f"acuse-{_name_file(letter)}", write_pdf(paper), is_open=False)


@login_required
@require_safe
def show_register(request: Request, form: str = "") -> HttpResponseBase:
    """Show the letters that an office has in hand, or hand over as a file those that its search finds."""
    require(policies.can_register_letters(request.actor, request.jurisdiction))
    search = ListSearch(REGISTER, request.GET, is_internal=True)
    if not form or search.errors:
        return keep_private(show_list(request, REGISTER, within={"reader": request.actor}))
    if PUBLIC in request.GET:
        return download_list(request, LETTERS, form)
    rows = REGISTER.find(request.jurisdiction, reader=request.actor, **search.criteria)
    name = f"{request.jurisdiction.slug}-oficialia"
    return hand_over_rows(form, name, REGISTER.columns_for(FILES, is_internal=True), rows, is_open=False)


def _name_file(letter: Letter) -> str:
    return f"oficio-{slugify(letter.number.replace('/', ' ')) or letter.public_id}"
