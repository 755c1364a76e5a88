"""Plans and commitments for programs: what is published, as its public text says it."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db.models import Prefetch, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from ninja import Field, P, PathEx, Query, Router, Schema

from tequio.kit.actor import SYSTEM
from tequio.plans.document import commitment_document, plan_document
from tequio.plans.models import ActionPlan, Commitment, FormRules, Party, Publication, PublicReview
from tequio.plans.queries import (
    commitments_visible_to,
    plans_visible_to,
    public_reviews,
    review_address,
    versions_of_public_texts,
)
from tequio.plans.vocab import AmendmentRule, PublicationKind, Section
from tequio.record import queries as record
from tequio.web.api import (
    ID,
    ONE_ID,
    Listed,
    Newest,
    Paging,
    Thing,
    filter_rows,
    newest_by_subject,
    page_by_id,
    page_by_number,
    thing_fields,
)

router = Router(tags=["plans"])
ROUTERS = (router,)


class PlanOut(Thing):
    """An action plan."""

    jurisdiction: str = Field(description="Its place (urn)")
    name: str = Field(description="Its name")
    ordinal: int | None = Field(description="Its number among the plans of the place")
    start: date = Field(description="First day")
    end: date = Field(description="Last day")
    precision: str = Field(description="Whether both are days or months")
    version: str = Field(description="How finished its text is")
    forum: str = Field(description="Forum or coalition that made it")
    description: str = Field(description="In a few words")
    reported_until: date | None = Field(
        description="Of a past plan: the day as of which it is judged. What nobody reported on is not late then"
    )
    reported_source: str | None = Field(description="The documents that tell of it up to that day")


class PlanWhole(PlanOut):
    """An action plan with its public text."""

    now: dict[str, Any] = Field(description="Its public text, as its pages and papers say it at this moment")


class PartyOut(Schema):
    """Who answers for something, as the document names them. Persons are not named."""

    section: Section = Field(description="In which list of the form")
    role: str = Field(description="The part that it plays")
    name: str = Field(description="Institution or organisation")
    institution: str | None = Field(description="The institution of the directory (urn)")
    unit: str = Field(description="Unit")


class SdgOut(Schema):
    """A goal, or a target of it."""

    goal: int = Field(description="Number of the goal")
    target: str = Field(description="Code of the target, such as 16.10")


class CommitmentOut(Thing):
    """A commitment at a glance."""

    plan: str = Field(description="Its plan (urn)")
    jurisdiction: str = Field(description="Its place (urn)")
    number: str = Field(description="Its number in the plan")
    title: str = Field(description="Its title")
    lede: str = Field(description="In one sentence, for anybody")
    start: date | None = Field(description="First day")
    end: date | None = Field(description="Last day")
    precision: str = Field(description="Whether both are days or months")
    sdgs: list[SdgOut] = Field(description="Sustainable Development Goals that it serves")
    parties: list[PartyOut] = Field(description="Who answers for it")


class CommitmentWhole(CommitmentOut):
    """A commitment with its public text and its tree."""

    sha256: str = Field(description="Fingerprint of the public text, which the record cites")
    text_url: str = Field(description="The exact bytes of that text")
    text: dict[str, Any] = Field(description="The public text: the form, its lists, key actions and milestones")
    now: dict[str, Any] = Field(description="The same, as its pages and papers say it at this moment")


class TextVersionOut(Schema):
    """One version of the public text of a plan or commitment. It is never changed."""

    id: str = Field(description="Place in the list: what `after` takes")
    thing: str = Field(description="Of which plan or commitment (urn)")
    url: str = Field(description="Its page for people")
    entry: Newest | None = Field(description="The newest entry of the record about that plan or commitment")
    number: int = Field(description="Its number: 1 is the first")
    kind: PublicationKind = Field(description="What this step did to the text")
    at: datetime = Field(description="When (UTC)")
    office: str = Field(description="Who did it (urn)")
    reason: str = Field(description="Why; empty for the first")
    sha256: str = Field(description="Fingerprint of the text, which the record cites")
    text_url: str = Field(description="The exact bytes of that text")


class ReviewOut(Schema):
    """A draft that was opened to everybody's comments."""

    id: str = Field(description="Permanent identifier in this site")
    thing: str = Field(description="Of which plan or commitment (urn)")
    url: str = Field(description="Its page for people")
    entry: Newest | None = Field(description="The newest entry of the record about that plan or commitment")
    number: int = Field(description="Which version of the text it shows")
    opens_on: date = Field(description="First day")
    closes_on: date = Field(description="Last day in time")
    reason: str = Field(description="Why it was prolonged; empty if it was not")
    shortenings: list[dict[str, str]] = Field(
        description="Each time that its last day was brought forward, oldest first: `before`, `after` and `reason`"
    )
    sha256: str = Field(description="Fingerprint of the text, which the record cites")


