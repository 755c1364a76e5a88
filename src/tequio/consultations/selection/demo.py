"""How the demo tells a selection committee."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.utils import translation

from tequio.consultations.selection import actions, queries
from tequio.consultations.selection.models import Committee
from tequio.consultations.selection.vocab import DEFAULT_CRITERIA
from tequio.plans.models import ActionPlan


def tell_committee(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Seat a committee with the usual criteria, and type in the dossiers."""
    call = plan.jurisdiction.consultations.get(title=told["call"])
    with translation.override("es"):
        names = [str(one) for one in DEFAULT_CRITERIA]
    seats = list(queries.offer_seats(plan.jurisdiction).filter(title__in=told["seats"]))
    criteria = list(zip(names, told["weights"], strict=True))
    actions.seat_committee(consultation=call, seats=seats, criteria=criteria, places=told["places"], **who)
    for number, said in told["dossiers"].items():
        statements = dict(zip(names, said, strict=True))
        actions.file_dossier(proposal=call.proposals.get(number=number), statements=statements, **who)


def tell_marks(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Score some proposals: a digit for each criterion."""
    committee = _find_committee(plan, told)
    for number, digits in told["marks"].items():
        marks = dict(zip(committee.names, map(int, digits), strict=True))
        actions.score_proposal(proposal=committee.consultation.proposals.get(number=number), marks=marks, **who)


def tell_ruling(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish the ruling."""
    actions.publish_ruling(committee=_find_committee(plan, told), reasons=told["reasons"], **who)


def _find_committee(plan: ActionPlan, told: Mapping[str, Any]) -> Committee:
    return queries.committees().get(consultation__jurisdiction=plan.jurisdiction, consultation__title=told["call"])


TELLERS = {"committee": tell_committee, "committee_marks": tell_marks, "committee_ruling": tell_ruling}
