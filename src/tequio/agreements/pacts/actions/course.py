"""The course of an agreement: to signature and back, in force, delivered, reminded of, ended."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.agreements.pacts import events, papers, policies
from tequio.agreements.pacts.actions._holding import lock_numbers, lock_pact, trace_work
from tequio.agreements.pacts.models import Pact, PactParty, PromisedDataset
from tequio.agreements.pacts.queries import owing, reading
from tequio.agreements.pacts.queries.telling import write_pact_text
from tequio.agreements.pacts.vocab import PactState
from tequio.catalogue.models import Dataset
from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.models import Instrument
from tequio.formalities.signing.vocab import InstrumentState
from tequio.jobs.actions import queue_letter
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.people.actions import Workflow
from tequio.record.actions import audit, record
from tequio.web.letters import write_letter


class PactWorkflow(Workflow[Pact]):
    """How a signed agreement is put in force, or a proposal deleted. It is not withdrawn, but amended or ended."""

    model = Pact
    drafted, deleted, published = events.PactPrepared, events.PactDeleted, events.PactEnacted

    def can_keep(self, actor: Actor, item: Pact) -> Decision:
        return policies.can_keep_pacts(actor, item.jurisdiction_id)

    def can_change(self, actor: Actor, item: Pact) -> Decision:
        return policies.can_change_pact(actor, item)

    def can_publish(self, actor: Actor, item: Pact) -> Decision:
        return policies.can_enact_pact(actor, item)

    def is_out(self, item: Pact) -> bool:
        """One that lost a signature stays public, and is put in force again."""
        return item.stands

    def lock(self, item: Pact) -> Pact:
        if item.amends_id:
            lock_row(Pact.objects, item.amends_id)
        return lock_pact(item.pk)

    def hash_words(self, item: Pact) -> str:
        return write_pact_text(item)[1]

    def describe_facts(self, item: Pact) -> dict[str, Any]:
        return {"sha256": item.instrument and item.instrument.sha256}

    def check_ready(self, item: Pact, at: datetime) -> None:
        if not (in_term := policies.is_signed_in_term(item)):
            raise Refused(None, in_term.reason)

    def list_warnings(self, item: Pact, step: str) -> Iterable[Any]:
        return item.promises.all() if step == "delete" else ()

    def prepare(self, item: Pact, step: str, actor: Actor, at: datetime) -> None:
        """Publish its sheet with it: it is in force since the last signature."""
        if step == "publish" and item.instrument:
            if item.amends_id and not item.is_public:
                _carry_deliveries(item)
            item.signed_on = policies.find_last_signature(item)
            item.instrument = signing.publish_instrument(instrument=item.instrument, actor=actor, at=at)

    def follow(self, item: Pact, actor: Actor, at: datetime) -> None:
        if item.amends and item.amends.state != PactState.AMENDED:
            give_way(addendum=item, actor=actor, at=at)


WORKFLOW = PactWorkflow()


@transaction.atomic
def send_pact(*, pact: Pact, actor: Actor, at: datetime) -> Pact:
    """Number a proposal, freeze its PDF and put it to its parties, in private. Raises Refused with what it lacks."""
    pact = lock_pact(pact.pk)
    require(policies.can_change_pact(actor, pact))
    place, today = pact.jurisdiction, pact.jurisdiction.day_of(at)
    pact.template = pact.amends.template if pact.amends else reading.find_approved(place)
    if (lacks := reading.list_lacks(pact, today)) or pact.template is None:
        raise Refused(None, " ".join(one.text for one in lacks))
    if not pact.number and pact.amends:
        prefix = pact.amends.addenda_prefix
        pact.number = f"{prefix}{place.pacts.filter(number__startswith=prefix).count() + 1}"
    elif not pact.number:
        lock_numbers(place)
        given = place.pacts.filter(number__endswith=f"/{today.year}").count()
        pact.number = f"{given + 1:03}/{today.year}"
    with translation.override(settings.LANGUAGE_CODE):
        title = str(pact)
    pact.instrument = signing.freeze_instrument(
        jurisdiction=place,
        about=pact.urn,
        title=title,
        pdf=papers.write_pact_pdf(pact, pact.template.text, today),
        signatories=[
            {"title": one.signatory, "institution": one.name, "office": one.office} for one in pact.parties.all()
        ],
        is_public=False,
        actor=actor,
        at=at,
    )
    pact.state, pact.reason = PactState.SIGNING, ""
    pact.save()
    audit(trace_work(pact, state=pact.state), actor=actor, at=at)
    return pact


@transaction.atomic
def recall_pact(*, pact: Pact, reason: str, actor: Actor, at: datetime) -> Pact:
    """Make an agreement in signature a proposal again. It keeps its number; everybody signs anew."""
    pact = lock_pact(pact.pk)
    require(policies.can_recall_pact(actor, pact))
    pact.reason = take_reason(reason)
    if pact.instrument and pact.instrument.state == InstrumentState.OPEN:
        signing.void_instrument(instrument=pact.instrument, reason=reason, actor=actor, at=at)
    pact.state, pact.instrument, pact.template = PactState.PROPOSED, None, None
    pact.save()
    audit(trace_work(pact, state=pact.state, reason=pact.reason), actor=actor, at=at)
    return pact


def _carry_deliveries(addendum: Pact) -> None:
    """What was delivered, or reminded of, is not asked for again."""
    held = {one.origin: one for one in reading.read_amended(addendum).promises.all()}
    for one in addendum.promises.all():
        if before := held.get(one.continues):
            one.dataset = before.dataset
            one.reminded_of = before.reminded_of if before.party.name == one.party.name else None
            one.save()


@transaction.atomic
def give_way(*, addendum: Pact, actor: Actor, at: datetime) -> None:
    """Let nothing more be owed under the agreement that an addendum amends. Only putting that in force calls this."""
    pact = lock_pact(addendum.amends_id or 0)
    require(policies.can_give_way(actor, lock_pact(addendum.pk)))
    pact.state, pact.ended_on = PactState.AMENDED, None
    pact.save()
    record(events.PactAmended(**_cite_pact(pact), addendum=addendum.urn), actor=actor, at=at)


@transaction.atomic
def suspend_pact(*, instrument: Instrument, actor: Actor, at: datetime) -> None:
    """Put the agreement in force whose sheet lost a signature in signature again. It stays public."""
    require(policies.can_watch_terms(actor))
    if (found := Pact.objects.filter(instrument=instrument, state=PactState.IN_FORCE).first()) is None:
        return
    pact = lock_pact(found.pk)
    pact.state = PactState.SIGNING
    pact.save()
    record(events.PactSuspended(**_cite_pact(pact)), actor=actor, at=at)


@transaction.atomic
def link_promise(*, promise: PromisedDataset, dataset: Dataset | None, actor: Actor, at: datetime) -> None:
    """Say which dataset of the catalogue keeps a promise, or that none does. The same again changes nothing."""
    pact = lock_pact(promise.pact_id)
    promise = next(one for one in pact.promises.all() if one == promise)
    require(policies.can_link_promise(actor, promise))
    if promise.dataset == dataset:
        return
    if dataset and not reading.datasets_to_link(pact).filter(pk=dataset.pk).exists():
        raise Refused("dataset", _("Choose a dataset that one of the parties published."))
    if dataset and any(one.dataset == dataset for one in pact.promises.all()):
        raise Refused("dataset", _("That dataset already covers another delivery under this data agreement."))
    promise.dataset = dataset
    promise.save()
    record(events.PromiseLinked(**_cite_pact(pact), dataset=dataset.urn if dataset else None), actor=actor, at=at)


@transaction.atomic
def end_pact(*, pact: Pact, reason: str, actor: Actor, at: datetime) -> Pact:
    """End an agreement today, saying why. One that was never in force stays private."""
    pact = lock_pact(pact.pk)
    require(policies.can_end_pact(actor, pact))
    pact.state, pact.reason = PactState.ENDED, take_reason(reason)
    pact.ended_on = min(pact.jurisdiction.day_of(at), pact.ends_on)
    pact.save()
    if pact.is_public:
        record(events.PactEnded(**_cite_pact(pact), is_early=pact.ended_on < pact.ends_on), actor=actor, at=at)
    else:
        audit(trace_work(pact, state=pact.state, reason=pact.reason), actor=actor, at=at)
    return pact


@transaction.atomic
def resume_pact(*, pact: Pact, reason: str, actor: Actor, at: datetime) -> Pact:
    """Take back a mistaken end, saying why. Its days stay as signed; one never in force is a proposal again."""
    pact = WORKFLOW.lock(pact)
    require(policies.can_resume_pact(actor, pact, at))
    undone = {"ended_on": str(pact.ended_on), "reason": pact.reason}
    undone |= {"on": str(pact.jurisdiction.day_of(at)), "why": take_reason(reason)}
    pact.ended_on, pact.reason = None, ""
    if pact.is_public:
        pact.state, pact.undone_ends = PactState.IN_FORCE, [*pact.undone_ends, undone]
        pact.save()
        record(events.PactResumed(**_cite_pact(pact)), actor=actor, at=at)
    else:
        pact.state = PactState.PROPOSED
        pact.save()
        audit(trace_work(pact, state=pact.state, reason=undone["why"]), actor=actor, at=at)
    return pact


@transaction.atomic
def expire_pact(*, pact: Pact, actor: Actor, at: datetime) -> None:
    """End an agreement in force whose last day has passed in its place."""
    require(policies.can_watch_terms(actor))
    pact = lock_pact(pact.pk)
    if pact.state != PactState.IN_FORCE or pact.jurisdiction.day_of(at) <= pact.ends_on:
        return
    pact.state, pact.ended_on = PactState.ENDED, pact.ends_on
    pact.save()
    record(events.PactEnded(**_cite_pact(pact), is_early=False), actor=actor, at=at)


@transaction.atomic
def remind_party(*, party: PactParty, mails: Sequence[str], until: date, actor: Actor, at: datetime) -> None:
    """Write to a party of all that it is to deliver until a day: once for each delivery."""
    require(policies.can_watch_terms(actor))
    pact = lock_pact(party.pact_id)
    own = [one for one in owing.judge_promises(pact, at) if one.promise.party == party]
    due = [one for one in own if one.due_on and one.due_on <= until and one.due_on != one.promise.reminded_of]
    if not (due and mails):
        return
    for one in due:
        one.promise.reminded_of = one.due_on
        one.promise.save(update_fields=["reminded_of"])
    place, context = pact.jurisdiction, {"pact": pact, "party": party, "due": due}
    for mail in mails:
        queue_letter(write_letter(to=mail, template="agreements/pacts/mail/due", context=context, place=place))
    audit(events.PartyReminded(tenant=place.urn, subject=pact.urn, after={"party": party.name}), actor=actor, at=at)


def _cite_pact(pact: Pact) -> dict[str, Any]:
    return {"tenant": pact.jurisdiction.urn, "subject": pact.urn, "text": write_pact_text(pact)[1]}
