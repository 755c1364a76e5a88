"""What of the rooms below waits for a body's approval, and which agreement gave it."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from datetime import datetime

from django.db.models import Min, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.consultations.cocreation.models import Origin
from tequio.forum.approvals.vocab import APPROVABLE, OF_AXIS, OF_PLAN, STEERING
from tequio.forum.floor.models import Agreement
from tequio.forum.floor.vocab import AgreementKind, VotePurpose, VoteResult
from tequio.forum.models import Body
from tequio.forum.sessions.queries import Matter
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.events import TableCorrected, TablePublished, TableRemoved
from tequio.gatherings.vocab import Kind
from tequio.gatherings.vocab import State as GatheringState
from tequio.kit.approval import Approval
from tequio.kit.days import write_day
from tequio.kit.part import keep_used
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.plans.models import Commitment, Publication
from tequio.plans.queries import public_amendments, public_reviews, review_address, review_title
from tequio.plans.vocab import AmendmentState, State
from tequio.record import queries as record
from tequio.tracking.formats.models import ObservationWindow
from tequio.tracking.formats.queries import windows_to_decide

_TABLE_FACTS = [one.name for one in (TablePublished, TableCorrected, TableRemoved)]


def list_unapproved(body: Body, at: datetime) -> list[Matter]:
    """Return the plans, formats, documents of workshops and mechanisms that a session at an instant could approve."""
    if body.kind not in STEERING:
        return []
    place = body.jurisdiction
    found = [*_find_workshops(place), *_find_mechanisms(place, at), *_find_formats(place, at), *_find_plans(place, at)]
    found = keep_used([*found, *_find_amendments(place)])
    approved = set(select_approving([one.urn for one in found]).values_list("item__matter", flat=True))
    return [one for one in found if one.urn not in approved]


def is_approvable(matter: str) -> bool:
    """Tell whether a decision on the point of a matter may count as its approval."""
    return matter.startswith(tuple(record.urn(kind, "") for kind in APPROVABLE))


def list_approvals(urn: str) -> list[Approval]:
    """Return the last approval of a thing. The mechanisms of an axis have that of their plan or their workshop."""
    named = parse(urn)
    found = select_approving(_name_wholes(named.id) if named.kind == OF_AXIS else [urn])
    newest = found.annotate(noted_at=Min("steps__noted_at")).order_by("-session__starts_at", "-number")
    agreement = newest.select_related("session__body__jurisdiction").first()
    if agreement is None:
        return []
    session = agreement.session
    said = {
        "session": session.name,
        "body": session.body,
        "ordinal": agreement.ordinal,
        "day": write_day(session.on),
    }
    sentence = _("Approved in the %(session)s (%(body)s, %(day)s), agreement %(ordinal)s.") % said
    if _has_changed(urn, agreement.noted_at):
        sentence = _("%(approved)s It was changed afterwards.") % {"approved": sentence}
    cite = _("%(session)s (%(day)s), agreement %(ordinal)s") % said
    return [Approval(cite, sentence, agreement.get_absolute_url(), session.on)]


def select_approving(urns: Collection[str]) -> QuerySet[Agreement]:
    """Return the decisions whose vote was on some matters themselves; one that opens observations approves none."""
    return Agreement.objects.standing().filter(
        item__matter__in=urns,
        kind=AgreementKind.DECISION,
        observations_until=None,
        vote__result=VoteResult.APPROVED,
        vote__purpose=VotePurpose.MATTER,
        vote__is_struck=False,
    )


def _find_formats(place: Jurisdiction, at: datetime) -> Iterator[Matter]:
    for window in windows_to_decide(place, at=at):
        format = window.format
        if format.is_public and window.is_over(on=place.day_of(at)):
            text = _("Observations received until %(day)s on “%(title)s”, and its approval if it is so decided")
            said = {"day": write_day(window.closes_on), "title": format}
            yield Matter(format.urn, text % said, format.get_absolute_url(), str(format))


def _find_plans(place: Jurisdiction, at: datetime) -> Iterator[Matter]:
    """Yield the drafts of plans whose last public review is over."""
    reviews = public_reviews().filter(plan__jurisdiction=place, plan__state=State.DRAFT)
    for review in {one.plan_id: one for one in reviews.reverse()}.values():
        if review.closes_on < place.day_of(at):
            title = review_title(review)
            text = _("Endorsement of “%(title)s”, after its public review") % {"title": title}
            yield Matter(review.thing.urn, text, review_address(review), title)


def _find_amendments(place: Jurisdiction) -> Iterator[Matter]:
    for one in public_amendments().filter(commitment__plan__jurisdiction=place, state=AmendmentState.WAITING):
        text = _("Amendment of the commitment “%(title)s”: %(what)s") % {"title": one.commitment, "what": one}
        yield Matter(one.urn, text, one.get_absolute_url(), text)


def _find_workshops(place: Jurisdiction) -> Iterator[Matter]:
    held = Gathering.objects.filter(jurisdiction=place, kind=Kind.FUTURE, state=GatheringState.REPORTED)
    for one in held.filter(tables__is_public=True).distinct():
        text = _("Approval of the single document of “%(title)s”") % {"title": one.title}
        url = reverse("gatherings:consolidated", args=[place.slug, one.public_id])
        yield Matter(one.urn, text, url, _("What the working tables concluded"))


def _find_mechanisms(place: Jurisdiction, at: datetime) -> Iterator[Matter]:
    """Yield those of each running plan, unless the document of a workshop holds them."""
    axes = Commitment.objects.filter(plan__jurisdiction=place, state=State.PUBLISHED, plan__state=State.PUBLISHED)
    axes = axes.filter(plan__in=place.plans.not_ended(place.day_of(at))).exclude(mechanisms=None)
    axes = axes.exclude(gathering_origins__gathering__kind=Kind.FUTURE).select_related("plan__jurisdiction")
    for plan in dict.fromkeys(one.plan for one in axes):
        text = _("Approval of the monitoring mechanisms of “%(title)s”") % {"title": plan.name}
        yield Matter(record.urn(OF_PLAN, plan.public_id), text, plan.get_absolute_url(), plan.name)


def _name_wholes(axis: str) -> list[str]:
    plans = Commitment.objects.filter(public_id=axis).values_list("plan__public_id", flat=True)
    origins = Origin.objects.filter(commitment__public_id=axis, gathering__kind=Kind.FUTURE).select_related("gathering")
    return [*(record.urn(OF_PLAN, one) for one in plans), *(one.gathering.urn for one in origins)]


def _has_changed(urn: str, since: datetime) -> bool:
    """Tell whether a thing says something else than when its approval was noted."""
    named = parse(urn)
    if named.kind == OF_AXIS:
        versions = Publication.objects.filter(commitment__public_id=named.id).order_by("-number")
        then, now = (_read_mechanisms(one.first()) for one in (versions.filter(at__lte=since), versions))
        return then != now
    if named.kind == "gathering":
        return record.feed().filter(subject=urn, type__in=_TABLE_FACTS, at__gt=since).exists()
    return ObservationWindow.objects.filter(format__public_id=named.id, at__gt=since).exists()


def _read_mechanisms(version: Publication | None) -> object:
    return json.loads(version.document).get("mechanisms") if version else None
