"""Reads of what people said: who may read it, what waits, how soon it is answered."""

from __future__ import annotations

import statistics
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Prefetch, Q, QuerySet
from django.db.models.functions import TruncDate

from tequio.contributions import events
from tequio.contributions.models import (
    Answer,
    Attachment,
    Contribution,
    ContributionQuerySet,
    Moderation,
    Point,
    Rules,
    Thread,
)
from tequio.contributions.vocab import SIGNATURE, VERDICTS, Kind, Origin, Passage, Purpose, State
from tequio.kit import urn
from tequio.kit.actor import Actor
from tequio.kit.cache import is_empty, unless_empty
from tequio.kit.prepared import prepared
from tequio.kit.slot import Slot
from tequio.people.models import Institution, Jurisdiction, Office
from tequio.people.queries import Officer, answering_today, own_work
from tequio.people.vocab import COORDINATION, Reach
from tequio.record import queries as record
from tequio.record.events import EntryErased
from tequio.record.queries import Resolved
from tequio.web.ways import Link

# Filled by the rooms above: given urns, the institutions that answer for each, by their keys; besides coordination.
responsible: Slot[[Iterable[str]], Mapping[str, frozenset[int]]] = Slot("contributions.responsible")
# Filled by the rooms above: the address of a form of their own, where a contribution's answer must say more.
answer_pages: Slot[[Contribution], str] = Slot("contributions.answer_pages")
# Filled by the rooms above, given a thing's urn: its parts that people speak about; what a point about it may have
# changed or become; what became of the passages of some of its contributions, by their keys; where it takes comments.
passages: Slot[[str], Sequence[Passage]] = Slot("contributions.passages")
outcomes: Slot[[str], Sequence[Passage]] = Slot("contributions.outcomes")
fates: Slot[[str, Collection[int]], Mapping[int, str]] = Slot("contributions.fates")
comment_pages: Slot[[str], str] = Slot("contributions.comment_pages")
# Filled by the rooms above: whether something that a person holds lets them speak of a thing that is not open to all.
invitations: Slot[[str, str], bool] = Slot("contributions.invitations")
# Filled by the rooms above: where the holder of a contribution's private link (its secret) does more with it.
author_pages: Slot[[Contribution, str], Sequence[Link]] = Slot("contributions.author_pages")
# Filled by the rooms above: each erases what its author added to a contribution, whose text is being erased.
erasers: Slot[[Contribution, datetime], None] = Slot("contributions.erasers")

MODERATED = (
    events.ContributionHidden.name,
    events.ContributionRestored.name,
    events.ContributionMasked.name,
    events.ContributionErased.name,
    EntryErased.name,
)
_Asked = tuple[datetime, datetime | None, date | None]  # when it was asked and answered, and the last day in time


@dataclass(frozen=True)
class Said:
    """A contribution with the thing that it is about, as a list shows them."""

    contribution: Contribution
    thing: Resolved
    is_overdue: bool

    @property
    def subject_part(self) -> Resolved | None:
        """What it is about, where that is a part of something larger: a milestone, a piece of evidence."""
        thread = self.contribution.thread
        return self.thing if thread.thing != thread.subject else None


@dataclass(frozen=True)
class Dispute:
    """Somebody's disagreement with a thing (an urn) of a subject."""

    subject: str
    thing: str
    public_id: str
    is_waiting: bool


@dataclass(frozen=True)
class Talk:
    """What was said about a thing, at a glance; `newest` may be empty."""

    count: int
    answered: int
    newest: Contribution | None


@dataclass(frozen=True)
class Pace:
    """How soon a place answers. `median` is of those answered, in calendar days; None before the first answer."""

    received: int
    answered: int
    waiting: int
    overdue: int
    in_time: int
    median: float | None
    waiting_since: date | None = None

    @property
    def median_text(self) -> str:
        """The median as a page says it: a wait of an hour is not one of no days."""
        return "<1" if (self.median or 0) < 1 else f"{self.median:,g}"


def rules_of(jurisdiction: Jurisdiction) -> Rules:
    """Return how a place answers; the defaults where it never said."""
    return unless_empty(Rules.objects.filter(jurisdiction=jurisdiction)).first() or Rules(jurisdiction=jurisdiction)


def rules_in(places: Iterable[Jurisdiction]) -> dict[int, Rules]:
    """Return the same of some places, by their keys; one query."""
    asked = {place.pk: place for place in places}
    kept = {rules.jurisdiction_id: rules for rules in Rules.objects.filter(jurisdiction__in=asked)}
    return {key: kept.get(key) or Rules(jurisdiction=place) for key, place in asked.items()}


