"""Template words for the head of every page of a dataset."""

from __future__ import annotations

from django import template
from django.utils.html import format_html_join

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.policies.datasets import can_change_dataset
from tequio.catalogue.queries.datasets import has_rows, heads
from tequio.catalogue.vocab import MAP_ROLES, choose_sentence

_FAIR, _HOLLOW = 70, 30  # points

register = template.Library()
register.filter(has_rows)
register.filter(can_change_dataset)
register.filter(choose_sentence)


@register.simple_tag(takes_context=True)
def tell_programs(context: template.Context, dataset: Dataset | None = None) -> str:
    """Say in the head of a page what programs read of its dataset, or of its catalogue."""
    request = context["request"]
    said = heads.ask(request.jurisdiction, dataset, request.resolver_match.url_name != "version")
    return format_html_join("", "{}", zip(said))


@register.filter
def has_map(version: Version) -> bool:
    """Tell whether a version says where its rows are; one query."""
    roles = set(version.columns.exclude(role="").values_list("role", flat=True))
    return any(needed <= roles for needed in MAP_ROLES)


@register.filter
def lowest_points(version: Version) -> int | None:
    """Return the lowest score of a version: the weakest family speaks for it, so that no mean hides a fault.

    A table without cells has none.
    """
    scores = version.quality.get("scores", ())
    if any(one.get("family") == "contextual" and not one["all"] for one in scores):
        return None
    return min((one["points"] for one in scores), default=None)


@register.filter
def level_points(version: Version) -> int | None:
    """Return the points that set a version's level. A cell is often empty because nothing applies: that is no fault."""
    if lowest_points(version) is None:
        return None
    scores = [(one.get("family"), one["points"]) for one in version.quality["scores"]]
    return int(min(max(n, _FAIR) if family == "contextual" and n >= _HOLLOW else n for family, n in scores))
