"""Who is in a team: its private page, and the ways in and out."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext_lazy as _

from tequio.kit.clock import now
from tequio.kit.policy import Refused, require
from tequio.lab.policies import can_run_lab
from tequio.lab.programme import actions, forms, policies, queries
from tequio.lab.programme.models import Team
from tequio.lab.programme.vocab import INVITATION_LASTS, MOST_REQUESTS_PER_DAY
from tequio.lab.queries import find_work
from tequio.people.queries import Request
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.rate import DAY, is_spent
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_NOTICE = _(
    "The team, its mentors and the coordination see these details and your email. They are erased when you leave."
)


@login_required
def show_roster(request: Request, public_id: str) -> HttpResponse:
    """Show a team its people, and anybody else only their own request; do what a button there says."""
    team = find_work(request, Team, public_id)
    mentoring = forms.MentoringForm(request.POST if "mentor" in request.POST else None, team=team)
    if mentoring.is_valid():
        with mentoring.showing_refusals():
            actions.assign_mentor(team=team, **mentoring.arguments, actor=request.actor, at=now())
            return redirect(request.path)
    elif request.method == "POST" and not mentoring.is_bound:
        with showing_refusals(request):
            _press_button(request, team)
            messages.success(request, _("The change was saved."))
        return redirect(request.path)
    back = Link(team, team.get_absolute_url())
    return page(
        request, "lab/programme/roster.html", team=team, back=back, form=mentoring, **_read_roster(request, team)
    )


def _press_button(request: Request, team: Team) -> None:
    by: dict[str, Any] = {"actor": request.actor, "at": now()}
    step, _colon, key = request.POST.get("step", "").partition(":")
    key, _colon, name = key.partition(":")
    members = {one.public_id: one for one in team.members.all()}
    mentors = {one.public_id: one for one in team.mentors.all()}
    if step in ("invite", "uninvite"):
        actions.renew_invitation(team=team, is_open=step == "invite", **by)
    elif step == "admit" and key in members:
        actions.admit_member(member=members[key], **by)
    elif step in ("name", "unname") and key in members:
        actions.review_credit(member=members[key], name=name, is_shown=step == "name", **by)
    elif step == "remove" and key in members:
        actions.remove_member(team=team, account=members[key].account_id, **by)
    elif step == "release" and key in mentors:
        actions.end_mentoring(team=team, mentor=mentors[key], **by)
    else:
        raise Refused(None, _("That person is no longer here."))


def _read_roster(request: Request, team: Team) -> dict[str, Any]:
    actor = request.actor
    keeps, own = policies.can_keep_team(actor, team), queries.find_member(actor, team)
    mentors = list(queries.active_mentors().filter(teams=team).select_related("author").order_by("pk"))
    if not (keeps or any(policies.is_account(actor, one.author_id) for one in mentors)):
        return {"own": own}
    everybody = list(team.members.select_related("account"))
    return {
        "own": own,
        "keeps": keeps,
        "is_inside": True,
        "reviews": can_run_lab(actor, team.jurisdiction),
        "leads": policies.can_lead_team(actor, team),
        "is_founder": policies.is_account(actor, team.author_id),
        "assigns": team.stands and can_run_lab(actor, team.jurisdiction) and queries.offer_mentors(team).exists(),
        "members": [one for one in everybody if one.is_admitted],
        "requests": [one for one in everybody if keeps and not one.is_admitted],
        "mentors": [(one, policies.can_end_mentoring(actor, team, one)) for one in mentors],
        **(_read_invitation(team) if keeps else {}),
    }


def _read_invitation(team: Team) -> dict[str, Any]:
    secret = queries.sign_invitation(team, now())
    return {
        "invitation": secret and f"{settings.BASE_URL}{team.address('join_team')}?invitacion={secret}",
        "invites_until": team.invited_at and team.invited_at + INVITATION_LASTS,
    }


@login_required
def join_team(request: Request, public_id: str) -> HttpResponse:
    """Ask to join, accept an invitation, or change one's data."""
    team, invitation = find_work(request, Team, public_id), request.GET.get("invitacion", "")
    require(policies.can_join_team(request.actor, team, invitation, now()))
    own = queries.find_member(request.actor, team)
    form = forms.MemberForm(posted(request), initial=vars(own) if own else {})
    title = _("Join the team") if invitation else _("My data in the team")
    if not (own or invitation or policies.is_account(request.actor, team.author_id)):
        title = _("Ask to join")
        _limit_requests(request, form)
    return answer_form(
        request,
        form,
        partial(actions.join_team, team=team, invitation=invitation),
        title=title,
        lede=_NOTICE,
        names_people=True,
        back=Link(team, team.get_absolute_url()),
        then=lambda _made: redirect(team.address("roster")),
    )


def _limit_requests(request: Request, form: forms.MemberForm) -> None:
    who = str(request.user.pk)
    if form.is_valid() and is_spent(request, "join-team", most=MOST_REQUESTS_PER_DAY, seconds=DAY, who=who):
        form.add_error(None, _("You asked to join many teams today. Try again tomorrow."))
