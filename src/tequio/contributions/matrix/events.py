"""The facts of the matrix. Each names its points by their keys: a contribution's id, and a number within it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.contributions.vocab import MOST_POINTS
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Body, Shown, Source, just
from tequio.kit.topic import Topic


def _show_points(says: Mapping[str, Source], cites: Mapping[str, Source] | None = None) -> tuple[Shown, ...]:
    """Say where the API shows the points of a fact: for each number, within the contributions that it names with it."""
    return tuple(
        Shown(
            "contributions",
            key={"urn": _name_contributions(number)},
            says={f"points.number={number}.{name}": source for name, source in says.items()},
            cites={f"points.number={number}.{name}": source for name, source in (cites or {}).items()},
        )
        for number in range(1, MOST_POINTS + 1)
    )


def _name_contributions(number: int) -> Source:
    def read(body: Body) -> list[str]:
        site = body["tenant"].rsplit(":", 2)[0]
        keys = (key.partition("-") for key in body["data"]["points"])
        return [f"{site}:contribution:{name}" for name, _dash, within in keys if within == str(number)]

    return read


class PointsAssigned(Fact):
    """Some points are for an institution to answer, by a day if one was set. The promised day stays what it was."""

    name = "contributions.points-assigned"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s asked %(institution)s to answer points about “%(thing)s” (%(count)s).")
    shown = _show_points({"assignee": "institution", "due_on": "due_on"})

    thing: str
    points: tuple[str, ...]
    count: int
    institution: str
    due_on: date | None


class PointsPassedOn(Fact):
    """Some points that waited for an institution that ended are for its successor to answer, by the same days."""

    name = "contributions.points-passed-on"
    topic = Topic.PARTICIPATION
    sentence = _(
        "%(actor)s recorded that %(successor)s answers points about “%(thing)s” in place of %(ended)s (%(count)s)."
    )
    shown = _show_points({"assignee": "successor"})

    thing: str
    points: tuple[str, ...]
    count: int
    ended: str
    successor: str
    succession: str
    on: date


class PointsUnassigned(Fact):
    """Some points are again only for those who answer for the thing."""

    name = "contributions.points-unassigned"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s took back the assignment of points about “%(thing)s” (%(count)s).")
    shown = _show_points({"assignee": just(None), "due_on": just(None)})

    thing: str
    points: tuple[str, ...]
    count: int


class PointsGrouped(Fact):
    """Some points say the same: `title` is the SHA-256 of what their group is called."""

    name = "contributions.points-grouped"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s grouped points about “%(thing)s” that say the same (%(count)s).")
    shown = _show_points({}, cites={"group": "title"})

    thing: str
    points: tuple[str, ...]
    count: int
    title: str


class PointsUngrouped(Fact):
    """Some points stand alone again. Their answers stay."""

    name = "contributions.points-ungrouped"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s took points about “%(thing)s” out of their group (%(count)s).")
    shown = _show_points({"group": just("")})

    thing: str
    points: tuple[str, ...]
    count: int


class OutcomeLinked(Fact):
    """Some points changed a paragraph, or became a commitment."""

    name = "contributions.outcome-linked"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s linked points about “%(thing)s” to what came of them, “%(outcome)s” (%(count)s).")
    shown = _show_points({"outcome": "outcome"})

    thing: str
    points: tuple[str, ...]
    count: int
    outcome: str


class OutcomeUnlinked(Fact):
    """What some points were said to have changed was taken back."""

    name = "contributions.outcome-unlinked"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s removed the link from points about “%(thing)s” to what came of them (%(count)s).")
    shown = _show_points({"outcome": just(None)})

    thing: str
    points: tuple[str, ...]
    count: int


class GroupAnswered(Trace):
    """One answer was given to a point and to those of its group that take it. Each has a public fact of its own."""

    name = "contributions.group-answered"
    sentence = _("%(actor)s answered a group of points at once (%(count)s).")

    thing: str
    point: str
    count: int


class PointsArranged(Trace):
    """One decision changed so many points. The public facts that tell it name them a few at a time."""

    name = "contributions.points-arranged"
    sentence = _("%(actor)s changed points of a matrix at once (%(count)s).")

    thing: str
    count: int
