"""Issuing drafts and the final version, the list of them, and the phases in between."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from functools import partial
from itertools import pairwise
from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from tequio.contributions.vocab import State
from tequio.drafting import actions, forms, policies, queries
from tequio.drafting.models import Document, Draft
from tequio.drafting.views.standing import Standing, compare_address, link_workbench, withdrawal_address
from tequio.drafting.vocab import LONGEST_PHASE, Phase
from tequio.kit.clock import now
from tequio.kit.days import write_day
from tequio.kit.policy import require
from tequio.notices.queries import count_followers
from tequio.people.queries import Request
from tequio.plain.measuring import INFLESZ, grade_figure
from tequio.plans.queries import review_days
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, question_long_period
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

PER_PAGE = 25


@require_safe
def list_drafts(request: Request, public_id: str) -> HttpResponse:
    """List the drafts of a document, the newest first: when, what changed, and how easily each is read."""
    document = queries.find_document(request, public_id)
    issued = list(queries.issued_drafts(document))
    shown = Paginator(issued[::-1], PER_PAGE).get_page(request.GET.get("page"))
    before = {one.number: earlier.number for earlier, one in pairwise(issued)}
    return page(
        request,
        "drafting/drafts.html",
        document=document,
        shown=shown,
        rows=[_describe_draft(request, one, before.get(one.number)) for one in shown],
        is_author=policies.is_author(request.actor, document),
        mark=record.about(document.urn) if document.is_public else None,
    )


def _describe_draft(request: Request, draft: Draft, before: int | None) -> dict[str, Any]:
    return {
        "draft": draft,
        "score": None if draft.ease is None else grade_figure(draft.ease, INFLESZ),
        "comparison": compare_address(draft.document, draft.number, before) if before else "",
        "withdrawal": withdrawal_address(request.actor, draft),
    }


@require_safe
def download_draft(request: Request, public_id: str, number: str) -> HttpResponse:
    """Hand over an issued draft, as it was hashed."""
    document = queries.find_document(request, public_id)
    draft = get_object_or_404(queries.issued_drafts(document), number=number)
    return answer_file("json", f"{document.slug}-{draft.number}", queries.write_draft(draft)[0])


@login_required
def issue_draft(request: Request, public_id: str) -> HttpResponse:
    """Make the working copy a public draft."""
    document = queries.find_document(request, public_id)
    require(policies.can_write(request.actor, document))
    standing = Standing(document, request.actor)
    if request.method == "POST" and standing.is_issued:  # a second click
        return redirect(document.address("workbench"))
    return answer_form(
        request,
        title=_("Issue a draft"),
        lede=_("Everybody can read it from now on, and it never changes. You go on writing in the working copy."),
        button=_("Issue it"),
        done=_("The draft is public now."),
        **_offer_issuing(request, standing, forms.IssueForm, actions.issue_draft),
    )


@login_required
def issue_final(request: Request, public_id: str) -> HttpResponse:
    """Make the working copy the final version."""
    document = queries.find_document(request, public_id)
    require(policies.can_issue_final(request.actor, document))
    standing = Standing(document, request.actor)
    return answer_form(
        request,
        title=_("Issue the final version"),
        lede=_("After this its text never changes, and it takes no more comments."),
        **_tell_obstacles(standing.obstacles),
        button=_("Issue it"),
        done=_("The final version is public now."),
        **_offer_issuing(request, standing, forms.FinalForm, actions.issue_final),
    )


def _offer_issuing(request: Request, standing: Standing, kind: type[forms.IssueForm], action: Any) -> dict[str, Any]:
    """Return what the pages that issue a text share. The change log is asked for once there is a change to tell."""
    document = standing.document
    form = kind(posted(request), document=document)
    form.fields["changes"].is_needed = bool(standing.comparison)  # type: ignore[attr-defined]
    look = standing.comparison or Link(_("Read the working copy"), document.address("working_copy"))
    return {
        "form": form,
        "action": partial(action, document=document),
        "links": [look],
        "back": link_workbench(document),
    }


def _find_draft(request: Request, public_id: str, number: str) -> Draft:
    return get_object_or_404(queries.find_document(request, public_id).drafts, number=number)


def _word_withdrawal(draft: Draft, step: str) -> dict[str, Any]:
    """Return what is read before a draft is withdrawn: what becomes of its comments, and of the document."""
    return {
        "title": _("Withdraw “%(name)s” from public view?") % {"name": draft.label},
        "lede": _(
            "Nobody will read or download its text. Its number, its fingerprint and your reason stay public. "
            "This cannot be undone, but you can publish another draft."
        ),
        "warnings": [*_tell_withdrawal(draft), *_tell_followers(draft.document)],
        "button": _("Withdraw this text"),
        "back": link_workbench(draft.document),
        "done": _("The text was withdrawn. Correct the working copy before you publish it again."),
    }


PAGES = WorkflowPages(actions.DRAFT_WORKFLOW, _find_draft, "document", words=_word_withdrawal)


def _tell_withdrawal(draft: Draft) -> Iterator[Link]:
    """Say what becomes of the comments on a draft, and what people read afterwards."""
    document, thread = draft.document, queries.thread_of(draft.document)
    if thread and (count := thread.contributions.filter(remark__draft=draft, state=State.SHOWN).count()):
        said = ngettext(
            "%(n)s comment on it stays public, with the words that it quotes, and keeps its right to an answer.",
            "%(n)s comments on it stay public, with the words that they quote, and keep their right to an answer.",
            count,
        )
        yield Link(said % {"n": count}, thread.matrix_url)
    if left := queries.issued_drafts(document).exclude(pk=draft.pk).last():
        said = _("People will read “%(name)s”. If it has the same mistake, withdraw it too.") % {"name": left.label}
        yield Link(said, left.get_absolute_url())
    else:
        yield Link(
            _("It has no other draft: nobody can comment until you publish one. Its last day does not move."), ""
        )
    if draft.is_final:
        yield Link(_("The document is no longer final: this text becomes its working copy."), "")


@login_required
def open_phase(request: Request, public_id: str, phase: str) -> HttpResponse:
    """Open a document to everybody or to its focus groups, or give them more time."""
    document = queries.find_document(request, public_id)
    require(policies.can_change_phase(request.actor, document))
    is_review = phase == Phase.REVIEW
    has_time = policies.can_end_phase(document, on=request.jurisdiction.day_of(now())).reason
    to_all = _(
        "Anybody comments on the newest draft, without an account. What comes after the last day is marked late."
    )
    to_some = _("Only the participants of a focus group comment, by its link. Authors write down what is said aloud.")
    return answer_form(
        request,
        _ask_last_day(request, document, phase),
        partial(actions.change_phase, document=document, phase=phase),
        title=_("Public review") if is_review else _("Focus groups"),
        lede=to_all if is_review else to_some,
        back=link_workbench(document),
        done=_("The document takes comments now."),
        **_tell_obstacles([Link(has_time, "")] if has_time and phase == Phase.FOCUS != document.phase else []),
    )


def _ask_last_day(request: Request, document: Document, phase: str) -> forms.LastDayForm:
    today, days = request.jurisdiction.day_of(now()), review_days(request.jurisdiction)
    usual = today + timedelta(days=days) if phase == Phase.REVIEW else None
    form = forms.LastDayForm(
        posted(request), initial={"closes_on": document.closes_on if phase == document.phase else usual}
    )
    form.fields["closes_on"].required = phase == Phase.REVIEW
    question_long_period(form, since=today, usual=days, most=LONGEST_PHASE)
    return form


@login_required
def shorten_phase(request: Request, public_id: str) -> HttpResponse:
    """Bring the last day to comment forward, with the reason."""
    document, today = queries.find_document(request, public_id), request.jurisdiction.day_of(now())
    require(policies.can_shorten_phase(request.actor, document, on=today))
    earliest, followers = queries.find_earliest_end(document, on=today), _tell_followers(document)
    days = {"day": write_day(document.closes_on), "first": write_day(earliest)}
    return answer_form(
        request,
        forms.ShorteningForm(posted(request), initial={"closes_on": earliest}),
        partial(actions.shorten_phase, document=document),
        title=_("Shorten the time to comment"),
        lede=_("Its last day is %(day)s. The earliest that it can be is %(first)s.") % days,
        warnings=[Link(_("Its page will show both days, and your reason."), ""), *followers],
        button=_("Shorten it"),
        back=link_workbench(document),
        done=_("The time to comment was shortened, and the reason is public."),
    )


def _tell_followers(document: Document) -> list[Link]:
    count = count_followers(document.urn, document.jurisdiction.urn)
    said = ngettext(
        "%(n)s person follows this document or its government, and will be told by email.",
        "%(n)s people follow this document or its government, and will be told by email.",
        count,
    )
    return [Link(said % {"n": count}, "")] if count else []


@login_required
def close_comments(request: Request, public_id: str) -> HttpResponse:
    """Close a document to comments, once its time is over and every point is answered."""
    document = queries.find_document(request, public_id)
    require(policies.can_change_phase(request.actor, document))
    title = _("Close it to comments")
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.change_phase, document=document, phase=Phase.CLOSED),
        title=title,
        lede=_("What was said and its answers stay public. It can be opened again for another draft."),
        **_tell_obstacles(Standing(document, request.actor).obstacles),
        button=title,
        back=link_workbench(document),
        done=_("The document takes no more comments."),
    )


def _tell_obstacles(obstacles: list[Link]) -> dict[str, Any]:
    """Let a page say what stands in its way, and ask for nothing meanwhile."""
    return {"warnings": obstacles, "is_barred": bool(obstacles)}
