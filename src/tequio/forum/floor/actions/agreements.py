"""What a body decides or takes note of."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.forum.floor import events, queries
from tequio.forum.floor.actions._log import Pen, take_pen, take_words
from tequio.forum.floor.models import Agreement, Step, Vote
from tequio.forum.floor.policies import can_run_session
from tequio.forum.floor.vocab import AgreementKind, StepKind
from tequio.forum.sessions.models import Paper, Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit import ordinal
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.record.actions import record

_VALUES = ("text", "item", "responsible", "due_on", "observations_until")


@transaction.atomic
def take_agreement(
    *,
    values: Mapping[str, Any],
    vote: Vote | None = None,
    cites: Collection[Agreement] = (),
    papers: Collection[Paper] = (),
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Note the next agreement: a decision rests on a vote that approved, and an informative one on none.

    `values` has its text, and may have kind, item, responsible, due_on and observations_until.
    """
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.AGREEMENT):
        return done
    pen.expect(SessionState.OPEN)
    taken = [one.agreement.number for one in pen.floor.of_kind(StepKind.AGREEMENT) if one.agreement]
    if (number := max(taken, default=0) + 1) > ordinal.MOST:
        raise Refused(None, _("A session holds at most %(most)s agreements.") % {"most": ordinal.MOST})
    kind = values.get("kind") or (AgreementKind.DECISION if vote else AgreementKind.INFORMATIVE)
    vote = _check_vote(pen, kind, vote)
    agreement = Agreement(session=pen.session, key=pen.key, number=number, kind=str(kind), vote=vote)
    item = values.get("item") or pen.choose_item(vote.item if vote else None)
    _fill_agreement(pen, agreement, {**values, "item": item}, cites, papers)
    step = pen.write(StepKind.AGREEMENT, agreement=agreement, item=agreement.item)
    record(events.AgreementTaken(**pen.names, **_cite_agreement(agreement)), actor=actor, at=at)
    return step


@transaction.atomic
def correct_agreement(
    *,
    agreement: Agreement,
    values: Mapping[str, Any] | None = None,
    cites: Collection[Agreement] | None = None,
    papers: Collection[Paper] | None = None,
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Correct an agreement until the act is frozen; the step keeps its earlier words. What is left out stays."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.CORRECTION):
        return done
    pen.expect(SessionState.OPEN, SessionState.SUSPENDED, SessionState.CLOSED)
    agreement = reload_row(Agreement.objects, pen.own("agreement", agreement).pk)
    if agreement.is_struck:
        raise Refused(None, _("This agreement was struck out."))
    words, before = agreement.text, (_cite_agreement(agreement), agreement.item_id)
    _fill_agreement(pen, agreement, values or {}, cites, papers)
    if ((cited := _cite_agreement(agreement)), agreement.item_id) == before:
        return [one for one in pen.floor.steps if one.agreement_id == agreement.pk][-1]
    step = pen.write(StepKind.CORRECTION, agreement=agreement, item=agreement.item, text=words)
    record(events.AgreementCorrected(**pen.names, **cited), actor=actor, at=at)
    return step


def _check_vote(pen: Pen, kind: str, vote: Vote | None) -> Vote | None:
    if kind == AgreementKind.INFORMATIVE and vote is None:
        return None
    if kind != AgreementKind.DECISION:
        raise Refused("kind", _("An informative agreement has no vote."))
    for one in pen.floor.votes:
        if vote and one.pk == vote.pk and one.is_approved:
            return one
    raise Refused("vote", _("A decision needs a vote that approved it: take the vote first."))


def _fill_agreement(
    pen: Pen,
    agreement: Agreement,
    values: Mapping[str, Any],
    cites: Collection[Agreement] | None,
    papers: Collection[Paper] | None,
) -> None:
    for name in set(_VALUES) & set(values):
        setattr(agreement, name, values[name])
    agreement.text = take_words("text", agreement.text or "")
    pen.own("item", agreement.item)
    place = pen.session.jurisdiction
    for name in ("due_on", "observations_until"):
        if (day := getattr(agreement, name)) and day < place.day_of(pen.session.starts_at):
            raise Refused(name, _("That day is before the session."))
    if agreement.due_on and not agreement.responsible:
        raise Refused("responsible", _("Say who is responsible for doing it by that day."))
    if agreement.responsible and not agreement.responsible.is_listed:
        raise Refused("responsible", _("That institution is not public yet."))
    agreement.save()
    if cites is not None:
        allowed = Agreement.objects.standing().filter(session__body__jurisdiction=place).exclude(pk=agreement.pk)
        if allowed.filter(pk__in=[one.pk for one in cites]).count() != len(set(cites)):
            raise Refused("cites", _("An agreement can only cite other agreements of this government."))
        agreement.cites.set(cites)
    if papers is not None:
        agreement.papers.set([pen.own("papers", one) for one in papers])


def _cite_agreement(agreement: Agreement) -> dict[str, Any]:
    return {"agreement": agreement.urn, "number": agreement.number, "text": queries.write_agreement(agreement)[1]}
