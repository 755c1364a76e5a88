"""Asking for data, supporting that, and answering it. The words of whoever asks are a contribution."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import cast

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import events, policies, queries
from tequio.catalogue.inventory.actions.lines import WORKFLOW
from tequio.catalogue.inventory.models import Holding, Support, Want
from tequio.catalogue.inventory.vocab import LONGEST_TEXT, LONGEST_WANT, RULINGS, Outcome
from tequio.catalogue.models import Dataset
from tequio.catalogue.vocab import State
from tequio.contributions import actions as contributions
from tequio.contributions.vocab import Kind
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import length, tidy
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import Officer, Visitor
from tequio.record.actions import audit, record


@transaction.atomic
def want_data(
    *,
    jurisdiction: Jurisdiction,
    title: str,
    purpose: str = "",
    institution: Institution | None = None,
    email: str = "",
    actor: Actor,
    at: datetime,
) -> tuple[Want, str]:
    """Ask for data; return the want with the secret of its contribution's private link, which nobody keeps."""
    require(policies.can_want_data(actor, jurisdiction))
    title = " ".join(tidy(title).split())
    if not 0 < length(title) <= LONGEST_WANT:
        raise Refused("title", _("Say which data, in up to %(most)s characters.") % {"most": LONGEST_WANT})
    _check_institution(institution, jurisdiction)
    want = Want.objects.create(jurisdiction=jurisdiction, institution=institution, created_at=at)
    text = f"{title}\n\n{purpose}"
    want.contribution, token = contributions.submit_contribution(
        thing=want.urn, jurisdiction=jurisdiction, kind=Kind.PROPOSAL, text=text, email=email, actor=actor, at=at
    )
    want.save(update_fields=["contribution"])
    body, said = institution.urn if institution else None, want.contribution.urn
    fact = events.WantOpened(tenant=jurisdiction.urn, subject=want.urn, institution=body, contribution=said)
    record(fact, actor=actor, at=at)
    return want, token


@transaction.atomic
def support_want(*, want: Want, supporter: Sequence[str], is_given: bool = True, actor: Actor, at: datetime) -> None:
    """Support a want, or take that back; once more changes nothing.

    `supporter` are the names that somebody goes by, the most lasting first: an account, a browser. None is kept.
    """
    want = _lock_want(want)
    if is_given:
        require(policies.can_support_want(actor, want))
    keys = queries.support_keys(want, supporter)
    given = Support.objects.filter(key__in=keys)
    if given.exists() == is_given:
        return
    if is_given:
        Support.objects.create(want=want, key=keys[0])
    else:
        given.delete()
    trace = events.SupportCounted(tenant=want.jurisdiction.urn, subject=want.urn, is_given=is_given)
    audit(trace, actor=Visitor(), at=at)


@transaction.atomic
def address_want(*, want: Want, institution: Institution, actor: Actor, at: datetime) -> Want:
    """Say which institution answers a want; the same again changes nothing."""
    want = _lock_want(want)
    require(policies.can_address_want(actor, want))
    _check_institution(institution, want.jurisdiction)
    if want.institution_id == institution.pk:
        return want
    want.institution = institution
    want.save(update_fields=["institution"])
    fact = events.WantAddressed(tenant=want.jurisdiction.urn, subject=want.urn, institution=institution.urn)
    record(fact, actor=actor, at=at)
    return want


@transaction.atomic
def answer_want(
    *,
    want: Want,
    outcome: str,
    text: str,
    promised_on: date | None = None,
    dataset: Dataset | None = None,
    actor: Actor,
    at: datetime,
) -> Want:
    """Say what becomes of some wanted data, and why; the same again changes nothing.

    What will be opened needs its day, and what is open its dataset. Whoever asked is answered by the same words; the
    line of an inventory learns of its dataset.
    """
    if want.holding_id:  # before the want, as whoever corrects it locks them
        lock_row(Holding.objects, want.holding_id)
    want = _lock_want(want)
    require(policies.can_answer_want(actor, want))
    said = (outcome, tidy(text), promised_on, dataset)
    if said == (want.outcome, want.answer, want.promised_on, want.dataset):
        return want
    want.outcome, want.answer, want.promised_on, want.dataset = said
    _check_answer(want, want.jurisdiction.day_of(at))
    want.office, want.answered_at = cast(Officer, actor).office, at
    want.save()
    for point in want.contribution.points.all() if want.contribution else ():
        contributions.answer_point(point=point, ruling=RULINGS[Outcome(outcome)], text=want.answer, actor=actor, at=at)
    if want.holding and dataset:
        values = {"exists": True, "dataset": dataset}
        WORKFLOW.change(item=want.holding, values=values, reason=want.answer, actor=actor, at=at)
    fact = events.WantAnswered(
        tenant=want.jurisdiction.urn,
        subject=want.urn,
        outcome=outcome,
        promised_on=promised_on,
        dataset=dataset.urn if dataset else None,
        answer=hash_text(want.answer),
    )
    record(fact, actor=actor, at=at)
    return want


def _lock_want(want: Want) -> Want:
    return lock_row(Want.objects, want.pk)


def _check_institution(institution: Institution | None, place: Jurisdiction) -> None:
    if institution and not (institution.jurisdiction_id == place.pk and institution.is_listed):
        raise Refused("institution", _("Choose an institution from this government's directory."))


def _check_answer(want: Want, today: date) -> None:
    if want.outcome not in Outcome.values:
        raise Refused("outcome", _("Choose what is decided about it."))
    if not 0 < length(want.answer) <= LONGEST_TEXT:
        raise Refused("text", _("Give the reasons, in up to %(most)s characters.") % {"most": LONGEST_TEXT})
    if want.outcome == Outcome.WILL_OPEN and (want.promised_on is None or want.promised_on < today):
        raise Refused("promised_on", _("Say by what date they will be open: today or later."))
    dataset = want.dataset
    is_open = dataset and dataset.state == State.PUBLISHED and dataset.jurisdiction_id == want.jurisdiction_id
    if want.outcome == Outcome.OPENED and not is_open:
        raise Refused("dataset", _("Choose one of this government's published datasets."))
    for name, outcome in (("promised_on", Outcome.WILL_OPEN), ("dataset", Outcome.OPENED)):
        if getattr(want, name) and want.outcome != outcome:
            raise Refused(name, _("This does not go with the answer that you chose."))
