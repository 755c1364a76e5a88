"""The words of a selection committee (R062)."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

# Guanajuato's secretariat named these eleven "among others", and gave no weights: each begins with the same.
DEFAULT_CRITERIA = (
    _("Objective"),
    _("Reach of the project"),
    _("Social impact"),
    _("Innovation"),
    _("Experience in earlier projects"),
    _("Technological platform"),
    _("Level of citizen participation"),
    _("Collaboration with other participants"),
    _("Structure"),
    _("Representativeness of a sector of the population"),
    _("Externalities (effects on others)"),
)
BEST_MARK = 5
MOST_PLACES = 500
LONGEST_STATEMENT = 1500
LONGEST_REASONS = 6000