def answer_deadline(jurisdiction: Jurisdiction, day: date, working_days: int) -> date:
    """Return the last day in time of an answer: so many working days of the place after a day."""
    return jurisdiction.add_working_days(day, working_days)


def find_thing(name: str) -> Resolved | None:
    """Return what a urn stands for, if everybody may see it."""
    return record.resolve([name]).get(name)


def answering_institutions(things: Iterable[str]) -> dict[str, frozenset[int]]:
    """Say which institutions answer for some things today: for one that has ended, its main successor."""
    wanted = set(things)
    found: dict[str, frozenset[int]] = {}
    for answer in responsible.ask(wanted):
        found |= answer
    ended = Institution.objects.listed().filter(pk__in=frozenset().union(*found.values()), ended_on__isnull=False)
    today = {one.pk: answering_today(one).pk for one in ended.select_related("successor")}
    return {name: frozenset(today.get(key, key) for key in bodies) for name, bodies in found.items()}


def find_heir(thing: str) -> Institution | None:
    """Return who gets what is put to an institution, by its urn, if that one has ended."""
    name = urn.parse(thing)
    ended = Institution.objects.listed().filter(public_id=name.id, ended_on__isnull=False)
    found = ended.first() if name.kind == "institution" else None
    return answering_today(found) if found else None


def comment_page_of(name: str) -> str:
    """Return the page on which a thing takes comments, if it has one of its own."""
    return next(filter(None, comment_pages.ask(name)), "")


def thread_about(name: str, purpose: str = Purpose.TALK) -> Thread | None:
    """Return the thread about a thing, if anybody ever opened it."""
    return Thread.objects.filter(thing=name, purpose=purpose).select_related("jurisdiction").first()


def contributions_with_details() -> ContributionQuerySet:
    """Return contributions with all that a page tells of each, in a fixed number of queries."""
    answers = Answer.objects.select_related("office__institution").order_by("-pk")
    points = Point.objects.select_related("group", "assignee").order_by("number")
    moderations = Moderation.objects.select_related("office__institution").order_by("-pk")
    return Contribution.objects.select_related(
        "thread__jurisdiction", "office__institution", "entered_by__institution"
    ).prefetch_related(
        Prefetch("points", points.prefetch_related(Prefetch("answers", answers))),
        Prefetch("moderations", moderations),
        Prefetch("files", Attachment.objects.select_related("file__public_copy")),
    )


def answers_to_all() -> QuerySet[Answer]:
    """Return every answer but those to reports of errors, with what it answers."""
    found = Answer.objects.exclude(point__contribution__kind=Kind.ERROR)
    return found.select_related("office__institution", "point__contribution__thread__jurisdiction")


