"""How a questionnaire is answered, and the limit of its place: coordination's pages."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.questionnaires import actions, policies, queries
from tequio.questionnaires.forms import RulesForm, SettingsForm
from tequio.questionnaires.lists import QUESTIONNAIRES
from tequio.questionnaires.views.asked import questionnaire_to_edit
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def change_settings(request: Request, public_id: str) -> HttpResponse:
    """Say what people are asked of themselves, and what becomes of their answers."""
    found = questionnaire_to_edit(request, public_id)
    rules = reverse("questionnaires:rules", args=[request.jurisdiction.slug])
    return answer_form(
        request,
        SettingsForm(posted(request), questionnaire=found),
        partial(actions.change_questionnaire, questionnaire=found),
        title=_("Names, results and how long answers are kept"),
        lede=_("Whoever answers reads this before they begin."),
        links=[Link(_("Limits of answers, and small groups"), rules)],
        back=Link(found.title, found.get_absolute_url()),
        done=_("Saved."),
    )


@login_required
def change_rules(request: Request) -> HttpResponse:
    """Say how many responses one address may begin."""
    place = request.jurisdiction
    require(policies.can_manage_questionnaires(request.actor, place))
    rules = queries.rules_of(place)
    return answer_form(
        request,
        RulesForm(posted(request), most_per_hour=rules.most_per_hour, least=rules.least),
        partial(actions.set_rules, jurisdiction=place),
        title=_("Limits of answers, and small groups"),
        lede=_("It keeps a program from flooding a survey. Whoever has begun can always finish."),
        back=QUESTIONNAIRES.link(request),
        done=_("Saved."),
    )