class AmendmentRuleOut(Schema):
    """Who approves amendments of commitments in a place that ever changed it."""

    id: str = Field(description="Place in the list: what `after` takes")
    jurisdiction: str = Field(description="Of which place (urn)")
    url: str = Field(description="Its page for people")
    entry: Newest | None = Field(description="The newest entry of the record about that place")
    rule: AmendmentRule = Field(description="The rule in force")
    changes: list[dict[str, str]] = Field(
        description="Each change, oldest first: `at` (UTC), the rule that `was`, the new `rule`, and the `reason`"
    )


class Numbered(Paging):
    """From where."""

    after: str = Field("", pattern=r"^[0-9]{0,18}$", description="Go on after the row of this id")


class Plans(Paging):
    """Which plans."""

    jurisdiction: str = Field("", pattern=ONE_ID, description="Only of the place of this id")
    on: date | None = Field(None, description="Only those that run on this day")


class Versions(Paging):
    """Which versions."""

    after: str = Field("", pattern=r"^[0-9]{0,18}$", description="Go on after the version of this id")
    plan: str = Field("", pattern=ONE_ID, description="Only of the plan of this id")
    commitment: str = Field("", pattern=ONE_ID, description="Only of the commitment of this id")


class Commitments(Paging):
    """Which commitments."""

    jurisdiction: str = Field("", pattern=ONE_ID, description="Only of the place of this id")
    plan: str = Field("", pattern=ONE_ID, description="Only of the plan of this id")
    institution: str = Field("", pattern=ONE_ID, description="Only those that the institution of this id answers for")
    goal: int | None = Field(None, ge=1, le=17, description="Only those that serve this Sustainable Development Goal")


@router.get("/plans", response=Listed[PlanOut], summary="Action plans", url_name="plans")
def plans(request: HttpRequest, response: HttpResponse, asked: Query[Plans]) -> Any:
    """List the published plans."""
    found = filter_rows(plans_visible_to(SYSTEM), asked, jurisdiction="jurisdiction__public_id")
    if asked.on:
        found = found.filter(start__lte=asked.on, pk__in=ActionPlan.objects.not_ended(asked.on))
    return page_by_id(request, response, found, asked, lambda rows: _describe_plans(request, rows))


