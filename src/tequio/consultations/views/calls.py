"""Writing a call, and moving its days."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.consultations import actions, forms, policies, queries
from tequio.consultations.lists import CONSULTATIONS
from tequio.consultations.models import Consultation
from tequio.kit.clock import now
from tequio.kit.days import write_day
from tequio.kit.part import keep_used
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import WithdrawalForm, posted, question_long_period
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages, link_to
from tequio.web.ways import Link


def find_call(request: Request, public_id: str) -> Consultation:
    """Return a call that this reader may see; 404 without any."""
    return get_object_or_404(queries.consultations_for(request.actor, request.jurisdiction), public_id=public_id)


PAGES = WorkflowPages(actions.WORKFLOW, find_call, lambda request, public_id: CONSULTATIONS.link(request).url)


@login_required
def draft_call(request: Request) -> HttpResponse:
    """Write a call."""
    place = request.jurisdiction
    require(policies.can_keep_consultations(request.actor, place))
    return answer_form(
        request,
        forms.CallForm(posted(request), jurisdiction=place),
        partial(actions.WORKFLOW.draft, jurisdiction=place),
        title=_("Call a consultation"),
        lede=_("It stays private until you publish it."),
        links=keep_used([Link(_("Write a questionnaire"), reverse("questionnaires:create", args=[place.slug]))]),
        back=CONSULTATIONS.link(request),
        done=_("The draft was saved."),
        then=redirect,
    )


@login_required
def change_call(request: Request, public_id: str) -> HttpResponse:
    """Change or correct a call."""
    call = find_call(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, call))
    form = forms.CallForm(posted(request), jurisdiction=request.jurisdiction, call=call)
    save, title = partial(actions.WORKFLOW.change, item=call), _("Correct the consultation")
    return answer_form(request, form, save, title=title, back=link_to(call), done=_("It was saved."), then=redirect)


@login_required
def extend_call(request: Request, public_id: str) -> HttpResponse:
    """Give a call a later last day."""
    call = find_call(request, public_id)
    require(policies.can_extend_consultation(request.actor, call))
    is_running, day = policies.can_close_consultation(request.actor, call, now()), write_day(call.closes_on)
    title = _("Extend the consultation") if is_running else _("Open the consultation again")
    form = forms.ExtensionForm(posted(request))
    question_long_period(form, since=request.jurisdiction.day_of(now()), after=call.closes_on)
    return answer_form(
        request,
        form,
        partial(actions.extend_consultation, consultation=call),
        title=title,
        lede=_("Its last day is %(day)s. Everybody will see both days, and your reason.") % {"day": day},
        button=title,
        back=link_to(call),
        done=_("The consultation was extended."),
    )


@login_required
def correct_first_day(request: Request, public_id: str) -> HttpResponse:
    """Give a call another first day."""
    call, title = find_call(request, public_id), _("Correct its first day")
    require(policies.can_correct_first_day(request.actor, call, now()))
    first, last = map(write_day, queries.find_first_days(call, now()))
    form = forms.FirstDayForm(posted(request), initial={"opens_on": call.opens_on})
    days = _("Its first day can be any from %(first)s to %(last)s.") % {"first": first, "last": last}
    form.fields["opens_on"].help_text = days
    lede = _("Nobody can take part before that day. Everybody will see both days, and your reason.")
    save = partial(actions.correct_first_day, consultation=call)
    return answer_form(request, form, save, title=title, lede=lede, back=link_to(call), done=_("It was saved."))


@login_required
def close_call(request: Request, public_id: str) -> HttpResponse:
    """End a call before its time."""
    call = find_call(request, public_id)
    require(policies.can_close_consultation(request.actor, call, now()))
    title = _("Close it early")
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.close_consultation, consultation=call),
        title=title,
        lede=_("If you close it, nobody can take part from now on. Otherwise it closes by itself after its last day."),
        warnings=[Link(_("It can be opened again only until its results are published."), "")],
        button=title,
        is_danger=True,
        back=link_to(call),
        done=_("The consultation was closed."),
    )
