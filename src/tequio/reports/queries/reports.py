"""Which reports there are, who sees them, and what one may be about."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import Exists, Q, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.vocab import DiagnosisState
from tequio.gatherings.queries import manages
from tequio.gatherings.vocab import State as Met
from tequio.kit.actor import Actor
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.people.vocab import Publicity
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only
from tequio.reports.models import Edition, Report
from tequio.reports.queries.shaping import read_plain_words
from tequio.reports.queries.signed import read_signed
from tequio.tracking.queries import answered_by
from tequio.training.queries import all_workshops
from tequio.training.reporting.queries import milestones_to_prove

# A report is public only as long as the plan and the commitment that it tells of.
_IN_SIGHT = (Q(plan=None) | Q(plan__state=Publicity.PUBLISHED)) & (
    Q(commitment=None) | Q(commitment__state=Publicity.PUBLISHED)
)
_KNOWN = ~Q(state=Publicity.DRAFT) & _IN_SIGHT


def all_reports() -> QuerySet[Report]:
    """Return every report, with its place at hand."""
    return Report.objects.select_related("jurisdiction")


def published_reports() -> QuerySet[Report]:
    """Return those that everybody reads."""
    return all_reports().filter(_IN_SIGHT, state=Publicity.PUBLISHED)


def withdrawn_reports() -> QuerySet[Report]:
    """Return those of which everybody reads why they went."""
    return all_reports().filter(_IN_SIGHT, state=Publicity.WITHDRAWN)


def ever_withdrawn_reports() -> QuerySet[Report]:
    """Return those, and the ones that came back."""
    return all_reports().filter(Q(state=Publicity.WITHDRAWN) | ~Q(returns=[]), _IN_SIGHT)


def published_editions() -> QuerySet[Edition]:
    """Return the versions of the reports that everybody reads, signed or not, without their texts."""
    return Edition.objects.filter(report__in=published_reports()).select_related("report__jurisdiction").defer("text")


def written_by(actor: Actor, place: Jurisdiction) -> Q:
    """Keep the reports that an actor works on: all for the coordination, else its institution's."""
    if coordinates(actor, place):
        return Q(jurisdiction=place)
    if not isinstance(actor, Officer):
        return Q(pk__in=())
    own = Q(author=actor.institution_id) | Q(author__merged_into=actor.institution_id)
    return Q(jurisdiction=place) & (own | Q(workshop__isnull=False) if manages(actor, place.pk) else own)


def reports_for(actor: Actor, place: Jurisdiction) -> QuerySet[Report]:
    """Return the reports of a place of which an actor may know."""
    return all_reports().filter(_KNOWN | written_by(actor, place), jurisdiction=place)


def find_edition(report: Report, number: int | None = None) -> Edition | None:
    """Return a version, or the newest, if its text is the one that was signed; none of a withdrawn report."""
    signed = read_signed(report)
    number = number or signed.newest
    return signed.read_editions(number).get(number)


def offer_subjects(about: str, place: Jurisdiction) -> QuerySet[Any]:
    """Return the things of one kind that a report may be about: the public ones of its place."""
    promised = Commitment.objects.filter(
        plan__jurisdiction=place, plan__state=Publicity.PUBLISHED, state=Publicity.PUBLISHED
    ).select_related("plan__jurisdiction")
    milestones = Milestone.objects.filter(commitment__in=promised).select_related("commitment__plan__jurisdiction")
    offers: dict[str, QuerySet[Any]] = {
        "place": Jurisdiction.objects.filter(pk=place.pk),
        "plan": ActionPlan.objects.filter(jurisdiction=place, state=Publicity.PUBLISHED),
        "commitment": promised,
        "milestone": milestones.order_by("commitment_id", "order", "pk"),
        "workshop": all_workshops().filter(gathering__jurisdiction=place, gathering__state=Met.REPORTED),
        "diagnosis": Diagnosis.objects.filter(jurisdiction=place, state=DiagnosisState.PUBLISHED),
        "institution": Institution.objects.listed().filter(jurisdiction=place, merged_into=None),
    }
    return offers[about]


def offer_own_subjects(about: str, place: Jurisdiction, actor: Actor) -> QuerySet[Any]:
    """Keep those about which an actor may write, as `can_begin_report` tells of one."""
    offered = offer_subjects(about, place)
    if coordinates(actor, place):
        return offered
    if about == "milestone":
        return offered.filter(pk__in=answered_by(actor).values("pk"))
    if about == "institution" and isinstance(actor, Officer):
        return offered.filter(pk=actor.institution_id)
    return offered.none()


def list_lacking(abouts: Iterable[str], place: Jurisdiction, actor: Actor) -> set[str]:
    """Return the kinds of thing of which an actor has none to write about; one query."""
    asked = {f"has_{one}": Exists(offer_own_subjects(one, place, actor)) for one in abouts}
    found = Jurisdiction.objects.filter(pk=place.pk).values(**asked).get() if asked else {}
    return {name.removeprefix("has_") for name, is_there in found.items() if not is_there}


def offer_milestones(report: Report, actor: Actor) -> QuerySet[Milestone]:
    """Return the milestones for which an actor may hand a report in as evidence."""
    offered = offer_own_subjects("milestone", report.jurisdiction, actor)
    if report.workshop:
        return offered.filter(pk__in=milestones_to_prove(report.workshop).values("pk"))
    return offered.filter(commitment=report.commitment_id) if report.commitment_id else offered


@resolves_only("report")
def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what reports some urns name: the public ones."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _reports_by_urn(urns).filter(_KNOWN)
    }


def find_report_by_urn(urn: str) -> Report | None:
    """Return the report that a urn names, whoever may know of it."""
    return _reports_by_urn([urn]).first()


def publishes_picture(report: Report, reference: str) -> bool:
    """Tell whether a version that everybody reads has a picture among its words: its JSON has a key of that name."""
    return published_editions().filter(report=report, text__contains=f'"{reference}":"').exists()


def findable_reports() -> Source:
    """Return how reports are found by the site search: by their titles and people's words."""
    return Source(kinds={"report": (_("Reports"), 6)}, read=_read_reports, under=_report_under, every=_every_report)


def _reports_by_urn(urns: Iterable[str]) -> QuerySet[Report]:
    prefix = record.urn("report", "")
    return all_reports().filter(public_id__in=[name.removeprefix(prefix) for name in urns if name.startswith(prefix)])


def _read_reports(urns: Iterable[str]) -> Iterator[Document]:
    for one in _reports_by_urn(urns).filter(_IN_SIGHT, state=Publicity.PUBLISHED):
        if edition := find_edition(one):
            text, place = "\n".join(map(read_plain_words, edition.document["parts"])), one.jurisdiction
            yield Document(one.urn, "report", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name)


def _report_under(subject: str) -> Iterator[str]:
    named = parse(subject)
    if named.kind in ("plan", "commitment"):
        return (one.urn for one in Report.objects.filter(**{f"{named.kind}__public_id": named.id}))
    return iter([subject] if named.kind == "report" else [])


def _every_report() -> Iterator[str]:
    return (one.urn for one in Report.objects.filter(state=Publicity.PUBLISHED).order_by("pk").iterator())
