"""The weighted criteria by which a committee or a jury judges."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.kit.text import fold, tidy

MOST_CRITERIA = 30
MOST_WEIGHT = 100
LONGEST_CRITERION = 120


def take_criteria(criteria: Sequence[tuple[str, int]]) -> list[dict[str, Any]]:
    """Return the name and the weight of each criterion. Raises Refused past a limit, or for one said twice."""
    names = [" ".join(tidy(name).split()) for name, _weight in criteria]
    if not 0 < len(names) <= MOST_CRITERIA or not all(0 < len(one) <= LONGEST_CRITERION for one in names):
        why = _("Write from 1 to %(most)s criteria, each of up to %(longest)s characters.")
        raise Refused("criteria", why % {"most": MOST_CRITERIA, "longest": LONGEST_CRITERION})
    if len(set(map(fold, names))) < len(names):
        raise Refused("criteria", _("Two of these criteria are the same."))
    if not all(1 <= weight <= MOST_WEIGHT for _name, weight in criteria):
        raise Refused("criteria", _("A weight is a whole number from 1 to %(most)s.") % {"most": MOST_WEIGHT})
    return [{"name": name, "weight": weight} for name, (_name, weight) in zip(names, criteria, strict=True)]
