"""What is noted in private of the search for personal data. No trace holds a datum."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class TextsSearched(Trace):
    """Some rows of a table were searched for personal data."""

    name = "contributions.texts-searched"
    sentence = _("%(actor)s searched %(rows)s texts for personal data.")

    table: str
    rows: int
    found: int


class FindDecided(Trace):
    """Coordination left what was found in a text as it is, or took that back."""

    name = "contributions.find-decided"
    sentence = _("%(actor)s decided about the personal data that were found in a text.")

    table: str
    row: int
    is_left: bool
