"""The four rights over personal data, and their deadlines.

The days are those of article 45 of the Ley General de Protección de Datos Personales en Posesión de Sujetos Obligados
(DOF, 20 March 2025); docs/datos-personales.md says what else it asks.
"""

from __future__ import annotations

from datetime import timedelta

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Right(TextChoices):
    """What somebody asks about her data."""

    ACCESS = "access", _("Access: to see my data")
    RECTIFICATION = "rectification", _("Rectification: to correct them")
    CANCELLATION = "cancellation", _("Cancellation: to erase them")
    OPPOSITION = "opposition", _("Opposition: to stop a use of them")


class Outcome(TextChoices):
    """How a request ended."""

    GRANTED = "granted", _("Granted")
    PARTLY = "partly", _("Granted in part")
    DENIED = "denied", _("Not granted")
    AUTOMATIC = "automatic", _("Done by the person, on the site")


ANSWER_DAYS = 20  # working days from the one after it is received; a place may have fewer
EXTENSION_DAYS = 10  # working days more, once
EFFECT_DAYS = 15  # working days from the answer, to do what was granted
KEPT_DAYS = 365  # the address and the words of a request, after its answer
TEXT_LENGTH = 4000

LINK_LASTS = timedelta(days=1)
OWN = "mi-cuenta"  # stands in an address instead of a link's secret, for whoever is signed in
MOST_SHOWN = 20  # items of one kind on a person's page; her download has all
