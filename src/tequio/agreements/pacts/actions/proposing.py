"""Writing an agreement, while it is proposed."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.agreements.pacts import policies
from tequio.agreements.pacts.actions._holding import lock_pact, take_words, trace_work
from tequio.agreements.pacts.actions.course import send_pact
from tequio.agreements.pacts.models import Pact, PactParty, PromisedDataset
from tequio.agreements.pacts.queries.reading import commitments_to_join, is_in_term, meetings_to_cite, read_amended
from tequio.agreements.pacts.vocab import LONGEST_NOTE, MOST_PARTIES, MOST_PROMISES, OpenFormat, PactState
from tequio.catalogue.vocab import Frequency
from tequio.files.vocab import OPEN_LICENCES
from tequio.kit.actor import Actor
from tequio.kit.month import Precision
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold
from tequio.people.models import Institution, Jurisdiction, Office
from tequio.people.vocab import Sector
from tequio.record.actions import audit


@transaction.atomic
def save_pact(
    *, jurisdiction: Jurisdiction, values: Mapping[str, Any], pact: Pact | None = None, actor: Actor, at: datetime
) -> Pact:
    """Propose an agreement, or change a proposal.

    `values` has title, purpose and ends_on and, where known, commitment, meeting and presented_on.
    """
    pact = lock_pact(pact.pk) if pact else Pact(jurisdiction=jurisdiction)
    require(policies.can_change_pact(actor, pact))
    for name, offer in (("commitment", commitments_to_join), ("meeting", meetings_to_cite)):
        if (chosen := values.get(name)) and not offer(pact.jurisdiction).filter(pk=chosen.pk).exists():
            raise Refused(name, _("Choose one from the list."))
        setattr(pact, name, chosen)
    pact.title, pact.purpose = (
        take_words("title", values["title"]),
        take_words("purpose", values["purpose"], LONGEST_NOTE),
    )
    pact.ends_on, pact.presented_on = values["ends_on"], values.get("presented_on")
    if pact.meeting and pact.meeting.precision == Precision.DAY:
        pact.presented_on = pact.meeting.on
    pact.save()
    audit(trace_work(pact, title=pact.title), actor=actor, at=at)
    return pact


@transaction.atomic
def save_addendum(
    *,
    pact: Pact,
    values: Mapping[str, Any],
    promises: Mapping[str, Mapping[str, Any] | None] | None = None,
    is_sent: bool = False,
    actor: Actor,
    at: datetime,
) -> Pact:
    """Propose an addendum to an agreement in force, as a copy of its terms; or change that proposal.

    `values` has motive, title, purpose and ends_on. `promises` has the terms of those that change, by their `origin`
    or NEW_PROMISE, with the party by its position; None takes one out. If it `is_sent`, it goes to signature at once.
    """
    pact = lock_pact(pact.pk)
    is_new = not (pact.amends_id and pact.state == PactState.PROPOSED)
    require(policies.can_amend_pact(actor, pact) if is_new else policies.can_change_pact(actor, pact))
    kept = {name: getattr(pact, name) for name in ("jurisdiction", "commitment", "meeting", "presented_on")}
    addendum = Pact(**kept, amends=pact) if is_new else pact
    addendum.title, addendum.ends_on = take_words("title", values["title"]), values["ends_on"]
    addendum.purpose, addendum.motive = (take_words(name, values[name], LONGEST_NOTE) for name in ("purpose", "motive"))
    addendum.save()
    if is_new:
        _copy_terms(pact, addendum)
    audit(trace_work(addendum, title=addendum.title), actor=actor, at=at)
    if promises:
        _change_promises(lock_pact(addendum.pk), promises, actor, at)
    return send_pact(pact=addendum, actor=actor, at=at) if is_sent else addendum


def _change_promises(
    addendum: Pact, promises: Mapping[str, Mapping[str, Any] | None], actor: Actor, at: datetime
) -> None:
    held, parties = {one.origin: one for one in addendum.promises.all()}, list(addendum.parties.all())
    for key, terms in sorted(promises.items(), key=lambda one: one[1] is not None):
        try:
            if terms is not None:
                values = {**terms, "party": parties[terms["party"]]}
                save_promise(pact=addendum, part=held.get(key), values=values, actor=actor, at=at)
            elif key in held:
                remove_part(part=held[key], actor=actor, at=at)
        except Refused as refusal:
            raise Refused(f"{key}-{refusal.field}", refusal.reason) from None


def _copy_terms(pact: Pact, addendum: Pact) -> None:
    parties = {}
    for one in pact.parties.all():
        names = ("institution", "organisation", "name", "sector", "signatory", "declaration")
        party = parties[one.pk] = PactParty(pact=addendum, **{name: getattr(one, name) for name in names})
        if one.is_inherited:
            _seat_successor(party, one.answerer)
        party.office = Office.objects.existing().filter(pk=one.office_id or 0, institution=party.body_id or 0).first()
        party.save()
    for promise in pact.promises.all():
        terms = {name: getattr(promise, name) for name in ("title", "format", "frequency", "licence", "first_due_on")}
        addendum.promises.create(**terms, party=parties[promise.party_id], continues=promise.origin)


def _seat_successor(party: PactParty, heir: Institution) -> None:
    party.institution, party.name, party.sector, party.declaration = heir, heir.name, heir.sector, ""


@transaction.atomic
def save_party(
    *, pact: Pact, values: Mapping[str, Any], part: PactParty | None = None, actor: Actor, at: datetime
) -> PactParty:
    """Add a party, or change one.

    `values` has who (a public institution or organisation of the place), signatory and, if any, office and declaration.
    In an addendum a party stays who it is, or becomes its successor.
    """
    pact = lock_pact(pact.pk)
    require(policies.can_change_pact(actor, pact) if part else policies.can_choose_parties(actor, pact))
    party = part or PactParty(pact=pact)
    if not pact.amends_id:
        _choose_party(pact, party, values["who"])
    elif party.is_inherited:
        _seat_successor(party, party.answerer)
    party.signatory, party.office = take_words("signatory", values["signatory"]), values.get("office")
    if party.office and party.office.institution_id != party.body_id:
        raise Refused("office", _("Choose a role of this party, or none."))
    declared = values.get("declaration", "")
    party.declaration = declared and take_words("declaration", declared, LONGEST_NOTE)
    party.save()
    audit(trace_work(pact, **party.public_data), actor=actor, at=at)
    return party


def _choose_party(pact: Pact, party: PactParty, who: Any) -> None:
    is_body = isinstance(who, Institution)
    if who.jurisdiction_id != pact.jurisdiction_id or not (who.is_listed if is_body else who.is_published):
        raise Refused("who", _("Choose one from the list."))
    party.institution, party.organisation = (who, None) if is_body else (None, who)
    party.name, party.sector = who.name, who.sector if is_body else Sector.CIVIL_SOCIETY
    others = [one for one in pact.parties.all() if one != party]
    if any(fold(one.name) == fold(party.name) or (is_body and one.body_id == party.body_id) for one in others):
        raise Refused("who", _("It is a party already."))
    if len(others) >= MOST_PARTIES:
        raise Refused(None, _("A data agreement has at most %(most)s parties.") % {"most": MOST_PARTIES})


@transaction.atomic
def save_promise(
    *, pact: Pact, values: Mapping[str, Any], part: PromisedDataset | None = None, actor: Actor, at: datetime
) -> PromisedDataset:
    """Add a promised dataset, or change one: title, party, format, frequency, an open licence and first_due_on."""
    pact = lock_pact(pact.pk)
    require(policies.can_change_pact(actor, pact))
    promise = part or PromisedDataset(pact=pact)
    offered: dict[str, Any] = {
        "party": pact.parties.all(),
        "format": OpenFormat.values,
        "frequency": Frequency.values,
        "licence": OPEN_LICENCES,
    }
    for name, choices in offered.items():
        if values[name] not in choices:
            raise Refused(name, _("Choose one from the list."))
        setattr(promise, name, values[name])
    promise.title, promise.first_due_on = take_words("title", values["title"]), values["first_due_on"]
    others = [one for one in pact.promises.all() if one != promise]
    if any((one.party, fold(one.title)) == (promise.party, fold(promise.title)) for one in others):
        raise Refused("title", _("This party promises that dataset already."))
    if len(others) >= MOST_PROMISES:
        raise Refused(None, _("A data agreement promises at most %(most)s datasets.") % {"most": MOST_PROMISES})
    promise.pact = pact
    if not is_in_term(promise, pact.jurisdiction.day_of(at), read_amended(pact) if pact.amends_id else None):
        raise Refused("first_due_on", _("Each first delivery must fall between today and the end of the term."))
    promise.save()
    audit(trace_work(pact, **promise.public_data), actor=actor, at=at)
    return promise


@transaction.atomic
def remove_part(*, part: PactParty | PromisedDataset, actor: Actor, at: datetime) -> None:
    """Take a promise out of a proposal, or a party with all that it promises."""
    pact = lock_pact(part.pact_id)
    require((policies.can_choose_parties if isinstance(part, PactParty) else policies.can_change_pact)(actor, pact))
    part.delete()
    audit(trace_work(pact, removed=str(part)), actor=actor, at=at)
