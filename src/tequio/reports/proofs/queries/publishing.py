"""Whether there is a site, and how often something is published on it: by its own clock, whatever a document says."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from functools import cached_property, partial
from itertools import chain
from typing import Any
from zoneinfo import ZoneInfo

from django.db.models import DateField, F, Max, Min, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Concat, TruncDate
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.consultations.events import CallPublished
from tequio.consultations.models import Consultation
from tequio.evidence.vocab import ReviewDecision
from tequio.forum.acts.models import Act
from tequio.forum.acts.queries.acts import public_acts
from tequio.forum.standards.queries import judge_days, show_gathering
from tequio.gatherings.events import GatheringReported
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import State as GatheringState
from tequio.kit.cache import cached_each, is_empty
from tequio.kit.part import list_off
from tequio.kit.prepared import prepared
from tequio.kit.requirement import MOST_SHOWN, Light, Showing, Standing
from tequio.people.models import Jurisdiction
from tequio.plans.models import Publication
from tequio.plans.queries import public_reviews
from tequio.plans.vocab import PublicationKind, State
from tequio.record import queries as record
from tequio.reports.models import Edition
from tequio.reports.proofs import vocab
from tequio.reports.proofs.queries.cycle import Cycle, show_call, show_review
from tequio.reports.queries.reports import published_reports
from tequio.reports.vocab import PART_CODE
from tequio.tracking.models import Evidence, Review, StatusChange
from tequio.tracking.queries.evidence import accepted_and_public
from tequio.tracking.queries.lists import public
from tequio.tracking.vocab import Cause
from tequio.web.templatetags.tequio import day

_EACH = 3  # the newest of each kind that may be shown
_OF_STEP = "milestone__commitment__plan__jurisdiction"
# Rows, and how one is shown with its day.
_Kind = tuple[QuerySet[Any], Callable[[Any, date], Showing]]


@dataclass(frozen=True)
class _Shelf:
    """Public things of one kind: their rows, the day on which each was published, and how one is shown."""

    rows: QuerySet[Any]
    dated: Any
    show: Callable[[Any, date], Showing]
    part: str = ""


@dataclass
class _LazyProofs(Sequence[Showing]):
    """Proofs that are read when somebody looks at them: a desk does not."""

    read: Callable[[], Sequence[Showing]]

    @cached_property
    def _rows(self) -> Sequence[Showing]:
        return self.read()

    def __getitem__(self, key: Any) -> Any:
        return self._rows[key]

    def __len__(self) -> int:
        return len(self._rows)


def judge_cycle(cycle: Cycle) -> list[Standing]:
    """Say how a place stands with 2.1, 2.2 and the news of its website."""
    days = list({*chain(*cached_each((_date_work, _date_documents), cycle.place, cycle.today))})
    shown = _LazyProofs(partial(_show_newest, cycle.place, cycle.today))
    kept, told = (judge_days(days, asked, cycle.today) for asked in (vocab.REPOSITORY, vocab.UPDATED))
    last = _("It was last updated on %(day)s.") % {"day": day(max(days))} if days else _("Nothing is published yet.")
    count = _("Days with an update in the last twelve months: %(n)s.") % {"n": kept.count}
    return [
        _judge_website(cycle),
        Standing(vocab.REPOSITORY, kept.light, f"{last} {count}", shown, kept.due),
        Standing(vocab.UPDATED, told.light, last, _LazyProofs(partial(shown.__getitem__, slice(3))), told.due),
    ]


def _judge_website(cycle: Cycle) -> Standing:
    drafts = [one.shown for one in cycle.openings if one.closes_on and not one.call] if cycle.draft else []
    if shown := [*cycle.show_plan(), *drafts[-1:]]:
        return Standing(vocab.WEBSITE, Light.MET, _("This site shows the plan to anybody, without an account."), shown)
    return Standing(vocab.WEBSITE, Light.UNMET, _("No plan and no draft of one is public on this site."))


def _show_newest(place: Jurisdiction, today: date) -> list[Showing]:
    found = chain(*cached_each((_show_work, _show_documents), place, today))
    return sorted(dict.fromkeys(found), key=lambda one: one.on, reverse=True)[:MOST_SHOWN]


def _date_documents(place: Jurisdiction, today: date) -> list[date]:
    first, *others = (rows.order_by().values_list("day", flat=True) for rows, _show in _select_documents(place, today))
    return list(first.union(*others).order_by())


def _show_documents(place: Jurisdiction, today: date) -> list[Showing]:
    found = _select_documents(place, today)
    return [show(row, row.day) for rows, show in found for row in rows.order_by("-day", "-pk")[:_EACH]]


def _select_documents(place: Jurisdiction, today: date) -> list[_Kind]:
    off = list_off(place.unused_parts)
    shelves = [one for one in _list_documents(place) if not one.part or not (one.part in off or is_empty(one.part))]
    return [(one.rows.annotate(day=one.dated).filter(day__lte=today), one.show) for one in shelves]


def _date_work(place: Jurisdiction, today: date) -> list[date]:
    """Find the local days by the first and last instant of each day in UTC: SQLite asks Python for a row's own."""
    return [on for on in map(place.day_of, chain(*_select_instants(place.pk))) if on <= today]


