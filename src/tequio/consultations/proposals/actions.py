"""Proposing, supporting, merging and answering."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.db.models import F, Max, Q
from django.utils.translation import gettext_lazy as _

from tequio.consultations.models import Consultation
from tequio.consultations.proposals import events, policies, queries
from tequio.consultations.proposals.models import Participant, Proposal, Support
from tequio.consultations.proposals.vocab import CHANNELS, LONGEST_TEXT, LONGEST_TITLE, Origin
from tequio.contributions import actions as contributions
from tequio.contributions.vocab import Kind, Purpose, Ruling
from tequio.files.queries import examine_first
from tequio.gatherings.models import Gathering
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import length, tidy
from tequio.people.actions import count_sensitive
from tequio.people.models import Institution
from tequio.people.queries import GROUPS_QUESTION, Officer, Visitor, read_profile
from tequio.plans.models import Commitment
from tequio.questionnaires.queries import rules_of
from tequio.record.actions import audit, record

_TAKEN_IN = (Ruling.VIABLE, Ruling.PARTLY, Ruling.COVERED)


@examine_first
@transaction.atomic
def submit_proposal(
    *,
    consultation: Consultation,
    title: str,
    text: str = "",
    name: str = "",
    email: str = "",
    files: Sequence[UploadedFile[bytes]] = (),
    is_of_core: bool = False,
    profile: Mapping[str, Any] | None = None,
    consent: str | None = None,
    actor: Actor,
    at: datetime,
) -> tuple[Proposal, str]:
    """Propose something; return it with the secret of its private link. An office proposes for its institution."""
    consultation = _lock_consultation(consultation)
    require(policies.can_propose(actor, consultation, at))
    if is_of_core:
        require(policies.can_speak_for_core(actor, consultation))
    body = actor.office.institution if isinstance(actor, Officer) else None
    origin = Origin.CORE if is_of_core else Origin.ORGANISATION if body else Origin.WEB
    made = _number_proposal(consultation, origin=origin, organisation=body)
    said = _address_words(made, title, text)
    made.contribution, token = contributions.submit_contribution(
        **said, name=name, email=email, files=files, consent=consent, actor=actor, at=at
    )
    record(_keep_proposal(made, profile, at), actor=actor, at=at)
    return made, token


@examine_first
@transaction.atomic
def enter_proposal(
    *,
    consultation: Consultation,
    origin: str,
    title: str,
    text: str = "",
    name: str = "",
    email: str = "",
    files: Sequence[UploadedFile[bytes]] = (),
    gathering: Gathering | None = None,
    organisation: Institution | None = None,
    profile: Mapping[str, Any] | None = None,
    consent: str | None = None,
    actor: Actor,
    at: datetime,
) -> tuple[Proposal, str]:
    """Type in what somebody proposed on paper, in a gathering or for an organisation; it stays theirs, marked so."""
    consultation = _lock_consultation(consultation)
    require(policies.can_enter_proposals(actor, consultation))
    _check_origin(consultation, origin, gathering, organisation)
    made = _number_proposal(consultation, origin=origin, gathering=gathering, organisation=organisation)
    said: dict[str, Any] = _address_words(made, title, text) | {"purpose": Purpose.TALK, "channel": CHANNELS[origin]}
    made.contribution, token = contributions.enter_contribution(
        **said, name=name, email=email, files=files, consent=consent, actor=actor, at=at
    )
    record(_keep_proposal(made, profile, at), actor=actor, at=at)
    return made, token


@transaction.atomic
def support_proposal(
    *,
    proposal: Proposal,
    supporter: Sequence[str],
    is_given: bool = True,
    profile: Mapping[str, Any] | None = None,
    actor: Actor,
    at: datetime,
) -> None:
    """Support a proposal, or the one that it was merged into, or take that back; once more changes nothing.

    `supporter` are the names that somebody goes by, the most lasting first: an account, a browser. None is kept.
    """
    proposal = _lock_proposal(proposal)
    lead = _read_again(proposal.merged_into) if proposal.merged_into else proposal
    require(policies.can_support_proposal(actor, lead, at, is_given=is_given))
    if queries.is_supported(lead, supporter) == is_given:
        return
    keys = queries.support_keys(lead.consultation, supporter)
    known = Participant.objects.filter(key__in=keys)
    if is_given:
        person = known.order_by("pk").first() or _add_participant(lead.consultation, profile, at, key=keys[0])
        known.filter(pk=person.pk).update(**{name: said for name, said in read_profile(profile or {}).items() if said})
        Support.objects.create(proposal=lead, participant=person)
        Proposal.objects.filter(pk=lead.pk).update(supports=F("supports") + 1)
    else:
        queries.supports_for(lead).filter(participant__in=known).delete()
        known.filter(given=None).delete()
        _count_supports(lead)
    audit(events.ProposalSupported(**_name_chain(lead.consultation), is_given=is_given), actor=Visitor(), at=at)


@transaction.atomic
def merge_proposal(*, proposal: Proposal, kept: Proposal, actor: Actor, at: datetime) -> Proposal:
    """Merge a proposal with another that says the same, and return that one; whoever supports both counts once."""
    proposal, kept = _lock_proposal(proposal), _read_again(kept)
    require(policies.can_merge_proposal(actor, proposal))
    if kept == proposal or kept.consultation_id != proposal.consultation_id or not kept.is_shown:
        raise Refused("kept", _("Choose another proposal of this consultation that everybody can read."))
    if kept.merged_into_id:
        raise Refused("kept", _("That proposal is already merged into another: choose that other one."))
    Proposal.objects.filter(pk=proposal.pk).update(merged_with=kept, supports=0)
    Proposal.objects.filter(Q(pk=proposal.pk) | Q(merged_into=proposal)).update(merged_into=kept)
    _count_supports(kept)
    fact = events.ProposalMerged(**_name_chain(kept.consultation), proposal=proposal.urn, kept=kept.urn)
    record(fact, actor=actor, at=at)
    return kept


@transaction.atomic
def separate_proposal(*, proposal: Proposal, actor: Actor, at: datetime) -> Proposal:
    """Undo a merging: the proposal has its own support again, and what had been merged with it."""
    proposal = _lock_proposal(proposal)
    require(policies.can_separate_proposal(actor, proposal))
    lead = proposal.merged_into
    if lead is None:
        return proposal
    parents = dict(Proposal.objects.filter(merged_into=lead).values_list("pk", "merged_with"))
    own = {proposal.pk}
    while more := {key for key, parent in parents.items() if parent in own} - own:
        own |= more
    Proposal.objects.filter(pk__in=own).update(merged_into=proposal)
    Proposal.objects.filter(pk=proposal.pk).update(merged_with=None, merged_into=None)
    _count_supports(lead)
    _count_supports(proposal)
    record(events.ProposalSeparated(**_name_chain(proposal.consultation), proposal=proposal.urn), actor=actor, at=at)
    return proposal


@transaction.atomic
def answer_proposal(
    *, proposal: Proposal, ruling: str, text: str, commitment: Commitment | None = None, actor: Actor, at: datetime
) -> Proposal:
    """Answer a proposal, and say which commitment it became; the same again changes nothing.

    The words also go to those merged into it that have no answer of their own, where the actor may answer them.
    """
    proposal = _lock_proposal(proposal)
    require(policies.can_answer_proposal(actor, proposal))
    if commitment and commitment not in queries.public_commitments(proposal.consultation.jurisdiction):
        raise Refused("commitment", _("Choose one of this government's public commitments."))
    if commitment and ruling not in _TAKEN_IN:
        raise Refused("commitment", _("This does not go with the answer that you chose."))
    before = _read_answer(proposal)
    merged = queries.shown_proposals().filter(merged_into=proposal)
    alike = [one for one in merged if _read_answer(one) in (None, before) and policies.can_answer_proposal(actor, one)]
    for one in (proposal, *alike):
        for point in one.words.points.all():
            contributions.answer_point(point=point, ruling=ruling, text=text, actor=actor, at=at)
    if proposal.commitment == commitment:
        return proposal
    proposal.commitment = commitment
    proposal.save(update_fields=["commitment"])
    became = commitment.urn if commitment else None
    fact = events.ProposalLinked(**_name_chain(proposal.consultation), proposal=proposal.urn, commitment=became)
    record(fact, actor=actor, at=at)
    return proposal


@transaction.atomic
def forget_supporters(*, consultation: Consultation, actor: Actor, at: datetime) -> None:
    """Forget whose the supports of a consultation are; they still count."""
    require(policies.can_forget_supporters(actor))
    Participant.objects.filter(consultation=consultation).update(key=None)
    audit(events.SupportersForgotten(**_name_chain(consultation)), actor=actor, at=at)


def _lock_consultation(consultation: Consultation) -> Consultation:
    return lock_row(Consultation.objects.select_related("jurisdiction"), consultation.pk)


def _lock_proposal(proposal: Proposal) -> Proposal:
    _lock_consultation(proposal.consultation)
    return _read_again(proposal)


def _read_again(proposal: Proposal) -> Proposal:
    return reload_row(Proposal.objects.select_related("consultation__jurisdiction", "contribution"), proposal.pk)


def _name_chain(consultation: Consultation) -> dict[str, Any]:
    return {"tenant": consultation.jurisdiction.urn, "subject": consultation.urn}


def _number_proposal(consultation: Consultation, **whence: Any) -> Proposal:
    last = Proposal.objects.filter(consultation=consultation).aggregate(last=Max("number"))["last"] or 0
    return Proposal.objects.create(consultation=consultation, number=last + 1, **whence)


def _address_words(proposal: Proposal, title: str, text: str) -> dict[str, Any]:
    """Return what the contribution of a proposal is about, and what it says: the title is its first line."""
    title, text = " ".join(tidy(title).split()), tidy(text)
    if not 0 < length(title) <= LONGEST_TITLE:
        raise Refused("title", _("Say it in one line, of up to %(most)s characters.") % {"most": LONGEST_TITLE})
    if length(text) > LONGEST_TEXT:
        raise Refused("text", _("It has more than %(most)s characters: shorten it.") % {"most": LONGEST_TEXT})
    place = proposal.consultation.jurisdiction
    return {"thing": proposal.urn, "jurisdiction": place, "kind": Kind.PROPOSAL, "text": f"{title}\n\n{text}"}


def _add_participant(
    call: Consultation, profile: Mapping[str, Any] | None, at: datetime, key: str | None = None
) -> Participant:
    """Count one more person; their groups apart, if the call asks for them."""
    if call.asks_groups:
        place = call.jurisdiction
        asked: dict[str, Any] = {"subject": call.urn, "questions": [GROUPS_QUESTION], "least": rules_of(place).least}
        count_sensitive(jurisdiction=place, **asked, said=profile or {}, actor=SYSTEM, at=at)
    return Participant.objects.create(consultation=call, key=key, **read_profile(profile or {}))


def _keep_proposal(proposal: Proposal, profile: Mapping[str, Any] | None, at: datetime) -> events.ProposalMade:
    """Save a proposal with its words, count whoever made it, and return its fact."""
    proposal.save(update_fields=["contribution"])
    _add_participant(proposal.consultation, profile, at)
    return events.ProposalMade(
        **_name_chain(proposal.consultation),
        proposal=proposal.urn,
        number=proposal.number,
        origin=proposal.origin,
        contribution=proposal.words.urn,
        organisation=proposal.organisation.urn if proposal.organisation else None,
        gathering=proposal.gathering.urn if proposal.gathering else None,
    )


def _check_origin(
    consultation: Consultation, origin: str, gathering: Gathering | None, organisation: Institution | None
) -> None:
    if origin not in CHANNELS:
        raise Refused("origin", _("Choose where it was said."))
    if gathering and origin != Origin.GATHERING:
        raise Refused("gathering", _("This does not go with the origin that you chose."))
    if organisation and origin not in (Origin.ORGANISATION, Origin.CORE):
        raise Refused("organisation", _("This does not go with the origin that you chose."))
    if gathering and gathering not in queries.public_gatherings(consultation.jurisdiction):
        raise Refused("gathering", _("Choose one of this government's public events."))
    if organisation and not (organisation.is_listed and organisation.jurisdiction_id == consultation.jurisdiction_id):
        raise Refused("organisation", _("Choose an institution from this government's directory."))


def _count_supports(proposal: Proposal) -> None:
    people = queries.supports_for(proposal).values("participant").distinct().count()
    Proposal.objects.filter(pk=proposal.pk).update(supports=people)


def _read_answer(proposal: Proposal) -> tuple[str, str] | None:
    found = queries.answer_of(proposal)
    return (found.ruling, found.text) if found else None
