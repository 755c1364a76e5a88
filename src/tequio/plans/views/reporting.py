"""Up to which day a past plan has information."""

from __future__ import annotations

from functools import partial

from django.http import HttpResponse
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import actions, policies
from tequio.plans.forms.reporting import ReportingForm
from tequio.plans.views.asked import plan_of
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def close_reporting(request: Request, public_id: str) -> HttpResponse:
    """Ask for the day and its source."""
    plan = plan_of(request, public_id)
    require(policies.can_manage_plans(request.actor, plan.jurisdiction))
    return answer_form(
        request,
        ReportingForm(posted(request), initial={"on": plan.reported_until, "source": plan.reported_source}),
        partial(actions.close_reporting, plan=plan),
        title=_("Say up to when a past plan has information"),
        lede=_(
            "For a plan that had ended when it was first published here. It is shown as of that day: a milestone "
            "that nobody reported on says “No report”, and does not count as overdue. Nobody is reminded of it."
        ),
        button=_("Save"),
        back=Link(plan.name, plan.get_absolute_url()),
    )
