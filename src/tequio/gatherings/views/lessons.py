"""Writing down what was learned, and recommendations that are somebody's task; `lists.LESSONS` shows them."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from tequio.gatherings import actions, forms, policies, queries
from tequio.gatherings.lists import LESSONS
from tequio.gatherings.models import Lesson
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form


@login_required
def add_lesson(request: Request) -> HttpResponse:
    """Write down something learned outside of any gathering."""
    require(policies.can_manage_gatherings(request.actor, request.jurisdiction))
    form, save = forms.LessonForm(posted(request)), partial(actions.add_lesson, jurisdiction=request.jurisdiction)
    return answer_form(
        request,
        form,
        save,
        title=_("Add a lesson"),
        back=LESSONS.link(request),
        done=_("Published: everybody can read it."),
    )


@login_required
def correct_lesson(request: Request, public_id: str) -> HttpResponse:
    """Correct a lesson, or what was done about it."""
    lesson = _find_lesson(request, public_id)
    require(policies.can_correct_lesson(request.actor, lesson))
    may_reword = bool(policies.can_reword_lesson(request.actor, lesson))
    return answer_form(
        request,
        forms.LessonCorrectionForm(posted(request), lesson=lesson, may_reword=may_reword),
        partial(actions.correct_lesson, lesson=lesson),
        title=_("Correct the lesson"),
        lede=lesson.text,
        back=LESSONS.link(request),
        done=_("It was saved."),
    )


@login_required
def assign(request: Request, public_id: str) -> HttpResponse:
    """Ask an institution to see to a recommendation."""
    lesson = _find_lesson(request, public_id)
    require(policies.can_assign_recommendation(request.actor, lesson))
    form, save = forms.AssignForm(posted(request), lesson=lesson), partial(actions.assign_recommendation, lesson=lesson)
    return answer_form(
        request,
        form,
        save,
        title=_("Recommendation"),
        lede=lesson.text,
        back=LESSONS.link(request),
        done=_("The institution finds it among what it has to do."),
    )


@login_required
def settle(request: Request, public_id: str) -> HttpResponse:
    """Say what was done about a recommendation."""
    lesson = _find_lesson(request, public_id)
    require(policies.can_settle_recommendation(request.actor, lesson))
    form, save = forms.SettleForm(posted(request)), partial(actions.settle_recommendation, lesson=lesson)
    return answer_form(
        request,
        form,
        save,
        title=_("Recommendation"),
        lede=lesson.text,
        back=LESSONS.link(request),
        done=_("Published: everybody can read what was done."),
    )


def _find_lesson(request: Request, public_id: str) -> Lesson:
    return get_object_or_404(queries.lessons_of(request.jurisdiction), public_id=public_id)
