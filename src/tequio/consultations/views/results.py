"""Where staff turn answers into results."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.consultations import actions, checks, forms, policies, queries
from tequio.consultations.models import Consultation
from tequio.consultations.views.calls import find_call
from tequio.consultations.vocab import CODED_AT_ONCE, Mechanism
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.questionnaires.models import Answer
from tequio.web.forms import posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form, find_way_back
from tequio.web.ways import Link


@login_required
@require_safe
def show_workbench(request: Request, public_id: str) -> HttpResponse:
    """Show how far the results are, with exact counts, and what is left to do."""
    call = _find_systematised(request, public_id)
    shown = page(
        request,
        "consultations/workbench.html",
        call=call,
        progress=queries.count_read(call),
        needs=queries.count_mentions(call, request.actor),
        quotations=queries.quotations_of(call, with_drafts=True),
        headings=[_("Need"), _("Where its mentions come from"), _("Mentions")],
        may_publish=policies.can_publish_results(request.actor, call, now()),
    )
    return keep_private(shown)


@login_required
def code_answers(request: Request, public_id: str) -> HttpResponse:
    """Read some open answers, and tick the needs of each."""
    call = _find_systematised(request, public_id)
    needs = list(call.needs.filter(mechanism=Mechanism.CODED))
    search = forms.AnswerSearch(request.GET, call=call, needs=needs)
    page_obj = Paginator(search.find_keys(queries.open_answers(call)), CODED_AT_ONCE).get_page(request.GET.get("page"))
    form = forms.CodingForm(posted(request), answers=_read_answers(request, call, page_obj), needs=needs)
    if form.is_valid():
        with form.showing_refusals():
            count = actions.code_answers(consultation=call, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("Answers marked as read: %(n)s.") % {"n": count})
            return redirect(request.get_full_path())
    told: dict[str, Any] = {"search": search, "page_obj": page_obj, "progress": queries.count_read(call)}
    return keep_private(page(request, "consultations/coding.html", call=call, form=form, **told))


@login_required
def edit_need(request: Request, public_id: str, need_id: str = "") -> HttpResponse:
    """Add a need, or change one."""
    call = _find_systematised(request, public_id)
    need = get_object_or_404(call.needs, public_id=need_id) if need_id else None
    form, save = forms.NeedForm(posted(request), need=need), partial(actions.save_need, consultation=call, need=need)
    title = _("Change the need") if need else _("Add a need")
    links = [Link(_("Remove the need, or join it with another"), call.address("remove_need", need_id))] if need else []
    return answer_form(
        request, form, save, title=title, links=links, back=_back_to_results(call), done=_("It was saved.")
    )


@login_required
def remove_need(request: Request, public_id: str, need_id: str) -> HttpResponse:
    """Remove a need, or join it with another."""
    call = _find_systematised(request, public_id)
    need = get_object_or_404(call.needs, public_id=need_id)
    lost = _("Unless you join it with another, its mentions are lost. Answers marked with it: %(n)s.")
    lost %= {"n": need.readings.count()}
    return answer_form(
        request,
        forms.JoinForm(posted(request), need=need),
        partial(actions.remove_need, need=need),
        title=_("Remove the need, or join it with another"),
        lede=need,
        warnings=[Link(lost if need.mechanism == Mechanism.CODED else _("Its mentions are lost with it."), "")],
        button=_("Remove"),
        is_danger=True,
        back=_back_to_results(call),
        done=_("This need was removed."),
    )


@login_required
def count_options(request: Request, public_id: str) -> HttpResponse:
    """Make needs of the options of a question."""
    call = _find_systematised(request, public_id)
    form, back = forms.OptionsForm(posted(request), call=call), _back_to_results(call)
    if not form.offered:
        messages.info(request, _("This consultation has no question with options."))
        return redirect(back.url)
    title, lede = _("Count a question with options"), _("Each option becomes a need, and whoever chose it a mention.")
    save = partial(actions.count_options, consultation=call)
    return answer_form(request, form, save, title=title, lede=lede, back=back, done=_("It was saved."))


@login_required
def quote_answer(request: Request, public_id: str, key: int) -> HttpResponse:
    """Choose words of an answer; what looks personal is cut out beforehand."""
    call = _find_systematised(request, public_id)
    answer = get_object_or_404(queries.open_answers(call).select_related("response", "quotation"), pk=key)
    text = (
        answer.quotation.text
        if hasattr(answer, "quotation")
        else checks.cut_personal(answer.text, answer.response.name)
    )
    shown = answer_form(
        request,
        forms.QuotationForm(posted(request), initial={"text": text}),
        partial(actions.quote_answer, consultation=call, answer=answer),
        title=_("Quote an answer"),
        lede=f"“{answer.text}”",
        back=find_way_back(request, _back_to_results(call)),
        done=_("The quotation is kept. Everybody reads it once you publish the results."),
    )
    return keep_private(shown)


@login_required
@require_POST
def remove_quotation(request: Request, public_id: str, key: int) -> HttpResponse:
    """Take a quotation away."""
    call = _find_systematised(request, public_id)
    actions.remove_quotation(quotation=get_object_or_404(call.quotations, answer=key), actor=request.actor, at=now())
    messages.success(request, _("The quotation was removed."))
    return redirect(call.address("workbench"))


@login_required
def write_conclusions(request: Request, public_id: str) -> HttpResponse:
    """Write the conclusions and the decision, in private."""
    call = _find_systematised(request, public_id)
    form, save = (
        forms.ConclusionsForm(posted(request), call=call),
        partial(actions.write_conclusions, consultation=call),
    )
    title, done = _("Conclusions and decision"), _("The draft was saved.")
    return answer_form(request, form, save, title=title, lede=call, back=_back_to_results(call), done=done)


@login_required
def publish_results(request: Request, public_id: str) -> HttpResponse:
    """Publish the results, or correct them."""
    call = find_call(request, public_id)
    require(policies.can_publish_results(request.actor, call, now()))
    progress, title = queries.count_read(call), _("Publish the results")
    unread = Link(_("Some open answers are not read yet, and the report will say so."), call.address("code"))
    return answer_form(
        request,
        forms.ConclusionsForm(posted(request), call=call, to_publish=True),
        partial(actions.publish_results, consultation=call),
        title=title,
        lede=_("Needs, quotations, conclusions and decision become public. No more answers can be typed in."),
        warnings=[unread] if progress["read"] < progress["written"] else [],
        button=title,
        back=_back_to_results(call),
        done=_("The results are public."),
        then=redirect,
    )


def _find_systematised(request: Request, public_id: str) -> Consultation:
    call = find_call(request, public_id)
    require(policies.can_systematise(request.actor, call))
    return call


def _back_to_results(call: Consultation) -> Link:
    return Link(_("Work on its results"), call.address("workbench"))


def _read_answers(request: Request, call: Consultation, keys: Iterable[int]) -> list[Answer]:
    """Return the answers of a page; once it is sent, those that it showed, whatever others have read meanwhile."""
    if request.method == "POST":
        keys = [int(one) for one in request.POST.getlist("answer")[:CODED_AT_ONCE] if one.isdecimal() and len(one) < 19]
    found = queries.open_answers(call).filter(pk__in=list(keys))
    return list(found.select_related("question", "reading", "quotation").prefetch_related("reading__needs"))
