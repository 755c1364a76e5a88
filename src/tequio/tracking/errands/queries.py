"""Reads of shared tasks."""

from __future__ import annotations

from datetime import datetime

from django.db.models import F, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.articles import fill_sentence
from tequio.kit.cache import keep_if_any
from tequio.kit.duty import Duty
from tequio.people.queries import Officer, institution_and_merged
from tequio.plans.models import Milestone
from tequio.tracking.errands.models import Errand
from tequio.tracking.queries.answering import open_milestones


def errands_of(milestone: Milestone) -> QuerySet[Errand]:
    """Return the tasks of a milestone, the open ones first."""
    offices = ("asked_by__institution", "asked_by__role", "closed_by__institution", "closed_by__role")
    return (
        Errand.objects.filter(milestone=milestone)
        .select_related("milestone__commitment__plan__jurisdiction", *offices)
        .prefetch_related("institutions")
        .order_by(F("closed_at").asc(nulls_first=True), "due_on", "pk")
    )


def shares_errand(actor: Officer, errand: Errand) -> bool:
    """Tell whether a task was asked of an office's institution."""
    return any(one.current_id == actor.institution_id for one in errand.institutions.all())


def errand_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return the tasks that wait for an office's institution."""
    del at
    own = Errand.objects.filter(institutions__in=institution_and_merged(actor.institution_id), closed_at=None)
    found = keep_if_any(own).filter(open_milestones("milestone__"))
    rows = found.select_related("milestone__commitment__plan__jurisdiction", "asked_by__institution")
    return [
        Duty(
            uid=f"{one.urn}#do",
            kind="errand",
            what=fill_sentence(_("%(text)s (asked by %(who)s)"), {"text": one.text, "who": one.asked_by.institution}),
            url=errands_url(one.milestone),
            due=one.due_on,
            about=one.milestone.short,
            step=_("Say what was done"),
            is_awaited=one.asked_by.institution_id != actor.institution_id,
        )
        for one in rows.distinct()
    ]


def errands_url(milestone: Milestone) -> str:
    """Return the page of a milestone's shared tasks."""
    place = milestone.commitment.plan.jurisdiction.slug
    return reverse("tracking:errands", args=[place, milestone.public_id, milestone.slug])
