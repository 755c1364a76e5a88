"""The words and the limits of maps."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _

MOST_LAYERS = 6  # map.css has a rule to hide each
LONGEST_NAME, LONGEST_ADDRESS = 120, 2000
# Of one reading of another's server, with all its pages.
MOST_PLACES, MOST_COLUMNS, MOST_BYTES, MOST_REQUESTS, LONGEST_READING = 20_000, 100, 20_000_000, 220, 120
MOST_CHOICES, AT_ONCE, PICTURE_SIDE = 2_000, 1_000, 1_600
READINGS_AN_HOUR, MOST_PRIVATE_COPIES = 30, 50  # of one account
SPARE_DAYS = 7  # after which a reading that no map shows is removed
WIDTHS = (7, 11, 16, 22, 30)  # pixels of a point in each range
CATEGORIES = 6  # that have a colour of their own


class Style(models.TextChoices):
    """How a layer is painted."""

    ONE = "one", _("One colour for all")
    OUTLINE = "outline", _("Only the outlines, to see what lies below")
    CATEGORY = "category", _("A colour for each category")
    RANGES = "ranges", _("Tones by ranges of an amount")
    SIZE = "size", _("Size by an amount (points and lines)")


BY_AMOUNT = (Style.RANGES, Style.SIZE)


class Hue(models.TextChoices):
    """The colours of Okabe and Ito, which stay apart with colour blindness; each is a class of map.css."""

    BLUE = "blue", _("Blue")
    ORANGE = "orange", _("Orange")
    GREEN = "green", _("Green")
    SKY = "sky", _("Sky blue")
    RED = "red", _("Vermilion")
    YELLOW = "yellow", _("Yellow")
    INK = "ink", _("Black (white on a dark screen)")


HUES = dict(zip(Hue.values, ("#0072b2", "#e69f00", "#009e73", "#56b4e9", "#d55e00", "#f0e442", "#211c18"), strict=True))
GEOJSON, FEATURES, WFS, ARCGIS, WMS = "GeoJSON", "OGC API Features", "WFS", "ArcGIS REST", "WMS"


class Trouble(models.TextChoices):
    """Why a server gave no layer. The failures of the way there are the catalogue's (`machines.vocab.Outcome`)."""

    STRANGE = "strange", _("No layers were found there. Paste the address of the service, not that of its viewer.")
    CLOSED = "closed", _("The server asks for a key or a password. Only layers that are open to all can be read.")
    REFUSED = "refused", _("The server answered with an error. Try again later, or tell whoever runs it.")
    LARGE = "large", _("The layer is too large. Read only the part that your map covers, or use its WMS.")
    PARTIAL = "partial", _("The server gives only a part of the layer. Read only the part that your map covers.")
    EMPTY = "empty", _("The layer has no places there. Choose another, or read all of it.")
    SYSTEM = "system", _("The layer does not come in degrees. Ask whoever publishes it to offer EPSG:4326.")
    OLD = "old", _("This ArcGIS layer does not offer GeoJSON. Paste the address of its WMS or its WFS.")
    PERSONAL = "personal", _("The layer seems to locate people, so nothing was kept. Use one without personal data.")
    UNSCREENED = "unscreened", _("The layer could not be searched for personal data. Read a smaller part of it.")


class Unread(Exception):
    """A server gave no layer; `detail` is what it said, or which columns stand in the way."""

    def __init__(self, trouble: str, detail: str = "") -> None:
        super().__init__(trouble)
        self.trouble, self.detail = trouble, detail


@dataclass
class Brought:
    """What a server gave: layers to choose from (their titles by name), or the features of one, or its picture."""

    protocol: str
    title: str = ""
    choices: dict[str, str] = field(default_factory=dict)
    features: list[dict[str, Any]] = field(default_factory=list)
    picture: bytes = b""
    box: tuple[float, float, float, float] | None = None
