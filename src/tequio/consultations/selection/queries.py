"""Reads of committees, and how their ranking is worked out."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from django.db.models import Count, Exists, OuterRef, QuerySet

from tequio.consultations.models import Consultation
from tequio.consultations.proposals import queries as proposals
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.selection.models import Committee, Dossier, ScoreSheet
from tequio.consultations.selection.vocab import BEST_MARK
from tequio.contributions.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction, Office, Tenure
from tequio.people.queries import Officer
from tequio.record import queries as record
from tequio.record.queries import Resolved


def committees() -> QuerySet[Committee]:
    """Return every committee: only a public consultation has one."""
    return Committee.objects.select_related("consultation__jurisdiction")


def committee_of(consultation: Consultation) -> Committee | None:
    """Return the committee of a consultation, if it has one."""
    return committees().filter(consultation=consultation).first()


def offer_seats(place: Jurisdiction) -> QuerySet[Office]:
    """Return the offices that may sit: those of a place that anybody holds or held."""
    held = Office.objects.filter(institution__jurisdiction=place, pk__in=Tenure.objects.values("office"))
    return held.select_related("institution").order_by("institution__name", "title")


def sheets_in(consultation: Consultation) -> QuerySet[ScoreSheet]:
    """Return the scores given in a consultation."""
    return ScoreSheet.objects.filter(proposal__consultation=consultation)


def list_candidates(committee: Committee) -> QuerySet[Any]:
    """Return what a committee weighs, each with how many `scorers` it has: what is documented, shown and not merged."""
    found = proposals.standing_proposals(committee.consultation).filter(dossier__isnull=False)
    counted: QuerySet[Any] = found.annotate(scorers=Count("sheets")).order_by("number")
    return counted


def own_marks(actor: Actor, committee: Committee) -> dict[int, list[int]]:
    """Return the marks that an actor's office gave, by the key of each proposal."""
    if not isinstance(actor, Officer):
        return {}
    return dict(sheets_in(committee.consultation).filter(office=actor.office).values_list("proposal", "marks"))


def read_dossier(committee: Committee, proposal: Proposal) -> list[tuple[str, str]]:
    """Return each criterion with what a proposal says to it; then what it said to criteria that are no more."""
    found = Dossier.objects.filter(proposal=proposal).first() if proposal.is_shown else None
    if found is None:
        return []
    said = {fold(name): (name, words) for name, words in found.statements}
    asked = [(name, said.pop(fold(name), (name, ""))[1]) for name in committee.names]
    return [*asked, *said.values()]


def count_owed(officer: Officer) -> Counter[tuple[str, str]]:
    """Count what an office has to score, by the id of each committee and the title of its consultation; one query."""
    seated = committees().filter(seats=officer.office, ruling={}, consultation=OuterRef("consultation"))
    scored = ScoreSheet.objects.filter(proposal=OuterRef("pk"), office=officer.office)
    found = Proposal.objects.filter(Exists(seated), ~Exists(scored), dossier__isnull=False, merged_into=None)
    found = found.filter(contribution__state=State.SHOWN).exclude(organisation=officer.institution_id)
    return Counter(found.annotate(key=seated.values("public_id")).values_list("key", "consultation__title"))


def rank_marks(
    marks: Mapping[str, Sequence[Sequence[int]]], weights: Sequence[int], places: int
) -> list[dict[str, Any]]:
    """Rank proposals (urns) by the sheets of each: the weighted mean of their marks, out of 100.

    Scores that read the same tie and share a rank (1, 2, 2, 4); whoever ties for the last place is selected too.
    """
    rows = []
    for name, sheets in marks.items():
        sums = [sum(column) for column in zip(*sheets, strict=True)]
        points = sum(weight * total for weight, total in zip(weights, sums, strict=True))
        score = _divide(100 * points, BEST_MARK * sum(weights) * len(sheets))
        means = [str(_divide(total, len(sheets))) for total in sums]
        rows.append((score, {"proposal": name, "score": str(score), "sheets": len(sheets), "means": means}))
    rows.sort(key=lambda row: -row[0])
    ranks: dict[Decimal, int] = {}
    for position, (score, _row) in enumerate(rows, start=1):
        ranks.setdefault(score, position)
    return [row | {"rank": ranks[score], "is_selected": ranks[score] <= places} for score, row in rows]


def _divide(top: int, bottom: int) -> Decimal:
    return (Decimal(top) / bottom).quantize(Decimal("0.01"), ROUND_HALF_UP)


def rank_candidates(committee: Committee) -> list[dict[str, Any]]:
    """Return the ranking as the scores stand; it is private until the ruling."""
    given = defaultdict(list)
    for key, marks in sheets_in(committee.consultation).values_list("proposal", "marks"):
        given[key].append(marks)
    scored = {one.urn: given[one.pk] for one in list_candidates(committee) if given[one.pk]}
    return rank_marks(scored, [one["weight"] for one in committee.criteria], committee.places)


def name_ranking(committee: Committee, ranking: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Give the rows of a ranking what a page tells: the proposal as it stands now, ties, and each mean's criterion."""
    scored = sheets_in(committee.consultation).values("proposal")
    found = {one.urn: one for one in proposals.proposals().filter(pk__in=scored)}
    ranks = Counter(row["rank"] for row in ranking)
    return [
        {
            **row,
            "one": found[row["proposal"]],
            "is_tied": ranks[row["rank"]] > 1,
            "by_criterion": list(zip(committee.names, row["means"], strict=True)),
        }
        for row in ranking
    ]


def describe_committee(committee: Committee) -> dict[str, Any]:
    """Return what is public of a committee."""
    return {
        "type": "committee",
        "id": committee.urn,
        "consultation": committee.consultation.urn,
        "seats": sorted(one.urn for one in committee.seats.all()),
        "criteria": committee.criteria,
        "places": committee.places,
        "ruling": committee.ruling or None,
    }


def write_text(committee: Committee) -> tuple[str, str]:
    """Return that as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    return encode_document(describe_committee(committee))


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what committees some urns name."""
    prefix = record.urn("committee", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), one.consultation.jurisdiction.urn, one.consultation.urn)
        for one in (committees().filter(public_id__in=ids) if ids else ())
    }
