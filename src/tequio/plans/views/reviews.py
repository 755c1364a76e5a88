"""Drafts under public review: the page that everybody reads, and those of coordination."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import Any

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from tequio.contributions import queries as contributed
from tequio.contributions.models import thread_url
from tequio.contributions.vocab import ANNEX_ON_PAGE, Purpose
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import actions, policies, queries
from tequio.plans.forms.fields import ReasonForm
from tequio.plans.forms.reviews import OpeningForm, ReviewForm, ReviewRulesForm
from tequio.plans.models import ActionPlan, Commitment, PublicReview
from tequio.plans.views.asked import plan_of, sheet_of
from tequio.plans.views.workshop import link_warnings
from tequio.record import queries as record
from tequio.web.forms import posted, question_long_period
from tequio.web.page import page
from tequio.web.templatetags.tequio import day
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def review(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a commitment's draft to everybody, with its deadline and what was said of it."""
    return _review_page(
        request, {"commitment__public_id": public_id, "commitment__plan__jurisdiction": request.jurisdiction}
    )


def plan_review(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a plan's draft to everybody, with its deadline and what was said of it."""
    return _review_page(request, {"plan__public_id": public_id, "plan__jurisdiction": request.jurisdiction})


def open_review(request: Request, public_id: str) -> HttpResponse:
    """Open a commitment's draft to comments, after asking until when."""
    return _opening_page(request, sheet_of(request, public_id))


def open_plan_review(request: Request, public_id: str) -> HttpResponse:
    """Open a plan's draft to comments, after asking until when."""
    return _opening_page(request, plan_of(request, public_id))


def extend_review(request: Request, public_id: str) -> HttpResponse:
    """Take comments for longer, with the reason."""
    found = _changeable_review(request, public_id)
    days = queries.review_days(request.jurisdiction)
    later = max(found.closes_on, clock.today(request.jurisdiction.time_zone)) + timedelta(days=days)
    form = ReviewForm(posted(request), closes_on=later, is_longer=True)
    question_long_period(form, since=clock.today(request.jurisdiction.time_zone), usual=days, after=found.closes_on)
    return answer_form(
        request,
        form,
        partial(actions.extend_review, review=found),
        title=_("Extend the time to comment"),
        lede=_("Comments are now taken until %(day)s.") % {"day": day(found.closes_on)},
        back=Link(found.thing, queries.review_address(found)),
        done=_("The time to comment was extended, and the reason is public."),
    )


def shorten_review(request: Request, public_id: str) -> HttpResponse:
    """Bring the last day to comment forward, with the reason."""
    found, today = _changeable_review(request, public_id), clock.today(request.jurisdiction.time_zone)
    require(policies.can_shorten_review(request.actor, found, on=today))
    earliest = queries.find_earliest_close(found, on=today)
    days = {"day": day(found.closes_on), "first": day(earliest)}
    return answer_form(
        request,
        ReviewForm(posted(request), closes_on=earliest, is_longer=True),
        partial(actions.shorten_review, review=found),
        title=_("Shorten the time to comment"),
        lede=_("Its last day is %(day)s. The earliest that it can be is %(first)s.") % days,
        warnings=[Link(_("Its page will show both days, and your reason."), "")],
        button=_("Shorten it"),
        back=Link(found.thing, queries.review_address(found)),
        done=_("The time to comment was shortened, and the reason is public."),
    )


def withdraw_review(request: Request, public_id: str) -> HttpResponse:
    """Take a draft back from the public, with the reason."""
    found = _changeable_review(request, public_id)
    return answer_form(
        request,
        ReasonForm(posted(request)),
        partial(actions.withdraw_review, review=found),
        title=_("Withdraw the draft “%(title)s” from public view?") % {"title": found.thing},
        lede=_(
            "Nobody outside will see it or its comments. The public record will show that it was under review, and "
            "your reason."
        ),
        button=pgettext("public review", "Withdraw from review"),
        is_danger=True,
        back=Link(found.thing, queries.review_address(found)),
        done=_("The draft is no longer public. The record shows that it was."),
        then=lambda review: redirect(_workshop_url(review.thing)),
    )


def review_rules(request: Request) -> HttpResponse:
    """Set how long a public review lasts here."""
    place = request.jurisdiction
    require(policies.can_manage_plans(request.actor, place))
    return answer_form(
        request,
        ReviewRulesForm(posted(request), initial={"days": queries.review_days(place)}),
        partial(actions.change_review_rules, jurisdiction=place),
        title=_("How long a review lasts here"),
        lede=_(
            "A draft under public review takes everybody’s comments for these days, "
            "unless whoever opens it chooses another day."
        ),
        back=Link(_("Plans"), reverse("tracking:plans", args=[place.slug])),
        done=_("It was saved."),
        then=lambda _rules: redirect("plans:review_rules", place.slug),
    )


def _review_page(request: Request, wanted: dict[str, Any]) -> HttpResponse:
    found = queries.public_reviews().filter(**wanted).first()
    if found is None:
        raise Http404
    thing, address = found.thing, queries.review_address(found)
    if request.path != address:
        return redirect(address, permanent=True)
    today = clock.today(request.jurisdiction.time_zone)
    return page(
        request,
        "plans/review.html",
        review=found,
        thing=thing,
        title=queries.review_title(found),
        lines=queries.review_lede(found) if found.commitment else queries.review_text(found)[0].lines,
        parts=queries.review_form(found),
        is_open=found.is_open(on=today),
        is_final=policies.is_public(thing),
        annex=contributed.begin_annex(thing.urn, most=ANNEX_ON_PAGE),
        comment_url=thread_url(request.jurisdiction, thing.urn, purpose=Purpose.REVIEW),
        may_change=policies.can_change_review(request.actor, found),
        may_shorten=policies.can_shorten_review(request.actor, found, on=today),
        mark=record.about(thing.urn),
    )


def _opening_page(request: Request, thing: ActionPlan | Commitment) -> HttpResponse:
    require(policies.can_open_review(request.actor, thing))
    today = clock.today(request.jurisdiction.time_zone)
    days = queries.review_days(request.jurisdiction)
    rules = Link(_("How long a review lasts here"), reverse("plans:review_rules", args=[request.jurisdiction.slug]))
    form = OpeningForm(posted(request), closes_on=today + timedelta(days=days), today=today)
    question_long_period(form, since=today, usual=days)
    return answer_form(
        request,
        form,
        partial(actions.open_review, thing=thing),
        title=_("Show the draft “%(thing)s” to everybody?") % {"thing": thing},
        lede=_(
            "Anybody can read it as it is now and comment without an account. Each comment is answered in public, and"
            " only then can the final version be published. The opening goes into the public record."
        ),
        warnings=_list_warnings(thing),
        links=[rules],
        button=_("Open the review"),
        back=Link(thing, _workshop_url(thing)),
        done=_("Everybody can read this draft and comment on it now."),
        then=lambda review: redirect(queries.review_address(review)),
    )


def _list_warnings(thing: ActionPlan | Commitment) -> list[Link]:
    if isinstance(thing, ActionPlan):
        return []
    new = queries.newcomers_of(thing)
    names = "; ".join([*(one.name for one in new.institutions), *map(str, new.posts)])
    listed = [Link(_("With it, everybody will see these in the directory: %(names)s.") % {"names": names}, "")]
    return [*_warn_of_empty_sections(thing), *link_warnings(thing), *(listed if names else [])]


def _warn_of_empty_sections(thing: Commitment) -> list[Link]:
    """Say before a draft is shown which of its sections nobody has written."""
    parts = queries.parts_of(thing)
    empty = [f"{part.number}. {part.label}" for part in parts if part.is_empty]
    if not empty:
        return []
    text = ngettext(
        "%(n)s of its %(all)s sections is empty, and everybody would see it so: %(which)s.",
        "%(n)s of its %(all)s sections are empty, and everybody would see them so: %(which)s.",
        len(empty),
    )
    return [Link(text % {"n": len(empty), "all": len(parts), "which": "; ".join(empty)}, _workshop_url(thing))]


def _changeable_review(request: Request, public_id: str) -> PublicReview:
    found = get_object_or_404(queries.public_reviews(), public_id=public_id)
    if queries.place_of(found.thing) != request.jurisdiction:
        raise Http404
    require(policies.can_change_review(request.actor, found))
    return found


def _workshop_url(thing: ActionPlan | Commitment) -> str:
    name = "plans:edit_commitment" if isinstance(thing, Commitment) else "plans:edit_plan"
    return reverse(name, args=[queries.place_of(thing).slug, thing.public_id])