def files_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some stored files an actor may see because somebody handed them in with a contribution.

    Everybody, while the contribution and its thing are public; coordination also while it is hidden, to judge it.
    """
    found = Attachment.objects.filter(file__in=set(files)).select_related("contribution__thread")
    rows = list(found.exclude(contribution__state=State.WITHDRAWN))
    public = record.resolve({row.contribution.thread.thing for row in rows}) if rows else {}
    return {row.file_id for row in rows if row.contribution.thread.thing in public and _may_see_file(row, actor)}


def files_judged(files: Collection[int], actor: Actor) -> set[int]:
    """Return of which files an actor decides who reads them: coordination, which may hide the whole contribution."""
    if not isinstance(actor, Officer) or actor.role != COORDINATION:
        return set()
    here = Attachment.objects.filter(contribution__thread__jurisdiction=actor.jurisdiction_id)
    found = here.filter(file__in=set(files)).exclude(contribution__state=State.WITHDRAWN)
    return set(found.values_list("file_id", flat=True))


def _may_see_file(attached: Attachment, actor: Actor) -> bool:
    if attached.contribution.state == State.SHOWN:
        return True
    place = attached.contribution.thread.jurisdiction_id
    return isinstance(actor, Officer) and actor.role == COORDINATION and actor.jurisdiction_id == place


def disclosable_values(entries: Collection[str]) -> dict[str, set[str]]:
    """Say which personal values of some entries (ids) everybody reads on a page now: a bundle may disclose those."""
    found = Contribution.objects.filter(Q(fact__in=set(entries)) | Q(edit__in=set(entries)), state=State.SHOWN)
    rows = list(found.select_related("thread").prefetch_related("points", "files"))
    public = record.resolve({row.thread.thing for row in rows}) if rows else {}
    return {
        str(key): names for row in rows if row.thread.thing in public for key, names in copies_by_entry(row).items()
    }


def copies_by_entry(contribution: Contribution) -> dict[UUID, set[str]]:
    """Name the personal values that a contribution holds, by the entry that proves them: an edited text has its own."""
    held, first, edit = copies_in(contribution), contribution.fact, contribution.edit
    if first is None:
        return {edit: held & {"text"}} if edit else {}
    return {first: held - {"text"}, edit: held & {"text"}} if edit else {first: held}


def copies_in(contribution: Contribution) -> set[str]:
    """Name the personal values of its entry of which a contribution holds a copy."""
    texts = [contribution.text, *(point.text for point in contribution.points.all())]
    held = {"text": any(texts), **{name: getattr(contribution, name) for name in (*SIGNATURE, "quote")}}
    return {name for name, is_held in held.items() if is_held} | {one.withheld_as for one in contribution.files.all()}


def contributions_about(name: str, purpose: str = Purpose.TALK) -> ContributionQuerySet:
    """Return what was said about a public thing and all beneath it, the newest first."""
    return _public_contributions(Thread.objects.filter(Q(thing=name) | Q(subject=name), purpose=purpose))


def contributions_of(jurisdiction: Jurisdiction) -> ContributionQuerySet:
    """Return all that everybody may read in a place; nothing about what is no longer public."""
    return _public_contributions(Thread.objects.filter(jurisdiction=jurisdiction).exclude(purpose=Purpose.ERRORS))


def _public_contributions(threads: QuerySet[Thread]) -> ContributionQuerySet:
    about = dict(threads.values_list("pk", "thing"))
    public = record.resolve(about.values())
    return (
        contributions_with_details()
        .without_error_reports()
        .filter(thread__in=[key for key, name in about.items() if name in public])
    )


def answerable_by(actor: Actor, jurisdiction: Jurisdiction | None = None) -> ContributionQuerySet:
    """Return what waits for an answer that an actor may give, as policies.can_answer tells of one; first due first."""
    return find_answerable(actor, jurisdiction)[0]


def find_answerable(
    actor: Actor, jurisdiction: Jurisdiction | None = None
) -> tuple[ContributionQuerySet, dict[str, Resolved]]:
    """Return the same, and the things that it is about."""
    waiting = contributions_with_details().waiting().order_by(F("due_on").asc(nulls_last=True), "pk")
    if not isinstance(actor, Officer) or is_empty("contributions"):
        return waiting.none(), {}
    about = Thread.objects.filter(Exists(Contribution.objects.waiting().filter(thread=OuterRef("pk"))))
    threads = list(about.filter(jurisdiction=jurisdiction) if jurisdiction else about)
    if not threads:
        return waiting.none(), {}
    public = record.resolve(one.thing for one in threads)
    behind = answering_institutions(one.thing for one in threads if not _may_answer(actor, one, public, {}))
    theirs = Q(thread__in=[one.pk for one in threads if _may_answer(actor, one, public, behind)])
    assigned = Point.objects.filter(assignee=actor.institution_id, ruling="").values("contribution")
    asked = waiting.filter(theirs | Q(thread__in=[one.pk for one in threads if one.thing in public], pk__in=assigned))
    own = Q(office__isnull=False) & own_work(actor, day=OuterRef("day"), within=Reach.INSTITUTION)
    return asked.alias(day=TruncDate("submitted_at", tzinfo=UTC)).exclude(~Q(kind=Kind.ERROR) & own), public


def _may_answer(
    actor: Officer, thread: Thread, public: Mapping[str, Resolved], behind: Mapping[str, frozenset[int]]
) -> bool:
    if actor.role == COORDINATION and actor.jurisdiction_id == thread.jurisdiction_id:
        return thread.thing in public
    if thread.purpose == Purpose.ERRORS or thread.thing not in public:
        return False
    return actor.institution_id in behind.get(thread.thing, frozenset())


def join_things(found: Iterable[Contribution], *, at: datetime) -> list[Said]:
    """Join contributions with the things that they are about."""
    rows = list(found)
    public = record.resolve({row.thread.thing for row in rows})
    nothing = Resolved("")
    return [
        Said(row, public.get(row.thread.thing, nothing), row.is_overdue(row.thread.jurisdiction.day_of(at)))
        for row in rows
    ]


def talk_of(name: str) -> Talk:
    """Say how much was said about a thing, and the newest of it; one query."""
    found = Contribution.objects.without_error_reports().filter(
        thread__thing=name, thread__purpose=Purpose.TALK, state=State.SHOWN
    )
    rows = list(unless_empty(found).only("pk", "kind", "text", "name", "submitted_at", "answered_at", "public_id"))
    return Talk(len(rows), sum(row.is_answered for row in rows), rows[0] if rows else None)


def count_talk(subject: str, purpose: str = Purpose.TALK) -> tuple[int, int]:
    """Count what was said about a subject and all beneath it, and what of it waits; one query."""
    rows = [] if is_empty("contributions") else _select_answered(subject, str(purpose))
    return len(rows), rows.count(None)


@prepared
def _select_answered(subject: str, purpose: str) -> QuerySet[Contribution, datetime | None]:
    found = Contribution.objects.without_error_reports().filter(
        thread__subject=subject, thread__purpose=purpose, state=State.SHOWN
    )
    return found.order_by().values_list("answered_at", flat=True)


def disputes_in(subjects: Collection[str]) -> list[Dispute]:
    """Return the public disagreements with some subjects and all beneath them, the oldest first; one query.

    One stands until each of its points is turned down, which whoever it disagrees with cannot do.
    """
    rows = [] if is_empty("contributions") else _select_disputes(list(subjects))
    return [Dispute(subject, thing, key, at is None) for subject, thing, key, at in dict.fromkeys(rows)]


@prepared
def _select_disputes(subjects: list[str]) -> QuerySet[Point, tuple[Any, ...]]:
    standing = Point.objects.filter(
        contribution__thread__subject__in=subjects,
        contribution__thread__purpose=Purpose.TALK,
        contribution__kind=Kind.DISPUTE,
        contribution__state=State.SHOWN,
    ).exclude(ruling__in=VERDICTS)
    columns = ("thread__subject", "thread__thing", "public_id", "answered_at")
    oldest_first = standing.order_by("contribution__submitted_at", "contribution_id")
    return oldest_first.values_list(*(f"contribution__{one}" for one in columns))


def count_open_points(thread: Thread) -> int:
    """Count the points of a thread that nobody has ruled on, besides what was hidden or withdrawn.

    What the coordination of its place asked waits for nobody until it is assigned: else it might never close.
    """
    waiting = Point.objects.filter(contribution__thread=thread, contribution__state=State.SHOWN, ruling="")
    return waiting.exclude(match_own(thread)).count()


def match_own(thread: Thread) -> Q:
    """Keep the points that the coordination of a thread's place wrote itself, and assigned to nobody."""
    offices = Office.objects.filter(role=COORDINATION, institution__jurisdiction=thread.jurisdiction_id)
    return Q(contribution__office__in=offices, assignee=None)


