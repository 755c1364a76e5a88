"""Reads of seating: a whole room at once, however large."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from itertools import groupby

from django.utils.translation import gettext as _

from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import Standing
from tequio.gatherings.vocab import Kind
from tequio.kit.text import fold
from tequio.training.models import Workshop
from tequio.training.seating import verdict
from tequio.training.seating.models import Layout, Seat, Team
from tequio.training.seating.vocab import Crowd


@dataclass(frozen=True)
class Sitter:
    """Somebody on the list of a workshop, and their team if they have one."""

    person: Registration
    team: Team | None

    def __str__(self) -> str:
        return self.person.name or _("Name erased")

    @cached_property
    def body(self) -> str:
        """What colleagues have in common. Whoever named no institution is nobody's colleague."""
        return fold(self.person.institution_name) or f" {self.person.pk}"

    def belongs_to(self, crowd: str) -> bool:
        """Tell whether they are among those who get a seat."""
        return self.person.has_arrived or (crowd == Crowd.EXPECTED and self.person.standing == Standing.PLACED)


@dataclass(frozen=True)
class Table:
    """A table, with the members of each team."""

    number: int
    teams: list[tuple[Team, list[Sitter]]]

    @property
    def size(self) -> int:
        return sum(len(members) for _team, members in self.teams)


@dataclass(frozen=True)
class Room:
    """The tables of a workshop, and everybody on its list by name."""

    layout: Layout
    teams: list[Team]
    people: list[Sitter]

    @cached_property
    def tables(self) -> list[Table]:
        members: dict[Team, list[Sitter]] = {team: [] for team in self.teams}
        for one in self.people:
            if one.team:
                members[one.team].append(one)
        return [Table(number, list(teams)) for number, teams in groupby(members.items(), lambda pair: pair[0].table)]

    @cached_property
    def has_begun(self) -> bool:
        return any(one.person.has_arrived for one in self.people)

    @property
    def seated(self) -> list[Sitter]:
        return [one for one in self.people if one.team]

    @property
    def unseated(self) -> list[Sitter]:
        return [one for one in self.people if not one.team and one.belongs_to(self.layout.crowd)]

    @property
    def short_tables(self) -> list[int]:
        return [one.number for one in self.tables if 0 < one.size < self.layout.least]

    @property
    def mixing(self) -> dict[str, int]:
        """The pairs of colleagues at tables and in teams, and the fewest that there could be."""
        seated, bodies = [(one.body, one.team) for one in self.people if one.team], [one.body for one in self.seated]
        return {
            "tables": verdict.count_pairs((body, team.table) for body, team in seated),
            "teams": verdict.count_pairs(seated),
            "best_tables": verdict.count_fewest_pairs(bodies, len(self.tables)),
            "best_teams": verdict.count_fewest_pairs(bodies, len(self.teams)),
        }

    def find_sitter(self, public_id: str) -> Sitter | None:
        """Return whom the id of a registration names here."""
        return next((one for one in self.people if one.person.public_id == public_id), None)


def read_room(workshop: Workshop) -> Room:
    """Return who sits where, in three queries."""
    layout = Layout.objects.filter(workshop=workshop).first() or Layout(workshop=workshop)
    teams = {one.pk: one for one in workshop.teams.all()}
    listed = Registration.objects.filter(seating__gathering=workshop.gathering_id).order_by("plain_name", "pk")
    people = [
        Sitter(one, teams.get(one.seat.team_id) if hasattr(one, "seat") else None)
        for one in listed.select_related("seat", "institution__merged_into")
    ]
    return Room(layout, list(teams.values()), people)


def name_seats(seating: Seating) -> dict[int, str]:
    """Return the table and team of each registration, for the door and the ticket."""
    if seating.gathering.kind != Kind.WORKSHOP:
        return {}
    seats = Seat.objects.filter(registration__seating=seating).select_related("team")
    return {one.registration_id: str(one.team) for one in seats}
