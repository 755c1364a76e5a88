"""When a section or a question is asked: its rules, one at a time."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from tequio.kit import clock
from tequio.people.queries import Request
from tequio.questionnaires import actions, conditions, queries
from tequio.questionnaires.conditions import Tree
from tequio.questionnaires.forms.conditions import EarlierForm, RuleForm
from tequio.questionnaires.forms.saying import quote_questions
from tequio.questionnaires.models import Question, Section, Version
from tequio.questionnaires.views.asked import question_of, section_of, version_to_edit
from tequio.web.forms import showing_refusals
from tequio.web.page import page


@login_required
def condition(request: Request, public_id: str, kind: str, key: int) -> HttpResponse:
    """Show a condition in words; add a rule to it, take one away, or say whether all must be met."""
    version = version_to_edit(request, public_id)
    part = section_of(version, key) if kind == "seccion" else question_of(version, key)
    if "remove" in request.POST or "join" in request.POST:
        _change_rules(request, version, part)
        return redirect(request.path)
    sections = queries.sections_of(version)
    chosen = request.GET if "pregunta" in request.GET else None
    earlier = EarlierForm(chosen, earlier=conditions.list_earlier(sections, part))
    form = RuleForm(request.POST or None, question=earlier.question) if earlier.question else None
    if form is not None and form.is_valid():
        with form.showing_refusals():
            _add_rule(request, version, part, form.cleaned_data["rule"])
            return redirect(request.path)
    said: dict[str, Any] = {"questionnaire": version.questionnaire, "part": part, "earlier": earlier, "form": form}
    return page(request, "questionnaires/condition.html", **said, **_describe_rules(sections, part))


def _describe_rules(sections: Sequence[Section], part: Section | Question) -> dict[str, Any]:
    teller = quote_questions(sections)
    join, rules = conditions.split_rules(part.shown_if)
    around = teller.describe(part.section.shown_if) if isinstance(part, Question) else ""
    return {"join": join, "rules": [(_name_rule(one), teller.describe(one)) for one in rules], "around": around}


def _add_rule(request: Request, version: Version, part: Section | Question, typed: Tree) -> None:
    join, rules = conditions.split_rules(part.shown_if)
    rule = conditions.tidy_tree(typed)
    _save_condition(request, version, part, join, rules if rule in rules else [*rules, rule])


def _change_rules(request: Request, version: Version, part: Section | Question) -> None:
    join, rules = conditions.split_rules(part.shown_if)
    left = [one for one in rules if _name_rule(one) != request.POST.get("remove")]
    wanted = request.POST.get("join", "")
    with showing_refusals(request):
        _save_condition(request, version, part, wanted if wanted in conditions.JOINS else join, left)


def _save_condition(
    request: Request, version: Version, part: Section | Question, join: str, rules: Sequence[Tree]
) -> None:
    values, at = {"shown_if": conditions.join_rules(join, rules)}, clock.now()
    if isinstance(part, Section):
        actions.save_section(version=version, section=part, values=values, actor=request.actor, at=at)
    else:
        actions.save_question(section=part.section, question=part, values=values, actor=request.actor, at=at)
    messages.success(request, _("Saved."))


def _name_rule(rule: Tree) -> str:
    """Name a rule by all that it says, so that an old page removes no other."""
    return json.dumps(rule, sort_keys=True)
