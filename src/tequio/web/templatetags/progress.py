"""Weighted progress in words."""

from __future__ import annotations

from django import template
from django.utils.translation import gettext as _

from tequio.kit.figures import write_percent

register = template.Library()


@register.simple_tag
def write_progress(verified: int, reported: int, unknown: int | str) -> str:
    """Write whole per cents as parts that add up to 100; `reported` includes `verified`. Unknown is no zero."""
    silent = min(int(unknown or 0), 100 - reported)
    if silent == 100:
        return _("No report: its progress is not known.")
    parts = (
        (_("%(share)s verified"), verified),
        (_("%(share)s reported, not verified"), reported - verified),
        (_("%(share)s still to do"), 100 - reported - silent),
        (_("%(share)s with no report (due or not)"), silent),
    )
    said = " · ".join(words % {"share": write_percent(share)} for words, share in parts if share)
    return _("Weighted progress: %(parts)s") % {"parts": said}
