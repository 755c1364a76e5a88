"""Template words that say who watches whom. A page reads the lines of a place once."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from datetime import datetime
from typing import Any

from django import template
from django.utils.safestring import SafeString

from tequio.kit.clock import now
from tequio.people.models import Institution, Office
from tequio.people.queries.lines import Chart, Tie
from tequio.people.queries.overseers import Position, find_closeness, find_position, overseeing_roles
from tequio.web.templatetags.tequio import name_link

register = template.Library()


@register.filter
def link_tie(tie: Tie) -> SafeString:
    """Tell a tie, each name leading to its page."""
    return SafeString(tie.say(name_link))


@register.simple_tag(takes_context=True)
def read_position(context: template.Context, body: Institution, offices: Iterable[Office]) -> Position:
    """Return where an institution stands, given its offices."""
    place = body.jurisdiction
    has_office = bool(overseeing_roles(place) & {one.role_id for one in offices})
    return find_position(body, _keep_chart(context, place.pk), place.day_of(now()), has_office=has_office)


@register.inclusion_tag("people/oversight/_closeness.html", takes_context=True)
def say_closeness(
    context: template.Context, judge: Institution, judged: Institution | Callable[[], Collection[int]], at: datetime
) -> dict[str, Any]:
    """Say, beside a review, how near its author stood to an institution, or to those whose keys a function reads."""
    chart, day = _keep_chart(context, judge.jurisdiction_id), context["jurisdiction"].day_of(at)
    if isinstance(judged, Institution):
        has_ended = judged.exists_until < day
        found = find_closeness(chart, judge.current_id, [judged.current_id], day, has_ended=has_ended)
    else:
        above = {step.other.pk for steps in chart.heads.values() for step in steps}
        has_line = judge.current_id in {*above, *chart.heads, *chart.appointers}
        found = find_closeness(chart, judge.current_id, chart.add_predecessors(judged()), day) if has_line else None
    here = context["jurisdiction"]
    return {"closeness": found, "day": day, "place": found and (here if here.pk == chart.place else judge.jurisdiction)}


def _keep_chart(context: template.Context, place: int) -> Chart:
    charts: dict[int, Chart] = vars(context["request"]).setdefault("charts", {})
    return charts.setdefault(place, Chart(place))
