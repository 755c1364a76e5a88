"""Template words about who answers for a commitment."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial

from django import template

from tequio.plans.models import Commitment
from tequio.tracking.queries import answering_bodies

register = template.Library()


@register.filter
def defer_answerers(commitment: Commitment) -> Callable[[], set[int]]:
    """Return what reads the institutions that answer for a commitment: once, and only if somebody calls it."""
    read: Callable[[], set[int]] = vars(commitment).setdefault(
        "read_answerers", cache(partial(answering_bodies, commitment))
    )
    return read
