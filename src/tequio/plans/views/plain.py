"""The plain form: one page to add a commitment, and the same to change it. And which form a place uses."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.plans import actions, policies, queries
from tequio.plans.forms.plain import FormRulesForm, PlainForm
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.views.asked import directory_of
from tequio.plans.vocab import PLAIN
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def answer_plain_form(
    request: Request,
    plan: ActionPlan,
    commitment: Commitment | None = None,
    author: Institution | None = None,
    **context: Any,
) -> HttpResponse:
    """Show the page of a plain commitment, new or saved, and save it."""
    form = PlainForm(posted(request), commitment=commitment, directory=directory_of(request))
    if form.can_save():
        with form.showing_refusals():
            saved = actions.save_plain_commitment(
                plan=plan, commitment=commitment, author=author, **form.arguments, actor=request.actor, at=now()
            )
            messages.success(request, _("“%(title)s” was saved.") % {"title": saved.title})
            return redirect(_url_after_saving(request, saved))
    if form.is_conflict and commitment:
        form.ask_again(revision=str(commitment.revision))
    status = 409 if form.is_conflict else 422 if form.is_bound and not form.more else 200
    return page(request, "plans/plain.html", status=status, form=form, plan=plan, commitment=commitment, **context)


def _url_after_saving(request: Request, saved: Commitment) -> str:
    place = request.jurisdiction.slug
    if "another" in request.POST:
        return reverse("plans:draft_commitment", args=[place, saved.plan.public_id]) + f"?ficha={PLAIN}"
    if not policies.can_edit_commitment(request.actor, saved):  # a liaison who named another institution instead
        return saved.plan.get_absolute_url()
    return reverse("plans:edit_commitment", args=[place, saved.public_id])


def form_rules(request: Request) -> HttpResponse:
    """Set the form of new commitments here, and whether the place is strict."""
    place = request.jurisdiction
    require(policies.can_manage_plans(request.actor, place))
    rules = queries.form_rules_of(place)
    initial = {"default_form": rules.default_form, "is_strict": rules.is_strict}
    return answer_form(
        request,
        FormRulesForm(posted(request), templates=queries.templates(), initial=initial),
        partial(actions.change_form_rules, jurisdiction=place),
        title=_("How commitments are written here"),
        lede=_("The other forms stay on offer, and commitments that exist keep theirs."),
        links=[Link(_("Who approves an amendment"), reverse("plans:amendment_rule", args=[place.slug]))],
        back=Link(_("Plans"), reverse("tracking:plans", args=[place.slug])),
        done=_("It was saved."),
        then=lambda _rules: redirect("plans:form_rules", place.slug),
    )
