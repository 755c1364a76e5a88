"""The workshop of a commitment: what is written, what is missing, what comes next; publish, withdraw."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions import queries as contributions
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import actions, checks, policies, queries, sections
from tequio.plans.forms.fields import PublishForm, ReasonForm
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.views.asked import sheet_of
from tequio.plans.views.beside import pieces_beside
from tequio.plans.views.plain import answer_plain_form
from tequio.plans.vocab import State
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def edit_commitment(request: Request, public_id: str) -> HttpResponse:
    """Show where each section stands and what comes next."""
    found = _editable_sheet(request, public_id)
    context = _describe_standing(request, found)
    if found.template.is_plain:
        return answer_plain_form(request, found.plan, found, **context)
    parts = queries.parts_of(found)
    return page(
        request,
        "plans/workshop.html",
        commitment=found,
        rows=[{"part": part, "url": section_url(found, part.key)} for part in parts],
        done=sum(part.state == "filled" for part in parts),
        following=next_step(found, [row["check"] for row in context["blocking"]]),
        may_accept=policies.can_accept_limit(request.actor, found),
        **context,
    )


def _describe_standing(request: Request, found: Commitment) -> dict[str, Any]:
    """Return what stands around any form: its doubts, what its document left over, and the ways to publish it."""
    documents = queries.documents_open_to(request.actor, request.jurisdiction)
    return _split_checks(found) | {
        "may_publish": policies.can_publish_commitment(request.actor, found),
        "may_delete": policies.can_delete_draft(request.actor, found),
        "review_url": review_url(found),
        "beside": pieces_beside(found),
        "documents": documents.filter(commitments=found).defer("body"),
    }


def accept_limit(request: Request, public_id: str, key: str) -> HttpResponse:
    """Accept a text above the form's limit, with a reason."""
    found = _editable_sheet(request, public_id)
    require(policies.can_accept_limit(request.actor, found))
    part = next((one for one in queries.parts_of(found) if one.key == key and one.is_over), None)
    if part is None:
        raise Http404
    form = ReasonForm(posted(request))
    if form.is_valid():
        with form.showing_refusals():
            actions.accept_limit(
                commitment=found, key=key, reason=form.cleaned_data["reason"], actor=request.actor, at=now()
            )
            messages.success(request, _("Accepted as it stands: the reason will be published with the text."))
            return redirect("plans:edit_commitment", request.jurisdiction.slug, public_id)
    return page(request, "plans/limit.html", form=form, commitment=found, part=part)


def publish_commitment(request: Request, public_id: str) -> HttpResponse:
    """Show the form as everybody will see it, and publish it after asking."""
    found = sheet_of(request, public_id)
    require(policies.can_publish_commitment(request.actor, found))
    form = _publish_form(request, found)
    if form.is_valid():
        with form.showing_refusals():
            actions.publish_commitment(commitment=found, **form.cleaned_data, actor=request.actor, at=now())
            messages.success(
                request, _("The commitment is public now. Its milestones and weights change only by an amendment.")
            )
            return redirect(found)
    return page(
        request,
        "plans/publish.html",
        form=form,
        commitment=found,
        parts=queries.parts_of(found),
        **_split_checks(found),
        gaps=queries.gaps_of(request.jurisdiction, [found], now()),
        newcomers=queries.newcomers_of(found),
        since=queries.public_since(found),
    )


def withdraw_commitment(request: Request, public_id: str) -> HttpResponse:
    """Withdraw a commitment, after asking why."""
    found = sheet_of(request, public_id)
    require(policies.can_publish_commitment(request.actor, found))
    return answer_form(
        request,
        ReasonForm(posted(request)),
        partial(actions.withdraw_commitment, commitment=found),
        title=_("Withdraw “%(title)s” from public view?") % {"title": found.title},
        lede=_(
            "Nobody outside will see its text, milestones or evidence. The public record will show that it was "
            "public, and your reason."
        ),
        warnings=_warn_of_unanswered(found),
        button=_("Withdraw"),
        is_danger=True,
        back=Link(found.title, reverse("plans:edit_commitment", args=[request.jurisdiction.slug, public_id])),
        done=_("The commitment is no longer public. The record keeps what was stated."),
    )


def _warn_of_unanswered(found: Commitment) -> list[Link]:
    waiting = contributions.count_talk(found.urn)[1]
    said = ngettext(
        "%(n)s question or comment has no answer. It leaves the to-do lists until this is published again.",
        "%(n)s questions or comments have no answer. They leave the to-do lists until this is published again.",
        waiting,
    )
    return [Link(said % {"n": waiting}, found.get_absolute_url())] if waiting else []


def _split_checks(found: Commitment) -> dict[str, Any]:
    """Return what stands in the way of publishing, and what deserves a second look, each with where it is mended."""
    made = checks.check_commitment(found)
    return {
        "blocking": [{"check": one, "url": section_url(found, one.key)} for one in made if one.is_blocking],
        "doubts": [{"check": one, "url": node_url(found, one)} for one in made if not one.is_blocking],
    }


def _publish_form(request: Request, found: Commitment) -> PublishForm:
    asked = found.template.section("approval") or {}
    return PublishForm(
        posted(request),
        is_needed=found.state == State.WITHDRAWN,
        is_approval_needed=bool(asked.get("on_publishing")),
        approval=found.approval,
        is_strict=checks.is_strict(found),
    )


def overview_url(commitment: Commitment) -> str:
    """Return the page that shows where each section stands."""
    return reverse("plans:edit_commitment", args=[commitment.plan.jurisdiction.slug, commitment.public_id])


def section_url(commitment: Commitment, key: str) -> str:
    """Return the place where a section is written."""
    place = [commitment.plan.jurisdiction.slug, commitment.public_id]
    if commitment.template.is_plain and commitment.template.section(key):
        return f"{overview_url(commitment)}#{key}"
    if key in sections.TREES:
        return reverse("plans:tree", args=place)
    return reverse("plans:edit_section", args=[*place, key]) + f"#{key}"


def node_url(commitment: Commitment, check: checks.Check) -> str:
    """Return the page where a doubt is mended."""
    if check.milestone is None or commitment.template.is_plain:
        return section_url(commitment, check.key)
    place = [commitment.plan.jurisdiction.slug, commitment.public_id]
    return reverse("plans:edit_node", args=[*place, "hito", check.milestone.pk])


def link_warnings(commitment: Commitment) -> list[Link]:
    """Return what is told before a draft becomes public, each with the place where it is mended."""
    return [
        Link(f"{one.milestone.short}: {one.sentence}" if one.milestone else one.sentence, node_url(commitment, one))
        for one in checks.find_warnings(commitment)
    ]


def review_url(thing: ActionPlan | Commitment) -> str:
    """Return the page of the draft under public review; empty where there is none."""
    review = queries.review_of(thing)
    return queries.review_address(review) if review else ""


def next_step(commitment: Commitment, blocking: list[checks.Check]) -> dict[str, Any] | None:
    """Return the section to go on with: the first that stands in the way, in the order of the form."""
    order = [section["key"] for section in commitment.template.sections]
    waiting = sorted(blocking, key=lambda check: order.index(check.key) if check.key in order else len(order))
    if not waiting:
        return None
    return {"sentence": waiting[0].sentence, "url": section_url(commitment, waiting[0].key)}


def _editable_sheet(request: Request, public_id: str) -> Commitment:
    found = sheet_of(request, public_id)
    require(policies.can_edit_commitment(request.actor, found))
    return found
