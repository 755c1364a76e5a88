"""The words of deliveries that beneficiaries confirm (R143, 001-DU PEIS)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class Outcome(models.TextChoices):
    """What became of a delivery, by the word of whoever holds its code."""

    WHOLE = "whole", _("Received whole")
    PARTLY = "partly", _("Received in part, or in bad condition")
    NONE = "none", _("Not received")
    # The institution knows the codes too: whoever answers second contests the first, and replaces nothing.
    DISPUTED = "disputed", _("Two answers that disagree")


ANSWERS = (
    (Outcome.WHOLE, _("Yes, whole")),
    (Outcome.PARTLY, _("Only a part, or in bad condition")),
    (Outcome.NONE, _("No, I did not receive it")),
)
CODE_LENGTH = 12  # of Crockford base32: 60 bits
LONGEST_FOLIO, LONGEST_COMMENT = 60, 1000
MOST_AT_ONCE, MOST_DELIVERIES = 5000, 50_000  # folios in one paste; in one programme
MOST_COMMENTS = 3  # of one delivery
MOST_PER_HOUR = 120  # answers from one address: an office may help many people
KEPT_DAYS = 90  # after the last day, unless the programme says otherwise