@prepared
def _select_instants(place: int) -> Any:
    first, second = (
        rows.values(day=Cast("at", DateField())).annotate(first=Min("at"), last=Max("at")).values_list("first", "last")
        for rows, _show in _select_work(place)
    )
    return first.union(second, all=True).order_by()


def _show_work(place: Jurisdiction, today: date) -> list[Showing]:
    until = datetime.combine(today, time.max, ZoneInfo(place.time_zone))
    found = ((rows.filter(at__lte=until).order_by("-at", "-pk"), show) for rows, show in _select_work(place.pk))
    return [show(row, place.day_of(row.at)) for rows, show in found for row in rows[:_EACH]]


def _select_work(place: int) -> list[_Kind]:
    pieces = Evidence.objects.filter(accepted_and_public("milestone__commitment__"), **{_OF_STEP: place})
    reviews = Review.objects.filter(evidence__in=pieces, decision=ReviewDecision.ACCEPTED).order_by()
    changes = StatusChange.objects.filter(public("milestone__commitment__"), jurisdiction=place).order_by()
    return [
        (reviews.select_related(f"evidence__{_OF_STEP}", "evidence__file"), _show_piece),
        (changes.filter(cause=Cause.REPORT).select_related(_OF_STEP), _show_progress),
    ]


def _list_documents(place: Jurisdiction) -> Iterator[_Shelf]:
    by = partial(TruncDate, tzinfo=ZoneInfo(place.time_zone))
    own = Q(plan__jurisdiction=place, plan__state=State.PUBLISHED)
    own |= public("commitment__") & Q(commitment__plan__jurisdiction=place)
    texts = Publication.objects.filter(own, kind__in=(PublicationKind.PUBLISHED, PublicationKind.CORRECTED))
    texts = texts.select_related("plan__jurisdiction", "commitment__plan__jurisdiction").defer("document")
    yield _Shelf(texts, by("at"), _show_text)
    drafts = public_reviews().filter(Q(plan__jurisdiction=place) | Q(commitment__plan__jurisdiction=place))
    yield _Shelf(drafts, by("publication__at"), lambda review, on: replace(show_review(review).shown, on=on))
    yield _Shelf(public_acts().filter(session__body__jurisdiction=place), by("frozen_at"), _show_act, "forum")
    reported = Gathering.objects.filter(jurisdiction=place, state=GatheringState.REPORTED)
    its_urn = Concat(Value(record.urn("gathering", "")), OuterRef("public_id"))
    told = record.of_types(GatheringReported.name, tenant=place.urn).filter(subject=its_urn).values("at")[:1]
    yield _Shelf(reported.select_related("jurisdiction"), by(Subquery(told)), show_gathering, "gatherings")
    calls = Consultation.objects.only_public().filter(jurisdiction=place).select_related("jurisdiction")
    yield _Shelf(calls, F("concluded_on"), _show_results, "consultations")
    its_urn = Concat(Value(record.urn("consultation", "")), OuterRef("public_id"))
    called = record.of_types(CallPublished.name, tenant=place.urn).filter(subject=its_urn).values("at")[:1]
    yield _Shelf(calls, by(Subquery(called)), lambda call, on: replace(show_call(call), on=on), "consultations")
    editions = Edition.objects.filter(report__in=published_reports().filter(jurisdiction=place)).defer("text")
    yield _Shelf(editions.select_related("report__jurisdiction"), F("issued_on"), _show_edition, PART_CODE)


def _show_piece(review: Review, on: date) -> Showing:
    piece = review.evidence
    files = (piece.file.get_absolute_url(),) if piece.file and not piece.file.is_private else ()
    return Showing(piece.title, piece.get_absolute_url(), on, piece.milestone.commitment.urn, files)


def _show_progress(change: StatusChange, on: date) -> Showing:
    leaf = change.milestone
    return Showing(
        _("Progress of “%(title)s”") % {"title": leaf.title}, leaf.get_absolute_url(), on, leaf.commitment.urn
    )


def _show_text(text: Publication, on: date) -> Showing:
    thing: Any = text.commitment or text.plan
    return Showing(str(thing), thing.get_absolute_url(), on, thing.urn, (reverse("plans:text", args=[text.sha256]),))


def _show_act(act: Act, on: date) -> Showing:
    return Showing(act.title, act.get_absolute_url(), on, act.urn, (act.address("act_pdf"),))


def _show_results(call: Consultation, on: date) -> Showing:
    return Showing(call.title, call.address("report"), on, call.urn, (call.address("text", call.slug),))


def _show_edition(edition: Edition, on: date) -> Showing:
    report = edition.report
    version = [report.jurisdiction.slug, report.public_id, edition.number]
    # People read the PDF; the record cites the JSON.
    files = tuple(reverse("reports:version_file", args=[*version, shape]) for shape in ("pdf", "json"))
    return Showing(report.title, report.get_absolute_url(), on, report.urn, files)
