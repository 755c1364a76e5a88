"""Who answers for a commitment or for its open steps, as the tally writes it down and the late list looks for it.

One line for each, with all its names; behind a tab, of one that answers for steps, the last day of the first of them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date

from django.db.models import Q

from tequio.kit.text import fold
from tequio.people.models import Institution
from tequio.plans.models import Milestone, Party, Share
from tequio.tracking import queries as tracking
from tequio.tracking.queries.answering import name_parties
from tequio.tracking.vocab import Status

_DATES = ("end", "precision", "key_action__end", "key_action__precision")


def write_answerers(verdicts: Mapping[int, tracking.Verdict]) -> dict[int, str]:
    """Return the lines of some commitments, in a fixed number of queries."""
    by_page = {one.name_url: one.current.names for one in _find_named(verdicts) if one.name_url}
    of_steps: dict[int, dict[str, date]] = {key: {} for key in verdicts}
    for key, names, last in _list_owed(verdicts):
        of_steps[key][names] = min(last, of_steps[key].get(names, last))
    return {
        key: "\n".join(
            [_join_names(by_page.get(one.url) or [str(one.text)]) for one in verdict.answerers]
            + [f"{names}\t{last}" for names, last in sorted(of_steps[key].items())]
        )
        for key, verdict in verdicts.items()
    }


def is_answering(lines: str, words: Sequence[str], today: date) -> bool:
    """Tell whether one whose names hold all the words answers for the commitment, or for a step that is late."""
    split = (line.partition("\t") for line in lines.split("\n"))
    return any(last < str(today) and all(word in names for word in words) for names, _tab, last in split)


def _join_names(names: Sequence[str]) -> str:
    return " ".join(" ".join(dict.fromkeys(map(fold, names))).split())


def _find_named(commitments: Collection[int]) -> list[Institution]:
    parties, shares = (rows.filter(commitment__in=list(commitments)) for rows in (Party.objects, Share.objects))
    named = Q(pk__in=parties.values("institution")) | Q(pk__in=shares.values("institution"))
    return list(Institution.objects.listed().filter(named).select_related("jurisdiction", "merged_into__jurisdiction"))


def _list_owed(commitments: Collection[int]) -> Iterator[tuple[int, str, date]]:
    """Yield the commitment, the names of one who answers and the last day, of each open step that has one."""
    steps = Milestone.objects.filter(commitment__in=list(commitments)).exclude(standing__status=Status.FINISHED)
    rows = list(steps.order_by().values_list("pk", "commitment", "key_action", *_DATES))
    parties = name_parties([(row[0], row[1], row[2]) for row in rows])
    for step, key, _action, *dates in rows:
        if end := tracking.find_end(*dates):
            for one in parties[step][1]:
                body = one.institution.current if one.institution else None
                yield key, _join_names(body.names if body and body.is_listed else [one.name]), end.last
