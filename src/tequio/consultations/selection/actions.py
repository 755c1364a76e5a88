"""Seating a committee, documenting and scoring proposals, and ruling."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any, cast

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.consultations.models import Consultation
from tequio.consultations.proposals import queries as proposals
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.selection import events, policies, queries, vocab
from tequio.consultations.selection.models import Committee, Dossier, ScoreSheet
from tequio.contributions.models import Contribution
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.criteria import take_criteria
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import length, tidy
from tequio.people.models import Office
from tequio.people.queries import Officer
from tequio.record.actions import audit, record

_CHANGED = _("The criteria changed meanwhile: look at them again.")


@transaction.atomic
def seat_committee(
    *,
    consultation: Consultation,
    seats: Collection[Office],
    criteria: Sequence[tuple[str, int]],
    places: int,
    actor: Actor,
    at: datetime,
) -> Committee:
    """Publish who selects, by which criteria and weights, and how many proposals; the same again changes nothing.

    Once anybody has scored, only seats change, and whoever scored keeps theirs.
    """
    committee = _lock_committee(consultation)
    require(policies.can_seat_committee(actor, committee.consultation if committee else consultation, committee))
    weighed = take_criteria(criteria)
    if not 1 <= places <= vocab.MOST_PLACES:
        raise Refused("places", _("Write a number from 1 to %(most)s.") % {"most": vocab.MOST_PLACES})
    if not seats or not set(seats) <= set(queries.offer_seats(consultation.jurisdiction)):
        raise Refused("seats", _("Choose at least one of this government's roles."))
    scorers = set(queries.sheets_in(consultation).values_list("office", flat=True))
    if committee and scorers and (weighed, places) != (committee.criteria, committee.places):
        raise Refused(
            None,
            _(
                "Scoring has begun: the criteria, their weights and how many proposals are selected can no longer "
                "change."
            ),
        )
    if scorers - {one.pk for one in seats}:
        raise Refused("seats", _("A member who has scored cannot leave the committee."))
    before = queries.write_text(committee)[1] if committee else ""
    committee = committee or Committee(consultation=consultation)
    committee.criteria, committee.places = weighed, places
    committee.save()
    committee.seats.set(seats)
    text = queries.write_text(committee)[1]
    if text == before:
        return committee
    record(events.CommitteeSeated(**_name_call(consultation), committee=committee.urn, text=text), actor=actor, at=at)
    return committee


@transaction.atomic
def file_dossier(
    *, proposal: Proposal, statements: Mapping[str, str], token: str = "", actor: Actor, at: datetime
) -> Dossier:
    """Document a proposal, or correct its dossier: `statements` is what it says to each criterion, by name."""
    committee, proposal = _lock_candidate(proposal)
    require(policies.can_file_dossier(actor, committee, proposal, token))
    if set(statements) != set(committee.names):
        raise Refused(None, _CHANGED)
    said = [[name, tidy(statements[name])] for name in committee.names]
    for number, (_name, words) in enumerate(said, start=1):
        if not 0 < length(words) <= vocab.LONGEST_STATEMENT:
            why = _("Write something about this, in up to %(most)s characters.") % {"most": vocab.LONGEST_STATEMENT}
            raise Refused(f"c{number}", why)
    dossier, _is_new = Dossier.objects.update_or_create(proposal=proposal, defaults={"statements": said})
    audit(events.DossierFiled(**_name_call(committee.consultation), proposal=proposal.urn), actor=actor, at=at)
    return dossier


@transaction.atomic
def erase_dossier(*, proposal: Proposal, actor: Actor, at: datetime) -> None:
    """Erase the dossier of a proposal, if it has one."""
    require(policies.can_erase_dossier(actor))
    if not Dossier.objects.filter(proposal=proposal).delete()[0]:
        return
    audit(events.DossierErased(**_name_call(proposal.consultation), proposal=proposal.urn), actor=actor, at=at)


@transaction.atomic
def score_proposal(*, proposal: Proposal, marks: Mapping[str, int], actor: Actor, at: datetime) -> ScoreSheet:
    """Give a proposal a mark for each criterion, by name, or change them; they are private until the ruling."""
    committee, proposal = _lock_candidate(proposal)
    require(policies.can_score_proposal(actor, committee, proposal))
    if set(marks) != set(committee.names):
        raise Refused(None, _CHANGED)
    if not set(marks.values()) <= set(range(vocab.BEST_MARK + 1)):
        raise Refused(None, _("Give each criterion a mark from 0 to %(best)s.") % {"best": vocab.BEST_MARK})
    given, office = [int(marks[name]) for name in committee.names], cast(Officer, actor).office
    sheet, _is_new = ScoreSheet.objects.update_or_create(proposal=proposal, office=office, defaults={"marks": given})
    audit(events.ProposalScored(**_name_call(committee.consultation), proposal=proposal.urn), actor=actor, at=at)
    return sheet


@transaction.atomic
def publish_ruling(*, committee: Committee, reasons: str, seen: str = "", actor: Actor, at: datetime) -> Committee:
    """Publish the ranking that the scores give, with the committee's reasons; it is final.

    `seen` is the SHA-256 of the ranking for which the reasons were written. Raises Refused if it is another now.
    """
    committee = _lock_committee(committee.consultation) or committee
    require(policies.can_publish_ruling(actor, committee, at))
    ranking, reasons = queries.rank_candidates(committee), tidy(reasons)
    if seen not in ("", encode_document(ranking)[1]):
        raise Refused(None, _("The scores changed meanwhile: read the ranking again before you publish it."))
    if not 0 < length(reasons) <= vocab.LONGEST_REASONS:
        raise Refused("reasons", _("Give the reasons, in up to %(most)s characters.") % {"most": vocab.LONGEST_REASONS})
    day = committee.consultation.jurisdiction.day_of(at)
    committee.ruling = {"on": day.isoformat(), "reasons": reasons, "ranking": ranking}
    committee.save(update_fields=["ruling"])
    fact = events.CommitteeRuled(
        **_name_call(committee.consultation),
        committee=committee.urn,
        weighed=len(ranking),
        selected=sum(row["is_selected"] for row in ranking),
        text=queries.write_text(committee)[1],
    )
    record(fact, actor=actor, at=at)
    return committee


def _lock_committee(consultation: Consultation) -> Committee | None:
    return queries.committee_of(lock_row(Consultation.objects, consultation.pk))


def _lock_candidate(proposal: Proposal) -> tuple[Committee, Proposal]:
    """Lock its words too: nothing is added to what is being erased."""
    committee = _lock_committee(proposal.consultation)
    if committee is None:
        raise Refused(None, _("This consultation has no selection committee."))
    lock_row(Contribution.objects, proposal.words.pk)
    return committee, reload_row(proposals.proposals(), proposal.pk)


def _name_call(consultation: Consultation) -> dict[str, Any]:
    return {"tenant": consultation.jurisdiction.urn, "subject": consultation.urn}
