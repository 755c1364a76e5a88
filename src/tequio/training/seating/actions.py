"""Every change of who sits where. Each locks the gathering, as its list and its door do."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from itertools import product
from math import ceil

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.policies import can_keep_list
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit
from tequio.training.actions._classroom import name_workshop
from tequio.training.models import Workshop
from tequio.training.seating import events, policies, queries, verdict
from tequio.training.seating.models import Layout, Seat, Team
from tequio.training.seating.queries import Room, Sitter
from tequio.training.seating.vocab import LARGEST_TABLE, LEAST_SEATS, MOST_SEATS, SIDES, TEAMS, Crowd


@transaction.atomic
def arrange_tables(
    *,
    workshop: Workshop,
    least: int = LEAST_SEATS,
    most: int = MOST_SEATS,
    teams: int = TEAMS,
    tables: int | None = None,
    crowd: str = Crowd.EXPECTED,
    actor: Actor,
    at: datetime,
) -> None:
    """Seat everybody anew, mixed as well as can be at so many tables; without a number, at tables of middle size."""
    room = _lock_room(workshop)
    require(policies.can_seat_people(actor, workshop))
    layout, people = room.layout, [one for one in room.people if one.belongs_to(crowd)]
    layout.least, layout.most, layout.teams, layout.crowd = least, most, teams, crowd
    _check_layout(layout, len(people), tables)
    layout.save()
    tables = tables or verdict.choose_table_count(len(people), least, most)
    Seat.objects.filter(team__workshop=workshop).delete()
    workshop.teams.filter(Q(table__gt=tables) | Q(side__gt=teams)).delete()
    _give_seats(workshop, people, verdict.deal_seats([one.body for one in people], tables, teams), teams)
    trace = events.TablesArranged(**name_workshop(workshop), people=len(people), tables=tables)
    audit(trace, actor=actor, at=at)


@transaction.atomic
def seat_latecomers(*, workshop: Workshop, frees_absent: bool = False, actor: Actor, at: datetime) -> None:
    """Seat whoever has no seat, and move nobody; tables are added if they do not fit.

    With `frees_absent`, whoever has not arrived loses their seat first, and gets none until they do.
    """
    room = _lock_room(workshop)
    require(policies.can_seat_people(actor, workshop))
    if not room.teams:
        raise Refused(None, _("Arrange the tables first."))
    if frees_absent:
        if not room.has_begun:
            raise Refused(None, _("Nobody has arrived yet: every seat would be freed."))
        Seat.objects.filter(team__workshop=workshop, registration__has_arrived=False).delete()
        Layout.objects.filter(workshop=workshop).update(crowd=Crowd.ARRIVED)
        room = queries.read_room(workshop)
    elif not room.unseated:
        return
    late = room.unseated
    _give_seats(workshop, late, _find_late_spots(room), room.layout.teams)
    trace = events.LatecomersSeated(**name_workshop(workshop), people=len(late))
    audit(trace, actor=actor, at=at)


@transaction.atomic
def move_person(*, workshop: Workshop, person: str, to: str, actor: Actor, at: datetime) -> None:
    """Move somebody to a team, or swap them with another person; each is named by its id. To "" is out of their seat.

    Raises Refused if a table would have more people than its layout allows.
    """
    room = _lock_room(workshop)
    require(policies.can_seat_people(actor, workshop))
    who, other = room.find_sitter(person), room.find_sitter(to)
    team = other.team if other else next((one for one in room.teams if one.public_id == to), None)
    if who is None or (to and team is None):
        raise Refused("to", _("The tables or the list changed meanwhile. Choose again."))
    if team == who.team:
        return
    beside = [one for one in room.people if team and one.team and one.team.table == team.table and one is not who]
    if not other and len(beside) >= room.layout.most:
        full = _("That table would have %(n)s people, and %(most)s is the most. Swap with somebody, or choose another.")
        raise Refused("to", full % {"n": len(beside) + 1, "most": room.layout.most})
    moves = {who.person: team} | ({other.person: who.team} if other else {})
    Seat.objects.filter(registration__in=list(moves)).delete()
    Seat.objects.bulk_create(Seat(registration=one, team=there) for one, there in moves.items() if there)
    trace = events.PersonMoved(**name_workshop(workshop), registration=person)
    audit(trace, actor=actor, at=at)


@transaction.atomic
def join_seats(*, kept: Registration, gone: Registration, actor: Actor, at: datetime) -> None:
    """Free the seat of a double, or hand it to the registration to which it is joined if that has none."""
    require(can_keep_list(actor, kept.seating))
    if (seat := Seat.objects.filter(registration=gone).first()) is None:
        return
    about = name_workshop(seat.team.workshop)
    if Seat.objects.filter(registration=kept).exists():
        seat.delete()
    else:
        seat.registration = kept
        seat.save()
    audit(events.PersonMoved(**about, registration=kept.public_id), actor=actor, at=at)


def _lock_room(workshop: Workshop) -> Room:
    workshop.gathering.refresh_from_db(fields=["state"], from_queryset=Gathering.objects.select_for_update())
    return queries.read_room(workshop)


def _check_layout(layout: Layout, people: int, tables: int | None) -> None:
    bounds = {
        "least": (2, LARGEST_TABLE),
        "most": (layout.least, LARGEST_TABLE),
        "teams": (1, min(len(SIDES), layout.least)),
    }
    for name, (least, most) in bounds.items():
        if not least <= getattr(layout, name) <= most:
            raise Refused(name, _("Write a number from %(least)s to %(most)s.") % {"least": least, "most": most})
    if not people:
        raise Refused("crowd", _("There is nobody to seat yet."))
    counts = verdict.list_table_counts(people, layout.least, layout.most)
    if tables is not None and tables not in counts:
        said = _("A table takes %(least)s to %(most)s people. For %(n)s, the number of tables is %(counts)s.")
        span = f"{counts[0]}–{counts[-1]}" if len(counts) > 1 else counts[0]
        raise Refused("tables", said % {"least": layout.least, "most": layout.most, "n": people, "counts": span})


def _find_late_spots(room: Room) -> list[verdict.Spot]:
    """Choose among the tables in use, and as few empty or new ones as it takes."""
    layout, used = room.layout, [one for one in room.tables if one.size]
    taken = {(team.table, team.side): [one.body for one in members] for table in used for team, members in table.teams}
    needed = ceil((len(room.seated) + len(room.unseated)) / layout.most)
    empty = [number for number in range(1, needed + 1) if (number, 1) not in taken][: max(0, needed - len(used))]
    taken |= {spot: [] for spot in product(empty, range(1, layout.teams + 1))}
    return verdict.add_seats(taken, [one.body for one in room.unseated], layout.least, layout.most)


def _give_seats(workshop: Workshop, people: Sequence[Sitter], spots: Sequence[verdict.Spot], teams: int) -> None:
    wanted = product(sorted({table for table, _side in spots}), range(1, teams + 1))
    made = [Team(workshop=workshop, table=table, side=side) for table, side in wanted]
    Team.objects.bulk_create(made, ignore_conflicts=True)
    by_spot = {(one.table, one.side): one for one in workshop.teams.all()}
    Seat.objects.bulk_create(
        Seat(registration=one.person, team=by_spot[spot]) for one, spot in zip(people, spots, strict=True)
    )
