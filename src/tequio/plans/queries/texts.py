"""Published texts, uploaded documents and the words to choose from."""

from __future__ import annotations

from datetime import date, datetime

from django.db.models import Case, Q, QuerySet, When
from django.http import Http404
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.plans.events import CommitmentWithdrawn
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument, Publication, Template, Term
from tequio.plans.queries.reviews import is_review_public
from tequio.plans.vocab import PLAIN, PublicationKind, State
from tequio.record import queries as record
from tequio.web.problems import Gone


def publications_of(thing: ActionPlan | Commitment) -> QuerySet[Publication]:
    """Return the versions of a public text, newest first."""
    return thing.publications.order_by("-number")


def public_since(thing: ActionPlan | Commitment) -> datetime | None:
    """Return when what everybody sees was published, the last time that it was; None for what nobody sees."""
    plan = thing if isinstance(thing, ActionPlan) else thing.plan
    published = publications_of(thing).filter(kind=PublicationKind.PUBLISHED)
    return published.values_list("at", flat=True).first() if thing.is_published and plan.is_published else None


def explain_absence(place: Jurisdiction, **lookup: str) -> Gone | Http404:
    """Return what to raise for a commitment that somebody may not see, which `lookup` names.

    Of one that was withdrawn from a public plan: when and why, and nothing else.
    """
    gone = Commitment.objects.filter(
        state=State.WITHDRAWN, plan__state=State.PUBLISHED, plan__jurisdiction=place, **lookup
    )
    withdrawals = Publication.objects.filter(kind=PublicationKind.WITHDRAWN, commitment__in=gone)
    last = withdrawals.select_related("commitment__plan__jurisdiction").order_by("-number").first()
    if last is None or last.commitment is None:
        return Http404()
    entry = record.feed().filter(subject=last.commitment.urn, type=CommitmentWithdrawn.name).order_by("-pk").first()
    told = {"reason": last.reason, "on": place.day_of(last.at), "plan": last.commitment.plan}
    return Gone("plans/withdrawn.html", _("This commitment was withdrawn"), last.reason, entry=entry, **told)


def versions_of_public_texts() -> QuerySet[Publication]:
    """Return every version of the texts of plans and commitments that are public now."""
    plans = Q(plan__state=State.PUBLISHED)
    commitments = Q(commitment__state=State.PUBLISHED, commitment__plan__state=State.PUBLISHED)
    return Publication.objects.filter(plans | commitments).select_related(
        "plan__jurisdiction", "commitment__plan__jurisdiction"
    )


def publication_behind(sha256: str) -> Publication | None:
    """Return a publication by the hash of its text; of equal texts, one that is still public if any is."""
    found = Publication.objects.filter(sha256=sha256).select_related("plan", "commitment__plan").order_by("-pk")
    rows = list(found)
    return next((row for row in rows if is_public(row)), rows[0] if rows else None)


def is_public(publication: Publication) -> bool:
    """Tell whether what a publication was of is still public."""
    if publication.kind == PublicationKind.REVIEW:
        return is_review_public(publication)
    if publication.commitment is not None:
        return publication.commitment.is_published and publication.commitment.plan.is_published
    return publication.plan is not None and publication.plan.is_published


def templates() -> QuerySet[Template]:
    """Return the forms to choose from: the newest version of each, the plain one first."""
    newest = dict(Template.objects.order_by("code", "version").values_list("code", "pk"))
    return Template.objects.filter(pk__in=newest.values()).order_by(Case(When(code=PLAIN, then=0), default=1), "code")


def documents_waiting(jurisdiction: Jurisdiction, actor: Actor) -> QuerySet[ImportedDocument]:
    """Return the uploads that nobody confirmed yet and the actor may open, without their bodies."""
    waiting = documents_open_to(actor, jurisdiction).filter(confirmed_at__isnull=True)
    return waiting.order_by("-uploaded_at")


def documents_open_to(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[ImportedDocument]:
    """Return a place's uploads: all of them for coordination, else those of the actor's own office.

    Their bytes are fetched when they are asked for.
    """
    found = ImportedDocument.objects.filter(jurisdiction=jurisdiction).select_related("jurisdiction")
    found = found.defer("body", "extracted")
    return found if coordinates(actor, jurisdiction) else found.filter(office=actor.handle)


def terms_of(scheme: str, *, on: date, chosen: tuple[int, ...] = ()) -> list[Term]:
    """Return the terms to choose from: those in force on a day, and those chosen before whatever their age."""
    in_force = {term.pk for term in Term.objects.in_scheme(scheme, on=on)}
    return [
        term for term in Term.objects.in_scheme(scheme).order_by("order") if term.pk in in_force or term.pk in chosen
    ]
