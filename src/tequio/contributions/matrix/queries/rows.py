"""The rows of a matrix, as everybody may read them: many at once, in a few queries."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.urls import reverse

from tequio.contributions import queries
from tequio.contributions.matrix.queries.choices import AT_ONCE, batches, name_passages
from tequio.contributions.models import Answer, Group, Moderation, Point, Thread
from tequio.contributions.vocab import REVIEW_RULINGS, Channel, Kind, Passage, Reason, Ruling, State
from tequio.people.models import Institution, Jurisdiction, Office

_OWN = ("pk", "number", "text", "ruling", "group_id", "assignee_id", "due_on", "outcome", "contribution_id")
_SAID = (
    "public_id",
    "thread_id",
    "kind",
    "state",
    "text",
    "name",
    "office_id",
    "channel",
    "source",
    "submitted_at",
    "edited_at",
    "is_late",
    "passage",
    "quote",
    "due_on",
)
_Values = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Row:
    """One point. Of what was hidden or withdrawn, `text`, `name`, `office` and `quote` are empty.

    `promised_on` is the last day in time for whoever wrote it; `due_on` the one that its assignee was given.
    `came_late` tells that it came after the last day for comments. `answers` counts the corrections too.
    """

    pk: int
    place: Jurisdiction
    today: date
    contribution: str
    number: int
    is_part: bool
    kind: str
    state: str
    hidden_for: str
    text: str
    name: str
    office: Office | None
    channel: str
    source: str
    submitted_at: datetime
    came_late: bool
    passage: Passage | None
    quote: str
    fate: str
    group: Group | None
    assignee: Institution | None
    promised_on: date | None
    due_on: date | None
    ruling: str
    answer: str
    answers: int
    answered_by: Office | None
    answered_at: datetime | None
    first_answered_at: datetime | None
    outcome: Passage | None
    edited_at: datetime | None = None

    @property
    def key(self) -> str:
        return f"{self.contribution}-{self.number}"

    @property
    def url(self) -> str:
        """The page of its contribution."""
        return reverse("contributions:contribution", args=[self.place.slug, self.contribution])

    @property
    def is_shown(self) -> bool:
        return self.state == State.SHOWN

    @property
    def is_waiting(self) -> bool:
        return self.is_shown and not self.ruling

    @property
    def is_past_promised(self) -> bool:
        """Whether it waits past the promised day, whatever day was assigned."""
        return self.is_waiting and self.promised_on is not None and self.promised_on < self.today

    @property
    def is_past_due(self) -> bool:
        """Whether it waits past the assigned day."""
        return self.is_waiting and self.due_on is not None and self.due_on < self.today

    @property
    def is_late(self) -> bool:
        return self.is_past_promised or self.is_past_due

    @property
    def was_answered_late(self) -> bool:
        """Whether its first answer came after the promised day."""
        first = self.first_answered_at
        return first is not None and self.promised_on is not None and self.place.day_of(first) > self.promised_on

    @property
    def ruling_words(self) -> str:
        return str(REVIEW_RULINGS[Ruling(self.ruling)]) if self.ruling else ""

    @property
    def channel_words(self) -> str:
        return str(Channel(self.channel).label)

    @property
    def kind_words(self) -> str:
        return str(Kind(self.kind).label)

    @property
    def hidden_words(self) -> str:
        return str(Reason(self.hidden_for).label) if self.hidden_for else ""


@dataclass(frozen=True)
class _Beside:
    """What some points name, read once for them all."""

    answers: Mapping[int, Sequence[_Values]]
    offices: Mapping[int, Office]
    assignees: Mapping[int, Institution]
    groups: Mapping[int, Group]
    passages: Mapping[str, Passage]
    fates: Mapping[int, str]
    reasons: Mapping[int, str]


def rows_of(thread: Thread, pks: Sequence[int], *, at: datetime) -> Iterator[Row]:
    """Yield the rows of some points of a matrix in the order given; a point that is no more is left out."""
    today = thread.jurisdiction.day_of(at)
    for some in batches(pks, AT_ONCE):
        # By their keys alone: asked for the thread too, SQLite walks all of it.
        read = Point.objects.filter(pk__in=some).order_by().values(*_OWN, *(f"contribution__{one}" for one in _SAID))
        found = {one["pk"]: one for one in read if _belongs(one, thread)}
        beside = _read_beside(thread, list(found.values()))
        yield from (_make_row(found[pk], beside, thread.jurisdiction, today) for pk in some if pk in found)


def _belongs(point: _Values, thread: Thread) -> bool:
    return bool(point["contribution__thread_id"] == thread.pk and point["contribution__kind"] != Kind.ERROR)


def _read_beside(thread: Thread, points: Sequence[_Values]) -> _Beside:
    def gather(name: str) -> set[Any]:
        return {one[name] for one in points if one[name]}

    answers: dict[int, list[_Values]] = {}
    given = Answer.objects.filter(point__in=[one["pk"] for one in points if one["ruling"]]).order_by("-pk")
    for answer in given.values("point_id", "text", "office_id", "at"):
        answers.setdefault(answer["point_id"], []).append(answer)
    offices = gather("contribution__office_id") | {newest["office_id"] for newest, *_older in answers.values()}
    anchored = {one["contribution_id"] for one in points if one["contribution__passage"]}
    hidden = {one["contribution_id"] for one in points if one["contribution__state"] == State.HIDDEN}
    fates = queries.fates.ask(thread.thing, anchored) if anchored else []
    moderations = Moderation.objects.filter(contribution__in=hidden).order_by("pk")
    return _Beside(
        answers=answers,
        offices=Office.objects.select_related("institution__jurisdiction", "role").in_bulk(offices),
        assignees=Institution.objects.listed().select_related("jurisdiction").in_bulk(gather("assignee_id")),
        groups={one.pk: one for one in Group.objects.filter(pk__in=gather("group_id"))},
        passages=name_passages(gather("contribution__passage") | gather("outcome")),
        fates={pk: str(fate) for answer in fates for pk, fate in answer.items()},
        reasons=dict(moderations.values_list("contribution_id", "reason")),
    )


def _make_row(point: _Values, beside: _Beside, place: Jurisdiction, today: date) -> Row:
    is_shown = point["contribution__state"] == State.SHOWN
    answers = beside.answers.get(point["pk"], ())
    return Row(
        pk=point["pk"],
        place=place,
        today=today,
        contribution=point["contribution__public_id"],
        number=point["number"],
        is_part=bool(point["text"]),
        kind=point["contribution__kind"],
        state=point["contribution__state"],
        hidden_for=beside.reasons.get(point["contribution_id"], ""),
        text=(point["text"] or point["contribution__text"]) if is_shown else "",
        name=point["contribution__name"] if is_shown else "",
        office=beside.offices.get(point["contribution__office_id"]) if is_shown else None,
        channel=point["contribution__channel"],
        source=point["contribution__source"] if is_shown else "",
        submitted_at=point["contribution__submitted_at"],
        edited_at=point["contribution__edited_at"],
        came_late=point["contribution__is_late"],
        passage=beside.passages.get(point["contribution__passage"]),
        quote=point["contribution__quote"] if is_shown else "",
        fate=beside.fates.get(point["contribution_id"], ""),
        group=beside.groups.get(point["group_id"]),
        assignee=beside.assignees.get(point["assignee_id"]),
        promised_on=point["contribution__due_on"],
        due_on=point["due_on"],
        ruling=point["ruling"],
        answer=answers[0]["text"] if answers else "",
        answers=len(answers),
        answered_by=beside.offices[answers[0]["office_id"]] if answers else None,
        answered_at=answers[0]["at"] if answers else None,
        first_answered_at=answers[-1]["at"] if answers else None,
        outcome=beside.passages.get(point["outcome"]),
    )
