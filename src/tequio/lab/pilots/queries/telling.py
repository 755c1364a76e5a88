"""What the desk and the pages of plans say of pilots, and what a pilot may become."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.evidence.vocab import EvidenceKind
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH
from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.cache import keep_if_any
from tequio.kit.duty import Duty
from tequio.kit.prepared import prepared
from tequio.kit.route import address_of
from tequio.lab.models import Work
from tequio.lab.pilots.models import Handover, PilotWork, Prototype
from tequio.lab.pilots.vocab import RECEIVERS, Answer
from tequio.lab.programme.models import Programme
from tequio.lab.queries import published_works
from tequio.lab.vocab import State
from tequio.people.models import Tenure
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, institution_and_merged
from tequio.plans.models import Commitment, Milestone, Party, Share
from tequio.plans.queries import commitments_visible_to
from tequio.tracking import queries as tracking
from tequio.tracking.vocab import Status


def list_handover_duties(officer: Officer, _at: datetime) -> list[Duty]:
    """Return the offers that an institution has not answered, and what it adopted and is in no public plan yet."""
    if officer.role not in RECEIVERS:
        return []
    own = (
        published_works(Handover)
        .filter(Handover.answered_by([officer.office.institution]))
        .exclude(answer=Answer.DECLINED)
    )
    return [_describe_duty(one) for one in keep_if_any(own) if one.pilot.is_running and not one.is_promised]


def _describe_duty(one: Handover) -> Duty:
    url, about, kind = one.get_absolute_url(), one.pilot.title, str(one.PLURAL)
    if one.answer:
        return Duty(f"{one.urn}:plan", kind, _("Add the pilot you adopted to a plan"), url, about=about)
    what = _("Answer whether your institution adopts a pilot")
    return Duty(f"{one.urn}:answer", kind, what, url, one.answer_by, about, is_awaited=True)


def receivers_of(handover: Handover, on: date) -> QuerySet[Tenure]:
    """Return who answers for the institution of a hand-over on a day."""
    return Tenure.objects.in_force(on=on).filter(office__institution=handover.answerer.pk, office__role__in=RECEIVERS)


@prepared
def _select_ties(commitment: int) -> QuerySet[Any, Any]:
    adopted = Handover.objects.filter(commitment=commitment, pilot__state=State.PUBLISHED)
    programmes = Programme.objects.filter(commitment=commitment, state=State.PUBLISHED)
    found = Work.objects.filter(Q(pk__in=adopted.values("pk")) | Q(pk__in=programmes.values("pk")))
    page = (Coalesce(f"as_handover__pilot__{name}", name) for name in ("title", "public_id"))
    return found.order_by("pk").values_list("kind", "as_handover__became", "as_handover__milestone", *page)


def lead_to_lab(promise: Commitment | Milestone, _actor: Actor, _at: datetime) -> list[Aspect]:
    """Lead from a commitment to its programme, and from it or a milestone to the pilots that it takes up; one query."""
    whole, cards = promise if isinstance(promise, Commitment) else promise.commitment, []
    for kind, became, milestone, title, public_id in _select_ties(whole.pk):
        url = address_of("lab:work", whole.plan.jurisdiction.slug, public_id)
        if kind == Programme.NOUN and promise is whole:
            cards.append(Aspect(_("Its programme in the lab"), title, url))
        elif became == promise.urn or (milestone and promise is whole):
            cards.append(Aspect(_("It takes up a pilot of the lab"), title, url))
    return cards


def is_named_in_plans(actor: Actor) -> bool:
    """Tell whether some public commitment concerns an office; one query. Without any, it can prove no milestone."""
    if not isinstance(actor, Officer):
        return False
    own, place = Q(institution__in=institution_and_merged(actor.institution_id)), actor.jurisdiction_id
    shares = Share.objects.filter(own | Q(institution=None, jurisdiction=place))
    named = Q(commitment__in=Party.objects.filter(own).values("commitment")) | Q(
        commitment__in=shares.values("commitment")
    )
    if coordinates(actor, place):
        named |= Q(commitment__plan__jurisdiction=place)
    return tracking.public_milestones().filter(named).exists()


def commitments_to_grow(handover: Handover, actor: Actor) -> QuerySet[Commitment]:
    """Return the commitments that can take a hand-over as a new milestone: those that are not published."""
    found = commitments_visible_to(actor).filter(plan__jurisdiction=handover.jurisdiction_id)
    return found.exclude(state=State.PUBLISHED)


def milestones_to_join(handover: Handover) -> QuerySet[Milestone]:
    """Return the unfinished public milestones of the commitments that name the institution of a hand-over."""
    body = handover.answerer.pk
    named = Commitment.objects.filter(Q(parties__institution=body) | Q(parties__institution__merged_into=body))
    found = tracking.public_milestones().filter(
        commitment__in=named, commitment__plan__jurisdiction=handover.jurisdiction_id
    )
    return found.exclude(standing__status=Status.FINISHED).order_by("commitment_id", "order", "pk")


def describe_proof(work: PilotWork) -> dict[str, Any]:
    """Return how `tracking` takes a prototype or a report as evidence: by its page."""
    return {
        "kind": (EvidenceKind.PROTOTYPE if isinstance(work, Prototype) else EvidenceKind.RESULTS_REPORT).value,
        "title": Truncator(work.title).chars(TITLE_LENGTH),
        "credit": Truncator(work.pilot.team.title).chars(CREDIT_LENGTH),
        "url": settings.BASE_URL + work.get_absolute_url(),
    }
