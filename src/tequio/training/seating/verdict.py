"""Who sits where, so that institutions mix. It reads no table of the database.

Mixing is measured in pairs of colleagues, people of one institution, who share a table or a team.

**The bound.** Spread n colleagues over k groups. While one group has a ≥ b + 2 of them and another b, moving one
saves a − 1 − b > 0 pairs. So no seating has fewer pairs than the one with ⌊n/k⌋ or ⌈n/k⌉ in each group.

**It is reached.** Line people up by institution, and give number i the table i mod T and the team i mod (T × teams),
which stands at that table. Any n consecutive numbers meet each remainder mod k either ⌊n/k⌋ or ⌈n/k⌉ times. So each
institution is at its bound at tables and in teams at once; and, the whole line being such a run, sizes differ by one
at most.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from math import ceil, comb

Spot = tuple[int, int]  # a table and its team, both from 1


def list_table_counts(people: int, least: int, most: int) -> range:
    """Return the numbers of tables that keep both bounds; if none does, the fewest at which everybody fits."""
    fewest = ceil(people / most)
    return range(fewest, max(fewest, people // least) + 1)


def choose_table_count(people: int, least: int, most: int) -> int:
    """Return the number of tables that are nearest to the middle size: somebody may still come, or stay away."""
    return min(list_table_counts(people, least, most), key=lambda tables: abs(people / tables - (least + most) / 2))


def deal_seats(bodies: Sequence[str], tables: int, teams: int) -> list[Spot]:
    """Return the spot of each person, given the institution of each."""
    line = sorted(range(len(bodies)), key=bodies.__getitem__)
    spots = {person: (turn % tables + 1, turn // tables % teams + 1) for turn, person in enumerate(line)}
    return [spots[person] for person in range(len(bodies))]


def add_seats(taken: Mapping[Spot, Sequence[str]], bodies: Sequence[str], least: int, most: int) -> list[Spot]:
    """Return a spot for each who comes late, among spots with room for all; nobody else moves.

    Short tables are filled first, then those with the fewest colleagues; there, the smallest team.
    """
    room: dict[int, dict[int, list[str]]] = {}
    for (table, side), members in taken.items():
        room.setdefault(table, {})[side] = list(members)
    seated = {table: [one for team in teams.values() for one in team] for table, teams in room.items()}
    spots = []
    for body in bodies:
        free = ((len(at) >= least, at.count(body), len(at), table) for table, at in seated.items() if len(at) < most)
        table = min(free)[-1]
        side = min((len(team), team.count(body), side) for side, team in room[table].items())[-1]
        room[table][side].append(body)
        seated[table].append(body)
        spots.append((table, side))
    return spots


def count_pairs(seated: Iterable[tuple[str, Hashable]]) -> int:
    """Count the pairs of colleagues who share a group, given the institution and the group of each person."""
    return sum(comb(together, 2) for together in Counter(seated).values())


def count_fewest_pairs(bodies: Iterable[str], groups: int) -> int:
    """Return the bound: no seating in so many groups has fewer pairs of colleagues."""
    shares = (divmod(people, groups) for people in Counter(bodies).values())
    return sum(groups * comb(each, 2) + left * each for each, left in shares)
