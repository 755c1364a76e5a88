"""Which rows of a place travel. A table that is not named here gives none."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Max, Q, QuerySet

from tequio.ark.heritage.queries.columns import list_tables
from tequio.contributions import queries as contributions
from tequio.copies.queries import open_copies
from tequio.people.models import Institution, Jurisdiction, Post, Tenure
from tequio.people.queries import Visitor
from tequio.plans import queries as plans
from tequio.plans.queries.reviews import public_reviews
from tequio.succession.models import Succession
from tequio.succession.queries import find_passed
from tequio.tracking.models import PeriodReport
from tequio.tracking.queries.evidence import evidence_visible_to

_Chosen = dict[str, QuerySet[Any]]

# Public whenever the row is at which this column points.
_BELOW: Mapping[str, str] = {
    "jurisdiction": "people.electoralperiod people.population plans.reviewrules plans.formrules tracking.rules "
    "tracking.evaluationrules contributions.rules notices.reminderrule questionnaires.rules catalogue.rules "
    "catalogue.plandeadline people.oversightline people.judgingrule people.termday ark.continuation",
    "from_institution": "people.institution_successors",
    "commitment": "plans.goal plans.citizenproposal plans.mechanism plans.channel plans.result plans.objective "
    "plans.keyaction plans.milestonegroup plans.milestone plans.indicator plans.party plans.baseline plans.means "
    "plans.risk plans.resource plans.sdglink plans.valuelink plans.classification plans.citation plans.phase "
    "plans.deliverable plans.share plans.limitacceptance plans.inheritance plans.extrasection tracking.assessment "
    "plans.amendment",
    "party": "plans.party_posts",
    "share": "plans.share_milestones",
    "milestone": "plans.move tracking.standing tracking.statuschange tracking.moveproposal",
    "plan": "tracking.period",
    "period": "tracking.snapshot",
    "report": "tracking.periodreason",
    "assessment": "tracking.assessmentreply",
    "evidence": "tracking.review",
    "contribution": "contributions.point contributions.moderation",
    "point": "contributions.answer",
    "version": "catalogue.column catalogue.distribution",
    "body": "forum.seat",
    "from_body": "forum.body_joined",
    "seat": "forum.holder",
    "succession": "succession.othersuccessor",
    "pledge": "agreements.practice",
}
# Public where a row that travels points at them, also those of another place.
_NAMED = "people.jurisdiction people.office people.role plans.template catalogue.series contributions.group files.file"


def select_own(place: Jurisdiction) -> _Chosen:
    """Return the rows of a place that everybody reads, but for those that only travel where they are named."""
    chosen = _select_directory(place) | _select_plans(place) | _select_others(place)
    chosen |= _select_talk(place, chosen.values())
    for column, names in _BELOW.items():
        for name in names.split():
            chosen[name] = select_all(name).filter(**{f"{column}__in": chosen[list_tables()[name].links[column]]})
    return chosen


def select_named() -> _Chosen:
    """Return the rows that travel if one that does points at them."""
    listed: _Chosen = {"people.institution": Institution.objects.listed(), "people.post": Post.objects.listed()}
    return listed | {name: select_all(name) for name in _NAMED.split()}


def select_all(name: str) -> QuerySet[Any]:
    """Return all rows of a table."""
    rows: QuerySet[Any] = list_tables()[name].model._base_manager.all()
    return rows


def _select_directory(place: Jurisdiction) -> _Chosen:
    listed = Institution.objects.listed().filter(jurisdiction=place)
    held = Q(institution__in=listed, pk__in=Tenure.objects.values("office"))  # one that was only offered is private
    above = Q(pk=place.pk) | Q(pk=place.parent_id) | Q(pk=place.parent.parent_id if place.parent else None)
    return {
        "people.jurisdiction": Jurisdiction.objects.filter(above),  # their electoral periods bind it too
        "people.institution": listed,
        "people.post": Post.objects.listed().filter(institution__jurisdiction=place),
        "people.office": select_all("people.office").filter(held),
    }


def _select_plans(place: Jurisdiction) -> _Chosen:
    anybody = Visitor()
    shown, promised = plans.plans_of(place, anybody), plans.commitments_of(place, anybody)
    theirs = Q(plan__in=shown) | Q(commitment__in=promised)
    reviews = public_reviews().filter(theirs)
    read = ~Q(kind="review") | Q(pk__in=reviews.values("publication"))
    reports = PeriodReport.objects.filter(period__plan__in=shown)
    last = reports.order_by().values("period", "institution").annotate(last=Max("pk")).values("last")
    return {
        "plans.term": select_all("plans.term"),
        "plans.actionplan": shown,
        "plans.commitment": promised,
        "plans.publication": select_all("plans.publication").filter(theirs, read),
        "plans.publicreview": reviews,
        "tracking.periodreport": reports.filter(pk__in=last),
        "tracking.evidence": evidence_visible_to(anybody).filter(milestone__commitment__in=promised),
    }


def _select_others(place: Jurisdiction) -> _Chosen:
    public = Q(jurisdiction=place, state__in=("published", "withdrawn"))
    datasets = select_all("catalogue.dataset").filter(public)
    decreed = Succession.objects.filter(jurisdiction=place, state__in=("announced", "in-effect", "called-off"))
    copied = [one.pk for one in open_copies(place) if one.citation.rpartition(".")[0] in list_tables()]
    return {
        "copies.linkcopy": select_all("copies.linkcopy").filter(pk__in=copied),
        "succession.succession": decreed,
        "succession.passed": select_all("succession.passed").filter(
            pk__in=[one.pk for one in find_passed(list(decreed))]
        ),
        "catalogue.dataset": datasets,
        "catalogue.version": select_all("catalogue.version").filter(dataset__in=datasets, number__isnull=False),
        "forum.body": select_all("forum.body").filter(jurisdiction=place, is_public=True),
        "agreements.pledge": select_all("agreements.pledge").filter(public),
    }


def _select_talk(place: Jurisdiction, chosen: Iterable[QuerySet[Any]]) -> _Chosen:
    """Choose what was said of things that travel: nobody could answer about the others."""
    named = [rows for rows in chosen if hasattr(rows.model, "public_id")]
    named.append(plans.milestones_visible_to(Visitor(), with_dropped=True).filter(commitment__plan__jurisdiction=place))
    known = {one for rows in named for one in rows.values_list("public_id", flat=True)}
    threads = select_all("contributions.thread").filter(jurisdiction=place, purpose__in=("talk", "review"))
    keys = [key for key, thing in threads.values_list("pk", "thing") if thing.rpartition(":")[2] in known]
    said = contributions.contributions_of(place).filter(thread__in=keys)
    return {
        "contributions.thread": threads.filter(pk__in=keys),
        "contributions.contribution": said,
        "contributions.attachment": select_all("contributions.attachment").filter(
            contribution__in=said.filter(state="shown"), file__is_private=False
        ),
    }
