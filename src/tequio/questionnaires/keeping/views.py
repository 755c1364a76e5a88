"""What coordination received, and its duplicates side by side."""

from __future__ import annotations

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit.clock import now
from tequio.kit.policy import Refused, require
from tequio.people.queries import Request
from tequio.questionnaires.keeping import actions, policies, queries
from tequio.questionnaires.keeping.forms import ReceivedSearch, RepeatedForm
from tequio.questionnaires.keeping.vocab import Sign
from tequio.questionnaires.models import Questionnaire, Response
from tequio.questionnaires.policies import can_manage_questionnaires
from tequio.questionnaires.queries import questionnaires_of
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page

_PER_PAGE, _GROUPS_PER_PAGE, _MERGES_PER_PAGE = 50, 5, 8


@login_required
def received(request: Request, public_id: str) -> HttpResponse:
    """List what was sent, and say how long it is kept."""
    found = _find_questionnaire(request, public_id)
    search = ReceivedSearch(request.GET)
    search.is_valid()
    rows = queries.search_received(found, search.cleaned_data.get("q", ""), search.cleaned_data.get("ver", ""))
    return page(
        request,
        "questionnaires/keeping/received.html",
        questionnaire=found,
        search=search,
        shown=Paginator(rows, _PER_PAGE).get_page(request.GET.get("page")),
        counts=queries.count_received(found),
        merges=queries.list_merges(found)[:_MERGES_PER_PAGE],
        notice=queries.notice_of(found),
        today=found.jurisdiction.day_of(now()),
        may_merge=policies.can_merge_responses(request.actor, found),
    )


@login_required
def duplicates(request: Request, public_id: str) -> HttpResponse:
    """Compare what looks sent twice, or what was chosen in the list; merge at once what is repeated often."""
    found = _find_questionnaire(request, public_id)
    require(policies.can_merge_responses(request.actor, found))
    form = RepeatedForm(posted(request))
    if form.is_valid():
        with form.showing_refusals():
            _tell_merged(
                request, actions.merge_repeated(questionnaire=found, **form.arguments, actor=request.actor, at=now())
            )
            return redirect(request.path)
    groups = queries.group_chosen(found, request.GET.getlist("r")) or queries.find_groups(found)
    shown = Paginator(groups, _GROUPS_PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "questionnaires/keeping/duplicates.html",
        questionnaire=found,
        shown=shown,
        compared=queries.compare_groups(list(shown)),
        repeated=sum(len(one.keys) - 1 for one in groups if one.sign == Sign.FINGERPRINT),
        form=form,
    )


@login_required
@require_POST
def settle_duplicates(request: Request, public_id: str) -> HttpResponse:
    """Merge the marked responses of a group, or say that they are no duplicates."""
    found = _find_questionnaire(request, public_id)
    require(policies.can_merge_responses(request.actor, found))
    kept = queries.responses_named(found, [request.POST.get("kept", "")]).first()
    marked = [
        *queries.responses_named(found, request.POST.getlist("r")),
        *queries.list_rest(found, request.POST.get("rest", "")),
    ]
    with showing_refusals(request):
        if kept is None or not marked:
            raise Refused(None, _("Choose at least two answers."))
        if "apart" in request.POST:
            actions.tell_apart(questionnaire=found, responses=marked, actor=request.actor, at=now())
            messages.success(request, _("Each of them counts, and they are not suggested again."))
        else:
            _tell_merged(request, actions.merge_responses(kept=kept, others=marked, actor=request.actor, at=now()))
    return redirect("questionnaires:duplicates", request.jurisdiction.slug, public_id)


@login_required
@require_POST
def undo_merge(request: Request, public_id: str) -> HttpResponse:
    """Let a whole merge count again, or one response; or doubt again one that was told apart."""
    found, said = _find_questionnaire(request, public_id), request.POST
    with showing_refusals(request):
        if "doubt" in said:
            doubted = queries.responses_named(found, [said["doubt"]])
            actions.tell_apart(questionnaire=found, responses=doubted, is_distinct=False, actor=request.actor, at=now())
            messages.success(request, _("It may be suggested as a duplicate again."))
        else:
            merged = _list_merged(found, said.get("merge", ""), said.get("response", ""))
            count = actions.part_responses(questionnaire=found, responses=merged, actor=request.actor, at=now())
            messages.success(request, _("Answers that count again: %(count)s.") % {"count": f"{count:,}"})
    return redirect("questionnaires:received", request.jurisdiction.slug, public_id)


def _find_questionnaire(request: Request, public_id: str) -> Questionnaire:
    found = get_object_or_404(questionnaires_of(request.jurisdiction, request.actor), public_id=public_id)
    require(can_manage_questionnaires(request.actor, request.jurisdiction))
    return found


def _list_merged(found: Questionnaire, number: str, public_id: str) -> list[Response]:
    if number.isdecimal() and len(number) < 10:
        return queries.bare_responses(queries.sent_to(found).filter(merge_number=int(number)))
    return list(queries.responses_named(found, [public_id]))


def _tell_merged(request: Request, count: int) -> None:
    said = _("Duplicates merged: %(count)s. That number is public. To undo it, go to what was received.")
    messages.success(request, said % {"count": f"{count:,}"})
