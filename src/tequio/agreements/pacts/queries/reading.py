"""Agreements and templates: who sees which, and what an agreement may name."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db.models import Prefetch, Q, QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.agreements.pacts.models import Pact, PactParty, PactTemplate, PromisedDataset
from tequio.agreements.pacts.queries.owing import promised_datasets
from tequio.agreements.pacts.vocab import PactState
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.datasets import published_datasets
from tequio.evidence.vocab import EvidenceKind
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH, Licence
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import State as GatheringState
from tequio.kit.actor import Actor
from tequio.kit.days import spell_day, write_digits
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, Request, institution_and_merged
from tequio.plans.models import Commitment, Milestone
from tequio.plans.vocab import State
from tequio.tracking.models import Evidence
from tequio.tracking.queries import answered_by, evidence_visible_to
from tequio.web.ways import Link

_READY = Path(__file__).parent.parent / "data" / "template.txt"


def pacts() -> QuerySet[Pact]:
    """Return every agreement whole: with its parties, and its promises ready to be judged."""
    parties = PactParty.objects.select_related("institution__merged_into", "heir", "organisation__jurisdiction")
    found = Pact.objects.select_related(
        "jurisdiction",
        "commitment__plan__jurisdiction",
        "meeting__jurisdiction",
        "template__jurisdiction",
        "instrument__jurisdiction",
        "amends__jurisdiction",
    )
    return found.defer("template__text").prefetch_related(
        Prefetch("parties", parties), Prefetch("promises", promised_datasets())
    )


def public_pacts() -> QuerySet[Pact]:
    """Return the agreements that are or were in force."""
    return pacts().exclude(signed_on=None)


def find_pact(request: Request, public_id: str) -> Pact:
    """Return an agreement, or 404: before it is in force, only the coordination and its parties see it."""
    actor, seen = request.actor, Q(signed_on__isnull=False)
    if coordinates(actor, request.jurisdiction):
        seen = Q()
    elif isinstance(actor, Officer):
        own = PactParty.objects.filter(PactParty.answered_by(institution_and_merged(actor.institution_id)))
        seen |= Q(pk__in=own.values("pact"))
    return get_object_or_404(pacts(), seen, jurisdiction=request.jurisdiction, public_id=public_id)


def pact_templates() -> QuerySet[PactTemplate]:
    """Return every template, the newest first."""
    return PactTemplate.objects.select_related("jurisdiction")


def approved_templates() -> QuerySet[PactTemplate]:
    """Return the templates that everybody reads."""
    return pact_templates().exclude(approved_on=None)


def find_approved(place: Jurisdiction) -> PactTemplate | None:
    """Return the template with which the agreements of a place go to signature."""
    return approved_templates().filter(jurisdiction=place).first()


def read_ready_text() -> str:
    """Return the words that a place begins its template with."""
    return _READY.read_text(encoding="utf-8")


def list_lacks(pact: Pact, today: date) -> list[Link]:
    """Say what keeps an agreement from going to signature, each with the page that mends it, if that is another."""
    if pact.amends_id:
        return _list_addendum_lacks(pact, today)
    place, parties, promises, met = pact.jurisdiction, pact.parties.all(), pact.promises.all(), pact.meeting
    templates = reverse("agreements:pact_templates", args=[place.slug])
    change = reverse("agreements:change_pact", args=[place.slug, pact.public_id])
    is_held = not met or (met.state != GatheringState.CANCELLED and met.on <= today)
    is_presented = is_held and pact.presented_on and pact.presented_on <= today
    has_parties = len({one.body_id or one.name for one in parties}) > 1 and any(one.body_id for one in parties)
    asked = (
        (find_approved(place), _("Approve a template for data agreements."), templates),
        (is_presented, _("Hold the presentation meeting first, and note its day."), change),
        (pact.ends_on >= today, _("Its term is over: give it a later last day."), change),
        (has_parties, _("Add at least two parties, one of them an institution."), ""),
        (
            not any(one.is_inherited for one in parties),
            _("A party no longer exists: replace it with its successor."),
            "",
        ),
        (promises, _("Add at least one promised dataset."), ""),
        (
            all(today <= one.first_due_on <= pact.ends_on for one in promises),
            _("Each first delivery must fall between today and the end of the term."),
            "",
        ),
    )
    return [Link(what, url) for is_met, what, url in asked if not is_met]


def _list_addendum_lacks(pact: Pact, today: date) -> list[Link]:
    before, promises = read_amended(pact), pact.promises.all()
    asked = (
        (
            before.state == PactState.IN_FORCE and today <= before.ends_on,
            _("The agreement that it amends is no longer in force: propose a new one instead."),
        ),
        (list_changes(before, pact, today), _("It changes nothing yet: change its term, its object or a dataset.")),
        (pact.ends_on >= today, _("Its term is over: give it a later last day.")),
        (
            not any(one.is_inherited for one in pact.parties.all()),
            _("A party no longer exists: correct it and save, so that its successor signs."),
        ),
        (promises, _("Add at least one promised dataset.")),
        (
            all(is_in_term(one, today, before) for one in promises),
            _("Each first delivery must fall between today and the end of the term."),
        ),
    )
    return [Link(what, "") for is_met, what in asked if not is_met]


def is_in_term(promise: PromisedDataset, today: date, before: Pact | None) -> bool:
    """Tell whether a first delivery lies in its term. It may have passed, if an addendum keeps it as it was."""
    kept = [one.first_due_on for one in before.promises.all() if one.origin == promise.continues] if before else []
    return promise.first_due_on <= promise.pact.ends_on and (
        today <= promise.first_due_on or promise.first_due_on in kept
    )


def read_amended(addendum: Pact) -> Pact:
    """Return, whole, the agreement that an addendum changes."""
    return pacts().get(pk=addendum.amends_id or 0)


def find_newest(pact: Pact) -> Pact | None:
    """Return the last addendum that was signed, of an agreement that has some."""
    return public_pacts().filter(jurisdiction=pact.jurisdiction_id, number__startswith=pact.addenda_prefix).first()


def find_proposed_addendum(pact: Pact) -> Pact | None:
    """Return the addendum to an agreement that is being written or signed."""
    return pact.addenda.filter(state__in=(PactState.PROPOSED, PactState.SIGNING)).select_related("jurisdiction").first()


def list_changes(before: Pact, after: Pact, today: date) -> list[tuple[str, str, str]]:
    """Return each term that differs between an agreement and an addendum: what it is, what held, and what holds."""
    rows = [
        (_("Title"), before.title, after.title),
        (_("Its object"), before.purpose, after.purpose),
        (_("Last day of its term"), spell_day(before.ends_on), spell_day(after.ends_on)),
    ]
    rows += [(_("Party to it"), a.name, b.name) for a, b in zip(before.parties.all(), after.parties.all(), strict=True)]
    held, holds = ({one.origin: one for one in pact.promises.all()} for pact in (before, after))
    for key in held | holds:
        old, new = held.get(key), holds.get(key)
        said = [
            _describe_terms(old) if old else _("It was not promised."),
            _describe_terms(new) if new else _("It is no longer promised."),
        ]
        if said[0] != said[1] and old and not old.dataset_id and old.first_due_on < (after.signed_on or today):
            said[0] += " " + _("It was overdue, and had not been delivered.")
        rows.append((_("Promised dataset"), said[0], said[1]))
    return [one for one in rows if one[1] != one[2]]


def _describe_terms(one: PromisedDataset) -> str:
    terms = (one.title, one.party.name, one.get_frequency_display(), one.get_format_display(), one.licence_name)
    first = _("First delivery")
    return f"{' · '.join(terms)}. {first}: {write_digits(one.first_due_on)}."


def commitments_to_join(place: Jurisdiction) -> QuerySet[Commitment]:
    """Return the commitments that an agreement may adhere to."""
    return Commitment.objects.filter(plan__jurisdiction=place, state=State.PUBLISHED, plan__state=State.PUBLISHED)


def meetings_to_cite(place: Jurisdiction) -> QuerySet[Gathering]:
    """Return the gatherings at which an agreement may have been presented."""
    return Gathering.objects.filter(jurisdiction=place, state__in=(GatheringState.ANNOUNCED, GatheringState.REPORTED))


def datasets_to_link(pact: Pact) -> QuerySet[Dataset]:
    """Return what any party published: an ally without an account hands its files to another."""
    bodies = {one.body_id for one in pact.parties.all()} - {None}
    return (
        published_datasets()
        .filter(
            Q(institution__in=bodies)
            | Q(institution__merged_into__in=bodies)
            | Q(pk__in=pact.promises.values("dataset"))
        )
        .order_by("title", "pk")
    )


def milestones_to_back(pact: Pact) -> QuerySet[Milestone]:
    """Return the public milestones that announce an agreement, and those of the commitment that it adheres to."""
    found = Milestone.objects.filter(commitment__in=commitments_to_join(pact.jurisdiction))
    found = found.filter(Q(means__kind=EvidenceKind.AGREEMENT) | Q(commitment=pact.commitment_id))
    return found.distinct().order_by("commitment_id", "order", "pk")


def has_milestones(pact: Pact, actor: Actor) -> bool:
    """Tell whether an actor answers for any milestone that an agreement may prove."""
    return milestones_to_back(pact).filter(pk__in=answered_by(actor).values("pk")).exists()


def list_proven(pact: Pact, actor: Actor) -> list[Evidence]:
    """Return the evidence that an agreement was handed in as, as far as an actor may see it."""
    found = evidence_visible_to(actor).filter(kind=EvidenceKind.AGREEMENT, url__endswith=pact.get_absolute_url())
    return list(found.select_related("milestone__commitment__plan__jurisdiction"))


def describe_piece(pact: Pact) -> dict[str, Any]:
    """Return how `tracking` takes an agreement as evidence: by its page, which has the PDF and every signature."""
    return {
        "kind": EvidenceKind.AGREEMENT.value,
        "title": Truncator(str(pact)).chars(TITLE_LENGTH),
        "credit": Truncator("; ".join(map(str, pact.parties.all()))).chars(CREDIT_LENGTH),
        "licence": Licence.OFFICIAL_TEXT.value,
        "dated_on": pact.signed_on,
        "url": settings.BASE_URL + pact.get_absolute_url(),
    }