def pace_of(jurisdiction: Jurisdiction, *, at: datetime) -> Pace:
    """Say how soon a place answers what was asked on its pages, hidden and withdrawn apart; one query."""
    return paces_of([jurisdiction], at=at)[jurisdiction.pk]


def paces_of(places: Iterable[Jurisdiction], *, at: datetime) -> dict[int, Pace]:
    """Say the same of some places, by their keys; one query."""
    asked = {place.pk: place for place in places}
    found = Contribution.objects.without_error_reports().filter(
        thread__jurisdiction__in=asked, state=State.SHOWN, origin__in=(Origin.SITE, Origin.ENTERED)
    )
    rows: dict[int, list[_Asked]] = {key: [] for key in asked}
    columns = ("thread__jurisdiction", "submitted_at", "answered_at", "due_on")
    for key, submitted_at, answered_at, due_on in found.order_by().values_list(*columns):
        rows[key].append((submitted_at, answered_at, due_on))
    return {key: _measure_pace(place, rows[key], place.day_of(at)) for key, place in asked.items()}


def _measure_pace(place: Jurisdiction, rows: list[_Asked], today: date) -> Pace:
    waits = [(answered - asked).total_seconds() / 86_400 for asked, answered, _due in rows if answered]
    return Pace(
        received=len(rows),
        answered=len(waits),
        waiting=len(rows) - len(waits),
        overdue=sum(1 for _asked, answered, due in rows if not answered and due and due < today),
        in_time=sum(1 for _asked, answered, due in rows if answered and due and place.day_of(answered) <= due),
        median=round(statistics.median(waits), 1) if waits else None,
        waiting_since=min((place.day_of(asked) for asked, answered, _due in rows if not answered), default=None),
    )
