"""The words of data agreements (R094, R095; 000§21). Unlike a pledge, an agreement is owed."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class PactState(models.TextChoices):
    """Where an agreement stands. It is public from the moment that it is in force."""

    PROPOSED = "proposed", pgettext_lazy("data agreement", "Proposed")
    SIGNING = "signing", pgettext_lazy("data agreement", "In signature")
    IN_FORCE = "in-force", pgettext_lazy("data agreement", "In force")
    ENDED = "ended", pgettext_lazy("data agreement", "Ended")
    AMENDED = "amended", pgettext_lazy("data agreement", "Amended")


class OpenFormat(models.TextChoices):
    """What can be promised. The catalogue offers every table in the first three, and in the last if it has a map."""

    CSV = "csv", "CSV"
    JSON = "json", "JSON"
    PARQUET = "parquet", "Parquet"
    GEOJSON = "geojson", "GeoJSON"


class Delivery(models.TextChoices):
    """How a promised dataset stands."""

    AWAITED = "awaited", _("Still to be delivered")
    MISSING = "missing", _("Not delivered")
    OVERDUE = "overdue", _("Its update is overdue")
    OTHER_FORMAT = "other-format", _("Not in the promised format")
    OTHER_LICENCE = "other-licence", _("Not under the promised licence")
    KEPT = "kept", _("Up to date")


# The kinds of web/states.py.
STATE_BADGES = {PactState.PROPOSED: "draft", PactState.SIGNING: "in-progress", PactState.IN_FORCE: "done"}
DELIVERY_BADGES = dict.fromkeys(Delivery, "warning") | {
    Delivery.MISSING: "late",
    Delivery.OVERDUE: "late",
    Delivery.AWAITED: "draft",
    Delivery.KEPT: "done",
}
# The placeholders of a template, as correspondence reads them; it needs those of NEEDED.
DATASETS = "conjuntos"
NEEDED = ("partes", "objeto", DATASETS, "vigencia")
PLACEHOLDERS = (*NEEDED, "declaraciones", "reunion", "lugar", "fecha", "numero")
LONGEST_NOTE, LONGEST_TEXT, MOST_PARTIES, MOST_PROMISES = 2000, 30_000, 12, 100
NEW_PROMISE = "nuevo"  # in the form of an addendum, where the others have their origin