@router.get("/plans/{id}", response=PlanWhole, summary="One plan", url_name="plan")
def plan(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one published plan."""
    found = get_object_or_404(plans_visible_to(SYSTEM).select_related("predecessor"), public_id=id)
    return PlanWhole(**_describe_plans(request, [found])[0].model_dump(), now=plan_document(found))


@router.get("/commitments", response=Listed[CommitmentOut], summary="Commitments", url_name="commitments")
def commitments(request: HttpRequest, response: HttpResponse, asked: Query[Commitments]) -> Any:
    """List the published commitments."""
    found = filter_rows(
        _public_commitments(), asked, jurisdiction="plan__jurisdiction__public_id", plan="plan__public_id"
    )
    if asked.institution:
        parties = Party.objects.filter(institution__public_id=asked.institution)
        found = found.filter(pk__in=parties.values("commitment"))
    if asked.goal:
        found = found.filter(pk__in=found.model.objects.filter(sdgs__goal=asked.goal).order_by().values("pk"))
    return page_by_id(request, response, found, asked, lambda rows: _describe_commitments(request, rows))


@router.get("/commitments/{id}", response=CommitmentWhole, summary="One commitment", url_name="commitment")
def commitment(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one published commitment with its whole public text."""
    found = get_object_or_404(_public_commitments(), public_id=id)
    text = get_object_or_404(Publication.objects.order_by("-number"), pk=_last_publication_pk(found))
    return CommitmentWhole(
        **_describe_commitments(request, [found])[0].model_dump(),
        sha256=text.sha256,
        text_url=request.build_absolute_uri(reverse("plans:text", args=[text.sha256])),
        text=json.loads(text.document),
        now=commitment_document(_read_whole(found.pk)),
    )


@router.get("/versions", response=Listed[TextVersionOut], summary="Versions of texts", url_name="versions")
def versions(request: HttpRequest, response: HttpResponse, asked: Query[Versions]) -> Any:
    """List every version of the texts of published plans and commitments, the oldest first, with its reason."""
    found = filter_rows(versions_of_public_texts(), asked, plan="plan__public_id", commitment="commitment__public_id")
    return page_by_number(request, response, found, asked, lambda rows: _describe_versions(request, rows))


@router.get("/reviews", response=Listed[ReviewOut], summary="Drafts to comment on", url_name="reviews")
def reviews(request: HttpRequest, response: HttpResponse, asked: Query[Paging]) -> Any:
    """List the drafts that were opened to public review, the oldest first."""
    return page_by_id(request, response, public_reviews(), asked, lambda rows: _describe_reviews(request, rows))


@router.get("/amendment-rules", response=Listed[AmendmentRuleOut], summary="Who approves", url_name="amendment_rules")
def amendment_rules(request: HttpRequest, response: HttpResponse, asked: Query[Numbered]) -> Any:
    """List the places that changed who approves amendments of commitments, with each change and its reason."""
    found = FormRules.objects.exclude(rule_changes=[]).select_related("jurisdiction")
    return page_by_number(request, response, found, asked, lambda rows: _describe_rules(request, rows))


def _read_whole(pk: int) -> Commitment:
    """Return a commitment with nothing prefetched that holds a part of its rows only."""
    found = Commitment.objects.select_related("plan__jurisdiction", "template")
    return found.prefetch_related("key_actions__indicators").get(pk=pk)


def _last_publication_pk(found: Commitment) -> int | None:
    return found.publications.order_by("-number").values_list("pk", flat=True).first()


def _public_commitments() -> QuerySet[Commitment]:
    own = Party.objects.filter(Q(milestone__isnull=True) & Q(key_action__isnull=True)).select_related("institution")
    return commitments_visible_to(SYSTEM).prefetch_related("sdgs", Prefetch("parties", own.order_by("order", "pk")))


def _describe_plans(request: HttpRequest, rows: Sequence[ActionPlan]) -> list[PlanOut]:
    told = newest_by_subject(request, record.newest_of(one.urn for one in rows))
    return [
        PlanOut(
            **thing_fields(request, one, told),
            jurisdiction=one.jurisdiction.urn,
            name=one.name,
            ordinal=one.ordinal,
            start=one.start,
            end=one.end,
            precision=one.precision,
            version=one.version,
            forum=one.forum,
            description=one.description,
            reported_until=one.reported_until,
            reported_source=one.reported_source if one.reported_until else None,
        )
        for one in rows
    ]


def _describe_commitments(request: HttpRequest, rows: Sequence[Commitment]) -> list[CommitmentOut]:
    told = newest_by_subject(request, record.newest_of(one.urn for one in rows))
    return [
        CommitmentOut(
            **thing_fields(request, one, told),
            plan=one.plan.urn,
            jurisdiction=one.plan.jurisdiction.urn,
            number=one.number,
            title=one.title,
            lede=one.lede,
            start=one.start,
            end=one.end,
            precision=one.precision,
            sdgs=[SdgOut(goal=link.goal, target=link.target) for link in one.sdgs.all()],
            parties=[_describe_party(party) for party in one.parties.all()],
        )
        for one in rows
    ]


def _describe_party(party: Party) -> PartyOut:
    return PartyOut(
        section=Section(party.section),
        role=party.role,
        name=party.name,
        institution=party.institution.urn if party.institution else None,
        unit=party.unit,
    )


def _describe_versions(request: HttpRequest, rows: Sequence[Publication]) -> list[TextVersionOut]:
    things = {one.pk: _thing_of(one) for one in rows}
    told = newest_by_subject(request, record.newest_of(one.urn for one in things.values()))
    return [
        TextVersionOut(
            id=str(one.pk),
            thing=things[one.pk].urn,
            url=request.build_absolute_uri(things[one.pk].get_absolute_url()),
            entry=told.get(things[one.pk].urn),
            kind=PublicationKind(one.kind),
            text_url=request.build_absolute_uri(reverse("plans:text", args=[one.sha256])),
            **{name: getattr(one, name) for name in ("number", "at", "office", "reason", "sha256")},
        )
        for one in rows
    ]


def _describe_reviews(request: HttpRequest, rows: Sequence[PublicReview]) -> list[ReviewOut]:
    told = newest_by_subject(request, record.newest_of(one.thing.urn for one in rows))
    return [
        ReviewOut(
            id=one.public_id,
            thing=one.thing.urn,
            url=request.build_absolute_uri(review_address(one)),
            entry=told.get(one.thing.urn),
            number=one.publication.number,
            sha256=one.publication.sha256,
            **{name: getattr(one, name) for name in ("opens_on", "closes_on", "reason", "shortenings")},
        )
        for one in rows
    ]


def _describe_rules(request: HttpRequest, rows: Sequence[FormRules]) -> list[AmendmentRuleOut]:
    told = newest_by_subject(request, record.newest_of(one.jurisdiction.urn for one in rows))
    return [
        AmendmentRuleOut(
            id=str(one.pk),
            jurisdiction=one.jurisdiction.urn,
            url=request.build_absolute_uri(reverse("tracking:plans", args=[one.jurisdiction.slug])),
            entry=told.get(one.jurisdiction.urn),
            rule=AmendmentRule(one.amendments),
            changes=one.rule_changes,
        )
        for one in rows
    ]


def _thing_of(one: Publication) -> Any:
    return one.commitment or one.plan
