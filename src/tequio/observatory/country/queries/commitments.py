"""The commitments behind a figure, and the names of their goals and policy areas."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from tequio.kit.prepared import prepared
from tequio.kit.text import matches_search
from tequio.observatory.country.queries.places import STATE_KEYS, find_municipality, read_places
from tequio.observatory.country.vocab import DELAYS, FATE_GROUPS, NONE, OF_MEXICO, OF_SITES
from tequio.observatory.models import ObservedCommitment
from tequio.observatory.queries import counted_commitments
from tequio.observatory.vocab import Fate
from tequio.plans.models import Term
from tequio.plans.vocab import Scheme
from tequio.tables.mexico.areas import COUNTRY

_SEARCHED = ("title", "summary", "lead", "plan", "source", "place__name")
_select_terms = prepared(lambda schemes: Term.objects.filter(scheme__in=schemes).defer("aliases"))


def name_terms() -> tuple[dict[str, str], dict[str, str]]:
    """Return the names of the goals and those of the policy areas, by their codes."""
    terms = _select_terms([Scheme.SDG_GOAL.value, Scheme.POLICY_AREA.value])
    goals = {one.code: f"{one.code}. {one.name}" for one in terms if one.scheme == Scheme.SDG_GOAL}
    areas = {one.code: one.name for one in terms if one.scheme == Scheme.POLICY_AREA}
    return goals | {NONE: _("No goal named")}, areas | {NONE: _("No policy area named")}


def list_codes(said: Iterable[Any]) -> set[str]:
    """Return the goals or the areas under which a commitment is counted."""
    return {str(one) for one in said if one} or {NONE}


def told_commitments() -> QuerySet[ObservedCommitment]:
    """Return the counted commitments with where they come from."""
    found = counted_commitments().select_related("place__site").prefetch_related("jurisdiction")
    return found.defer("place__site__findings", "place__site__policy", "place__site__checkpoint")


def narrow_commitments(observer: int, asked: Mapping[str, str]) -> QuerySet[ObservedCommitment]:
    """Return the commitments that meet those filters which a database can judge."""
    rows = counted_commitments().filter(jurisdiction=observer)
    if origin := asked.get("origen"):
        rows = rows.filter(place__site__isnull=origin not in OF_SITES, place__is_abroad=origin not in OF_MEXICO)
    if state := asked.get("estado"):
        inside = ~Q(place__state_key__in=STATE_KEYS) if state == COUNTRY else Q(place__state_key=state)
        rows = rows.filter(inside, place__is_abroad=False)
    if area := asked.get("municipio"):
        places = read_places(observer, state_key=area[:2])
        rows = rows.filter(place__in=[one.pk for one in places if find_municipality(one) == area])
    if fate := asked.get("resultado"):
        rows = rows.filter(fate__in=FATE_GROUPS.get(fate, [fate]))
    if delay := asked.get("retraso"):
        rows = rows.filter(fate=Fate.LATE, days_late__range=DELAYS[delay][:2])
    if proven := asked.get("comprobado"):
        rows = rows.filter(is_proven=proven == "yes")
    named = {"sitio": "place__site__public_id", "lugar": "place__public_id"}
    return rows.filter(**{field: asked[word] for word, field in named.items() if asked.get(word)})


def find_commitment_keys(observer: int, asked: Mapping[str, str]) -> list[int]:
    """Return the keys of the commitments that a search asks for, the most delayed first."""
    text = asked.get("text", "")
    coded = {field: asked[word] for word, field in (("ods", "goals"), ("tema", "areas")) if asked.get(word)}
    rows = narrow_commitments(observer, asked).order_by("-days_late", "-is_late_unreported", "place_id", "pk")
    return [
        one["pk"]
        for one in rows.values("pk", *coded, *(_SEARCHED if text else ())).iterator()
        if all(code in list_codes(one[field]) for field, code in coded.items())
        and (not text or matches_search(text, *(one[field] for field in _SEARCHED)))
    ]
